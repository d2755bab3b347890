package dev.jangada.server.jobs;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.restore.ApplyMessage;
import dev.jangada.operations.restore.ApplyRestore;
import dev.jangada.operations.restore.PlannedRestore;
import dev.jangada.operations.restore.PutBackRequest;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.operations.restore.RestoreDraft;
import dev.jangada.operations.restore.RestoreTransform;
import dev.jangada.operations.restore.RestoreVolume;
import dev.jangada.operations.restore.SharedRestores;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.ConsequenceSummary;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.ReducedPlan;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoreReport;
import dev.jangada.restore.RestoreSteps;
import dev.jangada.restore.RestoreSummary;
import dev.jangada.restore.Restores;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.LruCache;
import dev.jangada.server.jobs.RestoreStage.Phase;
import dev.jangada.server.login.AuditLog;
import dev.jangada.volumes.store.VolumeName;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Plans and applies restores in the background. They are those of {@code jangada restore}: the command can list, continue and undo what a page
 * has begun, and a page what the command has.
 */
public final class RestoreJobs {

    /** How many plans are made at the same time, and how many restores applied. They are counted apart: a plan keeps no restore waiting. */
    private static final int MAX_CONCURRENT_JOBS = 4;

    /** How many restores are remembered with their problems, and how many plans are kept that were not confirmed. */
    private static final int MAX_REMEMBERED_JOBS = 100;

    /** As long as the command waits by default. */
    private static final Duration VOLUME_TIMEOUT = Duration.ofMinutes(2);

    /** How many restores can be looked at at the same time without reading their plans again. */
    private static final int MAX_CACHED_PLANS = 4;

    private static final System.Logger LOGGER = System.getLogger(RestoreJobs.class.getName());

    private final ClusterData data;
    private final AuditLog log;
    private final Restores restores;
    private final Jobs runner;

    /** Has a lock of its own: the progress of a restore can be read while another plan is being written. */
    private final Map<String, RestoreJob> jobs = new LinkedHashMap<>();

    private final LruCache<String, RestoreSteps> steps = new LruCache<>(MAX_CACHED_PLANS);

    /**
     * The restores of the user who runs the server.
     *
     * @param log records who has confirmed which restore
     */
    public RestoreJobs(ClusterData data, Jobs runner, AuditLog log) {
        this.runner = runner;
        this.data = data;
        this.log = log;
        this.restores = data.cluster().restores();
    }

    /**
     * Begins to plan a restore. Nothing is changed.
     *
     * @param deselected the objects that the user has taken out of an earlier plan
     * @return its name
     */
    public String plan(RestoreChoice choice, Set<ObjectKey> deselected) {
        RestoreFolder folder = restores.create();
        start(folder, true, job -> {
            job.plans(choice);
            try (RestoreDraft draft = RestoreDraft.open(
                    data.sources(), restores, SourceName.parse(choice.from()), SourceName.Live.CURRENT)) {
                RestoreOptions options = choice.options(draft.source(), draft.namespace());
                var _ = RestoreTransform.check(options, draft.source());
                draft.includeVolumeData(data.cluster());
                draft.plan(folder, options, job, false).close();
            }
            if (!deselected.isEmpty()) {
                try {
                    writeWithout(Plan.open(folder.plan()), deselected, folder);
                } catch (RuntimeException e) {
                    // The plan has more than the user wants.
                    discardUnconfirmed(folder);
                    throw e;
                }
            }
        });
        return folder.id();
    }

    /**
     * Begins to plan that the data of an existing PVC is overwritten, after it is saved. The data and the log of a database are
     * planned together. Nothing is changed.
     *
     * @param force whether to go on although a danger is known
     * @return the name of the restore
     */
    public String planVolume(VolumeName pvc, String source, boolean force) {
        RestoreFolder folder = restores.create();
        var restore = new RestoreVolume(
                data.served().unattended(),
                SourceName.parse(source),
                pvc.name(),
                Optional.of(pvc.namespace()),
                List.of(),
                force);
        start(
                folder,
                true,
                _ -> restore.planWithRestOfServer(SourceName.Live.CURRENT, pvc, () -> folder)
                        .close());
        return folder.id();
    }

    /**
     * Begins to plan the restore of some paths into an existing PVC. Nothing is changed.
     *
     * @param putBack what to add while the Pods run; empty to overwrite the paths
     * @return the name of the restore
     */
    public String planFiles(VolumeName pvc, String source, List<String> paths, Optional<PutBackRequest> putBack) {
        RestoreFolder folder = restores.create();
        var restore = new RestoreVolume(
                data.served().unattended(),
                SourceName.parse(source),
                pvc.name(),
                Optional.of(pvc.namespace()),
                paths,
                false);
        start(
                folder,
                true,
                _ -> putBack.map(request ->
                                restore.planPutBack(SourceName.Live.CURRENT, pvc, request, true, () -> folder))
                        .orElseGet(() -> restore.planWithRestOfServer(SourceName.Live.CURRENT, pvc, () -> folder))
                        .close());
        return folder.id();
    }

    /**
     * Begins to plan the undo of a restore. Nothing is changed.
     *
     * @param force whether to take objects too that have changed since, or are in use
     * @return the name of the undo, which is a restore too
     * @throws Problem if there is no such restore
     */
    public String planUndo(String id, boolean force) {
        RestoreFolder done = requireFolder(id);
        RestoreFolder folder = restores.create();
        start(
                folder,
                true,
                job -> PlannedRestore.undo(
                                data.sources(), restores, upToDate(done), SourceName.Live.CURRENT, force, () -> folder)
                        .close());
        return folder.id();
    }

    /**
     * Begins to plan the start of what a restore has left stopped. Nothing is changed.
     *
     * @param force whether to start what is held back because of a known danger
     * @return the name of the start, which is a restore too
     * @throws Problem if there is no such restore
     */
    public String planStart(String id, boolean force) {
        RestoreFolder done = requireFolder(id);
        RestoreFolder folder = restores.create();
        start(
                folder,
                true,
                job -> PlannedRestore.start(data.sources(), restores, done, SourceName.Live.CURRENT, folder, force)
                        .orElseThrow(() -> new Problem(ExitCode.REFUSED, ApplyMessage.NOTHING_TO_START, id))
                        .close());
        return folder.id();
    }

    /** What a user has chosen for a plan that this server has made, or could not make. */
    public Optional<RestoreChoice> choice(String id) {
        return job(id).flatMap(RestoreJob::choice);
    }

    /** See {@link Restores#isStarted}. */
    public boolean isStarted(RestoreFolder restore) {
        return restores.isStarted(restore);
    }

    /** Checks whether the workloads and PVCs of a restore work now. */
    public ReadinessResult readiness(RestoreReport report) {
        return ReadinessResult.of(report, () -> data.sources().openLive(SourceName.Live.CURRENT));
    }

    /**
     * The workloads that are stopped now, because they wait for the volume data of a restore.
     *
     * @throws Problem if the cluster cannot be read
     */
    public List<ObjectKey> stoppedForData(Plan plan) {
        var pvcs = new ArrayList<ObjectKey>();
        plan.entries((entry, _) -> {
            if (entry.has(ConsequenceType.STOPPED_FOR_DATA)) {
                pvcs.add(entry.target());
            }
        });
        if (pvcs.isEmpty()) {
            return List.of();
        }
        try (LiveSource live = data.sources().openLive(SourceName.Live.CURRENT)) {
            plan.header().requireTarget(live);
            return pvcs.stream()
                    .flatMap(pvc -> VolumeUsers.of(live, pvc).stopped().stream())
                    .map(KubeObject::key)
                    .distinct()
                    .toList();
        }
    }

    /** Whether confirming a plan has an effect. An undo without writes still ends an interrupted restore. */
    public boolean hasEffect(Plan plan) {
        return plan.header().writes() > 0 || restores.undoesUnfinished(plan);
    }

    /**
     * Takes objects out of a plan that was not confirmed yet. The plan gets another name, so that what is confirmed is what was read.
     *
     * @param objects those that are taken out
     * @param isReplaced whether the old plan is deleted; who may not confirm it must not take it away from those who may
     * @return the name of the new plan
     * @throws Problem if there is no such plan any more
     */
    public synchronized String reduce(String id, Set<ObjectKey> objects, boolean isReplaced) {
        RestoreFolder old = requirePlanned(id);
        RestoreFolder folder = restores.create();
        try {
            writeWithout(Plan.open(old.plan()), objects, folder);
        } finally {
            removeEmpty(folder);
        }
        if (isReplaced) {
            var _ = restores.discard(old);
        }
        var planned = new RestoreJob(true, data.clock().instant());
        planned.end(null);
        remember(folder.id(), planned);
        return folder.id();
    }

    private void writeWithout(Plan plan, Set<ObjectKey> objects, RestoreFolder folder) {
        var _ = ReducedPlan.without(
                plan,
                objects,
                () -> data.sources().open(SourceName.parse(plan.header().source())),
                folder);
    }

    /**
     * A plan that was not confirmed yet.
     *
     * @throws Problem if there is no such plan any more
     */
    public Plan unconfirmed(String id) {
        return Plan.open(requirePlanned(id).plan());
    }

    /**
     * Begins to apply a plan, unless that has begun already, as after a double click.
     *
     * @param user who has confirmed it
     * @throws Problem if the plan is gone, or this cannot be recorded
     */
    public synchronized void confirm(String id, String user) {
        Phase phase = require(id).phase();
        if (phase != Phase.RUNNING && phase != Phase.ENDED) {
            apply(requirePlanned(id), user, "restore-confirmed");
        }
    }

    /**
     * Continues a restore that was stopped, or tries again what failed.
     *
     * @param user who wants it
     * @throws Problem if there is no such restore, or it is running
     */
    public synchronized void resume(String id, String user) {
        RestoreFolder folder = requireFolder(id);
        if (RestoreSummary.of(folder).began().isEmpty()) {
            // It needs the confirmation first.
            throw new Problem(ExitCode.REFUSED, JobsMessage.PLAN_GONE);
        }
        apply(folder, user, "restore-resumed");
    }

    private void apply(RestoreFolder folder, String user, String action) {
        Plan plan = Plan.open(folder.plan());
        PlanHeader header = plan.header();
        if (isBusy(folder.id())) {
            throw new Problem(ExitCode.REFUSED, JobsMessage.RUNNING_ALREADY);
        }
        requireCapacity(false);
        log.add(
                user,
                action,
                Map.of(
                        "restore",
                        folder.id(),
                        "source",
                        header.origin(),
                        "force",
                        Boolean.toString(header.options().has(RestoreFlag.FORCE)),
                        "deletes",
                        Long.toString(header.count(Action.DELETE)
                                + ConsequenceSummary.of(plan, 1).indirectDeletions())));
        start(folder, false, job -> apply(folder, job));
    }

    private void apply(RestoreFolder folder, RestoreJob job) {
        Plan plan = Plan.open(upToDate(folder).plan());
        job.expect(plan.header().writes());
        try (PlannedRestore restore =
                PlannedRestore.open(data.sources(), restores, plan, SourceName.Live.CURRENT, () -> folder)) {
            ApplyRestore apply = ApplyRestore.of(data.cluster(), restore, false);
            String resume = data.cluster().hints().command(folder.id());
            apply.checkResume(resume).ifPresent(outdated -> {
                throw outdated;
            });
            ApplyRestore.Result result = apply.run(resume, VOLUME_TIMEOUT, job);
            Optional<Problem> error = result.stopped()
                    .or(() -> result.notRecorded()
                            .map(why -> new Problem(why, why.exitCode(), JobsMessage.NOT_RECORDED, why)));
            if (error.isPresent()) {
                throw error.get();
            }
        }
    }

    /** Another machine may have continued it. */
    private RestoreFolder upToDate(RestoreFolder folder) {
        return new SharedRestores(data.cluster()).open(folder.id(), Optional.of(SourceName.Live.CURRENT));
    }

    private void requireCapacity(boolean isPlanning) {
        synchronized (jobs) {
            if (jobs.values().stream()
                            .filter(job -> !job.isOver() && job.isPlanning() == isPlanning)
                            .count()
                    >= MAX_CONCURRENT_JOBS) {
                throw new Problem(ExitCode.REFUSED, JobsMessage.TOO_MANY, MAX_CONCURRENT_JOBS);
            }
        }
    }

    private void start(RestoreFolder folder, boolean isPlanning, Consumer<RestoreJob> work) {
        boolean isStarted = false;
        synchronized (jobs) {
            try {
                requireCapacity(isPlanning);
                var job = new RestoreJob(isPlanning, data.clock().instant());
                remember(folder.id(), job);
                runner.start(
                        job,
                        folder.id(),
                        () -> work.accept(job),
                        isPlanning ? () -> removeEmpty(folder) : data::changed);
                isStarted = true;
            } finally {
                if (!isStarted) {
                    removeEmpty(folder);
                }
            }
        }
    }

    /** Remembers a job, and forgets the oldest one. An unconfirmed plan is deleted with it: every reader can make plans, and they can be large. */
    private void remember(String id, RestoreJob job) {
        synchronized (jobs) {
            jobs.put(id, job);
            List<String> ended = jobs.entrySet().stream()
                    .filter(known -> known.getValue().isOver())
                    .map(Map.Entry::getKey)
                    .limit(Math.max(0, jobs.size() - MAX_REMEMBERED_JOBS))
                    .toList();
            for (String old : ended) {
                RestoreJob forgotten = jobs.remove(old);
                if (forgotten != null && forgotten.isPlanning()) {
                    folder(old).ifPresent(this::discardUnconfirmed);
                }
            }
        }
    }

    private void discardUnconfirmed(RestoreFolder plan) {
        try {
            var _ = restores.discard(plan);
        } catch (Problem left) {
            LOGGER.log(System.Logger.Level.WARNING, left.getMessage());
        }
    }

    /** Deletes the folder of a restore that got no plan. */
    private void removeEmpty(RestoreFolder folder) {
        if (Files.exists(folder.path()) && !Files.exists(folder.plan())) {
            var _ = restores.discard(folder);
        }
    }

    /**
     * Stops a restore that this server applies. Each object is written completely or not at all.
     *
     * @param user who wants it
     */
    public void stop(String id, String user) {
        job(id).filter(job -> !job.isOver() && !job.isPlanning()).ifPresent(job -> {
            job.stop();
            log.addIfPossible(user, "restore-stopped", Map.of("restore", id));
        });
    }

    private Optional<RestoreJob> job(String id) {
        synchronized (jobs) {
            return Optional.ofNullable(jobs.get(id));
        }
    }

    private boolean isBusy(String id) {
        return job(id).filter(job -> !job.isOver()).isPresent();
    }

    /** How far a restore has come; empty if there is none of that name. */
    public Optional<RestoreStage> find(String id) {
        Optional<RestoreJob> job = job(id);
        Optional<RestoreJob> running = job.filter(one -> !one.isOver());
        if (running.isPresent()) {
            return Optional.of(new RestoreStage(
                    id,
                    running.get().isPlanning() ? Phase.PLANNING : Phase.RUNNING,
                    Optional.empty(),
                    Optional.of(running.get().activity())));
        }
        Optional<Problem> problem = job.flatMap(RestoreJob::problem);
        return folder(id)
                .map(folder -> new RestoreStage(id, phase(folder), problem, Optional.empty()))
                .or(() -> problem.map(why -> new RestoreStage(id, Phase.NOT_PLANNED, problem, Optional.empty())));
    }

    /**
     * How far a restore has come.
     *
     * @throws Problem if there is none of that name any more
     */
    public RestoreStage require(String id) {
        return find(id).orElseThrow(() -> new Problem(ExitCode.REFUSED, JobsMessage.PLAN_GONE));
    }

    private static Phase phase(RestoreFolder folder) {
        RestoreSummary summary = RestoreSummary.of(folder);
        if (summary.began().isEmpty()) {
            return Phase.PLANNED;
        }
        if (summary.ended().isPresent()) {
            return Phase.ENDED;
        }
        return folder.state().isRunning() ? Phase.RUNNING : Phase.INTERRUPTED;
    }

    /**
     * How far each step of a restore has come, whichever process runs it.
     *
     * @throws Problem if there is none of that name any more
     */
    public RestoreSteps steps(String id) {
        return steps.get(id, () -> new RestoreSteps(requireFolder(id)));
    }

    /** The files of a restore that has a plan. */
    public Optional<RestoreFolder> folder(String id) {
        return restores.list().stream().filter(folder -> folder.id().equals(id)).findFirst();
    }

    private RestoreFolder requireFolder(String id) {
        return folder(id).orElseThrow(() -> new Problem(ExitCode.REFUSED, JobsMessage.PLAN_GONE));
    }

    private RestoreFolder requirePlanned(String id) {
        RestoreFolder folder = requireFolder(id);
        if (isBusy(id) || RestoreSummary.of(folder).began().isPresent()) {
            throw new Problem(ExitCode.REFUSED, JobsMessage.APPLIED_ALREADY);
        }
        return folder;
    }

    /** The ID of the undo for each restore that is fully undone, by the restore's ID. */
    public Map<String, String> completeUndos() {
        return restores.completeUndos();
    }

    /** The restores that have begun, the newest first; one whose files are damaged hides no other. */
    public List<RestoreSummary> begun(int limit) {
        var found = new ArrayList<RestoreSummary>();
        for (RestoreFolder folder : restores.list().reversed()) {
            if (found.size() >= limit) {
                break;
            }
            try {
                RestoreSummary summary = RestoreSummary.of(folder);
                if (summary.began().isPresent()) {
                    found.add(summary);
                }
            } catch (Problem damaged) {
                LOGGER.log(System.Logger.Level.WARNING, damaged.getMessage());
            }
        }
        return found;
    }
}
