package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.UserText;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.StoredTree;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.sanitize.NeededStatus;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.OnOff;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.exec.WorkloadName;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A workload as a backup has it: one of its Pods, with the data of that Pod.
 *
 * @param name {@code NAMESPACE/NAME.KIND}
 * @param files the volume backups, by the name of the PVC. A PVC without one is missing here
 */
public record StoredWorkload(String name, JsonNode pod, Map<String, VolumeBackup> files, Optional<VolumeBackup> dump) {

    /** On a Pod or one of its PVCs, a value such as {@code false} keeps drills from starting the Pod. */
    private static final String SWITCH_ANNOTATION = "jangada.dev/drill";

    /** Names a command that a drill runs in the Pod. */
    static final String CHECK_ANNOTATION = "jangada.dev/drill-check";

    /**
     * Finds the workloads that have a Pod and backed-up data.
     *
     * @param data the volume backups and dumps that belong to the objects
     */
    public static List<StoredWorkload> find(ObjectSource objects, Collection<VolumeBackup> data) {
        Map<VolumeName, VolumeBackup> byName =
                data.stream().collect(Collectors.toMap(VolumeBackup::name, each -> each));
        Set<VolumeName> exempt = ConcurrentHashMap.newKeySet();
        objects.kinds().find(VolumeApi.PVC.groupKind()).ifPresent(kind -> {
            var _ = objects.read(kind, Selection.ALL, claim -> {
                if (!isWanted(claim.tree())) {
                    exempt.add(new VolumeName(VolumeApi.namespace(claim.tree()), VolumeApi.name(claim.tree())));
                }
            });
        });
        var pods = new ConcurrentLinkedQueue<StoredWorkload>();
        objects.kinds().find(PodTemplates.POD).ifPresent(kind -> {
            var _ = objects.read(
                    kind,
                    Selection.ALL,
                    pod -> of(pod.tree(), byName)
                            .filter(each -> !each.mountsAny(exempt))
                            .ifPresent(pods::add));
        });
        return pods.stream()
                .sorted(Comparator.comparing(each -> VolumeApi.name(each.pod)))
                .collect(Collectors.groupingBy(StoredWorkload::name, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(StoredWorkload::withOwnData)
                .toList();
    }

    /** Replicas with PVCs of their own may be shards, so each counts as a workload, under the name of its Pod. */
    private static Stream<StoredWorkload> withOwnData(List<StoredWorkload> replicas) {
        StoredWorkload first = replicas.getFirst();
        String kind = first.name.substring(first.name.lastIndexOf('.'));
        if (kind.equals(".deployment")
                || replicas.stream().allMatch(each -> each.files.equals(first.files) && each.dump.equals(first.dump))) {
            return Stream.of(first);
        }
        var dumps = new HashSet<VolumeBackup>();
        return replicas.stream()
                .map(each -> new StoredWorkload(
                        VolumeApi.fullName(each.pod) + kind, each.pod, each.files, each.dump.filter(dumps::add)))
                .filter(each -> !each.files.isEmpty() || each.dump.isPresent());
    }

    private static Optional<StoredWorkload> of(JsonNode pod, Map<VolumeName, VolumeBackup> data) {
        String controller = WorkloadName.ofController(pod);

        // A Job would do its work again, and then end.
        if (!isWanted(pod) || !Pods.isUser(pod) || controller.endsWith(".job")) {
            return Optional.empty();
        }
        String namespace = VolumeApi.namespace(pod);
        Function<String, Optional<VolumeBackup>> stored =
                name -> Optional.ofNullable(data.get(new VolumeName(namespace, name)));
        var files = new TreeMap<String, VolumeBackup>();
        Pods.claims(pod)
                .values()
                .forEach(claim -> stored.apply(claim)
                        .filter(VolumeBackup::hasFiles)
                        .ifPresent(backup -> files.put(claim, backup)));
        Optional<VolumeBackup> dump = Stream.of(WorkloadName.ofPod(VolumeApi.name(pod)), controller)
                .flatMap(name -> stored.apply(name).stream())
                .filter(backup -> backup.dumps() > 0 && !backup.summary().isOfUnloggedTables())
                .findFirst();
        return files.isEmpty() && dump.isEmpty()
                ? Optional.empty()
                : Optional.of(new StoredWorkload(namespace + "/" + controller, pod, files, dump));
    }

    private static boolean isWanted(JsonNode object) {
        return OnOff.parse(UserText.trimmed(VolumeApi.annotation(object, SWITCH_ANNOTATION)))
                .orElse(true);
    }

    private boolean mountsAny(Set<VolumeName> claims) {
        return Pods.claims(pod).values().stream()
                .anyMatch(claim -> claims.contains(new VolumeName(namespace(), claim)));
    }

    StoredWorkload withPod(JsonNode other) {
        return new StoredWorkload(name, other, files, dump);
    }

    /** The command of the user; empty if there is none. */
    String userCheck() {
        return UserText.trimmed(VolumeApi.annotation(pod, CHECK_ANNOTATION)).replace("\r\n", "\n");
    }

    /** When the kubelet took the Pod. */
    Instant startTime() {
        return time(pod.at("/status/startTime")).orElse(Instant.EPOCH);
    }

    /** How long its containers took to get ready; longer if it was not ready later, and zero if that is unknown. */
    Duration timeToGetReady() {
        Optional<Instant> ready = pod.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals("ContainersReady"))
                .flatMap(condition -> time(condition.path("lastTransitionTime")).stream())
                .findFirst();
        return pod.at("/status/containerStatuses")
                .valueStream()
                .flatMap(status -> time(status.at("/state/running/startedAt")).stream())
                .max(Comparator.naturalOrder())
                .flatMap(started -> ready.map(end -> Duration.between(started, end)))
                .orElse(Duration.ZERO);
    }

    private static Optional<Instant> time(JsonNode field) {
        return Optional.of(field).filter(JsonNode::isTextual).map(text -> Instant.parse(text.asText()));
    }

    /** What the kubelet has reported about one of its containers. */
    Optional<JsonNode> status(JsonNode container) {
        return Pods.status(pod, container);
    }

    /** The databases whose images its main containers have. */
    Stream<Database> images() {
        return mainContainers().stream().flatMap(container -> Database.ofImage(Pods.imageName(container)).stream());
    }

    String namespace() {
        return VolumeApi.namespace(pod);
    }

    /** Whether files changed while they were copied. */
    boolean isLive() {
        return files.values().stream().anyMatch(backup -> backup.summary().consistency() == Consistency.LIVE);
    }

    /** The size of the files. */
    long bytes() {
        return files.values().stream()
                .mapToLong(backup -> backup.summary().bytes())
                .sum();
    }

    /** The containers that have a PVC, or all if none has. The others are helpers, which may fail without a network. */
    List<JsonNode> mainContainers() {
        Set<String> volumes = Pods.claims(pod).keySet();
        List<JsonNode> all = pod.at("/spec/containers").valueStream().toList();
        List<JsonNode> withData = all.stream()
                .filter(container -> container.path("volumeMounts").findValuesAsText("name").stream()
                        .anyMatch(volumes::contains))
                .toList();
        return withData.isEmpty() ? all : withData;
    }

    /** The main container that most likely runs a database. */
    JsonNode containerOf(DatabaseKind kind) {
        return Database.of(kind)
                .containers(pod)
                .filter(mainContainers()::contains)
                .findFirst()
                .orElseThrow();
    }

    /** The main container that most likely runs a database, among those that have its files. */
    Optional<JsonNode> containerOf(StoredDatabase database) {
        return Database.of(database.kind())
                .containers(pod)
                .filter(container -> mainContainers().contains(container) && mounts(container, database))
                .findFirst();
    }

    boolean mounts(JsonNode container, StoredDatabase database) {
        return pathIn(container, database).isPresent();
    }

    /** Where a container has a database; empty if it does not mount that part of the volume, or if a variable names the part. */
    Optional<String> pathIn(JsonNode container, StoredDatabase database) {
        Map<String, String> claims = Pods.claims(pod);
        List<String> names = StoredTree.names(database.path());
        for (JsonNode mount : container.path("volumeMounts")) {
            List<String> part = StoredTree.names(mount.path("subPath").asText(""));
            if (database.claim().equals(claims.get(mount.path("name").asText()))
                    && !mount.has("subPathExpr")
                    && Collections.indexOfSubList(names, part) == 0) {
                return Optional.of(Stream.concat(
                                Stream.of(mount.path("mountPath").asText()),
                                names.stream().skip(part.size()))
                        .collect(Collectors.joining("/")));
            }
        }
        return Optional.empty();
    }

    /** Why a drill does not run the Pod as it was written. */
    Optional<Problem> whyNotRun() {
        return PodIsolation.obstacle(pod)
                .map(field -> new Problem(ExitCode.REFUSED, WorkloadMessage.CANNOT_BE_ISOLATED, field))
                .or(() -> needsOperator()
                        ? Optional.of(new Problem(ExitCode.REFUSED, WorkloadMessage.NEEDS_OPERATOR))
                        : Optional.empty());
    }

    /** Whether its program talks to the API server before it starts the database, as those of operators and Patroni do. */
    private boolean needsOperator() {
        return PodTemplates.controller(KubeObject.of((ObjectNode) pod))
                        .filter(owner -> NeededStatus.isCustom(owner.groupKind()))
                        .isPresent()
                || mainContainers().stream()
                        .flatMap(container -> container.path("env").valueStream())
                        .anyMatch(variable -> variable.path("name").asText().matches("(PATRONI|SPILO)_.*"));
    }
}
