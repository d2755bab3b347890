package dev.jangada.volumes.images;

import java.util.List;
import java.util.stream.Stream;

/**
 * One platform of an image, with all of its blobs.
 *
 * @param name see {@link ImageName#of}. Nodes can have different images under one tag
 * @param root its index or manifest
 * @param platform such as {@code linux/amd64}
 * @param isLocal whether the nodes had it only under its tag, as after a build or an import. With a digest, it would look as if a registry had it
 * @param nodes those that had it; none if it came from its registry
 * @param blobs the names of its files, which begin with that of the root
 * @param bytes their size
 */
public record StoredImage(
        String name,
        Descriptor root,
        String platform,
        boolean isLocal,
        List<String> nodes,
        List<String> blobs,
        long bytes,
        ImageUse use) {

    public StoredImage {
        nodes = nodes.stream().distinct().sorted().toList();
        blobs = List.copyOf(blobs);
    }

    /** All names that a node needs for it. */
    List<String> names() {
        return isLocal
                ? List.of(name)
                : Stream.of(name, ImageName.withDigest(name, root)).distinct().toList();
    }
}
