package dev.jangada.recovery.planner;

import dev.jangada.etcd.client.Alarm;
import dev.jangada.etcd.client.Member;
import dev.jangada.etcd.storage.SupportedVersions;
import dev.jangada.etcd.storage.wal.LogEnd;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.EtcdParameter;
import dev.jangada.hosts.facts.EtcdRunner;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kube.storage.ClusterIdentity;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.PlanMessage;
import dev.jangada.recovery.survey.HostLock;
import dev.jangada.recovery.survey.HostRuntime;
import dev.jangada.recovery.survey.HostSurvey;
import dev.jangada.recovery.survey.MemberData;
import dev.jangada.recovery.survey.MemberData.Condition;
import dev.jangada.recovery.survey.MemberData.Content;
import dev.jangada.recovery.survey.MemberData.Log;
import dev.jangada.recovery.survey.MemberState;
import dev.jangada.recovery.survey.MemberSurvey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Builds the survey of one host for planner tests. {@code KubeadmDisastersTest} checks the same cases on real hosts. */
final class FakeHostState {

    static final long GIB = 1L << 30;
    static final ClusterIdentity REAL = new ClusterIdentity("real", Instant.parse("2025-01-01T00:00:00Z"));
    static final ClusterIdentity YOUNGER = new ClusterIdentity("younger", Instant.parse("2026-06-01T00:00:00Z"));

    private final Problem reason = new Problem(ExitCode.FAILED, PlanMessage.UNREADABLE);

    final String name;
    Set<HostRole> roles = Set.of(HostRole.ETCD, HostRole.CONTROL_PLANE);
    EtcdRunner runner = new EtcdRunner.SystemdUnit("etcd.service");
    boolean isReachable = true;
    boolean hasEtcd = true;

    @Nullable
    String reachedBy;

    MemberState state = MemberState.STOPPED;
    Condition condition = Condition.NONE;
    boolean isContentReadable = true;
    boolean isLogReadable = true;
    Optional<ClusterIdentity> cluster = Optional.of(REAL);
    String etcdVersion = "3.6.16";
    boolean hasKubeadmObjects = true;
    long clusterId = 1;
    long revision;
    long uncommitted;
    long term = 7;
    long index;

    /** Its member list; null for all hosts of the test. */
    @Nullable
    List<Member> members;

    Set<Alarm.Kind> alarms = Set.of();
    long size = 1 << 20;
    List<String> expired = List.of();
    Optional<HostLock> lock = Optional.empty();
    HostRuntime runtime = HostRuntime.NONE;

    private FakeHostState(String name) {
        this.name = name;
    }

    static FakeHostState lost(String name) {
        return new FakeHostState(name);
    }

    static FakeHostState stopped(String name, long revision) {
        return lost(name).with(host -> {
            host.condition = Condition.USABLE;
            host.revision = revision;
            host.index = revision + 10;
        });
    }

    static FakeHostState healthy(String name) {
        return stopped(name, 1234).with(host -> host.state = MemberState.HEALTHY);
    }

    /** A database that fails the verification, beside an intact log. */
    static FakeHostState damaged(String name, long revision) {
        return stopped(name, revision).with(host -> {
            host.condition = Condition.DAMAGED;
            host.isContentReadable = false;
        });
    }

    /** What kubeadm's first node runs after it has lost its data: a cluster of its own, with the old etcd cluster ID. */
    static FakeHostState restartedEmpty(String name, long revision) {
        return stopped(name, revision).with(host -> {
            host.state = MemberState.HEALTHY;
            host.cluster = Optional.of(YOUNGER);
            host.hasKubeadmObjects = false;
            host.term = 2;
            host.members = List.of(voter(name));
        });
    }

    static FakeHostState unreachable(String name) {
        return lost(name).with(host -> host.isReachable = false);
    }

    static Member voter(String name) {
        return new Member(name.hashCode(), "etcd-" + name, List.of("https://" + name + ":2380"), List.of(), false);
    }

    static HostRuntime kubeadm(StaticPod... pods) {
        return new HostRuntime(
                true,
                false,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(pods),
                Optional.empty());
    }

    FakeHostState onKubeadm() {
        return with(host -> host.runtime = kubeadm());
    }

    FakeHostState notAnswering() {
        return with(host -> host.state = MemberState.NO_ANSWER);
    }

    FakeHostState with(Consumer<FakeHostState> change) {
        change.accept(this);
        return this;
    }

    static List<HostSurvey> surveys(List<FakeHostState> hosts) {
        List<Member> all = hosts.stream()
                .filter(host -> host.roles.contains(HostRole.ETCD))
                .map(host -> voter(host.name))
                .toList();
        return hosts.stream().map(host -> host.survey(all)).toList();
    }

    private HostSurvey survey(List<Member> all) {
        return new HostSurvey(
                name,
                name,
                roles,
                isReachable ? Optional.empty() : Optional.of(reason),
                Optional.ofNullable(reachedBy),
                expired,
                isReachable && hasEtcd ? Optional.of(member(all)) : Optional.empty(),
                lock,
                isReachable ? runtime : HostRuntime.NONE);
    }

    private MemberSurvey member(List<Member> all) {
        return new MemberSurvey(
                installation(),
                state,
                state == MemberState.NO_ANSWER ? Optional.of(reason) : Optional.empty(),
                alarms,
                data(members == null ? all : members),
                new MemberSurvey.Space(condition == Condition.NONE ? 0 : size, GIB, GIB),
                Optional.empty());
    }

    FakeHostState onEtcd(String version) {
        return with(host -> host.etcdVersion = version);
    }

    private MemberData data(List<Member> list) {
        if (condition == Condition.NONE) {
            return MemberData.NONE;
        }
        boolean wasCopied = condition != Condition.UNCHECKED;
        return new MemberData(
                condition,
                condition == Condition.USABLE ? Optional.empty() : Optional.of(reason),
                Optional.of(new Content(
                                cluster,
                                hasKubeadmObjects,
                                revision,
                                revision + uncommitted,
                                list,
                                SupportedVersions.unsupported(etcdVersion)))
                        .filter(_ -> wasCopied && isContentReadable),
                Optional.of(new Log(clusterId, new LogEnd(term, index + uncommitted)))
                        .filter(_ -> wasCopied && isLogReadable));
    }

    EtcdInstallation installation() {
        return new EtcdInstallation(
                runner,
                List.of(
                        new EtcdParameter("name", "etcd-" + name, "/etc/etcd.env"),
                        new EtcdParameter("data-dir", "/var/lib/etcd", "/etc/etcd.env"),
                        new EtcdParameter("initial-advertise-peer-urls", "https://" + name + ":2380", "/etc/etcd.env"),
                        new EtcdParameter("advertise-client-urls", "https://" + name + ":2379", "/etc/etcd.env")),
                Optional.empty());
    }

    @Override
    public String toString() {
        return "%s: %s %s %s, cluster %s/%d, revision %d+%d, term %d, content %b, log %b"
                .formatted(
                        name,
                        isReachable ? "reachable" : "unreachable",
                        state,
                        condition,
                        cluster.map(ClusterIdentity::uid).orElse("-"),
                        clusterId,
                        revision,
                        uncommitted,
                        term,
                        isContentReadable,
                        isLogReadable);
    }
}
