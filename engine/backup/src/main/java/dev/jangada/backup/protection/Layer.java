package dev.jangada.backup.protection;

import dev.jangada.problem.LocalizedMessage;

/** A kind of protection, and a row of {@link Protection}. */
public enum Layer {
    OBJECTS("objects", ProtectionMessage.OBJECTS),
    ETCD("etcd", ProtectionMessage.ETCD),
    HOST_FILES("host-files", ProtectionMessage.HOST_FILES),
    VOLUMES("volumes", ProtectionMessage.VOLUMES),
    IMAGES("images", ProtectionMessage.IMAGES),
    CONTINUOUS_BACKUP("continuous-backup", ProtectionMessage.CONTINUOUS_BACKUP),
    SCHEDULE("schedule", ProtectionMessage.SCHEDULE),
    VERIFICATION("verification", ProtectionMessage.VERIFICATION),
    DRILL("drill", ProtectionMessage.DRILL),
    SECOND_COPY("second-copy", ProtectionMessage.SECOND_COPY),
    OBJECT_LOCK("object-lock", ProtectionMessage.OBJECT_LOCK),
    NOTIFICATIONS("notifications", ProtectionMessage.NOTIFICATIONS);

    private final String code;
    private final ProtectionMessage title;

    Layer(String code, ProtectionMessage title) {
        this.code = code;
        this.title = title;
    }

    /** The stable name in JSON and metrics. */
    public String code() {
        return code;
    }

    /** Whether a table lacks its row unless it is used: only buckets have object lock, and most clusters can rely on their registries. */
    public boolean isOptional() {
        return this == OBJECT_LOCK || this == IMAGES;
    }

    /** The name of the time of its row in JSON. */
    public String timeField() {
        return this == OBJECT_LOCK ? "until" : "last";
    }

    /** The name for people. */
    public LocalizedMessage title() {
        return LocalizedMessage.of(title);
    }
}
