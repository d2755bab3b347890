package dev.jangada.operations.status;

import dev.jangada.backup.status.WalStatus;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.settings.VolumeSettings;
import dev.jangada.volumes.follow.FollowReport;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the state of PostgreSQL's write-ahead log, as far as the settings make it matter. */
final class WalStatusReader {

    private WalStatusReader() {}

    static WalStatus read(VolumeSettings settings, Repository repository, Map<Id, Snapshot> snapshots, String cluster) {
        if (settings.followsWal()) {
            Optional<List<WalStatus.Database>> reported = FollowReport.status(repository, cluster);
            return new WalStatus(reported.orElse(List.of()), reported.isEmpty(), List.of());
        }
        return settings.enabled() && settings.followWal().isEmpty()
                ? new WalStatus(List.of(), false, withPostgres(repository, snapshots, cluster))
                : WalStatus.NONE;
    }

    private static List<String> withPostgres(Repository repository, Map<Id, Snapshot> snapshots, String cluster) {
        try {
            return VolumeRuns.list(snapshots, Optional.of(cluster)).reversed().stream()
                    .filter(VolumeRuns.Entry::isFull)
                    .limit(1)
                    .flatMap(entry -> new VolumeStore(repository).runs().read(entry).stored().stream())
                    .map(VolumeRun.Stored::summary)
                    .filter(volume -> volume.method().readsPvc()
                            && volume.database().equals(Optional.of(DatabaseKind.POSTGRESQL.title())))
                    .map(volume -> volume.name().toString())
                    .sorted()
                    .toList();
        } catch (Problem reportedWithTheVolumes) {
            return List.of();
        }
    }
}
