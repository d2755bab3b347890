package dev.jangada.volumes.store;

import dev.jangada.kube.model.KubeObject;
import java.util.Comparator;
import java.util.Optional;

/** The namespace and name of a PVC, under which its data is stored. */
public record VolumeName(String namespace, String name) implements Comparable<VolumeName> {

    /** The container images of a cluster are stored as one volume. No namespace can have this name. */
    public static final VolumeName IMAGES = new VolumeName("_cluster", "images");

    private static final Comparator<VolumeName> BY_NAMESPACE_AND_NAME =
            Comparator.comparing(VolumeName::namespace).thenComparing(VolumeName::name);

    /** The name of a PVC. */
    public static VolumeName of(KubeObject claim) {
        return new VolumeName(claim.namespace(), claim.name());
    }

    /** Parses {@code NAMESPACE/NAME}; empty for any other text. */
    public static Optional<VolumeName> parse(String text) {
        String[] parts = text.split("/", -1);
        return parts.length == 2 && !parts[0].isEmpty() && !parts[1].isEmpty()
                ? Optional.of(new VolumeName(parts[0], parts[1]))
                : Optional.empty();
    }

    @Override
    public int compareTo(VolumeName other) {
        return BY_NAMESPACE_AND_NAME.compare(this, other);
    }

    /** {@code NAMESPACE/NAME}. */
    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
