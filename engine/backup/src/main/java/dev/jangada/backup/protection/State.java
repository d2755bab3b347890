package dev.jangada.backup.protection;

import dev.jangada.problem.LocalizedMessage;

/** Whether a {@link Layer} protects the cluster. */
public enum State {
    ON("on", ProtectionMessage.ON),
    /** It is not set up, which changes no exit code. */
    OFF("off", ProtectionMessage.OFF),
    /** A finding says what is wrong. */
    FAILING("failing", ProtectionMessage.FAILING),
    /** It could not be checked, or has no result yet. */
    UNKNOWN("unknown", ProtectionMessage.UNKNOWN);

    private final String code;
    private final ProtectionMessage title;

    State(String code, ProtectionMessage title) {
        this.code = code;
        this.title = title;
    }

    /** The stable name in JSON and metrics. */
    public String code() {
        return code;
    }

    /** The word for people. */
    public LocalizedMessage title() {
        return LocalizedMessage.of(title);
    }
}
