package dev.jangada.restore;

/** The steps of an entry with volume data that the journal records before the entry's result. */
public enum DataStep implements Coded {
    /** A volume was provisioned for the real PVC, and is retained. The value is the name of the PersistentVolume. */
    PROVISIONED("provisioned"),
    /** A hostPath volume without a node affinity is about to be written. The value is the name of the node. */
    NODE("node"),
    /** The data that will be overwritten is saved, or the list of what is put back. The value is its {@link StoredData}. */
    SAVED("saved"),
    /** Files are about to be written. The value is the name of the PersistentVolume. */
    WRITING("writing"),
    /** The volume has files, which stay. The value is the name of the PersistentVolume. */
    KEPT("kept"),
    /** All files are written and compared, or kept. The value is the name of the PersistentVolume. */
    WRITTEN("written"),
    /** The restore has stopped, because a Pod would get backed-up and surviving volumes. The value names the surviving PVCs. */
    MIXED("mixed"),
    /** The dumps that complete the files are loaded, if there are any and the workloads run. */
    DUMPS_LOADED("dumps-loaded"),
    /** The post-restore hooks have run. */
    HOOKS_RUN("hooks-run");

    private final String code;

    DataStep(String code) {
        this.code = code;
    }

    @Override
    public String code() {
        return code;
    }
}
