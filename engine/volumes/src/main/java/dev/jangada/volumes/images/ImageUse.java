package dev.jangada.volumes.images;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.volumes.mount.Pods;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How the workloads of a cluster use an image.
 *
 * @param isForInstallation whether kubeadm needs it to install a node
 * @param mayPull whether any container allows a pull
 * @param alwaysPulledBy the workloads that ask its registry at every start, as {@code KIND NAMESPACE/NAME}
 */
public record ImageUse(boolean isForInstallation, boolean mayPull, List<String> alwaysPulledBy) {

    /** An image that the nodes themselves use. */
    static final ImageUse OF_NODES = new ImageUse(true, false, List.of());

    /** kubeadm pulls these on each control plane node, although they are not static Pods. */
    private static final Pattern ADDON = Pattern.compile(".*/(kube-proxy|coredns)[:@].*");

    private static final int MAX_WORKLOADS = 20;

    public ImageUse {
        alwaysPulledBy =
                alwaysPulledBy.stream().distinct().sorted().limit(MAX_WORKLOADS).toList();
    }

    /**
     * The images of all Pods and Pod templates that can still start, by their full names.
     *
     * @throws Problem if the objects cannot be read
     */
    static SortedMap<String, ImageUse> in(ObjectSource objects) {
        var uses = new ConcurrentSkipListMap<String, ImageUse>();
        Stream.concat(PodTemplates.WORKLOADS.stream(), Stream.of(PodTemplates.POD))
                .flatMap(kind -> objects.kinds().find(kind).stream())
                .forEach(kind -> {
                    var _ = objects.read(kind, Selection.ALL, object -> add(object, uses));
                });
        return uses;
    }

    /** Whether Pods or workloads could not be read, so that an image which no object names may still be in use. */
    static boolean mayBeHidden(ObjectSource objects) {
        return objects.coverage().gaps().stream()
                .anyMatch(gap -> gap.name().matches("(?i)v1|pods?|(apps|batch)/.*|.*\\.(apps|batch)"));
    }

    private static void add(KubeObject object, Map<String, ImageUse> uses) {
        JsonNode tree = object.tree();
        boolean isPod = object.groupKind().equals(PodTemplates.POD);
        boolean isOfWorkload = PodTemplates.controller(object)
                .filter(owner -> PodTemplates.WORKLOADS.contains(owner.groupKind()))
                .isPresent();
        // Old ReplicaSets name images that nothing runs. The Pods of a rollout name their own.
        if (isPod ? PodTemplates.hasEnded(tree) : (isOfWorkload || PodTemplates.hasFinished(tree))) {
            return;
        }
        boolean isStatic = tree.at("/metadata/annotations").has("kubernetes.io/config.mirror");
        JsonNode template = PodTemplates.of(tree);
        BiConsumer<JsonNode, JsonNode> use = (reference, pullPolicy) -> ImageName.of(reference.asText())
                .ifPresent(name -> uses.merge(
                        name,
                        new ImageUse(
                                isStatic || ADDON.matcher(name).matches(),
                                !pullPolicy.asText().equals("Never"),
                                pullPolicy.asText().equals("Always") && !isOfWorkload
                                        ? List.of(object.key().toString())
                                        : List.of()),
                        ImageUse::and));
        Pods.containers(template)
                .forEach(container -> use.accept(container.path("image"), container.path("imagePullPolicy")));
        template.at("/spec/volumes")
                .forEach(volume -> use.accept(volume.at("/image/reference"), volume.at("/image/pullPolicy")));
    }

    ImageUse and(ImageUse other) {
        return new ImageUse(
                isForInstallation || other.isForInstallation,
                mayPull || other.mayPull,
                Stream.concat(alwaysPulledBy.stream(), other.alwaysPulledBy.stream())
                        .toList());
    }
}
