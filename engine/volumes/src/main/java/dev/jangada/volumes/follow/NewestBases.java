package dev.jangada.volumes.follow;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.restore.StoredPostgres;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.wal.WalCatalog;
import dev.jangada.volumes.wal.WalChain;
import dev.jangada.volumes.wal.WalEnd;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The newest volume backup of each PostgreSQL server, which its log must continue. It reads each of them once. For one thread. */
final class NewestBases {

    /** A restore writes all log since the backup into the volume, and the server replays it before it starts. */
    private static final long MIN_LOG_LIMIT = 1L << 30;

    /** A backup reads the whole database, so a larger one may have more log. */
    private static final int DATA_PER_LOG = 10;

    /** What a log needs. */
    enum Need {
        NOTHING,
        /** It is long. */
        NEWER_BACKUP,
        /** No backup leads to its end. */
        BACKUP,
        /** The same, but a backup might replace the last data of a lost database, or would be inconsistent again. */
        BACKUP_BY_USER
    }

    /** @param server empty if its log cannot be replayed */
    record Base(VolumeBackup backup, String dataDirectory, Optional<StoredPostgres> server) {}

    private record Pair(Id backup, String stream) {}

    private final VolumeStore store;
    private final String cluster;
    private final Map<Id, Optional<Base>> read = new HashMap<>();
    private final Map<Pair, Optional<WalEnd>> joins = new HashMap<>();

    NewestBases(Repository repository, String cluster) {
        this.store = new VolumeStore(repository);
        this.cluster = cluster;
    }

    /**
     * Lists the volume backups.
     *
     * @param damaged receives the failure of each one that cannot be read
     */
    Map<VolumeName, Base> list(Consumer<Problem> damaged) {
        List<VolumeBackup> newest = store.catalog(Optional.of(cluster)).find(new AsOf.Newest()).values().stream()
                .filter(StoredPostgres::mayBeIn)
                .toList();
        Set<Id> ids = newest.stream().map(VolumeBackup::id).collect(Collectors.toSet());
        read.keySet().retainAll(ids);
        joins.keySet().removeIf(pair -> !ids.contains(pair.backup()));
        var bases = new HashMap<VolumeName, Base>();
        for (VolumeBackup backup : newest) {
            try {
                read.computeIfAbsent(backup.id(), _ -> read(backup, newest))
                        .ifPresent(base -> bases.put(backup.name(), base));
            } catch (Problem problem) {
                damaged.accept(problem);
            }
        }
        return bases;
    }

    private Optional<Base> read(VolumeBackup backup, List<VolumeBackup> all) {
        List<VolumeBackup> namespace = all.stream()
                .filter(other -> other.name().namespace().equals(backup.name().namespace()))
                .toList();
        return StoredPostgres.dataDirectory(store, backup)
                .map(directory -> new Base(backup, directory, StoredPostgres.in(store, backup, namespace)));
    }

    /** @throws Problem if the repository cannot be read */
    Need need(Base base, StreamEnds.End end, WalCatalog catalog) {
        StoredPostgres server = base.server()
                .filter(found -> found.isConsistent()
                        && found.control().system() == end.stream().system())
                .orElse(null);
        if (server == null) {
            return Need.BACKUP_BY_USER;
        }
        var chain = new WalChain(catalog, end.stream());
        var pair = new Pair(base.backup().id(), end.stream().id());
        try {
            // A backup can be ahead of the stored log for some seconds, so only a later log settles that they differ.
            if (!joins.containsKey(pair)) {
                WalEnd last = server.end();
                boolean fits = chain.after(last).isPresent();
                if (!fits && !end.span().until().isAfter(base.backup().summary().finished())) {
                    return Need.NOTHING;
                }
                joins.put(pair, Optional.of(last).filter(_ -> fits));
            }
        } catch (Problem problem) {
            if (problem.exitCode() != ExitCode.CORRUPT) {
                throw problem;
            }
            return Need.BACKUP;
        }
        long limit = Math.max(MIN_LOG_LIMIT, base.backup().summary().bytes() / DATA_PER_LOG);
        return Objects.requireNonNull(joins.get(pair))
                .filter(last -> chain.reach(last.record())
                        .filter(reach -> reach.position() >= end.span().to())
                        .isPresent())
                .map(last -> end.span().to() - last.position() > limit ? Need.NEWER_BACKUP : Need.NOTHING)
                .orElse(Need.BACKUP);
    }
}
