package dev.jangada.backup.parts;

import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.create.EtcdSnapshotRequest;
import dev.jangada.backup.etcd.ImportedSnapshot;
import dev.jangada.backup.etcd.TakenSnapshot;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.hosts.EncryptionKeyTrial;
import dev.jangada.backup.hosts.KeyFile;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Platform;
import dev.jangada.kube.storage.EtcdSource;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The open sources of a backup: etcd's snapshot and the API.
 *
 * @param taken etcd's snapshot, if it was requested and succeeded
 * @param etcd the objects in it
 * @param api the cluster's API
 * @param gap why there is no snapshot, if one was requested
 * @param encryption how the keys on the hosts fit the encrypted values of the snapshot
 * @param warnings problems of etcd that did not damage the snapshot, or that it is kine and has none
 */
record BackupInputs(
        Optional<TakenSnapshot> taken,
        Optional<EtcdSource> etcd,
        Optional<ObjectSource> api,
        Optional<Gap> gap,
        Optional<EncryptionKeyTrial.Result> encryption,
        List<Problem> warnings) {

    /**
     * Waits for etcd's snapshot, if it is requested. If that fails, continues with the API alone, if there is one.
     *
     * @param keys waits for the EncryptionConfigurations of the hosts; only called if the snapshot has encrypted values
     * @throws Problem if there is nothing to read, or etcd and API belong to different clusters
     */
    static BackupInputs open(BackupRequest request, PendingSnapshot snapshot, Supplier<List<KeyFile>> keys) {
        if (request.etcd().isEmpty()) {
            return new BackupInputs(
                    Optional.empty(), Optional.empty(), request.api(), Optional.empty(), Optional.empty(), List.of());
        }
        TakenSnapshot taken;
        try {
            taken = snapshot.await();
            if (taken instanceof ImportedSnapshot imported && request.api().isPresent()) {
                SnapshotAge.requireRecent(
                        source(request.etcd().get(), imported, EncryptionConfiguration.NONE),
                        request.api().get());
            }
        } catch (Problem problem) {
            if (request.api().isEmpty()) {
                throw problem;
            }
            if (EtcdClient.isKine(problem)) {
                return new BackupInputs(
                        Optional.empty(),
                        Optional.empty(),
                        request.api(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(problem));
            }
            var gap = new Gap(BackupLayout.ETCD + "/" + BackupLayout.SNAPSHOT, problem);
            return new BackupInputs(
                    Optional.empty(), Optional.empty(), request.api(), Optional.of(gap), Optional.empty(), List.of());
        }
        EncryptionKeyTrial.Result trial = EncryptionKeyTrial.run(
                taken.snapshot().mvcc(), keys, request.hosts().isPresent());
        EtcdSource etcd = source(request.etcd().get(), taken, trial.keys());
        request.api().ifPresent(api -> requireOneCluster(etcd, api));
        return new BackupInputs(
                Optional.of(taken),
                Optional.of(etcd),
                request.api(),
                Optional.empty(),
                Optional.of(trial),
                taken.warnings());
    }

    private static EtcdSource source(
            EtcdSnapshotRequest request, TakenSnapshot taken, EncryptionConfiguration ofHosts) {
        EncryptionConfiguration keys =
                request.encryption().equals(EncryptionConfiguration.NONE) ? ofHosts : request.encryption();
        return EtcdSource.open(
                taken.snapshot().data(taken.takenAt(), taken.source()),
                taken.snapshot().mvcc().currentRevision(),
                keys,
                request.prefix());
    }

    private static void requireOneCluster(ObjectSource etcd, ObjectSource api) {
        Optional<String> one = etcd.provenance().clusterUid();
        Optional<String> other = api.provenance().clusterUid();
        if (one.isPresent() && other.isPresent() && !one.equals(other)) {
            throw new Problem(
                    ExitCode.REFUSED,
                    BackupMessage.TWO_CLUSTERS,
                    etcd.provenance().source(),
                    one.get(),
                    api.provenance().server().orElse(api.provenance().source()),
                    other.get());
        }
    }

    /** The uid of kube-system, where it is known. */
    Optional<String> clusterUid() {
        return api.flatMap(source -> source.provenance().clusterUid())
                .or(() -> etcd.flatMap(source -> source.provenance().clusterUid()));
    }

    /** Whether the version of the API server, or else that in the snapshot, is one of k0s. */
    boolean isK0s() {
        Optional<String> version =
                api.or(() -> etcd).flatMap(source -> source.provenance().kubernetesVersion());
        return Platform.of(version, Optional.empty()).equals(Optional.of(Platform.K0S));
    }
}
