package dev.jangada.volumes.images;

import dev.jangada.concurrent.Interruption;
import dev.jangada.filetree.Transfer;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.Node;
import dev.jangada.volumes.mount.NodeHosts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Gives stored images to nodes. It never changes a name that a node has, and can be repeated.
 *
 * @param imported how many images were imported, counting each node
 * @param failures why others were not
 */
public record ImageImport(int imported, List<Problem> failures) {

    /** Receives what is being imported, from several threads. */
    @FunctionalInterface
    public interface Listener {
        void importing(StoredImage image, String node);
    }

    /** The images that each node had, the smallest first, so that a disk with little space gets as many as possible. */
    public static SortedMap<String, List<StoredImage>> former(ImageList list) {
        var byNode = new TreeMap<String, List<StoredImage>>();
        list.images().stream()
                .sorted(Comparator.comparingLong(StoredImage::bytes))
                .forEach(image -> image.nodes()
                        .forEach(node -> byNode.computeIfAbsent(node, _ -> new ArrayList<>())
                                .add(image)));
        return byNode;
    }

    /** The stored image for a container on a node: the one that this node had, or else the one that most nodes of its platform had. */
    public static Optional<StoredImage> choose(ImageList list, String reference, Node node) {
        return ImageName.of(reference)
                .flatMap(name -> list.images().stream()
                        .filter(image ->
                                image.names().contains(name) && image.platform().equals(node.platform()))
                        .min(Comparator.comparing(
                                        (StoredImage image) -> !image.name().equals(name))
                                .thenComparing(image -> !image.nodes().contains(node.name()))));
    }

    /** Imports what the nodes lack of some images. A failure does not stop the others. */
    public static ImageImport run(
            StoredImages stored,
            Map<String, List<StoredImage>> byNode,
            NodeHosts hosts,
            Transfer transfer,
            Listener listener) {
        var imported = new AtomicInteger();
        var failures = new ConcurrentLinkedQueue<Problem>();
        hosts.visit(
                hosts.all(),
                node -> Optional.of(node.name()).filter(byNode::containsKey),
                (name, nodes) -> attempt(failures, () -> {
                    Containerd containerd = Containerd.open(hosts, nodes.getFirst(), transfer);
                    var present = new HashSet<>(containerd.images().keySet());
                    for (StoredImage image : byNode.getOrDefault(name, List.of())) {
                        // A node that has the tag with the same digest may only lack the name with that digest, and
                        // needs nothing.
                        if (!present.containsAll(image.names())
                                && !image.root().equals(containerd.images().get(image.name()))) {
                            listener.importing(image, name);
                            attempt(failures, () -> {
                                load(stored, image, containerd, present, name);
                                present.addAll(image.names());
                                imported.incrementAndGet();
                            });
                        }
                    }
                }));
        return new ImageImport(imported.get(), List.copyOf(failures));
    }

    private static void load(
            StoredImages stored, StoredImage image, Containerd containerd, Set<String> present, String node) {
        try {
            containerd.load(
                    stored.platform(image),
                    image.bytes(),
                    out -> stored.archive(List.of(image), name -> !present.contains(name), out, _ -> {}));
        } catch (Problem problem) {
            throw Interruption.caused(problem)
                    ? problem
                    : new Problem(problem, problem.exitCode(), ImageMessage.NOT_IMPORTED, image.name(), node, problem);
        }
    }

    private static void attempt(Queue<Problem> failures, Runnable work) {
        try {
            work.run();
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            failures.add(problem);
        }
    }
}
