package dev.jangada.operations.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.KubesprayInventory;
import dev.jangada.hosts.inventory.ansible.AnsibleVault;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.TrustedWriters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("installation")
class TargetClusterTest {

    @TempDir
    private Path folder;

    /** The name is what a person types to confirm a reset. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cluster: {name: shop}                                              | shop",
                "cluster: {name: shop, inventory: hosts.yaml}                       | shop",
                "cluster: {name: shop, inventory: other.yaml}                       | FOLDER/hosts.yaml",
                "{cluster: {name: shop}, hosts: [{name: node1, roles: etcd}]}       | FOLDER/hosts.yaml",
                "cluster: {inventory: hosts.yaml}                                   | FOLDER/hosts.yaml",
            })
    void theNameInTheSettingsIsOnlyForTheirOwnHosts(String settings, String name) throws IOException {
        Path file = Files.writeString(folder.resolve("jangada.yaml"), settings);
        assertThat(TargetCluster.name(SettingsFile.read(file, folder).settings(), folder.resolve("hosts.yaml")))
                .isEqualTo(name.replace("FOLDER", folder.toString()));
    }

    /** Another one may just have been removed. */
    @Test
    void theFirstHostIsThatOfTheGroup() throws IOException {
        Path file = Files.writeString(folder.resolve("hosts.yaml"), """
            all:
              hosts: {node3: {}, node2: {}, node1: {}}
              children:
                kube_control_plane: {hosts: {node1: {}, node2: {}, node3: {}}}
            """);
        KubesprayInventory inventory = KubesprayInventory.read(
                file, folder, TrustedWriters.ofThisUser(Map.of()), AnsibleVault.LOCKED, _ -> {});
        var hosts = new ClusterHosts(inventory.hosts(), Optional.empty(), Optional.of(file));
        assertThat(hosts.hosts().getFirst().name()).isEqualTo("node3");
        assertThat(TargetCluster.first(new PlannedCluster(inventory, KubesprayReleases.newest()), hosts)
                        .name())
                .isEqualTo("node1");
    }
}
