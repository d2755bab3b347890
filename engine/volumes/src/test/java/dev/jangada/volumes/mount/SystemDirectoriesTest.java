package dev.jangada.volumes.mount;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("volumes")
class SystemDirectoriesTest {
    @ParameterizedTest
    @CsvSource({
        "/, /",
        "//etc/, /etc",
        "/data/../etc/kubernetes/./pki, /etc/kubernetes/pki",
        "/var, /var",
        "/var/lib/rancher/k3s, /var/lib/rancher/k3s",
        "/var/lib/etcd/member, /var/lib/etcd/member",
        "/home/ana, /home/ana",
        "/home/ana/.ssh, /home/ana/.ssh",
        "/dev/sda, /dev/sda",
        "/disk/kubelet/pki, /disk/kubelet/pki",
        "/disk, /disk"
    })
    void refusesSystemDirectoriesWithTheirParents(String path, String shown) {
        assertThatThrownBy(() -> SystemDirectories.NONE.check("pv", path, "/disk/kubelet"))
                .satisfies(hasProblem(MountMessage.SYSTEM_DIRECTORY, "pv", shown));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/opt/local-path-provisioner/pvc-1_shop_data",
                "/var/lib/rancher/k3s/storage/pvc-1",
                "/var/openebs/local/pvc-1",
                "/tmp/hostpath-provisioner/shop/data",
                "/home/ana/data",
                "/etcetera",
                "/mnt/disks/ssd1"
            })
    void acceptsWhatProvisionersUse(String path) {
        assertThatCode(() -> SystemDirectories.NONE.check("pv", path)).doesNotThrowAnyException();
    }

    @Test
    void anAllowedDirectoryIncludesItsChildrenButNotItsParent() {
        var system = new SystemDirectories(List.of("/usr/local/data/"));

        assertThatCode(() -> system.check("pv", "/usr/local/data/shop")).doesNotThrowAnyException();
        assertThatThrownBy(() -> system.check("pv", "/usr/local/data/.."))
                .satisfies(hasProblem(MountMessage.SYSTEM_DIRECTORY, "pv", "/usr/local"));
    }
}
