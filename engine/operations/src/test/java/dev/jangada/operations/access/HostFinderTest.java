package dev.jangada.operations.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which hosts are meant. No host is contacted. */
@Tag("gate")
@Tag("repository")
class HostFinderTest {

    private static final String INVENTORY = "[kube_control_plane]\nnode1 ansible_host=10.0.0.1\n[kube_node]\nnode2\n";

    @TempDir
    private Path folder;

    private final FakeUser user = new FakeUser();
    private Path inventory = Path.of("");

    @BeforeEach
    void writeInventory() throws IOException {
        inventory = Files.writeString(folder.resolve("hosts.ini"), INVENTORY);
    }

    private Optional<ClusterHosts> find(String settings, Optional<Path> passed) throws IOException {
        Path file = Files.writeString(folder.resolve("jangada.yaml"), settings);
        return new HostFinder(user.setup(Map.of(), Optional.of(file)), new HostOverrides(passed, Map.of())).find();
    }

    @Test
    void theCallerOverridesTheSettings() throws IOException {
        String listed = "hosts: [{name: db1, roles: etcd}]\n";
        assertThat(find("", Optional.empty())).isEmpty();
        assertThat(find(listed, Optional.empty()).orElseThrow().hosts())
                .extracting(Host::name)
                .containsExactly("db1");
        assertThat(find(listed, Optional.of(inventory)).orElseThrow().hosts())
                .extracting(Host::name)
                .containsExactly("node1", "node2");
    }

    /** Scheduled runs start in another directory. */
    @Test
    void theInventoryOfTheSettingsIsBesideThem() throws IOException {
        ClusterHosts found =
                find("cluster: {inventory: hosts.ini}\n", Optional.empty()).orElseThrow();
        assertThat(found.inventory()).contains(inventory);
        assertThat(found.with(HostRole.ETCD)).extracting(Host::address).containsExactly("10.0.0.1");
        assertThat(found.named("node2").roles()).containsExactly(HostRole.WORKER);
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> found.named("node3"))
                .withMessageContainingAll("node3", "node1, node2");
    }

    @Test
    void oneListOfHostsIsEnough() {
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() ->
                        find("cluster: {inventory: hosts.ini}\nhosts: [{name: a, roles: etcd}]\n", Optional.empty()))
                .withMessageContainingAll("cluster.inventory", "hosts", "line 1");
    }
}
