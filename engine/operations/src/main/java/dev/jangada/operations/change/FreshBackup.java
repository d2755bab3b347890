package dev.jangada.operations.change;

import dev.jangada.backup.Backups;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.kubespray.run.RunningObjects;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.BackupOperationMessage;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.backup.VerifyBackup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Requires a recent verified backup before a change that cannot be undone. */
final class FreshBackup {

    private FreshBackup() {}

    /**
     * Looks for a recent and complete backup whose newest verification succeeded, and offers to create one if there is none. A backup of
     * another cluster does not count: the settings or the kubeconfig can describe another one than the inventory.
     *
     * @param cluster the cluster with its repository
     * @throws Problem if there is no such backup and the user declines; the message names the commands that create one
     */
    static Backup require(Cluster cluster, TargetCluster target, ChangeListener listener) {
        Optional<String> uid = uid(target);
        Duration maxAge = cluster.settings().kubespray().backupMaxAge();
        Optional<Backup> newest;
        try (Repository repository = cluster.repository().open()) {
            var backups = new Backups(repository);
            Optional<String> name = cluster.backups().clusterIn(backups);
            List<Backup> all = backups.list(name);
            var evidence = new EvidenceIndex(new EvidenceStore(repository).list(name), backups.time(all));
            newest = name.flatMap(known -> evidence.lastVerified(all, known))
                    .filter(backup -> isOf(uid, backups, backup));
        } catch (Problem noRepository) {
            throw new Problem(noRepository, ExitCode.REFUSED, ChangeMessage.NO_REPOSITORY, noRepository);
        }
        if (newest.isPresent()
                && newest.get().time().isAfter(cluster.clock().instant().minus(maxAge))) {
            listener.backupReady(newest.get(), false);
            return newest.get();
        }
        if (!listener.offerBackup(newest)) {
            throw new Problem(
                    ExitCode.REFUSED,
                    ChangeMessage.NO_FRESH_BACKUP,
                    cluster.hints().command("jangada", "backup", "create"),
                    cluster.hints().command("jangada", "backup", "verify", Backups.LATEST));
        }
        Backup created =
                create(cluster.withHosts(target.inventory().cluster().hosts().overrides()), listener);
        verify(cluster, created, listener);
        try (Repository repository = cluster.repository().open()) {
            if (!isOf(uid, new Backups(repository), created)) {
                throw new Problem(
                        ExitCode.REFUSED,
                        ChangeMessage.BACKUP_OF_OTHER,
                        created.id().brief(),
                        target.name());
            }
        }
        listener.backupReady(created, true);
        return created;
    }

    private static Backup create(Cluster cluster, ChangeListener listener) {
        CreatedBackup created;
        try (CreateBackup backup = CreateBackup.plan(cluster, CreateBackup.Request.DEFAULT);
                var view = listener.creatingBackup()) {
            var _ = cluster.backups().requireClusterName();
            created = backup.run(view.listener());
        }
        if (!created.backup().complete()) {
            created.manifest().gaps().forEach(gap -> cluster.notices().warn(gap.problem()));
            throw new Problem(
                    ExitCode.INCOMPLETE,
                    BackupOperationMessage.CREATED_INCOMPLETE,
                    created.backup().id().brief());
        }
        return created.backup();
    }

    private static void verify(Cluster cluster, Backup backup, ChangeListener listener) {
        VerifyBackup.Result result;
        try (VerifyBackup verify = VerifyBackup.plan(cluster, _ -> backup);
                var view = listener.verifyingBackup()) {
            result = verify.run(true, cluster.clock(), view.listener());
        }
        result.warning().ifPresent(cluster.notices()::warn);
        if (!result.verification().valid()) {
            throw new Problem(
                    ExitCode.CORRUPT,
                    BackupOperationMessage.NOT_SOUND,
                    backup.id().brief(),
                    result.verification().findings().size(),
                    cluster.hints().command("jangada", "repository", "check", "--read-data"));
        }
    }

    /** The UID of the namespace {@code kube-system}; empty if the control plane does not answer. */
    private static Optional<String> uid(TargetCluster target) {
        try {
            return target.onControlPlane(RunningObjects::clusterUid);
        } catch (Problem noAnswer) {
            return Optional.empty();
        }
    }

    /** Whether a backup is of a cluster. If either UID is unknown, the matching name is enough. */
    private static boolean isOf(Optional<String> uid, Backups backups, Backup backup) {
        Optional<String> saved = backups.manifest(backup).clusterUid();
        return uid.isEmpty() || saved.isEmpty() || saved.equals(uid);
    }
}
