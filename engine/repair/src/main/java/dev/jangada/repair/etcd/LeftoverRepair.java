package dev.jangada.repair.etcd;

import dev.jangada.backup.status.EtcdStatus;
import dev.jangada.backup.status.HostStatus;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.Member;
import dev.jangada.etcd.client.MemberChanges;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.StepKind.Scope;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.MemberConnection;
import dev.jangada.recovery.proof.Quorum;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Detector;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.diagnosis.Remedy;
import dev.jangada.repair.procedure.Repair;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairStepType;
import dev.jangada.repair.procedure.StepContext;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the members that a failed join has left in etcd's member list, and removes them. Only learners and members that have never started
 * are candidates, so no vote that was ever cast is removed.
 */
public final class LeftoverRepair implements Detector, Repair {

    /** The code of the cause for a member whose join may still succeed, and which nothing may remove unasked. */
    public static final String JOINING = "etcd-joining-member";

    static final String CODE = "etcd-leftover-member";

    /** etcd does not tell when a member was added, so the step waits as long as a join needs to start its etcd. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

    private static final RepairStepType REMOVE = RepairStepType.of(
                    "remove-leftover",
                    EtcdMessage.REMOVE_TITLE,
                    EtcdMessage.REMOVE,
                    Scope.WORKSTATION,
                    LeftoverRepair::remove)
            .irreversible(EtcdMessage.REMOVED)
            .reporting(LeftoverRepair::outcome);

    /**
     * The stored parameters of the step.
     *
     * @param member the member ID, in hexadecimal
     */
    record Parameters(String member) {}

    /** An entry of the member list that has not finished joining. */
    private record Candidate(Member entry, PeerPort.State port, boolean isLeftover) {}

    @Override
    public List<Cause> detect(Observation observation, Diagnosis earlier) {
        boolean hasQuorum = observation.hasQuorum();
        return reachableMember(observation).filter(host -> !earlier.explains(host.name(), Component.ETCD)).stream()
                .flatMap(host -> candidates(observation, host).stream()
                        .filter(candidate -> hasQuorum || !candidate.entry().learner())
                        .map(candidate -> cause(observation, host, candidate)))
                .toList();
    }

    /** The host that is asked: a healthy member, or the only member, which an added voter leaves without a quorum. */
    private static Optional<ObservedHost> reachableMember(Observation observation) {
        List<ObservedHost> installed = observation.members();
        if (observation.etcd().filter(EtcdStatus::isSplit).isPresent()) {
            return Optional.empty();
        }
        return observation.hasQuorum()
                ? Database.healthy(Store.MAIN, observation).stream()
                        .map(Database::host)
                        .findFirst()
                : installed.stream()
                        .filter(host -> installed.size() == 1 && host.isRunning(Component.ETCD))
                        .findFirst();
    }

    private static List<Candidate> candidates(Observation observation, ObservedHost observer) {
        List<Member> listed = observation.etcd().map(EtcdStatus::listed).orElse(List.of());
        List<Member> entries = listed.isEmpty() && !observation.hasQuorum()
                ? observation.get(new PeerMemberList(observer.name())).orElse(List.of())
                : listed;
        // A member that has started is missing too, so more than a join has failed.
        if (!observation.hasQuorum()
                && entries.stream().filter(entry -> !isUnfinished(entry)).count() != 1) {
            return List.of();
        }
        return entries.stream()
                .filter(entry -> isUnfinished(entry) && !entry.peerUrls().isEmpty())
                .flatMap(entry -> observation
                        .get(new PeerPort(observer.name(), entry.peerUrls().getFirst()))
                        .stream()
                        // A host that has etcd installed for this entry is rejoined by a recovery.
                        .filter(port -> port == PeerPort.State.OPEN || !isInstalled(observation, entry))
                        .map(port -> new Candidate(entry, port, isLeftover(observation, entry, port))))
                .toList();
    }

    private static boolean isUnfinished(Member entry) {
        return entry.learner() || entry.name().isEmpty();
    }

    private static boolean isInstalled(Observation observation, Member entry) {
        return observation.hosts().stream()
                .flatMap(host -> host.etcd().stream())
                .anyMatch(etcd -> !Collections.disjoint(etcd.peerUrls(), entry.peerUrls()));
    }

    /** A silent address is a host that is down if its member has run, or if the settings list it. Otherwise it may never have existed. */
    private static boolean isLeftover(Observation observation, Member entry, PeerPort.State port) {
        String address =
                Endpoint.of(entry.peerUrls().getFirst(), /* tls= */ true).host();
        return switch (port) {
            case OPEN -> false;
            case REFUSED -> true;
            case SILENT ->
                entry.name().isEmpty()
                        && observation.unobserved().stream()
                                .map(HostStatus::host)
                                .noneMatch(host ->
                                        address.equals(HostConnections.address(host)) || address.equals(host.name()));
        };
    }

    private static Cause cause(Observation observation, ObservedHost observer, Candidate candidate) {
        Member entry = candidate.entry();
        String url = entry.peerUrls().getFirst();
        Cause cause;
        if (!candidate.isLeftover()) {
            EtcdMessage advice = candidate.port() == PeerPort.State.OPEN
                    ? EtcdMessage.JOINING_REMEDY
                    : EtcdMessage.JOINING_DOWN_REMEDY;
            cause = Cause.of(JOINING, List.of(), EtcdMessage.JOINING.of(url), new Remedy.Manual(advice.of()));
        } else if (observation.hasQuorum()) {
            cause = Cause.of(
                    CODE,
                    List.of(),
                    EtcdMessage.LEFTOVER.of(url, entry.learner() ? 1 : 0),
                    new Remedy.Repair(CODE, EtcdMessage.LEFTOVER_REMEDY.of()));
        } else {
            // Only a quorum can change the member list, so the data is written again with a list of one.
            cause = Cause.of(
                    CODE,
                    List.of(),
                    EtcdMessage.LEFTOVER_QUORUM.of(url),
                    new Remedy.Recovery(EtcdMessage.LEFTOVER_QUORUM_REMEDY.of(observer.name())));
        }
        if (!observation.hasQuorum()) {
            cause = cause.stopping(observation.hosts(), Component.values());
        }
        EtcdMessage port = switch (candidate.port()) {
            case OPEN -> EtcdMessage.PORT_OPEN;
            case REFUSED -> EtcdMessage.PORT_REFUSED;
            case SILENT -> EtcdMessage.PORT_SILENT;
        };
        return cause.withEvidence(List.of(
                        EtcdMessage.ENTRY.of(
                                entry.hexId(),
                                entry.learner() ? 1 : 0,
                                entry.name().isEmpty() ? 0 : 1),
                        port.of(observer.name(), url)))
                .replacing(entry.name().isEmpty() ? "etcd-member-not-started" : "etcd-member-down");
    }

    @Override
    public String code() {
        return CODE;
    }

    @Override
    public List<RepairStepType> steps() {
        return List.of(REMOVE);
    }

    @Override
    public void plan(List<Cause> causes, Observation observation, RepairDraft draft) {
        ObservedHost observer = reachableMember(observation).orElseThrow();
        candidates(observation, observer).stream()
                .filter(Candidate::isLeftover)
                .map(Candidate::entry)
                .forEach(entry -> draft.add(
                        REMOVE,
                        List.of(observer.name()),
                        new Parameters(entry.hexId()),
                        entry.hexId(),
                        entry.peerUrls().getFirst(),
                        Long.toString(GRACE_PERIOD.toSeconds())));
    }

    /** Removes the entry, unless it shows a sign of life within the grace period. */
    private static void remove(StepContext context) {
        String id = context.parameters(Parameters.class).member();
        try (MemberConnection member = context.etcd()) {
            Quorum.await(member, context.waiting());
            Supplier<Optional<Member>> unfinished = () -> member.client().members().stream()
                    .filter(entry -> entry.hexId().equals(id) && isUnfinished(entry))
                    .findFirst();
            Supplier<Optional<Member>> dead = () -> unfinished
                    .get()
                    .filter(entry ->
                            new PeerPort(context.host(), entry.peerUrls().getFirst()).from(context.root())
                                    != PeerPort.State.OPEN);
            boolean isAliveOrGone = context.waiting()
                    .until(
                            EtcdMessage.WAIT_JOIN.of(id),
                            GRACE_PERIOD,
                            () -> dead.get().isEmpty() ? Optional.of(true) : Optional.empty(),
                            _ -> false);
            if (!isAliveOrGone) {
                dead.get().ifPresent(entry -> new MemberChanges(member.client(), member.endpoint()).remove(entry.id()));
            }
            boolean isListed = member.client().members().stream()
                    .anyMatch(entry -> entry.hexId().equals(id));
            context.save(context.step().code() + ".listed", Boolean.toString(isListed));
        }
    }

    private static List<LocalizedMessage> outcome(StepContext context) {
        return context.load(context.step().code() + ".listed").stream()
                .map(isListed -> (Boolean.parseBoolean(isListed)
                                ? EtcdMessage.LEFTOVER_KEPT
                                : EtcdMessage.LEFTOVER_REMOVED)
                        .of(context.parameters(Parameters.class).member()))
                .toList();
    }
}
