package dev.jangada.operations.move;

import dev.jangada.backup.format.Backup;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.restore.StoredData;
import dev.jangada.volumes.restore.NodeVolumes;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One backup of a move, and the files that it has read itself. Unlike a restore, a move never takes those of an earlier backup.
 *
 * @param volumes by their PVCs
 */
record MoveBackup(Backup backup, Map<ObjectKey, StoredData> volumes) implements MovedVolumes {

    /**
     * Backs up the objects and volumes of the namespaces that a cluster selects.
     *
     * @param pvcs those that must be read completely
     * @throws Problem if one of them or an object is missing
     */
    static MoveBackup create(
            Cluster cluster, Repository repository, List<ObjectKey> pvcs, CreateBackup.Listener listener) {
        var request = new CreateBackup.Request(Set.of(CreateBackup.Input.API), List.of(), false, false)
                .withVolumes(pvcs.isEmpty() ? CreateBackup.Volumes.OMITTED : CreateBackup.Volumes.INCLUDED);
        CreateBackup.Result result;
        try (CreateBackup backup = CreateBackup.plan(cluster, request, Optional.of(() -> repository))) {
            result = backup.run(listener);
        }
        requireAllObjects(result);
        var volumes = new HashMap<ObjectKey, StoredData>();
        result.volumes().ifPresent(run -> pvcs.forEach(pvc -> volumes.put(pvc, files(run, pvc))));
        return new MoveBackup(result.created().backup(), volumes);
    }

    /** @throws Problem if a kind is missing */
    static void requireAllObjects(CreateBackup.Result result) {
        result.created().manifest().gaps().stream().findFirst().ifPresent(gap -> {
            throw new Problem(ExitCode.FAILED, MoveMessage.MOVE_NOT_READ, gap.name(), gap.problem());
        });
    }

    SourceName source() {
        return new SourceName.StoredBackup(backup.id().toString());
    }

    private static StoredData files(VolumeRun run, ObjectKey pvc) {
        var name = new VolumeName(pvc.namespace(), pvc.name());
        Optional<Remark> why = Stream.concat(run.gaps().stream(), run.notCovered().stream())
                .filter(gap -> gap.name().equals(name))
                .map(VolumeRun.Missing::reason)
                .findFirst();
        return run.stored().stream()
                .filter(stored -> why.isEmpty() && stored.summary().name().equals(name))
                .map(stored -> NodeVolumes.describe(stored.snapshot(), stored.summary()))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        ExitCode.FAILED,
                        MoveMessage.MOVE_NOT_READ,
                        pvc.path(),
                        why.or(run::failure)
                                .map(Remark::localized)
                                .orElse(LocalizedMessage.of(MoveMessage.MOVE_NOT_SELECTED))));
    }

    /** @throws Problem if a volume has changed although its workloads are stopped */
    void requireUnchanged() {
        volumes.forEach((pvc, files) -> {
            if (files.consistency().equals(Consistency.LIVE.code())) {
                throw new Problem(ExitCode.FAILED, MoveMessage.MOVE_STILL_WRITTEN, pvc.path());
            }
        });
    }
}
