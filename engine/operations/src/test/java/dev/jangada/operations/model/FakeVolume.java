package dev.jangada.operations.model;

/** A PVC with its files. */
final class FakeVolume {
    /** {@code NAMESPACE/NAME}. */
    final String name;

    final String node;
    final String uid;
    final FakeDirectory disk = new FakeDirectory();

    /** Whether the node shows the empty directory below the mount point. */
    volatile boolean isUnmounted;

    FakeVolume(String name, String node, String uid) {
        this.name = name;
        this.node = node;
        this.uid = uid;
    }

    String path() {
        return "/data/" + uid;
    }

    FakeDirectory visible() {
        return isUnmounted ? new FakeDirectory() : disk;
    }
}
