package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.order.Wave;
import dev.jangada.restore.RestoreSteps.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The progress of a restore is read from its files alone, while another process writes them. */
@Tag("gate")
@Tag("restore")
class RestoreStepsTest {

    private static final ResourceKind MAP = kind("", "ConfigMap");
    private static final ResourceKind DEPLOYMENT = kind("apps", "Deployment");
    private static final ResourceKind CONVERTED = kind("shop.example.com", "Order");

    @TempDir
    Path path;

    private RestoreFolder folder;

    private static ResourceKind kind(String group, String name) {
        return new ResourceKind(
                group, "v1", name, name.toLowerCase(Locale.ROOT) + "s", "", List.of(), List.of(), true, List.of());
    }

    private static PlanEntry entry(Action action, ResourceKind kind, String name) {
        var key = new ObjectKey(kind.groupKind(), "shop", name);
        return PlanEntry.builder(action, kind, key, key).build();
    }

    @BeforeEach
    void plan() throws IOException {
        folder = new RestoreFolder(path);
        try (var writer = new PlanWriter(folder.plan())) {
            PlanWriter.Block block = writer.block();
            block.add(entry(Action.CREATE, MAP, "gone"));
            block.add(entry(Action.SAME, MAP, "same"));
            block.add(entry(Action.DELETE, MAP, "new"));
            block.add(entry(Action.CHANGE, MAP, "changed"));
            block.add(entry(Action.CREATE, DEPLOYMENT, "web"));
            block.add(entry(Action.CREATE, CONVERTED, "1"));
            var _ = writer.finish(new PlanHeader(
                    Instant.EPOCH,
                    "dump:x",
                    Optional.empty(),
                    Optional.empty(),
                    new PlanHeader.ClusterIdentity("", "", ""),
                    RestoreOptions.DEFAULT,
                    6,
                    writer.counts(),
                    Map.of(),
                    Set.of(),
                    Set.of(new GroupKind("shop.example.com", "Order")),
                    List.of(),
                    List.of(),
                    List.of(),
                    Optional.empty()));
        }
    }

    private void journal(String text) throws IOException {
        Files.writeString(folder.journal(), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private static Step wave(Wave wave, int all, int done, int failed) {
        return new Step(Optional.of(wave), all, done, failed);
    }

    @Test
    void eachLookHasWhatWasWrittenSinceTheLast() throws IOException {
        var restore = new RestoreSteps(folder);
        assertThat(restore.look())
                .containsExactly(
                        wave(Wave.ACCESS, 2, 0, 0),
                        wave(Wave.WORKLOADS, 1, 0, 0),
                        wave(Wave.LATE, 1, 0, 0),
                        new Step(Optional.empty(), 1, 0, 0));
        assertThat(restore.began()).isEmpty();

        journal("""
            {"began":"2026-12-18T17:35:12Z"}
            {"entry":0,"outcome":"created"}
            {"entry":3,"outcome":"failed"}
            {"entry":4,"outc\
            """);
        assertThat(restore.look()).startsWith(wave(Wave.ACCESS, 2, 1, 1), wave(Wave.WORKLOADS, 1, 0, 0));
        assertThat(restore.began()).hasValue(Instant.parse("2026-12-18T17:35:12Z"));

        journal("""
            ome":"same"}
            {"entry":3,"outcome":"changed"}
            {"entry":2,"outcome":"deleted"}
            """);
        assertThat(restore.look())
                .containsExactly(
                        wave(Wave.ACCESS, 2, 2, 0),
                        wave(Wave.WORKLOADS, 1, 1, 0),
                        wave(Wave.LATE, 1, 0, 0),
                        new Step(Optional.empty(), 1, 1, 0));
        assertThat(new RestoreSteps(folder).look()).isEqualTo(restore.look());
    }
}
