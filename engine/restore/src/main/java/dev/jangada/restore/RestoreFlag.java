package dev.jangada.restore;

/** The boolean options of a restore. */
public enum RestoreFlag implements Coded {
    /** A merge takes over fields that other field managers own. */
    FORCE_CONFLICTS("force-conflicts"),
    /** Deletes objects that the source does not have. */
    PRUNE("prune"),
    /** Pruning also deletes Namespaces and CustomResourceDefinitions, with everything in them. */
    PRUNE_DEFINITIONS("prune-definitions"),
    /** Pruning also deletes PersistentVolumes and PersistentVolumeClaims. */
    PRUNE_VOLUMES("prune-volumes"),
    /** Restores all cluster-scoped objects even if only some namespaces are selected. */
    INCLUDE_CLUSTER_RESOURCES("include-cluster-resources"),
    /** Also restores kube-system, kube-public and kube-node-lease. */
    SYSTEM_NAMESPACES("system-namespaces"),
    /** Also restores finished Jobs and Pods, and Jobs of CronJobs; they run again. */
    FINISHED_JOBS("finished-jobs"),
    /** Gives Services the cluster IPs that they had. */
    KEEP_SERVICE_ADDRESSES("keep-service-addresses"),
    /** Restores {@code managedFields}, if the source has them. */
    MANAGED_FIELDS("managed-fields"),
    /** Restores objects without their finalizers. */
    DROP_FINALIZERS("drop-finalizers"),
    SUSPEND_CRON_JOBS("suspend-cron-jobs"),
    /** Restores workloads with 0 replicas. */
    SCALE_TO_ZERO("scale-to-zero"),
    /** Begins even if an admission webhook does not answer. */
    IGNORE_WEBHOOKS("ignore-webhooks"),
    /** Restores objects exactly as they were in the same cluster. Used by undo and start. */
    VERBATIM("verbatim"),
    /** Restores all workloads stopped, and holds back what cannot be stopped or needs a running backend. */
    STOPPED("stopped"),
    /** Services claim no fixed address. Used by moves. */
    WITHOUT_ADDRESSES("without-addresses"),
    /** The user insists: nothing is held back or refused for a known danger. */
    FORCE("force"),
    /** The target is a disposable cluster, and the source cluster still runs. */
    REHEARSAL("rehearsal"),
    /** Set by the planner if PVCs get new volumes or data. Releases without volume data refuse a plan with this flag. */
    VOLUME_DATA("volume-data");

    private final String code;

    RestoreFlag(String code) {
        this.code = code;
    }

    @Override
    public String code() {
        return code;
    }
}
