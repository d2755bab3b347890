package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.repository.ResticCli;
import dev.jangada.files.Directories;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.NewMachines;
import dev.jangada.lab.storage.MultiPlatformRegistry;
import dev.jangada.lab.storage.MultiPlatformRegistry.Image;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A kubeadm cluster of two nodes has images by tag and by digest, with two platforms, from a private registry and from one inside the
 * cluster, and one that was only imported. The tests continue each other, until the hosts and the registries are gone.
 */
@Tag("nightly")
@Tag("images")
@Tag("lab")
@Tag("root")
@Timeout(2400)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // set before all tests
final class ImagesTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(6);
    private static final String CTR = "ctr --namespace=k8s.io ";
    private static final String KUBECTL = "kubectl --kubeconfig=/etc/kubernetes/admin.conf ";
    private static final String IMAGE_IDS =
            "get pods -n shop -o custom-columns=:metadata.labels.app,:spec.nodeName,:..imageID --no-headers | sort";

    private Path folder;
    private Path settings;
    private VolumeLab lab;
    private Workstation user;
    private MultiPlatformRegistry hub;
    private MultiPlatformRegistry secret;
    private Image web;
    private Image pinned;
    private Image internal;
    private Image report;
    private Image latest;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        folder = temporary;
        lab = VolumeLab.start(1);
        lab.installPostgres();
        hub = new MultiPlatformRegistry(lab, "hub.test", 5000, folder.resolve("layers")).start(false);
        secret = new MultiPlatformRegistry(lab, "private.test", 5001, folder.resolve("layers")).start(true);
        web = hub.push("team/web", 30_000_000);
        pinned = hub.push("pinned", 100_000);
        report = hub.push("report", 100_000);
        latest = hub.push("latest", 100_000);
        internal = secret.push("internal", 100_000);
        lab.apply(
                "shop",
                """
                {apiVersion: v1, kind: Secret, type: kubernetes.io/dockerconfigjson, metadata: {name: pull},
                  stringData: {.dockerconfigjson: '{"auths": {"private.test": {"username": "lab", "password": "caju"}}}'}}
                ---
                {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: "@yearly",
                  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "%s"}]}}}}}}
                """.formatted(report.byTag())
                        + deployment("web", "node1", web.byTag(), "IfNotPresent")
                        + deployment("web2", "node2", web.byTag(), "IfNotPresent")
                        + deployment("pinned", "node2", pinned.byTag() + "@" + pinned.digest(), "IfNotPresent")
                        + deployment("internal", "node2", internal.byTag(), "IfNotPresent")
                        + deployment("imported", "node2", VolumeLab.SHELL_IMAGE, "Never")
                        + deployment("latest", "node1", latest.byTag(), "Always"));
        awaitShop();
        user = new Workstation(
                folder.resolve("home"),
                lab.cluster().privateKey(),
                lab.cluster().knownHosts(),
                "");
        settings = user.home().resolve(".config/jangada/clusters/production/jangada.yaml");
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    @Test
    @Order(1)
    void layersThatNodesLackAreFoundElsewhereOrReported() throws IOException {
        assertThat(user.must("jangada setup --cluster production --no-schedule --yes --kubeconfig %s -r %s"
                        .formatted(lab.cluster().kubeconfig(), folder.resolve("backups"))))
                .containsPattern("(?s)To\\s+store\\s+their\\s+container\\s+images\\s+too,\\s+about\\s+\\d+");
        assertThat(user.run("jangada images list").stderr()).contains("has no container images");
        Files.writeString(settings, Files.readString(settings).replaceFirst("(?m)^volumes:\\n", "$0  images: true\n"));
        discard("node1", web);
        discard("node2", pinned);
        discard("node2", internal);
        String tags = lab.cluster().host("node1").shell(CTR + "images list --quiet");

        assertThat(user.must("jangada backup create"))
                .containsIgnoringWhitespaces(
                        "1 image is not stored (" + internal.byTag() + "). No node has all of its layers.");

        int wanted = digests().size() + 1;
        assertThat(digests())
                .containsEntry(web.byTag(), web.digest())
                .containsEntry(pinned.byDigest(), pinned.digest())
                .containsEntry(report.byTag(), report.digest())
                .containsKeys(VolumeLab.SHELL_IMAGE, "registry.k8s.io/pause:3.10.1")
                .doesNotContainKey(Postgres.IMAGE);
        assertThat(user.run("jangada status --timeout 120s").stdout())
                .containsPattern("images +failing")
                .containsIgnoringWhitespaces("%d of %d images stored".formatted(wanted - 1, wanted));
        assertThat(lab.cluster()
                        .host("node1")
                        .shell(CTR + "images list --quiet; ctr --namespace=jangada content list --quiet"))
                .isEqualTo(tags);

        lab.apply("shop", deployment("internal2", "node1", internal.byTag(), "IfNotPresent"));
        awaitShop();
        user.must("jangada backup create");
        assertThat(user.run("jangada status --timeout 120s").stdout())
                .containsPattern("images +on")
                .containsIgnoringWhitespaces("%d of %<d images stored".formatted(wanted));

        JsonNode unchanged = json("jangada backup create -o json").findPath("images");
        assertThat(unchanged.path("stored").asInt()).isEqualTo(wanted);
        assertThat(unchanged.path("storedBytes").asLong()).isLessThan(5_000);
        assertThat(user.must("jangada volumes list")).doesNotContain("_cluster");
    }

    @Test
    @Order(2)
    void resticRestoresALayoutAndCannotSubstituteOne() throws Exception {
        var restic = ResticCli.on(folder.resolve("backups/volumes").toString(), Workstation.passphrase(user.sheet()));
        restic.must("restore", "latest", "--path=/volumes/_cluster/images", "--target=" + folder.resolve("layout"));
        skopeo("copy", "oci:" + folder.resolve("layout/data") + ":" + web.byTag(), "dir:" + folder.resolve("copied"));
        assertThat(folder.resolve("copied").resolve(web.layer().substring("sha256:".length())))
                .isNotEmptyFile();

        // Anyone with the key of the volume data can store something else under the tags of a real one.
        JsonNode real = Json.mapper()
                .readTree(restic.must("snapshots", "latest", "--json", "--path=/volumes/_cluster/images"))
                .get(0);
        Map<String, String> before = digests();
        String tags = real.path("tags").valueStream().map(JsonNode::asText).collect(Collectors.joining(","));
        Process forger = restic.start(
                "backup", "--host=production", "--tag=" + tags, "--stdin", "--stdin-filename=/volumes/_cluster/images");
        try (OutputStream input = forger.getOutputStream()) {
            input.write(1);
        }
        assertThat(forger.waitFor()).isZero();

        assertThat(user.must("jangada images export ~/doubted.tar"))
                .containsIgnoringWhitespaces("no run record confirms it");
        assertThat(user.must("jangada backup create")).containsIgnoringWhitespaces("no run record confirms it");
        assertThat(digests()).isEqualTo(before);
        assertThat(user.must("jangada images list")).doesNotContain("confirms");
    }

    @Test
    @Order(3)
    void aDamagedLayerIsReadAgain() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("backups/volumes/data"))) {
            for (Path pack :
                    files.filter(file -> file.toFile().length() > 1_000_000).toList()) {
                byte[] bytes = Files.readAllBytes(pack);
                bytes[bytes.length / 2] ^= 1;
                Files.delete(pack);
                Files.write(pack, bytes);
            }
        }
        assertThat(user.run("jangada images export ~/damaged.tar").exit()).isEqualTo(ExitCode.CORRUPT.code());
        assertThat(user.home().resolve("damaged.tar")).doesNotExist();

        user.run("jangada schedule run");
        user.run("jangada repository check --read-data");
        user.must("jangada backup create");

        assertThat(user.must("jangada images export ~/healed.tar")).doesNotContain("damaged", "Not stored");
    }

    @Test
    @Order(4)
    void imagesReturnAfterAMistakeInTheSettings() throws IOException {
        Map<String, String> before = digests();
        String right = Files.readString(settings);
        Files.writeString(settings, right.replace("  images: true\n", "  images: true\n  includeImages: [hub/*]\n"));
        assertThat(user.must("jangada backup create"))
                .containsIgnoringWhitespaces("No image in the cluster matches hub/*");
        assertThat(user.run("jangada status --timeout 120s").stdout()).containsPattern("images +failing");

        // No node has the image of the CronJob.
        hub.wipe();
        Files.writeString(settings, right);
        assertThat(user.must("jangada backup create")).doesNotContain("not stored");
        assertThat(digests()).isEqualTo(before);
    }

    @Test
    @Order(5)
    void aDownloadEndsWithItsBackup() throws Exception {
        SystemdHost node = lab.cluster().host("node1");
        String downloads = "pgrep -fc '^ctr .*content fetch' || true";
        lab.apply("stuck", deployment("stuck", "nowhere", "hub.test/stuck:1", "IfNotPresent"));
        var _ = node.shell("pkill -STOP -f 'serve /etc/[h]ub.test'");
        try (ChildJvm backup = user.start("jangada backup create")) {
            backup.await(() -> !node.shell(downloads).strip().equals("0"), TIMEOUT);
        } finally {
            Wait.until(
                    Duration.ofSeconds(20),
                    () -> node.shell(downloads).strip().equals("0"),
                    () -> new LabException("The download goes on"));
            var _ = node.shell("pkill -CONT -f 'serve /etc/[h]ub.test'");
        }
        lab.deleteNamespace("stuck");
        user.must("jangada backup create");
        assertThat(node.shell("ctr --namespace=jangada leases list --quiet")).isBlank();
    }

    @Test
    @Order(6)
    void aRestoreWithoutTheRegistryLeadsToTheStoredImages() throws IOException {
        secret.wipe();
        lab.deleteNamespace("shop");
        lab.cluster()
                .onEachNode(host -> host.shell(
                        "crictl images --quiet --filter 'reference=(hub|private).test/' | xargs crictl rmi"));
        // This node has got something else under the tag since.
        var _ = lab.cluster().host("node1").shell(CTR + "images tag " + VolumeLab.SHELL_IMAGE + " " + web.byTag());
        String own = lab.cluster().host("node1").shell(CTR + "images list name==" + web.byTag());

        String restored = user.run("jangada restore --from backup:latest -n shop --yes --wait-for-pods 45s")
                .stdout();
        CommandResult imported = user.run(printed(restored, "jangada images import") + " --yes");

        assertThat(imported.exit()).isEqualTo(ExitCode.INCOMPLETE.code());
        assertThat(imported.stdout())
                .containsIgnoringWhitespaces(
                        "even without a pull Secret", "Imported 4 images", "imagePullPolicy: Always: shop/latest-");
        assertThat(lab.cluster().host("node1").shell(CTR + "images list name==" + web.byTag()))
                .isEqualTo(own);

        startRegistryInCluster();
        String target = lab.cluster().host("node1").address() + ":5002";
        user.must(printed(imported.stdout(), "jangada images export").replace("images.tar", "~/images.tar"));
        skopeo(printed(imported.stdout(), "skopeo copy")
                .replace("skopeo copy", "copy --dest-tls-verify=false")
                .replace("images.tar", user.home() + "/images.tar")
                .replace("REGISTRY", target)
                .split(" "));
        user.must(printed(imported.stdout(), "jangada restore --from live").replace("REGISTRY", "localhost:5002")
                + " --yes");
        awaitShop();
    }

    @Test
    @Order(7)
    void theSheetAloneRecoversTheClusterOnHostsWithoutAnyImage() throws IOException {
        user.must("jangada backup create");
        String sheet = user.sheet();
        String running = lab.cluster().host("node1").shell(KUBECTL + IMAGE_IDS);
        Map<String, String> stored = digests();
        lab.close();
        Directories.delete(user.home());

        try (var machines = new NewMachines(2, VolumeLab.LOCAL_PATH)) {
            machines.share("docker-registry");
            for (SystemdHost host : machines.hosts()) {
                assertThat(host.shell(CTR + "images list --quiet | xargs " + CTR + "images remove --sync >/dev/null; "
                                + CTR + "content list --quiet"))
                        .isBlank();
                machines.fakeKubeProxy(host, "10.96.0.1");
            }
            SystemdHost first = machines.hosts().getFirst();
            user = new Workstation(
                    folder.resolve("new"), machines.privateKey(), machines.knownHosts(), Workstation.passphrase(sheet));
            String restored = user.must("%s --yes --address node1=%s --address node2=%s"
                    .formatted(
                            Workstation.command(sheet, "setup -r"),
                            first.address(),
                            machines.hosts().getLast().address()));
            String installation = user.must(printed(restored, "jangada setup --address ")
                    .replace("ADDRESS", machines.endpoint())
                    .replace("'", ""));
            assertThat(installation).containsIgnoringWhitespaces("registry mirrors and CAs of the old ones");
            install(printed(installation, "sh /"));
            assertThat(first.has("/etc/containerd/certs.d/hub.test/hosts.toml")).isTrue();

            assertThat(user.must(Workstation.command(sheet, "recover run") + " --yes"))
                    .containsIgnoringWhitespaces(
                            "images were imported",
                            "imagePullPolicy: Always: Deployment.apps shop/latest",
                            "ok: 1 volume was restored");

            var _ = first.shell(KUBECTL + "wait -n shop --for=condition=Ready --timeout=360s pods --all");
            assertThat(first.shell(KUBECTL + IMAGE_IDS)).isEqualToIgnoringWhitespace(running);
            String onNodes = machines.hosts().stream()
                    .map(host -> host.shell(CTR + "images list | awk '{print $1, $3}'"))
                    .collect(Collectors.joining());
            stored.remove(report.byTag());
            stored.forEach((name, digest) -> assertThat(onNodes).contains(name + " " + digest));
        }
    }

    /** The image of PostgreSQL has the C library that the registry needs. */
    private void startRegistryInCluster() {
        lab.apply("registry", """
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: registry}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: registry}
            spec:
              hostNetwork: true
              nodeSelector: {kubernetes.io/hostname: node1}
              containers:
              - name: registry
                image: %s
                command: [sh, -c, 'echo "{version: 0.1, storage: {filesystem: {rootdirectory: /data}}, http: {addr: '':5002''}}" >/tmp/c; exec /registry serve /tmp/c']
                volumeMounts: [{name: data, mountPath: /data}, {name: program, mountPath: /registry}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: registry}}, {name: program, hostPath: {path: %s}}]
            """.formatted(Postgres.IMAGE, lab.cluster().share("docker-registry")));
        lab.awaitReady("registry", "registry");
    }

    /** ssh ignores $HOME, so options name this user's files. */
    private void install(String line) {
        String script = """
                ssh() { command ssh -F none -i "$HOME/.ssh/id_ed25519" -o "UserKnownHostsFile=$HOME/.ssh/known_hosts" "$@"; }
                . "$0"
                """;
        CommandResult result = CommandResult.of(
                List.of(
                        "env",
                        "HOME=" + user.home(),
                        "sh",
                        "-c",
                        script,
                        line.substring("sh ".length()),
                        NewMachines.PREFLIGHT),
                new byte[0]);
        System.out.println(result.stderr() + result.orFail());
    }

    private static String deployment(String name, String node, String image, String pullPolicy) {
        return """
                ---
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: %s}, spec: {selector: {matchLabels: {app: %<s}}, template: {metadata: {labels: {app: %<s}},
                  spec: {nodeSelector: {kubernetes.io/hostname: %s}, imagePullSecrets: [{name: pull}], containers: [{name: main, image: "%s", imagePullPolicy: %s}]}}}}
                """.formatted(name, node, image, pullPolicy);
    }

    private void awaitShop() {
        Wait.until(
                TIMEOUT,
                () -> lab.tryKubectl(
                                        "",
                                        "wait",
                                        "-n",
                                        "shop",
                                        "--for=condition=Available",
                                        "--timeout=5s",
                                        "deployments",
                                        "--all")
                                .exit()
                        == 0,
                () -> new LabException(lab.diagnosis()));
    }

    /** What {@code discard_unpacked_layers} does. */
    private void discard(String node, Image image) {
        var _ = lab.cluster()
                .host(node)
                .shell(CTR + "content remove " + image.layer()
                        + "; ctr leases create --id gc; ctr leases remove --sync gc; ! ls /var/lib/containerd/*content*/blobs/sha256 | grep "
                        + image.layer().substring("sha256:".length()));
    }

    private Map<String, String> digests() throws IOException {
        return json("jangada images list -o json")
                .path("images")
                .valueStream()
                .collect(Collectors.toMap(
                        image -> image.path("name").asText(),
                        image -> image.path("digest").asText(),
                        (one, _) -> one,
                        TreeMap::new));
    }

    private JsonNode json(String command) throws IOException {
        return Json.mapper().readTree(user.run(command).orFail());
    }

    private static void skopeo(String... arguments) {
        Path program = Parts.path("skopeo");
        var _ = CommandResult.of(
                        Stream.concat(
                                        Stream.of(
                                                "env",
                                                "LD_LIBRARY_PATH=" + program.resolveSibling("lib"),
                                                program.toString(),
                                                "--insecure-policy"),
                                        Stream.of(arguments))
                                .toList(),
                        new byte[0])
                .orFail();
    }

    /** The last command in an output that begins like this. */
    private static String printed(String output, String beginning) {
        String line =
                output.lines().filter(text -> text.contains(beginning)).toList().getLast();
        return line.substring(line.indexOf(beginning)).strip();
    }
}
