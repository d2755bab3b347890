package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.BuiltinKinds;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What changes in a plan when a user takes entries out. */
@Tag("gate")
@Tag("restore")
class ReducedPlanTest {
    private static final ObjectKey PVC = new ObjectKey(RestoredKinds.PVC, "shop", "data");

    private static PlanEntry.Builder deletion(String kindName, String namespace, String name) {
        ResourceKind kind = BuiltinKinds.current().stream()
                .filter(each -> each.kind().equals(kindName))
                .findFirst()
                .orElseThrow();
        var key = new ObjectKey(kind.groupKind(), namespace, name);
        return PlanEntry.builder(Action.DELETE, kind, key, key);
    }

    @Test
    void keptObjectsKeepTheirNamespaceAndChangeTheNumberToConfirm(@TempDir Path state) throws IOException {
        var restores = new Restores(state);
        Plan plan;
        try (var writer = new PlanWriter(restores.create().plan())) {
            PlanWriter.Block block = writer.block();
            block.add(deletion("Namespace", "", "shop").build());
            block.add(deletion("PersistentVolumeClaim", "shop", "data").build());
            block.add(deletion("StatefulSet", "shop", "db")
                    .consequences(List.of(new Consequence(ConsequenceType.PVC_DELETED_WITH_OWNER, PVC, "pv")))
                    .build());
            plan = writer.finish(PlanHeader.builder(
                            new FakeSource("dump:x"),
                            new PlanHeader.ClusterIdentity("", "", ""),
                            RestoreOptions.DEFAULT)
                    .counts(writer.counts())
                    .build());
        }
        assertThat(ConsequenceSummary.of(plan, 1).deletionsToConfirm())
                .as("the PVC counts once")
                .isEqualTo(3);

        Plan withoutPvc = ReducedPlan.write(plan, Set.of(1), restores.create());
        assertThat(Restoring.entries(withoutPvc))
                .extracting(PlanEntry::action)
                .containsExactly(Action.SKIP, Action.SKIP, Action.DELETE);
        assertThat(ConsequenceSummary.of(withoutPvc, 1).indirectDeletions())
                .as("its owner still takes it along")
                .isEqualTo(1);

        assertThat(ConsequenceSummary.of(ReducedPlan.write(plan, Set.of(1, 2), restores.create()), 1)
                        .deletionsToConfirm())
                .isZero();
    }
}
