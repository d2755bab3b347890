package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.Shell;
import dev.jangada.cli.TestObjects;
import dev.jangada.cli.WorkloadFixtures;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.volume.FakeProvisioner;
import dev.jangada.lab.workload.Workload;
import dev.jangada.lab.workload.WorkloadLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The guide's second way to recover, whole: a cluster comes back in a new one, whose machines
 * have joined and that is empty otherwise. Both have a controller-manager, so what would be bound wrongly, collected as
 * garbage or run again would be seen.
 */
@Tag("release")
@Tag("restore")
@Standalone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
class WholeClusterRestoreTest {

    private static final int OBJECTS = 5_000;
    /** Enough of every kind, where it is the way that is tried and not the size. */
    private static final int FEWER = 800;

    private static final long SEED = 4;
    private static final String STALE = "00000000-0000-4000-8000-000000000000";
    private static final Duration VOLUMES_ARE_RELEASED = Duration.ofMinutes(1);

    @TempDir
    private static Path folder;

    private ControlPlane source;
    private Path dump;

    @SuppressWarnings("NullAway.Init") // the method below fills the fields in
    WholeClusterRestoreTest() {}

    @BeforeAll
    void dumpTheSource() {
        source = ControlPlane.start();
        dump = folder.resolve("dump");
        fill(source, FEWER, dump);
    }

    private static void fill(ControlPlane cluster, int objects, Path dump) {
        WorkloadLoader.load(cluster, new Workload(SEED, objects), 8);
        WorkloadFixtures.in(cluster);
        CliResult ran = CliResult.jangada(cluster.kubeconfig(), "dump", dump.toString(), "--all-kinds");
        assertThat(ran.code()).as(ran.err()).isZero();
    }

    @AfterAll
    void stop() {
        source.close();
    }

    @Test
    @Tag("nightly")
    void aDumpComesBack() {
        try (ControlPlane large = ControlPlane.start()) {
            Path all = folder.resolve("all");
            fill(large, OBJECTS, all);
            try (ControlPlane target = emptyTarget(large);
                    FakeProvisioner disk = FakeProvisioner.start(target, WorkloadFixtures.DRIVER)) {
                Map<String, String> policies = RestoredClusterAssertions.policies(large);
                CliResult ran = jangada("restore", "--from", "dump:" + all, "--yes", "--force", kubeconfig(target));
                assertThat(ran.code()).as("%s\n%s", ran.out(), ran.err()).isZero();
                RestoredClusterAssertions.setPoliciesBack(target, policies);
                isWhole(large, target, disk, "dump:" + all, "live", kubeconfig(target));
            }
        }
    }

    @Test
    void aRunningClusterMovesToAnother() throws IOException {
        try (ControlPlane target = emptyTarget(source);
                FakeProvisioner disk = FakeProvisioner.start(target, WorkloadFixtures.DRIVER)) {
            String both = kubeconfig(TwoClusterKubeconfig.write(folder.resolve("both"), source, target));
            Map<String, String> policies = RestoredClusterAssertions.policies(source);
            CliResult ran =
                    jangada("restore", "--from", "live:source", "--to", "live:target", "--yes", "--force", both);
            assertThat(ran.code()).as("%s\n%s", ran.out(), ran.err()).isZero();
            assertThat(RestoredClusterAssertions.policies(source)).isNotEqualTo(policies);
            RestoredClusterAssertions.setPolicies(source, policies);
            RestoredClusterAssertions.setPoliciesBack(target, policies);
            isWhole(source, target, disk, "live:source", "live:target", both);
        }
    }

    /** What must be true after a restore, and still after the garbage collector has come by. */
    private static void isWhole(
            ControlPlane from,
            ControlPlane target,
            FakeProvisioner disk,
            String before,
            String after,
            String kubeconfig) {
        nothingDiffers(before, after, kubeconfig);
        var restored = new RestoredClusterAssertions(from, target);
        restored.everyClaimIsBoundToItsVolume();
        restored.volumesHaveTheirPolicies();
        restored.ownersAreAlive();
        restored.collectGarbage();
        restored.nothingRanTwice();
        nothingDiffers(before, after, kubeconfig);
        assertThat(disk.lost()).as("volumes whose data would be gone").isEmpty();
        assertThat(disk.made()).as("new volumes in the place of old ones").isEmpty();
    }

    private static void nothingDiffers(String before, String after, String... options) {
        CliResult diff = jangada(Stream.concat(Stream.of("diff", before, after), Stream.of(options))
                .toArray(String[]::new));
        assertThat(diff.out()).contains("No differences");
        assertThat(diff.code()).isZero();
    }

    /**
     * With kubectl alone, from files that hold the old claims' uids, as those of the guide's script do; then the volumes
     * are pointed to the new ones.
     */
    @Test
    void theFilesAreAppliedWithKubectlAndTheVolumesBoundAgain() throws IOException {
        Path files = folder.resolve("files");
        CliResult ran = jangada("dump", files.toString(), "--all-kinds", "--from", "dump:" + dump, "-v");
        assertThat(ran.code()).as(ran.err()).isZero();
        List<String> commands = ran.out()
                .lines()
                .filter(line -> line.startsWith("  "))
                .map(String::strip)
                .toList();
        assertThat(commands).hasSize(4);
        int stale = makeClaimsStale(files);
        assertThat(stale).isGreaterThan(10);
        try (ControlPlane target = emptyTarget(source)) {
            Path tools = Files.createDirectory(folder.resolve("shell"));
            Shell shell = Shell.in(tools, tools, target.kubeconfig());
            for (String command : commands) {
                Shell.Ended ended = shell.run(command);
                assertThat(ended.exit()).as("%s\n%s", command, ended.output()).isZero();
            }
            Wait.until(
                    VOLUMES_ARE_RELEASED,
                    () -> released(target) == stale,
                    () -> new LabException(released(target) + " volumes are released, not " + stale));

            CliResult plan = jangada("volumes", "rebind", "--dry-run", kubeconfig(target));
            assertThat(plan.code()).as(plan.err()).isZero();
            assertThat(plan.out()).contains(stale + " changed");
            assertThat(released(target)).isEqualTo(stale);

            CliResult rebound = jangada("volumes", "rebind", "--yes", kubeconfig(target));
            assertThat(rebound.code())
                    .as("%s\n%s", rebound.out(), rebound.err())
                    .isZero();
            var restored = new RestoredClusterAssertions(source, target);
            restored.everyClaimIsBoundToItsVolume();
            restored.volumesHaveTheirPolicies();
            restored.nothingRanTwice();
            // The API services of custom kinds are the server's: it has made them again, with its own priorities.
            nothingDiffers("dump:" + dump, "live", kubeconfig(target), "--exclude-kinds=apiservices");
            assertThat(jangada("volumes", "rebind", kubeconfig(target)).out()).contains("Nothing to do.");
        }
    }

    /** Of volumes that would be deleted at the first sight of a stale uid nobody would keep it. */
    private static int makeClaimsStale(Path dump) throws IOException {
        Path file = dump.resolve("cluster-dump.json");
        Path changed = dump.resolve("changed");
        int stale = 0;
        try (var documents = Json.mapper().readerFor(ObjectNode.class).<ObjectNode>readValues(file.toFile());
                JsonGenerator out = Json.mapper().createGenerator(Files.newOutputStream(changed))) {
            while (documents.hasNext()) {
                ObjectNode object = documents.next();
                if (object.path("kind").asText().equals("PersistentVolume")
                        && object.at("/spec/persistentVolumeReclaimPolicy")
                                .asText()
                                .equals("Retain")
                        && object.at("/spec/claimRef") instanceof ObjectNode claim) {
                    claim.put("uid", STALE);
                    stale++;
                }
                out.writeTree(object);
            }
        }
        Files.move(changed, file, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        return stale;
    }

    private static long released(ControlPlane cluster) {
        return cluster.api()
                .get("/api/v1/persistentvolumes")
                .path("items")
                .valueStream()
                .filter(volume -> volume.at("/status/phase").asText().equals("Released"))
                .count();
    }

    /** A new cluster: the machines of the old one have joined it, and nobody has labelled them yet. */
    private static ControlPlane emptyTarget(ControlPlane source) {
        ControlPlane target = ControlPlane.start();
        for (JsonNode node : source.api().get("/api/v1/nodes").path("items")) {
            target.api()
                    .post(
                            "/api/v1/nodes",
                            TestObjects.object("Node", node.at("/metadata/name").asText()));
        }
        return target;
    }

    private static String kubeconfig(ControlPlane cluster) {
        return kubeconfig(cluster.kubeconfig());
    }

    private static String kubeconfig(Path file) {
        return "--kubeconfig=" + file;
    }

    private static CliResult jangada(String... arguments) {
        return CliResult.withEnvironment(
                Map.of("XDG_STATE_HOME", folder.resolve("state").toString()),
                false,
                Stream.concat(Stream.of(arguments), Stream.of("--lang=en")).toArray(String[]::new));
    }
}
