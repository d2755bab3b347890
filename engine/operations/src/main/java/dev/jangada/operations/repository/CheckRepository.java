package dev.jangada.operations.repository;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.filetree.StoredTree;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.catalog.RecordedSnapshots;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.CheckReport;
import dev.jangada.repository.check.CheckScope;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.check.ScrubPosition;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.KnownDamage;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.volumes.maintenance.MissingVolumes;
import dev.jangada.volumes.maintenance.VolumeNeeds;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Looks for damaged and missing data of all kinds, and records what it finds. Every check reads known damage again, so a record ends only
 * when the data is healed or gone. Damage is a result, not an error. The caller closes the repository.
 */
public final class CheckRepository {
    /** Runs of volume backups read the volume data. If none has for so long, the run of the other backups does. */
    private static final Duration MAX_VOLUME_SCRUB_AGE = Duration.ofDays(8);

    private static final CheckScope STRUCTURE = CheckScope.structureAnd(PackSelection.none());

    private static final String SCRUB_FILE = "scrub.json";
    private static final String VOLUME_SCRUB_FILE = "volumescrub.json";

    /** The check of one of the two repositories. */
    public record Part(String location, CheckReport report) {}

    /**
     * The result of a check.
     *
     * @param volumes empty if there is no volume repository
     * @param volumeBackups to name the affected snapshots of the volume repository
     * @param vanished what is gone although Jangada has not removed it
     * @param open all damage, and what could not be checked because it is archived
     * @param warnings those with {@link ExitCode#CORRUPT} are damage
     */
    public record Result(
            Part outer,
            Optional<Part> volumes,
            VolumeCatalog volumeBackups,
            MissingVolumes missing,
            VanishedSnapshots vanished,
            OpenDamage open,
            List<Problem> warnings) {

        /** Whether everything can be restored, even if damaged packs remain until the next prune. */
        public boolean isHealed() {
            return outer.report().isHealed()
                    && volumes.map(part -> part.report().isHealed()).orElse(true)
                    && missing.isEmpty()
                    && vanished.isEmpty();
        }

        public boolean isIntact() {
            return isUndamaged() && open.archived().isEmpty();
        }

        /** Whether nothing that could be checked is damaged or missing. */
        public boolean isUndamaged() {
            return outer.report().isIntact()
                    && volumes.map(part -> part.report().isIntact()).orElse(true)
                    && missing.isEmpty()
                    && vanished.isEmpty()
                    && warnings.stream().noneMatch(warning -> warning.exitCode() == ExitCode.CORRUPT);
        }
    }

    /**
     * The result of reading some of the data.
     *
     * @param open all known damage of the cluster in the checked repositories, including what was found earlier
     * @param vanished what has vanished, and what to do
     */
    public record Scrub(long bytesRead, OpenDamage open, Optional<Problem> vanished, List<Problem> warnings) {

        private Scrub(long bytesRead, OpenDamage open, List<Problem> warnings) {
            this(bytesRead, open, Optional.empty(), warnings);
        }

        /** What is damaged, and what to do; empty if nothing is. */
        public Optional<Problem> damage() {
            return vanished.or(open::problem);
        }

        /** What is damaged, or else what is archived. */
        public Optional<Problem> alarm() {
            return damage().or(open::archived);
        }

        private Scrub and(Scrub other) {
            return new Scrub(
                    bytesRead + other.bytesRead,
                    open.and(other.open),
                    Stream.concat(warnings.stream(), other.warnings.stream()).toList());
        }
    }

    private final Cluster cluster;
    private final Repository repository;

    public CheckRepository(Cluster cluster, Repository repository) {
        this.cluster = cluster;
        this.repository = repository;
    }

    /**
     * Checks the structure of both repositories, and that everything exists that backups and moments need.
     *
     * @param packs which packs are read completely
     * @throws Problem if the repository cannot be reached
     */
    public Result run(PackSelection packs, CheckProgress progress) {
        DamageRecorder recorder = recorder();
        DamageRecorder.Outer found = recorder.checkOuter(CheckScope.structureAnd(packs), progress);
        DamageRecorder.Volumes volumes =
                recorder.checkVolumes(CheckScope.structureAnd(packs), Optional.empty(), progress);
        boolean isAnyAffected =
                volumes.report().filter(report -> !report.affected().isEmpty()).isPresent();
        return new Result(
                new Part(repository.location(), found.report()),
                volumes.report()
                        .map(report ->
                                new Part(repository.nested().orElseThrow().location(), report)),
                isAnyAffected ? new VolumeStore(repository).catalog(Optional.empty()) : VolumeCatalog.EMPTY,
                volumes.missing(),
                VanishedSnapshots.of(repository.location(), repository.record().losses(), volumes.damage()),
                found.damage().and(volumes.damage()),
                Stream.concat(volumes.problems().stream(), recorder.finish().stream())
                        .toList());
    }

    /**
     * Reads the next share of the backups, changes and records, and looks for missing volume backups. It also reads the next share of the
     * volume data if no run of volume backups does. See {@link ScrubPosition} for the size of a share.
     */
    public Scrub scrub() {
        return withVanished(scrubBoth());
    }

    private Scrub withVanished(Scrub scrub) {
        return new Scrub(
                scrub.bytesRead(),
                scrub.open(),
                recorded().problem(scrub.open(), cluster.hints()::command),
                scrub.warnings());
    }

    private RecordedSnapshots recorded() {
        return new RecordedSnapshots(repository);
    }

    /** Replaces a refusal to delete with one that names what has vanished, and records that for the status. Other problems stay as they are. */
    public Problem explained(Problem refusal) {
        if (refusal.message() != RepositoryMessage.SNAPSHOTS_NOT_ACCOUNTED_FOR) {
            return refusal;
        }
        var volumes = new OpenDamage(recorded().volumeLosses());
        if (!volumes.losses().isEmpty()) {
            reassess(Set.of(DamageLog.Scope.NESTED)).forEach(cluster.notices()::warn);
        }
        return recorded().problem(volumes, cluster.hints()::command).orElse(refusal);
    }

    private Scrub scrubBoth() {
        Scrub outer = nextShare(SCRUB_FILE, repository.location(), share -> {
            DamageRecorder recorder = recorder();
            DamageRecorder.Outer found = recorder.checkOuter(share, CheckProgress.NONE);
            return new Scrub(found.report().bytesRead(), found.damage().of(cluster.name()), recorder.finish());
        });
        var catalog = RepositoryCatalog.of(repository);
        if (!catalog.runs(Optional.empty()).isEmpty() && isVolumeScrubOverdue()) {
            return outer.and(nextVolumeShare());
        }
        boolean isSuspect = !repository.damageLog().read(DamageLog.Scope.NESTED).isEmpty()
                || !DamageRecorder.missing(catalog).isEmpty()
                || !recorded().volumeLosses().isEmpty();
        return isSuspect ? outer.and(volumes(recorder(), STRUCTURE, Optional.empty(), CheckProgress.NONE)) : outer;
    }

    private boolean isVolumeScrubOverdue() {
        Instant now = cluster.clock().instant();
        return !cluster.settings().volumes().enabled()
                || position(VOLUME_SCRUB_FILE)
                        .map(last -> Duration.between(last.at(), now).abs().compareTo(MAX_VOLUME_SCRUB_AGE) > 0)
                        .orElse(true);
    }

    /** Reads the next share of the volume data, and looks for missing volume backups. */
    public Scrub scrubVolumes() {
        return withVanished(nextVolumeShare());
    }

    private Scrub nextVolumeShare() {
        List<Backup> newestFirst = new Backups(repository).list(cluster.name()).reversed();
        // The result is recorded for that backup, and the monthly report would take it for one of the cluster.
        Optional<Backup> newest = newestFirst.stream()
                .filter(backup -> !backup.isOfApplication())
                .findFirst()
                .or(() -> newestFirst.stream().findFirst())
                .filter(_ -> repository.nested().isPresent());
        return nextShare(
                VOLUME_SCRUB_FILE,
                repository.nested().orElse(repository).location(),
                share -> volumes(recorder(), share, newest, CheckProgress.NONE));
    }

    private Scrub nextShare(String file, String location, Function<CheckScope, Scrub> check) {
        Instant now = cluster.clock().instant();
        ScrubPosition position = position(file).orElseGet(() -> ScrubPosition.first(now));
        var _ = save(file, position.begun(now));
        Scrub scrub = check.apply(position.scope(now));
        ScrubPosition next = position.finished(now);
        var warnings = new ArrayList<>(scrub.warnings());
        save(file, next).ifPresent(warnings::add);
        // A single long pause, or a wrong clock, is made up for by the next run.
        if (position.isBehind() && next.isBehind()) {
            warnings.add(new Problem(ExitCode.DONE, UpkeepMessage.SCRUB_BEHIND, location));
        }
        return new Scrub(scrub.bytesRead(), scrub.open(), warnings);
    }

    private Optional<ScrubPosition> position(String file) {
        try {
            return repository.status().load(file).flatMap(ScrubPosition::parse);
        } catch (Problem reportedWhenSaving) {
            return Optional.empty();
        }
    }

    private Optional<Problem> save(String file, ScrubPosition position) {
        try {
            repository.status().save(file, position.json());
            return Optional.empty();
        } catch (Problem problem) {
            return Optional.of(new Problem(problem, ExitCode.DONE, UpkeepMessage.SCRUB_NOT_RECORDED, problem));
        }
    }

    /**
     * Reads the volume data that a backup needs.
     *
     * @param storesResult whether the result is recorded
     */
    public Scrub verifyVolumes(Backup backup, VolumeNeeds needs, boolean storesResult, CheckProgress progress) {
        PackSelection packs =
                repository.nested().map(volumes -> packs(volumes, needs)).orElseGet(PackSelection::none);
        return volumes(
                new DamageRecorder(cluster, repository, storesResult),
                CheckScope.structureAnd(packs),
                Optional.of(backup),
                progress);
    }

    private DamageRecorder recorder() {
        return new DamageRecorder(cluster, repository, /* stores= */ true);
    }

    private Scrub volumes(DamageRecorder recorder, CheckScope scope, Optional<Backup> read, CheckProgress progress) {
        DamageRecorder.Volumes found = recorder.checkVolumes(scope, read, progress);
        return new Scrub(
                found.report().map(CheckReport::bytesRead).orElse(0L),
                found.damage().of(read.map(Backup::cluster).or(cluster::name)),
                Stream.concat(found.problems().stream(), recorder.finish().stream())
                        .toList());
    }

    private static PackSelection packs(Repository volumes, VolumeNeeds needs) {
        var packs = new HashSet<Id>();
        try {
            MasterIndex index = volumes.reloadIndex();
            for (VolumeBackup volume : needs.volumes()) {
                new StoredTree(volumes, Node.directory("root", NodeAttributes.of(0, volume.time()), volume.tree()))
                        .walk(
                                "",
                                (_, node) -> node.content()
                                        .forEach(blob ->
                                                index.find(Blob.data(blob)).forEach(place -> packs.add(place.pack()))));
            }
            return packs::contains;
        } catch (Problem problem) {
            var _ = DamageReason.ofOrThrow(problem);
            return PackSelection.all();
        }
    }

    /**
     * Replaces the damaged files of the record of snapshots that this machine has intact. A failure is a warning.
     *
     * @return whether it has replaced any
     */
    boolean repairRecord() {
        try {
            List<String> replaced = repository.repairRecord();
            replaced.forEach(path -> cluster.notices()
                    .announce(new Problem(
                            ExitCode.DONE, UpkeepMessage.RECORD_FILE_REPLACED, path, repository.location())));
            return !replaced.isEmpty();
        } catch (Problem problem) {
            cluster.notices().warn(UpkeepMessage.RECORD_NOT_REPAIRED, repository.location(), problem);
            return false;
        }
    }

    private static boolean isOfRecord(KnownDamage.Loss loss) {
        return Stream.of(FileKind.RECORD, FileKind.VOLUME_RECORD)
                .anyMatch(kind -> loss.id().startsWith(kind.directory() + "/"));
    }

    /**
     * Records what the open repository could not read, and ends the records of what is healed or gone. If nothing is known or suspected,
     * this takes one listing. It never fails the work that it follows.
     *
     * @return warnings
     */
    public List<Problem> reassess() {
        return reassess(Set.of());
    }

    /**
     * As {@link #reassess()}, after a step that has come across damage which it cannot locate.
     *
     * @param suspects the repositories that are checked in any case
     */
    public List<Problem> reassess(Set<DamageLog.Scope> suspects) {
        DamageRecorder recorder = recorder();
        try {
            for (DamageLog.State known : repository.damageLog().read()) {
                boolean isSuspect = suspects.contains(known.scope()) || !known.isEmpty();
                switch (known.scope()) {
                    case OUTER -> {
                        if (known.damage().losses().stream().anyMatch(CheckRepository::isOfRecord)) {
                            repairRecord();
                        }
                        if (isSuspect || !repository.suspectPacks().isEmpty()) {
                            recorder.checkOuter(STRUCTURE, CheckProgress.NONE);
                        }
                    }
                    case NESTED -> {
                        if (isSuspect || repository.nestedRepository().hasSuspectPacks()) {
                            recorder.checkVolumes(STRUCTURE, Optional.empty(), CheckProgress.NONE);
                        }
                    }
                }
            }
            return recorder.finish();
        } catch (Problem problem) {
            return List.of(new Problem(problem, ExitCode.DONE, UpkeepMessage.DAMAGE_NOT_RECORDED, problem));
        }
    }
}
