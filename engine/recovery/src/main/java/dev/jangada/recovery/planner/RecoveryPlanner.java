package dev.jangada.recovery.planner;

import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.recovery.plan.PlanMessage;
import dev.jangada.recovery.plan.PlanWarning;
import dev.jangada.recovery.plan.PlannedMember;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.plan.StaleMember;
import dev.jangada.recovery.source.ChosenSource;
import dev.jangada.recovery.step.StepHosts;
import dev.jangada.recovery.step.StepType;
import dev.jangada.recovery.survey.HostRuntime.EventsMember;
import dev.jangada.recovery.survey.HostSurvey;
import dev.jangada.recovery.survey.Survey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the plan of a recovery from a survey and the user's choices, without contacting any host. */
public final class RecoveryPlanner {

    /** Measured with three hosts: stopping, starting and the first leases, without the time for the data. */
    private static final long MIN_OUTAGE_SECONDS = 20;

    private static final long BYTES_PER_SECOND = 20L << 20;

    private final Survey survey;
    private final Choices choices;
    private final String id;
    private final String token;
    private final Diagnosis diagnosis;
    private final PlanNotes notes = new PlanNotes();
    private final HostChecks hostChecks;
    private final DataChecks dataChecks;
    private final MemberListChecks memberList;

    /** The hosts that take part. */
    private final List<HostSurvey> present;

    private RecoveryPlanner(Survey survey, Choices choices, String id, String token) {
        this.survey = survey;
        this.choices = choices;
        this.id = id;
        this.token = token;
        this.diagnosis = new Diagnosis(survey, choices);
        this.hostChecks = new HostChecks(survey, choices, notes);
        this.dataChecks = new DataChecks(diagnosis, survey.hashes(), choices, notes);
        this.memberList = new MemberListChecks(survey, choices, notes);
        this.present = survey.hosts().stream()
                .filter(host -> host.problem().isEmpty() && !choices.gone().contains(host.name()))
                .toList();
    }

    /**
     * Makes a plan.
     *
     * @param id the ID of the recovery
     * @param token a new cluster token
     * @return the plan, which may have obstacles
     */
    public static RecoveryPlan plan(Survey survey, Choices choices, String id, String token) {
        return new RecoveryPlanner(survey, choices, id, token).plan();
    }

    private RecoveryPlan plan() {
        survey.hosts().forEach(hostChecks::checkAccess);
        return diagnosis.hasQuorum() && !choices.namesData()
                ? repairRunningCluster(diagnosis.reference().orElseThrow())
                : createNewCluster(diagnosis.hasQuorum() ? RecoveryCase.WRONG_DATA : diagnosis.caseWithoutQuorum());
    }

    /** The plan in which lost members join the running cluster again, without their old data. */
    private RecoveryPlan repairRunningCluster(HostSurvey reference) {
        List<HostSurvey> lost = diagnosis.members().stream()
                .filter(host -> choices.joining()
                        .map(host.name()::equals)
                        .orElseGet(() -> diagnosis.isOutvoted(host)
                                || (!diagnosis.serving().contains(host)
                                        && !diagnosis.unanswered().contains(host))))
                .toList();
        List<HostSurvey> staying = diagnosis.serving().stream()
                .filter(host -> !lost.contains(host))
                .toList();
        List<StaleMember> stale = memberList.staleMembers(reference, lost);
        List<HostSurvey> events = lostEventsCluster();
        boolean disarms = dataChecks.checkCorruptAlarm(staying);
        boolean hasWork = !lost.isEmpty() || !stale.isEmpty() || !events.isEmpty() || disarms;
        boolean isComplete = survey.hosts().stream()
                .filter(host -> host.is(HostRole.ETCD) && !choices.gone().contains(host.name()))
                .allMatch(diagnosis.serving()::contains);
        RecoveryCase type = isComplete && !hasWork ? RecoveryCase.HEALTHY : RecoveryCase.MEMBER_LOST;

        // A host that was lost during a recovery still has that lock when it comes back.
        checkLocks(present.stream()
                .filter(host -> !lost.contains(host)
                        || host.lock().filter(lock -> lock.isJoining()).isPresent())
                .toList());
        checkHosts(lost, type);
        if (!lost.isEmpty() && choices.joining().isEmpty() && diagnosis.isMinority(reference)) {
            notes.obstacle(
                    PlanMessage.MINORITY_CLUSTER,
                    PlanNotes.names(staying),
                    DataChecks.describe(reference.data()),
                    PlanNotes.names(lost),
                    lost.getFirst().name());
        }
        choices.joining().ifPresent(name -> checkRejoin(name, reference, staying));
        if (!hasWork && !diagnosis.unsurveyed().isEmpty()) {
            notes.obstacle(PlanMessage.MAJORITY_UP);
        }
        dataChecks.checkSameData(staying);
        List<String> superseded = dataChecks.checkReplaced(lost, reference, /* rejoins= */ true);
        lost.forEach(host -> {
            hostChecks.checkSpace(host, size(reference));
            hostChecks.checkSettings(host);
        });
        List<HostSurvey> locked =
                Stream.concat(lost.stream(), events.stream()).distinct().toList();
        StepHosts hosts = stepHosts(locked.isEmpty() ? List.of(reference) : locked, lost, lost, events);
        return plan(
                type,
                Optional.empty(),
                Stream.concat(staying.stream(), lost.stream()).toList(),
                hasWork ? StepType.rejoin(hosts, !stale.isEmpty(), disarms) : List.of(),
                Duration.ZERO,
                stale,
                events,
                superseded);
    }

    private void checkRejoin(String name, HostSurvey reference, List<HostSurvey> staying) {
        if (present.stream().anyMatch(host -> host.name().equals(name) && !host.is(HostRole.ETCD))) {
            notes.obstacle(PlanMessage.NO_ETCD_ROLE, name);
        }
        if (staying.size() < diagnosis.serving().size()
                && staying.size() * 2
                        <= reference.data().content().orElseThrow().voters().size()) {
            notes.obstacle(PlanMessage.NEEDED_FOR_QUORUM, name, reference.name());
        }
    }

    /** The plan in which all members get new data directories, written from one host's data, a backup or a file. */
    private RecoveryPlan createNewCluster(RecoveryCase type) {
        List<HostSurvey> members = diagnosis.members();
        checkLocks(present);
        checkHosts(present, type);
        if (choices.joining().isPresent()) {
            notes.obstacle(PlanMessage.NO_OTHERS, choices.joining().get());
            return plan(type, Optional.empty(), members, List.of(), Duration.ZERO, List.of(), List.of(), List.of());
        }
        Optional<ChosenSource> source = choices.source();
        Optional<HostSurvey> survivor = survivor(type);
        List<String> superseded = source.map(dataChecks::checkReplaced)
                .or(() -> survivor.map(host -> dataChecks.checkReplaced(members, host, /* rejoins= */ false)))
                .orElse(List.of());
        survivor.ifPresent(memberList::checkAllAreListed);
        dataChecks.checkVersion(survivor);
        // Stopping it would destroy the data, unless a snapshot of it is the source.
        survivor.filter(host -> size(host) == 0)
                .filter(_ -> source.filter(chosen -> chosen.taken().isEmpty()).isEmpty())
                .ifPresent(host -> notes.obstacle(PlanMessage.ONLY_IN_MEMORY, host.name()));
        long copy = survivor.map(RecoveryPlanner::size).orElse(0L);
        long size = source.map(ChosenSource::size).orElse(copy);
        boolean hasData = survivor.isPresent() || source.isPresent();
        if (hasData) {
            members.forEach(host -> hostChecks.checkSpace(host, size));
            hostChecks.checkLocalSpace(size * (members.size() + 1) + (source.isPresent() ? copy : 0));
        }
        hostChecks.checkPki(planned(members));
        boolean hasSteps = hasData && type != RecoveryCase.UNKNOWN && !members.isEmpty();
        if (members.isEmpty() && notes.obstacles().isEmpty()) {
            notes.obstacle(PlanMessage.ALL_GONE);
        }
        StepHosts hosts = stepHosts(present, present, members, present);
        return plan(
                type,
                survivor.filter(_ -> hasSteps),
                members,
                hasSteps
                        ? StepType.newCluster(
                                hosts,
                                survivor.map(HostSurvey::name),
                                survey.pki().different())
                        : List.of(),
                Duration.ofSeconds(MIN_OUTAGE_SECONDS + size * members.size() / BYTES_PER_SECOND),
                List.of(),
                present,
                superseded);
    }

    private RecoveryPlan plan(
            RecoveryCase type,
            Optional<HostSurvey> survivor,
            List<HostSurvey> members,
            List<PlannedStep> steps,
            Duration outage,
            List<StaleMember> stale,
            List<HostSurvey> events,
            List<String> superseded) {
        long seenRevision = Stream.concat(
                        diagnosis.members().stream().map(host -> host.data().highestRevision()),
                        choices.source().stream().map(ChosenSource::newestRevision))
                .reduce(0L, Math::max);
        return new RecoveryPlan(
                id,
                type,
                survivor.map(HostSurvey::name),
                choices.source().map(ChosenSource::name),
                token,
                seenRevision,
                choices.gone().stream().sorted().toList(),
                survey.pki().moved(),
                planned(members),
                steps,
                notes.obstacles(),
                notes.warnings(),
                outage,
                stale,
                eventsMembers(events),
                superseded,
                PlanTarget.UNKNOWN,
                List.of());
    }

    private void checkLocks(List<HostSurvey> hosts) {
        hosts.stream()
                .filter(host -> host.lock().isPresent())
                .collect(Collectors.groupingBy(
                        host -> host.lock().orElseThrow().holder(), TreeMap::new, Collectors.toList()))
                .forEach((holder, locked) -> notes.unfinishedRecovery(locked, holder));
    }

    /** Runs the checks that every plan needs. */
    private void checkHosts(List<HostSurvey> restarted, RecoveryCase type) {
        for (HostSurvey host : present) {
            hostChecks.checkExpiry(host, restarted.contains(host));
            hostChecks.checkRuntime(host, restarted.contains(host));
        }
        if (type != RecoveryCase.HEALTHY) {
            hostChecks.checkPeerCertificates(diagnosis.members());
        }
        dataChecks.checkMembers();
    }

    /** The host whose data is used, or only copied if the user has named a backup or file. */
    private Optional<HostSurvey> survivor(RecoveryCase type) {
        if (choices.host().isPresent()) {
            Optional<HostSurvey> chosen = diagnosis.members().stream()
                    .filter(host -> host.name().equals(choices.host().get())
                            && host.data().isUsable())
                    .findFirst();
            if (chosen.isEmpty()) {
                notes.obstacle(PlanMessage.NO_DATA_ON_HOST, choices.host().get());
            }
            return chosen;
        }
        if (choices.source().isEmpty() && type == RecoveryCase.ALL_LOST) {
            notes.obstacle(PlanMessage.NO_DATA);
            present.stream()
                    .filter(host -> !host.runtime().localBackups().isEmpty())
                    .forEach(host -> notes.warning(
                            PlanWarning.LOCAL_BACKUPS,
                            host.name(),
                            String.join(", ", host.runtime().localBackups())));
        } else if (choices.source().isEmpty() && type == RecoveryCase.QUORUM_LOST) {
            dataChecks.checkMajorityIsLost(diagnosis.reference().orElseThrow());
        }
        return diagnosis.reference();
    }

    /** The hosts of the separate etcd cluster for events if that has no quorum, without which no API server stays up. */
    private List<HostSurvey> lostEventsCluster() {
        List<HostSurvey> hosts = present.stream()
                .filter(host -> host.runtime().events().isPresent())
                .toList();
        List<HostSurvey> down = hosts.stream()
                .filter(host ->
                        host.runtime().events().filter(EventsMember::isHealthy).isEmpty())
                .toList();
        if (!down.isEmpty()) {
            notes.warning(
                    down.equals(hosts) ? PlanWarning.EVENTS_LOST : PlanWarning.EVENTS_MEMBER_DOWN,
                    PlanNotes.names(down));
        }
        return down.equals(hosts) ? hosts : List.of();
    }

    private static List<PlannedMember> eventsMembers(List<HostSurvey> hosts) {
        return hosts.stream()
                .flatMap(host -> host.runtime().events().stream()
                        .map(events -> PlannedMember.of(host.name(), events.installation())))
                .toList();
    }

    private static List<PlannedMember> planned(List<HostSurvey> members) {
        return members.stream()
                .map(host -> PlannedMember.of(
                        host.name(), host.member().orElseThrow().installation()))
                .toList();
    }

    private static long size(HostSurvey host) {
        return host.member().orElseThrow().space().database();
    }

    private StepHosts stepHosts(
            List<HostSurvey> locked, List<HostSurvey> restarted, List<HostSurvey> members, List<HostSurvey> events) {
        return new StepHosts(
                locked.stream().map(HostSurvey::name).toList(),
                restarted.stream()
                        .filter(RecoveryPlanner::needsKubeletStopped)
                        .map(HostSurvey::name)
                        .toList(),
                members.stream().map(HostSurvey::name).toList(),
                !eventsMembers(events).isEmpty(),
                present.stream().anyMatch(host -> host.is(HostRole.CONTROL_PLANE)));
    }

    private static boolean needsKubeletStopped(HostSurvey host) {
        return host.is(HostRole.CONTROL_PLANE)
                || host.member()
                        .filter(member -> member.installation().isStaticPod())
                        .isPresent();
    }
}
