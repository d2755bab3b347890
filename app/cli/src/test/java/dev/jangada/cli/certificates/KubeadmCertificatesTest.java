package dev.jangada.cli.certificates;

import static dev.jangada.cli.certificates.CertificateLab.EXPIRED;
import static dev.jangada.cli.certificates.CertificateLab.inDays;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.recover.RepairLab;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.hosts.AgedCertificates;
import dev.jangada.lab.hosts.HostCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Renewal and repair of certificates on hosts that the real kubeadm installed. */
@Tag("nightly")
@Tag("certificates")
@Standalone
@Tag("root")
@Timeout(1500)
class KubeadmCertificatesTest {

    private static final String PKI = "/etc/kubernetes/pki/";
    private static final String CLUSTER_INFO = "/api/v1/namespaces/kube-public/configmaps/cluster-info";

    @Test
    void expiredCertificatesAreRepairedWithKeysFromAnotherHostAndFromTheBackup(@TempDir Path folder)
            throws IOException {
        try (RepairLab lab = RepairLab.kubeadm(folder)) {
            var certificates = new CertificateLab(lab);
            HostCluster cluster = lab.cluster();
            AgedCertificates aged = AgedCertificates.leaves(cluster, inDays(-1));
            certificates.age(aged);
            String own = aged.apply(Files.readString(cluster.kubeconfig()));
            Files.writeString(cluster.kubeconfig(), own);
            cluster.all(host -> host.shell("cp -a " + PKI + " /root/pki; rm " + PKI + "front-proxy-ca.key"));
            Stream.of("node1", "node3").forEach(name -> cluster.host(name).shell("rm " + PKI + "etcd/ca.key"));
            certificates.restartAll();

            CliResult repaired = lab.assertRepairs(EXPIRED);

            certificates.assertRenewed();
            assertThat(cluster.kubeconfig()).hasContent(own);
            assertThat(cluster.host("node1").has(PKI + "front-proxy-ca.key")).isFalse();
            List<Path> withKeys = filesWithKeys(folder.resolve("state"));
            assertThat(withKeys).singleElement().satisfies(file -> {
                assertThat(file).hasFileName("admin.conf");
                assertThat(repaired.out()).contains(file.toString()).doesNotContain("PRIVATE KEY", "key-data");
            });
            cluster.all(host -> host.shell("cp -an /root/pki/. " + PKI));
            lab.assertKubeadmWorks();
        }
    }

    private static List<Path> filesWithKeys(Path directory) throws IOException {
        var found = new ArrayList<Path>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).matches("(?s).*(PRIVATE KEY|key-data).*")) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    @Test
    void aRenewalCausesNoOutageAndAnExpiredCaIsExtended(@TempDir Path folder) throws IOException {
        try (RepairLab lab = RepairLab.kubeadm(folder)) {
            var certificates = new CertificateLab(lab);
            HostCluster cluster = lab.cluster();

            assertThat(certificates.assertRenewsWithoutOutage().out()).contains("/admin.conf");

            AgedCertificates aged = AgedCertificates.all(cluster, inDays(-1));
            var patch = Json.object();
            String published =
                    cluster.api().get(CLUSTER_INFO).at("/data/kubeconfig").asText();
            patch.putObject("data").put("kubeconfig", aged.apply(published));
            cluster.api().patch(CLUSTER_INFO, patch);
            certificates.age(aged);
            certificates.restartAll();
            lab.awaitCause("ca-expired");

            CliResult refused = lab.jangada("recover", "run", "--yes");
            var _ = lab.succeeds("certificates", "renew", "--ca", "--yes");

            assertThat(refused.code()).isEqualTo(5);
            assertThat(refused.out()).contains("jangada certificates renew --ca");
            certificates.assertRenewed();
            lab.assertHealthy();
            lab.assertKubeadmWorks();
        }
    }
}
