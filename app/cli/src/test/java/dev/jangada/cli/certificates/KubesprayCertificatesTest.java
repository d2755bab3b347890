package dev.jangada.cli.certificates;

import static dev.jangada.cli.certificates.CertificateLab.EXPIRED;
import static dev.jangada.cli.certificates.CertificateLab.inDays;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.recover.RepairLab;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.hosts.AgedCertificates;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Renewal and repair of certificates on Kubespray's layout, where etcd is a service and its certificates are copied to all members. */
@Tag("nightly")
@Tag("certificates")
@Standalone
@Tag("root")
@Timeout(1500)
class KubesprayCertificatesTest {

    @Test
    void certificatesAreRepairedOnAllHostsAndRenewedWithoutOutage(@TempDir Path folder) throws IOException {
        try (RepairLab lab =
                RepairLab.start(folder, options -> options.masters(3).workers(1).kubernetes())) {
            var certificates = new CertificateLab(lab);
            HostCluster cluster = lab.cluster();
            List<String> permissions = onMembers(cluster, "stat -c '%n %a %U %G' *");
            certificates.age(AgedCertificates.leaves(cluster, inDays(-1)));
            certificates.restartAll();

            // The CAs of these hosts end within a year, and their extension is left to the user.
            assertThat(lab.assertRepairs(EXPIRED, ExitCode.INCOMPLETE).out())
                    .containsIgnoringWhitespaces("Left for you", "jangada certificates renew --ca");

            certificates.assertRenewed();
            cluster.awaitNodes();
            assertThat(certificates.list())
                    .anyMatch(one -> one.path("host").asText().equals("node4"));
            assertThat(onMembers(cluster, "sha256sum *").stream().distinct()).hasSize(1);
            assertThat(onMembers(cluster, "stat -c '%n %a %U %G' *")).isEqualTo(permissions);
            assertThat(lab.jangada("certificates", "renew", "--host", "node9").code())
                    .isEqualTo(2);
            var _ = lab.succeeds("certificates", "renew", "--ca", "--yes");
            var _ = certificates.assertRenewsWithoutOutage();
        }
    }

    private static List<String> onMembers(HostCluster cluster, String command) {
        return Stream.of("node1", "node2", "node3")
                .map(name -> cluster.host(name).shell("cd /etc/ssl/etcd/ssl && " + command))
                .toList();
    }
}
