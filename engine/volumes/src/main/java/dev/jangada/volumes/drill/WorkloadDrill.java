package dev.jangada.volumes.drill;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.Interruption;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.restore.StoredData;
import dev.jangada.volumes.database.LoadableDump;
import dev.jangada.volumes.mount.Leftovers;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.restore.NodeVolumes;
import dev.jangada.volumes.store.VolumeBackup;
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
import java.util.function.Function;
import java.util.function.Predicate;

/** Restores the data of workloads into temporary namespaces, starts and checks it there, and removes everything. Not thread-safe. */
public final class WorkloadDrill {

    /** When the kubelet ends the Pod of a drill that was killed, at the latest. */
    static final Duration MAX_POD_LIFETIME = Duration.ofDays(7);

    /** An application gets this time to start, or as long as its restore took. */
    private static final Duration MIN_START_LIMIT = Duration.ofMinutes(10);

    /** One that has no database and has not started in drills probably waits for another service, and gets only this time, or a multiple of its usual one. */
    private static final Duration SHORT_START_LIMIT = Duration.ofMinutes(1);

    private static final int USUAL_TIME_FACTOR = 3;

    private static final Duration REMOVAL_TIMEOUT = Duration.ofMinutes(2);

    /**
     * What a drill works with. The caller closes all of it.
     *
     * @param objects the backup
     * @param hasAllObjects whether an object that the backup lacks was missing in the cluster
     * @param output receives logs and the output of commands, which may contain secrets
     * @param planned what a volume gets for its backup
     */
    public record Context(
            VolumeApi api,
            NodeHosts hosts,
            NodeVolumes.Storage storage,
            SystemDirectories system,
            ObjectSource objects,
            boolean hasAllObjects,
            Path stateFolder,
            Consumer<String> output,
            Predicate<String> isImageStored,
            Function<VolumeBackup, StoredData> planned) {}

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
     * @param earlier what earlier drills say about it
     */
    public Result run(StoredWorkload workload, Optional<WorkloadRecord> earlier, Duration limit) {
        var statements = new Statements(workload.name(), earlier, context.output());
        boolean isOutOfTime;
        try (Background<Boolean> work = Background.start(() -> {
            attempt(statements, () -> drill(workload, limit, statements));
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
        return statements.result(isOutOfTime);
    }

    private void drill(StoredWorkload admitted, Duration limit, Statements statements) {
        StoredWorkload workload = admitted.withPod(Injections.remove(admitted.pod(), context.objects()));
        statements.spec(PodConfiguration.fingerprint(context.objects(), workload.pod()));
        statements.secrets().hideVariables(workload.pod());
        Optional<LoadableDump> dump = workload.dump().flatMap(backup -> LoadableDump.of(store, backup));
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
        if (dump.isEmpty() && workload.dump().isPresent()) {
            statements.notChecked(WorkloadMessage.DUMP_NOT_LOADABLE);
        }
        dump.ifPresent(found -> loadDump(workload, found, limit, statements));
    }

    private void attempt(Statements statements, Runnable work) {
        try {
            work.run();
        } catch (Problem problem) {
            if (Interruption.caused(problem) || Thread.currentThread().isInterrupted()) {
                throw problem;
            }
            statements.stopped(unlessStored(problem));
        }
    }

    /** An image that the backup has is no loss, even if its registry has deleted it. */
    private Problem unlessStored(Problem problem) {
        if (!problem.is(WorkloadMessage.IMAGE_NOT_PULLED)) {
            return problem;
        }
        String image = String.valueOf(problem.localized().arguments().getFirst());
        return context.isImageStored().test(image)
                ? new Problem(problem, ExitCode.FAILED, WorkloadMessage.IMAGE_ONLY_STORED, image)
                : problem;
    }

    private void startFiles(StoredWorkload workload, Duration limit, Statements statements) {
        List<StoredDatabase> databases = StoredDatabase.find(workload, store);
        requireData(workload, databases, statements);
        boolean needsStart =
                hasServer(workload, databases) || !workload.userCheck().isEmpty();
        if (needsStart) {
            statements.awaitCheck();
        }
        Optional<DrillPlan> plan = Optional.of(DrillPlan.of(workload, databases));
        while (plan.isPresent()) {
            statements.startOver();
            plan = start(plan.get(), limit, needsStart || statements.isExpectedToStart(), statements);
        }
        if (isEmpty(workload)) {
            statements.unknown(
                    WorkloadMessage.ALWAYS_EMPTY,
                    String.join(", ", workload.files().keySet()));
        }
        if (workload.isLive()) {
            statements.unknown(WorkloadMessage.COPIED_LIVE);
        }
        Pods.claims(workload.pod()).values().stream()
                .filter(claim -> !workload.files().containsKey(claim))
                .distinct()
                .forEach(claim -> statements.unknown(WorkloadMessage.PVC_WITHOUT_BACKUP, claim));
    }

    private static boolean hasServer(StoredWorkload workload, List<StoredDatabase> databases) {
        return workload.images().findAny().isPresent()
                || databases.stream().anyMatch(database -> database.kind() != DatabaseKind.SQLITE)
                || workload.files().values().stream()
                        .flatMap(backup -> backup.summary().database().stream())
                        .anyMatch(product -> !DatabaseKind.isEmbedded(product));
    }

    /**
     * Restores the files into a namespace of their own, and runs a plan on them. No later plan gets files that this one has changed.
     *
     * @return the plan to try next
     */
    private Optional<DrillPlan> start(DrillPlan plan, Duration limit, boolean hasFullTimeout, Statements statements) {
        StoredWorkload workload = plan.workload();
        try (DrillNamespace copy = new DrillNamespace(context, plan, limit, statements)) {
            Duration took = copy.createWithFiles();
            Duration whole = startLimit(took);
            Optional<Problem> whyNotStarted = plan.starts() ? Optional.empty() : workload.whyNotRun();
            try {
                copy.start(new DataCheck.Limits(whole, hasFullTimeout ? whole : shortLimit(workload)))
                        .ofFiles();
                imagesWithoutPull.addAll(copy.imagesWithoutPull());
            } catch (Problem problem) {
                Optional<DrillPlan> next = plan.after(problem);
                if (next.isPresent()) {
                    statements.triedAlone(problem);
                    return next;
                }
                if (!DrillPod.isFailedStart(problem)) {
                    throw problem;
                }
                whyNotStarted = Optional.of(problem);
            }
            if (whyNotStarted.isPresent()) {
                statements.restored(workload.bytes(), took);
                statements.stopped(whyNotStarted.get());
            } else {
                statements.started(WorkloadMessage.FILES_STARTED, workload.bytes(), took, !plan.runsApplication());
            }
            return Optional.empty();
        }
    }

    static Duration startLimit(Duration restore) {
        return Collections.max(List.of(MIN_START_LIMIT, restore));
    }

    /** A time beyond the long limit is that of an outage, and not of its start. */
    private static Duration shortLimit(StoredWorkload workload) {
        Duration usual = workload.timeToGetReady();
        return usual.compareTo(MIN_START_LIMIT) > 0
                ? SHORT_START_LIMIT
                : Collections.max(List.of(SHORT_START_LIMIT, usual.multipliedBy(USUAL_TIME_FACTOR)));
    }

    /** An entry point would fill an empty directory, and the application would look healthy. */
    private void requireData(StoredWorkload workload, List<StoredDatabase> databases, Statements statements) {
        // Nobody may have uploaded anything yet.
        if (isEmpty(workload)
                && (statements.earlierRows() > 0
                        || workload.files().values().stream().anyMatch(this::hadFiles))) {
            throw new Problem(
                    ExitCode.CORRUPT,
                    WorkloadMessage.BACKUP_IS_EMPTY,
                    String.join(", ", workload.files().keySet()));
        }
        workload.images()
                .filter(image ->
                        image.hasOwnMethod() && databases.stream().noneMatch(found -> found.kind() == image.kind()))
                .findFirst()
                .ifPresent(image -> {
                    throw new Problem(ExitCode.CORRUPT, WorkloadMessage.NO_DATABASE_FILES, image.product());
                });
    }

    private static boolean isEmpty(StoredWorkload workload) {
        return workload.files().values().stream()
                .allMatch(backup -> backup.summary().files() == 0);
    }

    private boolean hadFiles(VolumeBackup backup) {
        return context.storage().catalog().history(backup.name()).stream()
                .anyMatch(other ->
                        other.time().isBefore(backup.time()) && other.summary().files() > 0);
    }

    private void loadDump(StoredWorkload workload, LoadableDump dump, Duration limit, Statements statements) {
        statements.awaitCheck();
        workload.whyNotRun().ifPresent(problem -> {
            throw problem;
        });
        try (DrillNamespace copy = new DrillNamespace(context, DrillPlan.forDump(workload), limit, statements)) {
            long begun = System.nanoTime();
            copy.createFor(dump);
            var took = new AtomicReference<>(Duration.ZERO);
            copy.start(new DataCheck.Limits(MIN_START_LIMIT, MIN_START_LIMIT)).ofDump(dump, container -> {
                dump.load(PodExec.of(api.live()), container, (_, _) -> {});
                took.set(Duration.ofNanos(System.nanoTime() - begun));
            });
            statements.started(WorkloadMessage.DUMP_LOADED, dump.bytes(), Objects.requireNonNull(took.get()), false);
        }
    }

    /**
     * A copy of a database that is isolated as in a drill. Nothing is created yet.
     *
     * @param limit when the kubelet ends its Pod if nobody has deleted it
     * @param steps receives each step of its start
     */
    public DatabaseCopy copyOf(StoredWorkload workload, Duration limit, Consumer<LocalizedMessage> steps) {
        return new DatabaseCopy(context, workload, limit, steps);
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
