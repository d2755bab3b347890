package dev.jangada.repair.webhooks;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import java.util.List;

/** The messages of this package. */
enum WebhookMessage implements Message {
    WEBHOOK_BLOCKS,
    API_SERVICE_BLOCKS,
    DRY_RUN_FAILED,
    HANGS,
    CREATE_POD,
    CREATE_BACKEND,
    RENEW_LEASE,
    UPDATE_NODE,
    EXITS,
    NAMESPACE_STUCK,
    WEBHOOK_REMEDY,
    API_SERVICE_REMEDY,
    PUT_BACK,
    NOTHING_SUSPENDED,
    SUSPEND_TITLE,
    SUSPEND,
    WAIT_UNBLOCKED,
    STILL_BLOCKED,
    NOT_JSON,
    NO_API_SERVER;

    LocalizedMessage of(Object... arguments) {
        return new LocalizedMessage(this, List.of(arguments));
    }
}
