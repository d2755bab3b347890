package dev.jangada.operations.install;

import dev.jangada.backup.Backups;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.kubespray.run.RunningObjects;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.BackupOperationMessage;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.backup.VerifyBackup;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.retention.PinBackup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Requires a recent verified backup before a change that cannot be undone. */
final class FreshBackup {

    private FreshBackup() {}

    /**
     * Looks for a recent and complete backup whose newest verification succeeded, and offers to create one if there is none. A backup of
     * another cluster does not count: the settings or the kubeconfig can describe another one than the inventory. If volumes are
     * enabled, neither does one without them, or whose volumes failed. Warns about the volume data that the backup lacks.
     *
     * @param cluster the cluster with its repository
     * @throws Problem if there is no such backup and the user declines, with the commands that create one; or if volumes are enabled,
     *     and the change destroys data that the backup lacks
     */
    static Backup require(Cluster cluster, TargetCluster target, NodeData data, ChangeListener listener) {
        Optional<String> uid = uid(target);
        Duration maxAge = cluster.settings().kubespray().backupMaxAge();
        Optional<Backup> newest;
        Optional<VolumeRun> volumes;
        boolean withVolumes = cluster.settings().volumes().enabled();
        try (Repository repository = cluster.repository().open()) {
            var backups = new Backups(repository);
            Optional<String> name = cluster.backups().clusterIn(backups);
            List<Backup> all = backups.list(name);
            var evidence = new EvidenceIndex(new EvidenceStore(repository).list(name), backups.time(all));
            newest = name.flatMap(known -> evidence.lastVerified(all, known))
                    .filter(backup -> isOf(uid, backups, backup));
            volumes = newest.filter(_ -> withVolumes)
                    .flatMap(backup -> intactVolumes(repository, backup))
                    .filter(data::isUpToDate);
        } catch (Problem noRepository) {
            throw new Problem(noRepository, ExitCode.REFUSED, ChangeMessage.NO_REPOSITORY, noRepository);
        }
        if (newest.isPresent()
                && newest.get().time().isAfter(cluster.clock().instant().minus(maxAge))
                && (!withVolumes || volumes.isPresent())) {
            requireVolumes(cluster, data, volumes);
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
        CreateBackup.Result result =
                create(cluster.withHosts(target.inventory().cluster().hosts().overrides()), listener);
        Backup created = result.created().backup();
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
        requireVolumes(cluster, data, result.volumes());
        listener.backupReady(created, true);
        return created;
    }

    /**
     * Keeps the way back for as long as a tag would, so that pins do not pile up. A pin that lasts about as long, or longer, stays.
     *
     * @return the pin that the backup has now
     * @throws Problem if it cannot be stored
     */
    static Pin pin(Cluster cluster, Backup backup) {
        Instant now = cluster.clock().instant();
        try (Repository repository = cluster.repository().open()) {
            return new EvidenceIndex(
                            new EvidenceStore(repository).list(Optional.of(backup.cluster())), TrustedTime.at(now))
                    .pin(backup, now.plus(Pin.OF_TAGGED).minus(Duration.ofDays(1)))
                    .orElseGet(() -> new PinBackup(cluster, repository).pin(backup, Optional.of(Pin.OF_TAGGED)));
        } catch (Problem problem) {
            throw new Problem(
                    problem,
                    ExitCode.REFUSED,
                    ChangeMessage.BACKUP_NOT_PINNED,
                    backup.id().brief(),
                    problem);
        }
    }

    /** The run of volume backups that belongs to a backup; empty if it has none, or some of its data is missing or known to be damaged. */
    static Optional<VolumeRun> intactVolumes(Repository repository, Backup backup) {
        RepositoryCatalog catalog = RepositoryCatalog.of(repository);
        return VolumeRuns.of(catalog.runs(Optional.of(backup.cluster())), backup)
                .filter(run ->
                        run.isComplete() && catalog.point(backup).missing().isEmpty())
                .filter(_ -> !OpenDamage.read(repository).affectsVolumesOf(backup))
                .map(new VolumeStore(repository).runs()::read);
    }

    private static void requireVolumes(Cluster cluster, NodeData data, Optional<VolumeRun> volumes) {
        volumes.map(run -> data.require(run, cluster.hints().command("jangada", "volumes", "plan")))
                .orElseGet(data::withoutBackup)
                .forEach(cluster.notices()::warn);
    }

    private static CreateBackup.Result create(Cluster cluster, ChangeListener listener) {
        CreateBackup.Result result;
        try (CreateBackup backup = CreateBackup.plan(cluster, CreateBackup.Request.DEFAULT);
                var view = listener.creatingBackup()) {
            var _ = cluster.backups().requireClusterName();
            result = backup.run(view.listener());
        }
        CreatedBackup created = result.created();
        created.manifest().warnings().forEach(cluster.notices()::warn);
        result.volumes()
                .flatMap(VolumeRun::failure)
                .ifPresent(why -> cluster.notices().warn(new Problem(null, ExitCode.DONE, why.localized())));
        if (!created.backup().complete()) {
            created.manifest().gaps().forEach(gap -> cluster.notices().warn(gap.problem()));
            throw new Problem(
                    ExitCode.INCOMPLETE,
                    BackupOperationMessage.CREATED_INCOMPLETE,
                    created.backup().id().brief());
        }
        return result;
    }

    private static void verify(Cluster cluster, Backup backup, ChangeListener listener) {
        VerifyBackup.Result result;
        try (VerifyBackup verify = VerifyBackup.plan(cluster, _ -> backup);
                var view = listener.verifyingBackup()) {
            result = verify.run(VerifyBackup.Request.ALL, new VerifyBackup.Listener() {
                @Override
                public void read(long bytes) {
                    view.listener().read(bytes);
                }
            });
        }
        result.warnings().forEach(cluster.notices()::warn);
        if (!result.verification().valid()) {
            throw new Problem(
                    ExitCode.CORRUPT,
                    BackupOperationMessage.NOT_SOUND,
                    backup.id().brief(),
                    result.verification().findings().size(),
                    cluster.hints().command("jangada", "repository", "check", "--read-data"));
        }
        result.volumes().damage().ifPresent(damage -> {
            throw damage;
        });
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
