package dev.jangada.repository.backend;

/** The kinds of files in a repository, and their directories. */
public enum FileKind {
    /** The config file, at the top level. */
    CONFIG("config"),
    KEY("keys"),
    /** Lock files, the only ones that a backup deletes. */
    LOCK("locks"),
    SNAPSHOT("snapshots"),
    INDEX("index"),
    PACK("data"),
    /** Jangada's own directory, which restic ignores: data that is not in a snapshot yet. */
    RECENT("recent"),
    /** Jangada's own directory, which restic ignores: status documents, the only files that are overwritten. */
    STATUS("status"),
    /** Jangada's own record of the snapshots that must exist. restic's rest-server accepts only restic's names for the last directory. */
    RECORD("record/index"),
    /** The same for the nested repository, outside its directory. */
    VOLUME_RECORD("volume-record/index");

    /** No more of a status document is loaded, in bytes. Anybody who can write to the storage could make it huge. */
    public static final int MAX_STATUS_BYTES = 64 << 10;

    private final String directory;

    FileKind(String directory) {
        this.directory = directory;
    }

    /** Returns the directory, or the file name for the config. */
    public String directory() {
        return directory;
    }
}
