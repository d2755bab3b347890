package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.Flux;
import dev.jangada.lab.storage.PodNetwork;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A new cluster gets only the data from a backup, and its applications from the real Helm and Flux's kustomize-controller. */
@Tag("release")
@Tag("volume-restore")
@Tag("lab")
@Tag("root")
@Timeout(2400)
final class RebuiltClusterTest {

    /** As in most charts, the password is generated unless its Secret exists. */
    private static final String SECRET = """
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: login}
            data:
              password: {{ dig "data" "password" (randAlphaNum 16 | b64enc) (lookup "v1" "Secret" .Release.Namespace "login") }}
            """;

    private static final String IN_GIT = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: site}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: files, namespace: site}
            spec: {accessModes: [ReadWriteOnce], storageClassName: immediate, resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: web, namespace: site}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers: [{name: main, image: "%s", volumeMounts: [{name: data, mountPath: /data}]}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: files}}]
            """.formatted(VolumeLab.SHELL_IMAGE);

    private static final String LOG_IN =
            "PGPASSWORD=$APP_PASSWORD psql -U app -d postgres -Atc 'SELECT count(*) FROM invoices'";

    @TempDir
    private Path folder;

    private VolumeLab lab = VolumeLab.start(0);

    @AfterEach
    void stop() {
        lab.close();
    }

    @Test
    void theApplicationsHaveTheirDataAndTheirPasswords() throws IOException {
        Path templates = Files.createDirectories(folder.resolve("chart/templates"));
        Files.writeString(templates.resolveSibling("Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
        Files.writeString(
                templates.resolve("all.yaml"),
                Postgres.manifest("local-path")
                                .replace(
                                        "volumeMounts:",
                                        "env: [{name: APP_PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}]\n          volumeMounts:")
                        + SECRET);
        installStorage();
        new Flux(lab).start(IN_GIT);
        for (String namespace : List.of("shop", "early")) {
            helm(namespace);
            lab.exec(namespace, Postgres.POD, """
                    sed -i '1i local all app scram-sha-256\\nhost all app all scram-sha-256' /var/lib/postgresql/data/pgdata/pg_hba.conf
                    psql -c "CREATE USER app SUPERUSER PASSWORD '$APP_PASSWORD'; CREATE TABLE invoices AS SELECT generate_series(1, 5000); CHECKPOINT"
                    """);
        }
        lab.awaitReady("site", "web-0");
        lab.exec("site", "web-0", "echo uploaded >/data/file");
        Workstation old = workstation("old", "");
        old.must("jangada setup --cluster production --no-schedule --yes --kubeconfig %s -r %s"
                .formatted(lab.cluster().kubeconfig(), folder.resolve("backups")));

        lab = lab.reinstall();
        installStorage();
        helm("early");
        Workstation fresh = workstation("new", Workstation.passphrase(old.sheet()));
        fresh.must(Workstation.command(old.sheet(), "setup -r") + " --yes");
        String kubeconfig = " --kubeconfig " + lab.cluster().kubeconfig();
        String restored = fresh.must("jangada volumes restore --new-cluster --from backup:latest --yes --config "
                + fresh.home().resolve(".config/jangada/clusters/production/jangada.yaml") + kubeconfig);
        assertThat(restored).doesNotContain("rollout restart");
        helm("shop");
        helm("early");
        new Flux(lab).start(IN_GIT);
        lab.awaitReady("site", "web-0");

        assertThat(Stream.of("shop", "early"))
                .map(namespace -> lab.exec(namespace, Postgres.POD, LOG_IN).strip())
                .containsOnly("5000");
        assertThatThrownBy(() -> lab.exec("shop", Postgres.POD, LOG_IN.replace("$APP", "$OTHER")))
                .hasMessageContaining("password");
        assertThat(lab.exec("site", "web-0", "cat /data/file")).isEqualTo("uploaded\n");
        assertThat(fresh.must(restored.replaceFirst("(?s).*(jangada restore report [^\n]+).*", "$1")))
                .contains("3 of 3");
        Wait.until(
                Duration.ofMinutes(2),
                () -> lab.cluster()
                        .host("node1")
                        .shell("journalctl -u kustomize-controller -o cat")
                        .contains("PersistentVolumeClaim/site/files\":\"unchanged"),
                () -> new LabException("Flux still sees a drift"));

        lab.exec("site", "web-0", "echo rewritten >/data/file");
        lab.kubectl("delete", "pvc/" + Postgres.CLAIM, "pod/" + Postgres.POD, "-n", "early");
        lab.awaitReady("early", Postgres.POD);
        var _ = fresh.run("jangada setup --new-cluster --no-schedule --yes" + kubeconfig);
        String status = fresh.run("jangada status --timeout 120s").stdout();
        // The table of holds has all three, because the copy before any new PVC is kept for a month.
        assertThat(status.lines().filter(line -> line.startsWith("* ") || line.contains("lacks its earlier files")))
                .as("only the database that has started empty has lost its data")
                .hasSize(2)
                .allMatch(line -> line.contains("early/data-db-0"));
        assertThat(status).contains("2 of 3 PVCs protected");
    }

    /** The class local-path waits for the first consumer. */
    private void installStorage() {
        lab.installPostgres();
        lab.installCsi();
        PodNetwork.install(lab);
        lab.apply(
                "default",
                "apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: immediate}\nprovisioner: fake-csi.lab.test");
    }

    private void helm(String namespace) {
        var _ = CommandResult.of(
                        List.of(
                                "env",
                                "HOME=" + folder,
                                Parts.path("helm").toString(),
                                "--kubeconfig=" + lab.cluster().kubeconfig(),
                                "upgrade",
                                "--install",
                                "--create-namespace",
                                "--namespace=" + namespace,
                                "shop",
                                folder.resolve("chart").toString()),
                        new byte[0])
                .orFail();
        lab.awaitReady(namespace, Postgres.POD);
    }

    private Workstation workstation(String name, String passphrase) throws IOException {
        return new Workstation(
                folder.resolve(name), lab.cluster().privateKey(), lab.cluster().knownHosts(), passphrase);
    }
}
