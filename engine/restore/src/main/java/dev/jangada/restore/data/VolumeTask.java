package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.DataStep;
import dev.jangada.restore.Plan.Numbered;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** One PVC of a {@link VolumeRunner}, with the steps that it still needs. */
final class VolumeTask {

    final PlanEntry entry;
    final int number;

    /** The work on its present volume and on its workloads. */
    final VolumeOverwriter inPlace;

    /** Whether its old volume has files, but not the database of the backup. */
    volatile boolean hasOtherDatabase;

    private final DataRun run;
    private final Numbered numbered;
    private final Set<VolumeStep> steps = ConcurrentHashMap.newKeySet();

    /** @param set the PVCs that must not be used while this one is written */
    VolumeTask(DataRun run, PlanHeader header, Numbered numbered, List<ObjectKey> set) {
        this.run = run;
        this.numbered = numbered;
        this.entry = numbered.entry();
        this.number = numbered.number();
        this.inPlace = new VolumeOverwriter(run, header, numbered, set);
        if (!run.journal.progress().isDone(number)) {
            steps.addAll(VolumeStep.of(entry));
        }
    }

    ObjectKey key() {
        return entry.target();
    }

    boolean needs(VolumeStep step) {
        return steps.contains(step);
    }

    void skip(VolumeStep... some) {
        List.of(some).forEach(steps::remove);
    }

    /** What an earlier run or this one has journaled. */
    Optional<JsonNode> journaled(DataStep step) {
        return run.journal.progress().dataStep(number, step);
    }

    /** For an entry that can give the PVC another volume, as are the next two. */
    PlannedData.Replacement replacement() {
        return entry.replacement().orElseThrow();
    }

    PvcSwap swap() {
        return new PvcSwap(run.objects, entry);
    }

    VolumeFiller.Claim claim() {
        ObjectNode desired = swap().manifest();
        VolumeBodies.removeVolume(desired);
        return new VolumeFiller.Claim(
                numbered, KubeObject.of((ObjectNode) replacement().pvc()), KubeObject.of(desired), _ -> {
                    throw new IllegalStateException("a reserved volume needs no PVC");
                });
    }
}
