package dev.jangada.operations.restore.dumps;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Interruption;
import dev.jangada.filetree.Transfer;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.volumes.backup.DumpCopy;
import dev.jangada.volumes.database.DatabaseServer;
import dev.jangada.volumes.database.DatabaseWarning;
import dev.jangada.volumes.database.LoadableDump;
import dev.jangada.volumes.exec.WorkloadName;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.StoredDump;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Loads a stored database dump into a running server. Planning changes nothing. */
public final class LoadDump implements AutoCloseable {

    private final Cluster cluster;
    private final VolumeStore store;
    private final LiveSource target;
    private final VolumeBackup backup;
    private final StoredDump dump;
    private final List<Remark> warnings;
    private final Optional<RepositoryLock> lock;
    private final LoadableDump loadable;
    private final Container container;

    /**
     * Where a dump goes.
     *
     * @param namespace empty for the one that it is from
     * @param pod empty for the one that it is from, or another of its Deployment
     */
    public record Destination(SourceName.Live cluster, Optional<String> namespace, Optional<String> pod) {}

    /**
     * Finds the Pod, checks its login, and reads the whole dump once, so that damage shows before a database is dropped.
     *
     * @throws Problem if the dump cannot be loaded
     */
    public LoadDump(Cluster cluster, SourceVolumes volumes, VolumeBackup backup, Destination to) {
        if (backup.dumps() == 0) {
            throw new Problem(
                    ExitCode.USAGE,
                    LoadMessage.LOAD_NOT_A_DUMP,
                    backup.name().toString(),
                    cluster.hints().command("jangada", "volumes", "list"));
        }
        this.cluster = cluster;
        this.store = volumes.store();
        this.backup = backup;
        VolumeRecord record = volumes.store().record(backup);
        this.dump = record.dumps().getFirst();
        this.warnings = record.warnings();
        this.target = cluster.sources().openLive(to.cluster());
        Optional<RepositoryLock> taken = Optional.empty();
        try {
            taken = volumes.store().content(backup).repository().lockForReading();
            this.loadable = LoadableDump.of(volumes.store(), backup)
                    .orElseThrow(() -> new Problem(
                            ExitCode.USAGE,
                            LoadMessage.LOAD_UNKNOWN_FORMAT,
                            backup.name().toString(),
                            cluster.hints()
                                    .command(
                                            "jangada",
                                            "volumes",
                                            "cat",
                                            backup.name().toString(),
                                            "--from",
                                            volumes.sourceOf(backup).toString())));
            this.container = findContainer(to);
            loadable.check(PodExec.of(target), container);
            var _ = loadable.bytes();
        } catch (RuntimeException e) {
            taken.ifPresent(RepositoryLock::close);
            target.close();
            throw e;
        }
        this.lock = taken;
    }

    private Container findContainer(Destination to) {
        String namespace = to.namespace().orElse(backup.name().namespace());
        String wanted = to.pod().orElse(dump.pod());
        // The Pods of other workloads may be shards, and keep their names.
        boolean takesReplica = to.pod().isEmpty() && backup.name().name().endsWith(".deployment");
        var pods = new ArrayList<ObjectNode>();
        new VolumeApi(target).list(VolumeApi.POD, VolumeApi.in(namespace), pod -> {
            if (Pods.isRunning(pod)
                    && (VolumeApi.name(pod).equals(wanted)
                            || (takesReplica
                                    && WorkloadName.ofController(pod)
                                            .equals(backup.name().name())))) {
                pods.add(pod);
            }
        });
        ObjectNode pod = pods.stream()
                .min(Comparator.comparing(found -> !VolumeApi.name(found).equals(wanted)))
                .orElseThrow(() -> new Problem(ExitCode.FAILED, LoadMessage.LOAD_NO_POD, namespace, wanted));
        return loadable.containerIn(pod);
    }

    public VolumeBackup backup() {
        return backup;
    }

    /** What was suspicious about the dump when it was made. */
    public List<Remark> warnings() {
        return warnings;
    }

    /** The name of the database product. */
    public String product() {
        return loadable.server().product();
    }

    public Container container() {
        return container;
    }

    /** The context of the target. */
    public String cluster() {
        return target.provenance().context().orElse("");
    }

    /**
     * The databases that {@link #save} has stored under a name.
     *
     * @param id the value of {@code --undo}
     * @throws Problem if there are none
     */
    public static VolumeBackup saved(SourceVolumes volumes, VolumeName name, String id) {
        return volumes.catalog().all().stream()
                .filter(copy ->
                        copy.name().equals(name) && copy.origin().undoOf().equals(Optional.of(id)))
                .findFirst()
                .orElseThrow(() -> new Problem(ExitCode.USAGE, LoadMessage.LOAD_NO_SAVED_DUMP, name.toString(), id));
    }

    /**
     * Stores a dump of the current databases, for as long as the copies that restores save.
     *
     * @return the arguments of {@code volumes load} that load it
     * @throws Problem if that fails
     */
    public List<String> save(Transfer.Progress progress) {
        var name = new VolumeName(container.namespace(), WorkloadName.ofPod(container.pod()));
        String id = UUID.randomUUID().toString().substring(0, 8);
        DatabaseServer server = loadable.server();
        try (VolumeWriter writer =
                store.write(Origin.undo(backup.origin().cluster(), id, cluster.tool()), Optional.empty())) {
            DumpCopy.Result saved = new DumpCopy(name, server.dumpFileName(), Optional.empty())
                    .store(
                            writer,
                            Optional.empty(),
                            Transfer.DEFAULT.withProgress(progress),
                            store.clock(),
                            () -> server.dump(PodExec.of(target), container));
            // One that cannot be loaded is no way back.
            if (saved.stored().warnings().stream()
                    .anyMatch(warning -> warning.code().equals(DatabaseWarning.DUMP_ROW_TOO_LARGE.code()))) {
                throw new Problem(ExitCode.REFUSED, DatabaseWarning.DUMP_ROW_TOO_LARGE, container.podName());
            }
        } catch (Problem problem) {
            throw Interruption.caused(problem)
                    ? problem
                    : new Problem(problem, ExitCode.REFUSED, LoadMessage.LOAD_NOT_SAVED, container.podName(), problem);
        }
        return List.of(name.toString(), "--undo", id, "--to", new SourceName.Live(cluster()).toString());
    }

    /**
     * Replaces the databases that are in the dump.
     *
     * @throws Problem if that fails
     */
    public void run(Transfer.Progress progress) {
        // A client may have connected while the user read the plan.
        loadable.check(PodExec.of(target), container);
        loadable.load(PodExec.of(target), container, progress);
    }

    @Override
    public void close() {
        lock.ifPresent(RepositoryLock::close);
        target.close();
    }
}
