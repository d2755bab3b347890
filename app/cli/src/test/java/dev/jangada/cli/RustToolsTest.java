package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A kubeadm host with the coreutils and sudo of Ubuntu 26.04, and a user whose sudo asks for a password. */
@Tag("nightly")
@Tag("hosts")
@Tag("lab")
@Tag("root")
@Timeout(2400)
class RustToolsTest {
    private static final String ADMINISTRATOR = """
            useradd --create-home ana
            echo ana:caju | chpasswd
            cp -r /root/.ssh /home/ana/
            chown -R ana: /home/ana
            echo 'ana ALL=(ALL) ALL' >/etc/sudoers.d/ana
            chmod 440 /etc/sudoers.d/ana
            """;

    @Test
    void setupVolumesRenewalAndRecoveryWork(@TempDir Path folder) throws IOException {
        try (VolumeLab lab = VolumeLab.start(0)) {
            SystemdHost node = lab.cluster().host("node1");
            lab.useGroupsForPods();
            lab.installPostgres();
            var _ = node.shell(ADMINISTRATOR + "tar -C / -xf " + lab.cluster().share("rust-tools"));
            String versions = node.shell("stat --version; sudo --version 2>&1");
            System.out.println(versions);
            assertThat(versions).contains("uutils", "sudo-rs");
            var database = new Postgres(lab, "shop");
            database.create("local-path");
            database.startLoad();
            Path inventory = Files.writeString(
                    folder.resolve("hosts.ini"),
                    "[kube_control_plane]\nnode1 ansible_host=%s ansible_user=ana ansible_become_password=caju\n[etcd]\nnode1\n[kube_node]\nnode1\n"
                            .formatted(node.address()));
            var station = new Workstation(
                    folder.resolve("home"),
                    lab.cluster().privateKey(),
                    lab.cluster().knownHosts(),
                    "");

            station.must("jangada setup --cluster production --no-schedule --yes --kubeconfig %s --inventory %s -r %s"
                    .formatted(lab.cluster().kubeconfig(), inventory, folder.resolve("repository")));
            long before = database.orders();
            assertThat(station.must("jangada backup create --volumes")).contains("paused");

            database.query("DROP TABLE orders CASCADE");
            station.must("jangada volumes restore " + Postgres.CLAIM + " -n shop --from backup:latest --yes");
            lab.awaitReady("shop", Postgres.POD);
            assertThat(database.orders()).isGreaterThanOrEqualTo(before);

            String certificate = node.read("/etc/kubernetes/pki/apiserver.crt");
            station.must("jangada certificates renew --yes");
            assertThat(node.read("/etc/kubernetes/pki/apiserver.crt")).isNotEqualTo(certificate);

            lab.deleteNamespace("shop");
            assertThat(station.must("jangada recover run --from backup:latest --yes"))
                    .containsIgnoringWhitespaces("1 volume was restored");
            assertThat(database.ordersOnceRunning()).isGreaterThanOrEqualTo(before);
        }
    }
}
