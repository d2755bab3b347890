package dev.jangada.operations.backup;

import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.replay.ChangeProof;
import dev.jangada.backup.replay.ReplayMessage;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.time.Duration;
import java.time.Instant;

/** Checks the recorded changes against a new backup, and stores the result as evidence. It only warns, because the backup is intact. */
final class ProveChanges {

    private ProveChanges() {}

    /** Returns the backup unchanged. */
    static CreatedBackup after(CreatedBackup created, Cluster cluster, Repository repository) {
        Instant begun = cluster.clock().instant();
        try {
            created.manifest()
                    .etcd()
                    .flatMap(etcd -> ChangeProof.of(repository, created.backup(), etcd, cluster.workFolder()))
                    .ifPresent(proof -> {
                        proof.damage().ifPresent(cluster.notices()::warn);
                        new EvidenceStore(repository)
                                .add(proof.evidence(
                                        begun,
                                        Duration.between(begun, cluster.clock().instant()),
                                        cluster.tool()))
                                .lockLeftBehind()
                                .ifPresent(cluster.notices()::warn);
                    });
        } catch (Problem problem) {
            cluster.notices().warn(ReplayMessage.LOG_NOT_CHECKED, problem);
        }
        return created;
    }
}
