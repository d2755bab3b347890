package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Lab;
import dev.jangada.lab.SourceCluster;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The overview and the metrics after accidents in a real cluster and its repository. */
@Tag("release")
@Tag("web-ui")
@Lab
@Timeout(180)
class OverviewTest {

    private final List<String> links = new CopyOnWriteArrayList<>();

    /** The overview after "Check again". */
    private static String overview(BrowserSession browser) throws Exception {
        return browser.get("/?since=" + Instant.now()).body();
    }

    private static String headline(String page) {
        return page.replaceFirst("(?s).*?<h1[^>]*>(.*?)</h1>.*", "$1")
                .replaceAll("<[^>]*>", "")
                .strip();
    }

    @Test
    void aSecondBackupIsRefusedWhileOneRuns(@SourceCluster ControlPlane cluster, @TempDir Path folder)
            throws Exception {
        var isRefused = new CountDownLatch(1);
        try (FaultProxy proxy = FaultProxy.before(cluster)) {
            SampleCluster sample = SampleCluster.of(folder, proxy.kubeconfig());
            Files.writeString(folder.resolve("jangada.yaml"), """
                cluster: {name: production}
                repository: {url: ./repository, passwordFile: ./passphrase, cache: none}
                selection: {includeNamespaces: [default], includeKinds: [configmaps]}
                """);
            try (PageServer server = PageServer.start(0, sample.changeable(), (_, link) -> links.add(link));
                    var browser = new BrowserSession(server.address())) {
                browser.get(links.getLast());
                String key = "key="
                        + BrowserSession.formKey(browser.get("/backups/create").body());
                proxy.inject(_ -> {
                    try {
                        var _ = isRefused.await(2, TimeUnit.MINUTES);
                    } catch (InterruptedException ended) {
                        Thread.currentThread().interrupt();
                    }
                    return Fault.NONE;
                });
                assertThat(browser.post("/backups/create", key).statusCode()).isEqualTo(303);

                var second = browser.post("/backups/create", key + "&tag=before-upgrade");

                isRefused.countDown();
                assertThat(second.statusCode()).isEqualTo(409);
                assertThat(second.body()).contains("Your backup was not started");
                assertThat(browser.get("/backups/create?started=1").body()).contains("was created");
                browser.post("/backups/create", key + "&tag=before-upgrade");
                assertThat(browser.get("/backups/create?started=1").body()).contains("retention keeps it");
            }
        }
    }

    @Test
    void eachAccidentIsTheHeadlineAndAMetric(@SourceCluster ControlPlane cluster, @TempDir Path folder)
            throws Exception {
        String objects = IntStream.range(0, 10)
                .mapToObj(i -> "{apiVersion: v1, kind: ConfigMap, metadata: {name: c" + i
                        + ", namespace: overview, labels: {lost: soon}}}")
                .collect(Collectors.joining(
                        "\n---\n", "---\n{apiVersion: v1, kind: Namespace, metadata: {name: overview}}\n---\n", "\n"));
        cluster.kubectl(
                        "create",
                        "-f",
                        Files.writeString(folder.resolve("objects.yaml"), objects)
                                .toString())
                .orFail();
        SampleCluster sample = SampleCluster.of(folder, cluster.kubeconfig());
        // Other tests create and delete objects in the same cluster.
        Files.writeString(folder.resolve("jangada.yaml"), """
            cluster: {name: production}
            repository: {url: ./repository, passwordFile: ./passphrase, cache: none}
            selection: {includeNamespaces: [overview], includeKinds: [namespaces, configmaps]}
            """);
        try (PageServer server = PageServer.start(0, sample.changeable(), (_, link) -> links.add(link));
                var browser = new BrowserSession(server.address())) {
            browser.get(links.getLast());
            String key = "key="
                    + BrowserSession.formKey(browser.get("/backups/create").body());
            String started = browser.post("/backups/create", key)
                    .headers()
                    .firstValue("Location")
                    .orElseThrow();
            String created = headline(browser.get(started).body());
            assertThat(created).matches("Backup \\w{8} was created");
            String id = created.split(" ", -1)[1];
            assertThat(Files.readString(folder.resolve(".local/state/jangada/audit.log")))
                    .contains("backup-started");
            assertThat(headline(browser.get("/").body())).startsWith("Cluster up, newest backup not verified");
            assertThat(browser.get("/").body())
                    .contains("What is protected", "Turn on the protections")
                    .doesNotContain(">Nothing.<", "backup drill");

            cluster.kubectl("delete", "configmaps", "-n", "overview", "-l", "lost=soon", "--wait=false")
                    .orFail();
            String page = overview(browser);
            assertThat(headline(page)).isEqualTo("10 objects are gone since the newest backup");
            assertThat(page).contains("/compare?left=backup%3A" + id);
            assertThat(browser.get("/metrics").body()).contains("severity=\"note\",code=\"objects-gone\"} 1");

            cluster.kubectl("delete", "namespace", "overview", "--wait=false").orFail();
            assertThat(headline(overview(browser))).matches("Namespace overview is (gone|being deleted)");
            assertThat(browser.get("/backups/create").body()).contains("Before you continue", "Namespace overview is");

            Files.move(folder.resolve("repository"), folder.resolve("moved"));
            assertThat(headline(overview(browser))).isEqualTo("The backup repository cannot be read");
            assertThat(browser.get("/metrics").body()).contains("jangada_repository_up{cluster=\"production\"} 0");
            Files.move(folder.resolve("moved"), folder.resolve("repository"));

            damagePacks(folder.resolve("repository/data"));
            assertThat(headline(overview(browser))).isEqualTo("Backup " + id + " cannot be read");
            browser.post("/backups/" + id + "/verify", key);
            HttpResponse<String> damaged = browser.get("/backups/" + id);
            assertThat(damaged.statusCode()).isEqualTo(200);
            assertThat(damaged.body()).contains("Damaged backup of", "Verify now", "Remove this backup");
            assertThat(headline(browser.get("/").body()))
                    .as("without Check again")
                    .isEqualTo("Backup " + id + " is damaged");
        } finally {
            cluster.kubectl("delete", "namespace", "overview", "--wait=false", "--ignore-not-found")
                    .orFail();
        }
    }

    @Test
    void aBackupFromThePagesReportsItsVolumes(@SourceCluster ControlPlane cluster, @TempDir Path folder)
            throws Exception {
        // The PV of this PVC does not exist, so the controller marks it as lost.
        cluster.kubectl("create", "namespace", "lost-volume").orFail();
        cluster.apply(KubeYaml.read("""
                {apiVersion: v1, kind: PersistentVolumeClaim,
                 metadata: {name: data, namespace: lost-volume, annotations: {pv.kubernetes.io/bind-completed: 'yes'}},
                 spec: {accessModes: [ReadWriteOnce], volumeName: gone, resources: {requests: {storage: 1Gi}}}}"""));
        SampleCluster sample = SampleCluster.of(folder, cluster.kubeconfig());
        Files.writeString(folder.resolve("jangada.yaml"), """
                cluster: {name: production}
                repository: {url: ./repository, passwordFile: ./passphrase, cache: none}
                selection: {includeNamespaces: [lost-volume], includeKinds: [namespaces, persistentvolumeclaims]}
                volumes: true
                """);
        try (PageServer server = PageServer.start(0, sample.changeable(), (_, link) -> links.add(link));
                var browser = new BrowserSession(server.address())) {
            cluster.kubectl(
                            "wait",
                            "pvc/data",
                            "-n",
                            "lost-volume",
                            "--for=jsonpath={.status.phase}=Lost",
                            "--timeout=2m")
                    .orFail();
            browser.get(links.getLast());
            String key = "key="
                    + BrowserSession.formKey(browser.get("/backups/create").body());
            String started = browser.post("/backups/create", key)
                    .headers()
                    .firstValue("Location")
                    .orElseThrow();

            String page = browser.get(started).body();

            assertThat(headline(page)).matches("Backup \\w{8} was created, but volume data is missing");
            assertThat(page).contains("lost-volume/data: The PVC has lost its PV gone.");
            assertThat(overview(browser)).contains("newest backup partial");
            assertThat(browser.get("/volumes").body()).contains("lost-volume/data", "The PVC has lost its PV gone.");
        } finally {
            cluster.kubectl("delete", "namespace", "lost-volume", "--wait=false")
                    .orFail();
        }
    }

    private static void damagePacks(Path data) throws Exception {
        try (Stream<Path> files = Files.walk(data)) {
            for (Path pack : files.filter(Files::isRegularFile).toList()) {
                Files.write(pack, new byte[(int) Files.size(pack)]);
            }
        }
    }
}
