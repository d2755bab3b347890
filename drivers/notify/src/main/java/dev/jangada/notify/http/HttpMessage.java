package dev.jangada.notify.http;

import dev.jangada.problem.Message;

enum HttpMessage implements Message {
    BAD_URL,
    PASSWORD_WITHOUT_TLS,
    BAD_PROXY,
    PROXY_REFUSED,
    REDIRECTED,
    URL_REFUSED,
    CONTENT_REFUSED,
    SERVER_BUSY,
    UNKNOWN_CHECK,
    PING_IGNORED,
    PUSH_NOT_TESTED
}
