package dev.jangada.restore;

/** How an existing object is changed. */
public enum UpdateStrategy implements Coded {
    /** Applies the fields that the source has (server-side apply). */
    MERGE("merge"),
    /** Replaces the object (PUT), if its resourceVersion is still the planned one. */
    REPLACE("replace"),
    /** Deletes the object, waits until it is gone, and creates it. */
    RECREATE("recreate"),
    /** Adds missing labels, annotations and taints to a Node. */
    PATCH_NODE("node"),
    /** Points a PersistentVolume to its PVC again. */
    REBIND_VOLUME("repoint");

    private final String code;

    UpdateStrategy(String code) {
        this.code = code;
    }

    @Override
    public String code() {
        return code;
    }
}
