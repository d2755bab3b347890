package dev.jangada.volumes.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.hosts.CommandResult;
import dev.jangada.kube.cluster.storage.StorageSystem;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.ResourceQuantity;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.HelperPod;
import dev.jangada.volumes.mount.HelperPodSpec;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.plan.PlanWarning;
import dev.jangada.volumes.plan.VolumePlanner;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A CSI snapshot of a PVC, and the temporary PVC through which it is read. Closing deletes both. */
final class SnapshotClone implements AutoCloseable {
    /** The application may be paused by its pre hook until the snapshot is taken. */
    private static final Duration TAKE_TIMEOUT = Duration.ofMinutes(2);

    /** Some drivers copy the data before a snapshot is ready, and again for a volume from it. */
    private static final Duration COPY_TIME_PER_GIB = Duration.ofSeconds(30);

    /** The snapshot controller retries, and reports even an update conflict as an error meanwhile. */
    private static final Duration ERROR_TIMEOUT = Duration.ofSeconds(20);

    private final RunContext run;
    private final VolumeApi api;
    private final JsonNode claim;
    private final Deque<Runnable> removals = new ArrayDeque<>();
    private ObjectNode snapshot = Json.object();
    private boolean wasMounted;

    /** Creates nothing yet. */
    SnapshotClone(RunContext run, JsonNode claim) {
        this.run = run;
        this.api = run.api();
        this.claim = claim;
    }

    /**
     * Takes the snapshot. Returns as soon as the storage has fixed the point in time, so that the application can continue.
     *
     * @throws Problem if it is refused, fails or takes too long
     */
    void take(String snapshotClass) {
        ObjectNode manifest = TemporaryObjects.named(VolumeApi.SNAPSHOT, claim);
        manifest.putObject("spec")
                .put("volumeSnapshotClassName", snapshotClass)
                .putObject("source")
                .put("persistentVolumeClaimName", VolumeApi.name(claim));
        snapshot = create(VolumeApi.SNAPSHOT, manifest);
        await(
                status -> status.hasNonNull("creationTime")
                        || status.path("readyToUse").asBoolean(),
                TAKE_TIMEOUT);
    }

    private ObjectNode create(ResourceKind kind, ObjectNode manifest) {
        ObjectNode created = run.temporary().create(kind, manifest);
        removals.push(() -> {
            if (wasMounted) {
                run.temporary().remove(kind, created);
            } else {
                // A driver that could not create the object is unlikely to delete it soon.
                run.temporary().removeWithoutWaiting(kind, created);
            }
        });
        return created;
    }

    private void await(Predicate<JsonNode> isReached, Duration timeout) {
        Backoff.Pauses pauses =
                TemporaryObjects.POLLING_BACKOFF.withLimit(timeout).start();
        Duration lastWithoutError = Duration.ZERO;
        while (true) {
            snapshot = api.refresh(VolumeApi.SNAPSHOT, snapshot).orElseThrow(() -> failed("deleted"));
            if (isReached.test(snapshot.path("status"))) {
                return;
            }
            String error = snapshot.at("/status/error/message").asText("");
            if (error.isEmpty()) {
                lastWithoutError = pauses.elapsed();
            } else if (pauses.elapsed().minus(lastWithoutError).compareTo(ERROR_TIMEOUT) > 0) {
                throw failed(error);
            }
            if (pauses.isOver()) {
                throw new Problem(ExitCode.FAILED, VolumeBackupMessage.SNAPSHOT_TIMED_OUT, timeout.toMinutes());
            }
            pauses.sleep();
        }
    }

    private static Problem failed(String reason) {
        return new Problem(ExitCode.FAILED, VolumeBackupMessage.SNAPSHOT_FAILED, CommandResult.printable(reason));
    }

    /**
     * Creates a volume from the snapshot, and mounts it.
     *
     * @throws Problem if a step fails or takes too long
     */
    Mount mount(List<ObjectNode> users) {
        Duration timeout = HelperPod.START_TIMEOUT.plus(COPY_TIME_PER_GIB.multipliedBy(size().longValue() >> 30));
        await(status -> status.path("readyToUse").asBoolean(), timeout);
        requireNoUnboundVolume();
        JsonNode volume =
                api.get(VolumeApi.PV, "", claim.at("/spec/volumeName").asText()).orElseGet(Json::object);
        ObjectNode created = create(VolumeApi.PVC, claimFrom(VolumeApi.name(snapshot), claim, volume, size()));
        var helper = new HelperPodSpec(List.of(created), !isReadOnly(volume), model(users, volume), run.timeout());
        Mount mount = Mount.withHelper(run, helper, timeout, () -> volumeOf(created));
        wasMounted = true;
        return mount;
    }

    /** The manifest of the temporary PVC for a snapshot of a PVC and its PV. */
    static ObjectNode claimFrom(String snapshot, JsonNode claim, JsonNode volume, BigDecimal bytes) {
        ObjectNode spec =
                claim.path("spec").<ObjectNode>deepCopy().retain("accessModes", "storageClassName", "volumeMode");
        if (isReadOnly(volume)) {
            spec.putArray("accessModes").add("ReadOnlyMany");
        }
        spec.withObject("/resources/requests").put("storage", bytes.toPlainString());
        spec.putObject("dataSource")
                .put("apiGroup", VolumeApi.SNAPSHOT.group())
                .put("kind", VolumeApi.SNAPSHOT.kind())
                .put("name", snapshot);
        return TemporaryObjects.named(VolumeApi.PVC, claim).set("spec", spec);
    }

    /** Other volumes must be writable, because a file system from a snapshot replays its journal. */
    private static boolean isReadOnly(JsonNode volume) {
        return StorageSystem.of(volume.at("/spec/csi/driver").asText()).hasReadOnlySnapshots();
    }

    /** Kubernetes would bind such a PV instead of provisioning one from the snapshot. The plan has checked that, but hours ago. */
    private void requireNoUnboundVolume() {
        Optional<String> storageClass =
                Optional.of(claim.at("/spec/storageClassName").asText());
        api.list(VolumeApi.PV, Selection.ALL, volume -> {
            if (VolumePlanner.availableIn(volume).equals(storageClass)) {
                throw new Problem(ExitCode.FAILED, PlanWarning.CLASS_HAS_UNBOUND_VOLUME, VolumeApi.name(volume));
            }
        });
    }

    /** Storage that is local to a node or a zone has its snapshots there too, and the scheduler does not know that. */
    private static JsonNode model(List<ObjectNode> users, JsonNode volume) {
        ObjectNode model = Mount.model(users);
        JsonNode required = volume.at("/spec/nodeAffinity/required");
        if (required.isObject()) {
            model.withObject("/affinity/nodeAffinity").set("requiredDuringSchedulingIgnoredDuringExecution", required);
        }
        return model;
    }

    /** In bytes. An expanded volume is larger than its PVC requests. */
    private BigDecimal size() {
        return Stream.of(
                        snapshot.at("/status/restoreSize"),
                        claim.at("/status/capacity/storage"),
                        claim.at("/spec/resources/requests/storage"))
                .flatMap(size -> ResourceQuantity.parse(size.asText("")).stream())
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private JsonNode volumeOf(JsonNode created) {
        String name = api.refresh(VolumeApi.PVC, created)
                .map(bound -> bound.at("/spec/volumeName").asText(""))
                .orElse("");
        return api.get(VolumeApi.PV, "", name)
                .filter(volume -> TemporaryObjects.isProvisionedFor(volume, created))
                .orElseThrow(() -> new Problem(ExitCode.FAILED, VolumeBackupMessage.CLONE_BOUND_ELSEWHERE, name));
    }

    @Override
    public void close() {
        removals.forEach(Runnable::run);
    }
}
