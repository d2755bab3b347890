package dev.jangada.backup.status;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.format.BackedUpServer;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.ClusterChange;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.schedule.Headroom.Certificate;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.verify.ArchivedPacks;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Turns the results of the probes into findings. */
final class StatusEvaluator {

    private static final Duration SEND_TIMEOUT = Duration.ofMinutes(10);

    /** An operation that was started earlier is unlikely to be running. */
    private static final Duration MAX_OPERATION_TIME = Duration.ofDays(1);

    private static final Set<FindingType> HEALABLE = Set.of(
            FindingType.DAMAGE_FOUND,
            FindingType.SNAPSHOTS_DAMAGED,
            FindingType.SNAPSHOTS_VANISHED,
            FindingType.VERIFICATION_FAILED,
            FindingType.BACKUP_UNREADABLE,
            FindingType.VOLUMES_DAMAGED);

    private final StatusRequest order;
    private final Instant now;
    private final List<StatusFinding> findings = new ArrayList<>();

    /** What was rewritten on purpose, or stayed behind in a move, is not damage. */
    private boolean isLossExplained;

    StatusEvaluator(StatusRequest order, Instant now) {
        this.order = order;
        this.now = now;
    }

    List<StatusFinding> worstFirst() {
        return findings.stream()
                .sorted(Comparator.comparing(StatusFinding::severity)
                        .thenComparing(StatusFinding::isIncident)
                        .reversed())
                .toList();
    }

    private void add(FindingType type, Object... arguments) {
        findings.add(StatusFinding.of(type, arguments));
    }

    private void add(NextStep step, FindingType type, Object... arguments) {
        findings.add(StatusFinding.of(type, arguments).with(step));
    }

    /** Reports an unfinished recovery. Call it first: it explains the findings about what it has stopped. */
    void recovery(StatusProbes.RecoveryProbe probe) {
        probe.unfinished()
                .ifPresent(recovery -> add(
                        new NextStep.OpenRecovery(),
                        recovery.isInterrupted() ? FindingType.RECOVERY_INTERRUPTED : FindingType.RECOVERY_UNFINISHED,
                        recovery.id(),
                        recovery.runBy()));
        probe.unknown().ifPresent(why -> add(FindingType.RECOVERY_UNKNOWN, TimeLimit.withAdvice(why)));
    }

    /**
     * Reports the interrupted restores into this cluster, and the moves from it. Each lasts until it is resumed, undone or removed.
     *
     * @param uid the UID of the cluster, if known
     * @param server the address of its API server, if known
     */
    void restores(Supplier<List<Interrupted>> restores, Optional<String> uid, Optional<String> server) {
        try {
            for (Interrupted work : restores.get()) {
                switch (work) {
                    case InterruptedRestore restore -> restore(restore, uid, server);
                    case InterruptedMove(String namespaces, Instant stopped) ->
                        add(
                                FindingType.MOVE_INTERRUPTED,
                                namespaces,
                                seconds(stopped),
                                order.next().line("jangada", "move", "-n", namespaces, "--switch"),
                                order.next().line("jangada", "move", "-n", namespaces, "--back"));
                }
            }
        } catch (Problem unreadable) {
            add(FindingType.RESTORES_UNKNOWN, unreadable);
        }
    }

    private void restore(InterruptedRestore restore, Optional<String> uid, Optional<String> server) {
        boolean isThisCluster = uid.isEmpty() || restore.clusterUid().isEmpty()
                ? server.filter(restore.server()::equals).isPresent()
                : uid.get().equals(restore.clusterUid());
        if (isThisCluster) {
            add(
                    new NextStep.OpenRestore(restore.id()),
                    FindingType.RESTORE_INTERRUPTED,
                    restore.id(),
                    restore.source(),
                    seconds(restore.began()),
                    order.next().line("jangada", "restore", "resume", restore.id()),
                    order.next().line("jangada", "restore", "remove", restore.id(), "--force"),
                    order.next().line("jangada", "restore", "undo", restore.id()));
        }
    }

    void missing(MissingObjects missing) {
        findings.addAll(MissingObjectsFindings.of(missing, order.next()));
    }

    /** Reports the API server. What runs on the hosts says whether one that is late is down, and etcd whether the data is affected. */
    void api(ApiStatus api, Optional<EtcdStatus> etcd, Optional<HostsStatus> hosts) {
        List<HostStatus> controlPlane = hosts.stream()
                .flatMap(known -> known.hosts().stream())
                .filter(host -> host.host().roles().contains(HostRole.CONTROL_PLANE))
                .toList();
        List<HostStatus> failing = controlPlane.stream()
                .filter(StatusEvaluator::hasFailingApiServer)
                .toList();
        boolean isDown = api.isKnown() || (api.isLate() && !failing.isEmpty() && failing.equals(controlPlane));
        api.down()
                .ifPresent(why -> add(
                        isDown ? FindingType.API_DOWN : api.isLate() ? FindingType.API_LATE : FindingType.API_UNKNOWN,
                        why));
        order.setup()
                .recoverFrom()
                .filter(_ -> api.down().isPresent())
                .ifPresent(source -> add(
                        FindingType.AWAITS_RECOVERY,
                        order.next().line("jangada", "setup"),
                        order.next().line("jangada", "recover", "run", "--from", source)));
        boolean isEtcdWell = etcd.filter(
                        known -> known.running() > 0 && known.outsiders().isEmpty())
                .isPresent();
        if (isDown && api.down().isPresent() && isEtcdWell && !failing.isEmpty()) {
            add(FindingType.API_DOWN_ETCD_UP, failing.getFirst().host().name());
        }
        api.replacedServer()
                .ifPresent(
                        down -> add(FindingType.API_REPLACED, down, api.server().orElse("")));
        nodes(api);
    }

    private static boolean hasFailingApiServer(HostStatus host) {
        return host.facts()
                .flatMap(facts -> facts.staticPods().pod(StaticPod.API_SERVER))
                .filter(pod -> pod.isDown() || pod.lastError().isPresent())
                .isPresent();
    }

    private void nodes(ApiStatus api) {
        api.nodesUnknown().ifPresent(why -> add(FindingType.NODES_UNKNOWN, why));
        int bad = api.notReady().size();
        if (bad == 0) {
            return;
        }
        String names = NameList.of(api.notReady());
        if (bad == api.nodes()) {
            add(FindingType.NO_NODE_READY, bad, names);
        } else {
            add(FindingType.NODES_NOT_READY, bad, api.nodes(), names);
        }
    }

    void etcdUnusable(Problem why) {
        add(EtcdClient.isKine(why) ? FindingType.ETCD_IS_KINE : FindingType.ETCD_MEMBER_DOWN, why);
    }

    /** etcd runs on hosts that are known, and could not be asked. If the user gives no rights for it, that is no fault of the cluster. */
    void etcdUnknown(Problem why) {
        findings.add(StatusFinding.of(FindingType.ETCD_UNKNOWN, TimeLimit.withAdvice(why))
                .noteIf(why.exitCode() == ExitCode.REFUSED));
    }

    void etcd(EtcdStatus etcd, List<HostStatus> hosts) {
        findings.addAll(EtcdFindings.of(etcd, hosts));
    }

    void eventsEtcd(EtcdStatus etcd) {
        findings.addAll(EtcdFindings.ofEvents(etcd));
    }

    void eventsEtcdUnknown(Problem why) {
        findings.add(
                StatusFinding.of(FindingType.EVENTS_ETCD, new Problem(ExitCode.DONE, StatusMessage.ETCD_UNKNOWN, why))
                        .noteIf(why.exitCode() == ExitCode.REFUSED));
    }

    void hosts(HostsStatus hosts, Optional<EtcdStatus> etcd) {
        etcd.ifPresent(known -> findings.addAll(MembershipFindings.of(known, hosts)));
        findings.addAll(HostFindings.of(hosts, now));
    }

    /** Reports a running cluster that is not the one in the newest backup, before a backup of it hides that. */
    void sameCluster(ApiStatus api, BackupStatus backups) {
        // Once it has a backup, that is the finding.
        if (isOtherCluster(api, backups)
                && !backups.listed().clusterChange().map(ClusterChange::uid).equals(api.clusterUid())) {
            Backup last = backups.listed().complete().orElseThrow();
            add(
                    new NextStep.OpenBackup(last),
                    FindingType.CLUSTER_NOT_IN_BACKUPS,
                    last.sourceName(),
                    seconds(last.time()),
                    next("create", "--new-cluster"));
        }
    }

    /** Reports the PVCs that have no backup because the settings say nothing about volumes. */
    void claims(List<String> leftOut, BackupStatus backups) {
        if (backups.unreadable().isPresent()) {
            return;
        }
        // Scheduled runs on another machine count as long as they go on.
        Optional<VolumeStatus> volumes = backups.volumes()
                .filter(status -> status.use() != VolumeStatus.Use.OFF
                        || status.attempted()
                                .filter(time ->
                                        !order.isTooOld(time, backups.time().now()))
                                .isPresent());
        List<String> names = leftOut.stream()
                .filter(name ->
                        volumes.filter(status -> status.accountsFor(name)).isEmpty())
                .toList();
        if (!names.isEmpty()) {
            add(
                    FindingType.VOLUMES_NOT_SET_UP,
                    names.size(),
                    NameList.of(names),
                    order.next().line("jangada", "setup"));
        }
    }

    static boolean isOtherCluster(ApiStatus api, BackupStatus backups) {
        return api.clusterUid().isPresent()
                && backups.listed().clusterUid().isPresent()
                && !api.clusterUid().equals(backups.listed().clusterUid());
    }

    void certificate(Certificate certificate) {
        Instant ends = certificate.ends();
        CertificateExpiry.judge(ends, now).ifPresent(type -> {
            if (type == FindingType.CERTIFICATE_ENDED) {
                add(type, certificate.name(), seconds(ends));
            } else {
                add(
                        type,
                        certificate.name(),
                        seconds(ends),
                        Duration.between(now, ends).toDays());
            }
        });
    }

    void backups(BackupStatus backups) {
        if (backups.unreadable().isPresent()) {
            add(
                    backups.isLate() ? FindingType.REPOSITORY_UNKNOWN : FindingType.REPOSITORY_UNREADABLE,
                    TimeLimit.withAdvice(backups.unreadable().get()));
            return;
        }
        if (!backups.damaged().isEmpty()) {
            add(
                    FindingType.SNAPSHOTS_DAMAGED,
                    backups.damaged().size(),
                    backups.damaged().getFirst().brief());
        }
        backups.vanished().problem(order.next()::line).ifPresent(loss -> add(FindingType.SNAPSHOTS_VANISHED, loss));
        isLossExplained = backups.vanished().isAfterMove()
                || (backups.vanished().hasRewritten() && !backups.vanished().hasVanished());
        damaged(backups);
        clocks(backups);
        backups.listed()
                .beforeUpgrade()
                .ifPresent(
                        last -> add(FindingType.UPGRADE_STEPS, last.snapshot().program(), seconds(last.time())));
        backups.restores().uses().stream()
                .filter(use -> use.since().plus(MAX_OPERATION_TIME).isBefore(now))
                .forEach(this::abandoned);
        backups.locks().ifPresent(locks -> findings.addAll(locks.findings(order.next())));
        // If the check of the volumes has found it, that has a finding already.
        backups.openDamage()
                .filter(_ -> backups.volumes().filter(VolumeStatus::isDamaged).isEmpty())
                .ifPresent(damage -> add(
                        ArchivedPacks.isAbout(damage) ? FindingType.DATA_ARCHIVED : FindingType.DAMAGE_FOUND, damage));
        backups.holds().stream().filter(Hold::needsAttention).forEach(hold -> hold(hold, backups));
        backups.layers().manifest().stream()
                .flatMap(manifest -> manifest.hostFiles().servers().stream())
                .filter(BackedUpServer::lacksToken)
                .forEach(server -> add(FindingType.SERVER_TOKEN, server.tokenFault()));

        backups.recorder().ifPresent(recorder -> findings.addAll(RecorderFindings.of(recorder, now, order.next())));
        if (backups.recorder().filter(recorder -> !recorder.isBehind(now)).isPresent()) {
            findings.addAll(backups.wal().findings(now, order.next()));
        }
        backups.volumes()
                .ifPresent(volumes -> findings.addAll(
                        VolumeFindings.of(volumes, backups.time().now(), order.next())));
        findings.addAll(DrillFindings.of(backups.drills(), backups.time().now(), order.next()));
        if (backups.recorderUnknown().isPresent()) {
            Problem why = backups.recorderUnknown().get();
            if (why.exitCode() == ExitCode.CORRUPT) {
                add(FindingType.CHANGES_LOG_DAMAGED, why);
            }
            add(FindingType.RECORDER_UNKNOWN, why);
        } else if (backups.layers().isRecorderExpected() && backups.recorder().isEmpty()) {
            add(FindingType.RECORDER_MISSING, order.next().line("jangada", "schedule", "remove", "--continuous"));
        }
        backups.listed()
                .clusterChange()
                .ifPresent(change -> add(
                        new NextStep.OpenBackup(change.lastBefore().getFirst()),
                        FindingType.CLUSTER_CHANGED,
                        change.problem()));
        if (backups.listed().complete().isEmpty()) {
            add(new NextStep.CreateBackup(), FindingType.NO_BACKUP, order.cluster(), next("create"));
            return;
        }
        Backup complete = backups.listed().complete().get();
        Instant present = backups.time().now();
        order.maxAge()
                .ifPresent(limit -> age(
                        complete,
                        limit,
                        FindingType.BACKUP_TOO_OLD,
                        present,
                        new NextStep.CreateBackup(),
                        next("create")));
        backups.listed()
                .newest()
                .filter(newest -> !newest.complete())
                .ifPresent(newest -> add(
                        new NextStep.OpenBackup(newest),
                        FindingType.NEWEST_INCOMPLETE,
                        seconds(newest.time()),
                        next("show", newest.id().brief())));
        backups.restores()
                .failedRehearsal()
                .ifPresent(entry -> add(
                        FindingType.REHEARSAL_FAILED,
                        seconds(entry.begun()),
                        auditReport(entry.begun(), order.next())));
        order.verifiedMaxAge().ifPresent(maxAge -> lastVerified(backups, complete, maxAge));
    }

    private void abandoned(SourceUse use) {
        String id = Id.parse(use.backup().id()).brief();
        add(FindingType.KEPT_FOR_OPERATION, id, use.operation().name(), seconds(use.since()), next("unpin", id));
    }

    private void lastVerified(BackupStatus backups, Backup complete, AgeLimit maxAge) {
        var step = new NextStep.OpenBackup(complete);
        String command = next("verify", "latest");
        Optional<Backup> verified = backups.verifications().verified();
        if (verified.isPresent()) {
            age(
                    verified.get(),
                    maxAge,
                    FindingType.VERIFIED_TOO_OLD,
                    backups.time().now(),
                    step,
                    command);
        } else {
            add(step, FindingType.NEVER_VERIFIED, order.cluster(), command);
        }
    }

    /** Call it after the other checks of the repository, whose damage a copy may heal. */
    void copies(CopyEvaluator copies) {
        findings.addAll(copies.findings());
        if (findings.stream()
                .map(StatusFinding::type)
                .filter(type -> type != FindingType.SNAPSHOTS_VANISHED || !isLossExplained)
                .anyMatch(HEALABLE::contains)) {
            copies.healing().ifPresent(findings::add);
        }
    }

    /** Another cluster has a finding of its own. */
    private void hold(Hold hold, BackupStatus backups) {
        if (hold.subject().equals(Hold.CLUSTER)) {
            return;
        }
        FindingType type = switch (hold.subject()) {
            case Hold.OBJECTS -> FindingType.OBJECTS_HELD;
            case Hold.ETCD -> FindingType.ETCD_HELD;
            case Hold.CLOCK -> FindingType.CLOCK_HELD;
            default -> hold.isVolume() ? FindingType.VOLUME_HELD : FindingType.HOST_FILES_HELD;
        };
        boolean isDamaged = !hold.isVolume()
                && hold.copy().stream()
                        .anyMatch(copy -> backups.verifications().failed().stream()
                                .anyMatch(backup -> backup.time().equals(copy.time())));
        // "latest" skips a partial backup, which is the one that has the cause.
        String newest =
                backups.listed().newest().map(backup -> backup.id().brief()).orElse(Backups.LATEST);
        add(
                type,
                isDamaged
                        ? hold.describeDamaged(order.next()::line, newest)
                        : hold.describe(order.next()::line, newest));
    }

    /** Reports wrong clocks, because they hide missing backups. */
    private void clocks(BackupStatus backups) {
        if (backups.time().isClockBehind()) {
            add(FindingType.CLOCK_BEHIND, seconds(now), seconds(backups.time().now()));
        }
        if (!backups.listed().misdated().isEmpty()) {
            Backup last = backups.listed().misdated().getLast();
            add(
                    FindingType.BACKUPS_MISDATED,
                    backups.listed().misdated().size(),
                    last.id().brief(),
                    seconds(last.time()),
                    next("forget", last.id().brief()));
        }
    }

    /** Notes that backups were not checked, because no repository is configured. */
    void noRepository() {
        add(FindingType.NO_REPOSITORY);
    }

    /** Reports the last scheduled run, on this machine or on another. Its failure lasts until a run succeeds or the schedule is removed. */
    void runs(StatusProbes.RunProbe runs, Optional<ReportedRun> reported) {
        runs.unreadable().ifPresent(why -> add(FindingType.RUNS_UNKNOWN, why));
        Optional<ReportedRun> elsewhere = reported.filter(
                run -> runs.last().stream().allMatch(own -> own.begun().isBefore(run.begun())));
        elsewhere.ifPresentOrElse(
                run -> run.failure().ifPresent(why -> add(FindingType.RUN_NOT_WELL, seconds(run.begun()), why)),
                () -> runs.last().ifPresent(this::run));
        elsewhere
                .map(ReportedRun::begun)
                .or(() -> runs.last().map(RunStatus::ended))
                .filter(time -> order.isTooOld(time, now))
                .ifPresent(time -> add(
                        FindingType.RUNS_STOPPED, seconds(time), order.next().line("jangada", "schedule", "remove")));
        // The backup of the volumes has its own findings.
        runs.ofVolumes()
                .ifPresent(run -> run.firstFailure()
                        .filter(step -> step.step() != Step.CREATE)
                        .flatMap(StepResult::failure)
                        .ifPresent(why -> add(FindingType.RUN_NOT_WELL, seconds(run.begun()), why.localized())));
    }

    /** Reports the Pods that a killed volume backup has left between their hooks. */
    void hooks(Optional<String> clusterUid) {
        try {
            List<String> pods = order.setup().pendingHooks().apply(clusterUid);
            if (!pods.isEmpty()) {
                add(
                        FindingType.POST_HOOK_PENDING,
                        NameList.of(pods),
                        order.next().line("jangada", "backup", "create"));
            }
        } catch (Problem unreadable) {
            add(FindingType.POST_HOOKS_UNKNOWN, unreadable);
        }
    }

    /** Reports a paused schedule, and a timer that stops at logout. */
    void timer() {
        order.setup()
                .pause()
                .get()
                .filter(pause -> pause.isActive(now))
                .ifPresent(pause -> add(
                        FindingType.SCHEDULE_PAUSED,
                        seconds(pause.until()),
                        order.next().line("jangada", "schedule", "resume")));
        order.setup().loginNeeded().ifPresent(user -> add(FindingType.TIMER_NEEDS_LOGIN, user));
    }

    /** Reports notifications that have had time to be sent, and were not. */
    void notifications() {
        order.setup()
                .oldestUnsent()
                .filter(time -> time.isBefore(now.minus(SEND_TIMEOUT)))
                .ifPresent(time -> add(
                        FindingType.NOTIFICATIONS_UNSENT,
                        seconds(time),
                        order.next().line("jangada", "notify", "test")));
    }

    /**
     * Reports if the backup of the last run is missing: it was deleted from the store, and only this machine
     * knows.
     */
    void lastMade(RunStatus run, BackupStatus backups) {
        Long seconds = run.lastBackup().get("asOf");
        boolean wasComplete = run.lastBackup().getOrDefault("gaps", 0L) == 0;
        if (seconds == null || !wasComplete || backups.unreadable().isPresent()) {
            return;
        }
        Instant made = Instant.ofEpochSecond(seconds);
        boolean isThere = backups.listed()
                        .complete()
                        .filter(newest -> !newest.time().isBefore(made))
                        .isPresent()
                // A backup that a fast clock has dated is there too, and has its own finding.
                || backups.listed().misdated().stream()
                        .anyMatch(backup -> !backup.time().isBefore(made));
        if (!isThere && !backups.time().isAhead(made)) {
            add(new NextStep.CreateBackup(), FindingType.LAST_MADE_MISSING, seconds(made));
        }
    }

    private void run(RunStatus run) {
        run.firstFailure()
                .flatMap(StepResult::failure)
                .ifPresent(why -> add(FindingType.RUN_NOT_WELL, seconds(run.begun()), why.localized()));
        run.steps().stream()
                .filter(_ -> !order.isTooOld(run.ended(), now))
                .flatMap(step -> step.warnings().stream())
                .forEach(warning -> add(FindingType.RUN_WARNED, seconds(run.begun()), warning.localized()));
    }

    private String next(String... words) {
        return order.next()
                .line(Stream.concat(Stream.of("jangada", "backup"), Stream.of(words))
                        .toArray(String[]::new));
    }

    /** Reports every damaged backup, however old: backups share data, so the damage may be in newer ones too. */
    private void damaged(BackupStatus backups) {
        VerificationStatus verifications = backups.verifications();
        List<Backup> failed = verifications.failed().reversed();
        if (failed.isEmpty()) {
            return;
        }
        Optional<Backup> suspect = verifications.usable().filter(_ -> !verifications.isUsableVerified());
        Problem advice = verifications
                .usable()
                .map(usable -> usable.id().brief())
                .map(id -> suspect.isPresent()
                        ? new Problem(ExitCode.DONE, StatusMessage.VERIFY_OTHER, id, next("verify", id))
                        : new Problem(ExitCode.DONE, StatusMessage.OTHER_IS_INTACT, id))
                .orElseGet(() -> new Problem(ExitCode.DONE, StatusMessage.NONE_IS_INTACT));
        add(
                new NextStep.OpenBackup(suspect.orElse(failed.getFirst())),
                FindingType.VERIFICATION_FAILED,
                failed.size(),
                NameList.of(failed.stream().map(backup -> backup.id().brief()).toList()),
                advice);
    }

    private void age(Backup backup, AgeLimit most, FindingType type, Instant present, NextStep step, String command) {
        Duration age = Duration.between(backup.time(), present);
        if (most.isExceeded(backup.time(), present)) {
            add(step, type, seconds(backup.time()), most.of(backup.time()).toHours(), age.toHours(), command);
        }
    }

    /** The command that prints the audit records of the month with some time. */
    static String auditReport(Instant time, StatusRequest.NextCommand next) {
        YearMonth month = YearMonth.from(time.atZone(ZoneId.systemDefault()));
        return next.line("jangada", "backup", "evidence", "--month", month.toString());
    }

    static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
