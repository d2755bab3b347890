package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import dev.jangada.problem.Nature;
import dev.jangada.problem.Problem;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.data.LeftHelpers;
import dev.jangada.restore.data.OutdatedWrites;
import dev.jangada.restore.plan.OverwritePlanner;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores into existing PVCs, and their undo. */
@Tag("release")
@Tag("volume-restore")
@Standalone
final class VolumeOverwriteTest extends VolumeDataTarget {

    private static final List<String> SET = List.of("data-db-0", "data-db-1", "uploads");
    private static final String WITH_UPLOADS =
            "{volumes: [{name: v, persistentVolumeClaim: {claimName: uploads}}], containers: [{name: c, image: c}]}";

    @Test
    void anExistingVolumeIsOverwrittenWhileItsUsersAreStopped() {
        String volume = application("over");
        String volumes =
                "volumes: [{name: v, persistentVolumeClaim: {claimName: data-db-0}}], containers: [{name: c, image: c}]";
        String template = "{metadata: {labels: {app: %s}}, spec: {" + volumes + "}}";
        String workload =
                "{apiVersion: apps/v1, kind: %s, metadata: {namespace: over, name: %s}, spec: {selector: {matchLabels: {app: %s}}, template: "
                        + template + "}}";
        post(Made.yaml(workload, "Deployment", "web", "web", "web"));
        post(Made.yaml(workload, "DaemonSet", "agent", "agent", "agent"));
        ObjectNode idle = Made.yaml(workload, "Deployment", "idle", "idle", "idle");
        idle.withObjectProperty("spec").put("replicas", 0);
        post(idle);
        ObjectNode cronJob = Made.yaml(
                "{apiVersion: batch/v1, kind: CronJob, metadata: {namespace: over, name: nightly}, spec: {schedule: '0 0 29 2 *',"
                        + " jobTemplate: {spec: {template: {spec: {restartPolicy: Never, " + volumes + "}}}}}}");
        post(cronJob);
        awaitRunning("over", 5);
        files.whileWriting = () -> {
            assertThat(pods("over")).isEmpty();
            assertThat(live(cronJob).at("/spec/suspend").asBoolean()).isTrue();
        };

        Plan plan = planOverwrite("over");

        assertThat(entry(plan, "data-db-0").consequences().stream()
                        .filter(each -> each.type() == ConsequenceType.STOPPED_FOR_DATA)
                        .map(each -> each.object().name()))
                .containsExactlyInAnyOrder("db", "web", "agent", "nightly");
        assertThat(apply(plan, live).failures()).isEmpty();
        assertThat(files.contents).containsEntry(volume, FakeVolumes.BACKED_UP);
        awaitRunning("over", 5);
        assertThat(live(cronJob).at("/spec/suspend").asBoolean()).isFalse();
        assertThat(api.get(setPath("over"))
                        .at("/spec/persistentVolumeClaimRetentionPolicy/whenScaled")
                        .asText())
                .isEqualTo("Delete");

        assertThat(undo(plan).failures()).isEmpty();
        assertThat(files.contents).containsEntry(volume, CURRENT);
        awaitRunning("over", 5);
        assertThat(files.hooks).hasSize(1);

        post(Made.yaml(
                "{apiVersion: v1, kind: Pod, metadata: {namespace: over, name: bare}, spec: {" + volumes + "}}"));
        assertThat(entry(planOverwrite("over"), "data-db-0").reason())
                .contains(Reason.of(RestoreMessage.DATA_BARE_POD, "over/bare"));
    }

    @Test
    void aWorkloadThatComesBackStopsTheWriteAndIsStoppedAgain() {
        String volume = application("back");
        Plan plan = planOverwrite("back");
        files.whileWriting = () -> {
            api.patch(setPath("back") + "?fieldManager=argocd-controller", Made.yaml("{spec: {replicas: 1}}"));
            // Only an interrupt ends this write.
            Backoff.sleep(TIMEOUT);
        };

        RestoreReport report = apply(plan, live);

        assertThat(report.failures().getFirst().reason())
                .isEqualTo(
                        Reason.of(RestoreMessage.DATA_USER_CAME_BACK, "StatefulSet.apps back/db", "argocd-controller"));
        assertThat(DataResult.of(report).waiting()).isOne();
        assertThat(api.get(setPath("back")).at("/spec/replicas").asInt()).isZero();
        Plan starting = plan(
                backup("back", "fast").add(statefulSet("back", 1, "data")),
                in("back").with(ExistingPolicy.MERGE).and(RestoreFlag.FORCE_CONFLICTS));
        assertThat(entry(starting, "db").reason())
                .contains(Reason.of(
                        RestoreMessage.MOUNTS_INCOMPLETE_DATA,
                        "back/data-db-0",
                        Restoring.folder(plan).id()));

        ObjectNode unmarked = claim("back", "data-db-0", "fast");
        unmarked.withObjectProperty("spec").put("volumeName", volume);
        Plan replacing = plan(
                backup("back", "fast")
                        .add(unmarked)
                        .add(Made.volume(volume, "Delete", DRIVER, "back", "data-db-0"))
                        .add(statefulSet("back", 1, "data")),
                in("back").with(ExistingPolicy.REPLACE));
        assertThat(entry(replacing, "db").hasReason(RestoreMessage.MOUNTS_INCOMPLETE_DATA))
                .isTrue();
        assertThat(entry(replacing, "data-db-0").reason())
                .contains(Reason.of(
                        RestoreMessage.DATA_INCOMPLETE, Restoring.folder(plan).id()));

        files.whileWriting = () -> {};
        assertThat(undo(plan).failures()).isEmpty();
        assertThat(files.contents).containsEntry(volume, CURRENT);
        awaitRunning("back", 1);
    }

    @Test
    @Tag("nightly")
    void theHelperPodOfABackupDoesNotStopAnOverwrite() {
        String volume = application("reader");
        files.whileWriting = () -> post(Made.yaml("""
                {apiVersion: v1, kind: Pod, metadata: {namespace: reader, name: backup, labels: {%s: run}},
                 spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: data-db-0}}], containers: [{name: c, image: c}]}}
                """, DataMarks.BACKUP_HELPER));

        assertThat(apply(planOverwrite("reader"), live).failures()).isEmpty();
        assertThat(files.contents).containsEntry(volume, FakeVolumes.BACKED_UP);
    }

    @Test
    @Tag("nightly")
    void workloadsStartAgainIfTheWriteIsRefusedBeforeAnyChange() {
        String volume = application("small");
        Plan plan = planOverwrite("small");
        files.whileWriting = () -> {
            files.contents.put(volume, CURRENT);
            throw new Problem(ExitCode.REFUSED, RestoreMessage.BECAUSE, "too small");
        };

        RestoreReport report = apply(plan, live);

        assertThat(reasons(report)).containsExactly(RestoreMessage.DATA_FAILED);
        assertThat(DataResult.of(report).waiting()).isZero();
        awaitRunning("small", 1);
        assertThat(restoring.planUndo(plan, live, cluster.kubeconfig()).header().entries())
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPutBackIsResumedAndUndoneWithOrWithoutAPod(boolean hasPod) {
        String namespace = "put-back-" + hasPod;
        if (!hasPod) {
            post(Made.namespace(namespace));
        }
        String volume = hasPod ? application(namespace) : bind(namespace, "data-db-0");
        Supplier<List<String>> uids = () -> list(namespace, "pods").stream()
                .map(pod -> pod.at("/metadata/uid").asText())
                .toList();
        List<String> before = uids.get();
        var pvc = new ObjectKey(RestoredKinds.PVC, namespace, "data-db-0");
        PlannedData data = PlannedData.putBack(
                FakeVolumes.stored("file"), List.of(), true, new PlannedData.Additions(List.of(), "", true));
        Plan plan = new OverwritePlanner(live, restoring.restores().key())
                .plan(
                        restoring.restores().create(),
                        "backup:test",
                        List.of(new OverwritePlanner.Overwrite(pvc, pvc, data)),
                        List.of(),
                        files);
        files.whileWriting = FULL_DISK;

        RestoreReport failed = apply(plan, live);
        assertThat(reasons(failed)).containsExactly(RestoreMessage.DATA_FAILED);
        assertThat(DataResult.of(failed).waiting()).isZero();
        files.whileWriting = () -> {};
        assertThat(apply(plan, live).failures()).isEmpty();
        assertThat(files.contents).containsEntry(volume, CURRENT + "+file");
        assertThat(files.hooks).isEmpty();

        assertThat(undo(plan).failures()).isEmpty();
        assertThat(files.contents).containsEntry(volume, CURRENT);
        assertThat(uids.get()).isEqualTo(before);
    }

    @Test
    @Tag("nightly")
    void somePathsDoNotCompleteAnotherRestore() {
        application("paths");
        Plan some = planOverwrite("paths", "file");
        assertThat(Restoring.entries(some).getFirst().consequences().getFirst().type())
                .isEqualTo(ConsequenceType.PATHS_OVERWRITTEN);
        assertThat(apply(some, live).failures()).isEmpty();
        files.whileWriting = FULL_DISK;
        assertThat(reasons(apply(planOverwrite("paths"), live))).containsExactly(RestoreMessage.DATA_FAILED);
        files.whileWriting = () -> {};

        assertThat(reasons(undo(some))).containsExactly(RestoreMessage.DATA_INCOMPLETE);
        assertThat(api.get(setPath("paths")).at("/spec/replicas").asInt()).isZero();
    }

    @Test
    @Tag("nightly")
    void aHostPathWithoutAffinityIsWrittenOnlyOnTheNodeOfItsPod() {
        post(Made.namespace("anywhere"));
        post(Made.yaml("""
        {apiVersion: v1, kind: PersistentVolume, metadata: {name: anywhere}, spec: {storageClassName: anywhere,
         accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}}
        """));
        ObjectNode pvc = claim("anywhere", "data-db-0", "anywhere");
        pvc.withObjectProperty("spec").put("volumeName", "anywhere");
        pvc.withObjectProperty("metadata").remove("annotations");
        post(pvc);
        until(() -> live(pvc).at("/status/phase").asText().equals("Bound"), "the PVC is bound");
        assertThat(reasons(apply(planOverwrite("anywhere"), live))).containsExactly(RestoreMessage.DATA_NODE_UNKNOWN);

        post(statefulSet("anywhere", 1, "data"));
        awaitRunning("anywhere", 1);
        String node = pods("anywhere").getFirst().at("/spec/nodeName").asText();
        Plan plan = planOverwrite("anywhere");
        files.whileWriting = FULL_DISK;
        assertThat(reasons(apply(plan, live))).containsExactly(RestoreMessage.DATA_FAILED);
        assertThat(files.nodes).containsEntry("anywhere", node);
        assertThat(live(pvc)
                        .at("/metadata/annotations")
                        .path("jangada.dev/data-node")
                        .asText())
                .isEqualTo(node);

        files.nodes.clear();
        files.whileWriting = () -> {};
        assertThat(undo(plan).failures()).isEmpty();
        assertThat(files.nodes).containsEntry("anywhere", node);
    }

    @Test
    void aResumeIsOutdatedOnceThePvcWasUsedOrRestoredByAnother() {
        application("late");
        Plan first = planOverwrite("late");
        List<ObjectKey> pvc = List.of(entry(first, "data-db-0").target());
        Supplier<OutdatedWrites> outdated = () -> OutdatedWrites.of(first, Restoring.folder(first), live);
        assertThat(outdated.get()).as("the application runs").isEqualTo(new OutdatedWrites(List.of(), pvc));

        files.whileWriting = FULL_DISK;
        assertThat(reasons(apply(first, live))).containsExactly(RestoreMessage.DATA_FAILED);
        assertThat(outdated.get()).as("it waits for this restore").isEqualTo(new OutdatedWrites(List.of(), List.of()));

        Plan second = planOverwrite("late");
        assertThat(reasons(apply(second, live))).containsExactly(RestoreMessage.DATA_FAILED);
        assertThat(outdated.get().takenOver()).as("another restore has begun").isEqualTo(pvc);

        files.whileWriting = () -> {};
        assertThat(apply(second, live).failures()).isEmpty();
        assertThat(outdated.get().takenOver()).as("another restore has ended").isEqualTo(pvc);
    }

    @Test
    void aKilledOverwriteIsResumedOrUndone() {
        int step = 1 + new Random(Long.getLong("jangada.seed", 1)).nextInt(5);
        assertThat(killOverwriteAt("cut", step)).isTrue();
    }

    @Test
    @Tag("nightly")
    @Timeout(600)
    void anOverwriteIsResumedOrUndoneAfterAKillAtEveryWrite() {
        assertThat(steps(step -> killOverwriteAt("cut-" + step, step))).isGreaterThan(5);
    }

    private boolean killOverwriteAt(String namespace, int step) {
        String volume = application(namespace);
        boolean killed = false;
        for (boolean resumes : new boolean[] {false, true}) {
            Plan plan = planOverwrite(namespace);
            killed = applyUntil(plan, live, step);
            assertNoPodOnIncompleteData(namespace);
            assertThat((resumes ? apply(plan, live) : undo(plan)).failures())
                    .as("after write %d", step)
                    .isEmpty();
            assertThat(files.contents).containsEntry(volume, resumes ? FakeVolumes.BACKED_UP : CURRENT);
            awaitRunning(namespace, 1);
            assertThat(names(namespace, "pods")).containsExactly("db-0");
        }
        return killed;
    }

    @Test
    void noWorkloadOfASetRunsBeforeAllItsVolumesAreWritten() {
        List<String> volumes = replicatedApplication("set");
        var hasFailed = new AtomicBoolean();
        files.whileWritingTo = volume -> {
            assertThat(pods("set")).isEmpty();
            if (volume.equals(volumes.get(1)) && !hasFailed.getAndSet(true)) {
                until(
                        () -> Collections.frequency(
                                        volumes.stream()
                                                .map(files.contents::get)
                                                .toList(),
                                        FakeVolumes.BACKED_UP)
                                == 2,
                        "the others are written");
                files.contents.put(volumes.get(1), CURRENT);
                throw new Problem(ExitCode.REFUSED, RestoreMessage.BECAUSE, "too small");
            }
        };
        Plan plan = planOverwrite("set", SET, List.of());

        assertThat(reasons(apply(plan, live)))
                .containsExactlyInAnyOrder(
                        RestoreMessage.DATA_SET_FAILED, RestoreMessage.DATA_FAILED, RestoreMessage.DATA_SET_FAILED);
        assertThat(activeWorkloads("set")).isZero();
        assertThat(planOverwrite("set", SET, List.of()).header().obstacles())
                .containsExactly(Reason.of(
                        RestoreMessage.DATA_SET_BEGUN, Restoring.folder(plan).id(), "data-db-0 uploads"));

        files.contents.put(volumes.getFirst(), "changed by a Pod");
        assertThat(DataResult.of(apply(plan, live)).volumes()).isEqualTo(3);
        assertThat(volumes).map(files.contents::get).containsOnly(FakeVolumes.BACKED_UP);
        awaitRunning("set", 3);

        assertThat(undo(plan).failures()).isEmpty();
        assertThat(volumes).map(files.contents::get).containsOnly(CURRENT);
        awaitRunning("set", 3);

        Plan early = planOverwrite("set", SET, List.of());
        post(Made.yaml("{apiVersion: v1, kind: Pod, metadata: {namespace: set, name: bare}, spec: %s}", WITH_UPLOADS));
        assertThat(reasons(apply(early, live))).contains(RestoreMessage.DATA_BARE_POD);
        assertThat(activeWorkloads("set")).isEqualTo(2);
        for (Plan blocked :
                List.of(planOverwrite("set", SET, List.of()), restoring.planUndo(plan, live, cluster.kubeconfig()))) {
            assertThat(blocked.header().obstacles())
                    .map(Reason::message)
                    .containsExactly(RestoreMessage.DATA_SET_BLOCKED);
        }
    }

    @Test
    void volumesAreMountedAndSavedWhileTheirPodsRun() {
        List<String> volumes = replicatedApplication("ahead");
        Set<String> mounted = ConcurrentHashMap.newKeySet();
        files.whileSavingAhead = () -> {
            assertThat(pods("ahead")).hasSize(3);
            mounted.addAll(names("ahead", "pods"));
            // The restore does not depend on this save.
            FULL_DISK.run();
        };
        files.whileWriting = () -> assertThat(names("ahead", "pods")).hasSize(3).isSubsetOf(mounted);
        List<String> nodes = pods("ahead").stream()
                .map(pod -> pod.at("/spec/nodeName").asText())
                .toList();

        assertThat(apply(planOverwrite("ahead", SET, List.of()), live).failures())
                .isEmpty();

        assertThat(volumes).map(files.nodes::get).isEqualTo(nodes);
        awaitRunning("ahead", 3);
        assertThat(names("ahead", "pods")).hasSize(3);
    }

    @Test
    void aNodeThatCannotBeReachedFailsOnlyItsOwnVolumesAndStopsNothing() {
        String disk = application("attachable");
        post(Made.namespace("unreachable"));
        bindTo("unreachable", "data-db-0", "hostPath: {path: /unreachable}");
        post(statefulSet("unreachable", 1, "data"));
        awaitRunning("unreachable", 1);
        String pod = pods("unreachable").getFirst().at("/metadata/uid").asText();
        files.whileConnecting = () -> {
            throw new Problem(ExitCode.FAILED, RestoreMessage.BECAUSE, "Connection refused");
        };

        assertThat(reasons(apply(planOverwrite("unreachable"), live))).containsExactly(RestoreMessage.DATA_FAILED);
        assertThat(apply(planOverwrite("attachable"), live).failures()).isEmpty();

        assertThat(list("unreachable", "pods"))
                .map(each -> each.at("/metadata/uid").asText())
                .containsExactly(pod);
        assertThat(files.contents).containsEntry(disk, FakeVolumes.BACKED_UP);
    }

    @Test
    void aFullVolumeOrRepositoryStopsNothing() {
        application("room");
        JsonNode pod = pods("room").getFirst().at("/metadata/uid");
        files.whileChecking = () -> {
            throw new Problem(ExitCode.REFUSED, RestoreMessage.BECAUSE, "too small");
        };
        assertThat(reasons(apply(planOverwrite("room"), live))).containsExactly(RestoreMessage.DATA_FAILED);

        files.whileChecking = () -> {};
        files.whileSavingAhead = () -> {
            throw new Problem(ExitCode.FAILED, Storage.FULL);
        };
        assertThat(reasons(apply(planOverwrite("room"), live))).containsExactly(RestoreMessage.DATA_UNDO_TOO_LARGE);

        assertThat(list("room", "pods")).map(each -> each.at("/metadata/uid")).containsExactly(pod);
    }

    /** Stands in for the messages of the repository, which this module does not know. */
    private enum Storage implements Message {
        FULL;

        @Override
        public Nature nature() {
            return Nature.REPOSITORY_FULL;
        }

        @Override
        public String in(Locale locale, @Nullable Object... arguments) {
            return "The disk is full.";
        }
    }

    @Test
    void aCordonedNodeOrARefusedHelperPodStopsNothingAndALimitRangeIsFollowed() {
        post(Made.namespace("refused"));
        bindTo("refused", "data-db-0", "hostPath: {path: /refused}");
        post(statefulSet("refused", 1, "data"));
        awaitRunning("refused", 1);
        JsonNode pod = pods("refused").getFirst();
        String node = "/api/v1/nodes/" + pod.at("/spec/nodeName").asText();

        api.patch(node, Made.yaml("{spec: {unschedulable: true}}"));
        RestoreReport onCordoned = apply(planOverwrite("refused"), live);
        api.patch(node, Made.yaml("{spec: {unschedulable: false}}"));
        files.beforeHelper = (helper, _) -> helper.withObjectProperty("spec").put("priorityClassName", "missing");
        RestoreReport withoutHelper = apply(planOverwrite("refused"), live);

        assertThat(reasons(onCordoned)).containsExactly(RestoreMessage.DATA_NODE_CORDONED);
        assertThat(reasons(withoutHelper)).containsExactly(RestoreMessage.REFUSED);
        assertThat(list("refused", "pods"))
                .map(each -> each.at("/metadata/uid"))
                .containsExactly(pod.at("/metadata/uid"));

        post(
                Made.yaml(
                        "{apiVersion: v1, kind: LimitRange, metadata: {namespace: refused, name: least}, spec: {limits: [{type: Container, min: {memory: 100Mi}}]}}"));
        files.beforeHelper = (helper, _) ->
                helper.withObject("/spec/containers/0/resources/requests").put("memory", "8Mi");
        assertThat(apply(planOverwrite("refused"), live).failures()).isEmpty();
    }

    @Test
    void aPodThatCannotStartEndsTheEarlySaveAndALostHelperPodIsReplaced() {
        List<String> volumes = replicatedApplication("rollout");
        // The others wait for their turn, as in a large set.
        files.parallelVolumes = 1;
        var saves = new AtomicInteger();
        files.whileSavingAhead = () -> {
            saves.incrementAndGet();
            api.patch(
                    "/apis/apps/v1/namespaces/rollout/deployments/web",
                    Made.yaml("{spec: {template: {spec: {nodeSelector: {disk: attached}}}}}"));
            // Only an interrupt ends this save.
            Backoff.sleep(Duration.ofHours(1));
        };
        files.whileWriting = () -> {
            files.whileWriting = () -> {};
            list("rollout", "pods").stream()
                    .filter(helper -> helper.findValuesAsText("claimName").contains("uploads"))
                    .forEach(helper -> api.delete("/api/v1/namespaces/rollout/pods/"
                            + helper.at("/metadata/name").asText()));
            api.patch("/api/v1/nodes/fake-0", Made.yaml("{metadata: {labels: {disk: attached}}}"));
        };

        assertThat(apply(planOverwrite("rollout", SET, List.of()), live).failures())
                .isEmpty();

        assertThat(saves).hasValue(1);
        assertThat(volumes).map(files.contents::get).containsOnly(FakeVolumes.BACKED_UP);
    }

    @Test
    void anInterruptBeforeTheStopLeavesOnlyTheApplication() {
        application("early");
        Thread restore = Thread.currentThread();
        files.whileSavingAhead = () -> {
            restore.interrupt();
            Backoff.sleep(TIMEOUT);
        };

        assertThatThrownBy(() -> apply(planOverwrite("early"), live)).matches(Interruption::caused);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(names("early", "pods")).containsExactly("db-0");
    }

    @Test
    void anInterruptBeforeTheWriteStartsTheWorkloadsAgain() {
        String volume = application("halt");
        Plan plan = planOverwrite("halt");
        Thread restore = Thread.currentThread();
        files.whileSaving = () -> {
            assertThat(api.get(setPath("halt")).at("/spec/replicas").asInt()).isZero();
            restore.interrupt();
            Backoff.sleep(TIMEOUT);
        };

        assertThatThrownBy(() -> apply(plan, live)).matches(Interruption::caused);

        assertThat(Thread.interrupted()).isTrue();
        awaitRunning("halt", 1);
        assertThat(names("halt", "pods")).containsExactly("db-0");
        assertThat(files.contents).containsEntry(volume, CURRENT);

        files.whileSaving = () -> {};
        files.whileWriting = () -> {
            restore.interrupt();
            Backoff.sleep(TIMEOUT);
        };
        assertThatThrownBy(() -> apply(plan, live)).matches(Interruption::caused);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(api.get(setPath("halt")).at("/spec/replicas").asInt())
                .as("on incomplete data")
                .isZero();

        files.whileWriting = () -> {};
        assertThat(apply(plan, live).failures()).isEmpty();
        assertThat(files.contents).containsEntry(volume, FakeVolumes.BACKED_UP);
        awaitRunning("halt", 1);
    }

    @Test
    void onlyTheHelperPodsOfAKilledRestoreAreDeletedWithIt() {
        unusedVolumes("left");
        Plan plan = planOverwrite("left", SET, List.of());
        files.whileWriting = () -> {
            throw new IllegalStateException("killed");
        };
        assertThatThrownBy(() -> apply(plan, live)).hasMessage("killed");

        LeftHelpers.delete(live, "20270101-000000-001", Set.of("left"));
        assertThat(list("left", "pods"))
                .hasSize(3)
                .noneMatch(pod -> pod.path("metadata").has("deletionTimestamp"));
        LeftHelpers.delete(live, Restoring.folder(plan).id(), Set.of("left"));

        until(() -> names("left", "pods").isEmpty(), "the helper Pods are gone");
    }

    @Test
    void anErrorBeforeTheStopLeavesOnlyTheApplication() {
        application("error");
        var error = new IllegalStateException("no space for the cache");
        files.whileSavingAhead = () -> {
            throw error;
        };

        assertThatThrownBy(() -> apply(planOverwrite("error"), live)).isSameAs(error);

        assertThat(names("error", "pods")).containsExactly("db-0");
    }

    @Test
    void aPodOnIncompleteDataIsStoppedWithoutAnEarlySave() {
        application("partial");
        files.whileWriting = FULL_DISK;
        assertThat(reasons(apply(planOverwrite("partial"), live))).containsExactly(RestoreMessage.DATA_FAILED);
        api.patch(setPath("partial"), Made.yaml("{spec: {replicas: 1}}"));
        awaitRunning("partial", 1);
        var earlySaves = new AtomicInteger();
        files.whileSavingAhead = earlySaves::incrementAndGet;
        files.whileWriting = () -> {};

        assertThat(apply(planOverwrite("partial"), live).failures()).isEmpty();

        assertThat(earlySaves).hasValue(0);
    }

    @Test
    void volumesThatCannotAllBeMountedAheadGetOneHelperPodAtATime() {
        List<String> volumes = replicatedApplication("full");
        files.beforeHelper = (pod, pvc) -> {
            if (pvc.name().equals("uploads") && !pods("full").isEmpty()) {
                pod.withObject("/spec/nodeSelector").put("room", "left");
            }
        };
        files.whileWriting = () -> assertThat(names("full", "pods")).hasSize(1);

        assertThat(apply(planOverwrite("full", SET, List.of()), live).failures())
                .isEmpty();

        assertThat(volumes).map(files.contents::get).containsOnly(FakeVolumes.BACKED_UP);
        awaitRunning("full", 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theVolumesOfASetAreWrittenAtTheSameTime(boolean areInUse) {
        String namespace = "together-" + areInUse;
        List<String> volumes = areInUse ? replicatedApplication(namespace) : unusedVolumes(namespace);
        var begun = new AtomicInteger();
        files.whileWriting = () -> {
            begun.incrementAndGet();
            until(() -> begun.get() == volumes.size(), "all are being written");
        };

        assertThat(apply(planOverwrite(namespace, SET, List.of()), live).failures())
                .isEmpty();

        assertThat(volumes).map(files.contents::get).containsOnly(FakeVolumes.BACKED_UP);
        until(() -> names(namespace, "pods").size() == (areInUse ? 3 : 0), "no helper Pod is left");
    }

    @Test
    void unusedVolumesAreWrittenUnderAQuotaOfOnePod() {
        List<String> volumes = unusedVolumes("one-pod");
        ObjectNode quota = Made.yaml(
                "{apiVersion: v1, kind: ResourceQuota, metadata: {namespace: one-pod, name: q}, spec: {hard: {pods: 1}}}");
        post(quota);
        until(() -> live(quota).at("/status/used").has("pods"), "the quota counts");

        assertThat(apply(planOverwrite("one-pod", SET, List.of()), live).failures())
                .isEmpty();

        assertThat(volumes).map(files.contents::get).containsOnly(FakeVolumes.BACKED_UP);
    }

    @Test
    void aSetStartsAgainWithoutAPvcThatWasDeletedAfterAFailure() {
        List<String> volumes = replicatedApplication("gone");
        Plan plan = planOverwrite("gone", SET, List.of());
        files.whileWriting = FULL_DISK;
        assertThat(reasons(apply(plan, live))).contains(RestoreMessage.DATA_FAILED);
        files.whileWriting = () -> {};
        api.delete("/api/v1/namespaces/gone/persistentvolumeclaims/data-db-1");
        until(() -> !names("gone", "persistentvolumeclaims").contains("data-db-1"), "the PVC is gone");

        assertThat(undo(plan).failures()).isEmpty();

        assertThat(files.contents).containsEntry(volumes.getFirst(), CURRENT);
        assertThat(activeWorkloads("gone")).isEqualTo(2);
    }

    @Test
    @Tag("nightly")
    @Timeout(1200)
    void aSetIsResumedOrUndoneAfterAKillAtEveryWrite() {
        List<String> volumes = replicatedApplication("cut-set");
        assertThat(steps(step -> killSetAt("cut-set", volumes, step))).isGreaterThan(15);
    }

    private boolean killSetAt(String namespace, List<String> volumes, int step) {
        boolean killed = false;
        volumes.forEach(volume -> files.contents.put(volume, CURRENT));
        for (boolean resumes : new boolean[] {false, true}) {
            Plan plan = planOverwrite(namespace, SET, List.of());
            killed = applyUntil(plan, live, step);
            if (activeWorkloads(namespace) > 0) {
                assertThat(volumes.stream().map(files.contents::get).distinct())
                        .as("after write %d", step)
                        .hasSize(1);
            }
            assertThat((resumes ? apply(plan, live) : undo(plan)).failures())
                    .as("after write %d", step)
                    .isEmpty();
            assertThat(volumes).map(files.contents::get).containsOnly(resumes ? FakeVolumes.BACKED_UP : CURRENT);
            awaitRunning(namespace, 3);
        }
        return killed;
    }

    private List<String> unusedVolumes(String namespace) {
        post(Made.namespace(namespace));
        return SET.stream().map(pvc -> bind(namespace, pvc)).toList();
    }

    /** Starts a StatefulSet with two replicas and a Deployment, and returns the names of their volumes. */
    private List<String> replicatedApplication(String namespace) {
        List<String> volumes = unusedVolumes(namespace);
        post(statefulSet(namespace, 2, "data"));
        post(Made.yaml("""
                {apiVersion: apps/v1, kind: Deployment, metadata: {namespace: %s, name: web},
                 spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: %s}}}
                """, namespace, WITH_UPLOADS));
        awaitRunning(namespace, 3);
        return volumes;
    }

    private long activeWorkloads(String namespace) {
        return Stream.of(setPath(namespace), "/apis/apps/v1/namespaces/" + namespace + "/deployments/web")
                .filter(path -> api.get(path).at("/spec/replicas").asInt() > 0)
                .count();
    }
}
