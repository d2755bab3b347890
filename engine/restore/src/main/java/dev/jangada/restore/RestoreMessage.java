package dev.jangada.restore;

import dev.jangada.problem.Message;
import dev.jangada.problem.Warning;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The sentences of a restore. Those in a {@link Reason} are stored in plans and journals, by their codes. */
public enum RestoreMessage implements Message, Coded {
    BECAUSE("because"),
    DIFFERS("differs"),
    NODE_MISSING("node-missing"),
    NODE_HAS_ITS_OWN("node-has-its-own"),
    VOLUMES_SKIPPED("volumes-skipped"),
    VOLUME_PROVISIONED("volume-provisioned"),
    VOLUME_MISSING("volume-missing"),
    VOLUME_HELD("volume-held"),
    VOLUME_OF_OTHER("volume-of-other"),
    CLAIM_WAITS("claim-waits"),
    SNAPSHOT_UNKNOWN("snapshot-unknown"),
    SNAPSHOT_OF_OTHER("snapshot-of-other"),
    SNAPSHOT_CONTENT_MISSING("snapshot-content-missing"),
    NEEDED("needed"),
    CLUSTER_SCOPE("cluster-scope", Warning.Outcome.NOTED),
    ONLY_NAMESPACE("only-namespace", Warning.Outcome.NOTED),
    EMPTY_NAMESPACE("empty-namespace", Warning.Outcome.HELD_BACK),
    FIELD_MANAGERS_UNKNOWN("field-managers-unknown", Warning.Outcome.NOTED),
    WITHOUT_NAMESPACE("without-namespace"),
    DESELECTED("deselected"),
    PVC_DESELECTED("pvc-deselected"),
    NOT_SERVED("not-served"),
    VERSION_NOT_SERVED("version-not-served"),
    BEING_DELETED("being-deleted"),
    AWAITS_TERMINATION("awaits-termination"),
    AWAITS_HELD("awaits-held"),
    AWAITING_DELETION("awaiting-deletion"),
    AWAITING_VOLUMES("awaiting-volumes"),
    AWAITING_QUOTA("awaiting-quota"),
    QUOTA_NOT_COUNTED("quota-not-counted"),
    HELD_IN_DELETION("held-in-deletion"),
    NAMESPACE_GOING("namespace-going"),
    CONFLICTS("conflicts"),
    REFUSED("refused"),
    REFUSED_AS_IMMUTABLE("refused-as-immutable"),
    GIVES_ROLE("gives-role"),
    GIVES_ALL("gives-all"),
    ADDS_TO_ROLE("adds-to-role"),
    SENDS_OBJECTS("sends-objects"),
    SENDS_REQUESTS("sends-requests"),
    REACHES_HOST("reaches-host"),
    OWNERS_OUTSIDE("owners-outside", Warning.Outcome.NOTED),
    OWNER_MISSING("owner-missing"),
    NODE_PORT_TAKEN("node-port-taken"),
    ADDRESS_TAKEN("address-taken"),
    SOURCE_CHANGED("source-changed"),
    SOURCE_LOST("source-lost"),
    DRIFTED("drifted"),
    NOT_ESTABLISHED("not-established"),
    NOT_BOUND("not-bound"),
    NOT_CLAIMED("not-claimed"),
    NO_KIND_SELECTED("no-kind-selected"),
    NO_PLAN("no-plan"),
    BAD_PLAN("bad-plan"),
    SHORT_PLAN("short-plan"),
    CONTRADICTORY_PLAN("contradictory-plan"),
    WRONG_TARGET("wrong-target"),
    WRONG_SOURCE("wrong-source"),
    NO_RESTORE("no-restore"),
    UNDOES("undoes"),
    CHANGED_SINCE("changed-since"),
    SECRET_EXPIRED("secret-expired"),
    STILL_USED("still-used"),
    USERS_UNKNOWN("users-unknown"),
    NOT_EMPTY("not-empty"),
    CONTENT_UNKNOWN("content-unknown"),
    WEBHOOK_DOWN("webhook-down", Warning.Outcome.HELD_BACK),
    WEBHOOKS_UNKNOWN("webhooks-unknown", Warning.Outcome.NOTED),
    OBSTACLES("obstacles"),
    PLANNED_ONLY("planned-only"),
    NO_CLAIM("no-claim"),
    CLAIM_HAS_OTHER("claim-has-other"),
    CLAIM_CLASS("claim-class"),
    CLAIM_SIZE("claim-size"),
    RUNNING_REVISION_KEPT("running-revision-kept", Warning.Outcome.PUT_RIGHT),
    RUNNING_REVISION_LOST("running-revision-lost", Warning.Outcome.NOTED),
    RUNNING_REVISION_NOT_SET("running-revision-not-set", Warning.Outcome.NOTED),
    PAUSED_WITHOUT_PODS("paused-without-pods", Warning.Outcome.NOTED),
    PAUSED_LOSES_PODS("paused-loses-pods", Warning.Outcome.HELD_BACK),
    FINISHED_RESOURCES("finished-resources", Warning.Outcome.PUT_RIGHT),
    SOURCE_TERMINATING("source-terminating", Warning.Outcome.HELD_BACK),
    STATUS_DROPPED("status-dropped", Warning.Outcome.NOTED),
    STATUS_NOT_IN_SOURCE("status-not-in-source", Warning.Outcome.NOTED),
    STATUS_REFUSED("status-refused"),
    CLAIM_MODE("claim-mode"),
    PVC_HAS_OTHER_VOLUME("pvc-has-other-volume"),

    HELD_BACK("held-back"),
    OBJECTS_HELD_BACK("objects-held-back"),
    OBJECTS_UNUSABLE("objects-unusable"),
    NAMED_OBJECT_DIFFERS("named-object-differs", Warning.Outcome.HELD_BACK),
    NAMED_PVC_KEPT("named-pvc-kept", Warning.Outcome.HELD_BACK),
    PVCS_KEPT("pvcs-kept", Warning.Outcome.HELD_BACK),
    KNOWN_DANGER("known-danger"),
    DANGER_IN_USE("danger-in-use"),
    HELM_RELEASE_EXISTS("helm-release-exists"),
    HELM_RECORD_OF_ORIGINAL("helm-record-of-original"),
    HELM_OTHER_REVISION("helm-other-revision"),
    HELM_RECORD_UNREADABLE("helm-record-unreadable"),
    SYSTEM_OBJECTS_MISSING("system-objects-missing", Warning.Outcome.NOTED),
    STARTS("starts"),
    OVERWRITES("overwrites"),
    DATA_SET_FAILED("data-set-failed"),
    DATA_SET_BLOCKED("data-set-blocked"),
    DATA_SET_BEGUN("data-set-begun"),
    DATA_COMPLETED("data-completed", Warning.Outcome.PUT_RIGHT),
    DATA_OTHER_AWAITED("data-other-awaited", Warning.Outcome.HELD_BACK),
    DATA_OTHER_REPLICAS("data-other-replicas", Warning.Outcome.NOTED),
    DATA_REPLICAS_WITHOUT_BACKUP("data-replicas-without-backup", Warning.Outcome.NOTED),
    DATA_SET_INCOMPLETE("data-set-incomplete", Warning.Outcome.HELD_BACK),
    DATA_SET_NOT_BOUND("data-set-not-bound", Warning.Outcome.NOTED),
    DATA_SET_LACKS_PVC("data-set-lacks-pvc", Warning.Outcome.HELD_BACK),
    DATA_SET_APART("data-set-apart", Warning.Outcome.NOTED),
    DATA_BESIDE_SURVIVOR("data-beside-survivor", Warning.Outcome.HELD_BACK),
    DATA_WARNING("data-warning"),
    VOLUME_REPLACED("volume-replaced"),
    VOLUME_NOT_NEEDED("volume-not-needed"),
    CREATES_EMPTY_PVC("creates-empty-pvc"),
    DATA_MISSING("data-missing"),
    DATA_KEPT("data-kept", Warning.Outcome.NOTED),
    DATA_DUMP("data-dump", Warning.Outcome.NOTED),
    DATA_ONLY_IN_DUMP("data-only-in-dump", Warning.Outcome.HELD_BACK),
    DATA_DUMP_WITHOUT_CLIENT("data-dump-without-client", Warning.Outcome.NOTED),
    DATA_HOOK_SKIPPED("data-hook-skipped", Warning.Outcome.NOTED),
    DATA_AWAITED("data-awaited"),
    DATA_MANUAL_VOLUME_WITHOUT_NODE("data-manual-volume-without-node"),
    DATA_PVC_EXISTS_ALREADY("data-pvc-exists-already"),
    DATA_STARTS_TOO_EARLY("data-starts-too-early"),
    DATA_NOT_PROVISIONED("data-not-provisioned"),
    DATA_VOLUME_UNMOUNTABLE("data-volume-unmountable"),
    AWAITS_PROVISIONING("awaits-provisioning"),
    DATA_CONTAINS_OTHER_VOLUME("data-contains-other-volume"),
    DATA_USED_BY_OTHER_POD("data-used-by-other-pod"),
    DATA_SHARED_WITH_INCOMPLETE("data-shared-with-incomplete"),
    DATA_EPHEMERAL("data-ephemeral"),
    AWAITING_PROVISIONERS("awaiting-provisioners"),
    VOLUME_OF_UNRESTORED_PVC("volume-of-unrestored-pvc"),
    DATA_COPY_SHARES_DIRECTORY("data-copy-shares-directory"),
    DATA_PVC_WITHOUT_VOLUME("data-pvc-without-volume"),
    DATA_NODE_GONE("data-node-gone"),
    DATA_NO_HOSTS("data-no-hosts"),
    DATA_FAILED("data-failed"),
    DATA_HELPER_WAITS("data-helper-waits"),
    DATA_HELPER_LOST("data-helper-lost"),
    DATA_TAKEN_OVER("data-taken-over"),
    DATA_LEASE_LOST("data-lease-lost"),
    DATA_OBJECT_STAYS("data-object-stays"),
    DATA_PVC_TAKEN("data-pvc-taken"),
    DATA_VOLUME_NOT_EMPTY("data-volume-not-empty"),
    DATA_PVC_NOT_BOUND("data-pvc-not-bound"),
    DATA_BARE_POD("data-bare-pod"),
    DATA_OPERATOR_POD("data-operator-pod"),
    DATA_USER_CAME_BACK("data-user-came-back"),
    DATA_INCOMPLETE("data-incomplete"),
    DATA_NODE_UNKNOWN("data-node-unknown"),
    DATA_NODE_CORDONED("data-node-cordoned"),
    MOUNTS_INCOMPLETE_DATA("mounts-incomplete-data"),
    DATA_NOT_SAVED("data-not-saved"),
    DATA_UNDO_TOO_LARGE("data-undo-too-large"),
    DATA_HOOK_FAILED("data-hook-failed"),
    DATA_DUMP_FAILED("data-dump-failed"),
    DATA_UNLOGGED_TABLES("data-unlogged-tables", Warning.Outcome.PUT_RIGHT),
    DATA_VOLUME_GONE("data-volume-gone"),
    AWAITING_CLASS("awaiting-class"),
    AWAITING_OLD_VOLUMES("awaiting-old-volumes"),
    DATA_CLASS_BROKEN("data-class-broken"),
    DATA_LOSS_UNKNOWN("data-loss-unknown"),
    DATA_NO_PROVISIONER("data-no-provisioner"),
    NO_SUCH_CLASS("no-such-class"),
    NO_SUCH_NODE("no-such-node"),
    CLASS_HAS_ONE_VOLUME("class-has-one-volume"),
    NO_PVC_SELECTED("no-pvc-selected"),
    DATA_NO_BACKUP("data-no-backup"),
    DATA_WITHOUT_BACKUP("data-without-backup", Warning.Outcome.HELD_BACK),
    DATA_LOST_WITHOUT_BACKUP("data-lost-without-backup"),
    DATA_SHOW_CLAIMS("data-show-claims"),
    DATA_OLD_VOLUMES("data-old-volumes", Warning.Outcome.PUT_RIGHT),
    DATA_OTHER_CLASS("data-other-class", Warning.Outcome.NOTED),
    DATA_CLAIMED("data-claimed"),
    DATA_NOT_CLAIMED_YET("data-not-claimed-yet"),
    DATA_SAME_VOLUME("data-same-volume"),
    DATA_MANUAL_VOLUME("data-manual-volume"),
    DATA_OF_OPERATOR("data-of-operator"),
    DATA_OPERATOR_HAS_BEGUN("data-operator-has-begun"),
    DATA_CLASS_MISSING("data-class-missing"),
    DATA_WITHOUT_CLASS("data-without-class"),
    DATA_NO_PREVIOUS_VOLUME("data-no-previous-volume"),
    STORAGE_STATE("storage-state"),
    STEPS_OF_LONGHORN("steps-of-longhorn"),
    OLD_VOLUMES_OF_LONGHORN("old-volumes-of-longhorn"),
    STEPS_OF_ROOK("steps-of-rook"),
    DATA_RESERVED_ALREADY("data-reserved-already"),
    DATA_SAME_DIRECTORY("data-same-directory"),
    DATA_SWAP_BEGUN("data-swap-begun"),
    DATA_MIXED("data-mixed"),
    DATA_OTHER_DATABASE("data-other-database"),
    DATA_NOT_CLAIMED("data-not-claimed"),
    AWAITING_HELPERS("awaiting-helpers"),
    AWAITING_LEASE("awaiting-lease"),
    VOLUMES_BUSY("volumes-busy"),
    LEASE_REFUSED("lease-refused"),
    AWAITING_USERS("awaiting-users"),
    HELM_PENDING("helm-pending", Warning.Outcome.PUT_RIGHT),
    CLASS_MISSING("class-missing", Warning.Outcome.HELD_BACK),
    CLASS_NOT_SERVED("class-not-served", Warning.Outcome.NOTED),
    CLASS_DIFFERS("class-differs", Warning.Outcome.NOTED),
    SHARED_OBJECT_MISSING("shared-object-missing", Warning.Outcome.HELD_BACK),
    OBJECTS_MISSING("objects-missing", Warning.Outcome.HELD_BACK),
    OBJECTS_MISSING_IN_SOURCE("objects-missing-in-source", Warning.Outcome.NOTED),
    HELM_OBJECTS_MISSING("helm-objects-missing", Warning.Outcome.NOTED),
    BINDINGS_MISSING("bindings-missing", Warning.Outcome.HELD_BACK),
    BINDINGS_NOT_COPIED("bindings-not-copied", Warning.Outcome.NOTED),
    DEFINITIONS_WITHOUT_OPERATOR("definitions-without-operator", Warning.Outcome.NOTED),
    NO_MATCHING_NODE("no-matching-node", Warning.Outcome.HELD_BACK),
    NO_SUCH_RELEASE("no-such-release"),
    WHICH_RELEASE("which-release");

    private final String code;

    private final Warning.@Nullable Outcome outcome;

    RestoreMessage(String code) {
        this(code, null);
    }

    RestoreMessage(String code, Warning.@Nullable Outcome outcome) {
        this.code = code;
        this.outcome = outcome;
    }

    /** Present for a warning in the header of a plan. */
    public Optional<Warning.Outcome> outcome() {
        return Optional.ofNullable(outcome);
    }

    /** Whether it may be a note of a plan: it has an outcome, quotes or counts warnings that have one, or names no danger. */
    boolean mayBeNote() {
        return switch (this) {
            case BECAUSE, DATA_WARNING, OBJECTS_HELD_BACK, OBJECTS_UNUSABLE -> true;
            case UNDOES, STARTS, OVERWRITES, DATA_SHOW_CLAIMS -> true;
            case STEPS_OF_LONGHORN, OLD_VOLUMES_OF_LONGHORN, STEPS_OF_ROOK -> true;
            default -> outcome != null;
        };
    }

    @Override
    public String code() {
        return code;
    }

    /** Upper case with underscores, as in the first release. */
    @Override
    public String storedCode() {
        return Coded.super.storedCode().toUpperCase(Locale.ROOT);
    }

    /** Whether a note matters only after the restore, and is shown with its report instead of its plan. */
    public boolean concernsLaterUse() {
        return this == FIELD_MANAGERS_UNKNOWN
                || this == DATA_OLD_VOLUMES
                || this == OLD_VOLUMES_OF_LONGHORN
                || this == DATA_SHOW_CLAIMS;
    }

    /** Whether a note says that the user does not get all that was asked for, even if every write succeeds. */
    public boolean leavesIncomplete(RestoreOptions options) {
        return switch (this) {
            case OBJECTS_HELD_BACK, OBJECTS_UNUSABLE, NAMED_OBJECT_DIFFERS, NAMED_PVC_KEPT, DATA_OTHER_AWAITED -> true;
            // What the target lacks can be added before a start.
            default ->
                outcome == Warning.Outcome.HELD_BACK
                        && !options.has(RestoreFlag.FORCE)
                        && !options.has(RestoreFlag.STOPPED);
        };
    }

    /** Whether an undo leaves an object with this reason as it is, unless the user insists. */
    public boolean yieldsToForcedUndo() {
        return this == CHANGED_SINCE || this == STILL_USED || this == USERS_UNKNOWN;
    }

    /** Whether a note is about a database dump. Its arguments are the dump and a command, with which the sentence ends. */
    public boolean isAboutDump() {
        return this == DATA_DUMP || this == DATA_DUMP_WITHOUT_CLIENT;
    }

    /** Whether an object with this reason cannot be restored, rather than being skipped as the user wants it. */
    public boolean isImpossible() {
        return this == VOLUME_MISSING
                || this == VOLUME_HELD
                || this == VOLUME_OF_OTHER
                || this == SNAPSHOT_UNKNOWN
                || this == SNAPSHOT_OF_OTHER
                || this == SNAPSHOT_CONTENT_MISSING
                || this == CLAIM_HAS_OTHER
                || this == CLAIM_CLASS
                || this == CLAIM_SIZE
                || this == CLAIM_MODE
                || this == DATA_AWAITED
                || this == DATA_WITHOUT_CLASS
                || this == DATA_COPY_SHARES_DIRECTORY
                || this == DATA_NODE_GONE
                || this == DATA_MANUAL_VOLUME_WITHOUT_NODE
                || this == DATA_PVC_EXISTS_ALREADY
                || this == DATA_STARTS_TOO_EARLY
                || this == DATA_PVC_WITHOUT_VOLUME;
    }
}
