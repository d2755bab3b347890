package dev.jangada.repair.outage;

import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.survey.MemberReport;
import dev.jangada.recovery.survey.MemberSurveyor;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Detector;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.diagnosis.Probe;
import dev.jangada.repair.diagnosis.Remedy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the etcd failures that only a recovery removes. It judges by what the members respond and by which files exist; the plan of the
 * recovery verifies the data, and decides whose is used.
 */
public final class LostData implements Detector {
    private static final String EMPTY_CLUSTER = "empty-cluster";
    private static final String SPLIT = "etcd-split";
    private static final String[] SPLIT_FINDINGS = {"etcd-two-clusters", "etcd-few-members"};

    /**
     * Asks the running etcd of a host whether it has any of the ConfigMaps that kubeadm creates.
     *
     * @param host the name of the host
     */
    record KubeadmObjects(String host) implements Probe<Boolean> {
        @Override
        public Boolean read(Observation observation, HostConnections hosts) {
            return MemberSurveyor.hasKubeadmObjects(
                    hosts.get(host),
                    observation.host(host).flatMap(ObservedHost::etcd).orElseThrow());
        }
    }

    @Override
    public List<Cause> detect(Observation observation, Diagnosis earlier) {
        Optional<Cause> cluster = DataDirectories.areSuspect(observation)
                ? emptyCluster(observation, earlier)
                        .or(() -> split(observation, earlier))
                        .or(() -> observation.hasQuorum() ? Optional.empty() : noQuorum(observation, earlier))
                        .or(() -> lostMembers(observation, earlier))
                : Optional.empty();
        return Stream.concat(cluster.stream(), events(observation, earlier).stream())
                .toList();
    }

    /** Whether a running member serves data that is not the cluster's. */
    public static boolean runsOnWrongData(Diagnosis diagnosis) {
        return diagnosis.has(EMPTY_CLUSTER) || diagnosis.has(SPLIT);
    }

    private static boolean isUnmounted(Diagnosis earlier, ObservedHost host) {
        return earlier.causes().stream()
                .anyMatch(cause -> cause.code().equals(UnmountedDisks.CODE)
                        && cause.hosts().contains(host.name()));
    }

    private static Optional<Cause> emptyCluster(Observation observation, Diagnosis earlier) {
        boolean hasOtherPrefix = observation.hosts().stream()
                .flatMap(host -> host.pod(Component.API_SERVER).stream())
                .anyMatch(pod -> !pod.usesDefaultEtcdPrefix());
        if (hasOtherPrefix) {
            // kubeadm's ConfigMaps are looked for only under the default prefix.
            return Optional.empty();
        }
        List<ObservedHost> empty = observation.members().stream()
                .filter(host -> host.isEtcdHealthy() && !isUnmounted(earlier, host))
                .filter(host -> observation.etcd().orElseThrow().voters() == 1 || isOutsider(observation, host))
                .filter(host -> DataDirectories.of(observation, host)
                        .filter(MemberReport::usesKubeadm)
                        .isPresent())
                .filter(host -> observation.get(new KubeadmObjects(host.name())).equals(Optional.of(false)))
                .toList();
        if (empty.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = ObservedHost.names(empty);
        List<ObservedHost> others = observation.members().stream()
                .filter(host -> !empty.contains(host))
                .toList();
        boolean hasData = others.stream().anyMatch(host -> !DataDirectories.lacksData(observation, host));
        Cause cause = Cause.of(
                        EMPTY_CLUSTER,
                        names,
                        HostMessages.about(OutageMessage.EMPTY_CLUSTER, names),
                        new Remedy.Recovery(
                                (hasData ? OutageMessage.EMPTY_CLUSTER_REMEDY : OutageMessage.DATA_LOST_REMEDY).of()))
                .withEvidence(List.of(HostMessages.about(OutageMessage.NO_KUBEADM_OBJECTS, names)))
                .withEvidence(states(observation, others));
        return Optional.of(ofWholeCluster(cause, observation).replacing(SPLIT_FINDINGS));
    }

    private static boolean isOutsider(Observation observation, ObservedHost host) {
        return observation
                .etcd()
                .flatMap(etcd -> host.member().filter(etcd.outsiders()::contains))
                .isPresent();
    }

    /** Whether the members that respond are in several clusters, or in one that most etcd hosts do not belong to. */
    static boolean isSplit(Observation observation) {
        return Stream.of(SPLIT_FINDINGS).anyMatch(observation::hasFinding);
    }

    private static Optional<Cause> split(Observation observation, Diagnosis earlier) {
        if (earlier.has(UnmountedDisks.CODE) || !isSplit(observation)) {
            return Optional.empty();
        }
        Cause cause = Cause.of(
                        SPLIT,
                        List.of(),
                        OutageMessage.SPLIT.of(),
                        new Remedy.Recovery(OutageMessage.SPLIT_REMEDY.of()))
                .withEvidence(states(observation, observation.members()))
                .replacing(SPLIT_FINDINGS);
        return Optional.of(ofWholeCluster(cause, observation));
    }

    /** Whether too few of the etcd hosts that were read have data for a quorum, even if all of them are started. */
    static boolean isQuorumLost(Observation observation, Diagnosis earlier) {
        return withData(observation, earlier) * 2L
                <= observation.hosts(HostRole.ETCD).size()
                        + observation.unobservedMembers().size();
    }

    private static long withData(Observation observation, Diagnosis earlier) {
        return observation.hosts(HostRole.ETCD).stream()
                .filter(host -> isUnmounted(earlier, host) || !DataDirectories.lacksData(observation, host))
                .count();
    }

    private static Optional<Cause> noQuorum(Observation observation, Diagnosis earlier) {
        long unobserved = observation.unobservedMembers().size();
        long withData = withData(observation, earlier);
        // The hosts that were not read may have a quorum, unless a member reports that it has no leader.
        boolean mayHaveQuorum =
                (withData + unobserved) * 2 > observation.hosts(HostRole.ETCD).size() + unobserved;
        boolean hasNoLeader = observation.members().stream()
                .anyMatch(host ->
                        host.etcdStatus().filter(status -> status.leader() == 0).isPresent());
        if (!isQuorumLost(observation, earlier) || (mayHaveQuorum && !hasNoLeader)) {
            return Optional.empty();
        }
        Cause cause = withData + unobserved == 0
                ? Cause.of(
                        "data-lost",
                        List.of(),
                        OutageMessage.DATA_LOST.of(),
                        new Remedy.Recovery(OutageMessage.DATA_LOST_REMEDY.of()))
                : Cause.of(
                        "quorum-lost",
                        List.of(),
                        OutageMessage.QUORUM_LOST.of(
                                withData, observation.hosts(HostRole.ETCD).size() + unobserved),
                        new Remedy.Recovery(
                                (unobserved > 0 ? OutageMessage.QUORUM_WAIT_REMEDY : OutageMessage.QUORUM_LOST_REMEDY)
                                        .of()));
        return Optional.of(
                ofWholeCluster(cause.withEvidence(states(observation, observation.hosts(HostRole.ETCD))), observation));
    }

    /** Whether the member of a host can only join again: it has no data, or the running cluster does not list it. */
    static boolean isLost(Observation observation, ObservedHost host) {
        return DataDirectories.lacksData(observation, host)
                || isOutsider(observation, host)
                || observation.hasFinding("host-not-a-member", host.name());
    }

    private static Optional<Cause> lostMembers(Observation observation, Diagnosis earlier) {
        List<ObservedHost> lost = observation.members().stream()
                .filter(host -> !earlier.explains(host.name(), Component.ETCD) && isLost(observation, host))
                .toList();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = ObservedHost.names(lost);
        return Optional.of(Cause.of(
                        "member-lost",
                        names,
                        HostMessages.about(OutageMessage.MEMBER_LOST, names),
                        new Remedy.Recovery(HostMessages.about(OutageMessage.MEMBER_LOST_REMEDY, names)))
                .withEvidence(states(observation, lost))
                .stopping(Component.values())
                .replacing("host-not-a-member", "etcd-outsider"));
    }

    private static Optional<Cause> events(Observation observation, Diagnosis earlier) {
        List<ObservedHost> hosts = observation.hosts().stream()
                .filter(host -> host.facts().eventsEtcd().isPresent())
                .toList();
        if (!observation.hasFinding("events-etcd-down")
                || hosts.stream().anyMatch(host -> earlier.explains(host.name(), Component.API_SERVER))) {
            return Optional.empty();
        }
        Cause cause = Cause.of(
                        "events-etcd-lost",
                        ObservedHost.names(hosts),
                        OutageMessage.EVENTS_LOST.of(),
                        new Remedy.Recovery(OutageMessage.EVENTS_LOST_REMEDY.of()))
                .replacing("events-etcd-down");
        List<LocalizedMessage> errors = hosts.stream()
                .flatMap(host -> host.facts().eventsEtcd().flatMap(host.facts()::lastError).stream()
                        .map(line -> OutageMessage.EXITED.of(host.name(), "etcd-events", line)))
                .toList();
        return Optional.of(
                cause.stopping(observation.hosts(), Component.API_SERVER).withEvidence(errors));
    }

    /** Nothing works without etcd, and a recovery starts everything again. */
    private static Cause ofWholeCluster(Cause cause, Observation observation) {
        return cause.stopping(observation.hosts(), Component.values());
    }

    private static List<LocalizedMessage> states(Observation observation, List<ObservedHost> hosts) {
        return hosts.stream().map(host -> state(observation, host)).toList();
    }

    private static LocalizedMessage state(Observation observation, ObservedHost host) {
        if (DataDirectories.lacksData(observation, host)) {
            return OutageMessage.HAS_NO_DATA.of(
                    host.name(),
                    host.etcd().map(EtcdInstallation::dataDirectory).orElse("/var/lib/etcd"));
        }
        if (isLost(observation, host)) {
            return OutageMessage.IS_NO_MEMBER.of(host.name());
        }
        return host.etcdStatus()
                .map(status -> OutageMessage.RESPONDS.of(
                        host.name(), status.header().revision(), status.leader() == 0 ? 0 : 1))
                .orElseGet(() -> OutageMessage.HAS_DATA.of(host.name(), host.isRunning(Component.ETCD) ? 1 : 0));
    }
}
