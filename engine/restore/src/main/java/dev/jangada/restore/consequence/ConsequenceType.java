package dev.jangada.restore.consequence;

import dev.jangada.problem.Warning;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/**
 * The types of consequences, most harmful first, each with a sentence that introduces a list of objects. Plans and JSON output contain the
 * codes, so a constant must keep its code.
 */
public enum ConsequenceType implements Warning {
    PVC_DELETED_BY_SCALE_DOWN("pvc-deleted-by-scale-down", Category.DATA_LOSS, Handling.CONFIRM),
    PVC_DELETED_WITH_OWNER("pvc-deleted-with-owner", Category.DATA_LOSS, Handling.CONFIRM),
    PVC_DELETED("pvc-deleted", Category.DATA_LOSS, Handling.CONFIRM),
    VOLUME_DELETED("volume-deleted", Category.DATA_LOSS, Handling.CONFIRM),
    DATA_OVERWRITTEN("data-overwritten", Category.DATA_LOSS, Handling.NOTED),
    DATA_OVERWRITTEN_UNSAVED("data-overwritten-unsaved", Category.DATA_LOSS, Handling.NOTED),
    PATHS_OVERWRITTEN("paths-overwritten", Category.DATA_LOSS, Handling.NOTED),
    PATHS_OVERWRITTEN_UNSAVED("paths-overwritten-unsaved", Category.DATA_LOSS, Handling.NOTED),
    LOST_VOLUME_REPLACED("lost-volume-replaced", Category.DATA_LOSS, Handling.NOTED),
    VOLUME_REPLACED("volume-replaced", Category.DATA_LOSS, Handling.NOTED),
    VOLUME_RETURNS("volume-returns", Category.DATA_LOSS, Handling.NOTED),
    EPHEMERAL_DATA_DELETED("ephemeral-data-deleted", Category.DATA_LOSS, Handling.NOTED),
    VOLUME_DATA_GONE("volume-data-gone", Category.DATA_LOSS, Handling.STOP),
    VOLUME_DATA_ARCHIVED("volume-data-archived", Category.DATA_LOSS, Handling.STOP),
    VOLUME_DATA_BAD("volume-data-bad", Category.DATA_LOSS, Handling.STOP),
    VOLUME_ON_OTHER_MACHINE("volume-on-other-machine", Category.DATA_LOSS, Handling.STOP),
    VOLUME_DIRECTORY_LOST("volume-directory-lost", Category.DATA_LOSS, Handling.STOP),
    VOLUME_DATA_ELSEWHERE("volume-data-elsewhere", Category.DATA_LOSS, Handling.NOTED),
    DEPENDENT_DELETED("dependent-deleted", Category.DATA_LOSS, Handling.NOTED),
    CONTENTS_DELETED("contents-deleted", Category.DATA_LOSS, Handling.CONFIRM),
    RECLAIM_POLICY_DELETE("reclaim-policy-delete", Category.DATA_LOSS, Handling.NOTED),
    SCHEMA_FIELDS_REMOVED("schema-fields-removed", Category.DATA_LOSS, Handling.REFUSE),
    FINALIZER_RUNS("finalizer-runs", Category.EXTERNAL, Handling.REFUSE),
    SHARED_EXTERNAL_RESOURCE("shared-external-resource", Category.EXTERNAL, Handling.OMIT),
    COPY_USES_ORIGINAL("copy-uses-original", Category.EXTERNAL, Handling.STOP),
    COPY_NAMES_ORIGINAL("copy-names-original", Category.EXTERNAL, Handling.STOP),
    SHARED_HOST("shared-host", Category.EXTERNAL, Handling.OMIT),
    SHARED_VOLUME("shared-volume", Category.EXTERNAL, Handling.STOP),
    FINALIZER_RESTORED("finalizer-restored", Category.EXTERNAL, Handling.NOTED),
    LOAD_BALANCER_RELEASED("load-balancer-released", Category.EXTERNAL, Handling.NOTED),
    VOLUME_EXPANDED("volume-expanded", Category.EXTERNAL, Handling.NOTED),
    ARGO_CD_SELF_HEALS("argo-cd-self-heals", Category.REVERTED, Handling.REFUSE),
    FLUX_RECONCILES("flux-reconciles", Category.REVERTED, Handling.REFUSE),
    OPERATOR_RESTARTS("operator-restarts", Category.REVERTED, Handling.REFUSE),
    ARGO_CD_REVERTS("argo-cd-reverts", Category.REVERTED, Handling.NOTED),
    FLUX_REVERTS("flux-reverts", Category.REVERTED, Handling.NOTED),
    HELM_REVERTS("helm-reverts", Category.REVERTED, Handling.NOTED),
    /** Only in plans of release 1.2.0 and earlier. */
    COPY_TRACKED("copy-tracked", Category.REVERTED, Handling.NOTED),
    AUTOSCALER_OVERRIDES("autoscaler-overrides", Category.REVERTED, Handling.NOTED),
    BACKEND_STOPS("backend-stops", Category.DISRUPTION, Handling.REFUSE),
    PODS_STOP("pods-stop", Category.DISRUPTION, Handling.NOTED),
    STOPPED_FOR_DATA("stopped-for-data", Category.DISRUPTION, Handling.PUT_RIGHT),
    FILES_SHARED("files-shared", Category.DISRUPTION, Handling.NOTED),
    SCALED_DOWN("scaled-down", Category.DISRUPTION, Handling.NOTED),
    VERSION_CHANGES("version-changes", Category.DISRUPTION, Handling.NOTED),
    PODS_RESTART("pods-restart", Category.DISRUPTION, Handling.NOTED),
    ROLLOUT_CONTINUES("rollout-continues", Category.DISRUPTION, Handling.NOTED),
    AUTOSCALER_SCALES("autoscaler-scales", Category.DISRUPTION, Handling.NOTED),
    PODS_EVICTED("pods-evicted", Category.DISRUPTION, Handling.REFUSE),
    NODE_LABELS_CHANGE("node-labels-change", Category.DISRUPTION, Handling.NOTED),
    RECREATED("recreated", Category.DISRUPTION, Handling.NOTED),
    FINISHED_JOB_DELETED("finished-job-deleted", Category.DISRUPTION, Handling.NOTED),
    ENDED_POD_DELETED("ended-pod-deleted", Category.DISRUPTION, Handling.NOTED),
    TRAFFIC_CHANGES("traffic-changes", Category.DISRUPTION, Handling.NOTED),
    NEW_ADDRESS("new-address", Category.DISRUPTION, Handling.NOTED),
    NEW_EXTERNAL_ADDRESS("new-external-address", Category.DISRUPTION, Handling.NOTED),
    NEW_TOKEN("new-token", Category.DISRUPTION, Handling.NOTED),
    ACCESS_REVOKED("access-revoked", Category.DISRUPTION, Handling.NOTED),
    ADMISSION_CHANGES("admission-changes", Category.DISRUPTION, Handling.NOTED),
    IN_USE_DELETED("in-use-deleted", Category.DISRUPTION, Handling.NOTED),
    UNKNOWN("unknown", Category.DISRUPTION, Handling.NOTED),
    JOB_RUNS("job-runs", Category.STARTS, Handling.NOTED),
    CRON_JOB_CATCHES_UP("cron-job-catches-up", Category.STARTS, Handling.NOTED),
    CRON_JOB_SCHEDULED("cron-job-scheduled", Category.STARTS, Handling.NOTED),
    PODS_START("pods-start", Category.STARTS, Handling.NOTED),
    OPERATOR_ACTS("operator-acts", Category.STARTS, Handling.NOTED),
    HELD_STOPPED("held-stopped", Category.HELD_BACK, Handling.STOP),
    HELD_OMITTED("held-omitted", Category.HELD_BACK, Handling.OMIT),
    NEWER_TEMPLATE("newer-template", Category.HELD_BACK, Handling.STOP),
    STOPPED("stopped", Category.HELD_BACK, Handling.NOTED),
    CREATED_AT_START("created-at-start", Category.HELD_BACK, Handling.PUT_RIGHT),
    BACKEND_MISSING("backend-missing", Category.HELD_BACK, Handling.INCOMPLETE),
    VOLUME_WITHOUT_NODE("volume-without-node", Category.HELD_BACK, Handling.INCOMPLETE),
    VOLUME_REATTACHED("volume-reattached", Category.NOTICE, Handling.NOTED),
    VOLUME_RETAINED("volume-retained", Category.NOTICE, Handling.PUT_RIGHT),
    VOLUME_NOT_CHECKED("volume-not-checked", Category.NOTICE, Handling.NOTED),
    VOLUME_CHECKED_BY_JOB("volume-checked-by-job", Category.NOTICE, Handling.NOTED),
    PVC_FOR_OPERATOR("pvc-for-operator", Category.NOTICE, Handling.PUT_RIGHT),
    VOLUME_RESERVED("volume-reserved", Category.NOTICE, Handling.NOTED),
    FILES_PUT_BACK("files-put-back", Category.NOTICE, Handling.NOTED),
    FILES_TAKEN_BACK("files-taken-back", Category.NOTICE, Handling.NOTED),
    RESERVATION_ENDS("reservation-ends", Category.NOTICE, Handling.NOTED),
    VOLUME_EMPTY("volume-empty", Category.NOTICE, Handling.NOTED),
    NEW_NODE_PORTS("new-node-ports", Category.NOTICE, Handling.PUT_RIGHT),
    COPY_UNTRACKED("copy-untracked", Category.NOTICE, Handling.PUT_RIGHT),
    TEXT_MAPPED("text-mapped", Category.NOTICE, Handling.PUT_RIGHT),
    HELM_VALUES_MAPPED("helm-values-mapped", Category.NOTICE, Handling.NOTED),
    HELM_COPY_OMITS("helm-copy-omits", Category.NOTICE, Handling.PUT_RIGHT),
    HELM_ROLLED_BACK("helm-rolled-back", Category.NOTICE, Handling.PUT_RIGHT),
    HELM_RELEASE_MISSING("helm-release-missing", Category.NOTICE, Handling.NOTED),
    ROLLOUT_HELD("rollout-held", Category.NOTICE, Handling.NOTED),
    CONFIG_IN_USE("config-in-use", Category.NOTICE, Handling.NOTED),
    DEFAULT_CLASS("default-class", Category.NOTICE, Handling.NOTED),
    DEFAULT_KEPT("default-kept", Category.NOTICE, Handling.PUT_RIGHT);

    private static final Set<ConsequenceType> REPEATED_IN_REPORT = EnumSet.of(
            PVC_DELETED_BY_SCALE_DOWN,
            PVC_DELETED_WITH_OWNER,
            PVC_DELETED,
            VOLUME_DATA_GONE,
            VOLUME_DATA_ARCHIVED,
            VOLUME_DATA_BAD,
            VOLUME_DIRECTORY_LOST,
            VOLUME_DATA_ELSEWHERE,
            VOLUME_RETAINED,
            VOLUME_WITHOUT_NODE,
            VOLUME_NOT_CHECKED,
            FINALIZER_RESTORED,
            ARGO_CD_SELF_HEALS,
            FLUX_RECONCILES,
            ARGO_CD_REVERTS,
            FLUX_REVERTS,
            NEW_ADDRESS,
            NEW_EXTERNAL_ADDRESS,
            NEW_NODE_PORTS,
            NEW_TOKEN,
            BACKEND_MISSING,
            HELM_REVERTS,
            HELM_RELEASE_MISSING,
            HELM_COPY_OMITS,
            HELM_ROLLED_BACK,
            ROLLOUT_HELD,
            CONFIG_IN_USE);
    private static final Set<ConsequenceType> DETAIL_IN_SENTENCE = EnumSet.of(
            ARGO_CD_SELF_HEALS,
            FLUX_RECONCILES,
            ARGO_CD_REVERTS,
            FLUX_REVERTS,
            HELM_REVERTS,
            HELM_RELEASE_MISSING,
            HELM_COPY_OMITS,
            COPY_TRACKED,
            UNKNOWN);

    /** The headings under which consequences are shown. */
    public enum Category {
        /** Data is deleted, or no longer protected. */
        DATA_LOSS("data-loss"),
        /** Something outside the cluster is affected. */
        EXTERNAL("external"),
        /** Another controller undoes the write. */
        REVERTED("reverted"),
        /** Something that runs is stopped, restarted or cut off. */
        DISRUPTION("disruption"),
        /** Something starts to run. */
        STARTS("starts"),
        /** Something is restored stopped, or not yet. */
        HELD_BACK("held-back"),
        /** Harmless, but useful to know. */
        NOTICE("notice");

        private final String code;

        Category(String code) {
            this.code = code;
        }

        /** The code in JSON output. */
        public String code() {
            return code;
        }

        /** Whether an undo cannot reverse consequences of this category. */
        public boolean isIrreversible() {
            return this == DATA_LOSS || this == EXTERNAL || this == DISRUPTION || this == STARTS;
        }
    }

    private final String code;
    private final Category category;
    private final Handling handling;

    ConsequenceType(String code, Category category, Handling handling) {
        this.code = code;
        this.category = category;
        this.handling = handling;
    }

    /** Finds a type by its code. A code of a later version is {@link #UNKNOWN}. */
    public static ConsequenceType parse(String code) {
        return Arrays.stream(values())
                .filter(type -> type.code.equals(code))
                .findFirst()
                .orElse(UNKNOWN);
    }

    @Override
    public String code() {
        return code;
    }

    /** The heading under which this type is shown. */
    public Category category() {
        return category;
    }

    /** What a restore does about it. */
    public Handling handling() {
        return handling;
    }

    @Override
    public Outcome outcome() {
        return handling.outcome();
    }

    /** Whether the user still has to act on it after the restore, so that the report repeats it. */
    public boolean isRepeatedInReport() {
        return REPEATED_IN_REPORT.contains(this) || handling.holdsObjectsBack();
    }

    /** Whether {@link Consequence#detail()} is an argument of the sentence, rather than shown beside the object. */
    public boolean hasDetailInSentence() {
        return DETAIL_IN_SENTENCE.contains(this);
    }

    /** Whether a controller deletes the PVC that the consequence names. Such deletions must be confirmed like planned ones. */
    public boolean deletesPvcIndirectly() {
        return this == PVC_DELETED_BY_SCALE_DOWN || this == PVC_DELETED_WITH_OWNER;
    }

    /** Whether the PVC that the consequence names is deleted. The detail is then the name of its volume, or empty. */
    public boolean deletesPvc() {
        return deletesPvcIndirectly() || this == PVC_DELETED;
    }

    /** Whether files are added or deleted one by one, so that a failure can leave some of them done. */
    public boolean changesFilesInUse() {
        return this == FILES_PUT_BACK || this == FILES_TAKEN_BACK;
    }

    /** Whether the files in the PVC that the consequence names are replaced. */
    public boolean overwritesData() {
        return this == DATA_OVERWRITTEN
                || this == DATA_OVERWRITTEN_UNSAVED
                || this == PATHS_OVERWRITTEN
                || this == PATHS_OVERWRITTEN_UNSAVED;
    }
}
