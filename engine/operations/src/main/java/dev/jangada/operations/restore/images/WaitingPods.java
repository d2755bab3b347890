package dev.jangada.operations.restore.images;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.ImagePulls;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.images.ImageImport;
import dev.jangada.volumes.images.ImageList;
import dev.jangada.volumes.images.StoredImage;
import dev.jangada.volumes.mount.Node;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/** The containers of a running cluster that cannot pull their images, and what a backup can do for them. */
public record WaitingPods(List<Container> containers) {

    /** What would start a container. */
    public enum Remedy {
        IMPORT,
        /** It has {@code imagePullPolicy: Always}, so its stored image must be pushed to a registry. */
        REGISTRY,
        /** Its image is not stored for the platform of its node. */
        NONE
    }

    /**
     * @param pod {@code NAMESPACE/NAME}
     * @param image as the Pod names it
     */
    public record Container(String pod, String node, String image, Optional<StoredImage> stored, Remedy remedy) {}

    static WaitingPods find(VolumeApi api, List<String> namespaces, ImageList list) {
        var nodes = new ConcurrentHashMap<String, Node>();
        api.list(VolumeApi.NODE, Selection.ALL, node -> nodes.put(VolumeApi.name(node), Node.of(node)));
        var hasPods = new AtomicBoolean();
        var found = new ConcurrentLinkedQueue<Container>();
        api.list(
                VolumeApi.POD,
                Selection.ALL.withNamespaces(namespaces.stream().map(Glob::of).toList(), List.of()),
                pod -> {
                    hasPods.set(true);
                    Node node = nodes.get(Pods.node(pod));
                    if (node == null || ImagePulls.failing(pod).isEmpty()) {
                        return;
                    }
                    // The containers after a failing init container have not tried yet.
                    for (JsonNode container : Pods.containers(pod).toList()) {
                        String image = container.path("image").asText();
                        Optional<StoredImage> stored = ImageImport.choose(list, image, node);
                        boolean isAlways =
                                container.path("imagePullPolicy").asText().equals("Always");
                        boolean hasNotPulled = Pods.status(pod, container)
                                .map(status -> status.path("imageID").asText())
                                .orElse("")
                                .isEmpty();
                        if (ImagePulls.failing(pod).contains(image)
                                || (hasNotPulled && stored.isPresent() && !isAlways)) {
                            found.add(new Container(
                                    VolumeApi.fullName(pod),
                                    node.name(),
                                    image,
                                    stored,
                                    stored.isEmpty() ? Remedy.NONE : isAlways ? Remedy.REGISTRY : Remedy.IMPORT));
                        }
                    }
                });
        if (!hasPods.get() && !namespaces.isEmpty()) {
            throw new Problem(ExitCode.USAGE, ImagesMessage.NO_PODS_IN_NAMESPACES, String.join(", ", namespaces));
        }
        return new WaitingPods(found.stream()
                .distinct()
                .sorted(Comparator.comparing(Container::pod).thenComparing(Container::image))
                .toList());
    }

    public List<Container> with(Remedy remedy) {
        return containers.stream()
                .filter(container -> container.remedy() == remedy)
                .toList();
    }

    /** The images to import, by node. */
    public Map<String, List<StoredImage>> imports() {
        var byNode = new TreeMap<String, List<StoredImage>>();
        with(Remedy.IMPORT)
                .forEach(container -> byNode.computeIfAbsent(container.node(), _ -> new ArrayList<>())
                        .add(container.stored().orElseThrow()));
        byNode.replaceAll((_, images) -> images.stream().distinct().toList());
        return byNode;
    }
}
