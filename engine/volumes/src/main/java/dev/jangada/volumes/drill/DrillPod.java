package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.hosts.CommandResult;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.PodLog;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.mount.HelperPod;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Follows the Pod of a drill. Evidence against the backup is a {@link Problem} with {@link ExitCode#CORRUPT}. */
final class DrillPod {

    /** Without a probe, a container counts as ready after it has run for so long. */
    private static final Duration MIN_RUN_TIME = Duration.ofSeconds(10);

    /** The kubelet tries a pull again after 10 seconds, and again after 20 more. */
    private static final Duration PULL_TIMEOUT = Duration.ofSeconds(45);

    private static final Pattern PULL_FAILED = Pattern.compile("ErrImagePull|ImagePullBackOff");
    private static final Pattern CANNOT_START =
            Pattern.compile("ErrImageNeverPull|InvalidImageName|CreateContainer(Config)?Error");
    private static final Pattern IMAGE_GONE = Pattern.compile("not found|manifest unknown|repository does not exist");

    /** How PostgreSQL, MySQL and MongoDB mark the reason for their exit. A refused login is none. Other lines of a log may contain anything. */
    private static final Pattern FATAL_LINE = Pattern.compile(
            "(FATAL|PANIC):  (?!the database system).*|\\[ERROR] .*|(?<=\"s\":\"F\",).*?\"msg\":\"[^\"]*\"");

    private final VolumeApi api;
    private final StoredWorkload workload;
    private final List<StoredDatabase> databases;
    private final Statements statements;
    private final Map<String, Instant> since = new HashMap<>();
    private ObjectNode pod;

    /**
     * @param workload has the containers that run
     * @param databases those in its volumes
     */
    DrillPod(
            VolumeApi api,
            StoredWorkload workload,
            List<StoredDatabase> databases,
            ObjectNode pod,
            Statements statements) {
        this.api = api;
        this.workload = workload;
        this.databases = databases;
        this.pod = pod;
        this.statements = statements;
    }

    /** Whether the containers have had their chance, and have not started. */
    static boolean isFailedStart(Problem problem) {
        return problem.is(
                WorkloadMessage.CONTAINER_EXITED,
                WorkloadMessage.DATABASE_EXITED,
                WorkloadMessage.CONTAINER_NOT_CREATED,
                WorkloadMessage.NOT_READY);
    }

    /** The Pod as it was last seen. */
    ObjectNode object() {
        return pod;
    }

    Container container(JsonNode original) {
        return container(original.path("name").asText());
    }

    /** The first of the main containers that run. */
    Container firstContainer() {
        return container(workload.mainContainers().getFirst());
    }

    Container container(String name) {
        return new Container(VolumeApi.namespace(pod), VolumeApi.name(pod), name);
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

    /** Whether an init container runs. Throws as {@link #isRunning}. */
    boolean isRunning(String initContainer) {
        var _ = isRunning();
        return state(initContainer).has("running");
    }

    /** Whether the Pod has been at the same step of its start for so long. The time for pulling images does not count. */
    boolean hasWaited(Duration time) {
        return awaited()
                .filter(container -> hasLasted("wait " + container.path("name").asText(), time))
                .isPresent();
    }

    /** The init container that runs; else a main container, if all of them run. */
    private Optional<JsonNode> awaited() {
        return pod.at("/spec/initContainers")
                .valueStream()
                .skip(1)
                .filter(container -> !container.has("restartPolicy")
                        && !container.path("name").asText().startsWith(DrillPlan.CHECKER)
                        && state(container).has("running"))
                .findFirst()
                .or(() -> main().findFirst()
                        .filter(_ -> main().allMatch(each -> state(each).has("running"))));
    }

    /** Why the Pod is not ready after so much time. */
    Problem notReady(Duration waited) {
        Optional<JsonNode> container = awaited();
        if (container.isEmpty()) {
            return new Problem(ExitCode.FAILED, WorkloadMessage.POD_NOT_STARTED, Pods.reason(api, pod));
        }
        return damage(container.get(), log(container(container.get())))
                .orElseGet(() -> new Problem(ExitCode.FAILED, WorkloadMessage.NOT_READY, waited));
    }

    /** Reads the end of a log, and keeps it for the report of the next problem. */
    String log(Container container) {
        String log = PodLog.tail(api.live(), container)
                .orElseGet(
                        () -> state(container.name()).at("/terminated/message").asText(""));
        statements.log(log);
        return log;
    }

    private Stream<StoredDatabase> databasesOf(JsonNode container) {
        return databases.stream().filter(database -> workload.mounts(container, database));
    }

    private Optional<Problem> damage(JsonNode container, String log) {
        return databasesOf(container)
                .flatMap(database ->
                        CheckOutput.damage(
                                Database.of(database.kind()), database.kind().title(), log)
                                .stream())
                .findFirst();
    }

    private Stream<JsonNode> main() {
        return workload.mainContainers().stream();
    }

    private JsonNode status(JsonNode container) {
        return Pods.status(pod, container).orElseGet(Json::object);
    }

    private JsonNode state(JsonNode container) {
        return status(container).path("state");
    }

    private JsonNode state(String container) {
        return state(Json.object().put("name", container));
    }

    private void requireStartable(JsonNode container) {
        String name = container.path("name").asText();
        String reason = state(container).at("/waiting/reason").asText();
        String message = state(container).at("/waiting/message").asText();
        boolean isGone = IMAGE_GONE.matcher(message).find();
        if (PULL_FAILED.matcher(reason).matches() && (isGone || hasLasted("pull " + name, PULL_TIMEOUT))) {
            throw new Problem(
                    isGone ? ExitCode.CORRUPT : ExitCode.FAILED,
                    isGone ? WorkloadMessage.IMAGE_NOT_PULLED : WorkloadMessage.REGISTRY_NOT_REACHED,
                    container.path("image").asText(),
                    // The runtime repeats the image in each of its nested errors.
                    CommandResult.printable(message.replaceFirst("(?s).*sha256:\\p{XDigit}{64}\"?: ", "")));
        }
        if (CANNOT_START.matcher(reason).matches() && hasLasted("start " + name, MIN_RUN_TIME)) {
            throw new Problem(
                    ExitCode.FAILED, WorkloadMessage.CONTAINER_NOT_CREATED, name, CommandResult.printable(message));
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
        if (name.startsWith(DrillPlan.CHECKER)) {
            throw new Problem(ExitCode.FAILED, WorkloadMessage.CHECK_NOT_STARTED);
        }
        String log = log(container(container));
        int code = end.path("exitCode").asInt();
        throw damage(container, log)
                .or(() -> FATAL_LINE
                        .matcher(log)
                        .results()
                        .filter(_ -> databasesOf(container).anyMatch(each -> each.kind() != DatabaseKind.SQLITE))
                        .findFirst()
                        .map(line -> new Problem(
                                ExitCode.FAILED,
                                WorkloadMessage.DATABASE_EXITED,
                                name,
                                code,
                                CommandResult.printable(statements.secrets().apply(line.group())))))
                .orElseGet(() -> new Problem(ExitCode.FAILED, WorkloadMessage.CONTAINER_EXITED, name, code));
    }

    private boolean hasLasted(String condition, Duration time) {
        return since.computeIfAbsent(condition, _ -> Instant.now()).plus(time).isBefore(Instant.now());
    }

    /** Whether all main containers have a probe that this Pod can answer. */
    boolean hasProbes() {
        return main().noneMatch(container -> DrillPodSpec.probe(container).isMissingNode());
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
