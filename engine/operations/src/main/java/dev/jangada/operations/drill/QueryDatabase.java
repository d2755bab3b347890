package dev.jangada.operations.drill;

import dev.jangada.concurrent.Watched;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.source.SharedRepository;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceOpener;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.restore.StoredData;
import dev.jangada.volumes.drill.DatabaseCopy;
import dev.jangada.volumes.drill.StoredWorkload;
import dev.jangada.volumes.drill.WorkloadMessage;
import dev.jangada.volumes.exec.AttachedProgram;
import dev.jangada.volumes.restore.NeededDumps;
import dev.jangada.volumes.restore.VolumeRestoreMessage;
import dev.jangada.volumes.store.VolumeBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Runs a program of the user on the database of a backup, which is started beside production as in a drill, and removed afterwards.
 *
 * @param volume the name of a PVC or a dump
 * @param program with its arguments; empty for the usual client
 * @param isTyped whether a person types its input
 * @param limit for the restore, the start and the program together
 */
public record QueryDatabase(
        Cluster cluster, SourceName source, String volume, List<String> program, boolean isTyped, Duration limit) {

    /** The kubelet ends the Pod only if this process has not done so, which knows the reason. */
    private static final Duration KUBELET_DELAY = Duration.ofMinutes(1);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** Is told what happens before the program runs. */
    public interface Listener {
        /**
         * The files or the dump that will be read. If this throws, nothing is created.
         *
         * @param logUntil present if the server also replays its log
         */
        void onData(VolumeBackup data, Optional<Instant> logUntil);

        void onStep(LocalizedMessage step);

        /** A line from the log of a server that has not started. */
        void onLog(String line);

        /** The server accepts connections. */
        void onStarted();
    }

    /**
     * Returns the exit code of the program.
     *
     * @throws Problem if it was not run, or its output may be incomplete
     */
    public int run(AttachedProgram streams, Listener listener) {
        var _ = SourceVolumes.requireBackup(source);
        SourceOpener sources = cluster.sources();
        try (SharedRepository.Lease repository = sources.repository()) {
            SourceVolumes volumes = SourceVolumes.findWithLog(cluster.moments(), repository.repository(), source);
            // The warnings follow when it is known which data is used.
            VolumeBackup named =
                    volumes.require(volumes.name(volume, cluster.api().namespace()), _ -> {});
            VolumeBackup data = named.hasFiles()
                    ? new NeededDumps(volumes.store(), volumes.catalog())
                            .insteadOf(named)
                            .orElse(named)
                    : named;
            volumes.logFlaw(data).ifPresent(flaw -> {
                throw flaw.with(ExitCode.REFUSED);
            });
            SourceName.StoredBackup origin = volumes.sourceOf(named);
            try (ObjectSource objects = sources.open(origin.at().isEmpty() ? origin : substitute(volumes))) {
                StoredWorkload workload = WorkloadCheck.stored(objects, volumes).values().stream()
                        .filter(each -> each.files().containsValue(named)
                                || each.dump().filter(named::equals).isPresent())
                        .findFirst()
                        .orElseThrow(() -> new Problem(
                                ExitCode.REFUSED,
                                DrillOperationMessage.EXEC_NO_POD,
                                named.name().toString(),
                                copyCommand(named, origin)));
                warn(volumes, data.hasFiles() ? List.copyOf(workload.files().values()) : List.of(data));
                StoredData planned = volumes.describe(data);
                listener.onData(data, planned.replay().map(_ -> planned.time()));
                return run(volumes, objects, workload, data, streams, listener);
            } catch (Problem problem) {
                if (!problem.is(WorkloadMessage.COPY_NOT_STARTED)) {
                    throw problem;
                }
                String list = cluster.hints()
                        .command("jangada", "volumes", "list", named.name().toString());
                throw new Problem(
                        problem,
                        problem.exitCode(),
                        DrillOperationMessage.EXEC_NOT_STARTED,
                        problem,
                        list,
                        copyCommand(named, origin));
            }
        }
    }

    /** The backup that has the Pod and its Secrets, if retention has removed the one that was made with the data. */
    private static SourceName substitute(SourceVolumes volumes) {
        return volumes.backup()
                .map(backup -> new SourceName.StoredBackup(backup.id().brief()))
                .orElse(SourceName.StoredBackup.LATEST);
    }

    private String copyCommand(VolumeBackup data, SourceName origin) {
        String namespace = data.name().namespace();
        return cluster.hints()
                .command(
                        "jangada",
                        "restore",
                        "--from",
                        origin.toString(),
                        "-n",
                        namespace,
                        "--namespace-mapping",
                        namespace + "=" + namespace + "-copy");
    }

    private void warn(SourceVolumes volumes, List<VolumeBackup> used) {
        volumes.warnings(used).stream()
                .filter(warning -> !warning.is(VolumeRestoreMessage.WAL_REPLAYED))
                .forEach(cluster.notices()::warn);
        used.stream()
                .filter(backup -> backup.warnings() > 0)
                .flatMap(backup -> volumes.store().record(backup).warnings().stream())
                .distinct()
                .forEach(remark -> cluster.notices().warn(new Problem(null, ExitCode.DONE, remark.localized())));
    }

    private int run(
            SourceVolumes volumes,
            ObjectSource objects,
            StoredWorkload workload,
            VolumeBackup data,
            AttachedProgram streams,
            Listener listener) {
        long begun = System.nanoTime();
        var watched = new Watched(CHECK_INTERVAL, () -> {
            if (System.nanoTime() - begun > limit.toNanos()) {
                throw new Problem(ExitCode.FAILED, DrillOperationMessage.EXEC_OUT_OF_TIME, limit);
            }
        });
        try (var target = new DrillTarget(cluster, volumes);
                DatabaseCopy copy = target.prepare(objects, data.origin().cluster(), false, listener::onLog)
                        .copyOf(workload, limit.plus(KUBELET_DELAY), listener::onStep)) {
            return watched.get(() -> {
                DatabaseCopy.Started server = copy.start(data);
                listener.onStarted();
                return server.run(program, isTyped, streams);
            });
        }
    }
}
