package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.dist.ReplicatedStores.Store;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Ticks;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications of several Pods on two nodes, backed up under writes. {@code -Djangada.rounds} repeats their loss more often. */
@Tag("nightly")
@Tag("databases")
@Standalone
@Tag("root")
@Timeout(3600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CommonInstantTest {

    private static final int ROUNDS = Integer.getInteger("jangada.rounds", 3);
    private static final String ALONE = "pauseTogether: false, maxPause: 15s, ";
    private static final String TOGETHER = "maxPause: 15s, ";

    private final VolumeLab lab = VolumeLab.start(1);

    @BeforeAll
    void install() throws IOException {
        lab.installDatabases();
        lab.importImage(PackageHost.find(".oci.tar"));
        for (String name : List.of("idle", "woken")) {
            new ReplicatedStores(lab, "quiet")
                    .createPod(
                            name,
                            "",
                            "node1",
                            "local-path",
                            ReplicatedStores.shell(VolumeLab.SHELL_IMAGE, "date >/data/file; exec sleep 1d"));
        }
    }

    @AfterEach
    void freeThePorts() {
        lab.kubectl(
                "delete",
                "statefulsets",
                "--field-selector=metadata.namespace!=quiet",
                "--all-namespaces",
                "--cascade=foreground");
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    @Test
    void everySetFormsAgain(@TempDir Path folder) throws IOException {
        ReplicatedStores.createClients(lab);
        var stores = new ReplicatedStores(lab, "sets");
        List<Store> all = List.of(Store.values());
        all.forEach(store -> stores.create(store, "local-path"));
        JobsWorkstation user = JobsWorkstation.withDirectory(lab, "sets", folder);
        user.use("ssh", TOGETHER);

        loseAndRestore(stores, all, user, ROUNDS);
    }

    @Test
    void aSnapshotAndFilesThroughJobsShareAnInstant(@TempDir Path folder) throws IOException {
        lab.installCsi();
        var stores = new ReplicatedStores(lab, "mixed");
        stores.create(Store.SHOP, "fake-csi");
        JobsWorkstation user = JobsWorkstation.withDirectory(lab, "mixed", folder);
        user.useJobs(TOGETHER, "");
        Path settings = folder.resolve("jangada.yaml");
        Files.writeString(settings, Files.readString(settings).replace("parallel: 1", "parallel: 2"));

        loseAndRestore(stores, List.of(Store.SHOP), user, 1);

        assertThat(user.succeeds("volumes", "list", "--output=json"))
                .containsIgnoringWhitespaces("\"method\": \"snapshot\"");
    }

    private void loseAndRestore(ReplicatedStores stores, List<Store> some, JobsWorkstation user, int rounds)
            throws IOException {
        var entries = new EnumMap<Store, Long>(Store.class);
        some.forEach(store -> entries.put(store, stores.awaitAgreement(store)));
        for (int round = 0; round < rounds; round++) {
            Supplier<List<String>> state = () -> Stream.concat(
                            some.stream().map(store -> stores.await(store, "term")),
                            Stream.of(lab.kubectl(
                                    "get",
                                    "pods",
                                    "-n",
                                    stores.namespace(),
                                    "--selector=app",
                                    "--output=jsonpath={..containerID}")))
                    .toList();
            some.forEach(stores::startWrites);
            List<String> before = state.get();

            JsonNode stored = user.storedVolumes();

            assertThat(stored.findValuesAsText("instant")).hasSameSizeAs(stored);
            assertThat(Set.copyOf(stored.findValuesAsText("instant"))).hasSameSizeAs(some);
            assertThat(state.get()).as("leaders and containers").isEqualTo(before);
            some.forEach(stores::stopWrites);
            lab.deleteNamespace(stores.namespace());
            assertThat(user.restore())
                    .doesNotContain("standby", "different times", "Files may be older", "lacks its earlier files");
            entries.replaceAll((store, earlier) -> assertThat(stores.awaitAgreement(store))
                    .isGreaterThan(earlier + 1)
                    .actual());
            assertThat(stores.files()).containsAll(stores.rows(0));
            System.out.printf("round %d: %s, pauses %s%n", round + 1, entries, stored.findValuesAsText("pauseSeconds"));
        }
    }

    @Test
    void separatePausesFitOnlyInTheSafeOrder(@TempDir Path folder) throws IOException {
        var stores = new ReplicatedStores(lab, "apart");
        stores.create(Store.SHOP, "local-path");
        var _ = stores.awaitAgreement(Store.SHOP);
        stores.startWrites(Store.SHOP);
        JobsWorkstation user = JobsWorkstation.withDirectory(lab, "apart", folder);
        user.use("ssh", ALONE);

        assertThat(user.storedVolumes().findValues("instant")).isEmpty();
        assertThat(user.run("status", "--timeout=120s").stdout())
                .containsIgnoringWhitespaces("not from one instant", "jangada setup --protect-databases");
        lab.deleteNamespace("apart");
        assertThat(user.restore()).contains("A standby is older").doesNotContain("may be newer", "Files may be older");
        var _ = stores.awaitAgreement(Store.SHOP);
        assertThat(stores.files()).containsAll(stores.rows(0));

        user.succeeds("setup", "--protect-databases", "--yes");
        stores.startWrites(Store.SHOP);
        assertThat(user.succeeds("backup", "create")).contains("paused together");
        assertThat(user.run("status", "--timeout=120s").stdout())
                .contains("cais")
                .doesNotContain("instant");

        // The control: first the uploads, then the primary, and last a standby.
        for (String excluded :
                List.of("apart/data-web-0", "apart/data-web-0, apart/data-shop0-0, apart/data-shop2-0")) {
            user.use("ssh", ALONE + "excludeClaims: [" + excluded + "], ");
            user.succeeds("backup", "create");
        }
        lab.deleteNamespace("apart");
        CommandResult heldBack = user.run("restore", "--from=backup:latest", "-n", "apart", "--yes");
        assertThat(heldBack.exit()).isEqualTo(3);
        assertThat(heldBack.stderr() + heldBack.stdout())
                .containsIgnoringWhitespaces(
                        "newer than its primary in this backup: apart/data-shop1-0.", "Files may be older");
        assertThat(lab.kubectl("get", "statefulset/shop1", "-n", "apart", "--output=jsonpath={.spec.replicas}"))
                .isEqualTo("0");
        user.succeeds("restore", "start", user.newestRestore(), "--yes", "--force");
        lab.awaitReady("apart", "web-0");
        Wait.until(
                Duration.ofMinutes(2),
                () -> stores.rows(1).size() > stores.rows(0).size(),
                () -> new LabException("the standby is not ahead"));
        assertThat(stores.rows(0)).hasSizeGreaterThan(stores.files().size());

        lab.kubectl("delete", "pvc/data-shop1-0", "pod/shop1-0", "-n", "apart");
        assertThat(stores.awaitAgreement(Store.SHOP)).isPositive();
    }

    /** The harm comes when node1 has frozen its Pod, and node2 is about to. */
    @ParameterizedTest
    @ValueSource(strings = {"killed", "silent"})
    void noInstantIsClaimedAndAllPodsRunAgain(String harm, @TempDir Path folder)
            throws IOException, InterruptedException {
        JobsWorkstation user = startTicking(harm, folder, "node1", "node2");
        user.use("ssh", TOGETHER.replace("15s", "9s"));
        SystemdHost first = lab.cluster().host("node1");
        SystemdHost second = lab.cluster().host("node2");
        wrap(second, "setsid", "while [ \"$4\" = guard ] && [ -e $0 ]; do sleep 0.1; done");

        Process backup = user.start("backup", "create", "--output=json");
        try {
            awaitFrozen(first, true);
            if (harm.equals("killed")) {
                backup.destroyForcibly().waitFor();
                var _ = second.shell(
                        "rm /usr/local/bin/setsid; timeout 60 sh -c 'while pgrep -f \"[ ]guard [0-9]\"; do sleep 0.3; done'");
            } else {
                var _ = second.shell("pkill -STOP -f '[s]shd.*notty'; rm /usr/local/bin/setsid");
                awaitFrozen(second, true);
            }
            for (SystemdHost node : List.of(first, second)) {
                awaitFrozen(node, false);
                lab.exec(
                        harm,
                        node.name() + "-0",
                        "size=$(wc -c </data/ticks); sleep 2; [ $(wc -c </data/ticks) -gt $size ]");
                System.out.printf(
                        "%s: %s stopped for %s of 9 s%n",
                        harm, node.name(), Ticks.longestStop(node, VolumeLab.LOCAL_PATH + "/*_" + harm + "_*/ticks"));
            }
        } finally {
            var _ = second.shell("pkill -CONT sshd; rm -f /usr/local/bin/setsid");
            backup.waitFor();
        }

        if (harm.equals("silent")) {
            assertThat(user.output()).contains("\"paused\"", "\"live\"", "no-common-instant");
        }
        assertThat(user.succeeds("volumes", "list", "--output=json")).doesNotContain("\"instant\"");
        assertThat(user.storedVolumes().findValues("instant")).hasSize(2);
    }

    @Test
    void aSharedVolumeIsPausedWithAllItsWriters(@TempDir Path folder) throws IOException {
        JobsWorkstation user = startTicking("shared", folder, "node2");
        lab.apply("shared", """
                apiVersion: v1
                kind: Pod
                metadata: {name: second}
                spec:
                  containers: [{name: main, %s, volumeMounts: [{name: data, mountPath: /data}]}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: data-node2-0}}]
                """.formatted(
                        ReplicatedStores.shell(VolumeLab.SHELL_IMAGE, "trap exit TERM; " + Ticks.loop("/data/more"))));
        lab.awaitReady("shared", "second");

        user.use("ssh", ALONE);
        assertThat(user.storedVolumes().findValuesAsText("consistency")).containsExactly("live");
        user.use("ssh", TOGETHER);
        assertThat(user.storedVolumes().findValuesAsText("consistency")).containsExactly("paused");
        lab.kubectl("delete", "pod", "second", "-n", "shared");
    }

    /** Last, because files settle after ten minutes. */
    @Test
    @Order(Integer.MAX_VALUE)
    void idlePodsAreNotPausedAndOthersDoNotShareARefusal(@TempDir Path folder) throws IOException {
        Wait.until(
                Duration.ofMinutes(12),
                () -> lab.cluster()
                        .host("node1")
                        .shell("find " + VolumeLab.LOCAL_PATH + "/*_quiet_* -cmin -10.1")
                        .isBlank(),
                () -> new LabException("the files do not settle"));
        new ReplicatedStores(lab, "quiet")
                .createPod(
                        "other",
                        "",
                        "node1",
                        "local-path",
                        ReplicatedStores.shell(VolumeLab.SHELL_IMAGE, Ticks.loop("/data/ticks")));
        JobsWorkstation user = startTicking("quiet", folder, "node1", "node2");
        lab.awaitReady("quiet", "other-0");
        user.use("ssh", TOGETHER);
        wrap(
                lab.cluster().host("node1"),
                "setsid",
                "[ \"$4\" != guard ] || rm -f " + VolumeLab.LOCAL_PATH + "/*woken*/file");
        wrap(lab.cluster().host("node2"), "flock", "[ \"$2\" != 7 ] || exit 1");

        JsonNode stored = user.storedVolumes();

        assertThat(stored)
                .map(volume -> Stream.of("name", "consistency", "files")
                                .map(field -> volume.path(field).asText())
                                .collect(Collectors.joining(" "))
                        + (volume.has("instant") ? " together" : ""))
                .containsExactly(
                        "data-idle-0 unchanged 1",
                        "data-node1-0 paused 1 together",
                        "data-node2-0 live 1",
                        "data-other-0 paused 1 together",
                        "data-woken-0 unchanged 0");
        assertThat(stored.toString()).contains("PVC data-node2-0 was copied separately");
    }

    /** Runs a script before each start of a program. */
    private static void wrap(SystemdHost node, String program, String script) {
        node.write("/usr/local/bin/" + program, "#!/bin/sh\n%s\nexec /usr/bin/%s \"$@\"\n".formatted(script, program));
        var _ = node.shell("chmod +x /usr/local/bin/" + program);
    }

    private JobsWorkstation startTicking(String namespace, Path folder, String... nodes) throws IOException {
        for (String node : nodes) {
            new ReplicatedStores(lab, namespace)
                    .createPod(
                            node,
                            "",
                            node,
                            "local-path",
                            ReplicatedStores.shell(VolumeLab.SHELL_IMAGE, Ticks.loop("/data/ticks")));
        }
        Stream.of(nodes).forEach(node -> lab.awaitReady(namespace, node + "-0"));
        return JobsWorkstation.withDirectory(lab, namespace, folder);
    }

    private static void awaitFrozen(SystemdHost node, boolean isFrozen) {
        var _ = node.shell(
                "timeout 300 sh -c '%s grep -rqsxE \"FROZEN|1\" --include=freezer.state --include=cgroup.freeze /sys/fs/cgroup; do sleep 0.3; done'"
                        .formatted(isFrozen ? "until" : "while"));
    }
}
