package dev.jangada.server;

import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.create.EtcdSnapshotRequest;
import dev.jangada.backup.hosts.Workstation;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Requests for a backup of everything, and variants of them. */
public final class BackupRequests {

    private BackupRequests() {}

    public static BackupRequest of(
            String cluster,
            Optional<EtcdSnapshotRequest> etcd,
            Optional<ObjectSource> api,
            String tool,
            Path workFolder) {
        return new BackupRequest(
                cluster,
                etcd,
                api,
                Optional.empty(),
                Workstation.NONE,
                Selection.ALL,
                false,
                List.of(),
                List.of(),
                tool,
                workFolder,
                Clock.systemUTC(),
                BackupRequest.DEFAULT_PARALLELISM,
                CreateProgress.NONE);
    }

    public static BackupRequest withTags(BackupRequest request, List<String> others) {
        return new BackupRequest(
                request.cluster(),
                request.etcd(),
                request.api(),
                request.hosts(),
                request.workstation(),
                request.selection(),
                request.isPart(),
                others,
                request.warnings(),
                request.tool(),
                request.workFolder(),
                request.clock(),
                request.parallelism(),
                request.progress());
    }

    /** As with {@code backup create -n}. */
    public static BackupRequest withNamespace(BackupRequest request, String namespace) {
        return new BackupRequest(
                request.cluster(),
                request.etcd(),
                request.api(),
                request.hosts(),
                request.workstation(),
                Selection.ALL.withNamespaces(List.of(Glob.of(namespace)), List.of()),
                true,
                request.tags(),
                request.warnings(),
                request.tool(),
                request.workFolder(),
                request.clock(),
                request.parallelism(),
                request.progress());
    }

    public static BackupRequest withClock(BackupRequest request, Clock other) {
        return new BackupRequest(
                request.cluster(),
                request.etcd(),
                request.api(),
                request.hosts(),
                request.workstation(),
                request.selection(),
                request.isPart(),
                request.tags(),
                request.warnings(),
                request.tool(),
                request.workFolder(),
                other,
                request.parallelism(),
                request.progress());
    }
}
