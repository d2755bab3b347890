package dev.jangada.server.pages;

import dev.jangada.problem.Message;

enum PagesMessage implements Message {
    CANNOT_LISTEN,
    NEEDS_USERS,
    SIGN_IN,
    ABOUT,
    USER,
    PASSWORD,
    LINK_HINT,
    LINK_USED,
    NO_ACCOUNT,
    NO_ACCOUNT_HERE,
    WRONG_PASSWORD,
    TOO_MANY_ATTEMPTS,
    SESSION_ENDED,
    USERS_UNUSABLE,
    PROGRAM_NEEDS_USER,
    NO_ROLE,
    NO_GROUP
}
