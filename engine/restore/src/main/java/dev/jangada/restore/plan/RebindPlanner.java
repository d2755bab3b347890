package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.compare.Converter;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlanWriter;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.source.DesiredState;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.volumes.ClaimMatch;
import dev.jangada.restore.volumes.VolumeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * Plans to point PersistentVolumes to their claims again, in a cluster that was restored by other means: there every claim has a new uid, and
 * the volumes still have the old ones. The cluster is source and target of the plan.
 */
public final class RebindPlanner {

    private static final RestoreOptions OPTIONS = RestoreOptions.DEFAULT;

    private final LiveSource cluster;
    private final RestoreTarget target;
    private final Sanitizer sanitizer;
    private final DesiredState desiredState;
    private final FingerprintKey key;

    public RebindPlanner(LiveSource cluster, FingerprintKey key) {
        this.cluster = cluster;
        this.target = new RestoreTarget(cluster);
        this.sanitizer = new SourceObjects(cluster, OPTIONS).sanitizer();
        this.desiredState = new DesiredState(OPTIONS, sanitizer, Converter.NONE, Transform.NONE);
        this.key = key;
    }

    /**
     * Makes the plan.
     *
     * @param folder the folder to which the plan is written
     * @throws Problem if the volumes cannot be read, or the plan cannot be written
     */
    public Plan plan(RestoreFolder folder) {
        ResourceKind kind = target.kind(RestoredKinds.PV)
                .orElseThrow(() -> new Problem(ExitCode.FAILED, RestoreMessage.NO_KIND_SELECTED));
        try (var writer = new PlanWriter(folder.plan())) {
            PlanWriter.Block block = writer.block();
            var _ = cluster.read(
                    kind, Selection.ALL, volume -> entry(kind, volume).ifPresent(block::add));
            return writer.finish(PlanHeader.builder(cluster, target.identity(), OPTIONS)
                    .counts(writer.counts())
                    .build());
        } catch (IOException | UncheckedIOException e) {
            throw JournalFolder.cannotWrite(folder.path(), e);
        }
    }

    /** The entry of a volume whose claim was deleted or replaced; empty for all others. */
    private Optional<PlanEntry> entry(ResourceKind kind, KubeObject volume) {
        JsonNode claimRef = volume.tree().path("spec").path("claimRef");
        boolean stale =
                !claimRef.path("uid").asText("").isEmpty() && !VolumeState.exists(target, RestoredKinds.PVC, claimRef);
        if (!stale || !(desiredState.of(volume, kind) instanceof DesiredState.Ready(KubeObject desired))) {
            return Optional.empty();
        }
        Optional<KubeObject> claim = VolumeState.findClaim(target, claimRef);
        Optional<Reason> obstacle = claim.isPresent()
                ? ClaimMatch.obstacle(volume, claim.get())
                : Optional.of(Reason.of(
                        RestoreMessage.NO_CLAIM,
                        claimRef.path("namespace").asText() + "/"
                                + claimRef.path("name").asText()));
        Action action = obstacle.isPresent() ? Action.CANNOT : Action.CHANGE;
        return Optional.of(PlanEntry.builder(action, kind, volume.key(), volume.key())
                .updateStrategy(obstacle.isPresent() ? Optional.empty() : Optional.of(UpdateStrategy.REBIND_VOLUME))
                .live(Optional.of(LiveIndex.live(volume, sanitizer, key)))
                .desired(Optional.of(key.of(desired)))
                .reason(obstacle.or(() -> claim.flatMap(found -> ClaimMatch.mismatch(volume, found))))
                .build());
    }
}
