package dev.jangada.kube.cluster.restore.consequence;

import dev.jangada.problem.Message;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/**
 * The types of consequences, most harmful first, each with a sentence that introduces a list of objects. Plans and JSON output contain the
 * codes, so a constant must keep its code.
 */
public enum ConsequenceType implements Message {
    PVC_DELETED_BY_SCALE_DOWN("pvc-deleted-by-scale-down", Category.DATA_LOSS),
    PVC_DELETED_WITH_OWNER("pvc-deleted-with-owner", Category.DATA_LOSS),
    PVC_DELETED("pvc-deleted", Category.DATA_LOSS),
    VOLUME_DELETED("volume-deleted", Category.DATA_LOSS),
    DATA_OVERWRITTEN("data-overwritten", Category.DATA_LOSS),
    DATA_OVERWRITTEN_UNSAVED("data-overwritten-unsaved", Category.DATA_LOSS),
    PATHS_OVERWRITTEN("paths-overwritten", Category.DATA_LOSS),
    PATHS_OVERWRITTEN_UNSAVED("paths-overwritten-unsaved", Category.DATA_LOSS),
    LOST_VOLUME_REPLACED("lost-volume-replaced", Category.DATA_LOSS),
    VOLUME_REPLACED("volume-replaced", Category.DATA_LOSS),
    VOLUME_RETURNS("volume-returns", Category.DATA_LOSS),
    VOLUME_DATA_GONE("volume-data-gone", Category.DATA_LOSS),
    VOLUME_DATA_ELSEWHERE("volume-data-elsewhere", Category.DATA_LOSS),
    DEPENDENT_DELETED("dependent-deleted", Category.DATA_LOSS),
    CONTENTS_DELETED("contents-deleted", Category.DATA_LOSS),
    RECLAIM_POLICY_DELETE("reclaim-policy-delete", Category.DATA_LOSS),
    SCHEMA_FIELDS_REMOVED("schema-fields-removed", Category.DATA_LOSS),
    FINALIZER_RUNS("finalizer-runs", Category.EXTERNAL),
    SHARED_EXTERNAL_RESOURCE("shared-external-resource", Category.EXTERNAL),
    COPY_USES_ORIGINAL("copy-uses-original", Category.EXTERNAL),
    COPY_NAMES_ORIGINAL("copy-names-original", Category.EXTERNAL),
    SHARED_HOST("shared-host", Category.EXTERNAL),
    SHARED_VOLUME("shared-volume", Category.EXTERNAL),
    LOAD_BALANCER_RELEASED("load-balancer-released", Category.EXTERNAL),
    VOLUME_EXPANDED("volume-expanded", Category.EXTERNAL),
    ARGO_CD_REVERTS("argo-cd-reverts", Category.REVERTED),
    FLUX_REVERTS("flux-reverts", Category.REVERTED),
    HELM_REVERTS("helm-reverts", Category.REVERTED),
    COPY_TRACKED("copy-tracked", Category.REVERTED),
    AUTOSCALER_OVERRIDES("autoscaler-overrides", Category.REVERTED),
    BACKEND_STOPS("backend-stops", Category.DISRUPTION),
    PODS_STOP("pods-stop", Category.DISRUPTION),
    STOPPED_FOR_DATA("stopped-for-data", Category.DISRUPTION),
    FILES_SHARED("files-shared", Category.DISRUPTION),
    SCALED_DOWN("scaled-down", Category.DISRUPTION),
    VERSION_CHANGES("version-changes", Category.DISRUPTION),
    PODS_RESTART("pods-restart", Category.DISRUPTION),
    ROLLOUT_CONTINUES("rollout-continues", Category.DISRUPTION),
    AUTOSCALER_SCALES("autoscaler-scales", Category.DISRUPTION),
    PODS_EVICTED("pods-evicted", Category.DISRUPTION),
    NODE_LABELS_CHANGE("node-labels-change", Category.DISRUPTION),
    RECREATED("recreated", Category.DISRUPTION),
    FINISHED_JOB_DELETED("finished-job-deleted", Category.DISRUPTION),
    ENDED_POD_DELETED("ended-pod-deleted", Category.DISRUPTION),
    TRAFFIC_CHANGES("traffic-changes", Category.DISRUPTION),
    NEW_ADDRESS("new-address", Category.DISRUPTION),
    NEW_EXTERNAL_ADDRESS("new-external-address", Category.DISRUPTION),
    NEW_TOKEN("new-token", Category.DISRUPTION),
    ACCESS_REVOKED("access-revoked", Category.DISRUPTION),
    ADMISSION_CHANGES("admission-changes", Category.DISRUPTION),
    IN_USE_DELETED("in-use-deleted", Category.DISRUPTION),
    UNKNOWN("unknown", Category.DISRUPTION),
    JOB_RUNS("job-runs", Category.STARTS),
    CRON_JOB_CATCHES_UP("cron-job-catches-up", Category.STARTS),
    CRON_JOB_SCHEDULED("cron-job-scheduled", Category.STARTS),
    PODS_START("pods-start", Category.STARTS),
    OPERATOR_ACTS("operator-acts", Category.STARTS),
    STOPPED("stopped", Category.HELD_BACK),
    CREATED_AT_START("created-at-start", Category.HELD_BACK),
    BACKEND_MISSING("backend-missing", Category.HELD_BACK),
    VOLUME_WITHOUT_NODE("volume-without-node", Category.HELD_BACK),
    VOLUME_REATTACHED("volume-reattached", Category.NOTICE),
    VOLUME_NOT_CHECKED("volume-not-checked", Category.NOTICE),
    VOLUME_RESERVED("volume-reserved", Category.NOTICE),
    PVC_FOR_OPERATOR("pvc-for-operator", Category.NOTICE),
    RESERVATION_ENDS("reservation-ends", Category.NOTICE),
    VOLUME_EMPTY("volume-empty", Category.NOTICE),
    NEW_NODE_PORTS("new-node-ports", Category.NOTICE),
    TEXT_MAPPED("text-mapped", Category.NOTICE),
    HELM_VALUES_MAPPED("helm-values-mapped", Category.NOTICE),
    HELM_COPY_OMITS("helm-copy-omits", Category.NOTICE),
    HELM_ROLLED_BACK("helm-rolled-back", Category.NOTICE),
    HELM_RELEASE_MISSING("helm-release-missing", Category.NOTICE),
    ROLLOUT_HELD("rollout-held", Category.NOTICE),
    CONFIG_IN_USE("config-in-use", Category.NOTICE),
    DEFAULT_CLASS("default-class", Category.NOTICE),
    DEFAULT_KEPT("default-kept", Category.NOTICE);

    private static final Set<ConsequenceType> REPEATED_IN_REPORT = EnumSet.of(
            PVC_DELETED_BY_SCALE_DOWN,
            PVC_DELETED_WITH_OWNER,
            PVC_DELETED,
            VOLUME_DATA_GONE,
            VOLUME_DATA_ELSEWHERE,
            VOLUME_WITHOUT_NODE,
            VOLUME_NOT_CHECKED,
            SHARED_EXTERNAL_RESOURCE,
            COPY_USES_ORIGINAL,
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
            ARGO_CD_REVERTS, FLUX_REVERTS, HELM_REVERTS, HELM_RELEASE_MISSING, HELM_COPY_OMITS, COPY_TRACKED, UNKNOWN);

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

    ConsequenceType(String code, Category category) {
        this.code = code;
        this.category = category;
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

    /** Whether the user still has to act on it after the restore, so that the report repeats it. */
    public boolean isRepeatedInReport() {
        return REPEATED_IN_REPORT.contains(this);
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

    /** Whether the files in the PVC that the consequence names are replaced. */
    public boolean overwritesData() {
        return this == DATA_OVERWRITTEN
                || this == DATA_OVERWRITTEN_UNSAVED
                || this == PATHS_OVERWRITTEN
                || this == PATHS_OVERWRITTEN_UNSAVED;
    }
}
