package dev.jangada.repair.diagnosis;

import dev.jangada.backup.status.ControlPlaneStatus;
import dev.jangada.backup.status.EtcdStatus;
import dev.jangada.backup.status.EtcdStatus.EtcdMember;
import dev.jangada.backup.status.HostStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.survey.KnownHost;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What was seen on the control plane nodes and etcd hosts at one moment. What could not be read is absent, and absence proves nothing.
 * Expensive facts are read when they are first needed, so that a healthy cluster costs nothing more than its status.
 */
public final class Observation {
    private final ControlPlaneStatus status;
    private final List<ObservedHost> hosts;
    private final List<StatusFinding> findings;
    private final Details details;
    private final Map<Probe<?>, Optional<?>> results = new ConcurrentHashMap<>();
    private final Map<String, Optional<HostBackup>> backups = new ConcurrentHashMap<>();
    private final List<Problem> unchecked = new CopyOnWriteArrayList<>();

    /** Provides the expensive facts. Both methods throw a {@link Problem} if they cannot be read. */
    public interface Details {
        /** The result of a probe; empty if it is not known, as in a recorded observation. */
        <T> Optional<T> read(Probe<T> probe, Observation observation);

        /** The newest backup with the files of a host; empty if there is none. */
        Optional<HostBackup> lastBackup(String host);

        /** Reads from connected hosts, and from the backups that a function finds by host name. */
        static Details of(HostConnections hosts, Function<String, Optional<HostBackup>> backups) {
            return new Details() {
                @Override
                public <T> Optional<T> read(Probe<T> probe, Observation observation) {
                    return Optional.of(probe.read(observation, hosts));
                }

                @Override
                public Optional<HostBackup> lastBackup(String host) {
                    return backups.apply(host);
                }
            };
        }
    }

    public Observation(ControlPlaneStatus status, Details details) {
        this.status = status;
        this.details = details;
        this.findings = status.findings();
        this.hosts = status.hosts().stream()
                .flatMap(host -> facts(host).stream()
                        .map(facts -> new ObservedHost(
                                host.host(), facts, facts.clusterEtcd().flatMap(this::member))))
                .toList();
    }

    private static Optional<HostFacts> facts(HostStatus host) {
        return host.facts().filter(facts -> facts.withoutRoot().isEmpty());
    }

    private Optional<EtcdMember> member(EtcdInstallation installation) {
        List<EtcdMember> all = status.etcd().stream()
                .flatMap(etcd -> Stream.concat(etcd.outsiders().stream(), etcd.members().stream()))
                .toList();
        return all.stream()
                .filter(member ->
                        installation.clientUrls().contains(member.endpoint().toString()))
                .findFirst()
                .or(() -> all.stream()
                        .filter(member -> member.name().equals(Optional.of(installation.memberName())))
                        .findFirst());
    }

    /** When it was taken, by the clock of this machine. */
    public Instant now() {
        return status.at();
    }

    /** The hosts that were read, in the order of settings or inventory. */
    public List<ObservedHost> hosts() {
        return hosts;
    }

    /** The hosts with a role that were read. */
    public List<ObservedHost> hosts(HostRole role) {
        return hosts.stream().filter(host -> host.is(role)).toList();
    }

    /** The hosts of some causes that were read. */
    public List<ObservedHost> hostsOf(List<Cause> causes) {
        return causes.stream()
                .flatMap(cause -> cause.hosts().stream())
                .flatMap(name -> host(name).stream())
                .toList();
    }

    /** The etcd hosts that were read and have etcd installed. */
    public List<ObservedHost> members() {
        return hosts(HostRole.ETCD).stream()
                .filter(host -> host.etcd().isPresent())
                .toList();
    }

    /** The names of the etcd hosts that were not read. */
    public List<String> unobservedMembers() {
        return unobserved().stream()
                .map(HostStatus::host)
                .filter(host -> host.roles().contains(HostRole.ETCD))
                .map(Host::name)
                .toList();
    }

    /** A host by its name; empty if it was not read. */
    public Optional<ObservedHost> host(String name) {
        return hosts.stream().filter(host -> host.name().equals(name)).findFirst();
    }

    /** The hosts that were not read: they did not respond, or gave no root privileges. */
    public List<HostStatus> unobserved() {
        return status.hosts().stream().filter(host -> facts(host).isEmpty()).toList();
    }

    /** etcd's members, member list, alarms and data comparison; empty if it could not be queried at all. */
    public Optional<EtcdStatus> etcd() {
        return status.etcd();
    }

    /** The same for the separate etcd for events; empty if the hosts have none. */
    public Optional<EtcdStatus> eventsEtcd() {
        return status.eventsEtcd();
    }

    /** Whether an etcd member responded to a linearizable read. */
    public boolean hasQuorum() {
        return etcd().filter(etcd -> etcd.running() > 0).isPresent();
    }

    /** What the survey of a recovery need not read again, by host name. */
    public Map<String, KnownHost> knownHosts() {
        boolean hasTooFew = !hasQuorum()
                && etcd().filter(etcd -> etcd.members().stream()
                                        .filter(member -> member.status().isPresent())
                                        .count()
                                < etcd.majority())
                        .isPresent();
        return hosts.stream()
                .collect(Collectors.toMap(
                        ObservedHost::name,
                        host -> new KnownHost(
                                host.facts(), hasTooFew && host.etcdStatus().isPresent() && !host.isEtcdHealthy())));
    }

    /** The symptoms: what {@code status} reports about these hosts and etcd. */
    public List<StatusFinding> findings() {
        return findings;
    }

    /** Whether {@code status} has a finding with this code. */
    public boolean hasFinding(String code) {
        return findings.stream().anyMatch(finding -> finding.sentence().code().equals(code));
    }

    /** Whether {@code status} has a finding with this code about a host. */
    public boolean hasFinding(String code, String host) {
        return findings.stream()
                .anyMatch(finding ->
                        finding.sentence().code().equals(code) && finding.host().equals(Optional.of(host)));
    }

    /** The result of a probe, which runs at the first call; empty if it failed, with the reason in {@link #unchecked}. */
    // The key of each result is the probe that returned it.
    @SuppressWarnings("unchecked")
    public <T> Optional<T> get(Probe<T> probe) {
        return (Optional<T>) remembered(results, probe, () -> attempt(() -> details.read(probe, this)));
    }

    /** The newest backup with the files of a host. This opens the repository, so call it only for a host that has a symptom. */
    public Optional<HostBackup> lastBackup(String host) {
        return remembered(backups, host, () -> attempt(() -> details.lastBackup(host)));
    }

    /** Not {@code computeIfAbsent}, because one probe may ask for another. */
    private static <K, V> V remembered(Map<K, V> known, K key, Supplier<V> read) {
        V value = known.get(key);
        if (value == null) {
            value = read.get();
            known.put(key, value);
        }
        return value;
    }

    private <T> Optional<T> attempt(Supplier<Optional<T>> read) {
        try {
            return read.get();
        } catch (Problem problem) {
            notChecked(problem);
            return Optional.empty();
        }
    }

    /** Records why a symptom could not be examined. */
    public void notChecked(Problem reason) {
        if (unchecked.stream().noneMatch(known -> known.toString().equals(reason.toString()))) {
            unchecked.add(reason);
        }
    }

    /** Why facts that a detector asked for could not be read. */
    public List<Problem> unchecked() {
        return List.copyOf(unchecked);
    }
}
