package dev.jangada.restore.plan;

import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.analysis.ConsequenceAnalyzer;
import dev.jangada.restore.analysis.SharedWithOriginal;
import dev.jangada.restore.apply.ObjectUpdater;
import dev.jangada.restore.source.DesiredState;
import dev.jangada.restore.source.RestoreOrder;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.RestoreTarget;
import java.util.Optional;

/**
 * What the planners of all kinds share.
 *
 * @param options the options of the restore
 * @param objects the source's objects, to follow references
 * @param target the cluster to restore to
 * @param desiredState converts objects of the source
 * @param dryRun sends updates with {@code dryRun=All}; empty if the target is no running cluster
 * @param pruning decides which objects are deleted
 * @param findings what the planners find out for each other
 * @param dependencies what the written objects need
 * @param inventory objects of the target that matter to many others
 * @param webhooks collects the admission webhooks that the plan needs; empty if they are not checked
 * @param grants finds privileges that objects give
 * @param consequences finds what the cluster does after a write
 * @param comparison removes what only one of two compared sides has
 * @param data decides which PVCs get their backed-up files
 * @param dataWarnings says what is wrong with the data of a PVC
 * @param plannedVolumes collects the entries with volume data
 * @param storage protects storage that another cluster may use
 * @param shared finds what objects share with their originals
 * @param holdBack decides what stays stopped or is omitted
 * @param unmet collects why the user will not get all that was asked for
 * @param helm finds what Helm does with restored parts of a release
 * @param helmCopies decides what the copied record of a release lists
 * @param key the key of the plan's fingerprints
 */
record PlanContext(
        RestoreOptions options,
        SourceObjects objects,
        RestoreTarget target,
        DesiredState desiredState,
        Optional<ObjectUpdater> dryRun,
        PruneRules pruning,
        PlanFindings findings,
        Dependencies dependencies,
        TargetInventory inventory,
        Optional<WebhookCheck> webhooks,
        GrantDetector grants,
        ConsequenceAnalyzer consequences,
        Sanitizer comparison,
        DataRules data,
        DataWarnings dataWarnings,
        PlannedVolumes plannedVolumes,
        SharedStorage storage,
        SharedWithOriginal shared,
        HoldBackRules holdBack,
        UnmetRequests unmet,
        HelmConsequences helm,
        HelmCopies helmCopies,
        FingerprintKey key) {

    /** Removes what must not be restored. */
    Sanitizer sanitizer() {
        return objects.sanitizer();
    }

    /** The order in which kinds are restored. */
    RestoreOrder order() {
        return findings.order();
    }

    /** The name in the target of a namespace of the source. */
    String targetNamespace(String namespace) {
        return options.namespaceMapping().getOrDefault(namespace, namespace);
    }
}
