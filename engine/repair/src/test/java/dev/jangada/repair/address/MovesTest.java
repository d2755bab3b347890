package dev.jangada.repair.address;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.pki.Authorities;
import dev.jangada.hosts.pki.PkiFile;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.pki.Authority;
import dev.jangada.repair.address.Moves.Move;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How addresses are replaced in text, in the files of a host and in ConfigMaps. */
@Tag("gate")
@Tag("repair")
class MovesTest {

    private static final Authorities NO_AUTHORITIES = Authorities.of(Map.of());
    private static final Moves SWAP = new Moves(List.of(
            new Move("node1", "10.0.0.1", "10.0.0.2", /* isReused= */ false),
            new Move("node2", "10.0.0.2", "10.0.0.1", /* isReused= */ false),
            new Move("node3", "fd00::3", "fd01::3", /* isReused= */ false)));

    static Authorities withKey(Authority authority) {
        return Authorities.of(Map.of(
                "/etc/kubernetes/pki/ca.crt", authority.self().certificatePem().getBytes(StandardCharsets.UTF_8),
                "/etc/kubernetes/pki/ca.key", authority.self().keyPem().getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a=https://10.0.0.1:2380,b=https://10.0.0.2:2380 | a=https://10.0.0.2:2380,b=https://10.0.0.1:2380
            --node-ip=10.0.0.1,fd00::3                      | --node-ip=10.0.0.2,fd01::3
            server: https://[FD00:0::3]:6443                | server: https://[fd01::3]:6443
            - 10.0.0.1                                      | - 10.0.0.2
            10.0.0.1=https://10.0.0.1:2380                  | 10.0.0.1=https://10.0.0.2:2380
            """)
    void addressesAreReplacedInOnePass(String before, String after) {
        assertThat(SWAP.apply(before)).isEqualTo(after);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://10.0.0.11:6443",
                "110.0.0.1",
                "1.10.0.0.1",
                "10.0.0.1.example.com",
                "[fd00::33]",
                "fd00::3:1",
                "999.0.0.1 12:30:15",
                "--hostname-override=10.0.0.1",
                "ETCD_NAME=\"10.0.0.1\"",
                "user: system:node:10.0.0.1",
                "member-10.0.0.1.pem"
            })
    void otherAddressesAndNamesStay(String text) {
        assertThat(SWAP.apply(text)).isEqualTo(text);
    }

    @Test
    void linesOfTheHostsFileThatWereCorrectedStay() {
        assertThat(SWAP.applyToHostsFile(
                        "10.0.0.1 node1\n10.0.0.1\tnode2.cluster.local\n10.0.0.1 node22\n10.0.0.2 endpoint"))
                .isEqualTo("10.0.0.2 node1\n10.0.0.1\tnode2.cluster.local\n10.0.0.2 node22\n10.0.0.1 endpoint");
    }

    @Test
    void aWorkerKeepsTheAddressThatItGotFromAnotherNodeAndRestartsItsProxy() {
        // Kubespray's manifest has the output of sha1sum for the configuration.
        var files = new AddressFiles(
                "worker",
                Map.of(
                        "/etc/kubernetes/kubelet.env", "--node-ip=10.0.0.1",
                        "/etc/kubernetes/kubelet.conf", "server: https://10.0.0.1:6443",
                        "/etc/kubernetes/manifests/nginx-proxy.yml",
                                "nginx-cfg-checksum: bd2182788219b3126e9f00ccafabc76ff6893c97",
                        "/etc/nginx/nginx.conf", "server 10.0.0.1:6443;"),
                true);

        assertThat(files.nodeIp()).contains("10.0.0.1");
        assertThat(files.rewritten(SWAP, NO_AUTHORITIES))
                .containsOnly(
                        Map.entry("/etc/kubernetes/kubelet.conf", "server: https://10.0.0.2:6443"),
                        Map.entry("/etc/nginx/nginx.conf", "server 10.0.0.2:6443;"),
                        Map.entry(
                                "/etc/kubernetes/manifests/nginx-proxy.yml",
                                "nginx-cfg-checksum: ce165d06ab49f0a335beac29808872572090f195"));
    }

    @Test
    void certificatesAreReissuedExceptOnWorkers() throws CertificateParsingException {
        Authority authority = Authority.create("kubernetes");
        String path = "/etc/kubernetes/pki/apiserver.crt";
        Map<String, String> texts =
                Map.of(path, authority.server("api", "10.0.0.1", "10.0.0.11").certificatePem());

        String reissued = new AddressFiles("node1", texts, false)
                .rewritten(SWAP, withKey(authority))
                .getOrDefault(path, "");

        assertThat(PkiFile.certificatesIn(reissued).getFirst().getSubjectAlternativeNames())
                .<Object>map(List::getLast)
                .contains("10.0.0.2", "10.0.0.11")
                .doesNotContain("10.0.0.1");
        assertThat(new AddressFiles("worker", texts, true).rewritten(SWAP, withKey(authority)))
                .isEmpty();
    }

    @Test
    void aConfigMapIsSwappedOnlyOnceAndOthersAreNamed() {
        ObjectNode configMap = Json.object().put("kind", "ConfigMap");
        configMap.withObject("/metadata").put("name", "cni");
        configMap.withObject("/data").put("hosts", "first\n10.0.0.1\n").put("other", "10.0.0.11");

        ObjectNode patch = ConfigMaps.of(SWAP).patch(configMap).orElseThrow();

        assertThat(patch.path("data")).isEqualTo(Json.object().put("hosts", "first\n10.0.0.2\n"));
        assertThat(ConfigMaps.of(SWAP).patch(patch)).isEmpty();
        ObjectNode list = Json.object();
        list.putArray("items").add(configMap).add(patch);
        assertThat(ConfigMaps.of(SWAP).withOldAddresses(list)).containsExactly("ConfigMap cni");
    }
}
