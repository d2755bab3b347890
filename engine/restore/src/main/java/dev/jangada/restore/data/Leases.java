package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.target.RestoreTarget;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** The Leases with which a restore or move shows other machines that it runs. Methods throw a {@link Problem} if the API server refuses. */
public final class Leases {

    public static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(5);

    /** Annotation with the {@link dev.jangada.restore.FingerprintKey#machine}. An ID is unique only on its machine. */
    public static final String MACHINE = "jangada.dev/machine";

    private static final GroupKind KIND = new GroupKind("coordination.k8s.io", "Lease");

    /** Longer than the 90 seconds after which a node ends the writes of a process that has gone silent. */
    private static final Duration DURATION = Duration.ofMinutes(2);

    private static final DateTimeFormatter MICRO_TIME =
            new DateTimeFormatterBuilder().appendInstant(6).toFormatter(Locale.ROOT);

    private final TargetObjects objects;

    /** Makes no request yet. */
    public Leases(LiveSource cluster) {
        this(new TargetObjects(cluster));
    }

    Leases(TargetObjects objects) {
        this.objects = objects;
    }

    public static ObjectKey key(String namespace, String name) {
        return new ObjectKey(KIND, namespace, name);
    }

    /** A Lease that nobody holds, with one label. */
    public static ObjectNode manifest(ObjectKey key, String label, String value) {
        ObjectNode lease =
                Json.object().put("apiVersion", "coordination.k8s.io/v1").put("kind", KIND.kind());
        lease.putObject("metadata").put("namespace", key.namespace()).put("name", key.name());
        DataMarks.labels(lease).put(label, value);
        return lease;
    }

    /** Takes or renews a Lease. */
    public static void hold(ObjectNode lease, String holder) {
        lease.withObjectProperty("spec")
                .put("holderIdentity", holder)
                .put("leaseDurationSeconds", DURATION.toSeconds())
                .put("renewTime", MICRO_TIME.format(Instant.now()));
    }

    /** Empty if nobody holds it. */
    public static String holder(JsonNode lease) {
        return lease.at("/spec/holderIdentity").asText("");
    }

    /** Whether a namespace exists, and is not being deleted. */
    public boolean canBeIn(String namespace) {
        RestoreTarget target = objects.target();
        return target.kind(RestoredKinds.NAMESPACE)
                .flatMap(kind -> target.get(kind, "", namespace))
                .filter(found -> !HeldPvcs.isTerminating(found))
                .isPresent();
    }

    public Optional<KubeObject> find(ObjectKey lease) {
        return DataFailure.asProblem(() -> objects.find(lease));
    }

    /** @param namespace empty for all */
    public List<KubeObject> list(String namespace, String selector) {
        return TargetObjects.list(objects.target().source(), KIND, namespace, LabelSelector.of(selector), _ -> true);
    }

    public void create(ObjectNode lease) {
        DataFailure.run(() -> objects.create(lease));
    }

    /** Changes the newest version of a Lease, if it exists. */
    public void update(ObjectKey lease, Consumer<ObjectNode> change) {
        DataFailure.run(() -> objects.update(lease, change));
    }

    public void delete(KubeObject lease) {
        DataFailure.run(() -> objects.requestDeletion(lease));
    }

    /** The time until a Lease expires. It is by the clock of the API server, because those of two workstations can differ. */
    public Duration timeLeft(KubeObject lease) {
        if (holder(lease.tree()).isEmpty()) {
            return Duration.ZERO;
        }
        return DURATION.minus(lease.tree().at("/metadata/managedFields").findValuesAsText("time").stream()
                .map(Instant::parse)
                .max(Comparator.naturalOrder())
                .flatMap(renewed -> objects.target().now().map(now -> Duration.between(renewed, now.time())))
                .orElse(Duration.ZERO));
    }

    /**
     * Waits until a Lease expires.
     *
     * @param onWait gets the longest wait, if there is any
     * @return false as soon as it is renewed, released or deleted
     */
    public boolean awaitExpiry(KubeObject lease, Consumer<Duration> onWait) {
        Duration left = timeLeft(lease);
        if (left.isPositive()) {
            onWait.accept(left);
        }
        Backoff.Pauses pauses = RestoreTarget.POLLING.start();
        while (pauses.elapsed().compareTo(left) < 0) {
            pauses.sleep();
            if (!find(lease.key()).map(KubeObject::resourceVersion).equals(Optional.of(lease.resourceVersion()))) {
                return false;
            }
        }
        return true;
    }
}
