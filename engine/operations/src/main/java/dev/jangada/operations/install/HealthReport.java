package dev.jangada.operations.install;

import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.OverallStatus;
import dev.jangada.hosts.facts.HostCertificate;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.kubespray.health.ClusterHealth;
import dev.jangada.kubespray.health.ClusterHealth.Member;
import dev.jangada.kubespray.run.Action;
import dev.jangada.kubespray.run.RunPlan;
import dev.jangada.operations.status.CollectStatus;
import dev.jangada.problem.Problem;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/**
 * The state of a cluster after a run of Kubespray.
 *
 * @param kubernetes its nodes, system Pods and DNS servers; empty if the API server does not answer
 * @param apiFailure why the API server does not answer
 * @param minSystemPods how many system Pods there must be at least
 * @param expectedVersion the version that all nodes must have, if the run has set one
 * @param status the state of its hosts and of etcd
 */
public record HealthReport(
        Optional<ClusterHealth> kubernetes,
        Optional<Problem> apiFailure,
        int minSystemPods,
        Optional<String> expectedVersion,
        ClusterStatus status) {

    /** New Pods need some time, for example to pull their images. */
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(30);

    /** Kubespray has restarted etcd, whose members may still be electing a leader. */
    private static final int ETCD_ATTEMPTS = 3;

    /** API server, controller manager and scheduler. */
    private static final int PODS_PER_CONTROL_PLANE_NODE = 3;

    /** Waits until the nodes and system Pods are ready, and reads the state of the hosts that remain in the cluster. */
    static HealthReport read(TargetCluster target, RunPlan plan) {
        target.inventory().report(ChangeMessage.LOOKING);
        List<String> removed = plan.action() == Action.REMOVE_NODE ? plan.hosts() : List.of();
        int pods = PODS_PER_CONTROL_PLANE_NODE
                * (int) target.planned().hosts(HostRole.CONTROL_PLANE).stream()
                        .filter(host -> !removed.contains(host))
                        .count();
        Optional<ClusterHealth> kubernetes = Optional.empty();
        Optional<Problem> failure = Optional.empty();
        try {
            kubernetes = Optional.of(awaitReady(target, pods));
        } catch (Problem noApiServer) {
            failure = Optional.of(noApiServer);
        }
        List<Host> hosts = target.hosts().hosts().stream()
                .filter(host -> !removed.contains(host.name()))
                .toList();
        ClusterStatus status = status(target, hosts);
        for (int attempt = 1; attempt < ETCD_ATTEMPTS && !areVotersRunning(status); attempt++) {
            pause();
            status = status(target, hosts);
        }
        Optional<String> version = target.planned().values().kubernetes().map(String::valueOf);
        return new HealthReport(kubernetes, failure, pods, version.filter(_ -> plan.setsVersions()), status);
    }

    private static ClusterHealth awaitReady(TargetCluster target, int pods) {
        VariableValues values = target.planned().values();
        String domain =
                values.text("dns_domain").or(() -> values.text("cluster_name")).orElse("cluster.local");
        long deadline = System.nanoTime() + READY_TIMEOUT.toNanos();
        return target.onControlPlane(host -> {
            while (true) {
                boolean isLate = System.nanoTime() > deadline;
                try {
                    ClusterHealth health = ClusterHealth.read(host, domain);
                    if (isLate || health.isSettled(pods)) {
                        return health;
                    }
                } catch (Problem mayBeRestarting) {
                    if (isLate) {
                        throw mayBeRestarting;
                    }
                }
                pause();
            }
        });
    }

    private static ClusterStatus status(TargetCluster target, List<Host> hosts) {
        return new CollectStatus(target.inventory().cluster(), STATUS_TIMEOUT, Clock.systemUTC())
                .hosts(target.name(), target.hosts(), hosts);
    }

    private static boolean areVotersRunning(ClusterStatus status) {
        return status.etcd()
                .filter(etcd -> etcd.running() >= Math.max(etcd.voters(), 1))
                .isPresent();
    }

    private static void pause() {
        try {
            Thread.sleep(POLL_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while pods start");
        }
    }

    /** The distinct kubelet versions of the nodes. */
    public List<String> versions() {
        return kubernetes.stream()
                .flatMap(health -> health.nodes().stream())
                .map(Member::version)
                .distinct()
                .sorted()
                .toList();
    }

    /** The expected version, unless all nodes have it. */
    public Optional<String> missedVersion() {
        return expectedVersion.filter(version -> !versions().equals(List.of(version)));
    }

    /** Whether the cluster has DNS servers, and all of them answer. */
    public boolean isDnsAnswering() {
        return kubernetes
                .filter(health ->
                        !health.dns().isEmpty() && health.dns().stream().allMatch(Member::isWell))
                .isPresent();
    }

    /** The number of etcd members that must be running. */
    public int etcdMembers() {
        return status.etcd()
                .map(etcd -> Math.max(etcd.voters(), etcd.members().size()))
                .orElse(0);
    }

    /** The certificate in use that expires first. */
    public Optional<HostCertificate> firstExpiry() {
        return status.hosts().stream()
                .flatMap(known -> known.hosts().stream())
                .flatMap(host -> host.facts().stream()
                        .flatMap(facts -> facts.certificatesInUse(host.host().name()).stream()))
                .min(Comparator.comparing(HostCertificate::ends));
    }

    boolean isHealthy() {
        return kubernetes.filter(health -> health.isSettled(minSystemPods)).isPresent()
                && isDnsAnswering()
                && missedVersion().isEmpty()
                && status.etcd()
                        .map(etcd -> etcd.running() == etcdMembers() && etcd.running() > 0)
                        .orElse(true)
                && status.verdict() == OverallStatus.OK;
    }
}
