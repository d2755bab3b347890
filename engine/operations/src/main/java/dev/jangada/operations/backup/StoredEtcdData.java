package dev.jangada.operations.backup;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.changes.Timeline;
import dev.jangada.backup.export.Export;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.backup.moment.IntactBase;
import dev.jangada.backup.moment.Moment;
import dev.jangada.backup.read.BackupEtcdSnapshot;
import dev.jangada.backup.replay.ReplayedSnapshot;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.source.KnownFailures;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;

/** The etcd data that a name such as {@code backup:ID} or {@code backup:@14:32:05} means. The repository stays open while it is used. */
public final class StoredEtcdData implements AutoCloseable {

    private final Backups backups;
    private final Backup backup;
    private final EtcdSnapshotInfo snapshot;
    private final Optional<Moment> moment;
    private final long revision;
    private final Path workFolder;
    private final Notices notices;

    private StoredEtcdData(Cluster cluster, Backups backups, SourceName.StoredBackup name, Optional<Moment> moment) {
        this.backups = backups;
        this.moment = moment;
        this.backup = moment.map(found -> found.base().backup())
                .orElseGet(() -> cluster.backups().findToRead(backups, name.id()));
        this.snapshot = backups.manifest(backup)
                .etcd()
                .orElseThrow(() -> new Problem(ExitCode.FAILED, BackupMessage.NO_ETCD, backup.sourceName()));
        this.revision =
                moment.map(Moment::revision).orElseGet(() -> name.revision().orElse(snapshot.revision()));
        this.workFolder = cluster.workFolder();
        this.notices = cluster.notices();
    }

    /**
     * Resolves a name.
     *
     * @throws Problem if there is no such backup, it has no etcd snapshot, or the moment is not covered
     */
    public static StoredEtcdData find(Cluster cluster, Backups backups, SourceName.StoredBackup name) {
        Optional<Moment> moment = cluster.moments().find(backups, name);
        try {
            return new StoredEtcdData(cluster, backups, name, moment);
        } catch (RuntimeException e) {
            moment.ifPresent(Moment::close);
            throw e;
        }
    }

    /**
     * Resolves a name for a recovery, or a restore of etcd.
     *
     * @throws Problem also if it is {@code latest}, and that is damaged or has failed its drill
     */
    public static StoredEtcdData findToRestore(Cluster cluster, Backups backups, SourceName.StoredBackup name) {
        StoredEtcdData data = find(cluster, backups, name);
        try {
            new KnownFailures(backups.repository(), data.backup)
                    .check(name, _ -> true, /* isForced= */ false)
                    .ifPresent(cluster.notices()::warn);
            return data;
        } catch (RuntimeException e) {
            data.close();
            throw e;
        }
    }

    /** The backup that has the snapshot. */
    public Backup backup() {
        return backup;
    }

    /** That snapshot, without later changes. */
    public EtcdSnapshotInfo snapshot() {
        return snapshot;
    }

    /** The revision that is meant: in the snapshot, or after it. */
    public long revision() {
        return revision;
    }

    /** The time of the moment, or else of the backup. */
    public Instant time() {
        return moment.map(Moment::time).orElseGet(backup::time);
    }

    /** The name that means the same data later, and on any machine. */
    public SourceName.StoredBackup pinnedName() {
        var name = new SourceName.StoredBackup(backup.id().toString());
        return revision == snapshot.revision() ? name : name.atRevision(revision);
    }

    /** The highest revision that clients are known to have seen, also in other timelines. */
    public long newestRevision() {
        long backedUp = backups.list(Optional.of(backup.cluster())).reversed().stream()
                .filter(Backup::withEtcd)
                .flatMap(one -> backups.manifestIfIntact(one).flatMap(BackupManifest::etcd).stream())
                .findFirst()
                .map(EtcdSnapshotInfo::revision)
                .orElse(0L);
        return LongStream.of(
                        snapshot.revision(),
                        backedUp,
                        moment.map(Moment::newestRevision).orElse(0L),
                        recordedEnds().stream().mapToLong(Point::revision).max().orElse(0))
                .max()
                .orElseThrow();
    }

    /** Until when the change log goes on after this data; empty if it does not. */
    public Optional<Instant> laterChanges() {
        return recordedEnds().stream()
                .filter(end -> end.revision() > revision)
                .map(Point::time)
                .filter(time()::isBefore)
                .max(Comparator.naturalOrder());
    }

    private List<Point> recordedEnds() {
        try {
            return ChangeLog.open(backups.repository(), backup.cluster()).timelines().stream()
                    .map(Timeline::last)
                    .toList();
        } catch (Problem unreadable) {
            // A backup can be restored without the change log.
            return List.of();
        }
    }

    /**
     * Writes a snapshot that has the {@link #revision}, as its newest one unless that is an earlier revision of the backup's snapshot.
     *
     * @param file the new file; its directory must exist
     * @return its size in bytes
     * @throws Problem if something is damaged, or the file cannot be written
     */
    public long export(Path file) {
        return read(
                later -> Export.etcd(() -> replay(later), file),
                base -> new Export(backups.repository(), base).etcd(file));
    }

    /**
     * Opens the same database as {@link #export} writes, in an unnamed temporary file. The caller closes it.
     *
     * @throws Problem if something is damaged, or the disk is full
     */
    public EtcdFile open() {
        if (snapshot.isSqlite()) {
            throw new Problem(ExitCode.USAGE, BackupMessage.SQLITE_NOT_ETCD, backup.sourceName());
        }
        return EtcdFile.of(read(
                later -> replay(later).database(),
                base -> BackupEtcdSnapshot.of(backups.repository(), base)
                        .extract(workFolder)
                        .intoDatabase()));
    }

    private <T> T read(Function<Moment, T> withChanges, Function<Backup, T> unchanged) {
        if (moment.isEmpty()) {
            return unchanged.apply(backup);
        }
        return IntactBase.read(
                backups,
                moment.get(),
                _ -> true,
                intact -> intact.hasChanges()
                        ? withChanges.apply(intact)
                        : unchanged.apply(intact.base().backup()),
                notices::warn);
    }

    private ReplayedSnapshot replay(Moment later) {
        return ReplayedSnapshot.of(
                backups.repository(), later.base().backup(), later.changes(ChangeFilter.ALL), revision, workFolder);
    }

    @Override
    public void close() {
        moment.ifPresent(Moment::close);
    }
}
