package dev.jangada.lab.kubespray;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.DetachedCluster;
import dev.jangada.lab.Run;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each host is a {@link dev.jangada.lab.SystemdHost}, so this test needs root. */
@Tag("nightly")
@Tag("kubespray")
final class KubesprayLabTest {

    @Test
    void stoppedHostsBootAgainWithTheirDisksAndTheirMirror() {
        Path folder = Run.newFolder("kubespray-");
        try {
            var lab = KubesprayLab.start(
                    folder, Path.of(System.getenv().getOrDefault("JANGADA_LAB_KUBESPRAY", "")), false);
            lab.run("node5", "echo one >/etc/kept && echo two >/var/lib/kept").orFail();
            new DetachedCluster(folder).stop();
            lab.boot();
            assertThat(lab.run("node5", "cat /etc/kept /var/lib/kept").orFail()).isEqualTo("one\ntwo\n");
            assertThat(lab.kubernetesVersions()).hasSize(2).allSatisfy(version -> {
                String url =
                        "http://%s/v2/kube-proxy/manifests/v%s".formatted(lab.address(KubesprayLab.MIRROR), version);
                assertThat(lab.run("node1", "curl --silent --fail --retry 5 --retry-connrefused " + url)
                                .orFail())
                        .contains("schemaVersion");
            });
        } finally {
            Run.close(folder);
        }
    }
}
