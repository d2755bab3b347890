package dev.jangada.volumes.images;

import java.util.List;
import java.util.stream.Stream;

/**
 * One platform of an image, with all of its blobs.
 *
 * @param name see {@link ImageName#of}. Nodes can have different images under one tag
 * @param root its index or manifest
 * @param platform such as {@code linux/amd64}
 * @param nodes those that had it; none if it came from its registry
 * @param blobs the names of its files, which begin with that of the root
 * @param bytes their size
 */
public record StoredImage(
        String name,
        Descriptor root,
        String platform,
        List<String> nodes,
        List<String> blobs,
        long bytes,
        ImageUse use) {

    public StoredImage {
        nodes = nodes.stream().distinct().sorted().toList();
        blobs = List.copyOf(blobs);
    }

    /** The name under which Pods find it by its digest. */
    public String nameWithDigest() {
        return ImageName.repository(name) + "@" + root.digest();
    }

    /** All names that a node needs for it. */
    List<String> names() {
        return Stream.of(name, nameWithDigest()).distinct().toList();
    }
}
