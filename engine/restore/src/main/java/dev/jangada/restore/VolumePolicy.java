package dev.jangada.restore;

/** What a restore does with PersistentVolumes and PersistentVolumeClaims ({@code --volumes}). */
public enum VolumePolicy implements Coded {
    /** Binds PVCs to the volumes that they had. The data must still be on the storage. */
    REATTACH("reattach"),
    /** Lets PVCs get new, empty volumes of their StorageClass. */
    PROVISION("provision"),
    /** Restores neither PVs nor PVCs. */
    SKIP("skip");

    private final String code;

    VolumePolicy(String code) {
        this.code = code;
    }

    @Override
    public String code() {
        return code;
    }
}
