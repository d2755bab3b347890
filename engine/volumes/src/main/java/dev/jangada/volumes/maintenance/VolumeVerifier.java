package dev.jangada.volumes.maintenance;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.filetree.StoredTree;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.check.CheckFinding;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.CheckReport;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Verifies volume data and stores the verdict as an audit record. Every verification checks the structure of the whole volume repository,
 * looks for the {@link MissingVolumes} of the whole cluster, and reads the parts again in which the last one found damage, so that a good verdict never hides a bad one.
 */
public final class VolumeVerifier {

    /** Successive samples read all packs in this many parts. */
    private static final int SAMPLE_PARTS = 30;

    private static final CheckReport NOTHING_READ =
            new CheckReport(List.of(), List.of(), 0, 0, 0, 0, 0, Optional.empty());

    private static final String LAST_PART = "lastPart";

    /** A bit for each part, the lowest for the first. */
    private static final String DAMAGED_PARTS = "damagedParts";

    /**
     * The result of a verification. Damage is a result, not an error.
     *
     * @param damage what is damaged, and what to do; empty if everything that was read is intact
     * @param affected the volume backups that cannot be restored completely
     */
    public record Result(
            CheckReport report, Optional<Problem> damage, List<VolumeBackup> affected, List<Problem> warnings) {}

    private final Repository repository;
    private final VolumeStore store;
    private final Backup backup;
    private final Optional<String> tool;
    private final Clock clock;

    /**
     * Works on an open repository; the caller closes it.
     *
     * @param backup the backup that the audit record is about
     * @param tool the program with its version; empty to store no audit record
     */
    public VolumeVerifier(Repository repository, Backup backup, Optional<String> tool, Clock clock) {
        this.repository = repository;
        this.store = new VolumeStore(repository);
        this.backup = backup;
        this.tool = tool;
        this.clock = clock;
    }

    /** Reads the next thirtieth of all volume data; empty if there is none, and none is missing. */
    public Optional<Result> sample(CheckProgress progress) {
        Optional<Problem> missing = missing();
        if (missing.isEmpty() && repository.nested().isEmpty()) {
            return Optional.empty();
        }
        Map<String, Long> last = lastNumbers();
        int part = Math.floorMod(last.getOrDefault(LAST_PART, 0L), SAMPLE_PARTS) + 1;
        return Optional.of(verify(missing, PackSelection.part(part, SAMPLE_PARTS), part, last, progress));
    }

    /** Reads all volume data that a restore from the backup would use; empty if there is none, and none is missing. */
    public Optional<Result> all(CheckProgress progress) {
        Collection<VolumeBackup> wanted = store.catalog(Optional.of(backup.cluster()))
                .find(new AsOf.OfBackup(backup))
                .values();
        Optional<Problem> missing = missing();
        if (missing.isEmpty() && wanted.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Long> last = lastNumbers();
        PackSelection packs =
                repository.nested().map(volumes -> packs(volumes, wanted)).orElseGet(PackSelection::none);
        return Optional.of(verify(missing, packs, last.getOrDefault(LAST_PART, 0L), last, progress));
    }

    private Optional<Problem> missing() {
        return MissingVolumes.find(repository, new Backups(repository).list(Optional.of(backup.cluster())))
                .problem(repository.location());
    }

    private static PackSelection packs(Repository volumes, Collection<VolumeBackup> wanted) {
        var packs = new HashSet<Id>();
        try {
            MasterIndex index = volumes.reloadIndex();
            for (VolumeBackup volume : wanted) {
                new StoredTree(volumes, Node.directory("root", NodeAttributes.of(0, volume.time()), volume.tree()))
                        .walk(
                                "",
                                (_, node) -> node.content()
                                        .forEach(blob ->
                                                index.find(Blob.data(blob)).forEach(place -> packs.add(place.pack()))));
            }
            return packs::contains;
        } catch (Problem problem) {
            if (problem.exitCode() != ExitCode.CORRUPT) {
                throw problem;
            }
            return PackSelection.all();
        }
    }

    private Result verify(
            Optional<Problem> missing,
            PackSelection packs,
            long lastPart,
            Map<String, Long> last,
            CheckProgress progress) {
        Instant begun = clock.instant();
        long suspect = last.getOrDefault(DAMAGED_PARTS, 0L);
        Optional<Repository> nested = repository.nested();
        CheckReport report = nested.map(volumes ->
                        volumes.check(pack -> packs.includes(pack) || (suspect & partBit(pack)) != 0, progress))
                .orElse(NOTHING_READ);
        VolumeCatalog catalog = store.catalog(Optional.empty());
        List<VolumeBackup> affected = report.affected().stream()
                .flatMap(snapshot -> catalog.byId(snapshot.id()).stream())
                .toList();
        Optional<Problem> damage = nested.filter(_ -> !report.isIntact())
                .map(volumes -> damage(volumes, affected))
                .or(() -> missing);
        var warnings = new ArrayList<>(repository.nestedProblems());
        missing.filter(_ -> !report.isIntact()).ifPresent(warnings::add);
        report.lockProblem().ifPresent(warnings::add);
        long damagedParts = report.findings().stream()
                .mapToLong(finding -> finding instanceof CheckFinding.DamagedPack pack ? partBit(pack.pack()) : 0)
                .reduce(0, (one, other) -> one | other);
        tool.flatMap(program -> record(Evidence.of(
                        Evidence.Kind.VOLUMES,
                        backup,
                        begun,
                        Duration.between(begun, clock.instant()),
                        damage.isEmpty() ? Evidence.Verdict.OK : Evidence.Verdict.FAILED,
                        program,
                        Map.of("bytes", report.bytesRead(), LAST_PART, lastPart, DAMAGED_PARTS, damagedParts),
                        damage.map(problem -> problem.in(Locale.ENGLISH)).stream()
                                .toList())))
                .ifPresent(warnings::add);
        return new Result(report, damage, affected, warnings);
    }

    private static long partBit(Id pack) {
        return IntStream.range(0, SAMPLE_PARTS)
                .filter(part -> PackSelection.part(part + 1, SAMPLE_PARTS).includes(pack))
                .mapToLong(part -> 1L << part)
                .sum();
    }

    private static Problem damage(Repository volumes, List<VolumeBackup> affected) {
        List<String> names = affected.stream()
                .map(volume -> volume.name().toString())
                .distinct()
                .sorted()
                .toList();

        return new Problem(
                ExitCode.CORRUPT,
                MaintenanceMessage.VOLUME_DATA_DAMAGED,
                volumes.location(),
                names.size(),
                MissingVolumes.some(names));
    }

    /** If the last record is damaged, so may be any part. */
    private Map<String, Long> lastNumbers() {
        var evidence = new EvidenceStore(repository);
        var index = new EvidenceIndex(
                evidence.list(Optional.of(backup.cluster())), new Backups(repository, clock).time(List.of(backup)));
        Optional<EvidenceEntry> last = index.last(Evidence.Kind.VOLUMES, backup.cluster());
        try {
            return last.map(entry -> evidence.read(entry).numbers()).orElse(Map.of());
        } catch (Problem damaged) {
            return last.orElseThrow().good() ? Map.of() : Map.of(DAMAGED_PARTS, -1L);
        }
    }

    /** A failure is only a warning, because it must not hide the verdict. */
    private Optional<Problem> record(Evidence evidence) {
        try {
            return new EvidenceStore(repository).add(evidence).lockLeftBehind();
        } catch (Problem problem) {
            return Optional.of(new Problem(problem, ExitCode.DONE, MaintenanceMessage.RESULT_NOT_STORED, problem));
        }
    }
}
