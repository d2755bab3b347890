package dev.jangada.operations.repository;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.operations.repository.catalog.RecordedSnapshots;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.repository.catalog.RestorePoint;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.CheckReport;
import dev.jangada.repository.check.CheckScope;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.format.KnownDamage;
import dev.jangada.volumes.maintenance.MissingVolumes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Checks a repository and records the result: in the damage log, which writers, prunes and the status read, and as audit records, which
 * lists and retention read. A result that cannot be recorded is a warning, because that must not hide it.
 */
final class DamageRecorder {
    /** Earlier releases name the thirtieths of the volume data in which they have found damage, with a bit for each. */
    private static final String DAMAGED_PARTS = "damagedParts";

    private static final int PACK_GROUPS = 30;

    /**
     * The result of checking the volume data.
     *
     * @param report empty if there is no volume repository
     * @param problems what keeps restic from opening the volume repository
     */
    record Volumes(Optional<CheckReport> report, MissingVolumes missing, List<Problem> problems, OpenDamage damage) {}

    /** The result of checking the outer repository. */
    record Outer(CheckReport report, OpenDamage damage) {}

    private final Cluster cluster;
    private final Repository repository;
    private final boolean stores;
    private final List<Problem> warnings = new ArrayList<>();
    private boolean hasChanged;

    /** @param stores whether results are recorded */
    DamageRecorder(Cluster cluster, Repository repository, boolean stores) {
        this.cluster = cluster;
        this.repository = repository;
        this.stores = stores;
    }

    Outer checkOuter(CheckScope scope, CheckProgress progress) {
        DamageLog.State before = repository.damageLog().read(DamageLog.Scope.OUTER);
        Instant begun = cluster.clock().instant();
        // Without the damage log, only reading everything can show that a backup is healed.
        boolean isLogLost = before.isEmpty() && hasDamagedBackup(RepositoryCatalog.of(repository));
        CheckReport report =
                repository.check(isLogLost ? CheckScope.structureAnd(PackSelection.all()) : scope, progress);
        report.lockProblem().ifPresent(warnings::add);
        if (before.isEmpty()
                && !isLogLost
                && report.isIntact()
                && report.archived().packs().isEmpty()) {
            return new Outer(report, new OpenDamage(Set.of()));
        }
        var catalog = RepositoryCatalog.of(repository);
        KnownDamage found = Losses.outer(report, catalog);
        var damage = new OpenDamage(found.losses());
        store(before, found);
        store(() -> markBackups(catalog, damage, begun));
        return new Outer(report, damage);
    }

    private boolean hasDamagedBackup(RepositoryCatalog catalog) {
        EvidenceIndex evidence = evidence(catalog);
        return catalog.backups(Optional.empty()).stream()
                .anyMatch(backup ->
                        evidence.damage(backup).filter(entry -> !entry.good()).isPresent());
    }

    private void markBackups(RepositoryCatalog catalog, OpenDamage damage, Instant begun) {
        EvidenceIndex evidence = evidence(catalog);
        // The newest come first: if the repository takes no more, they matter most.
        for (Backup backup : catalog.backups(Optional.empty()).reversed()) {
            Optional<EvidenceEntry> last = evidence.damage(backup);
            boolean isDamaged = damage.has(LossKind.BACKUP, backup.id());
            // What is archived was not read, so it is not known to be healed.
            if (isDamaged != last.filter(entry -> !entry.good()).isPresent()
                    && (isDamaged || !damage.isArchived(backup))) {
                Instant at = last.map(entry -> entry.begun().plusMillis(1))
                        .filter(begun::isBefore)
                        .orElse(begun);
                add(Evidence.of(
                        Evidence.Kind.DAMAGE,
                        backup,
                        at,
                        Duration.ZERO,
                        verdict(!isDamaged),
                        cluster.tool(),
                        Map.of(),
                        List.of()));
                hasChanged = true;
            }
        }
    }

    /**
     * Checks the volume data.
     *
     * @param read the backup whose verification this is; without one, an audit record is stored only if the verdict changes
     */
    Volumes checkVolumes(CheckScope scope, Optional<Backup> read, CheckProgress progress) {
        DamageLog.State before = repository.damageLog().read(DamageLog.Scope.NESTED);
        Instant begun = cluster.clock().instant();
        var catalog = RepositoryCatalog.of(repository);
        EvidenceIndex evidence = evidence(catalog);
        Map<String, Backup> newest = new TreeMap<>();
        catalog.backups(Optional.empty()).forEach(backup -> newest.put(backup.cluster(), backup));
        read.ifPresent(backup -> newest.put(backup.cluster(), backup));
        Map<String, EvidenceEntry> failed = new TreeMap<>();
        newest.keySet()
                .forEach(name -> evidence.last(Evidence.Kind.VOLUMES, name)
                        .filter(entry -> !entry.good())
                        .ifPresent(entry -> failed.put(name, entry)));
        List<PackSelection> unexplained =
                before.isEmpty() ? failed.values().stream().map(this::suspects).toList() : List.of();
        Optional<CheckReport> report = repository
                .nested()
                .map(volumes -> volumes.check(
                        unexplained.isEmpty()
                                ? scope
                                : CheckScope.structureAnd(scope.packs())
                                        .and(pack -> unexplained.stream().anyMatch(more -> more.includes(pack))),
                        progress));
        report.flatMap(CheckReport::lockProblem).ifPresent(warnings::add);
        MissingVolumes missing = missing(catalog);
        KnownDamage found = Losses.volumes(report, missing, catalog)
                .and(new KnownDamage(Set.of(), new RecordedSnapshots(repository).volumeLosses()));
        var damage = new OpenDamage(found.losses());
        store(before, found);
        store(() -> newest.forEach((name, backup) -> {
            Optional<Problem> problem = damage.of(Optional.of(name)).problem();
            boolean isAsked = read.filter(backup::equals).isPresent() && !damage.isArchived(backup);
            boolean isNews = failed.containsKey(name)
                    ? problem.isEmpty()
                    : problem.isPresent() && !catalog.runs(Optional.of(name)).isEmpty();
            if (isAsked || isNews) {
                add(Evidence.of(
                        Evidence.Kind.VOLUMES,
                        backup,
                        begun,
                        Duration.between(begun, cluster.clock().instant()),
                        verdict(problem.isEmpty()),
                        cluster.tool(),
                        Map.of("bytes", report.map(CheckReport::bytesRead).orElse(0L)),
                        problem.map(why -> why.in(Locale.ENGLISH)).stream().toList()));
            }
        }));
        return new Volumes(report, missing, repository.nestedRepository().problems(), damage);
    }

    /** The volume backups that any backup or moment lacks. */
    static MissingVolumes missing(RepositoryCatalog catalog) {
        return catalog.missing(points(catalog));
    }

    /** The backups and moments that can have volume data. */
    static List<RestorePoint> points(RepositoryCatalog catalog) {
        if (catalog.runs(Optional.empty()).isEmpty()) {
            return List.of();
        }
        try {
            return catalog.points(Optional.empty());
        } catch (Problem problem) {
            // The check of the outer repository reports a change log that cannot be opened.
            var _ = DamageReason.ofOrThrow(problem);
            return catalog.backups(Optional.empty()).stream()
                    .map(catalog::point)
                    .toList();
        }
    }

    /** The packs that can explain a failed verification of which the damage log knows nothing. */
    private PackSelection suspects(EvidenceEntry failed) {
        long parts;
        try {
            parts = new EvidenceStore(repository).read(failed).numbers().getOrDefault(DAMAGED_PARTS, -1L);
        } catch (Problem damaged) {
            return PackSelection.all();
        }
        return pack -> IntStream.range(0, PACK_GROUPS)
                .anyMatch(part -> (parts >>> part & 1) != 0
                        && PackSelection.part(part + 1, PACK_GROUPS).includes(pack));
    }

    private EvidenceIndex evidence(RepositoryCatalog catalog) {
        return new EvidenceIndex(
                catalog.auditRecords(Optional.empty()),
                new Backups(repository).time(catalog.backups(Optional.empty())));
    }

    private static Evidence.Verdict verdict(boolean isGood) {
        return isGood ? Evidence.Verdict.OK : Evidence.Verdict.FAILED;
    }

    private void add(Evidence evidence) {
        new EvidenceStore(repository).add(evidence).lockLeftBehind().ifPresent(warnings::add);
    }

    private void store(DamageLog.State before, KnownDamage found) {
        store(() -> {
            repository.damageLog().replace(before, found);
            hasChanged |= !found.losses().equals(before.damage().losses());
        });
    }

    private void store(Runnable write) {
        try {
            if (stores) {
                write.run();
            }
        } catch (Problem problem) {
            if (warnings.stream().noneMatch(warning -> warning.message() == UpkeepMessage.DAMAGE_NOT_RECORDED)) {
                warnings.add(new Problem(problem, ExitCode.DONE, UpkeepMessage.DAMAGE_NOT_RECORDED, problem));
            }
        }
    }

    /** Updates the status document if the damage has changed, and returns the warnings. */
    List<Problem> finish() {
        if (hasChanged) {
            cluster.name().ifPresent(name -> StatusPublisher.refresh(cluster, repository, name));
        }
        return List.copyOf(warnings);
    }
}
