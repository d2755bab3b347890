package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.TestObjects;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.Layout;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of a cluster with the files of its three hosts, read over SSH. */
@Tag("release")
@Tag("hosts")
@Standalone
@Tag("root")
final class HostFilesTest {

    /** In a CA's key on the hosts, and in the credentials of the inventory. */
    private static final String PLANTED = "Mark3d-chave-da-jangada";

    private static final String KEYS = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
            - resources: [secrets]
              providers:
              - secretbox: {keys: [{name: s1, secret: "QUJDREVGR0hJSktMTU5PUFFSU1RVVldYWVowMTIzNDU="}]}
            """;

    /** As kubeadm writes it, with the keys in another directory than the container knows. */
    private static final String API_SERVER = """
            apiVersion: v1
            kind: Pod
            spec:
              containers:
              - command:
                - kube-apiserver
                - --encryption-provider-config=/keys/encryption.yaml
                - --etcd-servers-overrides=/events#https://10.9.8.7:2383;https://10.9.8.8:2383
                volumeMounts:
                - {mountPath: /keys, name: keys}
              volumes:
              - hostPath: {path: /srv/api-server/keys}
                name: keys
            """;

    /** What a file is, as both sides print it. */
    private static final String LISTING =
            "cd \"$1\" && find etc/kubernetes etc/ssl/etcd srv -printf '%p %y %m %U %G %T@ %l\\n'"
                    + " | grep -v hostile | sort";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static ControlPlane cluster;
    private static HostCluster hosts;

    @TempDir
    private static Path settings;

    @TempDir
    private Path folder;

    @BeforeAll
    @SuppressWarnings("NullAway")
    static void start() throws IOException {
        Path keys = Files.writeString(settings.resolve("encryption.yaml"), KEYS);
        cluster = ControlPlane.start(
                options -> options.withoutControllerManager().apiServerFlags("--encryption-provider-config=" + keys));
        ObjectNode secret = TestObjects.object("Secret", "tesouro");
        secret.putObject("stringData").put("mapa", "x");
        cluster.api().post("/api/v1/namespaces/default/secrets", secret);
        hosts = HostCluster.start(
                options -> options.masters(3).layout(Layout.DOCKER).sshOnly());
        hosts.all(HostFilesTest::fill);
        // What another person with root's rights on a host could leave there.
        SystemdHost node1 = hosts.host("node1");
        node1.run("ln", "-s", "/etc/shadow", "/etc/kubernetes/hostile-link").orFail();
        node1.run("touch", "/etc/kubernetes/hostile\nhostile").orFail();
        node1.run("mkfifo", "/etc/kubernetes/hostile-pipe").orFail();
        // Unusual places for certificates, and what kubeadm and restores leave behind.
        hosts.host("node2").shell("""
                mkdir -p /opt/etcd-pki /etc/cilium/certs /etc/kubernetes/.before-restore-1 /etc/kubernetes/tmp/kubeadm-backup-etcd-1
                touch /opt/etcd-pki/ca.pem /opt/etcd-pki/ca-key.pem /etc/cilium/certs/key.pem /etc/kubernetes/.before-restore-1/old
                touch /etc/ssl/shared.pem /etc/ssl/unrelated.pem
                truncate -s 61M /etc/kubernetes/tmp/kubeadm-backup-etcd-1/0.tmp
                printf '%s\\n' ETCD_TRUSTED_CA_FILE=/opt/etcd-pki/ca.pem ETCD_PEER_TRUSTED_CA_FILE=/etc/ssl/shared.pem >>/etc/etcd.env
                """);
        // A file that nobody can read.
        node1.run("touch", "/etc/kubernetes/hostile-disk").orFail();
        node1.run("mount", "--bind", "/proc/1/mem", "/etc/kubernetes/hostile-disk")
                .orFail();
        Path credentials = Files.createDirectories(hosts.inventory().resolveSibling("credentials"));
        Files.writeString(credentials.resolve("kube_encrypt_token.creds"), PLANTED);
    }

    private static void fill(SystemdHost host) {
        host.write("/etc/kubernetes/manifests/kube-apiserver.yaml", API_SERVER);
        host.write("/etc/kubernetes/ssl/ca.key", PLANTED);
        host.write("/srv/api-server/keys/encryption.yaml", KEYS);
        host.run("ln", "-sfn", "/etc/kubernetes/ssl", "/etc/kubernetes/pki").orFail();
        host.run("chown", "nobody:daemon", "/etc/kubernetes/ssl").orFail();
        host.run("chmod", "2750", "/etc/kubernetes/ssl").orFail();
    }

    @AfterAll
    static void stop() {
        hosts.close();
        cluster.close();
    }

    @Test
    void theFilesOfAllHostsComeBackAndNothingLeaks() throws IOException {
        BackupFixture fixture = BackupFixture.onDirectory(folder, cluster);
        fixture.init();
        var leaks = new TreeSet<String>();
        CommandResult created;
        try (ChildJvm create = fixture.start(
                "backup", "create", "-v", "--inventory", hosts.inventory().toString())) {
            create.await(
                    () -> {
                        look(Path.of("/proc", Long.toString(create.pid()), "cmdline"), leaks);
                        look(Path.of("/proc", Long.toString(create.pid()), "environ"), leaks);
                        lookBelow(folder, leaks);
                        return create.out().contains("cais");
                    },
                    TIMEOUT);
            created = create.awaitEnd(TIMEOUT);
        }
        lookBelow(folder, leaks);
        assertThat(created.exit()).as(created.stderr()).isZero();
        assertThat(leaks).isEmpty();
        assertThat(created.stdout() + created.stderr())
                .doesNotContain(PLANTED)
                .contains("node1, node2, node3", "hostile-link", "hostile-disk", "https://10.9.8.7:2383");

        JsonNode shown = BackupFixture.json(fixture.must("backup", "show", "-o", "json"));
        JsonNode manifest = shown.path("manifest");
        assertThat(manifest.path("notCovered").toString()).doesNotContain("host-files");
        assertThat(manifest.path("encryptedValues").toString())
                .isEqualTo("{\"count\":1,\"decrypted\":1,"
                        + "\"configuration\":\"hosts/node1/srv/api-server/keys/encryption.yaml\"}");
        assertThat(manifest.at("/hosts/0/missing").findValuesAsText("what"))
                .containsExactlyInAnyOrder(
                        "/etc/kubernetes/hostile?hostile",
                        "/etc/kubernetes/hostile-link",
                        "/etc/kubernetes/hostile-disk");
        assertThat(manifest.at("/hosts/1/missing")).isEmpty();
        // With etcd in Docker, its parameters are in a script.
        assertThat(manifest.at("/hosts/1/paths").toString()).contains("/etc/etcd.env", "/usr/local/bin/etcd\"");
        assertThat(fixture.must("backup", "verify")).contains("intact");

        String wanted = hosts.host("node1").run("sh", "-c", LISTING, "sh", "/").orFail();
        assertThat(wanted).contains("ssl/ca.key f 600", "pki l 777", "ssl d 2750");
        Path restored = folder.resolve("restored");
        fixture.restic()
                .must(
                        "restore",
                        shown.path("id").asText(),
                        "--include",
                        "/hosts/node1",
                        "--target",
                        restored.toString());
        assertThat(listing(restored.resolve("hosts/node1"))).isEqualTo(wanted);
        assertThat(restored.resolve("hosts/node1/etc/kubernetes/ssl/ca.key")).hasContent(PLANTED);

        // What has not changed is the same tree in the next backup, so that it needs no space.
        String next = BackupFixture.json(fixture.must(
                        "backup",
                        "create",
                        "-o",
                        "json",
                        "--inventory",
                        hosts.inventory().toString()))
                .path("id")
                .asText();
        assertThat(tree(fixture, next))
                .isPresent()
                .isEqualTo(tree(fixture, shown.path("id").asText()));

        Path tar = folder.resolve("backup.tar");
        fixture.must("backup", "export", "--tar", tar.toString());
        Path unpacked = Files.createDirectory(folder.resolve("unpacked"));
        CommandResult.of(
                        List.of("tar", "-xpf", tar.toString(), "--strip-components=1", "-C", unpacked.toString()),
                        new byte[0])
                .orFail();
        assertThat(listing(unpacked.resolve("hosts/node1"))).isEqualTo(wanted);
        Path node2 = unpacked.resolve("hosts/node2");
        assertThat(List.of("opt/etcd-pki/ca-key.pem", "etc/cilium/certs/key.pem", "etc/ssl/shared.pem"))
                .allSatisfy(file -> assertThat(node2.resolve(file)).exists());
        assertThat(List.of("etc/ssl/unrelated.pem", "etc/kubernetes/.before-restore-1"))
                .allSatisfy(file -> assertThat(node2.resolve(file)).doesNotExist());
        assertThat(unpacked.resolve("workstation/inventory/credentials/kube_encrypt_token.creds"))
                .hasContent(PLANTED);
    }

    @Test
    void theKeysOnTheHostsDecryptSecretsAndTheListOfHostsComesBack() throws IOException {
        BackupFixture fixture = BackupFixture.onDirectory(folder, cluster);
        fixture.init();
        JsonNode created = BackupFixture.json(fixture.must(
                "backup",
                "create",
                "--no-api",
                "-o",
                "json",
                "--inventory",
                hosts.inventory().toString()));
        assertThat(created.path("complete").asBoolean()).isTrue();
        assertThat(fixture.must(
                        "get", "secrets", "-n", "default", "--from", "backup:latest@" + created.path("revision")))
                .contains("tesouro");

        Path written = folder.resolve("new.yaml");
        fixture.must("backup", "export", "--settings", written.toString());
        assertThat(CliResult.withEnvironment(Map.of(), false, "hosts", "list", "--config", written.toString())
                        .out())
                .contains("node3", hosts.host("node3").address());
    }

    /** The hash of everything that a backup holds of the hosts. */
    private static Optional<Id> tree(BackupFixture fixture, String id) {
        try (var backend = new LocalBackend(Path.of(fixture.url()));
                Repository repository = Repository.open(
                        backend, BackupFixture.PASSPHRASE.toCharArray(), RepositoryOptions.defaults())) {
            Id root = repository.snapshots().load(Id.parse(id)).tree();
            return repository.tree(root).find("hosts").flatMap(Node::subtree);
        }
    }

    private static String listing(Path root) {
        return CommandResult.of(List.of("sh", "-c", LISTING, "sh", root.toString()), new byte[0])
                .orFail();
    }

    /** The backup is needed most when hosts are failing. */
    @Test
    void aHostThatIsDownMakesTheBackupPartial() throws IOException {
        BackupFixture fixture = BackupFixture.onDirectory(folder, cluster);
        fixture.init();
        SystemdHost node3 = hosts.host("node3");
        node3.cutPower();
        try {
            var result = fixture.run(
                    "backup",
                    "create",
                    "-o",
                    "json",
                    "--inventory",
                    hosts.inventory().toString());
            assertThat(result.code()).isEqualTo(ExitCode.INCOMPLETE.code());
            JsonNode created = BackupFixture.json(result.out());
            assertThat(created.path("whole").asBoolean(true)).isFalse();
            assertThat(created.path("complete").asBoolean()).isTrue();
            assertThat(created.path("warnings").toString()).contains("The files of host node3 are not in the backup");
            JsonNode manifest = BackupFixture.json(fixture.must("backup", "show", "latest", "-o", "json"))
                    .path("manifest");
            assertThat(manifest.path("notCovered").toString()).contains("host-files");
            assertThat(manifest.at("/hosts/1/files").asInt()).isPositive();
            assertThat(manifest.at("/hosts/2/files").asInt()).isZero();
        } finally {
            node3.boot();
        }
    }

    private static void lookBelow(Path directory, Set<String> leaks) {
        try (var all = Files.walk(directory)) {
            all.filter(Files::isRegularFile).forEach(file -> look(file, leaks));
        } catch (IOException | UncheckedIOException changing) {
            // The next look sees more.
        }
    }

    private static void look(Path file, Set<String> leaks) {
        try {
            if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(PLANTED)) {
                leaks.add(file.toString());
            }
        } catch (IOException gone) {
            // It was temporary.
        }
    }
}
