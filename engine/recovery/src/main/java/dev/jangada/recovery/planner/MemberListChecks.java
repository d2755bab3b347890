package dev.jangada.recovery.planner;

import dev.jangada.etcd.client.Member;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.recovery.plan.PlanWarning;
import dev.jangada.recovery.plan.StaleMember;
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
     * @param joining the hosts that join the cluster
     */
    List<StaleMember> staleMembers(HostSurvey reference, List<HostSurvey> joining) {
        List<Member> entries = reference.data().members();
        var stale = new ArrayList<StaleMember>();
        for (Member entry : entries) {
            Optional<HostSurvey> host = hostOf(entry, entries);
            if (entry.learner() || entry.name().isEmpty() && host.isEmpty()) {
                notes.warning(PlanWarning.LEFTOVER_MEMBER, entry.hexId(), urls(entry));
            } else if (host.isEmpty()) {
                notes.add(
                        !joining.isEmpty() && choices.joining().isEmpty(),
                        PlanWarning.UNLISTED_MEMBER,
                        entry.name(),
                        urls(entry));
                continue;
            } else if (choices.joining().isEmpty()
                    && choices.gone().contains(host.get().name())) {
                // For "rejoin", a host that is only switched off counts as gone, and must keep its place.
                notes.warning(PlanWarning.GONE_MEMBER, host.get().name(), urls(entry));
            } else if (!joining.contains(host.get())) {
                checkReachable(entry, host.get(), !joining.isEmpty());
                continue;
            } else if (host.get().hasPeerUrlOf(entry)) {
                // The step that adds a member finds this entry itself.
                continue;
            }
            stale.add(new StaleMember(entry.id(), entry.peerUrls()));
        }
        return stale;
    }

    /** A snapshot that was restored without its peer URL lists the member as localhost, where a joining member would look for it. */
    private void checkReachable(Member entry, HostSurvey host, boolean blocks) {
        if (!host.hasPeerUrlOf(entry) && entry.peerUrls().stream().allMatch(url -> url.contains("//localhost:"))) {
            notes.add(blocks, PlanWarning.LOCALHOST_PEER_URL, host.name(), urls(entry));
        }
    }

    /** Checks that a new cluster leaves out no member that may still run, or have newer data, on a host that was not surveyed. */
    void checkAllAreListed(HostSurvey reference) {
        List<Member> entries = reference.data().members();
        for (Member entry : unmatched(entries)) {
            if (hostOf(entry, entries).isEmpty()) {
                notes.add(!choices.namesData(), PlanWarning.UNLISTED_MEMBER, entry.name(), urls(entry));
            }
        }
    }

    /** The host of an entry. The settings of a host that is gone cannot be read, so such hosts get the entries that are left, if as many are. */
    private Optional<HostSurvey> hostOf(Member entry, List<Member> entries) {
        List<Member> left = unmatched(entries);
        List<HostSurvey> gone = survey.hosts().stream()
                .filter(host ->
                        host.is(HostRole.ETCD) && choices.gone().contains(host.name()) && !host.isAmong(entries))
                .toList();
        return left.contains(entry) && left.size() == gone.size()
                ? Optional.of(gone.get(left.indexOf(entry)))
                : survey.hosts().stream().filter(host -> host.isOwnerOf(entry)).findFirst();
    }

    /** The started voters that match no host. */
    private List<Member> unmatched(List<Member> entries) {
        return entries.stream()
                .filter(entry -> !entry.learner() && !entry.name().isEmpty())
                .filter(entry -> survey.hosts().stream().noneMatch(host -> host.isOwnerOf(entry)))
                .toList();
    }

    private static String urls(Member entry) {
        return String.join(", ", entry.peerUrls());
    }
}
