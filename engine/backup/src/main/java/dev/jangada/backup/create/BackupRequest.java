package dev.jangada.backup.create;

import dev.jangada.backup.hosts.HostFilesRequest;
import dev.jangada.backup.hosts.Workstation;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * What to back up: cluster, sources, selection, tags.
 *
 * @param cluster the cluster's name, the same for all its backups
 * @param etcd etcd, if it can be reached; objects are then read from its snapshot
 * @param api the cluster's API, if it can be reached; used for what etcd's snapshot lacks; the caller closes it. Either
 *     etcd or the API must be present
 * @param hosts the hosts whose files to include, if there are any
 * @param workstation the settings and the inventory to include
 * @param selection which objects
 * @param isPart whether the selection was given for this backup only, so that it holds less than the cluster's regular
 *     backups
 * @param tags the user's tags, and {@link dev.jangada.backup.format.NumberTag#KEEP_FOR}
 * @param warnings warnings of the caller to store with the backup, for example that the API could not be reached
 * @param tool the name and version of this program
 * @param workFolder directory for the temporary copy of etcd's snapshot, with enough free space
 * @param clock the time
 * @param parallelism how many kinds are read at the same time, at least 1
 * @param progress receives the progress
 */
public record BackupRequest(
        String cluster,
        Optional<EtcdSnapshotRequest> etcd,
        Optional<ObjectSource> api,
        Optional<HostFilesRequest> hosts,
        Workstation workstation,
        Selection selection,
        boolean isPart,
        List<String> tags,
        List<Problem> warnings,
        String tool,
        Path workFolder,
        Clock clock,
        int parallelism,
        CreateProgress progress) {

    /** How many kinds are read at the same time by default. */
    public static final int DEFAULT_PARALLELISM = 4;

    public BackupRequest {
        tags = List.copyOf(tags);
        warnings = List.copyOf(warnings);
        if (etcd.isEmpty() && api.isEmpty()) {
            throw new IllegalArgumentException("neither etcd nor an API to read from");
        }
    }
}
