package dev.jangada.kubespray.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.jangada.kubespray.check.Finding;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.mirror.FakeDownloadDefaults;
import dev.jangada.kubespray.mirror.MirrorCa;
import dev.jangada.kubespray.mirror.MirrorVariables;
import dev.jangada.kubespray.plan.WrittenInventories;
import dev.jangada.kubespray.playbook.Passwords;
import dev.jangada.kubespray.playbook.PlaybookRunner;
import dev.jangada.kubespray.playbook.SecretMask;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.kubespray.toolchain.Toolchain;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import dev.jangada.problem.Problem;
import dev.jangada.settings.MirrorSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real Ansible evaluates a small list of downloads for two hosts, which are both this machine. */
@Tag("release")
@Tag("installation")
@Standalone
class DownloadsTest {

    private static final List<String> HOSTS = List.of("control", "worker");

    private final Authority authority = Authority.createWithKeyIdentifiers("mirror-ca");

    @TempDir
    private Path folder;

    private HttpsServer server;
    private String address;

    @BeforeEach
    void startMirror() throws IOException {
        startMirror(authority.withKeyIdentifiers(authority.server("mirror", "127.0.0.1")));
    }

    private void startMirror(Identity identity) throws IOException {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(authority.context(identity)));
        server.createContext("/", this::answer);
        server.start();
        address = "127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stopMirror() {
        server.stop(0);
    }

    /** The mirror lacks etcd and the proxy image, and its registry wants an anonymous token, as most do. */
    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            if (path.equals("/token")) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("{\"token\": \"anonymous\"}".getBytes(StandardCharsets.UTF_8));
            } else if (path.startsWith("/v2/private/")
                    || (path.startsWith("/v2/") && !exchange.getRequestHeaders().containsKey("Authorization"))) {
                exchange.getResponseHeaders().add("WWW-Authenticate", "Bearer realm=\"https://" + address + "/token\"");
                exchange.sendResponseHeaders(401, -1);
            } else {
                exchange.sendResponseHeaders(path.contains("/etcd/") || path.contains("/library/") ? 404 : 200, -1);
            }
        }
    }

    private Downloads downloads(String variables) throws IOException {
        Path checkout = FakeDownloadDefaults.write(folder.resolve("kubespray"), FakeDownloadDefaults.FILE);
        Path inventory = Files.writeString(folder.resolve("hosts.yaml"), """
                all:
                  vars: {ansible_connection: local, ansible_become: false, ansible_python_interpreter: "{{ ansible_playbook_python }}"}
                  children:
                    kube_control_plane: {hosts: {control: {}}}
                    etcd: {hosts: {control: {}}}
                    kube_node: {hosts: {worker: {}}}
                """);
        // The inventory does not have this group: Kubespray creates it.
        Files.writeString(Files.createDirectories(folder.resolve("group_vars")).resolve("k8s_cluster.yml"), variables);
        var release = KubesprayReleases.of("2.31.0");
        var mirror =
                new MirrorSettings(Optional.of("https://" + address + "/files"), Optional.empty(), Optional.empty());
        Path python = Parts.path("ansible-core").resolve("bin/python");
        var runner = new PlaybookRunner(
                new Toolchain(release, checkout, "0", python, MirrorVariables.of(mirror, checkout)),
                inventory,
                folder.resolve("facts"),
                new Passwords(Map.of(), Map.of()),
                SecretMask.of(new PlannedCluster(WrittenInventories.read(inventory), release)));
        return new Downloads(runner, Files.createTempDirectory(folder, "run"), checkout);
    }

    private List<String> sentences(List<Finding> findings) {
        return findings.stream()
                .map(finding -> finding.severity().word() + " "
                        + finding.sentence(Locale.ENGLISH).replace(address, "MIRROR"))
                .toList();
    }

    @Test
    void theListFollowsTheInventoryWhichWinsOverTheMirror() throws IOException {
        List<Download> list = downloads("""
                helm_enabled: true
                kube_version: 1.33.4
                github_url: https://user:Planted-Secret@own.invalid
                """).list("aarch64");
        assertThat(list)
                .extracting(
                        item -> item.source() + " " + item.location().replace(address, "MIRROR") + " " + item.hosts())
                .containsExactly(
                        "https://files.invalid/helm https://own.invalid/helm [control, worker]",
                        "https://files.invalid/tool-aarch64 https://own.invalid/tool-aarch64 [control, worker]",
                        "https://other.invalid/etcd/v1.33.4.tgz https://MIRROR/files/other.invalid/etcd/v1.33.4.tgz [control]",
                        "other.invalid/library/proxy:v1 MIRROR/library/proxy:v1 [worker]",
                        "registry.invalid/kube-apiserver:v1.33.4 MIRROR/kube-apiserver:v1.33.4 [control, worker]",
                        "registry.invalid/kube-controller-manager:v1.33.4 MIRROR/kube-controller-manager:v1.33.4 [control, worker]",
                        "registry.invalid/kube-proxy:v1.33.4 MIRROR/kube-proxy:v1.33.4 [control, worker]",
                        "registry.invalid/kube-scheduler:v1.33.4 MIRROR/kube-scheduler:v1.33.4 [control, worker]",
                        "registry.invalid/pause:3.10 MIRROR/pause:3.10 [control, worker]");
        assertThat(list.get(1).checksum()).contains("sha256:00");
    }

    @Test
    void everythingThatIsMissingIsReportedAtOnce() throws IOException {
        var ca = new MirrorCa(authority.self().certificatePem());
        assertThat(sentences(downloads("pause_image_repo: '{{ kube_image_repo }}/private/pause'")
                        .check(HOSTS, Optional.of(ca))))
                .containsExactly(
                        "error control cannot download https://MIRROR/files/other.invalid/etcd/v1.34.3.tgz: HTTP 404 Not Found.",
                        "error worker cannot pull MIRROR/library/proxy:v1: HTTP 404 Not Found.",
                        "warning The images on MIRROR were not checked from control, worker, because the registry requires a login: HTTP 401 Unauthorized.");
    }

    /** Ansible downloads the files with the host's Python. The container runtime pulls the images, and is less strict. */
    @Test
    void aCertificateWithoutKeyIdentifiersFailsOnlyTheFiles() throws IOException {
        stopMirror();
        startMirror(authority.server("mirror", "127.0.0.1"));
        var ca = new MirrorCa(authority.self().certificatePem());
        assertThat(sentences(downloads("helm_enabled: false").check(List.of("worker"), Optional.of(ca))))
                .containsExactly(
                        "error The TLS certificate of https://MIRROR is not trusted on worker: Missing Authority Key Identifier.",
                        "error worker cannot pull MIRROR/library/proxy:v1: HTTP 404 Not Found.");
    }

    /** Both requests are held between Ansible's choice of the TLS settings and their use. */
    @Test
    void parallelRequestsKeepTheirOwnTlsSettings() throws IOException {
        try (InputStream module = Downloads.class.getResourceAsStream("jangada_probe.py")) {
            Files.copy(module, folder.resolve("jangada_probe.py"));
        }
        String script = """
                import sys, threading, types, urllib.request
                sys.path.insert(0, sys.argv[1])
                from jangada_probe import Probe, ThreadPoolExecutor
                both, create = threading.Barrier(2, timeout=60), urllib.request.Request.__init__
                urllib.request.Request.__init__ = lambda *words, **more: (both.wait(), create(*words, **more))[1]
                def cause(verify):
                    probe = Probe(types.SimpleNamespace(params={"validate_certs": verify}), "")
                    return (probe.try_file({"location": sys.argv[2], "username": "", "password": ""}) or {}).get("cause")
                print(*ThreadPoolExecutor(2).map(cause, [True, False]))
                """;
        String python = Parts.path("ansible-core").resolve("bin/python").toString();

        CommandResult result = CommandResult.of(
                List.of(python, "-c", script, folder.toString(), "https://" + address + "/files"), new byte[0]);

        assertThat(result.orFail()).isEqualTo("untrusted None\n");
    }

    @Test
    void aServerThatFailsAsAWholeIsOneFinding() throws IOException {
        // The server speaks TLS only, so plain HTTP gets no answer.
        List<Finding> findings = downloads("helm_enabled: true\ngithub_url: http://" + address)
                .check(List.of("worker"), Optional.empty());
        assertThat(sentences(findings))
                .satisfiesExactly(
                        files -> assertThat(files).startsWith("error worker cannot connect to http://MIRROR: "),
                        images -> assertThat(images)
                                .startsWith("error The TLS certificate of MIRROR is not trusted on worker: "));
    }

    @Test
    void aListThatAnsibleCannotEvaluateIsNeverTakenAsEmpty() throws IOException {
        String broken = "github_url: '{{ undefined_server }}'";
        assertThat(sentences(downloads(broken).check(List.of("worker"), Optional.empty())))
                .singleElement()
                .asString()
                .contains("warning The downloads of worker could not be checked", "'undefined_server' is undefined");
        assertThatThrownBy(() -> downloads(broken).list("x86_64"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("'undefined_server' is undefined");
    }
}
