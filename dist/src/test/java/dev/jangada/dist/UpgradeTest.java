package dev.jangada.dist;

import static dev.jangada.dist.ScheduledBackups.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.lab.Parts;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A host runs the release 6ef495c with its timer, recorder and volume backups, and is upgraded with the Debian package. */
@Tag("lab")
@Tag("root")
@Tag("full")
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
        lab.apply("shop", SetupTest.SHOP);
        var _ = lab.awaitReady("shop", "web-0");
        backups.jangada("schedule install --continuous");
        backups.await(
                "the first backup of the recorder",
                () -> backups.tryJangada("backup show").exit() == 0);
        liveOneDay();
        liveOneDay();
        String recorder = recorderProcess();

        node1.installPackage();

        assertThat(recorderProcess()).as("the recorder was restarted").isNotIn(recorder, "0");
        liveOneDay();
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
