package dev.jangada.drill.report;

/** What a drill checks, in the order of a report. */
public enum Check {
    /** The backup can be read from the repository. */
    BACKUP("backup"),
    /** The backup has every file that the API server's flags name. */
    FILES("files"),
    /** etcd starts, and computes the HashKV of the snapshot. */
    ETCD("etcd"),
    /** The API server starts with the flags in the backup. */
    API_SERVER("api-server"),
    /** The API server returns the object of every key in the snapshot. */
    KEYS("keys"),
    /** These objects equal the objects in the backup. */
    OBJECTS("objects"),
    /** The API server decrypts what is encrypted at rest. */
    ENCRYPTION("encryption"),
    /** A Secret can be created, read and deleted. */
    WRITE("write"),
    /** A token is issued and accepted, and the ServiceAccount keys match each other and the stored tokens. */
    TOKEN("token"),
    /** Certificates match their keys and the cluster's CA, and have not expired. */
    CERTIFICATES("certificates"),
    /** A recovery of the control plane, which a drill of objects does not test. Only such a drill has this statement. */
    CONTROL_PLANE("control-plane"),
    /** Controllers, which a drill never starts, and the workloads whose data the caller starts. */
    WORKLOADS("workloads"),
    /** A sample of volume data can be read. The caller adds this result. */
    VOLUMES("volumes"),
    /** The user's command succeeds. The caller adds this result. */
    COMMAND("command");

    private final String code;

    Check(String code) {
        this.code = code;
    }

    /** The stable code in JSON and evidence. */
    public String code() {
        return code;
    }
}
