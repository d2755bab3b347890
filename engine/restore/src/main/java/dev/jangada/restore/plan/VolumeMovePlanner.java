package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.cluster.storage.NodeAffinity;
import dev.jangada.kube.cluster.storage.StorageClassFacts;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.transform.MappingType;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlanWriter;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.VolumeBackups;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.RestoreTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plans to give the PVCs of a cluster new volumes, in another StorageClass or on another node. */
public final class VolumeMovePlanner {

    private final RestoreTarget target;
    private final RestoreOptions options;
    private final OverwritePlanner overwrites;
    private final StorageClasses classes;

    /** @param options has the mappings of classes and nodes */
    public VolumeMovePlanner(ObjectSource cluster, RestoreOptions options, FingerprintKey key) {
        this.target = new RestoreTarget(cluster);
        this.options = options;
        this.overwrites = new OverwritePlanner(cluster, key);
        this.classes = new StorageClasses(target, new SourceObjects(cluster, OverwritePlanner.OPTIONS));
    }

    /**
     * The new place of a PVC's volume; empty if no mapping applies to it.
     *
     * @throws Problem if a node is missing, or the class cannot provision a second volume for the PVC
     */
    public Optional<PlannedData.Replacement> replacement(KubeObject pvc, JsonNode volume) {
        String former = pvc.tree().at("/spec/storageClassName").asText("");
        String storageClass = options.mappings().of(MappingType.STORAGE_CLASS).getOrDefault(former, former);
        String node = options.nodeMapping().entrySet().stream()
                .filter(pair -> canMount(pair.getKey(), volume) && !canMount(pair.getValue(), volume))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
        if (storageClass.equals(former) && node.isEmpty()) {
            return Optional.empty();
        }
        if (classes.provisioner(storageClass).isEmpty()) {
            throw new Problem(ExitCode.USAGE, RestoreMessage.NO_SUCH_CLASS, storageClass, classes.dynamic());
        }
        ObjectNode desired = pvc.tree();
        desired.withObjectProperty("spec").put("storageClassName", storageClass);
        StorageClassFacts facts = classes.of(desired);
        if (facts.refersToPvcName() || facts.choosesDirectory()) {
            throw new Problem(
                    ExitCode.REFUSED,
                    RestoreMessage.CLASS_HAS_ONE_VOLUME,
                    storageClass,
                    pvc.key().path());
        }
        return Optional.of(new PlannedData.Replacement(pvc.tree(), storageClass, node));
    }

    private boolean canMount(String node, JsonNode volume) {
        KubeObject found = target.kind(RestoredKinds.NODE)
                .flatMap(kind -> target.get(kind, "", node))
                .orElseThrow(() -> new Problem(ExitCode.USAGE, RestoreMessage.NO_SUCH_NODE, node));
        return NodeAffinity.allows(volume, node, found.tree().at("/metadata/labels"));
    }

    /**
     * Makes the plan.
     *
     * @param origin the name of the backup
     * @param use {@link PlannedData.Use#PREPARE}, or {@link PlannedData.Use#MOVE} for the last plan
     * @param backups has the files of all these PVCs
     * @throws Problem if the plan cannot be written
     */
    public Plan plan(
            RestoreFolder folder,
            String origin,
            PlannedData.Use use,
            List<PlannedData.Replacement> replacements,
            VolumeBackups backups) {
        try (var writer = new PlanWriter(folder.plan())) {
            PlanWriter.Block block = writer.block();
            for (PlannedData.Replacement replacement : replacements) {
                KubeObject pvc = KubeObject.of((ObjectNode) replacement.pvc());
                block.add(overwrites
                        .builder(Action.CHANGE, pvc.key(), pvc)
                        .data(Optional.of(
                                PlannedData.of(use, backups.find(pvc.key())).with(replacement)))
                        .build());
            }
            return writer.finish(PlanHeader.builder(target.source(), target.identity(), OverwritePlanner.OPTIONS)
                    .counts(writer.counts())
                    .notes(List.of(Reason.of(RestoreMessage.OVERWRITES, origin)))
                    .build());
        } catch (IOException | UncheckedIOException e) {
            throw JournalFolder.cannotWrite(folder.path(), e);
        }
    }
}
