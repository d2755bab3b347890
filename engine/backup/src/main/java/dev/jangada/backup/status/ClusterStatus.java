package dev.jangada.backup.status;

import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.schedule.Headroom;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.problem.Severity;
import dev.jangada.repository.Repository;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The health of a cluster and its backups.
 *
 * @param cluster the cluster's name
 * @param at when it was checked
 * @param api the API server, if its address is known
 * @param etcd etcd, if it can be reached
 * @param eventsEtcd the separate etcd for events, if the hosts have one
 * @param hosts the hosts, if they are known
 * @param backups the backups, if there is a repository
 * @param missing what the newest backup has and the cluster has not, if they were compared
 * @param certificates the certificates that were seen, with their expiry
 * @param findings the problems found, worst first
 * @param protection what protects the cluster, by the same findings
 * @param checked the types of findings that would have been found. The absence of any other type means nothing
 * @param maxAge the maximum age of the newest complete backup, if backups were checked
 */
public record ClusterStatus(
        String cluster,
        Instant at,
        Optional<ApiStatus> api,
        Optional<EtcdStatus> etcd,
        Optional<EtcdStatus> eventsEtcd,
        Optional<HostsStatus> hosts,
        Optional<BackupStatus> backups,
        Optional<MissingObjects> missing,
        List<Headroom.Certificate> certificates,
        List<StatusFinding> findings,
        Protection protection,
        Set<FindingType> checked,
        Optional<AgeLimit> maxAge) {

    /** A part of a status, which says nothing about the protection. */
    public ClusterStatus(
            String cluster,
            Instant at,
            Optional<ApiStatus> api,
            Optional<EtcdStatus> etcd,
            Optional<EtcdStatus> eventsEtcd,
            Optional<HostsStatus> hosts,
            Optional<BackupStatus> backups,
            Optional<MissingObjects> missing,
            List<Headroom.Certificate> certificates,
            List<StatusFinding> findings) {
        this(
                cluster,
                at,
                api,
                etcd,
                eventsEtcd,
                hosts,
                backups,
                missing,
                certificates,
                findings,
                Protection.UNKNOWN,
                Set.of(),
                Optional.empty());
    }

    public ClusterStatus {
        checked = Set.copyOf(checked);
        certificates = List.copyOf(certificates);
        findings = List.copyOf(findings);
    }

    /** The same status with other findings. */
    public ClusterStatus withFindings(List<StatusFinding> others) {
        return judged(others, protection, checked, maxAge);
    }

    ClusterStatus judged(
            List<StatusFinding> found, Protection table, Set<FindingType> types, Optional<AgeLimit> limit) {
        return new ClusterStatus(
                cluster, at, api, etcd, eventsEtcd, hosts, backups, missing, certificates, found, table, types, limit);
    }

    /** Whether there is a finding of a type. */
    public boolean has(FindingType type) {
        return findings.stream().anyMatch(finding -> finding.type() == type);
    }

    /** The overall status. */
    public OverallStatus verdict() {
        return OverallStatus.of(findings);
    }

    /** Whether it is unknown if the cluster is up: the API server could not be checked, or nothing but incomplete checks needs attention. */
    public boolean isUnknown() {
        return verdict() == OverallStatus.DEGRADED
                && (api.filter(seen -> !seen.isKnown()).isPresent()
                        || findings.stream().allMatch(one -> one.severity() == Severity.NOTE || one.isUnknown()));
    }

    /** The most serious finding about something that was lost or left half done. */
    public Optional<StatusFinding> incident() {
        return findings.stream().filter(StatusFinding::isIncident).findFirst();
    }

    /** Checks everything at the same time. A part that does not answer in time becomes a finding, not an exception. */
    public static ClusterStatus of(StatusRequest order, Clock clock) {
        return of(order, clock, part -> {});
    }

    /**
     * Checks everything at the same time, and reports each part as soon as it is known.
     *
     * @param known receives a status with only the new part, and findings only of hosts; calls do not overlap
     */
    public static ClusterStatus of(StatusRequest order, Clock clock, Consumer<ClusterStatus> known) {
        return of(order, clock, known, (status, _) -> status);
    }

    /** Like {@link #of(StatusRequest, Clock, Consumer)}, and passes the status to a function before the connections are closed. */
    public static <T> T of(
            StatusRequest order,
            Clock clock,
            Consumer<ClusterStatus> known,
            BiFunction<ClusterStatus, Connections, T> whileConnected) {
        return new StatusCheck(order, clock.instant(), known).run(whileConnected);
    }

    /**
     * What a check has opened, and closes itself.
     *
     * @param hosts the control plane nodes and etcd hosts
     * @param repository the repository, if it could be opened
     */
    public record Connections(HostConnections hosts, Optional<Repository> repository) {}

    /** The part about the control plane nodes and etcd. */
    public ControlPlaneStatus controlPlane() {
        List<HostStatus> nodes = hosts.stream()
                .flatMap(known -> known.hosts().stream())
                .filter(host -> host.host().roles().contains(HostRole.CONTROL_PLANE)
                        || host.host().roles().contains(HostRole.ETCD))
                .toList();
        return new ControlPlaneStatus(at, nodes, etcd, eventsEtcd);
    }

    /** The certificates and etcd databases, for the status file and metrics of a run. */
    public Headroom headroom() {
        List<Headroom.Database> databases = etcd.stream()
                .flatMap(status -> status.members().stream())
                .flatMap(member -> member.status().stream())
                .map(status -> new Headroom.Database(
                        status.endpoint().toString(), status.dbSize(), status.dbSizeInUse(), status.quota()))
                .toList();
        return new Headroom(certificates, databases);
    }
}
