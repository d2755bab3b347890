package dev.jangada.server.pages.restore;

import dev.jangada.kube.model.BuiltinKinds;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.restore.Action;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlanWriter;
import dev.jangada.restore.PlannedChange;
import dev.jangada.restore.RestoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A plan about ConfigMaps, as a restore would write it. */
public final class SamplePlan {

    private SamplePlan() {}

    /**
     * Writes a plan.
     *
     * @param number how many ConfigMaps it has that differ
     */
    public static Plan write(Path file, Action action, int number) throws IOException {
        ResourceKind kind = BuiltinKinds.current().stream()
                .filter(each -> each.kind().equals("ConfigMap"))
                .findFirst()
                .orElseThrow();
        try (var writer = new PlanWriter(file)) {
            PlanWriter.Block block = writer.block();
            for (int i = 0; i < number; i++) {
                var key = new ObjectKey(kind.groupKind(), "shop", "settings-" + i);
                block.add(PlanEntry.builder(action, kind, key, key)
                        .changes(List.of(new PlannedChange("data.a", Optional.empty(), Optional.of("1"), List.of())))
                        .build());
            }
            return writer.finish(new PlanHeader(
                    Instant.EPOCH,
                    "dump:x",
                    Optional.empty(),
                    Optional.empty(),
                    new PlanHeader.ClusterIdentity("", "", ""),
                    RestoreOptions.DEFAULT,
                    number,
                    writer.counts(),
                    Map.of(),
                    Set.of(),
                    Set.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    Optional.empty()));
        }
    }
}
