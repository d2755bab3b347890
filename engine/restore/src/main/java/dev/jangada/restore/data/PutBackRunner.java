package dev.jangada.restore.data;

import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.DataStep;
import dev.jangada.restore.Plan.Numbered;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.VolumeAccess;
import java.util.List;
import java.util.Optional;

/** Adds files to the volume of a PVC, or takes them back, while its Pods run, and journals the result. Can be repeated. */
public final class PutBackRunner {

    private final DataRun run;
    private final int number;
    private final PlannedData data;
    private final VolumeOverwriter volume;
    private final OwnHelper helper;

    public PutBackRunner(DataRun run, PlanHeader header, Numbered numbered) {
        this.run = run;
        this.number = numbered.number();
        this.data = numbered.entry().data().orElseThrow();
        this.volume = new VolumeOverwriter(run, header, numbered, List.of());
        this.helper = new OwnHelper(run, volume.key());
    }

    public void run() {
        try {
            KubeObject pvc = volume.pvc();
            if (!volume.isComplete()) {
                throw new DataFailure(RestoreMessage.DATA_INCOMPLETE, DataMarks.incompleteSince(pvc));
            }
            try {
                VolumeUsers users = volume.locate();
                KubeObject pod = users.runningPod().orElseGet(() -> mount(pvc, users.node()));
                run.leases.require(pvc.namespace());
                // The commands on the node keep the volume mounted, so the Pod may end meanwhile.
                run.open(pod, pvc, this::change);
            } finally {
                Interruption.postponedFor(helper::remove);
            }
            if (data.use() == PlannedData.Use.PUT_BACK) {
                volume.recordWritten();
            }
            run.journal.writeResult(volume.result(Optional.empty()));
        } catch (DataFailure failure) {
            run.journal.writeResult(volume.result(Optional.of(failure.reason())));
        }
    }

    /** A Pod that waits for the missing file may have the disk on its node already. */
    private KubeObject mount(KubeObject pvc, String node) {
        ObjectKey key = helper.start(
                pvc, node.isEmpty() ? volume.placement() : volume.placement().on(node));
        return helper.awaitRunning(run.timeout).orElseThrow(() -> run.notRunning(key, List.of(pvc.name())));
    }

    private void change(VolumeAccess.OpenVolume files) {
        if (data.use() == PlannedData.Use.TAKE_BACK) {
            files.takeBack(data);
            return;
        }
        // A resumed run keeps the first list, which also has what is written already.
        if (data.savesCurrent() && saved().isEmpty()) {
            run.journal.writeDataStep(
                    number, DataStep.SAVED, files.saveMissing(data).toJson());
        }
        files.putBack(
                saved().map(list -> data.ofSaved(PlannedData.Use.PUT_BACK, list))
                        .orElse(data),
                run.listener::onDataWritten);
    }

    private Optional<StoredData> saved() {
        return run.journal.progress().dataStep(number, DataStep.SAVED).map(StoredData::of);
    }
}
