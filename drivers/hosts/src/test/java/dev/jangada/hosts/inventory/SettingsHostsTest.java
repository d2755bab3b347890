package dev.jangada.hosts.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.problem.Problem;
import dev.jangada.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("hosts")
class SettingsHostsTest {

    @TempDir
    Path folder;

    private List<Host> read(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("jangada.yaml"), text);
        return SettingsHosts.of(SettingsFile.read(file, folder).settings().hosts());
    }

    @Test
    void hostsComeFromJangadaYaml() throws IOException {
        List<Host> hosts = read("""
                hosts:
                  - name: node1
                    address: 10.0.0.11
                    port: 2222
                    user: ubuntu
                    keyFile: ~/.ssh/id
                    roles: [control-plane, etcd]
                  - name: node2
                    sudo: never
                    roles: worker
                """);
        assertThat(hosts).extracting(Host::toString).containsExactly("node1 (10.0.0.11)", "node2");
        Host first = hosts.getFirst();
        assertThat(first.port()).contains(2222);
        assertThat(first.user()).contains("ubuntu");
        assertThat(first.keyFile()).contains(folder.resolve(".ssh/id"));
        assertThat(first.become()).isEqualTo(Become.ROOT);
        assertThat(first.roles()).containsExactlyInAnyOrder(HostRole.CONTROL_PLANE, HostRole.ETCD);
        Host second = hosts.getLast();
        assertThat(second.become().isAllowed()).isFalse();
        assertThat(second.user()).isEmpty();
    }

    @Test
    void anAddressIsNoOptionOfSsh() {
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> read("hosts: [{name: node1, address: -oProxyCommand=x, roles: etcd}]"))
                .withMessageContaining("Invalid host address");
    }
}
