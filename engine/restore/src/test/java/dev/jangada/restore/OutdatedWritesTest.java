package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import dev.jangada.restore.data.OutdatedWrites;
import dev.jangada.restore.plan.OverwritePlanner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When a resume needs a new confirmation. The test writes the marks and the journal of the restores itself, and no files. */
@Tag("release")
@Tag("restore")
class OutdatedWritesTest extends SharedTarget {

    private static final String PVC = "/api/v1/namespaces/outdated/persistentvolumeclaims/data";

    private void mark(String restore) {
        api.patch(PVC, Made.yaml("{metadata: {annotations: {jangada.dev/incomplete-data: %s}}}", restore));
    }

    @Test
    void onlyItsOwnMarkKeepsTheConfirmationValid() {
        post(Made.namespace("outdated"));
        ObjectNode volume = Made.volume("outdated", "Retain", "example.com", "outdated", "data");
        volume.withObject("/spec/claimRef").remove("uid");
        post(volume);
        ObjectNode claim = Made.claim("outdated", "data", "outdated");
        claim.withObject("/metadata").remove("annotations");
        post(claim);
        Wait.until(
                Duration.ofMinutes(1),
                () -> api.get(PVC).at("/status/phase").asText().equals("Bound"),
                () -> new LabException("not bound"));
        var pvc = new ObjectKey(RestoredKinds.PVC, "outdated", "data");
        var files = new FakeVolumes();
        var overwrite =
                new OverwritePlanner.Overwrite(pvc, pvc, PlannedData.of(PlannedData.Use.OVERWRITE, files.find(pvc)));
        RestoreFolder folder = restoring.restores().create();
        try (LiveSource live = Restoring.open(cluster);
                JournalWriter journal =
                        JournalWriter.begin(folder.journal(), Optional::empty, new RestoreListener() {}, () -> {})) {
            Plan plan = new OverwritePlanner(live, restoring.restores().key())
                    .plan(folder, "backup:test", List.of(overwrite), List.of(), files);
            assertThat(OutdatedWrites.of(plan, folder, live)).isEqualTo(new OutdatedWrites(List.of(), List.of(pvc)));

            journal.writeDataStep(0, DataStep.WRITING, TextNode.valueOf("outdated"));
            mark(folder.id());
            assertThat(OutdatedWrites.of(plan, folder, live)).isEqualTo(new OutdatedWrites(List.of(), List.of()));

            for (String other : List.of("another", "null")) {
                mark(other);
                assertThat(OutdatedWrites.of(plan, folder, live).takenOver()).containsExactly(pvc);
            }

            assertThat(OutdatedWrites.allReplaced(plan, live)).isEmpty();
            var _ = cluster.kubectl("delete", "pvc", "data", "--namespace=outdated");
            post(claim);
            assertThat(OutdatedWrites.allReplaced(plan, live)).containsExactly(pvc);
        }
    }
}
