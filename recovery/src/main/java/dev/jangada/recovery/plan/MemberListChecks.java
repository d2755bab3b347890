package dev.jangada.recovery.plan;

import dev.jangada.etcd.client.Member;
import dev.jangada.recovery.survey.HostSurvey;
import dev.jangada.recovery.survey.Survey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares etcd's member list with the hosts. */
record MemberListChecks(Survey survey, Choices choices, PlanNotes notes) {

    /**
     * Finds the entries that must leave a running cluster, because etcd adds no member while another is a learner or is unreachable.
     *
     * @param adds whether the plan adds a member
     */
    List<StaleMember> staleMembers(HostSurvey reference, boolean adds) {
        var stale = new ArrayList<StaleMember>();
        for (Member entry : reference.data().members()) {
            Optional<HostSurvey> host = hostOf(entry);
            boolean isLeftover = entry.learner() || entry.name().isEmpty() && host.isEmpty();
            if (isLeftover) {
                notes.warning(PlanMessage.LEFTOVER_MEMBER, entry.hexId(), urls(entry));
            }
            // For "rejoin", a host that is only switched off counts as gone, and must keep its place.
            boolean isGone = choices.joining().isEmpty()
                    && host.filter(one -> choices.gone().contains(one.name())).isPresent();
            if (isGone) {
                notes.warning(PlanMessage.GONE_MEMBER, host.orElseThrow().name(), urls(entry));
            }
            if (isLeftover || isGone) {
                stale.add(new StaleMember(entry.id(), entry.peerUrls()));
            } else if (host.isEmpty()) {
                notes.add(adds && choices.joining().isEmpty(), PlanMessage.UNLISTED_MEMBER, entry.name(), urls(entry));
            }
        }
        return stale;
    }

    /** Checks that a new cluster leaves out no member that may still run, or have newer data, on a host that was not surveyed. */
    void checkAllAreListed(HostSurvey reference) {
        for (Member entry : reference.data().members()) {
            if (!entry.learner() && !entry.name().isEmpty() && hostOf(entry).isEmpty()) {
                notes.add(!choices.namesData(), PlanMessage.UNLISTED_MEMBER, entry.name(), urls(entry));
            }
        }
    }

    private Optional<HostSurvey> hostOf(Member entry) {
        return survey.hosts().stream()
                .filter(host -> host.isAmong(List.of(entry)))
                .findFirst();
    }

    private static String urls(Member entry) {
        return String.join(", ", entry.peerUrls());
    }
}
