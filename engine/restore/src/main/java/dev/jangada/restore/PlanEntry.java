package dev.jangada.restore;

import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.compare.Fingerprint;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a plan does with one object.
 *
 * @param action create, change, delete, or nothing
 * @param updateStrategy how an existing object is changed
 * @param kind the kind at the version that is written
 * @param source the object's key in the source; of an object that is deleted, in the target
 * @param namespace its namespace in the target, empty for a cluster-scoped kind
 * @param name its name in the target
 * @param live the object that the target has when the plan is made
 * @param desired fingerprint of the object as it will be written; empty if nothing is written
 * @param ownersLater whether an owner is created after the object, so that its owner references are set at the end; of an object that is
 *     deleted, whether it has owners and is deleted before them
 * @param reason why nothing is done, or what else there is to know
 * @param changes the fields that differ between target and source
 * @param grant the privileges that the object gives to others
 * @param consequences what the cluster does after the write
 * @param data what is done with the data of a PVC
 */
public record PlanEntry(
        Action action,
        Optional<UpdateStrategy> updateStrategy,
        ResourceKind kind,
        ObjectKey source,
        String namespace,
        String name,
        Optional<Live> live,
        Optional<Fingerprint> desired,
        boolean ownersLater,
        Optional<Reason> reason,
        List<PlannedChange> changes,
        Optional<Grant> grant,
        List<Consequence> consequences,
        Optional<PlannedData> data) {

    public PlanEntry {
        changes = List.copyOf(changes);
        consequences = List.copyOf(consequences);
    }

    /**
     * An object in the target when the plan is made.
     *
     * @param fingerprint fingerprint of its content, without what controllers write
     */
    public record Live(String uid, String resourceVersion, Fingerprint fingerprint) {}

    /**
     * Begins an entry that says no more than this.
     *
     * @param target the object in the target
     */
    public static Builder builder(Action action, ResourceKind kind, ObjectKey source, ObjectKey target) {
        return new Builder(action, kind, source, target.namespace(), target.name());
    }

    /** Begins a copy of this entry. */
    public Builder toBuilder() {
        return new Builder(action, kind, source, namespace, name)
                .updateStrategy(updateStrategy)
                .live(live)
                .desired(desired)
                .ownersLater(ownersLater)
                .reason(reason)
                .changes(changes)
                .grant(grant)
                .consequences(consequences)
                .data(data);
    }

    /** Sets what an entry says besides its action and its object. Everything is empty at first. */
    public static final class Builder {

        private final Action action;
        private final ResourceKind kind;
        private final ObjectKey source;
        private final String namespace;
        private final String name;
        private Optional<UpdateStrategy> updateStrategy = Optional.empty();
        private Optional<Live> live = Optional.empty();
        private Optional<Fingerprint> desired = Optional.empty();
        private boolean ownersLater;
        private Optional<Reason> reason = Optional.empty();
        private List<PlannedChange> changes = List.of();
        private Optional<Grant> grant = Optional.empty();
        private List<Consequence> consequences = List.of();
        private Optional<PlannedData> data = Optional.empty();

        private Builder(Action action, ResourceKind kind, ObjectKey source, String namespace, String name) {
            this.action = action;
            this.kind = kind;
            this.source = source;
            this.namespace = namespace;
            this.name = name;
        }

        /** Sets {@link PlanEntry#updateStrategy()}. */
        public Builder updateStrategy(Optional<UpdateStrategy> value) {
            this.updateStrategy = value;
            return this;
        }

        /** Sets {@link PlanEntry#live()}. */
        public Builder live(Optional<Live> value) {
            this.live = value;
            return this;
        }

        /** Sets {@link PlanEntry#desired()}. */
        public Builder desired(Optional<Fingerprint> value) {
            this.desired = value;
            return this;
        }

        /** Sets {@link PlanEntry#ownersLater()}. */
        public Builder ownersLater(boolean value) {
            this.ownersLater = value;
            return this;
        }

        /** Sets {@link PlanEntry#reason()}. */
        public Builder reason(Optional<Reason> value) {
            this.reason = value;
            return this;
        }

        /** Sets {@link PlanEntry#reason()}. */
        public Builder reason(Reason value) {
            return reason(Optional.of(value));
        }

        /** Sets {@link PlanEntry#changes()}. */
        public Builder changes(List<PlannedChange> value) {
            this.changes = value;
            return this;
        }

        /** Sets {@link PlanEntry#grant()}. */
        public Builder grant(Optional<Grant> value) {
            this.grant = value;
            return this;
        }

        /** Sets {@link PlanEntry#consequences()}. */
        public Builder consequences(List<Consequence> value) {
            this.consequences = value;
            return this;
        }

        /** Sets {@link PlanEntry#data()}. */
        public Builder data(Optional<PlannedData> value) {
            this.data = value;
            return this;
        }

        public PlanEntry build() {
            return new PlanEntry(
                    action,
                    updateStrategy,
                    kind,
                    source,
                    namespace,
                    name,
                    live,
                    desired,
                    ownersLater,
                    reason,
                    changes,
                    grant,
                    consequences,
                    data);
        }
    }

    /** This entry with more consequences. */
    public PlanEntry with(List<Consequence> more) {
        return more.isEmpty()
                ? this
                : toBuilder()
                        .consequences(Stream.concat(consequences.stream(), more.stream())
                                .toList())
                        .build();
    }

    /** The object's key in the target. */
    public ObjectKey target() {
        return new ObjectKey(kind.groupKind(), namespace, name);
    }

    /** Whether the object's owner references are set at the end, when all owners exist. */
    public boolean setsOwnersLater() {
        return ownersLater && action != Action.DELETE;
    }

    /** Whether this is the entry's reason. */
    public boolean hasReason(RestoreMessage message) {
        return reason.filter(given -> given.message() == message).isPresent();
    }

    public boolean has(ConsequenceType type) {
        return consequences.stream().anyMatch(consequence -> consequence.type() == type);
    }

    /** Whether the object is stopped or omitted until the user insists. */
    public boolean isHeldBack() {
        return has(ConsequenceType.HELD_STOPPED) || has(ConsequenceType.HELD_OMITTED);
    }

    /** Whether the object is not written, but saved for {@code jangada restore start}. */
    public boolean isLeftForStart() {
        return has(ConsequenceType.CREATED_AT_START) || has(ConsequenceType.HELD_OMITTED);
    }

    /** Whether the entry is of a PVC whose data is used in this way. */
    public boolean has(PlannedData.Use use) {
        return data.filter(planned -> planned.use() == use).isPresent();
    }

    /** Whether it restores no object, but only the volume of a PVC. */
    public boolean isDataOnly() {
        return data.filter(PlannedData::isDataOnly).isPresent();
    }

    /** Present if its PVC may get another volume. */
    public Optional<PlannedData.Replacement> replacement() {
        return data.flatMap(PlannedData::replacement);
    }

    /** Whether the entry writes volume data, or finishes such a write. */
    public boolean writesData() {
        return action.writes() && data.filter(PlannedData::writes).isPresent();
    }
}
