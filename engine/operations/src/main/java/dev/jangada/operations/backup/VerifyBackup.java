package dev.jangada.operations.backup;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.backup.verify.Verification;
import dev.jangada.backup.verify.VerifyOptions;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.operations.repository.CheckRepository;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.repository.catalog.RestorePoint;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.volumes.maintenance.VolumeNeeds;
import dev.jangada.volumes.store.VolumeBackup;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads all data of a backup, compares it with its manifest, and stores the verdict in the repository as an audit record. Damage is traced
 * to its packs and to everything else that it affects.
 */
public final class VerifyBackup implements AutoCloseable {
    /** How much is checked of the volume data that a backup needs. */
    public enum VolumeDepth {
        /** Nothing. */
        IGNORE,
        /** That it exists, and is not known to be damaged. */
        LIST,
        /** All of its content. */
        READ
    }

    /**
     * What to verify.
     *
     * @param storeEvidence whether the verdict is stored in the repository
     */
    public record Request(VolumeDepth volumes, boolean storeEvidence) {
        /** For a scheduled run, which looks for missing volume backups itself, with the help of the cache. */
        public static final Request SCHEDULED = new Request(VolumeDepth.IGNORE, true);

        public static final Request ALL = new Request(VolumeDepth.READ, true);
        public static final Request WITHOUT_VOLUMES = new Request(VolumeDepth.LIST, true);
    }

    /** Follows a verification. */
    public interface Listener {
        /** Ignores the progress. */
        Listener NONE = new Listener() {};

        /** This many more bytes of the backup were read. Called from any thread. */
        default void read(long bytes) {}

        /** The backup is verified, and its volume data is next. */
        default void verified(Verification verification) {}

        /** Called before volume data is read. */
        default CheckProgress readsVolumes() {
            return CheckProgress.NONE;
        }
    }

    /**
     * What is known of the volume data that the backup needs.
     *
     * @param damage what is damaged or missing. After reading, that includes the volume data of the cluster's other backups
     * @param affected the volume backups that cannot be restored completely
     */
    public record Volumes(State state, long bytesRead, Optional<Problem> damage, List<VolumeBackup> affected) {
        /** Whether it was read. */
        public enum State {
            /** The backup needs none. */
            NONE,
            /** The request omits it. */
            OMITTED,
            READ
        }
    }

    /**
     * The result of a verification. A damaged backup is a result, not an error.
     *
     * @param warnings such as a verdict that could not be stored, which must not hide it
     */
    public record Result(Verification verification, Volumes volumes, List<Problem> warnings) {
        /** Whether nothing is damaged or missing. */
        public boolean isIntact() {
            return verification.valid() && volumes.damage().isEmpty();
        }

        /** The first of the warnings. */
        public Optional<Problem> warning() {
            return warnings.stream().findFirst();
        }

        /** Whether storing the audit record has failed. */
        public boolean isRecordLost() {
            return warnings.stream().anyMatch(problem -> problem.message() == BackupOperationMessage.EVIDENCE_NOT_KEPT);
        }
    }

    private final Cluster cluster;
    private final Repository repository;
    private final Backup backup;

    private final boolean closesRepository;

    private VerifyBackup(Cluster cluster, Repository repository, Backup backup, boolean closesRepository) {
        this.closesRepository = closesRepository;
        this.cluster = cluster;
        this.repository = repository;
        this.backup = backup;
    }

    /**
     * Opens the repository without the cache, so that the stored files are read.
     *
     * @param id an ID, the beginning of one, or {@code latest}
     * @param allClusters whether {@code latest} is the latest of all clusters
     * @throws Problem if the repository cannot be opened, there is no such backup, or its snapshot file is damaged
     */
    public static VerifyBackup plan(Cluster cluster, String id, boolean allClusters) {
        return plan(cluster, backups -> cluster.backups().find(backups, id, allClusters));
    }

    /**
     * Opens the repository as the other method does.
     *
     * @param chooser chooses one of the repository's backups
     */
    public static VerifyBackup plan(Cluster cluster, Function<Backups, Backup> chooser) {
        Repository repository = cluster.repository().openUncached();
        try {
            Backup backup = chooser.apply(new Backups(repository));
            requireSnapshotFile(repository, backup);
            return new VerifyBackup(cluster, repository, backup, true);
        } catch (RuntimeException e) {
            repository.close();
            throw e;
        }
    }

    /**
     * Uses a repository that is open, and stays so. See {@link Repository#forVerification} for what is read from the storage.
     *
     * @throws Problem if the snapshot file of the backup is missing or damaged
     */
    public static VerifyBackup plan(Cluster cluster, Repository open, Backup backup) {
        Repository repository = open.forVerification();
        requireSnapshotFile(repository, backup);
        return new VerifyBackup(cluster, repository, backup, false);
    }

    /** The cache and the record stand in for a damaged file, but restic cannot read the backup without it. */
    private static void requireSnapshotFile(Repository repository, Backup backup) {
        try {
            var _ = repository.snapshots().load(backup.id());
        } catch (MissingFileException e) {
            throw new Problem(
                    e,
                    ExitCode.FAILED,
                    BackupMessage.BACKUP_NOT_FOUND,
                    repository.location(),
                    backup.id().brief());
        }
    }

    /**
     * Verifies the backup.
     *
     * @throws Problem if the repository cannot be reached, or the backup is archived
     */
    public Result run(Request request, Listener listener) {
        var check = new CheckRepository(cluster, repository);
        Verification verification;
        try {
            verification = new Backups(repository)
                    .verify(backup, new VerifyOptions(cluster.workFolder(), cluster.clock(), listener::read));
        } catch (Problem problem) {
            if (DamageReason.isArchived(problem) && request.storeEvidence()) {
                check.reassess(Set.of(DamageLog.Scope.OUTER)).forEach(cluster.notices()::warn);
            }
            throw problem;
        }
        var warnings = new ArrayList<Problem>();
        if (request.storeEvidence()) {
            record(repository, verification, cluster.tool()).ifPresent(warnings::add);
        }
        listener.verified(verification);
        Set<DamageLog.Scope> suspects = EnumSet.noneOf(DamageLog.Scope.class);
        if (!verification.valid()) {
            suspects.add(DamageLog.Scope.OUTER);
        }
        if (request.volumes() == VolumeDepth.IGNORE) {
            if (request.storeEvidence()) {
                warnings.addAll(check.reassess(suspects));
            }
            return new Result(
                    verification, new Volumes(Volumes.State.OMITTED, 0, Optional.empty(), List.of()), warnings);
        }
        var catalog = RepositoryCatalog.of(repository);
        RestorePoint point = catalog.point(backup);
        // Users without volume backups need no access to their repository.
        boolean mayHaveVolumes = request.volumes() == VolumeDepth.READ
                || !catalog.runs(Optional.of(backup.cluster())).isEmpty();
        VolumeNeeds needs = mayHaveVolumes ? point.needs() : VolumeNeeds.NONE;
        Optional<Problem> missing = point.missing()
                .problem(repository.location())
                .or(() -> mayHaveVolumes ? point.lostRecord(cluster.hints()::command) : Optional.empty());
        boolean isNeeded = !needs.volumes().isEmpty() || missing.isPresent();
        boolean readsVolumes = isNeeded && request.volumes() == VolumeDepth.READ;
        if (missing.isPresent() && !readsVolumes) {
            suspects.add(DamageLog.Scope.NESTED);
        }
        if (request.storeEvidence()) {
            warnings.addAll(check.reassess(suspects));
        }
        Volumes volumes;
        if (readsVolumes) {
            CheckRepository.Scrub read =
                    check.verifyVolumes(backup, needs, request.storeEvidence(), listener.readsVolumes());
            warnings.addAll(read.warnings());
            volumes = new Volumes(
                    Volumes.State.READ,
                    read.bytesRead(),
                    missingInCluster(catalog)
                            .or(read::damage)
                            .or(() -> missing)
                            .or(() ->
                                    read.open().isArchived(backup) ? read.open().archived() : Optional.empty()),
                    affected(catalog.volumes(Optional.of(backup.cluster())).all(), read.open()));
        } else if (isNeeded) {
            volumes = unread(needs, missing);
        } else {
            volumes = new Volumes(Volumes.State.NONE, 0, Optional.empty(), List.of());
        }
        if (request.storeEvidence()) {
            StatusPublisher.refresh(cluster, repository, backup.cluster());
        }
        return new Result(verification, volumes, warnings);
    }

    /** What earlier checks have found in volume data that is not read now. */
    private Volumes unread(VolumeNeeds needs, Optional<Problem> missing) {
        OpenDamage known = OpenDamage.read(repository);
        List<VolumeBackup> affected = affected(needs.volumes(), known);
        Optional<Problem> damage = known.only(LossKind.VOLUME_BACKUP::equals)
                .of(Optional.of(backup.cluster()))
                .problem()
                .filter(_ -> !affected.isEmpty());
        return new Volumes(Volumes.State.OMITTED, 0, missing.or(() -> damage), affected);
    }

    private Optional<Problem> missingInCluster(RepositoryCatalog catalog) {
        return catalog.missing(catalog.backups(Optional.of(backup.cluster())).stream()
                        .map(catalog::point)
                        .toList())
                .problem(repository.location());
    }

    private static List<VolumeBackup> affected(List<VolumeBackup> volumes, OpenDamage damage) {
        return volumes.stream()
                .filter(volume -> damage.has(LossKind.VOLUME_BACKUP, volume.id()))
                .toList();
    }

    /** Stores the verdict, and returns a warning if it cannot, or the repository's lock cannot be deleted. */
    static Optional<Problem> record(Repository repository, Verification verification, String tool) {
        try {
            return new EvidenceStore(repository)
                    .add(Evidence.of(
                            Evidence.Kind.VERIFY,
                            verification.backup(),
                            verification.startedAt(),
                            verification.took(),
                            verification.valid() ? Evidence.Verdict.OK : Evidence.Verdict.FAILED,
                            tool,
                            Map.of("objects", verification.objects(), "bytes", verification.bytes(), "findings", (long)
                                    verification.findings().size()),
                            verification.findings().stream()
                                    .map(Problem::getMessage)
                                    .map(String::valueOf)
                                    .toList()))
                    .lockLeftBehind();
        } catch (Problem problem) {
            return Optional.of(new Problem(problem, ExitCode.DONE, BackupOperationMessage.EVIDENCE_NOT_KEPT, problem));
        }
    }

    @Override
    public void close() {
        if (closesRepository) {
            repository.close();
        }
    }
}
