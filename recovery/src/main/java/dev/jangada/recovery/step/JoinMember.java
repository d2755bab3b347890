package dev.jangada.recovery.step;

import dev.jangada.etcd.client.Member;
import dev.jangada.etcd.client.MemberChanges;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.MemberConnection;
import dev.jangada.recovery.plan.PlannedMember;
import dev.jangada.recovery.proof.CaughtUp;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Lets a member join the running cluster: its old entry is removed, it is added as a learner, gets the data from the others, and then a vote. As
 * a learner it does not count for the majority while it has no data.
 */
record JoinMember(Workplace work, String host) implements Step {

    @Override
    public boolean isDone() {
        try (MemberConnection own = work.connect(work.member(host))) {
            return listed(own).filter(member -> !member.learner()).isPresent()
                    && own.client().health(own.endpoint()).healthy();
        } catch (Problem notUp) {
            return false;
        }
    }

    /** The entry of this member, whatever ID it has. */
    private Optional<Member> listed(MemberConnection connection) {
        List<String> urls = work.member(host).peerUrls();
        return connection.client().members().stream()
                .filter(member -> member.peerUrls().stream().anyMatch(urls::contains))
                .findFirst();
    }

    @Override
    public void run() {
        PlannedMember joining = work.member(host);
        // A plan without stale members has no step of its own for this.
        new RemoveMembers(work).run();
        try (MemberConnection other = work.connectToRunningMember()) {
            var changes = new MemberChanges(other.client(), other.endpoint());
            Optional<Member> own = listed(other);
            Member added = own.orElseGet(() -> changes.addLearner(joining.peerUrls()));
            work.etcd(host).join(initialCluster(other.client().members(), joining));
            if (joining.isStaticPod()) {
                work.controlPlane(host).start();
            }
            if (own.isEmpty() || added.learner()) {
                CaughtUp.promote(changes, added.id());
            }
        }
    }

    /**
     * Whether the entry of a member was made by this recovery before it was interrupted. It must not be removed: the member has its ID.
     *
     * @param hasBegun whether this recovery has started the member without its old data
     */
    static boolean isOwn(Member entry, boolean hasBegun) {
        return hasBegun || (entry.learner() && entry.name().isEmpty());
    }

    /** A member that has never started has no name in the list yet. */
    private static String initialCluster(List<Member> members, PlannedMember joining) {
        return members.stream()
                .flatMap(member -> member.peerUrls().stream()
                        .map(url -> (joining.peerUrls().contains(url) ? joining.name() : member.name()) + "=" + url))
                .collect(Collectors.joining(","));
    }

    @Override
    public void undo() {
        // The cluster goes on without the member, as before.
        if (work.member(host).isStaticPod()) {
            work.controlPlane(host).undoStart();
        }
        work.etcd(host).undoStart();
    }
}
