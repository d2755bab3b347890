package dev.jangada.operations.restore;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.access.jobs.JobNodes;
import dev.jangada.operations.source.ClusterStateSource;
import dev.jangada.operations.source.EncryptedSecrets;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.restore.DataResult;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.RestoreListener;
import dev.jangada.restore.RestoreReport;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.VolumeAccess;
import dev.jangada.restore.data.OutdatedWrites;
import dev.jangada.restore.readiness.ReadinessCheck;
import dev.jangada.volumes.restore.VolumeRestoreWarning;
import dev.jangada.volumes.restore.WrittenVolumes;
import dev.jangada.volumes.store.VolumeBackup;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies a planned restore. If its source is a backup, an audit record is stored in the repository of that backup. */
public final class ApplyRestore {

    /**
     * The result of one execution; a resumed restore has several.
     *
     * @param report what all executions have done so far
     * @param took how long this execution took, without storing the audit record
     * @param stopped the error that stopped it, if any; the restore can be resumed
     * @param isRecorded whether an audit record was stored
     * @param notRecorded why the audit record could not be stored; the restore itself is not affected
     */
    public record Result(
            RestoreReport report,
            Duration took,
            Optional<Problem> stopped,
            boolean isRecorded,
            Optional<Problem> notRecorded) {}

    private final Cluster cluster;
    private final PlannedRestore restore;
    private final Evidence.Kind kind;
    private final Optional<ClusterStateSource.Origin> origin;

    private boolean isForced;

    private ApplyRestore(Cluster cluster, PlannedRestore restore, Evidence.Kind kind) {
        this.cluster = cluster;
        this.restore = restore;
        this.kind = kind;
        this.origin = restore.source().as(ClusterStateSource.class).flatMap(ClusterStateSource::origin);
    }

    /**
     * Prepares to apply a plan. Nothing is changed.
     *
     * @param restore stays open; the caller closes it
     * @param isRehearsal whether the restore only proves that the backup can be restored
     * @throws Problem if it cannot be a rehearsal: its source is not a backup, or its target is the cluster that was backed up
     */
    public static ApplyRestore of(Cluster cluster, PlannedRestore restore, boolean isRehearsal) {
        var apply = new ApplyRestore(cluster, restore, isRehearsal ? Evidence.Kind.REHEARSAL : Evidence.Kind.RESTORE);
        PlanHeader header = restore.plan().header();
        if (isRehearsal && apply.origin.isEmpty()) {
            throw new Problem(ExitCode.USAGE, ApplyMessage.REHEARSAL_OF_NO_BACKUP, header.source());
        }
        if (isRehearsal
                && header.sourceCluster().filter(header.target().uid()::equals).isPresent()) {
            throw new Problem(
                    ExitCode.REFUSED,
                    ApplyMessage.REHEARSAL_AT_HOME,
                    header.source(),
                    header.target().server());
        }
        return apply;
    }

    /** Sets whether the user insists, so that neither an {@link ApplyWarning} nor missing volume data holds the restore back. */
    public ApplyRestore force(boolean insists) {
        isForced = insists;
        return this;
    }

    /**
     * Checks that the confirmation of a restore that has begun still holds.
     *
     * @param resume the arguments of {@code jangada restore resume} that continue this restore, for messages
     * @return why the user must confirm it again; empty if there is no need, or it has not begun
     * @throws Problem if it was undone, or someone else has taken over one of its PVCs ({@link ExitCode#REFUSED})
     */
    public Optional<Problem> checkResume(String resume) {
        if (isForced || !Files.exists(restore.folder().journal())) {
            return Optional.empty();
        }
        if (restore.restores().isUndone(restore.folder())) {
            throw new Problem(ExitCode.REFUSED, ApplyWarning.RESUME_UNDONE, resume);
        }
        List<ObjectKey> replaced = OutdatedWrites.allReplaced(restore.plan(), restore.target());
        if (!replaced.isEmpty()) {
            throw new Problem(
                    ExitCode.REFUSED,
                    ApplyMessage.RESUME_REPLACED,
                    names(replaced),
                    cluster.hints()
                            .command(
                                    "jangada",
                                    "restore",
                                    "remove",
                                    restore.folder().id(),
                                    "--force"));
        }
        OutdatedWrites writes = OutdatedWrites.of(restore.plan(), restore.folder(), restore.target());
        if (!writes.takenOver().isEmpty()) {
            throw new Problem(ExitCode.REFUSED, ApplyWarning.RESUME_TAKEN_OVER, names(writes.takenOver()), resume);
        }
        return Optional.of(writes.used())
                .filter(pvcs -> !pvcs.isEmpty())
                .map(pvcs -> new Problem(ExitCode.REFUSED, ApplyWarning.RESUME_USED, names(pvcs), resume));
    }

    private static String names(List<ObjectKey> pvcs) {
        return pvcs.stream().map(ObjectKey::path).collect(Collectors.joining(", "));
    }

    /**
     * Saves the objects that are overwritten, applies the plan and stores the audit record. What an earlier execution has done is not done
     * again. An error that stops the restore is part of the result. An interrupt is thrown and leaves no audit record; the journal has
     * everything that was done until then.
     *
     * @param resume the arguments of {@code jangada restore resume} that continue this restore, for messages
     * @param volumeTimeout how long to wait until the next volume is bound, when everything else is restored
     */
    public Result run(String resume, Duration volumeTimeout, RestoreListener listener) {
        restore.restores().expireSecrets(cluster.clock().instant(), cluster.notices()::warn);
        if (!isForced
                && JobNodes.of(cluster).isPresent()
                && !Files.exists(restore.folder().journal())) {
            try (var directories = new TargetDirectories(
                    cluster, restore.liveTarget(), restore.plan().header().options())) {
                directories.requireNoneLost(restore.plan(), resume);
            }
        }
        List<StoredData> files = DataSession.files(restore.plan());
        // A plan that only overwrites a volume has no backup open as its source.
        Optional<Repository> open = origin.map(ClusterStateSource.Origin::repository)
                .or(restore::repository)
                .or(() -> restore.source().as(EncryptedSecrets.class).flatMap(EncryptedSecrets::repository));
        if (files.isEmpty()) {
            return run(resume, volumeTimeout, listener, Optional.empty(), origin, open);
        }
        try (Repository own = open.isEmpty() ? cluster.repository().open() : null) {
            Repository repository = own == null ? open.orElseThrow() : own;
            if (!isForced) {
                MissingPacks.requireNone(restore.plan(), repository, resume);
            }
            try (DataSession data = DataSession.open(
                    cluster, repository, restore.folder().id(), restore.liveTarget(), files, Optional.empty())) {
                return run(
                        resume,
                        volumeTimeout,
                        listener,
                        Optional.of(data),
                        origin.or(() -> backupOf(repository, data.backups().getFirst())),
                        Optional.of(repository));
            }
        }
    }

    /** Deletes a plan without writes. An undo of an interrupted restore is recorded instead, so that status no longer reports that one. */
    public void endWithoutWrites() {
        if (restore.restores().undoesUnfinished(restore.plan())) {
            var _ = new SharedRestores(cluster)
                    .run(
                            restore,
                            Optional.empty(),
                            checkpoint -> restore.apply(
                                    cluster.tool(),
                                    restore.folder().id(),
                                    Duration.ZERO,
                                    new RestoreListener() {},
                                    Optional.empty(),
                                    UnaryOperator::identity,
                                    checkpoint,
                                    () -> {}));
            new RestoreSource(cluster, restore, Optional.empty(), List.of()).settle();
        } else {
            restore.discard();
        }
    }

    /**
     * Applies a plan as a step of a longer operation, without an audit record.
     *
     * @param repository has the volume backups; it need not be that of the cluster
     * @param written what the earlier steps have written to the volumes
     * @param checkpoint see {@link dev.jangada.restore.JournalWriter#checkpoint}
     * @throws Problem if it cannot go on
     */
    public RestoreReport runAsStep(
            Supplier<Repository> repository,
            WrittenVolumes written,
            Duration volumeTimeout,
            RestoreListener listener,
            Runnable checkpoint) {
        List<StoredData> files = DataSession.files(restore.plan());
        String id = restore.folder().id();
        try (DataSession data = files.isEmpty()
                ? null
                : DataSession.open(cluster, repository.get(), id, restore.liveTarget(), files, Optional.of(written))) {
            return restore.apply(
                    cluster.tool(),
                    id,
                    volumeTimeout,
                    listener,
                    Optional.ofNullable(data).map(DataSession::access),
                    () -> EncryptedSecrets.newKey(restore.folder(), Optional.of(repository.get())),
                    checkpoint,
                    () -> {});
        }
    }

    /** Makes the key of the saved Secrets, under that of the repository that is open already, or else of the user's. */
    private UnaryOperator<KubeObject> encryption(Optional<Repository> open, String resume) {
        cluster.repository().copy().ifPresent(copy -> restore.folder().noteRepositoryCopy(copy.name()));
        try (Repository own = open.isPresent() ? null : openIfAny(resume).orElse(null)) {
            return EncryptedSecrets.newKey(restore.folder(), open.or(() -> Optional.ofNullable(own)));
        }
    }

    private Optional<Repository> openIfAny(String resume) {
        RepositoryOpener opener = cluster.repository();
        try {
            return opener.isConfigured() && opener.exists() ? Optional.of(opener.open()) : Optional.empty();
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            if (isForced) {
                return Optional.empty();
            }
            throw new Problem(problem, ExitCode.REFUSED, ApplyWarning.SECRETS_NOT_ENCRYPTED, problem, resume);
        }
    }

    /** The backup that an audit record about volume data refers to: its own, or the newest if that one is no longer kept. */
    private Optional<ClusterStateSource.Origin> backupOf(Repository repository, VolumeBackup volume) {
        List<Backup> backups = new Backups(repository)
                .list(
                        Optional.of(volume.origin().cluster()),
                        (_, problem) -> cluster.notices().warn(problem));
        Optional<Backup> backup = backups.stream()
                .filter(volume.origin()::belongsTo)
                .findFirst()
                .or(() -> backups.stream().max(Comparator.comparing(Backup::time)));
        if (backup.isEmpty()) {
            cluster.notices()
                    .warn(
                            VolumeRestoreWarning.NO_BACKUP_FOR_RECORD,
                            volume.origin().cluster());
        }
        return backup.map(found -> new ClusterStateSource.Origin(repository, found));
    }

    private Result run(
            String resume,
            Duration volumeTimeout,
            RestoreListener listener,
            Optional<DataSession> data,
            Optional<ClusterStateSource.Origin> origin,
            Optional<Repository> repository) {
        Optional<VolumeAccess> access = data.map(DataSession::access);
        if (origin.isPresent() || access.isPresent()) {
            cluster.repository().copy().ifPresent(copy -> restore.folder().noteRepositoryCopy(copy.name()));
        }
        var source = new RestoreSource(
                cluster, restore, origin, data.map(DataSession::backups).orElse(List.of()));
        source.keep();
        Optional<Problem> notRetained = SourceClusterVolumes.retain(cluster, restore);
        Instant begun = Instant.now();
        Optional<Problem> stopped = Optional.empty();
        var notLoaded = new ArrayList<Problem>();
        RestoreReport report;
        try {
            report = new SharedRestores(cluster)
                    .run(
                            restore,
                            repository,
                            checkpoint -> restore.apply(
                                    cluster.tool(),
                                    resume,
                                    volumeTimeout,
                                    listener,
                                    access,
                                    () -> encryption(repository, resume),
                                    checkpoint,
                                    () -> StartedDatabases.load(cluster, restore)
                                            .ifPresent(notLoaded::add)));
            stopped = notLoaded.stream().findFirst();
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            stopped = Optional.of(problem);
            report = RestoreReport.of(restore.folder());
        }
        Duration took = Duration.between(begun, Instant.now());
        source.settle();
        // A restore that is refused, because another process executes it, has not failed.
        boolean hasOutcome = stopped.isEmpty()
                || (report.began().isPresent()
                        && stopped.get().exitCode() != ExitCode.REFUSED
                        && !Thread.currentThread().isInterrupted());
        // The source cluster's refusal says nothing about the backup, so it is no part of the evidence.
        Optional<Problem> shown = stopped.or(() -> notRetained);
        stopped.flatMap(_ -> notRetained).ifPresent(cluster.notices()::warn);
        // The copy that an undo writes belongs to no backup.
        boolean isUndo = data.filter(session -> session.backups().stream().anyMatch(VolumeBackup::isUndoCopy))
                .isPresent();
        if (origin.isEmpty() || !hasOutcome || isUndo) {
            return new Result(report, took, shown, false, Optional.empty());
        }
        try {
            new EvidenceStore(origin.get().repository())
                    .add(Evidence.of(
                            kind,
                            origin.get().backup(),
                            begun,
                            took,
                            verdict(report, stopped),
                            cluster.tool(),
                            numbers(report, begun),
                            remarks(report, stopped, begun)))
                    .lockLeftBehind()
                    .ifPresent(cluster.notices()::warn);
            return new Result(report, took, shown, true, Optional.empty());
        } catch (Problem notRecorded) {
            return new Result(report, took, shown, false, Optional.of(notRecorded));
        }
    }

    /**
     * Checks whether the restored workloads and PVCs are ready, and polls until they are or the timeout is over.
     *
     * @param onWait called once, before the first pause
     */
    public ReadinessResult awaitReadiness(Duration timeout, Runnable onWait) {
        return ReadinessResult.await(new ReadinessCheck(restore.plan()), restore.target(), timeout, onWait);
    }

    private static Evidence.Verdict verdict(RestoreReport report, Optional<Problem> stopped) {
        if (stopped.isPresent()) {
            return Evidence.Verdict.FAILED;
        }
        return report.complete() ? Evidence.Verdict.OK : Evidence.Verdict.INCOMPLETE;
    }

    private static Map<String, Long> numbers(RestoreReport report, Instant begun) {
        Map<String, Long> numbers = Stream.of(Outcome.values())
                .filter(outcome -> outcome != Outcome.FAILED)
                .collect(Collectors.toMap(outcome -> outcome.code(), report::count));
        // Those that the plan could not do are among them.
        numbers.put("failed", (long) report.failures().size());
        DataResult data = DataResult.of(report);
        if (data.volumes() > 0) {
            numbers.put("volumes", (long) data.volumes());
            numbers.put("volumeBytes", data.bytes());
            // An overwrite skips the files that are right, and a resumed restore what it has written before.
            if (report.complete()
                    && !report.plan().header().overwritesData()
                    && report.began().filter(first -> first.isBefore(begun)).isEmpty()) {
                numbers.put(EvidenceEntry.FILLED_BYTES, data.bytes());
            }
        }
        return numbers;
    }

    /** English remarks, without anything from inside the objects. */
    private static List<String> remarks(RestoreReport report, Optional<Problem> stopped, Instant begun) {
        PlanHeader header = report.plan().header();
        var remarks = new ArrayList<String>();
        remarks.add("restore " + report.folder().id()
                + (header.overwritesData() ? " of volume data" : " from " + header.source()));
        if (header.overwritesData()) {
            header.notes().stream().limit(1).forEach(note -> remarks.add(note.in(Locale.ENGLISH)));
            report.plan()
                    .entries((entry, _) -> entry.data()
                            .flatMap(PlannedData::files)
                            .ifPresent(files -> remarks.add("volume backup " + files.id() + " of "
                                    + entry.source().path() + " into the PVC "
                                    + entry.target().path())));
        }
        remarks.add("into the cluster " + header.target().uid() + " at "
                + header.target().server());
        List<String> options = RestoreArguments.of(header.options());
        if (!options.isEmpty()) {
            remarks.add("with " + String.join(" ", options));
        }
        stopped.ifPresent(problem -> remarks.add("stopped: " + problem.code()));
        report.began()
                .filter(first -> first.isBefore(begun))
                .ifPresent(first -> remarks.add("resumed; first begun at " + first));
        return remarks;
    }
}
