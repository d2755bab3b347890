package dev.jangada.recovery.planner;

import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kube.storage.ClusterIdentity;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.survey.HostSurvey;
import dev.jangada.recovery.survey.MemberData;
import dev.jangada.recovery.survey.MemberData.Condition;
import dev.jangada.recovery.survey.MemberData.Content;
import dev.jangada.recovery.survey.MemberState;
import dev.jangada.recovery.survey.Survey;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which hosts hold the real cluster, and whether it has a quorum. A member that answers is not thereby the real cluster: it may have
 * started again without data, or belong to the cluster from before a recovery.
 */
final class Diagnosis {

    private final Survey survey;
    private final Choices choices;
    private final List<HostSurvey> members;
    private final Optional<HostSurvey> reference;

    Diagnosis(Survey survey, Choices choices) {
        this.survey = survey;
        this.choices = choices;
        this.members = survey.hosts().stream()
                .filter(host -> host.is(HostRole.ETCD) && host.member().isPresent())
                .toList();
        this.reference = findReference();
    }

    private Optional<HostSurvey> findReference() {
        List<HostSurvey> candidates = members.stream()
                .filter(host -> host.data().isUsable() && !isEmptyCluster(host))
                .toList();
        Optional<HostSurvey> serving = best(candidates.stream()
                .filter(host -> host.isHealthy() && !isOutvoted(host))
                .filter(host -> choices.joining().filter(host.name()::equals).isEmpty())
                .toList());
        if (serving.isPresent() && (choices.joining().isPresent() || !isMinority(serving.get()))) {
            return serving;
        }
        Optional<HostSurvey> best = best(candidates);
        return serving.filter(host -> DataRelation.of(best.orElseThrow(), host) == DataRelation.CONTAINED)
                .or(() -> best);
    }

    /** The host with the newest data of the most plausible cluster. With several clusters this is only a recommendation. */
    private Optional<HostSurvey> best(List<HostSurvey> hosts) {
        Optional<HostSurvey> plausible = hosts.stream()
                .max(Comparator.comparingLong(
                                (HostSurvey host) -> content(host).revision() / DataRelation.RECOVERY_REVISION_GAP)
                        .thenComparingLong(host -> hosts.stream()
                                .filter(other -> isSameCluster(host, other))
                                .count())
                        // A cluster that was started by accident is always the younger one.
                        .thenComparing(
                                host -> host.data()
                                        .cluster()
                                        .map(ClusterIdentity::created)
                                        .orElse(Instant.MAX),
                                Comparator.reverseOrder()));
        List<HostSurvey> same = hosts.stream()
                .filter(host -> isSameCluster(host, plausible.orElseThrow()))
                .toList();
        long committed =
                same.stream().mapToLong(host -> content(host).revision()).max().orElse(0);
        return same.stream()
                .filter(host -> host.data().highestRevision() >= committed)
                .max(Comparator.comparing(
                        host -> host.data().log().orElseThrow().end()));
    }

    private static boolean isSameCluster(HostSurvey one, HostSurvey other) {
        return one.data().cluster().equals(other.data().cluster());
    }

    private static Content content(HostSurvey host) {
        return host.data().content().orElseThrow();
    }

    /** The hosts with the etcd role on which etcd is installed. */
    List<HostSurvey> members() {
        return members;
    }

    /** The host with the newest usable data of the real cluster; a healthy one if that cluster has a quorum. */
    Optional<HostSurvey> reference() {
        return reference;
    }

    /** Whether the real cluster serves requests. */
    boolean hasQuorum() {
        return reference.filter(HostSurvey::isHealthy).isPresent();
    }

    /** The voting members that serve the real cluster. One that is only slow counts, so that it does not lose its place. */
    List<HostSurvey> serving() {
        return members.stream()
                .filter(host -> hasQuorum()
                        && (host.isHealthy() || state(host) == MemberState.HAS_LEADER)
                        && (host.equals(reference.orElseThrow())
                                || DataRelation.isSameEtcdCluster(host, reference.orElseThrow())
                                        && host.isAmong(
                                                content(reference.orElseThrow()).voters())))
                .toList();
    }

    /** Whether a majority of the voting members has the same data, and this healthy member has other data. */
    boolean isOutvoted(HostSurvey host) {
        Set<String> majority = sameData();
        return !majority.isEmpty()
                && !majority.contains(host.name())
                && survey.hashes().byHost().containsKey(host.name());
    }

    /** The hosts of a majority of the voting members that were compared and have the same data; none if there is no such majority. */
    Set<String> sameData() {
        return survey.hashes()
                .majority(members.stream()
                        .filter(host -> survey.hashes().byHost().containsKey(host.name()))
                        .mapToInt(host -> content(host).voters().size())
                        .max()
                        .orElse(0));
    }

    /** Whether a host has a cluster that an API server created on an empty etcd, while kubeadm had installed the real one. */
    boolean isEmptyCluster(HostSurvey host) {
        return survey.hosts().stream().anyMatch(any -> any.runtime().usesKubeadm())
                && host.data()
                        .content()
                        .filter(content -> !content.hasKubeadmObjects())
                        .filter(content -> content.cluster().isPresent()
                                || content.revision() <= 1
                                || runsApiServerWithDefaultPrefix())
                        .isPresent();
    }

    /**
     * Under another prefix, the real cluster lacks the keys of kubeadm and of kube-system too. Under the default one, data without them is
     * that of an API server which kept running while etcd lost its data: it writes leases, but creates no namespace again.
     */
    private boolean runsApiServerWithDefaultPrefix() {
        List<StaticPod> apiServers = survey.hosts().stream()
                .flatMap(host -> host.runtime().staticPods().stream())
                .filter(pod -> pod.name().equals(StaticPod.API_SERVER))
                .toList();
        return apiServers.stream().anyMatch(pod -> pod.state() == StaticPod.State.RUNNING)
                && apiServers.stream().allMatch(StaticPod::usesDefaultEtcdPrefix);
    }

    /** Whether the etcd cluster of a host has no majority of the listed hosts as members, and no recovery explains that. */
    boolean isMinority(HostSurvey host) {
        long expected = survey.hosts().stream()
                .filter(other -> other.is(HostRole.ETCD) && !choices.gone().contains(other.name()))
                .count();
        return content(host).voters().size() * 2L <= expected
                && content(host).revision() < DataRelation.RECOVERY_REVISION_GAP;
    }

    /** The hosts with the etcd role of which nothing is known, and that the user has not declared gone. */
    List<HostSurvey> unsurveyed() {
        return survey.hosts().stream()
                .filter(host -> host.is(HostRole.ETCD) && host.problem().isPresent())
                .filter(host -> host.reachedBy().isPresent() || !choices.gone().contains(host.name()))
                .toList();
    }

    /**
     * The members that run, could not be asked, and may be healthy. A member that starts without a quorum answers no client either; it is left
     * out if too few of its peers run for a quorum.
     */
    List<HostSurvey> unanswered() {
        return members.stream()
                .filter(host -> state(host) == MemberState.NO_ANSWER && mayHaveQuorum(host))
                .toList();
    }

    private boolean mayHaveQuorum(HostSurvey host) {
        MemberData data = host.data();
        if (data.content().isEmpty() || data.log().isEmpty()) {
            return data.condition() != Condition.NONE;
        }
        long running = members.stream()
                .filter(other -> state(other) != MemberState.STOPPED)
                .filter(other -> other.data().condition() != Condition.NONE)
                .filter(other -> other.data().content().isEmpty()
                        || other.data().log().isEmpty()
                        || other.equals(host)
                        || DataRelation.isSameEtcdCluster(host, other))
                .count();
        return (running + unsurveyed().size()) * 2 > content(host).voters().size();
    }

    /** Whether a majority of the members knows a leader, although none has completed a read. */
    boolean isTooSlow() {
        long withLeader = members.stream()
                .filter(host -> state(host) == MemberState.HAS_LEADER)
                .count();
        return !hasQuorum() && withLeader * 2 > members.size() + unsurveyed().size();
    }

    /** What has happened, if the real cluster has no quorum as far as is known. */
    RecoveryCase caseWithoutQuorum() {
        long running = members.stream()
                .filter(host -> state(host) != MemberState.STOPPED && !isEmptyCluster(host))
                .count();
        int unsurveyed = unsurveyed().size();
        long all =
                survey.hosts().stream().filter(host -> host.is(HostRole.ETCD)).count();
        boolean mayHaveQuorum =
                isTooSlow() || !unanswered().isEmpty() || unsurveyed > 0 && (running + unsurveyed) * 2 > all;
        boolean mayHaveData =
                unsurveyed > 0 || members.stream().anyMatch(host -> host.data().condition() == Condition.UNCHECKED);
        if (!choices.namesData() && (mayHaveQuorum || reference.isEmpty() && mayHaveData)) {
            return RecoveryCase.UNKNOWN;
        }
        return reference.isPresent() ? RecoveryCase.QUORUM_LOST : RecoveryCase.ALL_LOST;
    }

    static MemberState state(HostSurvey host) {
        return host.member().orElseThrow().state();
    }
}
