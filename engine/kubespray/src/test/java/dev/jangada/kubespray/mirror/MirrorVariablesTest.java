package dev.jangada.kubespray.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import dev.jangada.problem.Problem;
import dev.jangada.settings.MirrorSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("installation")
class MirrorVariablesTest {

    @TempDir
    private Path folder;

    /** Source: the tags v2.28.0, v2.24.0 and v2.23.0 of Kubespray. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                FakeDownloadDefaults.FILE,
                "roles/kubespray-defaults/defaults/main/download.yml",
                "roles/download/defaults/main/main.yml"
            })
    void oneUrlReplacesEveryPublicServer(String file) throws IOException {
        var mirror = new MirrorSettings(Optional.of("http://mirror:8080/files/"), Optional.empty(), Optional.empty());
        JsonNode variables = MirrorVariables.of(mirror, FakeDownloadDefaults.write(folder, file));
        assertThat(variables).isEqualTo(KubeYaml.read("""
                github_url: http://mirror:8080/files/files.invalid
                etcd_download_url: "http://mirror:8080/files/other.invalid/etcd/v{{ kube_version }}.tgz"
                kube_image_repo: mirror:8080
                proxy_image_repo: mirror:8080/library/proxy
                containerd_registries_mirrors:
                - {prefix: "mirror:8080", server: "http://mirror:8080", mirrors: [{host: "http://mirror:8080", capabilities: [pull, resolve]}]}
                docker_insecure_registries: ["mirror:8080"]
                crio_insecure_registries: ["mirror:8080"]
                """));
    }

    @Test
    void aRegistryWithAPrivateCaIsVerifiedAndLeavesFilesAlone() throws IOException {
        var mirror =
                new MirrorSettings(Optional.empty(), Optional.of("https://harbor/k8s"), Optional.of(Path.of("ca")));
        JsonNode variables = MirrorVariables.of(mirror, FakeDownloadDefaults.write(folder, FakeDownloadDefaults.FILE));
        assertThat(variables).isEqualTo(KubeYaml.read("""
                kube_image_repo: harbor/k8s
                proxy_image_repo: harbor/k8s/library/proxy
                containerd_registries_mirrors:
                - prefix: harbor
                  server: https://harbor
                  mirrors: [{host: "https://harbor", capabilities: [pull, resolve], ca: [/etc/containerd/mirror-ca.crt]}]
                """));
    }

    @Test
    void withoutAMirrorTheCheckoutIsNotRead() {
        assertThat(MirrorVariables.of(MirrorSettings.NONE, folder)).isEmpty();
    }

    @Test
    void onlyTheCertificatesOfTheCaFileGoToHosts() throws IOException {
        Identity ca = Authority.create("mirror").self();
        String text = (ca.keyPem() + ca.certificatePem()).replace("\n", "\r\n");
        Path file = Files.writeString(folder.resolve("ca.pem"), text, StandardCharsets.UTF_16);
        var mirror = new MirrorSettings(Optional.of("https://mirror"), Optional.empty(), Optional.of(file));
        assertThat(MirrorCa.of(mirror).orElseThrow().pem()).isEqualToIgnoringNewLines(ca.certificatePem());

        Files.writeString(file, ca.keyPem());
        assertThatThrownBy(() -> MirrorCa.of(mirror))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("does not contain a valid PEM certificate");
    }

    @Test
    void theCaFileIsReadUpToItsLimit() throws IOException {
        String pem = Authority.create("mirror").self().certificatePem();
        Path file = Files.writeString(folder.resolve("ca.pem"), "\n".repeat((1 << 20) - pem.length()) + pem);
        var mirror = new MirrorSettings(Optional.of("https://mirror"), Optional.empty(), Optional.of(file));
        assertThat(MirrorCa.of(mirror).orElseThrow().pem()).isEqualToIgnoringNewLines(pem);

        Files.writeString(file, "\n" + Files.readString(file));
        assertThatThrownBy(() -> MirrorCa.of(mirror)).hasMessageContaining("exceeds the limit of 1,048,576 bytes");
    }
}
