package dev.jangada.operations.repository;

import dev.jangada.backup.changes.ChangeLogCopy;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.verify.ArchivedPacks;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.operations.repository.catalog.DataKind;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.check.AffectedSnapshot;
import dev.jangada.repository.check.CheckFinding;
import dev.jangada.repository.check.CheckReport;
import dev.jangada.repository.damage.DamageMessage;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.KnownDamage;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.volumes.maintenance.MissingVolumes;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.wal.WalStream;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says which backups, changes and volumes the findings of a check affect. */
final class Losses {
    private Losses() {}

    /** The damage in the outer repository. */
    static KnownDamage outer(CheckReport report, RepositoryCatalog catalog) {
        var losses = files(report, "");
        for (AffectedSnapshot snapshot : report.affected()) {
            // The file of a snapshot without a host is a loss itself.
            if (!snapshot.time().equals(Instant.EPOCH) || !snapshot.host().isEmpty()) {
                losses.add(Stream.of(DataKind.values())
                        .flatMap(kind -> as(kind, snapshot, catalog).stream())
                        .findFirst()
                        .orElseGet(() -> other(snapshot, "")));
            }
        }
        catalog.backups(Optional.empty()).stream()
                .filter(backup -> report.archived().snapshots().contains(backup.id()))
                .forEach(backup -> losses.add(archived(backup)));
        return new KnownDamage(report.damagedPacks(), losses);
    }

    private static KnownDamage.Loss archived(Backup backup) {
        return LossKind.ARCHIVED_BACKUP.loss(
                backup.id(), backup.cluster(), backup.id().brief());
    }

    private static Optional<KnownDamage.Loss> as(DataKind kind, AffectedSnapshot affected, RepositoryCatalog catalog) {
        Id id = affected.id();
        String cluster = affected.host();
        Optional<Snapshot> snapshot = Optional.ofNullable(catalog.snapshots().get(id));
        return switch (kind) {
            case BACKUPS ->
                snapshot.flatMap(found -> Backup.of(id, found)).map(_ -> LossKind.BACKUP.loss(id, cluster, id.brief()));
            case CHANGE_LOG ->
                snapshot.filter(ChangeLogCopy::isOfChangeLog).map(_ -> LossKind.CHANGES.loss(id, cluster, cluster));
            case AUDIT_RECORDS ->
                snapshot.flatMap(found -> EvidenceEntry.of(id, found))
                        .map(_ -> LossKind.AUDIT_RECORD.loss(id, cluster, id.brief()));
            case VOLUME_RUNS ->
                snapshot.filter(found -> found.tags().contains(Repository.VOLUME_RUN_TAG))
                        .map(_ -> LossKind.VOLUME_RUN.loss(id, cluster, id.brief()));
            case VOLUME_BACKUPS, WAL -> Optional.empty();
        };
    }

    /**
     * The damage to volume data.
     *
     * @param report empty if there is no volume repository
     */
    static KnownDamage volumes(Optional<CheckReport> report, MissingVolumes missing, RepositoryCatalog catalog) {
        String directory = (catalog.repository().nestedRepository().hasOwnKey()
                        ? Handle.OWN_KEY_DIRECTORY
                        : Handle.NESTED_DIRECTORY)
                + "/";
        Set<KnownDamage.Loss> losses =
                report.map(found -> files(found, directory)).orElseGet(HashSet::new);
        var damaged = new HashSet<VolumeBackup>();
        List<AffectedSnapshot> affected = report.map(CheckReport::affected).orElse(List.of());
        Map<Id, VolumeBackup> volumes = affected.isEmpty()
                ? Map.of()
                : catalog.volumes(Optional.empty()).all().stream()
                        .collect(Collectors.toMap(VolumeBackup::id, volume -> volume));
        Map<Id, Snapshot> documents = volumes.keySet()
                        .containsAll(affected.stream().map(AffectedSnapshot::id).toList())
                ? Map.of()
                : catalog.repository().nested().orElseThrow().snapshots().all((_, _) -> {});
        for (AffectedSnapshot snapshot : affected) {
            VolumeBackup volume = volumes.get(snapshot.id());
            if (volume == null) {
                losses.add(Optional.ofNullable(documents.get(snapshot.id()))
                        .flatMap(document -> WalStream.of(document.tags()))
                        .map(log -> LossKind.WAL.loss(
                                snapshot.id(), snapshot.host(), log.volume().toString()))
                        .orElseGet(() -> other(snapshot, directory)));
            } else {
                damaged.add(volume);
                losses.add(LossKind.VOLUME_BACKUP.loss(
                        volume.id(), volume.origin().cluster(), volume.name().toString()));
            }
        }
        Set<Id> archived = report.map(found -> found.archived().snapshots()).orElse(Set.of());
        for (Backup backup : catalog.backups(Optional.empty())) {
            if (!archived.isEmpty()
                    && catalog.point(backup).needs().volumes().stream()
                            .anyMatch(volume -> archived.contains(volume.id()))) {
                losses.add(archived(backup));
            }
            if (missing.backups().contains(backup.id())) {
                losses.add(LossKind.MISSING_VOLUMES.loss(
                        backup.id(), backup.cluster(), backup.id().brief()));
            }
            if (!damaged.isEmpty()
                    && catalog.point(backup).needs().volumes().stream().anyMatch(damaged::contains)) {
                losses.add(LossKind.DAMAGED_VOLUMES.loss(
                        backup.id(), backup.cluster(), backup.id().brief()));
            }
        }
        return new KnownDamage(report.map(CheckReport::damagedPacks).orElse(Set.of()), losses);
    }

    private static KnownDamage.Loss other(AffectedSnapshot snapshot, String directory) {
        String path = directory + FileKind.SNAPSHOT.directory() + "/" + snapshot.id();
        return LossKind.OTHER.loss(path, "", path);
    }

    private static LossKind byCause(LocalizedMessage why) {
        if (why.message() == DamageMessage.ARCHIVED) {
            return LossKind.ARCHIVED_FILE;
        }
        return isUnreadable(why) ? LossKind.UNREADABLE : LossKind.OTHER;
    }

    private static boolean isUnreadable(LocalizedMessage why) {
        return why.message() == DamageMessage.NOT_GIVEN;
    }

    private static Set<KnownDamage.Loss> files(CheckReport report, String directory) {
        var losses = new HashSet<KnownDamage.Loss>();
        ArchivedPacks.loss(report.archived(), directory).ifPresent(losses::add);
        for (CheckFinding finding : report.findings()) {
            if (finding instanceof CheckFinding.DamagedPack pack && isUnreadable(pack.why())) {
                String path = directory
                        + Handle.of(FileKind.PACK, pack.pack().toString()).path();
                losses.add(LossKind.UNREADABLE.loss(path, "", path));
            }
            if (finding instanceof CheckFinding.DamagedFile file) {
                String path = file.path();
                LossKind kind =
                        path.startsWith(FileKind.RECENT.directory() + "/") ? LossKind.CHANGES : byCause(file.why());
                losses.add(kind.loss(directory + path, "", directory + path));
            }
        }
        return losses;
    }
}
