package dev.jangada.restore;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Provenance;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The first line of a plan: what it is for, and totals of its entries.
 *
 * @param created when the plan was made
 * @param source the source as the user wrote it
 * @param sourceCluster uid of the cluster that the source was taken from, if it is known
 * @param digest SHA-256 of the source's files; empty for a running cluster
 * @param target the cluster that the plan is for
 * @param options the options of the restore
 * @param entries the number of entries that follow
 * @param counts the number of entries with each action
 * @param leftOut the number of objects that the source has and the plan leaves out, by reason
 * @param ownerKinds the kinds that own other objects; their uids are kept while the plan is applied
 * @param webhookConvertedKinds the kinds that a webhook converts between versions; they are restored after the pods that may run it
 * @param notes what the user should know before the plan is applied
 * @param obstacles what must be repaired before anything is written
 * @param incomplete what could not be read of source or target, in English
 * @param sourceTime when the objects of the source were captured; empty in plans of earlier releases
 */
public record PlanHeader(
        Instant created,
        String source,
        Optional<String> sourceCluster,
        Optional<String> digest,
        ClusterIdentity target,
        RestoreOptions options,
        long entries,
        Map<Action, Long> counts,
        Map<Sanitizer.Reason, Long> leftOut,
        Set<GroupKind> ownerKinds,
        Set<GroupKind> webhookConvertedKinds,
        List<Reason> notes,
        List<Reason> obstacles,
        List<String> incomplete,
        Optional<Instant> sourceTime) {

    /**
     * What identifies a cluster.
     *
     * @param context the kubeconfig's context
     * @param server the address of the API server; empty for a source that is no running cluster
     * @param uid uid of the kube-system namespace, which is unique to each cluster; empty if the user may not read it
     */
    public record ClusterIdentity(String context, String server, String uid) {

        /** The identity of a running cluster, or of another source that a restore is planned against. */
        public static ClusterIdentity of(ObjectSource source) {
            Provenance provenance = source.provenance();
            boolean live = source.as(LiveSource.class).isPresent();
            return new ClusterIdentity(
                    live ? provenance.context().orElse("") : provenance.source(),
                    live ? provenance.server().orElse("") : "",
                    provenance.clusterUid().orElse(""));
        }

        /**
         * Makes sure that this is the cluster of a plan: by its uid, or by its address if one of the users could not read the uid.
         *
         * @throws Problem if it is another one
         */
        public void require(ClusterIdentity planned) {
            boolean same = uid.isEmpty() || planned.uid().isEmpty()
                    ? server.equals(planned.server())
                    : uid.equals(planned.uid());
            if (!same) {
                throw new Problem(
                        ExitCode.REFUSED,
                        RestoreMessage.WRONG_TARGET,
                        planned.server(),
                        planned.uid(),
                        uid.isEmpty() ? server : uid);
            }
        }
    }

    /** Copies the collections and drops counts of 0. */
    public PlanHeader {
        counts = counts.entrySet().stream()
                .filter(entry -> entry.getValue() > 0)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
        leftOut = Map.copyOf(leftOut);
        ownerKinds = Set.copyOf(ownerKinds);
        webhookConvertedKinds = Set.copyOf(webhookConvertedKinds);
        notes = List.copyOf(notes);
        obstacles = List.copyOf(obstacles);
        incomplete = List.copyOf(incomplete);
    }

    /** Begins the header of a plan that is made now. */
    public static Builder builder(ObjectSource source, ClusterIdentity target, RestoreOptions options) {
        return new Builder(source, target, options);
    }

    /** Sets what a header says besides source, target and options. Everything is empty at first. */
    public static final class Builder {

        private final ObjectSource source;
        private final ClusterIdentity target;
        private final RestoreOptions options;
        private Map<Action, Long> counts = Map.of();
        private Map<Sanitizer.Reason, Long> leftOut = Map.of();
        private Set<GroupKind> ownerKinds = Set.of();
        private Set<GroupKind> webhookConvertedKinds = Set.of();
        private List<Reason> notes = List.of();
        private List<Reason> obstacles = List.of();
        private List<String> incomplete = List.of();

        private Builder(ObjectSource source, ClusterIdentity target, RestoreOptions options) {
            this.source = source;
            this.target = target;
            this.options = options;
        }

        /** Sets {@link PlanHeader#counts()}, and {@link PlanHeader#entries()} to their sum. */
        public Builder counts(Map<Action, Long> value) {
            this.counts = value;
            return this;
        }

        /** Sets {@link PlanHeader#leftOut()}. */
        public Builder leftOut(Map<Sanitizer.Reason, Long> value) {
            this.leftOut = value;
            return this;
        }

        public Builder ownerKinds(Set<GroupKind> value) {
            this.ownerKinds = value;
            return this;
        }

        /** Sets {@link PlanHeader#webhookConvertedKinds()}. */
        public Builder webhookConvertedKinds(Set<GroupKind> value) {
            this.webhookConvertedKinds = value;
            return this;
        }

        /** Sets {@link PlanHeader#notes()}. */
        public Builder notes(List<Reason> value) {
            assert value.stream().allMatch(note -> note.message().mayBeNote()) : "a note has no outcome: " + value;
            this.notes = value;
            return this;
        }

        /** Sets {@link PlanHeader#obstacles()}. */
        public Builder obstacles(List<Reason> value) {
            this.obstacles = value;
            return this;
        }

        /** Sets {@link PlanHeader#incomplete()}. */
        public Builder incomplete(List<String> value) {
            this.incomplete = value;
            return this;
        }

        public PlanHeader build() {
            return new PlanHeader(
                    Instant.now(),
                    source.provenance().source(),
                    source.provenance().clusterUid(),
                    source.digest(),
                    target,
                    options,
                    counts.values().stream().mapToLong(Long::longValue).sum(),
                    counts,
                    leftOut,
                    ownerKinds,
                    webhookConvertedKinds,
                    notes,
                    obstacles,
                    incomplete,
                    Optional.of(source.provenance().asOf()));
        }
    }

    /**
     * Makes sure that a cluster is the one that this plan is for.
     *
     * @throws Problem if it is another one ({@link ExitCode#REFUSED})
     */
    public void requireTarget(LiveSource cluster) {
        ClusterIdentity.of(cluster).require(target);
    }

    /**
     * Makes sure that a source is the one that this plan was made from: the same files of the same cluster. If the user may not read the
     * cluster's uid, it counts as the same; the entries' fingerprints then show whether an object has changed.
     *
     * @throws Problem if it is another one, or has changed ({@link ExitCode#REFUSED})
     */
    public void requireSource(ObjectSource other) {
        Optional<String> uid = other.provenance().clusterUid();
        boolean sameCluster = uid.isEmpty() || sourceCluster.isEmpty() || uid.equals(sourceCluster);
        if (!sameCluster || !other.digest().equals(digest)) {
            throw new Problem(ExitCode.REFUSED, RestoreMessage.WRONG_SOURCE, source);
        }
    }

    /** The number of entries with an action. */
    public long count(Action action) {
        return counts.getOrDefault(action, 0L);
    }

    /** The number of objects that are created, changed or deleted. */
    public long writes() {
        return count(Action.CREATE) + count(Action.CHANGE) + count(Action.DELETE);
    }

    /** Whether the source was taken from the target cluster itself. */
    public boolean sameCluster() {
        return !target.uid().isEmpty()
                && sourceCluster.filter(target.uid()::equals).isPresent();
    }

    /** Whether the source is known to be of another cluster than the target. Manifests belong to no cluster. */
    public boolean otherCluster() {
        return !target.uid().isEmpty() && sourceCluster.isPresent() && !sameCluster();
    }

    /** Whether the entries name their consequences. Those of earlier releases, which stored no source time, do not. */
    public boolean listsConsequences() {
        return sourceTime.isPresent();
    }

    /** Whether the user has all that was asked for when every write has succeeded. */
    public boolean isWhole() {
        return incomplete.isEmpty()
                && count(Action.CANNOT) == 0
                && notes.stream().noneMatch(note -> note.message().leavesIncomplete(options));
    }

    public boolean hasNote(RestoreMessage message) {
        return notes.stream().anyMatch(note -> note.message() == message);
    }

    /** The ID of the restore that the plan undoes, if it does. */
    public Optional<String> undoes() {
        return idIn(RestoreMessage.UNDOES);
    }

    /** The ID of the restore whose workloads the plan starts, if it does. */
    public Optional<String> starts() {
        return idIn(RestoreMessage.STARTS);
    }

    private Optional<String> idIn(RestoreMessage message) {
        return notes.stream()
                .filter(note -> note.message() == message)
                .flatMap(note -> note.arguments().stream())
                .findFirst();
    }

    /** Where the restored content comes from. A plan that overwrites a volume has the cluster as its {@link #source}. */
    public String origin() {
        return notes.stream()
                .filter(note -> note.message() == RestoreMessage.OVERWRITES)
                .findFirst()
                .map(note -> note.arguments().getFirst())
                .orElse(source);
    }

    /** Whether the plan writes into the volume of an existing PVC, or undoes that. It does nothing else then. */
    public boolean overwritesData() {
        return options.has(RestoreFlag.VOLUME_DATA)
                && (hasNote(RestoreMessage.OVERWRITES) || hasNote(RestoreMessage.UNDOES));
    }
}
