package dev.jangada.dist;

import static dev.jangada.dist.ScheduledBackups.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.lab.Parts;
import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A host runs an earlier release with its timer, recorder and volume backups, and is upgraded with the Debian package. */
@Tag("nightly")
@Tag("upgrade")
@Tag("lab")
@Tag("root")
@Timeout(2400)
final class UpgradeTest {
    private static final String FILES = "cd /data && sha256sum *";

    /**
     * What the shop held at a backup or moment.
     *
     * @param files the checksums of its volume, as of the last backup
     */
    private record State(String source, String order, String files) {}

    private final List<State> states = new ArrayList<>();
    private VolumeLab lab;
    private PackageHost node1;
    private ScheduledBackups backups;
    private int lastOrder;

    @SuppressWarnings("NullAway.Init") // the method below fills the fields in
    UpgradeTest() {}

    @BeforeEach
    void start() {
        lab = VolumeLab.start(1);
        node1 = new PackageHost(lab.cluster().host("node1"));
        backups = new ScheduledBackups(node1);
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    @Test
    void theNextNightSucceedsAndAllEarlierBackupsAndMomentsRestore() throws IOException {
        node1.installPackage(Parts.path("jangada-6ef495c"));
        assertThat(node1.must("jangada --version")).startsWith("jangada 0.1.0-SNAPSHOT");
        backups.configure(lab.cluster(), "volumes: {bandwidth: 100MB}\nretention: {keepLast: 20}\n");
        upgradeAfterTwoDays();

        assertThat(json(backups.jangada("schedule status -o json"))
                        .at("/lastRun/tool")
                        .asText())
                .isEqualTo("jangada " + PackageHost.VERSION);
        assertThat(node1.must("cat /srv/backups/status/cluster.json /srv/backups/status/recorder.json"))
                .contains("jangada " + PackageHost.VERSION)
                .doesNotContain("0.1.0");

        // The upgrade steps of the changelog.
        backups.jangada("config check");
        backups.jangada("schedule install --continuous");
        liveOneDay();
        backups.jangada("status --timeout 120s");
        assertThat(node1.must("touch /var/log/notifications; cat /var/log/notifications"))
                .isEmpty();

        for (JsonNode backup : json(backups.jangada("backup list -o json")).path("backups")) {
            backups.jangada("backup verify --volumes " + backup.path("id").asText());
        }
        states.forEach(this::assertRestores);

        backups.jangada("repository migrate --yes");
        assertRestores(states.getFirst());
        // With the oldest files only, the next night would hold the newer ones.
        assertRestores(states.getLast());
        liveOneDay();
        backups.jangada("repository check --read-data");
    }

    @Test
    void aHostWithACopyAndObjectLockIsUpgradedFromVersion1() throws IOException {
        try (S3Gateway s3 = S3Gateway.startAt(node1.host())) {
            s3.createLockableBucket("backups");
            node1.installPackage(Parts.path("jangada-15db303"));
            node1.host().write("/etc/jangada/s3.crt", Files.readString(s3.caFile()));
            node1.host()
                    .write(
                            "/etc/jangada/s3.env",
                            "AWS_ACCESS_KEY_ID=%s\nAWS_SECRET_ACCESS_KEY=%s\n"
                                    .formatted(s3.accessKey(), s3.secretKey()));
            node1.must("chmod 600 /etc/jangada/s3.env; mkdir -p /srv/copy");
            backups.configure(
                    lab.cluster(),
                    "url: 's3:%s/backups/production', caFile: s3.crt, credentialsFile: s3.env, protectFor: 2d"
                            .formatted(s3.endpoint()),
                    "volumes: true\nretention: {keepLast: 20}\ncopies: [{name: second, url: /srv/copy}]\n");
            backups.jangada("repository init -r second");
            lab.apply(
                    "busy",
                    SetupTest.SHOP.replace(
                            "[sleep, \"86400\"]", "[sh, -c, 'while date >>/data/log; do usleep 20000; done']"));
            var _ = lab.awaitReady("busy", "web-0");

            upgradeAfterTwoDays();

            assertThat(json(backups.jangada("volumes list -n busy -o json")).findValuesAsText("consistency"))
                    .as("a Pod that keeps writing is paused, although the old settings do not ask for it")
                    .containsOnly("paused");
            assertThat(backups.jangada("status --timeout 120s"))
                    .containsPattern("second copy +on")
                    .containsPattern("object lock +on")
                    .containsPattern("drill +off");
            assertThat(node1.must("touch /var/log/notifications; cat /var/log/notifications"))
                    .isEmpty();
            backups.jangada("repository check --read-data");
            backups.jangada("repository check --read-data -r second");
            states.forEach(this::assertRestores);
            State first = states.getFirst();
            assertRestores(new State(first.source() + " -r second", first.order(), first.files()));
        }
    }

    @Test
    void aHostWithPausesAndDrillsOfWorkloadsIsUpgradedFromVersion11() throws IOException {
        node1.installPackage(Parts.path("jangada-913e709a1"));
        node1.must("mkdir -p /srv/copy");
        backups.configure(lab.cluster(), """
                volumes: {pause: true, databaseCommands: true}
                drill: {every: always, workloads: true}
                retention: {keepLast: 20}
                copies: [{name: second, url: /srv/copy}]
                """);
        backups.jangada("repository init -r second");
        lab.installPostgres();
        var billing = new Postgres(lab, "billing");
        billing.create("local-path");
        billing.startLoad();
        // Only a common pause stops this Pod, which writes too rarely to need one of its own.
        lab.apply(
                "billing",
                SetupTest.SHOP.replace("[sleep, \"86400\"]", "[sh, -c, 'while date >>/data/log; do sleep 240; done']"));
        var _ = lab.awaitReady("billing", "web-0");
        long ordersBefore = billing.orders();

        upgradeAfterTwoDays();

        List<State> nights =
                states.stream().filter(state -> !state.source().contains("@")).toList();
        for (State state : nights) {
            JsonNode volumes = json(backups.jangada(
                            "backup show -o json " + state.source().replace("backup:", "")))
                    .path("volumes");
            assertThat(volumes.path("stored")
                            .valueStream()
                            .filter(volume ->
                                    volume.path("consistency").asText().equals("paused"))
                            .map(volume -> volume.path("name").asText()))
                    .as("%s", volumes)
                    .contains(Postgres.CLAIM)
                    .hasSize(state.equals(nights.getLast()) ? 2 : 1);
            assertThat(volumes.has("images")).isFalse();
        }
        assertThat(backups.jangada("status --timeout 120s"))
                .containsPattern("second copy +on")
                .containsPattern("drill +on");
        assertThat(node1.must("touch /var/log/notifications; cat /var/log/notifications"))
                .isEmpty();
        backups.jangada("repository check --read-data");
        backups.jangada("repository check --read-data -r second");
        states.forEach(this::assertRestores);

        lab.deleteNamespace("billing");
        backups.jangada(
                "restore -n billing --yes -r second --from " + states.getFirst().source());
        assertThat(billing.ordersOnceRunning()).isGreaterThanOrEqualTo(ordersBefore);
    }

    @Test
    void aHostWithImagesAndAnUnfinishedMoveIsUpgradedFromVersion12() throws IOException {
        node1.installPackage(Parts.path("jangada-3e667d2b2"));
        node1.must("mkdir -p /srv/copy");
        backups.configure(lab.cluster(), """
                volumes: {images: true, includeImages: ["lab.test/shell*"]}
                retention: {keepLast: 20}
                copies: [{name: second, url: /srv/copy}]
                """);
        backups.jangada("repository init -r second");
        lab.apply("moving", SetupTest.SHOP);
        var _ = lab.awaitReady("moving", "web-0");
        var _ = lab.exec("moving", "web-0", "head -c 400k /dev/urandom >/data/copied");

        upgradeAfterTwoDays(() -> backups.jangada("move -n moving --map storage-class:local-path=local-volume --yes"));

        assertThat(backups.jangada("status --timeout 120s"))
                .containsPattern("second copy +on")
                .containsIgnoringWhitespaces("were made by jangada 1.2.0");
        String files = lab.exec("moving", "web-0", "echo later >/data/new; " + FILES);
        backups.jangada("move -n moving --switch --yes");
        assertThat(lab.kubectl("get", "pvc", "-n", "moving", "-o", "jsonpath={..storageClassName}"))
                .isEqualTo("local-volume");
        assertThat(lab.exec("moving", "web-0", FILES)).isEqualTo(files);
        liveOneDay();
        assertThat(node1.must("touch /var/log/notifications; cat /var/log/notifications"))
                .isEmpty();

        backups.jangada("repository check --read-data");
        backups.jangada("repository check --read-data -r second");
        State first = states.getFirst();
        backups.jangada("images export /root/images.tar -r second --from " + first.source());
        assertThat(node1.must("tar -xOf /root/images.tar ./index.json")).contains(VolumeLab.SHELL_IMAGE);
        states.forEach(this::assertRestores);
        assertRestores(new State(first.source() + " -r second", first.order(), first.files()));
    }

    private void upgradeAfterTwoDays() throws IOException {
        upgradeAfterTwoDays(() -> {});
    }

    /** Ends with the first day of this release. */
    private void upgradeAfterTwoDays(Runnable lastWork) throws IOException {
        lab.apply("shop", SetupTest.SHOP);
        var _ = lab.awaitReady("shop", "web-0");
        backups.jangada("schedule install --continuous");
        backups.await(
                "the first backup of the recorder",
                () -> backups.tryJangada("backup show").exit() == 0);
        liveOneDay();
        liveOneDay();
        lastWork.run();
        String recorder = recorderProcess();

        node1.installPackage();

        assertThat(recorderProcess()).as("the recorder was restarted").isNotIn(recorder, "0");
        liveOneDay();
    }

    /** New data, a successful night, and a change that only the recorder sees. */
    private void liveOneDay() {
        String order = placeOrder();
        String files = lab.exec("shop", "web-0", "head -c 400k /dev/urandom >/data/invoice-" + order + "; " + FILES);
        backups.night();
        backups.jangada("schedule status");
        assertThat(node1.must("systemctl show --value --property=ExecMainStatus jangada-production.service"))
                .isEqualTo("0\n");
        states.add(new State(
                "backup:"
                        + json(backups.jangada("backup show -o json"))
                                .path("id")
                                .asText(),
                order,
                files));

        String laterOrder = placeOrder();
        String moment = "backup:@"
                + lab.kubectl("get", "configmap", "orders", "-n", "shop", "-o", "jsonpath={.metadata.resourceVersion}");
        backups.await(
                "the recorded change",
                () -> backups.tryJangada("get configmap orders -n shop --from " + moment)
                                .exit()
                        == 0);
        states.add(new State(moment, laterOrder, files));
    }

    private String placeOrder() {
        String order = String.valueOf(++lastOrder);
        lab.apply("shop", "{apiVersion: v1, kind: ConfigMap, metadata: {name: orders}, data: {last: '" + order + "'}}");
        return order;
    }

    private void assertRestores(State state) {
        lab.deleteNamespace("shop");

        backups.jangada("restore -n shop --yes --from " + state.source());

        var _ = lab.awaitReady("shop", "web-0");
        String order = lab.kubectl("get", "configmap", "orders", "-n", "shop", "-o", "jsonpath={.data.last}");
        assertThat(new State(state.source(), order, lab.exec("shop", "web-0", FILES)))
                .isEqualTo(state);
    }

    private String recorderProcess() {
        return node1.must("systemctl show --value --property=MainPID " + ScheduledBackups.RECORDER)
                .strip();
    }
}
