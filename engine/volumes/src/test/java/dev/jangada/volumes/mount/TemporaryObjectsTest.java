package dev.jangada.volumes.mount;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.lab.fault.Faults;
import dev.jangada.lab.fault.Request;
import dev.jangada.lab.fault.WrongAnswer;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.exec.BackupHooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Helper Pods and their removal, against a real API server with its admission plugins. */
@Tag("release")
@Tag("volumes")
@Standalone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TemporaryObjectsTest {
    private static final String CSI = "csi: {driver: d.example.org, volumeHandle: h}";

    private final FakeStorage storage = new FakeStorage();
    private final LiveSource live = storage.open();
    private final VolumeApi api = new VolumeApi(live);
    private final NodeHosts hosts = FakeStorage.hosts(api);

    @AfterAll
    void stop() {
        live.close();
        storage.close();
    }

    private TemporaryObjects begin(Path state) {
        return new TemporaryObjects(api, state, TemporaryObjectsTest::fail);
    }

    private static void fail(Problem warning) {
        throw new AssertionError(warning);
    }

    private HelperPod helper(TemporaryObjects temporary, JsonNode claim) {
        return HelperPod.create(
                temporary, hosts, new HelperPodSpec(List.of(claim), false, Json.object(), Duration.ofHours(1)));
    }

    private ObjectNode claimIn(String namespace) {
        storage.namespace(namespace, "");
        return storage.claim(namespace, "data", "", CSI);
    }

    private List<String> names(ResourceKind kind, String namespace) {
        var names = new ArrayList<String>();
        api.list(kind, VolumeApi.in(namespace), object -> names.add(VolumeApi.name(object)));
        return names;
    }

    @Test
    void findsHostsByNameByShortNameAndByAddress() {
        assertThat(Stream.of("node1", "node2.example.org", "ip-192-0-2-3")
                        .map(hosts::host)
                        .map(Host::name))
                .containsExactly("node1", "node2", "worker");
        assertThatThrownBy(() -> hosts.host("no-host"))
                .satisfies(hasProblem(MountMessage.NODE_WITHOUT_HOST, "no-host"));
    }

    @Test
    void aHelperPodPassesTheRestrictedStandardAndALimitRange(@TempDir Path state) {
        storage.namespace("strict", "pod-security.kubernetes.io/enforce: restricted");
        var _ = storage.create("""
                {apiVersion: v1, kind: LimitRange, metadata: {name: l, namespace: strict},
                 spec: {limits: [{type: Container, min: {cpu: 200m}, max: {cpu: 1}}]}}""");
        JsonNode model = KubeYaml.read("""
                {securityContext: {fsGroup: 999, seLinuxOptions: {level: 's0:c1,c2'}}, nodeSelector: {disk: ssd},
                 affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms:
                   [{matchExpressions: [{key: zone, operator: Exists}]}]}}}}""");
        List<ObjectNode> claims = List.of(storage.claim("strict", "a", "", CSI), storage.claim("strict", "b", "", CSI));

        try (TemporaryObjects temporary = begin(state)) {
            HelperPod helper =
                    HelperPod.create(temporary, hosts, new HelperPodSpec(claims, false, model, Duration.ofHours(1)));

            JsonNode spec =
                    api.refresh(VolumeApi.POD, helper.pod()).orElseThrow().path("spec");
            assertThat(spec.at("/containers/0/image").asText()).isEqualTo(FakeStorage.PAUSE_IMAGE);
            assertThat(spec.path("securityContext").has("fsGroup")).isFalse();
            assertThat(spec.at("/securityContext/seLinuxOptions/level").asText())
                    .isEqualTo("s0:c1,c2");
            assertThat(spec.at("/nodeSelector/disk").asText()).isEqualTo("ssd");
            assertThat(spec.path("affinity").findValuesAsText("key"))
                    .containsExactly("zone", "metadata.name", "metadata.name");
            assertThat(spec.path("affinity").findValues("values").toString()).isEqualTo("[[\"down\"], [\"no-host\"]]");
            // Source: kubectl, pkg/drain/filters.go, unreplicatedFilter.
            JsonNode owner = helper.pod().at("/metadata/ownerReferences/0");
            assertThat(owner.path("controller").asBoolean()).isTrue();
            assertThat(owner.path("uid").asText()).isEqualTo(VolumeApi.uid(claims.getFirst()));
            // No volume with a token.
            assertThat(spec.path("volumes")
                            .valueStream()
                            .map(volume ->
                                    volume.at("/persistentVolumeClaim/readOnly").asBoolean()))
                    .containsExactly(true, true);
        }

        assertThat(names(VolumeApi.POD, "strict")).isEmpty();
        assertThat(state.resolve("temporary-objects")).isEmptyDirectory();
    }

    @Test
    void aHelperPodAvoidsANodeThatIsBeingDrained(@TempDir Path state) {
        ObjectNode claim = claimIn("drained");
        storage.cluster().kubectl("cordon", "node1");
        try (TemporaryObjects temporary = begin(state)) {
            assertThat(helper(temporary, claim).pod().at("/spec/affinity").toString())
                    .contains("node1");

            NodeHosts later = FakeStorage.hosts(api);
            assertThat(later.draining(api))
                    .as("it may have been cordoned for weeks")
                    .isEmpty();
            later.noteLostPod("node1");
            later.noteLostPod("node2.example.org");
            assertThat(later.draining(api)).containsExactly("node1");
        } finally {
            storage.cluster().kubectl("uncordon", "node1");
        }
    }

    @Test
    void explainsWhyAHelperPodDoesNotStart(@TempDir Path state) {
        try (TemporaryObjects temporary = begin(state)) {
            HelperPod helper = helper(temporary, claimIn("stuck"));
            var _ = storage.create("""
                    {apiVersion: v1, kind: Event, metadata: {name: e, namespace: stuck}, type: Warning, message: cannot attach,
                     involvedObject: {kind: Pod, namespace: stuck, uid: %s}}""", VolumeApi.uid(helper.pod()));

            assertThatThrownBy(() -> helper.awaitMounted(Duration.ZERO))
                    .satisfies(hasProblem(
                            MountMessage.HELPER_NOT_STARTED, VolumeApi.fullName(helper.pod()), "cannot attach"));
        }
    }

    @Test
    void aHelperPodYieldsToAPodOnAnotherNode(@TempDir Path state) {
        try (TemporaryObjects temporary = begin(state)) {
            HelperPod helper = helper(temporary, claimIn("wanted"));
            helper.check();

            var _ = storage.pod("wanted", "app", "node1", "data", "");

            assertThatThrownBy(() -> helper.awaitMounted(Duration.ofMinutes(1)))
                    .satisfies(hasProblem(MountMessage.HELPER_YIELDED));
            assertThatThrownBy(helper::check).satisfies(hasProblem(MountMessage.HELPER_YIELDED, "wanted/app", "data"));
        }
    }

    @Test
    void removesWhatAKilledRunLeftButNothingOfARunThatIsAlive(@TempDir Path state, @TempDir Path killed)
            throws IOException {
        ObjectNode claim = claimIn("left");
        try (TemporaryObjects temporary = begin(state)) {
            var _ = helper(temporary, claim);
            // The same machine, and another one.
            assertThat(Leftovers.remove(api, state, Selection.ALL, TemporaryObjectsTest::fail))
                    .isZero();
            assertThat(Leftovers.remove(api, killed, Selection.ALL, TemporaryObjectsTest::fail))
                    .isZero();
            assertThat(names(VolumeApi.POD, "left")).hasSize(1);

            // A kill leaves the journal without its lock.
            Files.copy(
                    TemporaryObjects.folders(state).list().getFirst().journal(),
                    TemporaryObjects.folders(killed).create().journal());

            assertThat(Leftovers.remove(api, killed, Selection.ALL, TemporaryObjectsTest::fail))
                    .isOne();
            assertThat(names(VolumeApi.POD, "left")).isEmpty();
            assertThat(killed.resolve("temporary-objects")).isEmptyDirectory();
        }
    }

    @Test
    void removesObjectsThatAnotherMachineNoLongerRenews(@TempDir Path state) {
        storage.namespace("old", "");
        String stale =
                "labels: {jangada.dev/temporary: run}, annotations: {jangada.dev/renewed: '2020-01-01T00:00:00Z'}";
        for (String name : List.of("clone-jangada-0123abcd", "static-jangada-0123abcd", "copied-labels")) {
            ObjectNode claim = storage.claim("old", name, stale, CSI);
            // A provisioned PV is younger than its PVC.
            ObjectNode volume = api.get(VolumeApi.PV, "", "old-" + name).orElseThrow();
            api.delete(VolumeApi.PV, volume);
            var _ = storage.create(
                    """
                    {apiVersion: v1, kind: PersistentVolume, metadata: {name: old-%s, annotations: {%s}},
                     spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Retain,
                            claimRef: {namespace: old, name: %1$s, uid: %s}, %s}}""",
                    name,
                    name.startsWith("static") ? "" : "pv.kubernetes.io/provisioned-by: d",
                    VolumeApi.uid(claim),
                    CSI);
        }

        api.patch(VolumeApi.PV, "", "old-static-jangada-0123abcd", (ObjectNode)
                KubeYaml.read("spec: {persistentVolumeReclaimPolicy: Delete}"));

        assertThat(Leftovers.remove(api, state, VolumeApi.in("old"), TemporaryObjectsTest::fail))
                .isEqualTo(2);

        assertThat(names(VolumeApi.PVC, "old")).containsExactly("copied-labels");
        assertThat(Stream.of("clone-jangada-0123abcd", "static-jangada-0123abcd", "copied-labels")
                        .map(name -> api.get(VolumeApi.PV, "", "old-" + name).orElseThrow())
                        .map(volume ->
                                volume.at("/spec/persistentVolumeReclaimPolicy").asText()))
                .containsExactly("Delete", "Retain", "Retain");
    }

    @Test
    void noWrongAnswerDeletesWhatIsInUseOrReleasesAVolume(@TempDir Path state) {
        var numbers = new AtomicInteger();
        try (FaultProxy proxy = FaultProxy.before(storage.cluster());
                LiveSource through = FakeStorage.open(proxy.kubeconfig())) {
            int trials = WrongAnswer.forEachRead(
                    storage.cluster().api(), _ -> true, List.of(WrongAnswer.Type.values()), wrong -> {
                        String namespace = "wrong-" + numbers.incrementAndGet();
                        var _ = storage.create("{apiVersion: v1, kind: Namespace, metadata: {name: %s}}", namespace);
                        ObjectNode accident = silentClaim(namespace, "accident");
                        ObjectNode alive = silentClaim(namespace, "alive");
                        ObjectNode rescued = silentClaim(namespace, "rescued");
                        ObjectNode unbound = volume(namespace + "-unbound", "", "Retain");
                        ObjectNode clone = volume(namespace + "-clone", "pv.kubernetes.io/provisioned-by: d", "Retain");
                        bind(clone, rescued);
                        Faults faults = wrong.faults();
                        // Since then, a PVC has got a PV of the user, a run has shown that it is alive, and the user
                        // has taken a clone.
                        patch(unbound, "spec: {persistentVolumeReclaimPolicy: Delete}");
                        bind(unbound, accident);
                        patch(alive, "metadata: {annotations: {jangada.dev/renewed: '" + Instant.now() + "'}}");
                        patch(clone, "spec: {claimRef: {name: mine, uid: of-the-user}}");
                        var _ = storage.patch(rescued, "/status", KubeYaml.read("status: {phase: Lost}"));

                        proxy.inject(faults);
                        var _ = Leftovers.remove(new VolumeApi(through), state, VolumeApi.in(namespace), _ -> {});
                        var _ = Leftovers.remove(api, state, VolumeApi.in(namespace), TemporaryObjectsTest::fail);

                        assertThat(names(VolumeApi.PVC, namespace)).containsExactly(VolumeApi.name(alive));
                        assertThat(policy(unbound))
                                .as("the PV that was bound by accident")
                                .isEqualTo("Retain");
                        assertThat(policy(clone))
                                .as("the PV that the user has taken")
                                .isEqualTo("Retain");
                    });
            assertThat(trials).isGreaterThan(20);
        }
    }

    /** Kubernetes binds in two steps, the PV first. */
    @Test
    void aVolumeThatIsHalfBoundIsRetained(@TempDir Path state) {
        storage.namespace("half", "");
        ObjectNode volume = volume("half", "", "Delete");
        reserve(volume, silentClaim("half", "data"));

        assertThat(Leftovers.remove(api, state, VolumeApi.in("half"), TemporaryObjectsTest::fail))
                .isOne();

        assertThat(policy(volume)).isEqualTo("Retain");
    }

    @Test
    void aRunThatHoldsItsJournalIsAliveEvenIfItCouldNotRenew(@TempDir Path state) {
        try (TemporaryObjects temporary = begin(state)) {
            HelperPod helper = helper(temporary, claimIn("outage"));
            patch(helper.pod(), "metadata: {annotations: {jangada.dev/renewed: '2020-01-01T00:00:00Z'}}");

            assertThat(Leftovers.remove(api, state, VolumeApi.in("outage"), TemporaryObjectsTest::fail))
                    .isZero();
        }
    }

    @Test
    void theClockOfThisMachineDeclaresNoRunDead(@TempDir Path state) {
        storage.namespace("timeless", "");
        ObjectNode claim = silentClaim("timeless", "data");
        var warnings = new ArrayList<Problem>();
        try (FaultProxy proxy = FaultProxy.before(storage.cluster());
                LiveSource through = FakeStorage.open(proxy.kubeconfig())) {
            // This answer has no Date header.
            proxy.inject(Faults.always(new Fault.Answer("{}"))
                    .where(request -> request.path().equals("/api/v1/namespaces")));

            assertThat(Leftovers.remove(new VolumeApi(through), state, VolumeApi.in("timeless"), warnings::add))
                    .isZero();
        }
        assertThat(warnings).extracting(Problem::message).containsExactly(MountWarning.LEFTOVERS_UNKNOWN);
        api.delete(VolumeApi.PVC, claim);
    }

    /** The API server has no kubelet, so a hook that is attempted stays pending. */
    @Test
    void noWrongAnswerDropsThePostHookOfAPodThatStillExists(@TempDir Path journal) throws IOException {
        storage.namespace("hooks", "");
        ObjectNode pod = storage.create(
                "{apiVersion: v1, kind: Pod, metadata: {namespace: hooks, name: db}, spec: {containers: [{name: c, image: i}]}}");
        Path file = journal.resolve("hook.json");
        byte[] pending = Json.bytes(KubeYaml.read(
                "{cluster: %s, namespace: hooks, pod: db, uid: %s, container: c, command: [unlock], timeoutMillis: 5000}"
                        .formatted(TemporaryObjects.cluster(api), VolumeApi.uid(pod))));
        try (FaultProxy proxy = FaultProxy.before(storage.cluster());
                LiveSource through = FakeStorage.open(proxy.kubeconfig())) {
            Predicate<Request> reads = request -> !request.path().endsWith("/exec");
            int trials = WrongAnswer.forEachRead(
                    storage.cluster().api(), reads, List.of(WrongAnswer.Type.values()), wrong -> {
                        assertThatCode(() -> Files.write(file, pending)).doesNotThrowAnyException();
                        var _ = storage.patch(pod, "/status", KubeYaml.read("status: {phase: Pending}"));
                        proxy.inject(wrong.faults()
                                .or(Faults.always(new Fault.Refuse(403, "Forbidden", Duration.ZERO))
                                        .where(reads.negate())));
                        var _ = storage.patch(pod, "/status", KubeYaml.read("status: {phase: Running}"));

                        BackupHooks.finishPending(through, journal, _ -> {});

                        assertThat(file).exists();
                    });
            assertThat(trials).isGreaterThan(1);
        }

        var _ = storage.patch(pod, "/status", KubeYaml.read("status: {phase: Failed}"));
        BackupHooks.finishPending(live, journal, _ -> {});
        assertThat(file).doesNotExist();

        Files.write(file, pending);
        api.delete(VolumeApi.POD, pod);
        BackupHooks.finishPending(live, journal, _ -> {});
        assertThat(file).doesNotExist();
    }

    /** A temporary PVC without a volume, of a run on another machine that has not renewed it for years. */
    private ObjectNode silentClaim(String namespace, String run) {
        return storage.create("""
                {apiVersion: v1, kind: PersistentVolumeClaim,
                 metadata: {namespace: %s, name: %s-jangada-0123abcd, labels: {jangada.dev/temporary: %2$s},
                            annotations: {jangada.dev/renewed: '2020-01-01T00:00:00Z'}},
                 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}""", namespace, run);
    }

    private ObjectNode volume(String name, String annotations, String policy) {
        return storage.create("""
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: %s, annotations: {%s}},
                 spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: %s, %s}}""", name, annotations, policy, CSI);
    }

    private void reserve(ObjectNode volume, ObjectNode claim) {
        patch(
                volume,
                "spec: {claimRef: {namespace: %s, name: %s, uid: %s}}"
                        .formatted(VolumeApi.namespace(claim), VolumeApi.name(claim), VolumeApi.uid(claim)));
    }

    private void bind(ObjectNode volume, ObjectNode claim) {
        reserve(volume, claim);
        patch(claim, "spec: {volumeName: " + VolumeApi.name(volume) + "}");
    }

    private void patch(ObjectNode object, String yaml) {
        var _ = storage.patch(object, "", KubeYaml.read(yaml));
    }

    private String policy(ObjectNode volume) {
        return api.refresh(VolumeApi.PV, volume)
                .orElseThrow()
                .at("/spec/persistentVolumeReclaimPolicy")
                .asText();
    }
}
