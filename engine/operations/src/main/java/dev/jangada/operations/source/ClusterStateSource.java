package dev.jangada.operations.source;

import dev.jangada.backup.format.Backup;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.repository.Repository;
import java.util.Optional;

/**
 * A source with everything that a cluster stored, also what a restore does not bring back: an etcd file or a backup. It may cover kinds that
 * today's clusters no longer have.
 */
public interface ClusterStateSource extends ForwardingSource {

    /**
     * The backup that the objects come from.
     *
     * @param repository the repository that has it; open as long as the source
     * @param name what the user has asked for. That decides which volume data belongs to the objects
     */
    record Origin(Repository repository, Backup backup, SourceName.StoredBackup name) {

        /** A backup that was named. */
        public Origin(Repository repository, Backup backup) {
            this(repository, backup, new SourceName.StoredBackup(backup.id().toString()));
        }
    }

    /** Whether there is an object of a kind, so that a comparison need not name kinds without any. */
    boolean hasObjects(GroupKind kind);

    /** The backup; empty for an etcd file. */
    Optional<Origin> origin();
}
