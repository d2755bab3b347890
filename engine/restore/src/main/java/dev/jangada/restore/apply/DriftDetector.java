package dev.jangada.restore.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.compare.NormalForm;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.kube.model.sanitize.VolumeSnapshots;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.RestoreStart;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.apply.ObjectUpdater.TargetLookup;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.volumes.VolumeBodies;
import dev.jangada.restore.volumes.VolumeState;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares live objects with the plan and the desired state, and finds out whether Jangada has written them. */
public final class DriftDetector implements TargetLookup {

    private final RestoreTarget target;
    private final Sanitizer sanitizer;
    private final FingerprintKey key;
    private final Optional<RestoreStart> start;

    /**
     * A detector for objects of one target.
     *
     * @param start when the restore began; empty if it has not, or if the target's time is unknown
     */
    public DriftDetector(RestoreTarget target, Sanitizer sanitizer, FingerprintKey key, Optional<RestoreStart> start) {
        this.target = target;
        this.sanitizer = sanitizer;
        this.key = key;
        this.start = start;
    }

    /** Whether a live object has the desired content. */
    public boolean matches(KubeObject live, KubeObject desired) {
        return key.of(content(live)).equals(key.of(desired));
    }

    /** The content of a live object that a restore compares: without status and what the cluster assigns. */
    public KubeObject content(KubeObject live) {
        return content(live, sanitizer);
    }

    /** The content of a live object that a restore with this sanitizer compares. */
    public static KubeObject content(KubeObject live, Sanitizer sanitizer) {
        KubeObject content = sanitizer.fields(live);
        boolean volume =
                live.groupKind().equals(RestoredKinds.PV) || live.groupKind().equals(VolumeSnapshots.CONTENT);
        return volume ? VolumeBodies.normalize(content) : content;
    }

    /** Whether Jangada has created a live object from the desired one. Admission may have added fields, such as default limits. */
    boolean isCreatedFrom(KubeObject live, KubeObject desired) {
        return mayBeWrittenByJangada(live)
                && (matches(live, desired)
                        || isSubset(
                                NormalForm.standard().of(desired),
                                NormalForm.standard().of(content(live))));
    }

    /** Whether a JSON tree has everything that another one has, and perhaps more. Array items must be in the same order. */
    private static boolean isSubset(JsonNode less, JsonNode more) {
        if (less.isObject()) {
            return more.isObject()
                    && less.properties().stream()
                            .allMatch(field -> isSubset(field.getValue(), more.path(field.getKey())));
        }
        if (less.isArray()) {
            // Admission may add an item anywhere, such as a sidecar container.
            int at = 0;
            for (JsonNode item : less) {
                while (at < more.size() && !isSubset(item, more.path(at))) {
                    at++;
                }
                if (at++ >= more.size()) {
                    return false;
                }
            }
            return more.isArray();
        }
        return less.equals(more);
    }

    /** The object that a request has created whose answer was lost; empty if it has not. */
    Optional<KubeObject> findCreated(ResourceKind kind, KubeObject desired) throws ApiStatusException {
        return target.find(kind, desired.namespace(), desired.name())
                .filter(live -> !isTerminating(live) && isCreatedByThisRestore(live) && isCreatedFrom(live, desired));
    }

    @Override
    public Optional<KubeObject> findUpdated(UpdateStrategy strategy, ResourceKind kind, KubeObject desired)
            throws ApiStatusException {
        return target.find(kind, desired.namespace(), desired.name()).filter(live -> switch (strategy) {
            case MERGE, REPLACE, RECREATE -> matches(live, desired);
            case PATCH_NODE -> !ObjectUpdater.wouldChangeNode(desired, live, true);
            case REBIND_VOLUME -> VolumeState.of(target, desired, live) == VolumeState.ORDINARY;
        });
    }

    @Override
    public Optional<KubeObject> findReferenced(GroupKind groupKind, JsonNode reference) throws ApiStatusException {
        Optional<ResourceKind> kind = target.kind(groupKind);
        return kind.isEmpty()
                ? Optional.empty()
                : target.find(
                        kind.get(),
                        reference.path("namespace").asText(),
                        reference.path("name").asText());
    }

    /** Whether this restore has created a live object, and neither an earlier one nor someone else. */
    public boolean isCreatedByThisRestore(KubeObject live) {
        return mayBeWrittenByJangada(live) && isCreatedSinceStart(live);
    }

    /** Whether a live object was created since the restore began, by anyone. */
    boolean isCreatedSinceStart(KubeObject live) {
        return start.filter(began -> began.isBefore(live.created(), live)).isPresent();
    }

    public boolean isWrittenByThisRestore(KubeObject live) {
        return start.isPresent()
                && entriesOfJangada(live).anyMatch(entry -> start.get().isBefore(time(entry), live));
    }

    private static Optional<Instant> time(JsonNode managedFields) {
        try {
            return Optional.of(Instant.parse(managedFields.path("time").asText()));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Whether a live object is as the plan has seen it. Its status may have changed. */
    boolean isUnchangedSincePlan(KubeObject live, PlanEntry entry) {
        return entry.live()
                .filter(planned -> planned.uid().equals(live.uid())
                        && (planned.resourceVersion().equals(live.resourceVersion())
                                || planned.fingerprint().equals(key.of(content(live)))))
                .isPresent();
    }

    /** Whether an object is being deleted. */
    public static boolean isTerminating(KubeObject live) {
        return live.tree().path("metadata").has("deletionTimestamp");
    }

    /** The server records no field manager for an object without fields, such as an empty ConfigMap; then only the time can tell. */
    private boolean mayBeWrittenByJangada(KubeObject live) {
        boolean unmanaged = live.tree().path("metadata").path("managedFields").isEmpty()
                && !(sanitizer.apply(live) instanceof Sanitizer.LeftOut(Sanitizer.Reason reason)
                        && reason == Sanitizer.Reason.MADE_BY_SYSTEM);
        return unmanaged || entriesOfJangada(live).findAny().isPresent();
    }

    private static Stream<JsonNode> entriesOfJangada(KubeObject live) {
        return live.tree()
                .path("metadata")
                .path("managedFields")
                .valueStream()
                .filter(entry -> entry.path("manager").asText().equals(Requests.FIELD_MANAGER));
    }
}
