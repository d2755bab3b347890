package dev.jangada.server.data;

import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.repository.contents.BrowseRepository;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.time.Duration;
import java.util.Optional;

/**
 * The cluster that the web UI shows.
 *
 * @param allowsChanges whether the pages may change something
 * @param timeout the time limit of each status check
 */
public record ServedCluster(Cluster cluster, boolean allowsChanges, Duration timeout) {

    /** The cluster without warnings on the terminal: the pages show what is wrong, each time they are loaded. */
    public Cluster silent() {
        return cluster.withDialog(Notices.SILENT, cluster.user().prompt());
    }

    /** The cluster without warnings or questions on the terminal, for what a page polls. */
    public Cluster unattended() {
        return cluster.withDialog(Notices.SILENT, UserPrompt.NONE);
    }

    /**
     * The name under which the cluster's backups are kept: from the caller or the settings, else that of the kubeconfig's context, else
     * that of the only cluster in the repository.
     *
     * @param open the open repository, if there is one
     * @throws Problem if none of these leads to a name
     */
    String name(Optional<Repository> open) {
        return cluster.name().orElseGet(() -> {
            try {
                return cluster.api().contextName();
            } catch (Problem noContext) {
                return open.flatMap(repository -> new BrowseRepository(cluster, repository).clusterName())
                        .orElseThrow(() -> noContext);
            }
        });
    }
}
