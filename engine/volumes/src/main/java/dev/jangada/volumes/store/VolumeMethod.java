package dev.jangada.volumes.store;

import dev.jangada.restore.Coded;

/** How the data of a volume was read. */
public enum VolumeMethod implements Coded {
    /** Files from the node. */
    FILES("files"),
    /** Files from a temporary volume that was created from a CSI snapshot. */
    SNAPSHOT("snapshot"),
    /** The output of a command in the application's Pod. */
    DUMP("dump"),
    /** The container images from the nodes; only for {@link VolumeName#IMAGES}. */
    IMAGES("images");

    private final String code;

    VolumeMethod(String code) {
        this.code = code;
    }

    @Override
    public String code() {
        return code;
    }

    /** Earlier releases take an unknown method for damage. They keep and copy a dump, and restore it nowhere. */
    @Override
    public String storedCode() {
        return this == IMAGES ? DUMP.code : code;
    }

    /** Whether the data is that of a PVC. */
    public boolean readsPvc() {
        return this == FILES || this == SNAPSHOT;
    }
}
