package dev.jangada.repair.address;

import dev.jangada.etcd.client.Member;
import dev.jangada.etcd.client.MemberChanges;
import dev.jangada.hosts.AddressText;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.MemberConnection;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.procedure.StepContext;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Changes peer URLs in the member list of an etcd that has a quorum, as {@code etcdctl member update} does.
 *
 * @param isForEvents whether it is the separate etcd for events
 * @param through the hosts whose members may be asked
 * @param byName the new URLs by member name
 */
record PeerUrls(boolean isForEvents, List<String> through, Map<String, List<String>> byName) {

    static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration ETCD_TIMEOUT = Duration.ofSeconds(5);

    /** The hosts whose files have their present address, while the member list has only addresses that they do not have. */
    static List<ObservedHost> outdated(Observation observation) {
        return observation.hosts().stream()
                .filter(host -> observation.hasQuorum() && host.etcd().isPresent())
                .filter(host -> {
                    List<String> own = AddressText.in(
                            String.join(" ", host.etcd().orElseThrow().peerUrls()));
                    List<String> listed = AddressText.in(String.join(" ", listed(observation, host)));
                    return !own.isEmpty()
                            && !listed.isEmpty()
                            && own.stream().allMatch(address -> LostAddress.has(host, address))
                            && listed.stream().noneMatch(address -> LostAddress.has(host, address))
                            && listed.stream().noneMatch(address -> LostAddress.isAlias(host, address));
                })
                .toList();
    }

    /** The peer URLs of a host's member in the member list. */
    static List<String> listed(Observation observation, ObservedHost host) {
        return observation
                .etcd()
                .flatMap(etcd -> named(etcd.listed(), host.etcd().orElseThrow().memberName()))
                .map(Member::peerUrls)
                .orElse(List.of());
    }

    private static Optional<Member> named(List<Member> members, String name) {
        List<Member> found =
                members.stream().filter(member -> member.name().equals(name)).toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** Without a quorum, the repair continues: the diagnosis at its end names the reason. */
    void update(StepContext context) {
        boolean isUpdated = context.waiting()
                .until(
                        AddressMessage.WAIT_QUORUM.of(),
                        QUORUM_TIMEOUT,
                        () -> through.stream().anyMatch(host -> updateThrough(context.on(host)))
                                ? Optional.of(true)
                                : Optional.empty(),
                        refusal -> {
                            if (refusal.isPresent()) {
                                throw refusal.get();
                            }
                            return false;
                        });
        context.save(resultFile(context), String.valueOf(isUpdated));
    }

    private boolean updateThrough(StepContext host) {
        Optional<EtcdInstallation> etcd =
                isForEvents ? host.facts().eventsEtcd() : host.facts().clusterEtcd();
        if (etcd.isEmpty()) {
            return false;
        }
        try (MemberConnection member = host.etcd(etcd.get(), ETCD_TIMEOUT)) {
            if (member.client().health(member.endpoint()).problem().isPresent()) {
                return false;
            }
            update(member.client().members(), new MemberChanges(member.client(), member.endpoint()));
            return true;
        }
    }

    private void update(List<Member> members, MemberChanges changes) {
        List<Member> pending = byName.keySet().stream()
                .flatMap(name -> named(members, name).stream())
                .filter(member -> !Set.copyOf(member.peerUrls()).equals(Set.copyOf(urls(member))))
                .toList();
        // etcd refuses a URL that another member has, so such a member first moves to a closed port of its new address.
        pending.stream()
                .filter(member -> pending.stream()
                        .anyMatch(other ->
                                !other.equals(member) && !Collections.disjoint(member.peerUrls(), urls(other))))
                .forEach(member -> changes.update(
                        member.id(), List.of(urls(member).getFirst().replaceFirst(":\\d+/?$", ":1"))));
        pending.forEach(member -> changes.update(member.id(), urls(member)));
    }

    private List<String> urls(Member member) {
        return byName.getOrDefault(member.name(), member.peerUrls());
    }

    private static String resultFile(StepContext context) {
        return context.step().code() + ".updated";
    }

    static List<LocalizedMessage> notes(StepContext context) {
        return context.load(resultFile(context)).equals(Optional.of("false"))
                ? List.of(AddressWarning.PEER_URLS_NOT_UPDATED.of())
                : List.of();
    }
}
