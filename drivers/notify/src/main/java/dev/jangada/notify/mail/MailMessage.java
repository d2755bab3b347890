package dev.jangada.notify.mail;

import dev.jangada.problem.Message;

enum MailMessage implements Message {
    BAD_ADDRESS,
    LOGIN_WITHOUT_TLS,
    NO_STARTTLS,
    LOGIN_REFUSED,
    MAIL_REFUSED,
    RECIPIENTS_REFUSED,
    RECIPIENTS_DEFERRED
}
