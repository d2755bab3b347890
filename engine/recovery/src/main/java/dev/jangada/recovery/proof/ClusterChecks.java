package dev.jangada.recovery.proof;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Workers;
import dev.jangada.etcd.client.StoredKey;
import dev.jangada.hosts.procedure.HostScripts;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.MemberConnection;
import dev.jangada.recovery.proof.Check.Subject;
import dev.jangada.recovery.service.ServiceMessage;
import dev.jangada.recovery.service.StartupWatch;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a recovered cluster as its users see it: etcd's alarms, every API server, the data and Secrets that they serve, the access of Pods to them, system Pods, DNS, a kubeconfig, and workloads. A check that
 * cannot run is unknown. A failed check does not fail the step, because etcd is recovered whatever they find.
 *
 * @param etcd a running member
 * @param startRevision the revision with which a new cluster began; empty if the old one went on
 * @param workloads checks the Pods of a new cluster
 * @param silentNodes the nodes that have not renewed their leases, whose Pods have an outdated status
 * @param kubeconfig finds a kubeconfig for the user
 * @param waiting reports long waits
 */
public record ClusterChecks(
        MemberConnection etcd,
        OptionalLong startRevision,
        Optional<WorkloadChecks> workloads,
        List<String> silentNodes,
        WorkingKubeconfig kubeconfig,
        Waiting waiting) {

    private static final String NAMESPACE = "kube-system";
    private static final String NAMESPACE_KEY = "/registry/namespaces/" + NAMESPACE;
    private static final String READY = ".status.conditions[?(@.type==\"Ready\")].status";
    private static final Duration API_SERVER_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(90);
    private static final Pattern DECRYPTION_ERROR = Pattern.compile("transform|decrypt|StorageReadError");
    private static final int DNS_PORT = 53;
    private static final int PODS_NAMED = 10;
    private static final int MAX_PARALLEL_NODES = 16;

    /** The result for one node, with its API server if that is live. */
    private record NodeResult(Check check, Optional<ApiServer> live) {}

    /**
     * Runs all checks.
     *
     * @param nodes the names of the control plane nodes
     * @param scripts runs commands on one of them, or throws a {@link Problem}
     */
    public List<Check> run(List<String> nodes, Function<String, HostScripts> scripts) {
        return Stream.concat(Stream.of(orUnknown(Subject.ALARMS, this::alarms)), kubernetes(nodes, scripts).stream())
                .toList();
    }

    private Check alarms() {
        String alarms = etcd.client().status(etcd.endpoint()).alarms().stream()
                .map(alarm -> alarm.kind().name())
                .distinct()
                .collect(Collectors.joining(", "));
        return alarms.isEmpty()
                ? Check.ok(Subject.ALARMS, ProofMessage.NO_ALARM)
                : Check.failed(Subject.ALARMS, ProofMessage.ALARM, alarms);
    }

    private List<Check> kubernetes(List<String> nodes, Function<String, HostScripts> scripts) {
        if (StoredKey.list(etcd.client(), etcd.endpoint(), NAMESPACE_KEY).isEmpty()) {
            return List.of(Check.unknown(Subject.DATA, ProofMessage.NO_KUBERNETES));
        }
        var results = new ArrayList<NodeResult>();
        Workers.<String, NodeResult>inOrder(nodes, MAX_PARALLEL_NODES, node -> livez(node, scripts), results::add);
        List<Check> checks =
                new ArrayList<>(results.stream().map(NodeResult::check).toList());
        List<ApiServer> live =
                results.stream().flatMap(result -> result.live().stream()).toList();
        if (live.isEmpty()) {
            Stream.of(
                            Subject.DATA,
                            Subject.SECRETS,
                            Subject.POD_ACCESS,
                            Subject.SYSTEM_PODS,
                            Subject.DNS,
                            Subject.KUBECONFIG)
                    .forEach(subject -> checks.add(unknown(subject, LocalizedMessage.of(ProofMessage.NO_API_SERVER))));
            return checks;
        }
        ApiServer first = live.getFirst();
        Optional<Supplier<List<Check>>> pods = workloads.map(check -> check.prepare(first, silentNodes, waiting));
        Workers.<Supplier<Check>, Check>inOrder(
                List.of(
                        () -> orUnknown(Subject.DATA, () -> data(live)),
                        () -> orUnknown(Subject.SECRETS, () -> secrets(live)),
                        () -> orUnknown(Subject.POD_ACCESS, new PodAccess(live, waiting, this::get)::check),
                        () -> orUnknown(Subject.SYSTEM_PODS, () -> pods(first)),
                        () -> orUnknown(Subject.DNS, () -> dns(first)),
                        () -> orUnknown(
                                Subject.KUBECONFIG,
                                () -> kubeconfig.check(first, served(first).uid()))),
                MAX_PARALLEL_NODES,
                Supplier::get,
                checks::add);
        // Last, because other Pods cannot start before the network and DNS work.
        pods.map(Supplier::get).ifPresent(checks::addAll);
        return checks;
    }

    private static Check orUnknown(Subject subject, Supplier<Check> check) {
        try {
            return check.get();
        } catch (Problem reason) {
            return unknown(subject, reason);
        }
    }

    private static Check unknown(Subject subject, Object reason) {
        return Check.unknown(
                subject,
                switch (subject) {
                    case ETCD, LEASES, VOLUMES, IMAGES, ADDRESSES, WORKLOADS ->
                        throw new IllegalArgumentException("not checked here: " + subject);
                    case API_SERVER -> ProofMessage.API_SERVER_UNKNOWN;
                    case ALARMS -> ProofMessage.ALARMS_UNKNOWN;
                    case SECRETS -> ProofMessage.SECRETS_UNKNOWN;
                    case POD_ACCESS -> ProofMessage.POD_ACCESS_UNKNOWN;
                    case DATA -> ProofMessage.DATA_UNKNOWN;
                    case SYSTEM_PODS -> ProofMessage.PODS_UNKNOWN;
                    case DNS -> ProofMessage.DNS_UNKNOWN;
                    case KUBECONFIG -> ProofMessage.KUBECONFIG_UNKNOWN;
                },
                reason);
    }

    private NodeResult livez(String node, Function<String, HostScripts> scripts) {
        try {
            ApiServer server = ApiServer.of(scripts.apply(node).root());
            List<StartupWatch> watches = StartupWatch.ofStaticPod(scripts.apply(node), "kube-apiserver");
            Check check = waiting.unless(() -> StartupWatch.firstFailure(watches))
                    .until(
                            LocalizedMessage.of(ProofMessage.WAIT_API_SERVER, node),
                            API_SERVER_TIMEOUT,
                            () -> Optional.of(livez(server)),
                            last -> Check.failed(
                                    Subject.API_SERVER, ProofMessage.API_SERVER_DOWN, node, last.orElseThrow()));
            return new NodeResult(check, Optional.of(server).filter(_ -> check.isOk()));
        } catch (Problem problem) {
            return new NodeResult(
                    problem.message() instanceof ServiceMessage
                            ? Check.failed(Subject.API_SERVER, ProofMessage.API_SERVER_DOWN, node, problem)
                            : unknown(Subject.API_SERVER, problem),
                    Optional.empty());
        }
    }

    private static Check livez(ApiServer server) {
        try {
            var _ = server.get("--raw=/livez");
            return Check.ok(
                    Subject.API_SERVER,
                    ProofMessage.API_SERVER_LIVE,
                    server.root().name(),
                    server.url());
        } catch (Problem problem) {
            if (problem.message() != ProofMessage.KUBECTL_UNUSABLE) {
                throw problem;
            }
            return unknown(Subject.API_SERVER, problem);
        }
    }

    /**
     * What an API server returns for {@code kube-system}.
     *
     * @param revision the revision of etcd at which it was listed
     */
    private record Served(String uid, long revision) {}

    /** Repeats a request, because an API server that has just started refuses it until it has read the RBAC rules. */
    private String get(ApiServer server, String... arguments) {
        return waiting.until(
                LocalizedMessage.of(ProofMessage.WAIT_API_SERVER, server.root().name()),
                CHECK_TIMEOUT,
                () -> Optional.of(server.get(arguments)),
                last -> {
                    throw last.orElseThrow();
                });
    }

    private Served served(ApiServer server) {
        JsonNode list =
                server.parse(get(server, "--raw=/api/v1/namespaces?fieldSelector=metadata.name%3D" + NAMESPACE));
        return new Served(
                list.at("/items/0/metadata/uid").asText(),
                list.at("/metadata/resourceVersion").asLong());
    }

    private Check data(List<ApiServer> servers) {
        String stored = new String(
                StoredKey.value(etcd.client(), etcd.endpoint(), NAMESPACE_KEY).orElse(new byte[0]),
                StandardCharsets.ISO_8859_1);
        Served served = new Served("", 0);
        for (ApiServer server : servers) {
            served = served(server);
            // The UID is plain text in the stored object, unless namespaces are encrypted at rest.
            boolean isOther =
                    served.uid().isEmpty() || (!stored.startsWith("k8s:enc:") && !stored.contains(served.uid()));
            if (isOther || served.revision() < startRevision.orElse(0)) {
                return Check.failed(
                        Subject.DATA, ProofMessage.DATA_OTHER, server.root().name(), served.uid(), served.revision());
            }
        }
        boolean isNew = StoredKey.list(etcd.client(), etcd.endpoint(), NAMESPACE_KEY).stream()
                .anyMatch(key ->
                        key.name().equals(NAMESPACE_KEY) && key.revision() > startRevision.orElse(Long.MAX_VALUE));
        return isNew
                ? unknown(Subject.DATA, LocalizedMessage.of(ProofMessage.NEW_NAMESPACE))
                : Check.ok(Subject.DATA, ProofMessage.DATA_SERVED, served.uid(), served.revision());
    }

    /** Each API server has its own encryption configuration. */
    private Check secrets(List<ApiServer> servers) {
        var results = new ArrayList<Check>();
        Workers.<ApiServer, Check>inOrder(
                servers,
                MAX_PARALLEL_NODES,
                server -> waiting.until(
                        LocalizedMessage.of(
                                ProofMessage.WAIT_API_SERVER, server.root().name()),
                        CHECK_TIMEOUT,
                        () -> Optional.of(secretsNow(server)),
                        last -> unknown(Subject.SECRETS, last.orElseThrow())),
                results::add);
        return results.stream().filter(check -> !check.isOk()).findFirst().orElse(results.getFirst());
    }

    private static Check secretsNow(ApiServer server) {
        try {
            // For a table, the API server decrypts every Secret and sends none of the values.
            long count = server.get("secrets", "--all-namespaces", "--no-headers")
                    .lines()
                    .count();
            return Check.ok(Subject.SECRETS, ProofMessage.SECRETS_READ, count);
        } catch (Problem problem) {
            if (!DECRYPTION_ERROR.matcher(String.valueOf(problem.getMessage())).find()) {
                throw problem;
            }
            return Check.failed(
                    Subject.SECRETS,
                    ProofMessage.SECRETS_UNREADABLE,
                    server.root().name(),
                    problem);
        }
    }

    private Check pods(ApiServer server) {
        return waiting.until(
                LocalizedMessage.of(ProofMessage.WAIT_PODS),
                CHECK_TIMEOUT,
                () -> Optional.of(podsNow(server)).filter(Check::isOk),
                _ -> podsNow(server));
    }

    private Check podsNow(ApiServer server) {
        Set<String> running = server.list("nodes", NAMESPACE, ".metadata.name", READY).stream()
                .filter(node -> node.get(1).equals("True") && !silentNodes.contains(node.getFirst()))
                .map(List::getFirst)
                .collect(Collectors.toSet());
        List<List<String>> pods = server
                .list(
                        "pods",
                        NAMESPACE,
                        ".metadata.name",
                        ".spec.nodeName",
                        ".status.phase",
                        READY,
                        ".metadata.labels.tier",
                        ".status.containerStatuses[*].state.running.startedAt")
                .stream()
                .filter(pod -> running.contains(pod.get(1)))
                // A Pod that has ended is never Ready again; its controller replaces it if necessary.
                .filter(pod -> !Set.of("Succeeded", "Failed").contains(pod.get(2)))
                .toList();
        List<String> notReady = pods.stream()

                // The control plane has been checked directly; its startup probes would only add 10 to 20 s.
                .filter(pod -> pod.get(4).equals("control-plane")
                        ? pod.get(5).isEmpty()
                        : !pod.get(3).equals("True"))
                .map(List::getFirst)
                .toList();
        if (pods.isEmpty()) {
            return unknown(Subject.SYSTEM_PODS, LocalizedMessage.of(ProofMessage.NO_PODS));
        }
        return notReady.isEmpty()
                ? Check.ok(Subject.SYSTEM_PODS, ProofMessage.PODS_READY, pods.size())
                : Check.failed(
                        Subject.SYSTEM_PODS,
                        ProofMessage.PODS_NOT_READY,
                        notReady.size(),
                        notReady.stream().limit(PODS_NAMED).collect(Collectors.joining(", ")));
    }

    private Check dns(ApiServer server) {
        String address = get(
                        server,
                        "services",
                        "--namespace=" + NAMESPACE,
                        "--selector=k8s-app=kube-dns",
                        "--output=jsonpath={.items[*].spec.clusterIP}")
                .replaceFirst("(?s)\\s.*", "");
        if (address.isEmpty()) {
            return unknown(Subject.DNS, LocalizedMessage.of(ProofMessage.NO_DNS_SERVICE));
        }
        String name = ClusterDns.serviceName(server.root());
        return waiting.until(
                LocalizedMessage.of(ProofMessage.WAIT_DNS),
                CHECK_TIMEOUT,
                () -> Optional.of(Check.ok(Subject.DNS, ProofMessage.DNS_ANSWERS, address, name))
                        .filter(_ -> ClusterDns.resolves(server.root(), address, DNS_PORT, name)),
                last -> last.map(reason -> unknown(Subject.DNS, reason))
                        .orElse(Check.failed(
                                Subject.DNS,
                                ProofMessage.DNS_SILENT,
                                address,
                                name,
                                server.root().name())));
    }
}
