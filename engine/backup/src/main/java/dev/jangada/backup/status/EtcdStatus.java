package dev.jangada.backup.status;

import dev.jangada.etcd.client.Alarm;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdClientMessage;
import dev.jangada.etcd.client.Member;
import dev.jangada.etcd.client.MemberStatus;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Optional;

/**
 * The state of etcd.
 *
 * @param members what is known of each member that was asked
 * @param listed the member list; empty if no member gave it
 * @param alarms the active alarms
 * @param voters how many members vote, also those that do not run; 0 if no member has said it
 * @param comparison whether all members hold the same data; empty if that was not checked
 * @param outsiders endpoints that answer but are not part of this cluster: they run another one, or were removed from this one
 */
public record EtcdStatus(
        List<EtcdMember> members,
        List<Member> listed,
        List<Alarm> alarms,
        int voters,
        Optional<DataComparison> comparison,
        List<EtcdMember> outsiders) {

    public EtcdStatus {
        members = List.copyOf(members);
        listed = List.copyOf(listed);
        outsiders = List.copyOf(outsiders);
        alarms = List.copyOf(alarms);
    }

    /**
     * A member.
     *
     * @param endpoint where it was asked
     * @param name its name; empty if it is not known
     * @param status what it says of itself, if it answers
     * @param problem why it does not answer, or does not take part
     */
    public record EtcdMember(
            Endpoint endpoint, Optional<String> name, Optional<MemberStatus> status, Optional<Problem> problem) {

        /** Whether it answered a read that a majority must agree on. */
        public boolean healthy() {
            return problem.isEmpty();
        }

        /** Whether it could not be asked, so that it may well be running: it did not answer in time, or rejected the credentials. */
        public boolean isUnknown() {
            return status.isEmpty()
                    && problem.filter(why -> !why.is(EtcdClientMessage.NOT_LISTENING))
                            .isPresent();
        }

        /** The name, or else the endpoint. */
        public String label() {
            return name.orElseGet(endpoint::toString);
        }
    }

    /** The members that were added and have never started. */
    public List<Member> notStarted() {
        return listed.stream().filter(member -> member.clientUrls().isEmpty()).toList();
    }

    /** Whether an endpoint serves requests from another cluster than the members do. */
    public boolean isSplit() {
        return outsiders.stream().anyMatch(EtcdMember::healthy);
    }

    /** How many members vote, as far as that is known. */
    public int size() {
        return voters > 0 ? voters : members.size();
    }

    /** Whether the check says nothing about a majority: no member gave its status, or all that did have a leader and were only too slow. */
    public boolean isUnknown() {
        List<EtcdMember> answering =
                members.stream().filter(member -> member.status().isPresent()).toList();
        if (answering.isEmpty()) {
            return members.stream().filter(EtcdMember::isUnknown).count() >= majority();
        }
        return answering.size() >= majority()
                && answering.stream()
                        .allMatch(member -> member.status().orElseThrow().leader() != 0
                                && member.problem().filter(TimeLimit::isTimeout).isPresent());
    }

    /** How many members take part that vote. */
    public int running() {
        return (int) members.stream()
                .filter(member -> member.healthy()
                        && !member.status().map(MemberStatus::learner).orElse(false))
                .count();
    }

    /** How many more members may fail until etcd has no majority. */
    public int mayFail() {
        return Math.max(0, running() - majority());
    }

    /** How many members are a majority. */
    public int majority() {
        return size() / 2 + 1;
    }

    /** How many log entries a member has to apply until it is where the others are. */
    public long lag(MemberStatus member) {
        long newest = members.stream()
                .flatMap(other -> other.status().stream())
                .mapToLong(MemberStatus::raftIndex)
                .max()
                .orElse(0);
        return Math.max(0, newest - member.raftAppliedIndex());
    }
}
