package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.NodeAffinity;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.cluster.storage.StorageLocation;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what reaches the files of a volume through other volumes, in any namespace. It lists Pods and nodes once, when needed, and the
 * PersistentVolumes for each question. Thread-safe.
 */
public final class SharedStorage {
    private final ObjectSource cluster;
    private @Nullable List<Mount> mounts;
    private @Nullable List<JsonNode> nodes;

    /**
     * What a write would do to others.
     *
     * @param obstacle why it must not be made
     * @param sharers the PVCs and Pods that only see the change
     * @param incomplete a volume with the same files that a restore has partly written
     */
    public record Neighbours(Optional<Reason> obstacle, List<Consequence> sharers, Optional<ObjectKey> incomplete) {}

    /**
     * A volume of a Pod that has not ended.
     *
     * @param pvc empty for an inline volume
     */
    private record Mount(
            ObjectKey pod,
            String node,
            Optional<ObjectKey> pvc,
            Optional<StorageLocation> inline,
            boolean isWritable) {}

    /**
     * A location, with the nodes that have it. An NFS export of a node is a path on that node.
     *
     * @param nodes empty if that makes no difference, or is not known
     */
    private record Place(StorageLocation location, Set<String> nodes) {
        boolean mayBeOn(Set<String> others) {
            return nodes.isEmpty() || others.isEmpty() || !Collections.disjoint(nodes, others);
        }
    }

    /** Makes no request yet. */
    public SharedStorage(ObjectSource cluster) {
        this.cluster = cluster;
    }

    /**
     * Finds the neighbours of a write.
     *
     * @param paths the paths in the volume that are written; empty for all
     * @param node where it is written; empty if that is not known yet
     * @throws dev.jangada.problem.Problem if the cluster cannot be read
     */
    public Neighbours of(KubeObject volume, List<String> paths, String node) {
        JsonNode tree = volume.tree();
        Optional<StorageLocation> own = StorageLocation.of(tree.path("spec"));
        if (own.isEmpty()) {
            return new Neighbours(Optional.empty(), List.of(), Optional.empty());
        }
        var write = new Write(place(own.get(), node.isEmpty() ? nodesOf(tree) : Set.of(node)), paths);
        list(RestoredKinds.PV, other -> {
            if (!other.name().equals(volume.name())) {
                write.addVolume(other);
            }
        });
        if (own.get().isOnNode()
                || !own.get().path().isEmpty()
                || tree.path("spec").has("nfs")) {
            mounts().forEach(write::addInline);
        }
        return new Neighbours(
                write.obstacles.stream().findFirst(),
                List.copyOf(write.sharers),
                write.incomplete.stream().findFirst());
    }

    private final class Write {
        private final Place own;
        private final List<StorageLocation> written;
        private final List<Reason> obstacles = new ArrayList<>();
        private final Set<Consequence> sharers = new LinkedHashSet<>();
        private final List<ObjectKey> incomplete = new ArrayList<>();

        Write(Place own, List<String> paths) {
            this.own = own;
            this.written = paths.isEmpty()
                    ? List.of(own.location())
                    : paths.stream().map(own.location()::resolve).toList();
        }

        void addVolume(KubeObject volume) {
            JsonNode tree = volume.tree();
            Optional<StorageLocation> location = StorageLocation.of(tree.path("spec"));
            Optional<Place> place = location.filter(this::mayReach)
                    .map(found -> place(found, nodesOf(tree)))
                    .filter(this::reaches);
            if (place.isEmpty()) {
                return;
            }
            JsonNode claimRef = tree.at("/spec/claimRef");
            var pvc = new ObjectKey(
                    RestoredKinds.PVC,
                    claimRef.path("namespace").asText(""),
                    claimRef.path("name").asText(""));
            boolean isBound = tree.at("/status/phase").asText().equals("Bound");
            ObjectKey owner = isBound ? pvc : volume.key();
            StorageLocation other = place.get().location();
            if (isBound && !DataMarks.incompleteSince(volume).isEmpty()) {
                incomplete.add(volume.key());
            }
            if (own.location().contains(other) && !own.location().equals(other)) {
                obstacles.addFirst(Reason.of(
                        RestoreMessage.DATA_CONTAINS_OTHER_VOLUME,
                        owner.toString(),
                        location.get().toString()));
            } else if (isBound) {
                sharers.add(new Consequence(
                        ConsequenceType.FILES_SHARED, owner, location.get().toString()));
                mounts().stream()
                        .filter(mount -> mount.pvc().equals(Optional.of(pvc)))
                        .forEach(mount -> addPod(mount, location.get()));
            }
        }

        void addInline(Mount mount) {
            mount.inline().filter(this::mayReach).ifPresent(location -> addPod(mount, location));
        }

        /** A Pod that mounts a parent directory, such as an NFS provisioner or a node agent, keeps its directory, and is only named. */
        private void addPod(Mount mount, StorageLocation location) {
            Place place = place(location, mount.node().isEmpty() ? Set.of() : Set.of(mount.node()));
            if (!reaches(place)) {
                return;
            }
            boolean isInside = own.location().contains(place.location());
            if (isInside && mount.isWritable()) {
                obstacles.add(Reason.of(
                        RestoreMessage.DATA_USED_BY_OTHER_POD, mount.pod().path(), location.toString()));
            } else if (isInside || mount.isWritable()) {
                sharers.add(new Consequence(ConsequenceType.FILES_SHARED, mount.pod(), location.toString()));
            }
        }

        /** Compares only the paths, which needs no nodes. */
        private boolean mayReach(StorageLocation other) {
            return overlaps(other.on(own.location().server()))
                    && (other.server().equals(own.location().server())
                            || !other.path().isEmpty()
                            || other.isOnNode());
        }

        private boolean reaches(Place other) {
            return overlaps(other.location()) && own.mayBeOn(other.nodes());
        }

        private boolean overlaps(StorageLocation other) {
            return written.stream().anyMatch(area -> area.contains(other) || other.contains(area));
        }
    }

    private Place place(StorageLocation location, Set<String> mountedOn) {
        if (location.isOnNode()) {
            return new Place(location, mountedOn);
        }
        // A PersistentVolume of a whole disk needs no nodes, and an account that may not list them can still restore
        // it.
        return (location.path().isEmpty() ? Stream.<JsonNode>empty() : nodes().stream())
                .filter(node -> node.at("/status/addresses").findValuesAsText("address").stream()
                        .anyMatch(location.server()::equalsIgnoreCase))
                .findFirst()
                .map(server -> new Place(location.on(""), Set.of(name(server))))
                .orElse(new Place(location, Set.of()));
    }

    /** A volume whose node is gone is on none of the others. */
    private Set<String> nodesOf(JsonNode volume) {
        if (!NodeAffinity.isRequired(volume)) {
            return Set.of();
        }
        Set<String> found = nodes().stream()
                .filter(node -> NodeAffinity.allows(volume, name(node), node.at("/metadata/labels")))
                .map(SharedStorage::name)
                .collect(Collectors.toSet());
        return found.isEmpty() ? Set.of("") : found;
    }

    private static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }

    private synchronized List<JsonNode> nodes() {
        if (nodes == null) {
            var read = new ArrayList<JsonNode>();
            list(RestoredKinds.NODE, node -> read.add(node.tree()));
            nodes = read;
        }
        return nodes;
    }

    private synchronized List<Mount> mounts() {
        if (mounts == null) {
            var read = new ArrayList<Mount>();
            list(PodTemplates.POD, pod -> addMounts(pod, read));
            mounts = read;
        }
        return mounts;
    }

    private static void addMounts(KubeObject pod, List<Mount> mounts) {
        JsonNode tree = pod.tree();
        if (PodTemplates.hasEnded(tree) || DataMarks.isHelper(pod)) {
            return;
        }
        Map<String, String> claims = PodTemplates.claims(tree);
        for (JsonNode volume : tree.at("/spec/volumes")) {
            String name = volume.path("name").asText();
            Optional<ObjectKey> pvc = Optional.ofNullable(claims.get(name))
                    .map(claim -> new ObjectKey(RestoredKinds.PVC, pod.namespace(), claim));
            Optional<StorageLocation> inline = StorageLocation.of(volume);
            boolean isWritable = !volume.findPath("readOnly").asBoolean()
                            && tree.path("spec").findValues("volumeMounts").stream()
                                    .flatMap(JsonNode::valueStream)
                                    .anyMatch(
                                            mount -> mount.path("name").asText().equals(name)
                                                    && !mount.path("readOnly").asBoolean())
                    || tree.path("spec").findValues("volumeDevices").stream()
                            .anyMatch(
                                    devices -> devices.findValuesAsText("name").contains(name));
            if (pvc.isPresent() || inline.isPresent()) {
                mounts.add(new Mount(pod.key(), tree.at("/spec/nodeName").asText(""), pvc, inline, isWritable));
            }
        }
    }

    private void list(GroupKind kind, Consumer<KubeObject> consumer) {
        cluster.kinds().find(kind).ifPresent(served -> {
            var _ = cluster.read(served, Selection.ALL, consumer::accept);
        });
    }
}
