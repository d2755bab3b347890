package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.Watched;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.cluster.storage.StorageLocation;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.DataStep;
import dev.jangada.restore.EntryResult;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.Plan.Numbered;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.VolumeAccess;
import dev.jangada.restore.target.RestoreTarget;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The steps with which {@link VolumeRunner} writes backed-up files into the volume of one existing PVC. Each can be repeated. */
final class VolumeOverwriter {

    /** The volume is on the node already, so its helper Pod starts in seconds. */
    private static final Duration MOUNT_AHEAD_TIMEOUT = Duration.ofSeconds(15);

    private final DataRun run;
    private final TargetObjects objects;
    private final ObjectSource cluster;
    private final int number;
    private final PlanEntry entry;
    private final PlannedData data;
    private final ObjectKey key;
    private final OwnHelper ownHelper;

    /** The ID of the restore that is undone; empty if this is no undo. */
    private final String undone;

    /** The PVCs that are restored together, including this one. */
    private final List<ObjectKey> set;

    private VolumeUsers users;
    private String node = "";

    VolumeOverwriter(DataRun run, PlanHeader header, Numbered numbered, List<ObjectKey> set) {
        this.undone = header.undoes().orElse("");
        this.run = run;
        this.objects = run.objects;
        this.cluster = objects.target().source();
        this.number = numbered.number();
        this.entry = numbered.entry();
        this.data = entry.data().orElseThrow();
        this.key = entry.target();
        this.ownHelper = new OwnHelper(run, key);
        this.set = set;
        this.users = new VolumeUsers(key, List.of(), List.of());
    }

    ObjectKey key() {
        return key;
    }

    /** Whether it has files that have yet to be written. */
    boolean isPending() {
        return data.files().isPresent()
                && run.journal.progress().dataStep(number, DataStep.WRITTEN).isEmpty();
    }

    EntryResult result(Optional<Reason> failure) {
        return failure.map(reason -> EntryResult.failed(number, reason))
                .orElseGet(() -> EntryResult.done(number, Outcome.CHANGED, pvc(), List.of()));
    }

    /** The restore that has taken over the Lease may have wanted only the other PVCs. */
    EntryResult resultWithoutLease() {
        String writer = objects.find(key).map(DataMarks::incompleteSince).orElse("");
        boolean isLeftOver = writer.isEmpty() ? !readUsers().stopped().isEmpty() : writer.equals(run.id);
        return result(
                Optional.of(Reason.of(isLeftOver ? RestoreMessage.DATA_LEASE_LOST : RestoreMessage.DATA_TAKEN_OVER)));
    }

    KubeObject pvc() {
        return objects.find(key)
                .filter(live -> entry.live()
                        .filter(planned -> planned.uid().equals(live.uid()))
                        .isPresent())
                .orElseThrow(() -> new DataFailure(RestoreMessage.DRIFTED));
    }

    /** Finds the users and the node of the data, for a write that stops nothing. */
    VolumeUsers locate() {
        users = VolumeUsers.of(cluster, key);
        node = findNode(pvc());
        return users;
    }

    /** Finds the users and their node while they still run, and looks for obstacles. */
    void prepare() {
        KubeObject pvc = pvc();
        String incomplete = DataMarks.incompleteSince(pvc);
        if (!data.paths().isEmpty() && !List.of("", run.id, undone).contains(incomplete)) {
            // Some paths do not complete what another restore has begun.
            throw new DataFailure(RestoreMessage.DATA_INCOMPLETE, incomplete);
        }
        findUsers();
        node = findNode(pvc);
        if (data.use() == PlannedData.Use.OVERWRITE) {
            requireNoNeighbours(pvc, node);
            requireSchedulable();
        }
    }

    private void requireSchedulable() {
        if (users.node().isEmpty() || !isOnNode()) {
            return;
        }
        boolean isCordoned = objects.target()
                .kind(RestoredKinds.NODE)
                .flatMap(kind -> cluster.get(kind, "", users.node()))
                .filter(found -> found.tree().at("/spec/unschedulable").asBoolean())
                .isPresent();
        boolean isTolerated = placement()
                .model()
                .path("tolerations")
                .valueStream()
                .map(toleration -> toleration.path("key").asText(""))
                .anyMatch(taint -> taint.isEmpty() || taint.equals("node.kubernetes.io/unschedulable"));
        if (isCordoned && !isTolerated) {
            throw new DataFailure(RestoreMessage.DATA_NODE_CORDONED, users.node());
        }
    }

    /** Whether no other node can mount the files. */
    private boolean isOnNode() {
        return objects.volume(DataMarks.volumeName(pvc()))
                .flatMap(volume -> StorageLocation.of(volume.tree().path("spec")))
                .filter(StorageLocation::isOnNode)
                .isPresent();
    }

    void findUsers() {
        requireNone(readUsers().obstacle());
    }

    VolumeUsers readUsers() {
        users = VolumeUsers.withAutoscalers(cluster, key);
        return users;
    }

    /**
     * Tries to mount the volume beside its running Pods. Then a disk stays attached when they stop, and the write can begin at once.
     *
     * @param alsoUnused whether to mount it if it has no Pods
     */
    void mountAhead(boolean alsoUnused) {
        if (alsoUnused && users.pods().isEmpty()) {
            var _ = tryToMount(placement());
            return;
        }
        JsonNode spec = pvc().tree().path("spec");
        boolean isExclusive = spec.path("volumeMode").asText().equals("Block")
                || spec.path("accessModes")
                        .valueStream()
                        .anyMatch(mode -> mode.asText().equals("ReadWriteOncePod"));
        if (isExclusive || users.node().isEmpty() || !users.pods().stream().allMatch(DataRun::isRunning)) {
            return;
        }
        if (!tryToMount(placement().on(users.node()))) {
            return;
        }
        try {
            run.connect(users.node());
        } catch (DataFailure unreachable) {
            dropHelper();
            if (isOnNode()) {
                // A stop would be for nothing.
                throw unreachable;
            }
        }
    }

    private boolean tryToMount(Placement placement) {
        try {
            var _ = ownHelper.start(pvc(), placement);
            return true;
        } catch (DataFailure refused) {
            // Only a quota changes its answer when the workloads have stopped.
            if (DataFailure.isOfQuota(refused.reason())) {
                return false;
            }
            throw refused;
        }
    }

    /** Empty until its helper Pod is scheduled. */
    String helperNode() {
        return ownHelper.node();
    }

    boolean isComplete() {
        return DataMarks.incompleteSince(pvc()).isEmpty();
    }

    /** Whether its files are whole, and no write to them may be under way. */
    boolean isUsable() {
        return isComplete()
                && !(isPending()
                        && run.journal
                                .progress()
                                .dataStep(number, DataStep.WRITING)
                                .isPresent());
    }

    /** Starts the workloads that were stopped for a write that will not happen. */
    void giveBack() {
        var _ = readUsers();
        start();
    }

    boolean worksAhead() {
        return ownHelper.isStarted() && allPodsRun();
    }

    /** A Pod that has moved to another node waits for the disk that a helper Pod holds. Then the application is down already. */
    private boolean allPodsRun() {
        return VolumeUsers.pods(cluster, set).stream().allMatch(DataRun::isRunning);
    }

    /** While the Pods still run, checks that the files will fit, and tries to save most of the current ones. */
    void workAhead() {
        StoredData wanted = data.files().orElseThrow();
        var obstacle = new AtomicReference<Optional<Reason>>(Optional.empty());
        try {
            ownHelper
                    .awaitRunning(MOUNT_AHEAD_TIMEOUT)
                    .ifPresent(helper -> Watched.by(() -> requireUndisturbed(helper))
                            .run(() -> run.withFiles(helper, pvc(), files -> obstacle.set(workAhead(files, wanted)))));
        } catch (DataFailure failure) {
            // Files in use may be the cause. Any other is reported when the rest is saved.
            System.getLogger(VolumeOverwriter.class.getName()).log(System.Logger.Level.DEBUG, "saving ahead", failure);
        }
        requireNone(obstacle.get());
    }

    /** Returns what a stop would not change. */
    private Optional<Reason> workAhead(VolumeAccess.OpenVolume files, StoredData wanted) {
        try {
            files.check(wanted, data.paths());
        } catch (Problem problem) {
            if (problem.exitCode() == ExitCode.REFUSED) {
                return Optional.of(Reason.of(RestoreMessage.DATA_FAILED, problem.localized()));
            }
            throw problem;
        }
        try {
            if (data.savesCurrent() && !users.pods().isEmpty()) {
                files.saveAhead(wanted, run.saving(key));
            }
            return Optional.empty();
        } catch (Problem problem) {
            if (problem.isRepositoryFull()) {
                return Optional.of(Reason.of(RestoreMessage.DATA_UNDO_TOO_LARGE, problem.localized()));
            }
            throw problem;
        }
    }

    private void requireUndisturbed(KubeObject helper) {
        run.requireRunning(helper);
        if (!allPodsRun()) {
            throw new DataFailure(RestoreMessage.DRIFTED);
        }
    }

    /** Whether the helper Pod of {@link #mountAhead} can be used for the write. */
    boolean isMountedAhead() {
        return ownHelper.usableOn(node).isPresent();
    }

    /** Adds its files to the total of the progress. */
    void expect() {
        run.expect(data);
    }

    /** Saves the current files and writes. The PVC stays marked as incomplete. */
    void write() {
        KubeObject pvc = pvc();
        KubeObject helper = mount();
        var volume = TextNode.valueOf(DataMarks.volumeName(pvc));
        // Partly overwritten data is not worth saving; the restore that began it has the complete copy.
        boolean isComplete = isComplete();
        whileUnused(
                helper,
                () -> run.withFiles(helper, pvc, files -> {
                    if (isComplete && data.savesCurrent()) {
                        run.journal.writeDataStep(
                                number,
                                DataStep.SAVED,
                                files.save(data.files().orElseThrow(), data.paths(), run.saving(key))
                                        .toJson());
                    }
                    requireNoNeighbours(pvc, DataRun.node(helper));
                    requireUnused();
                    run.leases.require(key.namespace());
                    run.journal.writeDataStep(number, DataStep.WRITING, volume);
                    objects.update(key, tree -> {
                        DataMarks.annotations(tree).put(DataMarks.INCOMPLETE_ANNOTATION, run.id);
                        if (!node.isEmpty()) {
                            DataMarks.annotations(tree).put(DataMarks.NODE_ANNOTATION, node);
                        }
                    });
                    if (data.use() == PlannedData.Use.IF_LOST) {
                        // As for any volume that was found empty.
                        objects.updateVolume(
                                volume.asText(),
                                tree -> DataMarks.annotations(tree).put(DataMarks.INCOMPLETE_ANNOTATION, run.id));
                    }

                    try {
                        run.write(files, data);
                    } catch (Problem problem) {
                        if (isComplete && problem.exitCode() == ExitCode.REFUSED) {
                            // Nothing has changed, so the workloads can start again.
                            run.journal.writeDataStep(number, DataStep.WRITING, NullNode.getInstance());
                            markComplete();
                        }
                        throw problem;
                    }
                }));
    }

    void recordWritten() {
        run.journal.writeDataStep(number, DataStep.WRITTEN, TextNode.valueOf(DataMarks.volumeName(pvc())));
    }

    private void requireNoNeighbours(KubeObject pvc, String node) {
        Optional<KubeObject> volume = objects.volume(DataMarks.volumeName(pvc));
        if (volume.isPresent()) {
            SharedStorage.Neighbours neighbours =
                    DataFailure.ofAccess(() -> new SharedStorage(cluster).of(volume.get(), data.paths(), node));
            requireNone(neighbours.obstacle());
        }
    }

    private static void requireNone(Optional<Reason> obstacle) {
        if (obstacle.isPresent()) {
            throw new DataFailure(obstacle.get());
        }
    }

    void markComplete() {
        if (data.files().isPresent() && DataMarks.incompleteSince(pvc()).equals(run.id)) {
            objects.updateVolume(DataMarks.volumeName(pvc()), DataMarks::remove);
            objects.update(key, DataMarks::remove);
        }
    }

    void stop() {
        run.leases.require(key.namespace());
        run.stopper.stop(users.toStop(), users::mark);
    }

    void awaitStopped() {
        if (!users.pods().isEmpty()) {
            run.listener.onWait(Reason.of(RestoreMessage.AWAITING_USERS, key.path()));
        }
        run.stopper
                .awaitStopped(users.workloads(), () -> VolumeUsers.pods(cluster, key), users::mark)
                .ifPresent(left -> {
                    throw left.groupKind().equals(PodTemplates.POD)
                            ? new DataFailure(
                                    RestoreMessage.DATA_OBJECT_STAYS, left.key().toString())
                            : cameBack(left);
                });
    }

    private void requireUnused() {
        List<KubeObject> pods = VolumeUsers.pods(cluster, set);
        if (!pods.isEmpty()) {
            throw cameBack(set.stream()
                    .flatMap(pvc -> VolumeUsers.of(cluster, pvc).workloads().stream())
                    .filter(VolumeUsers::isActive)
                    .findFirst()
                    .orElse(pods.getFirst()));
        }
    }

    static DataFailure cameBack(KubeObject object) {
        return new DataFailure(
                RestoreMessage.DATA_USER_CAME_BACK, object.key().toString(), VolumeUsers.startedBy(object));
    }

    /** The node that has the data of a hostPath volume without a node affinity; empty for other volumes, which the scheduler places. */
    private String findNode(KubeObject pvc) {
        if (!objects.isOnEveryNode(DataMarks.volumeName(pvc))) {
            return "";
        }
        String begunOn = DataMarks.annotation(pvc.tree(), DataMarks.NODE_ANNOTATION);
        if (!begunOn.isEmpty()) {
            return begunOn;
        }
        var nodes = new TreeSet<String>();
        users.pods().forEach(pod -> nodes.add(DataRun.node(pod)));
        nodes.remove("");
        if (nodes.isEmpty()) {
            run.journal.progress().dataStep(number, DataStep.NODE).ifPresent(node -> nodes.add(node.asText()));
        }
        if (nodes.isEmpty()) {
            objects.target().kind(RestoredKinds.NODE).ifPresent(kind -> {
                var _ = cluster.read(kind, Selection.ALL, node -> nodes.add(node.name()));
            });
        }
        if (nodes.size() != 1) {
            throw new DataFailure(RestoreMessage.DATA_NODE_UNKNOWN, DataMarks.volumeName(pvc));
        }
        run.journal.writeDataStep(number, DataStep.NODE, TextNode.valueOf(nodes.first()));
        return nodes.first();
    }

    /** The helper Pod goes where the application can run. */
    Placement placement() {
        Optional<KubeObject> user =
                Stream.concat(users.workloads().stream(), users.pods().stream()).findFirst();
        ObjectNode workload = user.map(KubeObject::tree).orElseGet(Json::object);
        WorkloadSuspension.resume(workload);
        ObjectNode template = Json.object();
        if (PodTemplates.of(workload).path("spec") instanceof ObjectNode spec) {
            template.set("spec", spec);
            // Other Pods do not matter for a volume that exists.
            spec.remove("topologySpreadConstraints");
            spec.withObjectProperty("affinity").retain("nodeAffinity");
        }
        if (!node.isEmpty()) {
            template.withObjectProperty("spec").put("nodeName", node);
        }
        return new Placement(Set.of(key.name()), "", template);
    }

    ObjectKey startHelper() {
        return ownHelper.start(pvc(), placement());
    }

    private KubeObject mount() {
        List<String> pvcs = List.of(key.name());
        ObjectKey helper = ownHelper.usableOn(node).orElseGet(this::startHelper);
        Backoff.Pauses pauses = RestoreTarget.POLLING.withLimit(run.timeout).start();
        while (true) {
            Optional<KubeObject> running = run.running(helper);
            if (running.isPresent()) {
                return running.get();
            }
            requireUnused();
            if (pauses.isOver()) {
                throw run.notRunning(helper, pvcs);
            }
            pauses.sleep();
        }
    }

    /** Runs work on another thread, and interrupts it as soon as a Pod wants one of the PVCs. */
    private void whileUnused(KubeObject helper, Runnable work) {
        Runnable check = () -> {
            if (run.wanted.hasAny(set)) {
                requireUnused();
            }
            run.requireRunning(helper);
        };
        new Watched(WantedPvcs.CHECK_INTERVAL, check).run(work);
        requireUnused();
    }

    void unmount() {
        ownHelper.remove();
    }

    /** As {@link #unmount}, without waiting for the kubelet. */
    void dropHelper() {
        ownHelper.drop();
    }

    /** Unmounts the volume, and fails if its data is incomplete. */
    void release() {
        String incomplete = DataMarks.incompleteSince(pvc());
        var _ = readUsers();
        if (!incomplete.isEmpty()) {
            // A workload that was started meanwhile must not run on incomplete data.
            stop();
        } else if (!isPending() && !users.stopped().isEmpty()) {
            // The files are on the disk, and the kubelet can unmount the volume while the workloads start.
            dropHelper();
        }
        unmount();
        if (!incomplete.isEmpty()) {
            throw new DataFailure(RestoreMessage.DATA_INCOMPLETE, incomplete);
        }
    }

    void start() {
        start(other -> objects.find(other).isPresent());
    }

    /** Starts the workloads that wait for no other PVC that exists. */
    void start(Predicate<ObjectKey> exists) {
        users.stopped().forEach(workload -> run.stopper.start(workload.key(), tree -> users.unmark(tree, exists)));
    }
}
