package dev.jangada.backup.status;

import dev.jangada.backup.status.EtcdStatus.EtcdMember;
import dev.jangada.etcd.client.Alarm;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.Member;
import dev.jangada.etcd.client.MemberStatus;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Finds what is wrong with etcd. */
final class EtcdFindings {

    /** The default of etcd's --quota-backend-bytes. */
    static final long USUAL_QUOTA = 2L << 30;

    private static final int NEAR_PERCENT = 80;

    /** Source: etcd, server/etcdserver/v3_server.go, maxGapBetweenApplyAndCommitIndex: such a member refuses requests. */
    private static final long MOST_LAG = 5_000;

    /** A file that is mostly free pages. A smaller one is not worth the time in which its member does not answer. */
    private static final int FRAGMENTED_PERCENT = 50;

    private static final long WORTH_DEFRAGMENTING = 100L << 20;

    private static final String REPAIR = "jangada recover run";
    private static final String DEFRAG = "jangada etcd defrag";
    private static final String ETCDCTL_DEFRAG = "etcdctl defrag --cluster --command-timeout=5m";

    private final EtcdStatus etcd;
    private final List<HostStatus> hosts;
    private final boolean hasHosts;
    private final List<StatusFinding> findings = new ArrayList<>();

    private EtcdFindings(EtcdStatus etcd, List<HostStatus> hosts, boolean hasHosts) {
        this.hasHosts = hasHosts;
        this.etcd = etcd;
        this.hosts = hosts;
    }

    /**
     * The findings about an etcd cluster.
     *
     * @param hosts the hosts that were checked, whose settings have the quota that etcd before 3.6 does not report
     */
    static List<StatusFinding> of(EtcdStatus etcd, List<HostStatus> hosts) {
        return of(etcd, hosts, !hosts.isEmpty());
    }

    private static List<StatusFinding> of(EtcdStatus etcd, List<HostStatus> hosts, boolean hasHosts) {
        var findings = new EtcdFindings(etcd, hosts, hasHosts);
        findings.outsiders();
        findings.majority();
        if (etcd.isSplit()) {
            // Commands that remove members or compact could reach the wrong cluster.
            return findings.findings;
        }
        etcd.notStarted()
                .forEach(member -> findings.add(
                        FindingType.ETCD_MEMBER_NOT_STARTED,
                        member.hexId(),
                        member.learner() ? 1 : 0,
                        String.join(", ", member.peerUrls()),
                        findings.command(REPAIR, "etcdctl member remove " + member.hexId())));
        etcd.members().forEach(member -> member.status().ifPresent(status -> findings.member(member, status)));
        findings.alarms();
        etcd.comparison().ifPresent(findings::comparison);
        return findings.findings;
    }

    private void add(FindingType type, Object... arguments) {
        findings.add(StatusFinding.of(type, arguments));
    }

    /** The findings about the separate etcd for events, which holds nothing of value but which the API server needs. */
    static List<StatusFinding> ofEvents(EtcdStatus etcd) {
        // It is only found through hosts. A plain etcdctl would reach the main etcd instead.
        return of(etcd, List.of(), /* hasHosts= */ true).stream()
                .filter(finding -> finding.severity() != Severity.NOTE)
                .map(finding -> finding.code().equals(FindingType.ETCD_DOWN.code())
                        ? StatusFinding.of(FindingType.EVENTS_ETCD_DOWN)
                        : StatusFinding.of(FindingType.EVENTS_ETCD, finding.sentence()))
                .toList();
    }

    /** An outsider that serves requests splits the cluster. One that does not is a former member. */
    private void outsiders() {
        List<EtcdMember> serving =
                etcd.outsiders().stream().filter(EtcdMember::healthy).toList();
        if (!serving.isEmpty()) {
            add(FindingType.ETCD_TWO_CLUSTERS, withRevisions(serving), withRevisions(etcd.members()));
        }
        etcd.outsiders().stream()
                .filter(member -> !member.healthy())
                .forEach(member -> add(FindingType.ETCD_OUTSIDER, member.endpoint()));
    }

    private static String withRevisions(List<EtcdMember> members) {
        return members.stream()
                .flatMap(member -> member.status().stream()
                        .map(status ->
                                member.label() + " (rev. " + status.header().revision() + ")"))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private void majority() {
        if (etcd.isUnknown()) {
            etcd.members().stream()
                    .filter(member -> member.isUnknown() || member.status().isPresent())
                    .flatMap(member -> member.problem().stream())
                    .findFirst()
                    .ifPresent(why -> add(FindingType.ETCD_UNKNOWN, why));
            return;
        }
        List<EtcdMember> silent =
                etcd.members().stream().filter(member -> !member.healthy()).toList();
        if (silent.size() < etcd.members().size()) {
            silent.forEach(member -> member.problem().ifPresent(why -> add(FindingType.ETCD_MEMBER_DOWN, why)));
            if (!silent.isEmpty() && etcd.mayFail() == 0) {
                add(FindingType.ETCD_NO_SPARE_MEMBER);
            }
            return;
        }
        String answering = names(true);
        if (answering.isEmpty() || etcd.voters() == 0) {
            silent.stream()
                    .flatMap(member -> member.problem().stream())
                    .findFirst()
                    .ifPresent(why -> add(FindingType.ETCD_DOWN, why));
        } else {
            add(FindingType.ETCD_MAJORITY_LOST, etcd.voters(), answering, names(false));
        }
    }

    /** The members that say how they are, or those that do not. */
    private String names(boolean isAnswering) {
        return etcd.members().stream()
                .filter(member -> member.status().isPresent() == isAnswering)
                .map(EtcdMember::label)
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private void member(EtcdMember member, MemberStatus status) {
        if (status.leader() == 0 && etcd.running() > 0) {
            add(FindingType.ETCD_NO_LEADER, status.endpoint());
        }
        long lag = etcd.lag(status);
        if (lag > MOST_LAG) {
            add(FindingType.ETCD_LAG, member.label(), lag);
        }
        long unused = status.dbSize() - status.dbSizeInUse();
        if (status.dbSize() >= WORTH_DEFRAGMENTING && 100 * unused > FRAGMENTED_PERCENT * status.dbSize()) {
            add(
                    FindingType.ETCD_FRAGMENTED,
                    member.label(),
                    status.dbSize() >> 20,
                    unused >> 20,
                    command(DEFRAG, ETCDCTL_DEFRAG));
        }
        OptionalLong quota = status.quota().isPresent() ? status.quota() : configuredQuota(member);
        long percent = Math.round(100.0 * status.dbSize() / quota.orElse(USUAL_QUOTA));
        if (percent < NEAR_PERCENT || !membersWith(Alarm.Kind.NOSPACE).isEmpty()) {
            return;
        }
        if (quota.isPresent()) {
            add(FindingType.ETCD_NEAR_QUOTA, member.label(), percent, command(DEFRAG, etcdctlCompact()));
        } else {
            add(
                    FindingType.ETCD_NEAR_USUAL_QUOTA,
                    member.label(),
                    status.dbSize() >> 20,
                    command(DEFRAG, etcdctlCompact()));
        }
    }

    /** The quota in the settings on the host of a member; empty if they were not read, turn it off, or are in a configuration file. */
    private OptionalLong configuredQuota(EtcdMember member) {
        return hosts.stream()
                .flatMap(host -> host.facts().flatMap(HostFacts::clusterEtcd).stream())
                .filter(installation -> installation.memberName().equals(member.label()))
                .filter(installation -> installation.value("config-file").isEmpty())
                .map(installation -> installation.value("quota-backend-bytes").orElse("0"))
                .filter(bytes -> bytes.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .map(bytes -> bytes == 0 ? USUAL_QUOTA : bytes)
                .findFirst();
    }

    /** Jangada repairs etcd through its hosts. Without them, the user needs etcdctl. */
    private String command(String withHosts, String withoutHosts) {
        return hasHosts ? withHosts : withoutHosts;
    }

    /** The commands that free space, up to a revision that every member has. */
    private String etcdctlCompact() {
        long revision = etcd.members().stream()
                .flatMap(member -> member.status().stream())
                .mapToLong(status -> status.header().revision())
                .min()
                .orElse(0);
        return "etcdctl compact " + revision + " --physical; " + ETCDCTL_DEFRAG;
    }

    private void alarms() {
        for (Alarm.Kind kind : Alarm.Kind.values()) {
            String names = membersWith(kind);
            if (names.isEmpty()) {
                continue;
            }
            switch (kind) {
                case NOSPACE ->
                    add(FindingType.ETCD_NOSPACE, names, command(REPAIR, etcdctlCompact() + "; etcdctl alarm disarm"));
                case CORRUPT -> add(FindingType.ETCD_CORRUPT, names);
                case UNKNOWN -> add(FindingType.ETCD_ALARM, names);
            }
        }
    }

    /** The names of the members that have raised an alarm. */
    private String membersWith(Alarm.Kind kind) {
        return etcd.alarms().stream()
                .filter(alarm -> alarm.kind() == kind)
                .map(alarm -> etcd.listed().stream()
                        .filter(member -> member.hexId().equals(alarm.hexMemberId()))
                        .map(Member::name)
                        .findFirst()
                        .orElseGet(alarm::hexMemberId))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private void comparison(DataComparison comparison) {
        if (!comparison.different().isEmpty()) {
            String names = comparison.different().stream().map(this::label).collect(Collectors.joining(", "));
            add(FindingType.ETCD_DATA_DIFFERS, names, Long.toString(comparison.revision()));
        }
    }

    private String label(Endpoint endpoint) {
        return etcd.members().stream()
                .filter(member -> member.endpoint().equals(endpoint))
                .map(EtcdMember::label)
                .findFirst()
                .orElseGet(endpoint::toString);
    }
}
