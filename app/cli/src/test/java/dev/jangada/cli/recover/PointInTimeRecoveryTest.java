package dev.jangada.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A control plane is recovered to a moment after its backup: first from the WAL of its member, then from a recorder's changes. */
@Tag("release")
@Tag("recovery")
@Standalone
class PointInTimeRecoveryTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    /** Longer than the time between the last write and the loss of the disk, also on a slow machine. */
    private static final int SHORT_TTL_SECONDS = 40;

    private static final String OLD_ADDRESS = "/registry/masterleases/192.0.2.1";

    @TempDir
    Path folder;

    @Test
    void recoversToAMomentWithoutAndWithARecorder() throws IOException {
        try (RepairLab lab =
                RepairLab.start(folder, options -> options.masters(1).kubernetes())) {
            BackupFixture jangada =
                    BackupFixture.onDirectory(folder, lab.cluster().kubeconfig());
            Path settings = folder.resolve("jangada.yaml");
            Files.writeString(
                    settings,
                    Files.readString(settings)
                            .replace(
                                    "cluster:\n",
                                    "cluster:\n  inventory: \"%s\"\n"
                                            .formatted(lab.cluster().inventory())));

            fromTheWal(lab, jangada);
            fromTheRecorder(lab, jangada);
        }
    }

    private static void fromTheWal(RepairLab lab, BackupFixture jangada) {
        lab.kubectl("create configmap wanted --from-literal=value=wanted");
        Instant moment = nextRenewal(lab);
        var _ = nextRenewal(lab);
        lab.kubectl("delete configmap wanted");
        lab.kubectl("create configmap accident");
        String source = "backup:@" + moment;

        assertThat(configMaps(jangada, source)).contains("wanted").doesNotContain("accident");
        assertThat(configMaps(jangada, "backup:@now")).contains("accident").doesNotContain("wanted");
        Wait.until(
                TIMEOUT,
                () -> BackupFixture.json(jangada.run("status", "-o", "json").out())
                        .at("/etcdWal/since")
                        .isTextual(),
                () -> new IllegalStateException(lab.jangada("status").out()));

        // A member that is down cannot be asked for its hash, so its database is compared.
        lab.cluster().host("node1").shell("systemctl kill --signal=KILL etcd; systemctl stop etcd");
        CliResult stopped = jangada.run("get", "configmaps", "--from", source);
        assertThat(stopped.out()).as(stopped.err()).contains("wanted");
        assertThat(stopped.err()).doesNotContain("WAL");
        lab.cluster().host("node1").shell("systemctl start etcd");
        lab.cluster().awaitEtcd();

        lab.succeeds("recover", "run", "--yes", "--from", source);
        assertThat(lab.kubectl("get configmaps")).contains("wanted").doesNotContain("accident");
        lab.assertHealthy();
    }

    private void fromTheRecorder(RepairLab lab, BackupFixture jangada) throws IOException {
        try (ChildJvm recorder = jangada.start("backup", "record");
                Repository repository = Repository.open(
                        new LocalBackend(Path.of(jangada.url())),
                        BackupFixture.PASSPHRASE.toCharArray(),
                        RepositoryOptions.defaults())) {
            // The recovered etcd has no backup yet, so the recorder takes one.
            recorder.await(() -> !ChangeLog.open(repository, "cais").windows().isEmpty(), TIMEOUT);
            EtcdGateway etcd = lab.cluster().etcd("node1");
            byte[] event = createEvent(lab, etcd);
            long lease = etcd.lease(SHORT_TTL_SECONDS);
            etcd.put("/registry/events/default/short", event, lease);
            byte[] address = Base64.getDecoder()
                    .decode(etcd.range("/registry/masterleases/")
                            .at("/kvs/0/value")
                            .asText());
            etcd.put(OLD_ADDRESS, address, etcd.lease(SHORT_TTL_SECONDS));
            lab.kubectl("create configmap last-write");
            long seen = nextRevision(etcd);

            lab.cluster()
                    .host("node1")
                    .shell("systemctl kill --signal=KILL etcd; systemctl stop etcd; rm -r /var/lib/etcd/member");
            recorder.await(() -> configMaps(jangada, "backup:@now").contains("last-write"), TIMEOUT);
            Path exported = folder.resolve("now.db");
            jangada.must("backup", "export", "backup:@now", "--etcd", exported.toString());
            assertThat(jangada.must("etcd", "keys", exported.toString(), "/registry/"))
                    .contains("/registry/events/default/short", OLD_ADDRESS);
            lab.succeeds("recover", "run", "--yes", "--from", "backup:@now");

            assertThat(lab.kubectl("get configmaps")).contains("wanted", "last-write");
            EtcdGateway recovered = lab.cluster().etcd("node1");
            assertThat(recovered.revision()).isGreaterThan(seen + 500_000_000);
            long usual = recovered
                    .range("/registry/events/default/usual")
                    .at("/kvs/0/lease")
                    .asLong();
            assertThat(recovered
                            .call("/v3/lease/timetolive", Json.object().put("ID", usual))
                            .path("grantedTTL")
                            .asLong())
                    .isEqualTo(3660);
            Wait.until(
                    TIMEOUT,
                    () -> recovered.get("/registry/events/default/short").isEmpty()
                            && recovered.get(OLD_ADDRESS).isEmpty(),
                    () -> new IllegalStateException("the Event or the old address does not expire"));
            lab.assertHealthy();
        }
    }

    /** Creates an Event with the API server's usual lease, and returns its value. */
    private static byte[] createEvent(RepairLab lab, EtcdGateway etcd) {
        ObjectNode event = Json.object().put("apiVersion", "v1").put("kind", "Event");
        event.putObject("metadata").put("name", "usual");
        event.putObject("involvedObject")
                .put("namespace", "default")
                .put("kind", "ConfigMap")
                .put("name", "wanted");
        lab.cluster().api().post("/api/v1/namespaces/default/events", event);
        return etcd.get("/registry/events/default/usual").orElseThrow();
    }

    private static String configMaps(BackupFixture jangada, String source) {
        return jangada.must("get", "configmaps", "--from", source);
    }

    /** Waits for a renewal of the scheduler's Lease that begins after this call, and returns its time. */
    private static Instant nextRenewal(RepairLab lab) {
        Instant now = Instant.now();
        Supplier<Instant> renewed = () ->
                Instant.parse(lab.kubectl("get lease kube-scheduler -n kube-system -o jsonpath={.spec.renewTime}"));
        Wait.until(TIMEOUT, () -> renewed.get().isAfter(now), () -> new IllegalStateException(lab.logs()));
        return renewed.get();
    }

    /** Waits for another write, so that the watch has had a moment to pass on those before it. */
    private static long nextRevision(EtcdGateway etcd) {
        long before = etcd.revision();
        Wait.until(TIMEOUT, () -> etcd.revision() > before, () -> new IllegalStateException("etcd is idle"));
        return etcd.revision();
    }
}
