package dev.jangada.volumes.drill;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.Interruption;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.database.LoadableDump;
import dev.jangada.volumes.mount.Leftovers;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.restore.NodeVolumes;
import dev.jangada.volumes.store.VolumeStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Restores the data of workloads into temporary namespaces, starts and checks it there, and removes everything. Not thread-safe. */
public final class WorkloadDrill {

    /** When the kubelet ends the Pod of a drill that was killed, at the latest. */
    static final Duration MAX_POD_LIFETIME = Duration.ofDays(7);

    /** An application gets this time to start, or as long as its restore took. */
    private static final Duration MIN_START_LIMIT = Duration.ofMinutes(10);

    /** Indexes and the log make a database larger than its dump. */
    private static final int DUMP_GROWTH = 3;

    private static final Duration REMOVAL_TIMEOUT = Duration.ofMinutes(2);

    /**
     * What a drill works with. The caller closes all of it.
     *
     * @param objects the backup
     * @param hasAllObjects whether an object that the backup lacks was missing in the cluster
     * @param output receives logs and the output of commands, which may contain secrets
     */
    public record Context(
            VolumeApi api,
            NodeHosts hosts,
            NodeVolumes.Storage storage,
            SystemDirectories system,
            ObjectSource objects,
            boolean hasAllObjects,
            Path stateFolder,
            Consumer<String> output) {}

    /**
     * The result for one workload.
     *
     * @param isOutOfTime whether the time limit has ended it
     */
    public record Result(DrilledWorkload workload, List<DrillRecord.Check> checks, boolean isOutOfTime) {}

    private final Context context;
    private final VolumeApi api;
    private final VolumeStore store;
    private final Set<String> imagesWithoutPull = new ConcurrentSkipListSet<>();

    /** Removes what killed drills have left. */
    public WorkloadDrill(Context context) {
        this.context = context;
        this.api = context.api();
        this.store = context.storage().store();
        var _ = Leftovers.remove(
                api, context.stateFolder(), Selection.ALL, context.storage().warnings());
    }

    /**
     * Drills one workload. Whatever goes wrong is part of the result.
     *
     * @param earlierRows how many rows its last drill has counted, or 0
     */
    public Result run(StoredWorkload workload, long earlierRows, Duration limit) {
        var statements = new Statements(workload.name(), context.output());
        boolean isOutOfTime;
        try (Background<Boolean> work = Background.start(() -> {
            drill(workload, limit, statements);
            return true;
        })) {
            Backoff.Pauses pauses = Backoff.doubling(Duration.ofMillis(100), Duration.ofMillis(100))
                    .withLimit(limit)
                    .start();
            while (!work.isDone() && !pauses.isOver()) {
                pauses.sleep();
            }
            isOutOfTime = !work.isDone() || !work.await();
        }
        if (isOutOfTime) {
            statements.outOfTime();
        }
        statements.compareRows(earlierRows);
        return statements.result(isOutOfTime);
    }

    private void drill(StoredWorkload workload, Duration limit, Statements statements) {
        attempt(statements, () -> {
            PodIsolation.obstacle(workload.pod()).ifPresent(field -> {
                throw new Problem(ExitCode.REFUSED, WorkloadMessage.CANNOT_BE_ISOLATED, field);
            });
            Optional<LoadableDump> dump = workload.dump().flatMap(backup -> LoadableDump.of(store, backup));
            if (dump.isEmpty() && workload.dump().isPresent()) {
                statements.notChecked(WorkloadMessage.DUMP_NOT_LOADABLE);
            }
            // A recovery would load the dump instead of trusting such files.
            if (!workload.files().isEmpty() && (dump.isEmpty() || !workload.isLive())) {
                attempt(statements, () -> startFiles(workload, limit, statements));
            } else {
                workload.files().forEach((claim, backup) -> {
                    if (backup.summary().isUnprotected()) {
                        statements.unknown(WorkloadMessage.NOT_IN_DUMP, claim);
                    }
                });
            }
            dump.ifPresent(found -> loadDump(workload, found, limit, statements));
        });
    }

    private static void attempt(Statements statements, Runnable work) {
        try {
            work.run();
        } catch (Problem problem) {
            if (Interruption.caused(problem) || Thread.currentThread().isInterrupted()) {
                throw problem;
            }
            statements.stopped(problem);
        }
    }

    private void startFiles(StoredWorkload workload, Duration limit, Statements statements) {
        List<StoredDatabase> databases = StoredDatabase.find(workload, store);
        requireData(workload, databases);
        Optional<String> postgres = databases.stream()
                .filter(database -> database.kind() == DatabaseKind.POSTGRESQL && workload.needsOperator())
                .flatMap(database ->
                        workload
                                .pathIn(workload.containerOf(database.kind()), database.claim(), database.path())
                                .stream())
                .findFirst();
        if (postgres.isEmpty()) {
            requireOwnProgram(workload);
        }
        try (DrillNamespace copy = new DrillNamespace(context, workload, postgres, limit, statements)) {
            long begun = System.nanoTime();
            copy.create(workload.bytes());
            workload.files().forEach(copy::fill);
            Duration took = Duration.ofNanos(System.nanoTime() - begun);
            copy.start(Collections.max(List.of(MIN_START_LIMIT, took))).ofFiles(databases);
            statements.started(WorkloadMessage.FILES_STARTED, workload.bytes(), took);
            imagesWithoutPull.addAll(copy.imagesWithoutPull());
        }
        if (workload.isLive()) {
            statements.unknown(WorkloadMessage.COPIED_LIVE);
        }
        Pods.claims(workload.pod()).values().stream()
                .filter(claim -> !workload.files().containsKey(claim))
                .distinct()
                .forEach(claim -> statements.unknown(WorkloadMessage.PVC_WITHOUT_BACKUP, claim));
    }

    /** An entry point would fill an empty directory, and the application would look healthy. */
    private static void requireData(StoredWorkload workload, List<StoredDatabase> databases) {
        if (workload.files().values().stream()
                .allMatch(backup -> backup.summary().files() == 0)) {
            throw new Problem(
                    ExitCode.CORRUPT,
                    WorkloadMessage.BACKUP_IS_EMPTY,
                    String.join(", ", workload.files().keySet()));
        }
        workload.mainContainers().stream()
                .flatMap(container -> Database.ofImage(Pods.imageName(container)).stream())
                .filter(image ->
                        image.hasOwnMethod() && databases.stream().noneMatch(found -> found.kind() == image.kind()))
                .findFirst()
                .ifPresent(image -> {
                    throw new Problem(ExitCode.CORRUPT, WorkloadMessage.NO_DATABASE_FILES, image.product());
                });
    }

    private static void requireOwnProgram(StoredWorkload workload) {
        if (workload.needsOperator()) {
            throw new Problem(ExitCode.REFUSED, WorkloadMessage.NEEDS_OPERATOR);
        }
    }

    private void loadDump(StoredWorkload workload, LoadableDump dump, Duration limit, Statements statements) {
        requireOwnProgram(workload);
        try (DrillNamespace copy = new DrillNamespace(context, workload, Optional.empty(), limit, statements)) {
            long begun = System.nanoTime();
            copy.create(Math.max(workload.bytes(), DUMP_GROWTH * dump.bytes()));
            var took = new AtomicReference<>(Duration.ZERO);
            copy.start(MIN_START_LIMIT).ofDump(dump, container -> {
                dump.load(PodExec.of(api.live()), container, (_, _) -> {});
                took.set(Duration.ofNanos(System.nanoTime() - begun));
            });
            statements.started(WorkloadMessage.DUMP_LOADED, dump.bytes(), Objects.requireNonNull(took.get()));
        }
    }

    /** The images that have started so far, but did not come from a registry. */
    public List<String> imagesWithoutPull() {
        return List.copyOf(imagesWithoutPull);
    }

    /**
     * Waits until the provisioners have deleted the released volumes of earlier drills. A drill does not wait for its own, because
     * Kubernetes needs no help with them, but it must not add more while that fails.
     *
     * @return the PersistentVolumes that remain
     */
    public List<String> awaitEarlierVolumes() {
        Backoff.Pauses pauses =
                TemporaryObjects.POLLING_BACKOFF.withLimit(REMOVAL_TIMEOUT).start();
        while (true) {
            List<String> left = Leftovers.releaseDrillVolumes(api).stream()
                    .filter(volume -> volume.at("/status/phase").asText().matches("Released|Failed"))
                    .map(VolumeApi::name)
                    .toList();
            if (left.isEmpty() || pauses.isOver()) {
                return left;
            }
            pauses.sleep();
        }
    }
}
