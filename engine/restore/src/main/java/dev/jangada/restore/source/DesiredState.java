package dev.jangada.restore.source;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.compare.Converter;
import dev.jangada.kube.model.sanitize.RestoreHints;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.VolumePolicy;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.List;
import java.util.Optional;

/**
 * Turns an object of the source into the object that the target should have: sanitized, at an API version that the target serves, changed as
 * the options say. Planner and applier use the same code, so what is applied is what was planned.
 */
public final class DesiredState {

    private final RestoreOptions options;
    private final Sanitizer sanitizer;
    private final Converter converter;
    private final Transform transform;
    private final Optional<SourceObjects> planned;

    /**
     * The steps of one restore.
     *
     * @param sanitizer removes what must not be restored
     * @param converter converts objects to versions that the target serves
     * @param transform makes the changes that the user wants, such as other namespaces
     */
    public DesiredState(RestoreOptions options, Sanitizer sanitizer, Converter converter, Transform transform) {
        this(options, sanitizer, converter, transform, Optional.empty());
    }

    /** The same for a planner, which also leaves out finished custom resources and pending Helm revisions, and names them in {@link SourceObjects#notes}. */
    public DesiredState(RestoreOptions options, SourceObjects objects, Converter converter, Transform transform) {
        this(options, objects.sanitizer(), converter, transform, Optional.of(objects));
    }

    private DesiredState(
            RestoreOptions options,
            Sanitizer sanitizer,
            Converter converter,
            Transform transform,
            Optional<SourceObjects> planned) {
        this.planned = planned;
        this.options = options;
        this.sanitizer = sanitizer;
        this.converter = converter;
        this.transform = transform;
    }

    /** An object to restore, or why there is none. */
    public sealed interface Result {}

    /** The object as the target should have it, with its owners in an annotation. */
    public record Ready(KubeObject desired) implements Result {}

    /** The object is not restored. */
    public record LeftOut(Sanitizer.Reason reason) implements Result {}

    /** The object cannot be converted to a version that the target serves. */
    public record Impossible(Reason why) implements Result {}

    /**
     * Converts an object.
     *
     * @param kind the kind at the version that is written
     */
    public Result of(KubeObject object, ResourceKind kind) {
        return of(object, kind, List.of());
    }

    /**
     * Converts an object as the consequences of its entry say. They name the {@link Adjustments}, which depend on the target as it was
     * before the restore.
     */
    public Result of(KubeObject object, ResourceKind kind, List<Consequence> consequences) {
        try {
            return switch (SourceObjects.sanitize(sanitizer, options, object)) {
                case Sanitizer.LeftOut(Sanitizer.Reason reason) -> new LeftOut(reason);
                case Sanitizer.Kept(KubeObject kept)
                when planned.isPresent() && planned.get().isFinishedResource(object) -> {
                    planned.get().notes().onFinished(kept);
                    yield new LeftOut(Sanitizer.Reason.FINISHED_JOB);
                }
                case Sanitizer.Kept(KubeObject kept)
                when planned.isPresent() && planned.get().isOfPendingRevision(object) -> {
                    planned.get().notes().onPending(kept);
                    yield new LeftOut(Sanitizer.Reason.TRANSIENT);
                }
                case Sanitizer.Kept(KubeObject kept) ->
                    convert(kept, kind)
                            .<Result>map(converted -> new Ready(transform(object.key(), converted, kind, consequences)))
                            .orElseGet(() -> impossible(kept));
            };
        } catch (Problem problem) {
            return new Impossible(Reason.of(problem));
        }
    }

    private Optional<KubeObject> convert(KubeObject object, ResourceKind kind) {
        return converter
                .convert(object, kind.apiVersion())
                .or(() -> Optional.of(object).filter(same -> same.apiVersion().equals(kind.apiVersion())));
    }

    private Result impossible(KubeObject object) {
        return new Impossible(converter
                .obstacle(object)
                .map(Reason::of)
                .orElseGet(() -> Reason.of(RestoreMessage.VERSION_NOT_SERVED, object.apiVersion())));
    }

    private KubeObject transform(
            ObjectKey original, KubeObject object, ResourceKind kind, List<Consequence> consequences) {
        ObjectNode tree = object.tree();
        Adjustments.beforeMappings(tree, consequences);
        if (!options.has(RestoreFlag.VERBATIM)) {
            // The applier takes these from the source's object.
            tree.remove("status");
            RestoreHints.remove(tree);
            // The backup may have caught a restore of its data.
            if (object.groupKind().equals(RestoredKinds.PVC)) {
                DataMarks.remove(tree);
            }
        }
        transform.apply(original, tree);
        Adjustments.afterMappings(original, tree, consequences);
        if (!kind.namespaced() && tree.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("namespace");
        }
        if (options.has(RestoreFlag.DROP_FINALIZERS) && tree.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("finalizers");
        }
        if (options.volumes() == VolumePolicy.PROVISION && object.groupKind().equals(RestoredKinds.PVC)) {
            VolumeBodies.removeVolume(tree);
        }
        KubeObject desired = KubeObject.of(tree);
        return desired.groupKind().equals(RestoredKinds.PV) ? VolumeBodies.normalize(desired) : desired;
    }

    /** A PVC as it is when it gets a new volume. */
    public static KubeObject withoutVolume(KubeObject pvc) {
        ObjectNode tree = pvc.tree();
        VolumeBodies.removeVolume(tree);
        return KubeObject.of(tree);
    }

    /** A PVC with the volume that it has in the target, for one whose former volume is gone. */
    public static KubeObject withVolumeOf(KubeObject live, KubeObject pvc) {
        ObjectNode tree = pvc.tree();
        VolumeBodies.removeVolume(tree);
        tree.withObjectProperty("spec")
                .setAll(live.tree().withObjectProperty("spec").retain(VolumeBodies.VOLUME_FIELDS));
        return KubeObject.of(tree);
    }
}
