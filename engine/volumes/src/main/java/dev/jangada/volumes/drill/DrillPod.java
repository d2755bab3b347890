package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.hosts.CommandResult;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.HelperPod;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Follows the Pod of a drill. A fault that a recovery would meet too is a {@link Problem} with {@link ExitCode#CORRUPT}. */
final class DrillPod {

    /** Without a probe, a container counts as ready after it has run for so long. */
    private static final Duration MIN_RUN_TIME = Duration.ofSeconds(10);

    /** The kubelet tries a pull again after 10 seconds, and again after 20 more. */
    private static final Duration PULL_PATIENCE = Duration.ofSeconds(45);

    private static final Pattern PULL_FAILED = Pattern.compile("ErrImagePull|ImagePullBackOff");
    private static final Pattern CANNOT_START =
            Pattern.compile("ErrImageNeverPull|InvalidImageName|CreateContainer(Config)?Error");
    private static final Pattern IMAGE_GONE = Pattern.compile("not found|manifest unknown");

    /** How PostgreSQL, MySQL and MongoDB mark the reason for their exit. Other lines of a log may contain anything. */
    private static final Pattern FATAL_LINE =
            Pattern.compile("(FATAL|PANIC): .*|\\[ERROR] .*|(?<=\"s\":\"F\",).*?\"msg\":\"[^\"]*\"");

    private final VolumeApi api;
    private final StoredWorkload workload;
    private final Consumer<String> output;
    private final Map<String, Instant> since = new HashMap<>();
    private ObjectNode pod;
    private Optional<String> database = Optional.empty();

    /** @param output receives the end of the log of a container that has failed */
    DrillPod(VolumeApi api, StoredWorkload workload, ObjectNode pod, Consumer<String> output) {
        this.api = api;
        this.workload = workload;
        this.pod = pod;
        this.output = output;
    }

    /** The Pod as it was last seen. */
    ObjectNode object() {
        return pod;
    }

    Container container(JsonNode original) {
        return new Container(
                VolumeApi.namespace(pod),
                VolumeApi.name(pod),
                original.path("name").asText());
    }

    /** The container of a database server, whose last error may be stored. */
    Container databaseContainer(DatabaseKind kind) {
        Container found = container(workload.containerOf(kind));
        database = Optional.of(found.name());
        return found;
    }

    /** Waits until the volumes are mounted and the gate runs. */
    DrillNode awaitGate(NodeHosts hosts, Collection<ObjectNode> claims) {
        Backoff.Pauses pauses = pauses(HelperPod.START_TIMEOUT);
        while (!refresh().at("/status/initContainerStatuses/0/state").has("running")) {
            if (Pods.isFinished(pod) || pauses.isOver()) {
                throw new Problem(ExitCode.FAILED, WorkloadMessage.POD_NOT_STARTED, HelperPod.reason(api, claims, pod));
            }
            pauses.sleep();
        }
        return new DrillNode(
                hosts.connect(Pods.node(pod)), DrillNode.containerId(pod.at("/status/initContainerStatuses/0")));
    }

    /** Short pauses, because their sum is part of every drill. */
    static Backoff.Pauses pauses(Duration limit) {
        return Backoff.doubling(Duration.ofMillis(100), Duration.ofMillis(500))
                .withLimit(limit)
                .start();
    }

    /** Throws if the Pod is being deleted, as in a drain. An API server that does not respond says nothing about that. */
    void requireNotDeleted() {
        try {
            var _ = refresh();
        } catch (Problem problem) {
            if (problem.is(WorkloadMessage.POD_ENDED)) {
                throw problem;
            }
        }
    }

    private ObjectNode refresh() {
        pod = api.refresh(VolumeApi.POD, pod)
                .filter(now -> !VolumeApi.isTerminating(now))
                .orElseThrow(() -> new Problem(ExitCode.FAILED, WorkloadMessage.POD_ENDED, "deleted"));
        return pod;
    }

    /**
     * Whether the main containers run.
     *
     * @throws Problem if they never will
     */
    boolean isRunning() {
        JsonNode status = refresh().path("status");
        // An eviction, a deadline or the shutdown of the node.
        if (status.has("reason")) {
            throw new Problem(ExitCode.FAILED, WorkloadMessage.POD_ENDED, Pods.reason(api, pod));
        }
        Pods.containers(pod).forEach(this::requireStartable);
        pod.at("/spec/initContainers")
                .valueStream()
                .filter(container -> !container.has("restartPolicy")
                        && state(container).at("/terminated/exitCode").asInt() != 0)
                .findFirst()
                .or(() -> main().filter(container -> state(container).has("terminated"))
                        .findFirst())
                .ifPresent(this::failExited);
        return main().allMatch(container -> state(container).has("running"));
    }

    private Stream<JsonNode> main() {
        return workload.mainContainers().stream()
                .filter(original -> pod.at("/spec/containers")
                        .valueStream()
                        .anyMatch(own -> own.path("name").equals(original.path("name"))));
    }

    private JsonNode status(JsonNode container) {
        return Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(list -> pod.path("status").path(list).valueStream())
                .filter(status -> status.path("name").equals(container.path("name")))
                .findFirst()
                .orElseGet(Json::object);
    }

    private JsonNode state(JsonNode container) {
        return status(container).path("state");
    }

    private void requireStartable(JsonNode container) {
        String name = container.path("name").asText();
        String reason = state(container).at("/waiting/reason").asText();
        String message = state(container).at("/waiting/message").asText();
        if (PULL_FAILED.matcher(reason).matches()
                && (IMAGE_GONE.matcher(message).find() || hasLasted("pull " + name, PULL_PATIENCE))) {
            throw new Problem(
                    ExitCode.CORRUPT,
                    WorkloadMessage.IMAGE_NOT_PULLED,
                    container.path("image").asText(),
                    // The runtime repeats the image in each of its nested errors.
                    CommandResult.printable(message.replaceFirst("(?s).*sha256:\\p{XDigit}{64}\"?: ", "")));
        }
        if (CANNOT_START.matcher(reason).matches() && hasLasted("start " + name, MIN_RUN_TIME)) {
            throw new Problem(
                    ExitCode.CORRUPT, WorkloadMessage.CONTAINER_NOT_CREATED, name, CommandResult.printable(message));
        }
    }

    private void failExited(JsonNode container) {
        JsonNode end = state(container).path("terminated");
        String name = container.path("name").asText();
        if (end.path("reason").asText().equals("OOMKilled")
                || name.equals(pod.at("/spec/initContainers/0/name").asText())) {
            throw new Problem(
                    ExitCode.FAILED,
                    WorkloadMessage.POD_ENDED,
                    end.path("reason").asText());
        }
        String log = end.path("message").asText("");
        log.lines().forEach(output);
        int code = end.path("exitCode").asInt();
        throw FATAL_LINE
                .matcher(log)
                .results()
                .filter(_ -> database.equals(Optional.of(name)))
                .findFirst()
                .map(line -> new Problem(
                        ExitCode.CORRUPT,
                        WorkloadMessage.DATABASE_EXITED,
                        name,
                        code,
                        CommandResult.printable(line.group())))
                .orElseGet(() -> new Problem(ExitCode.CORRUPT, WorkloadMessage.CONTAINER_EXITED, name, code));
    }

    private boolean hasLasted(String condition, Duration time) {
        return since.computeIfAbsent(condition, _ -> Instant.now()).plus(time).isBefore(Instant.now());
    }

    /** Whether all main containers have a probe that this Pod can answer. */
    boolean hasProbes() {
        return !workload.needsOperator()
                && main().noneMatch(container -> DrillPodSpec.probe(container).isMissingNode());
    }

    /** Whether the main containers run and pass their probes. Throws as {@link #isRunning}. */
    boolean isReady(DrillNode node) {
        return isRunning() && main().allMatch(container -> passesProbe(node, container));
    }

    private boolean passesProbe(DrillNode node, JsonNode container) {
        JsonNode probe = DrillPodSpec.probe(container);
        if (probe.has("exec")) {
            return status(container).path("ready").asBoolean();
        }
        JsonNode target = probe.path(
                Stream.of("httpGet", "tcpSocket").filter(probe::has).findFirst().orElse("grpc"));
        if (target.isMissingNode()) {
            return hasLasted("run " + container.path("name").asText(), MIN_RUN_TIME);
        }
        int port = container
                .path("ports")
                .valueStream()
                .filter(named -> named.path("name").equals(target.path("port")))
                .map(named -> named.path("containerPort"))
                .findFirst()
                .orElse(target.path("port"))
                .asInt();
        String address = pod.at("/status/podIP").asText().replaceAll("[^\\p{XDigit}.:]", "");
        // With TLS or gRPC, an open port must do.
        boolean isHttp = probe.has("httpGet") && !target.path("scheme").asText().equals("HTTPS");
        return node.connect(
                        DrillNode.containerId(status(container)),
                        address,
                        port,
                        isHttp ? request(target, address + ":" + port) : "")
                .filter(response -> !isHttp || response.matches("(?s)HTTP/1\\.. [23].*"))
                .isPresent();
    }

    private static String request(JsonNode probe, String host) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(
                Map.of("Host", host, "User-Agent", "kube-probe/jangada", "Accept", "*/*", "Connection", "close"));
        probe.path("httpHeaders")
                .forEach(header -> headers.put(
                        header.path("name").asText(), header.path("value").asText()));
        var request =
                new StringBuilder("GET /" + probe.path("path").asText("").replaceFirst("^/", "") + " HTTP/1.1\r\n");
        headers.forEach(
                (name, value) -> request.append(name).append(": ").append(value).append("\r\n"));
        return request.append("\r\n").toString();
    }
}
