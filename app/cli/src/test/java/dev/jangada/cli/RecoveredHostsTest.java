package dev.jangada.cli;

import dev.jangada.lab.Standalone;
import dev.jangada.lab.hosts.HostCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@link OlderSnapshotScenario} with etcd as a service, as Kubespray installs it. {@code KubeadmDisastersTest} runs it with static Pods. */
@Tag("release")
@Tag("recovery")
@Standalone
@Tag("root")
@Timeout(600)
class RecoveredHostsTest {

    private static final String LOSE =
            "systemctl kill --signal=KILL etcd; systemctl stop etcd; rm -r /var/lib/etcd/member";

    @Test
    void anOlderSnapshotReplacesALostEtcdInServices(@TempDir Path folder) throws IOException {
        try (HostCluster cluster =
                HostCluster.start(options -> options.masters(3).kubernetes().encryptedSecrets())) {
            OlderSnapshotScenario.run(cluster, LOSE, folder);
        }
    }
}
