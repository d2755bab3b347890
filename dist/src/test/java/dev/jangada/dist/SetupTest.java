package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.hosts.Layout;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** From the installed Debian package to a protected cluster with one command, in a real terminal. The test prints the dialog and its duration. */
@Tag("nightly")
@Tag("setup")
@Tag("lab")
@Tag("root")
@Timeout(2400)
final class SetupTest {

    private static final String FILES = "cd /data && sha256sum invoice-*";

    /** A Pod, web-0, with a volume in /data. */
    static final String SHOP = """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: uploads}
            spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: web}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  terminationGracePeriodSeconds: 0
                  containers: [{name: web, image: "%s", command: [sleep, "86400"], volumeMounts: [{name: data, mountPath: /data}]}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: uploads}}]
            """.formatted(VolumeLab.SHELL_IMAGE);

    @Test
    void kubeadmInEnglish() throws IOException {
        try (VolumeLab lab = VolumeLab.start(Layout.KUBEADM, 1)) {
            PackageHost node1 = prepare(lab);
            lab.installPostgres();
            new Postgres(lab, "billing").create("local-path");
            lab.awaitReady("billing", Postgres.POD);
            new Postgres(lab, "billing").query("CREATE TABLE invoices AS SELECT generate_series(1, 42)");
            Instant start = Instant.now();

            var terminal = new HostTerminal(node1, "jangada setup");
            String server =
                    node1.must("grep -o 'https://[0-9.]*' /root/.kube/config").strip();
            terminal.answer("Name, or Enter for " + server.replace("https://", "") + ":", "production");
            terminal.answer("Repository:", "/srv/backups");
            terminal.answer("Copy, or Enter to skip:", "/srv/copy");
            terminal.answer("Are they the same? [y/N]", "y");
            terminal.answer("Start workloads in drills? [y/N]", "y");
            terminal.answer("Store all images? [y/N]", "n");
            terminal.answer("shown), or Enter to skip:", PackageHost.WEBHOOK_URL);
            terminal.answer("backup now? [y/N]", "y");

            assertProtected(node1, terminal, start);
            assertThat(terminal.screen())
                    .containsPattern("Installer:\\s+kubeadm")
                    .contains("2 PVCs", "volumes.pause", "volumes.databaseCommands")
                    .containsIgnoringWhitespaces("2 of 2 workloads started")
                    .doesNotContain(PackageHost.WEBHOOK_URL);
            assertNamespaceComesBack(lab, node1);
            assertAnotherClusterGetsItsOwnUnits(lab, node1);
        }
    }

    @Test
    void kubesprayInPortuguese() throws IOException {
        try (VolumeLab lab = VolumeLab.start(Layout.SERVICE, 1)) {
            PackageHost node1 = prepare(lab);
            Instant start = Instant.now();

            var terminal = new HostTerminal(node1, "LANG=pt_BR.UTF-8 jangada setup --cluster recife");
            terminal.answer("Repositório:", "/srv/backups");
            terminal.answer("Cópia, ou Enter para pular:", "/srv/copy");
            terminal.answer("São iguais? [s/N]", "s");
            terminal.answer("nos simulados? [s/N]", "n");
            terminal.answer("Guardar todas as imagens? [s/N]", "n");
            terminal.answer("exibida), ou Enter para pular:", PackageHost.WEBHOOK_URL);
            terminal.answer("backup agora? [s/N]", "s");

            assertProtected(node1, terminal, start);
            assertThat(terminal.screen())
                    .containsPattern("Instalador:\\s+Kubespray")
                    .containsIgnoringWhitespaces("(drill.workloads: false)");
            assertNamespaceComesBack(lab, node1);
        }
    }

    /** What an administrator has: a kubeconfig, an SSH key, and an application. */
    private static PackageHost prepare(VolumeLab lab) throws IOException {
        var node1 = new PackageHost(lab.cluster().host("node1"));
        node1.installPackage();
        node1.startFakeWebhook();
        node1.host()
                .write("/root/.ssh/id_ed25519", Files.readString(lab.cluster().privateKey()));
        node1.must("chmod 600 /root/.ssh/id_ed25519 && install -Dm600 /etc/kubernetes/admin.conf /root/.kube/config");
        lab.apply("shop", SHOP);
        var _ = lab.awaitReady("shop", "web-0");
        var _ = lab.exec("shop", "web-0", "for i in $(seq 20); do head -c 40000 /dev/urandom >/data/invoice-$i; done");
        return node1;
    }

    private static void assertProtected(PackageHost node1, HostTerminal terminal, Instant start) throws IOException {
        int code = terminal.awaitExit();
        System.out.printf(
                "# %d answers, %d s%n%s",
                terminal.answers(),
                Duration.between(start, Instant.now()).toSeconds(),
                node1.must("cat /root/.config/jangada/clusters/*/jangada.yaml"));
        assertThat(code).isZero();
        JsonNode protection = Json.mapper()
                .readTree(node1.must("cd /var && jangada status --timeout 120s -o json"))
                .path("protection");
        assertThat(protection.properties())
                .hasSize(10)
                .allSatisfy(row -> assertThat(row.getValue().path("state").asText())
                        .as(row.getKey())
                        .isEqualTo("on"));
        assertThat(protection.at("/host-files/covered").asInt()).isEqualTo(2);
        assertThat(node1.host().read("/var/log/notifications")).containsOnlyOnce("\"topic\"");
        // The run that the timer starts has neither the shell nor its terminal.
        node1.must("systemctl start $(cd /etc/systemd/system && basename jangada-*.timer .timer).service");
        node1.must("while pgrep -f '[j]angada.*schedule run' >/dev/null; do sleep 1; done");
    }

    private static void assertNamespaceComesBack(VolumeLab lab, PackageHost node1) {
        String files = lab.exec("shop", "web-0", FILES);
        lab.deleteNamespace("shop");

        System.out.println(node1.must("cd /var/tmp && jangada restore --from backup:latest -n shop --yes 2>&1"));

        var _ = lab.awaitReady("shop", "web-0");
        assertThat(lab.exec("shop", "web-0", FILES)).hasLineCount(20).isEqualTo(files);
    }

    /** The hosts reach no other cluster, so another address of this one is the stand-in. SetupCommandTest has two real ones. */
    private static void assertAnotherClusterGetsItsOwnUnits(VolumeLab lab, PackageHost node1) {
        String first = node1.must(
                "sha256sum /etc/systemd/system/jangada* /root/.config/jangada/clusters/*/* /root/.config/jangada/*.*");
        node1.must("sed -i 's|server: .*|server: https://kubernetes:6443|' /root/.kube/config && echo "
                + lab.cluster().host("node1").address() + " kubernetes >>/etc/hosts");

        System.out.println(node1.must("jangada setup -r /srv/second --cluster second --yes 2>&1"));

        var _ = node1.host()
                .run(first.getBytes(StandardCharsets.UTF_8), "sha256sum", "--check")
                .orFail();
        assertThat(node1.must("systemctl list-units --plain --no-legend --state=active 'jangada*'")
                        .lines())
                .as("a timer and a recorder for each")
                .filteredOn(unit -> unit.contains(".timer") || unit.contains("jangada-record@"))
                .hasSize(4);
    }
}
