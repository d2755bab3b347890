package dev.jangada.operations.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.backup.format.Backup;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("installation")
class NodeDataTest {
    private final StoredNights stored;

    NodeDataTest(@TempDir Path directory) {
        this.stored = new StoredNights(directory, "");
    }

    @AfterEach
    void close() {
        stored.close();
    }

    private static String volume(String claim, String source, String key, String node) {
        String affinity = key.isEmpty() ? "" : """
                ,"nodeAffinity":{"required":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"%s","operator":"In","values":["%s"]}]}]}}""".formatted(key, node);
        return """
                {"spec":{"claimRef":{"namespace":"shop","name":"%s"},"%s":{"path":"/data"}%s},"status":{"phase":"Bound"}}""".formatted(claim, source, affinity);
    }

    private static NodeData onNode1(boolean isDestroyed, String... claims) {
        return new NodeData(
                new TreeSet<>(Stream.of(claims)
                        .map(name -> new VolumeName("shop", name))
                        .toList()),
                Optional.empty(),
                isDestroyed);
    }

    private VolumeRun run(Backup backup) {
        VolumeRuns runs = new VolumeStore(stored.repository()).runs();
        return runs.read(runs.of(backup).orElseThrow());
    }

    @Test
    void findsTheClaimsWhoseDataIsOnANode() throws IOException {
        String items = String.join(
                ",",
                volume("local", "local", "kubernetes.io/hostname", "node1"),
                volume("elsewhere", "hostPath", "kubernetes.io/hostname", "node2"),
                volume("anywhere", "hostPath", "", ""),
                volume("lvm", "csi", "topology.topolvm.io/node", "node1"),
                volume("zonal", "csi", "topology.kubernetes.io/zone", "a"),
                volume("share", "nfs", "", ""));

        NodeData data = NodeData.of(new ObjectMapper().readTree("{\"items\":[" + items + "]}"), List.of("node1"), true);

        assertThat(data.claims()).extracting(VolumeName::name).containsExactly("anywhere", "local", "lvm");
        assertThat(data.withoutBackup())
                .singleElement()
                .satisfies(warning -> assertThat(warning).hasMessageContaining("shop/anywhere, shop/local, shop/lvm"));
    }

    @Test
    void aRemovalIsRefusedOnlyIfItDestroysWhatTheBackupLacks() {
        VolumeRun run = run(stored.backUpWith(0, "db", "!wiki"));

        assertThatThrownBy(() -> onNode1(true, "db", "wiki", "excluded").require(run, "plan"))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.exitCode()).isEqualTo(ExitCode.REFUSED))
                .hasMessageContaining(": shop/excluded, shop/wiki.")
                .hasMessageContaining("--without-backup");
        assertThat(onNode1(true, "db").require(run, "plan"))
                .extracting(Problem::code)
                .containsExactly("volumes-not-in-backup");
        assertThat(onNode1(false, "db", "wiki").require(run, "plan"))
                .extracting(Problem::code)
                .containsExactly("node-data-not-backed-up");
        var unknown = new NodeData(
                new TreeSet<>(), Optional.of(new Problem(ExitCode.FAILED, ChangeMessage.VOLUMES_NOT_JSON)), true);
        assertThatThrownBy(() -> unknown.require(run, "plan")).hasMessageContaining("shop/wiki");
    }

    @Test
    void withoutVolumeBackupsNoDataIsDestroyed() {
        onNode1(false, "db").requireNoneDestroyed();
        onNode1(true).requireNoneDestroyed();
        assertThatThrownBy(onNode1(true, "db")::requireNoneDestroyed)
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.exitCode()).isEqualTo(ExitCode.REFUSED))
                .hasMessageContainingAll("shop/db", "--without-backup");
    }

    @Test
    void anEarlierBackupCountsOnlyWithAllOfItsVolumes() {
        Backup whole = stored.backUpWith(0, "db", "wiki");
        assertThat(FreshBackup.intactVolumes(stored.repository(), stored.backUp(1)))
                .isEmpty();
        assertThat(FreshBackup.intactVolumes(stored.repository(), stored.backUpWith(2, "db", "!wiki")))
                .isEmpty();
        VolumeRun run = FreshBackup.intactVolumes(stored.repository(), whole).orElseThrow();
        assertThat(onNode1(true, "db").isUpToDate(run)).isTrue();
        assertThat(onNode1(true, "db").require(run, "plan")).isEmpty();
        assertThat(onNode1(true, "db", "newer").isUpToDate(run)).isFalse();

        stored.lose("db@0");
        assertThat(FreshBackup.intactVolumes(stored.repository(), whole)).isEmpty();
    }
}
