package dev.jangada.operations.drill;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.moment.Moment;
import dev.jangada.concurrent.Backoff;
import dev.jangada.drill.Drill;
import dev.jangada.drill.DrillListener;
import dev.jangada.drill.DrillRequest;
import dev.jangada.drill.controlplane.DrillControlPlane;
import dev.jangada.drill.programs.Program;
import dev.jangada.drill.report.Check;
import dev.jangada.drill.report.CheckResult;
import dev.jangada.drill.report.DrillReport;
import dev.jangada.drill.report.Verdict;
import dev.jangada.drill.upgrade.UpgradeRehearsal;
import dev.jangada.drill.upgrade.UpgradeReport;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.volumes.store.AsOf;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts a real control plane from a backup, checks it, and stores the report. Closing it removes the control plane. */
public final class RunDrill implements AutoCloseable {

    private static final Duration KEEP_POLL_INTERVAL = Duration.ofSeconds(2);

    /** Receives the progress. */
    public interface Listener extends DrillListener {

        /** A step begins that follows those of the control plane. */
        default void onExtraStep(LocalizedMessage step) {}

        /** The user's check or a workload has printed a line. Called on another thread. */
        default void onCheckOutput(String line) {}
    }

    /**
     * The result of a drill, whatever its verdict.
     *
     * @param evidence the audit record, if it was stored
     * @param flagChanges how the API server's flags differ from those in the backup, in English
     * @param upgrade the result of the upgrade rehearsal, which is not part of the audit record
     */
    public record Result(
            DrillRecord report,
            Optional<EvidenceEntry> evidence,
            List<String> flagChanges,
            Optional<UpgradeReport> upgrade) {

        /** Whether the next version refused something. */
        public boolean isUpgradeBlocked() {
            return upgrade.filter(rehearsal -> rehearsal.verdict() == Verdict.FAILED)
                    .isPresent();
        }

        /** Whether a finding may come from damage in the repository, which a copy could heal. */
        public boolean hasStoredDamage() {
            return report.checks().stream()
                    .anyMatch(check -> check.state() == DrillRecord.State.FAILED
                            && Stream.of(Check.BACKUP, Check.VOLUMES)
                                    .map(Check::code)
                                    .anyMatch(check.name()::equals));
        }

        /** Separates a fault in the backup from a blocked upgrade, and both from a drill that could not run. */
        public ExitCode exitCode() {
            return switch (report.verdict()) {
                case PASSED ->
                    isUpgradeBlocked()
                            ? ExitCode.REFUSED
                            : upgrade.flatMap(UpgradeReport::obstacle)
                                    .map(why -> why.exitCode() == ExitCode.USAGE ? ExitCode.USAGE : ExitCode.FAILED)
                                    .orElse(ExitCode.DONE);
                case FAILED -> ExitCode.CORRUPT;
                case NOT_RUN -> ExitCode.FAILED;
            };
        }
    }

    private final Cluster cluster;
    private final DrillOptions options;
    private final Clock clock;
    private final Repository repository;
    private final ClusterPlace place;
    private @Nullable Moment moment;
    private @Nullable Drill drill;

    private RunDrill(Cluster cluster, DrillOptions options, Clock clock, Repository repository) {
        this.cluster = cluster;
        this.options = options;
        this.clock = clock;
        this.repository = repository;
        this.place = new ClusterPlace(cluster, options);
    }

    /**
     * Opens the repository without the cache, so that the stored files are read.
     *
     * @throws Problem if the repository cannot be opened
     */
    public static RunDrill plan(Cluster cluster, DrillOptions options, Clock clock) {
        return new RunDrill(cluster, options, clock, cluster.repository().openUncached());
    }

    /**
     * Checks that there is a place to run the drill, so that missing options are not recorded as a drill that could not run.
     *
     * @throws Problem if there is none; about the backup if that is missing too
     */
    public void requirePlace() {
        if (!options.local()
                && options.host().isEmpty()
                && cluster.hosts().find().isEmpty()) {
            if (!Drill.isOfObjects(new Backups(repository), find(new Backups(repository)))) {
                throw new Problem(ExitCode.USAGE, DrillOperationMessage.NOWHERE_TO_RUN);
            }
            try {
                Stream.of(Program.API_SERVER, Program.ETCD).forEach(place::source);
            } catch (Problem missing) {
                throw new Problem(missing, ExitCode.USAGE, DrillOperationMessage.BOTH_BINARIES, missing);
            }
        }
    }

    /**
     * Runs the drill. The control plane keeps running if the options have extra time.
     *
     * @throws Problem if there is no such backup, moment or host. Everything that goes wrong later is part of the result
     */
    public Result run(Listener listener) {
        Instant begun = clock.instant();
        // A prune during the drill would look like damage.
        Optional<RepositoryLock> lock = repository.lockForReading();
        Backup backup;
        DrillReport report;
        var workloads = new WorkloadCheck(cluster, options, listener);
        try {
            var backups = new Backups(repository);
            backup = find(backups);
            options.upgrade().ifPresent(target -> target.requirePossible(backups, backup));
            workloads.requireKnown(moment == null ? backup.sourceName() : moment.sourceName(), repository, backup);
            drill = Drill.run(
                    new DrillRequest(
                            backups,
                            backup,
                            Optional.ofNullable(moment),
                            place,
                            cluster.workFolder(),
                            certificatesAsOf(backups, backup, begun)),
                    listener);
            refuseMistypedHost(drill.report());
            controlPlane()
                    .map(DrillControlPlane::sandbox)
                    .filter(sandbox -> sandbox.limits().cpuPercent().isEmpty())
                    .ifPresent(sandbox -> cluster.notices().warn(DrillOperationMessage.NO_CPU_LIMIT, sandbox.place()));
            report = withUserCheck(
                    unlessLockLost(drill.report(), lock), backup, begun.plus(options.timeout()), listener);
            if (options.extraTime().isZero() && options.upgrade().isEmpty()) {
                removeControlPlane();
            }
            report = withVolumes(report, backup, listener);
            if (report.obstacle().isEmpty() && !isUnreadable(report)) {
                report = workloads.run(report, repository, backup);
            }
        } finally {
            lock.ifPresent(RepositoryLock::close);
        }
        DrillRecord record = DrillRecords.of(report, workloads.drilled(), Duration.between(begun, clock.instant()));
        Optional<EvidenceEntry> evidence = options.storeEvidence() ? store(record, backup, begun) : Optional.empty();
        return new Result(
                record, evidence, report.flagChanges(), options.upgrade().map(target -> rehearse(target, listener)));
    }

    /**
     * Stores the audit record of a drill that has ended without one, as a drill of the latest backup that could not run.
     *
     * @throws Problem if there is no backup, or the record cannot be stored
     */
    public static void storeNotRun(Cluster cluster, Repository repository, Instant begun, LocalizedMessage why) {
        Backup backup = new Backups(repository).find(Backups.LATEST, cluster.name(), cluster.notices()::warn);
        var record = new DrillRecord(
                backup.sourceName(),
                backup.time(),
                Duration.ZERO,
                Optional.empty(),
                Optional.of(Remark.of(why)),
                List.of(),
                List.of(),
                Map.of(),
                List.of());
        new EvidenceStore(repository)
                .add(DrillRecords.evidence(record, backup, begun, cluster.tool()), record)
                .lockLeftBehind()
                .ifPresent(cluster.notices()::warn);
    }

    /** A typing error must not be recorded. A host from the settings is, because scheduled drills depend on it. */
    private void refuseMistypedHost(DrillReport report) {
        Optional<Problem> unknown =
                report.obstacle().filter(why -> why.message() == DrillOperationMessage.UNKNOWN_HOST);
        if (unknown.isPresent()
                && !options.host().equals(cluster.settings().drill().host())) {
            throw unknown.get();
        }
    }

    private UpgradeReport rehearse(UpgradeTarget target, Listener listener) {
        return UpgradeRehearsal.run(
                Objects.requireNonNull(drill), target.request(cluster, place), listener::onExtraStep);
    }

    private static boolean isUnreadable(DrillReport report) {
        return report.results(DrillRecord.State.FAILED).stream().anyMatch(result -> result.check() == Check.BACKUP);
    }

    /** Without the lock, a prune may have removed the data that looks damaged. */
    static DrillReport unlessLockLost(DrillReport report, Optional<RepositoryLock> lock) {
        Predicate<CheckResult> isDamage =
                result -> result.check() == Check.BACKUP && result.state() == DrillRecord.State.FAILED;
        try {
            lock.filter(_ -> report.results().stream().anyMatch(isDamage)).ifPresent(RepositoryLock::ensureHeld);
            return report;
        } catch (Problem lost) {
            return new DrillReport(
                    report.source(),
                    report.asOf(),
                    report.revision(),
                    report.servers(),
                    report.results().stream().filter(isDamage.negate()).toList(),
                    Optional.of(lost),
                    report.counts(),
                    report.steps(),
                    report.flagChanges());
        }
    }

    /** Finds the backup, and tells the place what kind of drill it gets. */
    private Backup find(Backups backups) {
        Backup backup = findBackup(backups);
        if (Drill.isOfObjects(backups, backup)) {
            try {
                place.forObjects(backups.manifest(backup).kubernetesVersion());
            } catch (Problem reportedByTheDrill) {
                place.forObjects(Optional.empty());
            }
        }
        return backup;
    }

    private Backup findBackup(Backups backups) {
        if (moment != null) {
            return moment.base().backup();
        }
        moment = cluster.moments().find(backups, options.source()).orElse(null);
        if (moment != null) {
            return moment.base().backup();
        }
        Backup backup = cluster.backups().find(backups, options.source().id(), false);
        options.source().revision().ifPresent(revision -> {
            if (backups.manifest(backup)
                    .etcd()
                    .filter(etcd -> revision < etcd.revision())
                    .isPresent()) {
                throw new Problem(
                        ExitCode.USAGE,
                        DrillOperationMessage.REVISION_BEFORE_BACKUP,
                        Long.toString(revision),
                        backup.sourceName());
            }
        });
        return backup;
    }

    /** Certificates are renewed, so those of an older backup say nothing about the backups that a recovery would use. */
    private static Instant certificatesAsOf(Backups backups, Backup backup, Instant now) {
        boolean isOlder = Backup.latest(backups.list(Optional.of(backup.cluster())))
                .filter(latest -> latest.time().isAfter(backup.time()))
                .isPresent();
        return isOlder ? backup.time() : now;
    }

    private DrillReport withUserCheck(DrillReport report, Backup backup, Instant deadline, Listener listener) {
        Optional<DrillControlPlane> running =
                controlPlane().filter(_ -> report.obstacle().isEmpty());
        if (options.check().isEmpty() || running.isEmpty()) {
            return report;
        }
        listener.onExtraStep(LocalizedMessage.of(
                DrillOperationMessage.RUNNING_CHECK, options.check().getFirst()));
        try (var kubeconfig =
                DrillKubeconfig.write(cluster.workFolder(), running.get().kubeconfig())) {
            CheckResult result = new UserCheck(options.check())
                    .run(
                            Map.of(
                                    "KUBECONFIG",
                                    kubeconfig.file().toString(),
                                    "JANGADA_CLUSTER",
                                    backup.cluster(),
                                    "JANGADA_SOURCE",
                                    report.source()),
                            Duration.between(clock.instant(), deadline),
                            listener::onCheckOutput);
            // A check that fails because the sandbox is gone is no finding.
            running.get().requireRunning();
            return report.with(result);
        } catch (Problem problem) {
            return report.stoppedBy(problem);
        }
    }

    private DrillReport withVolumes(DrillReport report, Backup backup, Listener listener) {
        if (report.obstacle().isPresent()) {
            return report;
        }
        Runnable onRead = () -> listener.onExtraStep(LocalizedMessage.of(DrillOperationMessage.SAMPLING_VOLUMES));
        AsOf asOf = moment == null ? new AsOf.OfBackup(backup) : new AsOf.Time(moment.time());
        DrillReport all = report;
        for (CheckResult result :
                VolumeCheck.run(repository, backup.cluster(), asOf, cluster.hints()::command, onRead)) {
            all = all.with(result);
        }
        return all;
    }

    /** A failure is only a warning, because it must not hide the verdict. */
    private Optional<EvidenceEntry> store(DrillRecord record, Backup backup, Instant begun) {
        try {
            EvidenceStore.Stored stored = new EvidenceStore(repository)
                    .add(DrillRecords.evidence(record, backup, begun, cluster.tool()), record);
            stored.lockLeftBehind().ifPresent(cluster.notices()::warn);
            new StatusPublisher(cluster, backup.cluster(), repository, clock).refresh();
            return Optional.of(stored.entry());
        } catch (Problem problem) {
            cluster.notices().warn(DrillOperationMessage.REPORT_NOT_STORED, problem);
            return Optional.empty();
        }
    }

    private Optional<DrillControlPlane> controlPlane() {
        return Optional.ofNullable(drill).flatMap(Drill::controlPlane);
    }

    /**
     * Lets the user work with the control plane of the drill.
     *
     * @param time at most the extra time of the options
     * @param onReady receives the path of its kubeconfig
     * @return false if the drill has no running control plane
     * @throws Problem if the control plane stops early
     * @throws java.util.concurrent.CancellationException if the thread is interrupted
     */
    public boolean keep(Duration time, Consumer<Path> onReady) {
        DrillControlPlane running = controlPlane().orElse(null);
        if (running == null) {
            return false;
        }
        running.requireRunning();
        Instant end = clock.instant().plus(time);
        try (var kubeconfig = DrillKubeconfig.write(cluster.workFolder(), running.kubeconfig())) {
            onReady.accept(kubeconfig.file());
            while (clock.instant().isBefore(end)) {
                running.requireRunning();
                Backoff.sleep(KEEP_POLL_INTERVAL);
            }
        }
        return true;
    }

    /** The checks are over, so a failure does not change the verdict. */
    private void removeControlPlane() {
        Drill running = drill;
        drill = null;
        try {
            if (running != null) {
                running.close();
            }
        } catch (Problem problem) {
            cluster.notices().warn(problem);
        }
    }

    @Override
    public void close() {
        // After Ctrl-C, the sandbox and the lock must still be removed.
        boolean wasInterrupted = Thread.interrupted();
        try (repository;
                place;
                var _ = moment) {
            removeControlPlane();
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
