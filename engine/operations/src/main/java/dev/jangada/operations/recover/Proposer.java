package dev.jangada.operations.recover;

import dev.jangada.etcd.storage.restore.NewCluster;
import dev.jangada.files.PrivateFiles;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.pki.ClusterPki;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.setup.workstation.AwaitedCluster;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.planner.Choices;
import dev.jangada.recovery.planner.MemberSummary;
import dev.jangada.recovery.planner.RecoveryPlanner;
import dev.jangada.recovery.source.ChosenSource;
import dev.jangada.recovery.survey.KnownHost;
import dev.jangada.recovery.survey.LocalSpace;
import dev.jangada.recovery.survey.Survey;
import dev.jangada.repair.Repairs;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.Remedy;
import dev.jangada.repair.etcd.LeftoverRepair;
import dev.jangada.repair.hostfiles.BrokenFiles;
import dev.jangada.repair.procedure.RepairAccess;
import dev.jangada.repair.procedure.RepairPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Chooses between a repair and a recovery, and plans it. Nothing is changed on the hosts. */
final class Proposer {
    /** The survey reads the facts of the hosts again if the diagnosis is older, for example because a passphrase was asked for. */
    private static final Duration MAX_FACTS_AGE = Duration.ofSeconds(30);

    private final Cluster cluster;
    private final RecoveryHosts connected;
    private final HostConnections hosts;
    private final RecoverySources sources;
    private final RepairAccess access;

    Proposer(Cluster cluster, RecoveryHosts connected, RecoverySources sources, RepairAccess access) {
        this.cluster = cluster;
        this.connected = connected;
        this.hosts = connected.connections();
        this.sources = sources;
        this.access = access;
    }

    /** Diagnoses the cluster, and plans the least invasive way to make it work. */
    Proposal propose(RecoverRequest request, String id, PlanningListener listener) {
        connected.requireKnownOrWorkers(request.gone());
        // What an unfinished procedure has stopped is no cause, and the plan of a recovery names that procedure.
        if (!connected.locks().isEmpty()) {
            return new Proposal(Optional.empty(), Optional.empty(), Optional.of(planRecovery(request, id, listener)));
        }
        if (request.from().isEmpty() && request.rejoin().isEmpty()) {
            return propose(access.diagnose(), request, id, listener);
        }
        // The user has chosen the recovery, but should know of causes that it does not remove.
        Diagnosis found = access.diagnose();
        List<Cause> others = found.causes().stream()
                .filter(cause -> !(cause.remedy() instanceof Remedy.Recovery))
                // New hosts have not lost their files, and the plan says how to install them.
                .filter(cause -> !cause.code().equals(BrokenFiles.RESET) || !AwaitedCluster.isAwaited(cluster))
                .toList();
        var diagnosis = new Diagnosis(found.observation(), others);
        listener.diagnosed(diagnosis);
        RecoveryPlan recovery =
                Repairs.precede(plan(request, id, listener, Optional.of(found.observation())), diagnosis);
        return new Proposal(Optional.of(diagnosis), Optional.empty(), Optional.of(recovery));
    }

    /** The same, with a diagnosis that was just made. */
    Proposal propose(Diagnosis diagnosis, RecoverRequest request, String id, PlanningListener listener) {
        listener.diagnosed(diagnosis);
        RepairPlan repair = Repairs.plan(id, diagnosis, access);
        // Lost hosts may be the obstacle, and only a recovery can do without them.
        boolean hasLostHosts = !request.gone().isEmpty();
        if (repair.isExecutable() || (!repair.obstacles().isEmpty() && !hasLostHosts)) {
            return new Proposal(Optional.of(diagnosis), Optional.of(repair), Optional.empty());
        }
        List<Cause> causes = diagnosis.causes();
        Optional<Observation> seen = Optional.of(diagnosis.observation());
        Optional<RecoveryPlan> recovery;
        if (hasLostHosts || causes.stream().anyMatch(cause -> cause.remedy() instanceof Remedy.Recovery)) {
            recovery = Optional.of(Repairs.precede(plan(request, id, listener, seen), diagnosis));
        } else if (causes.stream().anyMatch(Cause::isOutage)
                || (diagnosis.has(Cause.NO_RESPONSE) && hosts.reachable().isEmpty())) {
            recovery = Optional.empty();
        } else {
            RecoveryPlan plan = plan(request, id, listener, seen);
            // A recovery would remove the learner of a join that is still in progress.
            recovery =
                    plan.isExecutable() && diagnosis.has(LeftoverRepair.JOINING) ? Optional.empty() : Optional.of(plan);
        }
        return new Proposal(Optional.of(diagnosis), Optional.empty(), recovery);
    }

    /** Surveys the hosts, and plans a recovery without a diagnosis. */
    RecoveryPlan planRecovery(RecoverRequest request, String id, PlanningListener listener) {
        return plan(request, id, listener, Optional.empty());
    }

    /** @param seen what the diagnosis has read, if there was one */
    private RecoveryPlan plan(
            RecoverRequest request, String id, PlanningListener listener, Optional<Observation> seen) {
        connected.requireKnownOrWorkers(request.gone());
        request.fromHost().or(request::rejoin).ifPresent(connected::requireKnown);
        Optional<ChosenSource> source = request.fromSnapshot().map(sources.snapshots()::find);
        source.ifPresent(listener::found);
        ClusterPki pki = source.map(chosen -> sources.pki(chosen.name())).orElse(ClusterPki.NONE);
        var gone = new HashSet<>(request.gone());
        // For a rejoin, other hosts may be unreachable as long as a majority is up.
        request.rejoin()
                .ifPresent(joining -> hosts.all().stream()
                        .map(Host::name)
                        .filter(other ->
                                !other.equals(joining) && hosts.problem(other).isPresent())
                        .forEach(gone::add));
        var choices =
                new Choices(request.fromHost(), source, gone, request.rejoin(), request.allowsUnsupportedVersion());

        Path work = createFolder(cluster.workFolder());
        LocalSpace space = LocalSpace.of(createFolder(cluster.stateFolder()));
        Map<String, KnownHost> known = seen.map(this::recentFacts).orElse(Map.of());
        Survey survey = Survey.of(
                hosts, known, work, cluster.settings().cluster().etcd().compareHashes(), listener);
        listener.surveyed(MemberSummary.of(survey));
        RecoveryPlan plan =
                RecoveryPlanner.plan(survey.with(space).with(hosts, pki), choices, id, NewCluster.newToken());
        if (!plan.isExecutable()
                && source.isPresent()
                && AwaitedCluster.isAwaited(cluster)
                && survey.hosts().stream().allMatch(host -> host.member().isEmpty())) {
            String setup = cluster.hints().command("jangada", "setup");
            plan = plan.with(
                    plan.steps(), List.of(LocalizedMessage.of(RecoveryMessage.INSTALL_FIRST, setup)), List.of());
        }
        RecoveryPlan compared = sources.snapshots().withComparison(plan, hosts);
        RecoveryPlan whole = sources.withVolumes(compared, hosts, request);
        return source.map(chosen -> new MovedApplications(cluster).check(whole, chosen, request.isForced()))
                .orElse(whole);
    }

    /** The facts that a diagnosis has read, unless they are too old. */
    private Map<String, KnownHost> recentFacts(Observation seen) {
        return seen.now().plus(MAX_FACTS_AGE).isAfter(cluster.clock().instant()) ? seen.knownHosts() : Map.of();
    }

    private static Path createFolder(Path folder) {
        try {
            return PrivateFiles.createDirectories(folder);
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(folder, e);
        }
    }
}
