package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.jangada.concurrent.HostWorkers;
import dev.jangada.kube.cluster.storage.HelperPods;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.restore.DataStep;
import dev.jangada.restore.EntryResult;
import dev.jangada.restore.JournalWriter;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreListener;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreProgress;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.VolumeAccess;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the work on volume data shares in one run of a restore: helper Pods, the journal and the progress. Thread-safe. */
public final class DataRun {
    /** The least time that Pods and PVCs get to disappear, however short the wait for volumes is. */
    static final Duration DELETION_TIMEOUT = Duration.ofMinutes(2);

    final String id;
    final TargetObjects objects;
    final JournalWriter journal;
    final RestoreListener listener;
    final Duration timeout;
    final WantedPvcs wanted;
    final WorkloadStopper stopper;
    final VolumeLeases leases;
    private final Optional<VolumeAccess> access;
    private final AtomicLong expectedBytes = new AtomicLong();
    private final AtomicLong writtenBytes = new AtomicLong();
    private final Map<ObjectKey, Saved> saves = new ConcurrentHashMap<>();

    private record Saved(long bytes, long total) {}

    /**
     * Begins a run.
     *
     * @param id the ID of the restore
     * @param access empty if the plan writes no files
     * @param timeout how long to wait until the next helper Pod runs
     */
    public DataRun(
            String id,
            RestoreTarget target,
            Requests requests,
            VolumeLeases leases,
            Optional<VolumeAccess> access,
            JournalWriter journal,
            RestoreListener listener,
            Duration timeout) {
        this.id = id;
        this.objects = new TargetObjects(target, requests);
        this.wanted = new WantedPvcs(target.source());
        this.stopper = new WorkloadStopper(objects);
        this.leases = leases;
        this.access = access;
        this.journal = journal;
        this.listener = listener;
        this.timeout = timeout;
    }

    /** Creates a helper Pod for some PVCs, in place of those that earlier runs have left. */
    ObjectKey startHelper(List<KubeObject> pvcs, Placement placement, String formerNode) {
        leases.require(pvcs.getFirst().namespace());
        removeHelpers(
                pvcs.getFirst().namespace(), pvcs.stream().map(KubeObject::name).toList());
        ObjectNode pod = DataFailure.ofAccess(() -> access.orElseThrow().helperPod(pvcs, placement.model()));
        DataMarks.labels(pod).put(DataMarks.RESTORE_LABEL, id);
        placement.constrain(pod, formerNode);
        var _ = HelperPods.create(pod, objects::create);
        return KubeObject.of(pod).key();
    }

    /** Deletes the helper Pods that mount one of some PVCs, and waits until the kubelet has unmounted their volumes. */
    void removeHelpers(String namespace, List<String> pvcs) {
        helpers(namespace, pvcs).forEach(pod -> objects.delete(pod, DELETION_TIMEOUT));
    }

    /** The helper Pods of any restore that mount one of some PVCs. */
    private List<KubeObject> helpers(String namespace, List<String> pvcs) {
        return TargetObjects.list(
                objects.target().source(),
                PodTemplates.POD,
                namespace,
                LabelSelector.of(DataMarks.RESTORE_LABEL),
                pod -> !Collections.disjoint(PodTemplates.namedPvcs(pod.tree()), pvcs));
    }

    /** A helper Pod, if it has mounted its volumes. */
    Optional<KubeObject> running(ObjectKey helper) {
        return objects.target()
                .get(objects.target().kind(PodTemplates.POD).orElseThrow(), helper.namespace(), helper.name())
                .filter(pod -> HelperPods.hasMounted(pod.tree()));
    }

    static boolean isRunning(KubeObject pod) {
        return pod.tree().at("/status/phase").asText().equals("Running")
                && !pod.tree().at("/metadata").has("deletionTimestamp");
    }

    DataFailure notRunning(ObjectKey helper, List<String> pvcs) {
        return new DataFailure(
                RestoreMessage.DATA_HELPER_WAITS,
                helper.path(),
                whyPending(helper.namespace(), Optional.of(helper), pvcs));
    }

    /** Why a helper Pod does not run or a PVC has no volume, in the words of the scheduler, the provisioner or the kubelet. */
    String whyPending(String namespace, Optional<ObjectKey> helper, List<String> pvcs) {
        var texts = new LinkedHashSet<String>();
        helper.flatMap(objects::find)
                .ifPresent(pod -> pod.tree().at("/status/conditions").forEach(condition -> {
                    if (condition.path("type").asText().equals("PodScheduled") && condition.hasNonNull("message")) {
                        texts.add(condition.path("message").asText());
                    }
                }));
        try {
            var newest = new TreeMap<String, String>();
            TargetObjects.list(objects.target().source(), new GroupKind("", "Event"), namespace, _ -> true).stream()
                    .map(KubeObject::tree)
                    .filter(event ->
                            !event.path("reason").asText().matches("Scheduled|FailedScheduling|ProvisioningSucceeded"))
                    .sorted(Comparator.comparing(
                            event -> event.path("lastTimestamp").asText("")))
                    .forEach(event -> newest.put(
                            event.at("/involvedObject/name").asText(),
                            event.path("message").asText()));
            newest.keySet()
                    .removeIf(name -> !name.equals(helper.map(ObjectKey::name).orElse("")) && !pvcs.contains(name));
            texts.addAll(newest.values());
        } catch (Problem cannotList) {
            System.getLogger(DataRun.class.getName()).log(System.Logger.Level.DEBUG, "events", cannotList);
        }
        return texts.isEmpty() ? "Pending" : String.join("; ", texts).replaceAll("\\.$", "");
    }

    void connect(String node) {
        var _ = DataFailure.ofAccess(() -> {
            access.orElseThrow().connect(node);
            return node;
        });
    }

    /** For the work on volumes, by the nodes of their helper Pods. */
    HostWorkers workers() {
        return new HostWorkers(access.map(VolumeAccess::parallelism).orElse(new HostWorkers.Limits(1, 1, 1)));
    }

    static String node(KubeObject pod) {
        return pod.tree().at("/spec/nodeName").asText("");
    }

    /** Works on the files of a PVC that a running helper Pod mounts. */
    void withFiles(KubeObject helper, KubeObject pvc, Consumer<VolumeAccess.OpenVolume> work) {
        open(helper, pvc, work);
        requireRunning(helper);
    }

    /** The same for any Pod, which need not outlast the work. */
    void open(KubeObject pod, KubeObject pvc, Consumer<VolumeAccess.OpenVolume> work) {
        KubeObject volume =
                objects.volume(DataMarks.volumeName(pvc)).orElseThrow(() -> new DataFailure(RestoreMessage.DRIFTED));
        var _ = DataFailure.ofAccess(() -> {
            VolumeAccess.OpenVolume files = access.orElseThrow().open(pod, pvc, volume);
            work.accept(files);
            return files;
        });
    }

    /** Without its helper Pod, a volume may have been unmounted, or another restore may have taken it over. */
    void requireRunning(KubeObject helper) {
        if (running(helper.key()).filter(now -> now.uid().equals(helper.uid())).isEmpty()) {
            leases.require(helper.namespace());
            throw new DataFailure(RestoreMessage.DATA_HELPER_LOST, helper.key().path());
        }
    }

    /** Adds the size of a backup to the progress, as an estimate until its write knows better. */
    void expect(PlannedData data) {
        expectedBytes.addAndGet(data.files().orElseThrow().bytes());
    }

    /** Takes back {@link #expect}. */
    void skip(PlannedData data) {
        expectedBytes.addAndGet(-data.files().orElseThrow().bytes());
    }

    /** Reports the save of a PVC's current files together with those of the others. */
    VolumeAccess.Progress saving(ObjectKey pvc) {
        return (bytes, total) -> {
            saves.put(pvc, new Saved(bytes, total));
            listener.onDataSaved(
                    saves.values().stream().mapToLong(Saved::bytes).sum(),
                    saves.values().stream().mapToLong(Saved::total).sum());
        };
    }

    /** Writes the files of an entry, and reports the progress of all volumes together. */
    void write(VolumeAccess.OpenVolume volume, PlannedData data) {
        StoredData files = data.files().orElseThrow();
        var written = new AtomicLong();
        var expected = new AtomicLong(files.bytes());
        volume.write(
                files,
                data.paths(),
                (bytes, total) -> listener.onDataWritten(
                        writtenBytes.addAndGet(bytes - written.getAndSet(bytes)),
                        expectedBytes.addAndGet(total - expected.getAndSet(total))));
    }

    /** Loads the dumps and runs the post-restore hooks of the PVCs that have their whole data now, unless an earlier run has done so. */
    public void runHooks(Plan plan) {
        if (!plan.header().options().stopsWorkloads()) {
            finish(
                    plan,
                    DataStep.DUMPS_LOADED,
                    RestoreMessage.DATA_DUMP_FAILED,
                    (_, pvcs) -> access.orElseThrow().loadDumps(pvcs));
        }
        finish(
                plan,
                DataStep.HOOKS_RUN,
                RestoreMessage.DATA_HOOK_FAILED,
                (namespace, pvcs) -> access.orElseThrow()
                        .runHooks(
                                namespace,
                                pvcs.keySet().stream().map(ObjectKey::name).collect(Collectors.toSet())));
    }

    /** Whether a restore has given the PVC of an entry all files of its backup. */
    public static boolean hasWholeData(PlanEntry entry, int number, RestoreProgress progress) {
        return entry.writesData()
                && entry.data().orElseThrow().files().isPresent()
                && entry.data().orElseThrow().paths().isEmpty()
                && !entry.data().orElseThrow().needsNoStop()
                && !entry.has(PlannedData.Use.RESERVE)
                && !entry.has(PlannedData.Use.PREPARE)
                && progress.isDone(number)
                && progress.dataStep(number, DataStep.KEPT).isEmpty();
    }

    /** @param work gets a namespace and the files of its PVCs, and returns its failures */
    private void finish(
            Plan plan,
            DataStep step,
            RestoreMessage message,
            BiFunction<String, Map<ObjectKey, StoredData>, List<LocalizedMessage>> work) {
        RestoreProgress progress = journal.progress();
        var byNamespace = new TreeMap<String, TreeMap<Integer, PlanEntry>>();
        plan.entries((entry, number) -> {
            if (hasWholeData(entry, number, progress)
                    && Stream.of(DataStep.HOOKS_RUN, step)
                            .allMatch(each -> progress.dataStep(number, each).isEmpty())) {
                byNamespace
                        .computeIfAbsent(entry.namespace(), _ -> new TreeMap<>())
                        .put(number, entry);
            }
        });
        byNamespace.forEach((namespace, entries) -> {
            List<LocalizedMessage> failed = work.apply(
                    namespace,
                    entries.values().stream()
                            .collect(Collectors.toMap(
                                    PlanEntry::target,
                                    entry -> entry.data()
                                            .flatMap(PlannedData::files)
                                            .orElseThrow())));
            Optional<Reason> failure = failed.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Reason.quoting(
                            message,
                            locale -> List.of(
                                    failed.stream().map(why -> why.in(locale)).collect(Collectors.joining(" ")))));
            entries.keySet()
                    .forEach(number -> failure.ifPresentOrElse(
                            reason -> journal.writeResult(EntryResult.failed(number, reason)),
                            () -> journal.writeDataStep(number, step, TextNode.valueOf(""))));
        });
    }
}
