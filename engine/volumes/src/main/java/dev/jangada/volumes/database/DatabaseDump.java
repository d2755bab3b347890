package dev.jangada.volumes.database;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.exec.AnnotatedPod;
import dev.jangada.volumes.exec.AnnotationMessage;
import dev.jangada.volumes.exec.CommandLine;
import dev.jangada.volumes.exec.WorkloadName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The dump command of a workload, from K8up's annotations. It runs in one replica, which needs no PVC, unless each has its own dump. */
public final class DatabaseDump {

    public static final String COMMAND_ANNOTATION = "k8up.io/backupcommand";
    static final String EXTENSION_ANNOTATION = "k8up.io/file-extension";
    static final String CONTAINER_ANNOTATION = "k8up.io/backupcommand-container";

    /** Whether each replica has its own data and dump, or one dump has the data of all. Without it, that is unknown. */
    static final String REPLICAS_ANNOTATION = "jangada.dev/dump-replicas";

    private static final String ALL_REPLICAS = "all";
    private static final String ONE_REPLICA = "one";

    private final String workload;
    /** By name, so that the same replica is chosen each time. */
    private final List<AnnotatedPod> replicas;

    private DatabaseDump(String workload, List<AnnotatedPod> replicas) {
        this.workload = workload;
        this.replicas = replicas.stream()
                .sorted(Comparator.comparing(AnnotatedPod::name))
                .toList();
    }

    /** Whether a Pod or the template of a workload has a dump command. Only those need to be kept for {@link #of}. */
    public static boolean isIn(KubeObject object) {
        return hasCommand(
                new AnnotatedPod(object.namespace(), object.name(), object.uid(), PodTemplates.of(object.tree())));
    }

    /** The names of the dumps that the Pod template of a workload asks for. */
    public static List<String> expectedOf(KubeObject workload) {
        JsonNode spec = workload.tree().path("spec");
        int replicas = spec.path("replicas").asInt();
        if (!hasReplicas(AnnotatedPod.of(workload), ALL_REPLICAS) || replicas == 0) {
            return List.of(WorkloadName.of(workload));
        }
        // Only the Pods of a StatefulSet have names that are known in advance.
        int first = spec.at("/ordinals/start").asInt();
        return IntStream.range(0, workload.kind().equals("StatefulSet") ? replicas : 0)
                .mapToObj(index -> WorkloadName.ofPod(workload.name() + "-" + (first + index)))
                .toList();
    }

    private static boolean hasCommand(AnnotatedPod pod) {
        return !pod.annotation(COMMAND_ANNOTATION).isEmpty()
                && !pod.tree().at("/status/phase").asText().equals("Succeeded");
    }

    /** One dump for each workload or shard among the Pods that has a dump command, sorted by namespace and workload. */
    public static List<DatabaseDump> of(Collection<KubeObject> pods) {
        var groups = new TreeMap<String, List<AnnotatedPod>>();
        pods.stream()
                .map(AnnotatedPod::of)
                .filter(DatabaseDump::hasCommand)
                .forEach(pod -> groups.computeIfAbsent(pod.namespace() + "/" + name(pod), _ -> new ArrayList<>())
                        .add(pod));
        return groups.values().stream()
                .map(group -> new DatabaseDump(name(group.getFirst()), group))
                .toList();
    }

    private static String name(AnnotatedPod pod) {
        return hasReplicas(pod, ALL_REPLICAS) ? WorkloadName.ofPod(pod.name()) : WorkloadName.ofController(pod.tree());
    }

    private static boolean hasReplicas(AnnotatedPod pod, String value) {
        return pod.annotation(REPLICAS_ANNOTATION).equalsIgnoreCase(value);
    }

    public String namespace() {
        return replicas.getFirst().namespace();
    }

    /** The workload as {@code NAME.KIND}, for example {@code postgres.statefulset}; for a shard, its Pod. */
    public String workload() {
        return workload;
    }

    /** The name of the replica that would run the command. */
    public String pod() {
        return chosen().name();
    }

    /** The PVCs whose data is in a dump from one replica: its own, and those of the others only if they are known to have the same. */
    public List<String> claimsCoveredBy(String pod) {
        return replicas.stream()
                .filter(replica -> replica.name().equals(pod) || hasReplicas(replica, ONE_REPLICA))
                .flatMap(replica -> replica.claims().stream())
                .distinct()
                .toList();
    }

    /** The PVCs of each replica, by the name of its Pod. */
    public Map<String, List<String>> claims() {
        return replicas.stream().collect(Collectors.toMap(AnnotatedPod::name, AnnotatedPod::claims));
    }

    /** The name of the stored file: {@code dump} with the extension from the annotation. */
    public String fileName() {
        String extension = chosen().annotation(EXTENSION_ANNOTATION).replaceAll("[^\\w.-]|^\\.+", "");
        return extension.isEmpty() ? "dump" : "dump." + extension.substring(0, Math.min(extension.length(), 100));
    }

    /**
     * Why the dump cannot run; empty if it can.
     *
     * @param allowed whether the settings allow hooks
     */
    public Optional<LocalizedMessage> obstacle(boolean allowed) {
        AnnotatedPod pod = chosen();
        try {
            var _ = command(pod);
            var _ = pod.container(CONTAINER_ANNOTATION);
            if (Stream.of("", ALL_REPLICAS, ONE_REPLICA).noneMatch(value -> hasReplicas(pod, value))) {
                throw pod.invalid(
                        REPLICAS_ANNOTATION,
                        AnnotationMessage.ANNOTATION_INVALID_CHOICE,
                        ALL_REPLICAS + ", " + ONE_REPLICA);
            }
        } catch (Problem invalid) {
            return Optional.of(invalid.localized());
        }
        if (!allowed) {
            return Optional.of(LocalizedMessage.of(DatabaseMessage.DUMP_NOT_ALLOWED, pod.toString()));
        }
        return pod.isReady() ? Optional.empty() : Optional.of(notReady().localized());
    }

    /**
     * Starts the command in a replica that is ready now. Call it only if the settings allow hooks.
     *
     * @throws Problem if it cannot be started
     */
    public DumpStream start(LiveSource cluster) {
        AnnotatedPod pod = replicas.stream()
                .flatMap(old -> cluster.get(AnnotatedPod.kind(cluster, "Pod"), old.namespace(), old.name()).stream())
                .map(AnnotatedPod::of)
                .filter(now -> now.isReady() && hasCommand(now))
                .findFirst()
                .orElseThrow(this::notReady);
        Container container = pod.container(CONTAINER_ANNOTATION);
        return DumpStream.start(PodExec.of(cluster), container, command(pod));
    }

    private AnnotatedPod chosen() {
        return replicas.stream().filter(AnnotatedPod::isReady).findFirst().orElse(replicas.getFirst());
    }

    private static List<String> command(AnnotatedPod pod) {
        return CommandLine.ofDump(pod.annotation(COMMAND_ANNOTATION))
                .orElseThrow(() -> pod.invalid(COMMAND_ANNOTATION, AnnotationMessage.ANNOTATION_INVALID_DUMP, ""));
    }

    private Problem notReady() {
        return new Problem(ExitCode.FAILED, DatabaseMessage.DUMP_NO_READY_POD, namespace(), workload);
    }
}
