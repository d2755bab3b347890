package dev.jangada.kubespray.playbook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.plan.WrittenInventories;
import dev.jangada.kubespray.release.KubesprayReleases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("installation")
class SecretMaskTest {

    @TempDir
    private Path folder;

    private SecretMask mask() throws IOException {
        Path inventory = Files.writeString(folder.resolve("hosts.yaml"), """
            all:
              hosts:
                node1:
                  ansible_become_password: hunter22
                  ansible_ssh_pass: 77441122
                  tls_key_password: "first line\\nsecond line"
                  registry_auth: [{username: ana, password: 'S3cret+ly'}]
                  kube_network_plugin: calico
              children:
                kube_control_plane: {hosts: {node1: {}}}
            """);
        return SecretMask.of(new PlannedCluster(WrittenInventories.read(inventory), KubesprayReleases.of("2.31.0")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "echo hunter22 to S3cret+ly | echo ******** to ********",
                "  second line | ********",
                "sudo: 77441122 | sudo: ********",
                "client-key-data: LS0tLS1CRUdJTiBSU0EgUFJJVkFURSBLRVktLS0tLQo= rest | client-key-data: ******** rest",
                "kubeadm join 10.0.0.11:6443 --token abcdef.0123456789abcdef | kubeadm join 10.0.0.11:6443 --token"
                        + " ********",
                "-----BEGIN RSA PRIVATE KEY-----\\nMIIE\\n-----END RSA PRIVATE KEY-----\\nrest | ********\\nrest",
                "{\"password\": \"other\"} | {\"password\": \"********\"}",
                "curl -H Authorization: Bearer eyJhbGciOiJSUzI1NiJ9.e30.abc | curl -H Authorization: Bearer ********",
                "TASK [etcd : Check certs] calico node1 10.233.0.0/18 | TASK [etcd : Check certs] calico node1"
                        + " 10.233.0.0/18",
            })
    void secretsAreReplacedAndNothingElse(String line, String shown) throws IOException {
        assertThat(mask().hide(line)).isEqualTo(shown);
    }

    @Test
    void credentialsInUrlsAndKubeadmsCertificateKeyAreHidden() throws IOException {
        String key = "0123456789abcdef".repeat(4);
        assertThat(mask().hide("https://ana:Planted@mirror/runc?X-Amz-Signature=Planted&a=1 certificate key:\n" + key))
                .isEqualTo("https://********@mirror/runc?X-Amz-Signature=********&a=1 certificate key:\n********");
    }

    @Test
    void theNameOfATaskStaysReadable() throws IOException {
        assertThat(mask().hideInName("Write secrets for encrypting secret data at rest with hunter22"))
                .isEqualTo("Write secrets for encrypting secret data at rest with ********");
    }

    /** As Ansible's task {@code debug} prints a list of lines. */
    @Test
    void aKeyOfSeveralLinesIsHiddenAndWhatFollowsIsNot() throws IOException {
        SecretMask.Lines lines = mask().lines();
        assertThat(Stream.of(
                                "    \"-----BEGIN RSA PRIVATE KEY-----\",",
                                "    \"DEK-Info: AES-128-CBC,0123\",",
                                "    \"MIIEpAIBAAKCAQEA7yn3bRHQ5FHMQ\",",
                                "    \"Ab==\",",
                                "    \"-----END RSA PRIVATE KEY-----\"",
                                "TASK [etcd : Check certs] ****")
                        .map(lines::hide))
                .containsExactly(
                        "    \"********",
                        "********",
                        "********",
                        "********",
                        "    \"-----END RSA PRIVATE KEY-----\"",
                        "TASK [etcd : Check certs] ****");
    }

    @Test
    void aKeyThatIsCutOffIsHiddenToTheEnd() throws IOException {
        assertThat(mask().hide("key: -----BEGIN PRIVATE KEY----- MIIEvQ")).isEqualTo("key: ********");
    }
}
