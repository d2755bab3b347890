package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.Api;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** All hosts are lost. The cluster is installed again on others, with new addresses and new CAs, and gets a backup. */
@Tag("nightly")
@Tag("lost-hosts")
@Tag("lab")
@Tag("root")
@Timeout(900)
class ReinstalledHostsTest {

    private static final String ACCOUNT = "/api/v1/namespaces/default/serviceaccounts/default";

    @TempDir
    Path folder;

    @Test
    void oldTokensAndCertificatesAreAcceptedByNewHosts() throws IOException {
        try (HostCluster lost = start()) {
            ServedObjects.eventually("the account", () -> lost.api().answers(ACCOUNT));
            ObjectNode request = Json.object();
            request.put("apiVersion", "authentication.k8s.io/v1").put("kind", "TokenRequest");
            request.putObject("spec").put("expirationSeconds", 86_400);
            String token = lost.api()
                    .post(ACCOUNT + "/token", request)
                    .at("/status/token")
                    .asText();
            ObjectNode secret = TestObjects.object("Secret", "sealed");
            secret.putObject("stringData").put("password", "x");
            lost.api().post("/api/v1/namespaces/default/secrets", secret);
            BackupFixture fixture =
                    BackupFixture.onDirectory(folder, Files.copy(lost.kubeconfig(), folder.resolve("admin.conf")));
            fixture.init();
            fixture.must("backup", "create", "--inventory", lost.inventory().toString());
            lost.all(SystemdHost::cutPower);
            try (HostCluster fresh = start()) {
                String inventory = fresh.inventory().toString();
                String plan = fixture.must("recover", "plan", "--from", "backup:latest", "--inventory", inventory);
                assertThat(plan).contains("node1, node2, node3, node4: restore the CAs and keys from the backup");
                fixture.must("recover", "run", "--yes", "--from", "backup:latest", "--inventory", inventory);

                try (var api = new Api(
                        fresh.api().server(),
                        lost.authority().context(lost.authority().client("someone", "system:masters")))) {
                    assertThat(api.get("/api/v1/namespaces/default/secrets/sealed")
                                    .at("/data/password")
                                    .asText())
                            .isEqualTo("eA==");
                }
                assertThat(fresh.host("node1")
                                .run(
                                        "kubectl",
                                        "--kubeconfig=/dev/null",
                                        "--server=https://127.0.0.1:6443",
                                        "--certificate-authority=/etc/kubernetes/ssl/ca.crt",
                                        "--token=" + token,
                                        "auth",
                                        "whoami")
                                .orFail())
                        .contains("system:serviceaccount:default:default");
            }
        }
    }

    private static HostCluster start() {
        return HostCluster.start(
                options -> options.masters(3).workers(1).kubernetes().encryptedSecrets());
    }
}
