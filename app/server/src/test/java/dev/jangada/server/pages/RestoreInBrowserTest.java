package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.compare.Converter;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Lab;
import dev.jangada.lab.LabException;
import dev.jangada.lab.SourceCluster;
import dev.jangada.lab.Wait;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreListener;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.Restores;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.VolumeBackups;
import dev.jangada.restore.apply.Applier;
import dev.jangada.restore.plan.OverwritePlanner;
import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores that could leave an application stopped or without its data. The cluster has no nodes, so no Pod runs. */
@Tag("release")
@Tag("web-ui")
@Lab
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestoreInBrowserTest {

    private static final String APPLICATION = """
        apiVersion: v1
        kind: Namespace
        metadata: {name: NAME}
        ---
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: NAME}
        spec:
          capacity: {storage: 1Gi}
          accessModes: [ReadWriteOnce]
          csi: {driver: disk.example.com, volumeHandle: NAME}
          claimRef: {namespace: NAME, name: data-db-0}
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: data-db-0, namespace: NAME}
        spec: {accessModes: [ReadWriteOnce], storageClassName: "", volumeName: NAME, resources: {requests: {storage: 1Gi}}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: banner, namespace: NAME}
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db, namespace: NAME}
        spec:
          selector: {matchLabels: {app: db}}
          template:
            metadata: {labels: {app: db}}
            spec: {containers: [{name: db, image: db}]}
          volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """;

    /** A copy of it would take the requests of its original. */
    private static final String INGRESS = """
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {name: site}
        spec: {rules: [{host: ledger.example.com}]}
        """;

    private final List<String> links = new CopyOnWriteArrayList<>();
    private final ControlPlane cluster;
    private Path folder;
    private SampleCluster sample;
    private PageServer server;
    private Chromium browser;
    private Tab tab;

    RestoreInBrowserTest(@SourceCluster ControlPlane cluster) {
        this.cluster = cluster;
    }

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        folder = temporary;
        sample = SampleCluster.of(folder, cluster.kubeconfig());
        // Other tests create and delete objects in the same cluster.
        Files.writeString(folder.resolve("jangada.yaml"), """
            cluster: {name: production}
            repository: {url: ./repository, passwordFile: ./passphrase, cache: none}
            selection: {includeNamespaces: [ledger-*]}
            """);
        server = PageServer.start(0, sample.changeable(), (_, link) -> links.add(link));
        browser = Chromium.start(folder.resolve("profile"));
        tab = browser.open();
        tab.open(links.getLast());
        tab.await("Overview");
    }

    @AfterAll
    void stop() {
        browser.close();
        server.close();
    }

    private void install(String namespace) throws IOException {
        Path file = Files.writeString(folder.resolve("application.yaml"), APPLICATION.replace("NAME", namespace));
        cluster.kubectl("apply", "-f", file.toString()).orFail();
        Wait.until(
                Duration.ofMinutes(1),
                () -> get(namespace, "pvc/data-db-0", ".status.phase").equals("Bound")
                        && !get(namespace, "pod/db-0", ".metadata.name").isEmpty(),
                () -> new LabException("no Pod or bound PVC in " + namespace));
    }

    private String get(String namespace, String object, String field) {
        return cluster.kubectl("get", "-n", namespace, object, "--ignore-not-found", "-o", "jsonpath={" + field + "}")
                .orFail()
                .strip();
    }

    private void click(String words) {
        tab.click(words);
        tab.awaitFinished();
    }

    private void look(String name) throws IOException {
        Looks.inBothLanguages(
                tab, tab.run("location.origin + location.pathname").asText() + "?", name);
    }

    /** Backs up an application, and plans its copy with new volumes. */
    private void planCopy(String namespace, String more) throws IOException {
        install(namespace);
        if (!more.isEmpty()) {
            Path file = Files.writeString(folder.resolve("more.yaml"), more);
            cluster.kubectl("apply", "-n", namespace, "-f", file.toString()).orFail();
        }
        tab.open(server.address() + "/backups/create?lang=en");
        click("Back up production now");
        tab.await("was created");
        tab.open(server.address() + "/restore?new-volumes=1&namespace=" + namespace + "&into=copy-of-" + namespace);
        tab.awaitFinished();
        click("Create plan");
    }

    private void deselect(String object) {
        tab.run("[...document.querySelectorAll('label')].find(label => label.innerText.endsWith('%s')).click()"
                .formatted(object));
    }

    @Test
    void aRestoreThatHoldsSomethingBackIsIncompleteUntilTheUserInsists() throws IOException {
        planCopy("ledger-held", INGRESS);
        assertThat(tab.text()).contains("The restore will be incomplete", "Ingress copy-of-ledger-held/site");
        look("plan-held-back");
        deselect("/db");
        click("Continue to confirm");
        assertThat(tab.text()).contains("The restore will be incomplete");
        tab.click("In production: create 3");
        tab.await("Incomplete: 3 objects written");
        assertThat(get("copy-of-ledger-held", "ingress/site", ".metadata.name")).isEmpty();
        // The report stays live, because the PVC gets no volume.
        Looks.at(tab, "report-held-back", Looks.DESK, false);

        click("Plan start regardless");
        assertThat(tab.text()).contains("Plan: create 1", "holds nothing back");
        look("plan-forced-start");
        click("Continue to confirm");
        click("In production: create 1");

        assertThat(tab.heading()).isEqualTo("Completed: 1 object");
        assertThat(get("copy-of-ledger-held", "ingress/site", ".metadata.name")).isEqualTo("site");
        assertThat(folder.resolve(".local/state/jangada/audit.log")).content().contains("\"force\":\"true\"");
    }

    @Test
    void aPlanThatHoldsSomethingBackCanBeMadeAgainWithForce() throws IOException {
        planCopy("ledger-forced", INGRESS);
        assertThat(tab.heading()).isEqualTo("Plan: create 4");

        click("Plan again regardless of the dangers");

        assertThat(tab.heading()).isEqualTo("Plan: create 5");
        assertThat(tab.text())
                .contains("holds nothing back", "ledger.example.com")
                .doesNotContain("regardless of the dangers");
        assertThat(tab.text()).containsPattern("jangada restore plan .* --force");
    }

    @Test
    void anUndoThatKeepsAChangedObjectCanBePlannedAgainWithForce() throws IOException {
        install("ledger-undone");
        tab.open(server.address() + "/backups/create?lang=en");
        click("Back up production now");
        tab.await("was created");
        cluster.kubectl("delete", "cm/banner", "-n", "ledger-undone").orFail();
        tab.open(server.address() + "/restore?namespace=ledger-undone");
        tab.awaitFinished();
        click("Create plan");
        click("Continue to confirm");
        // The report stays live, because the Pod does not start.
        tab.click("In production: create 1");
        tab.await("Plan undo");
        cluster.kubectl("patch", "cm/banner", "-n", "ledger-undone", "-p={\"data\":{\"text\":\"new\"}}")
                .orFail();
        click("Plan undo");
        assertThat(tab.heading()).doesNotContain("delete");

        click("Plan again regardless of the dangers");

        assertThat(tab.heading()).isEqualTo("Plan: delete 1");
        assertThat(tab.text()).contains("holds nothing back").doesNotContain("regardless of the dangers");
    }

    @Test
    void deselectedObjectsStayOutAndNoStatefulSetStartsWithoutItsPvc() throws IOException {
        planCopy("ledger-part", "");
        deselect("/banner");
        click("Update the plan");
        assertThat(tab.text())
                .contains("1 is deselected", "jangada restore resume")
                .doesNotContain("restore plan");

        deselect("/data-db-0");
        click("Continue to confirm");
        String reason = "without its data, because the PVC copy-of-ledger-part/data-db-0 was excluded";
        assertThat(tab.text()).contains("2 are deselected", "1 cannot be restored", reason);
        look("plan-deselected");
        click("Continue to confirm");
        tab.click("In production: create 1");

        tab.await("1 object completed, 1 failed");
        assertThat(tab.text()).contains(reason);
        assertThat(cluster.kubectl("get", "-n", "copy-of-ledger-part", "sts,pvc,cm", "-o", "name")
                        .orFail())
                .doesNotContain("db", "banner");
    }

    @Test
    void deselectedObjectsStayOutOfAPlanWithStoppedWorkloads() throws IOException {
        planCopy("ledger-again", "");
        deselect("/banner");
        click("Plan again with workloads stopped");

        assertThat(tab.heading()).isEqualTo("Plan: create 3");
        assertThat(tab.text()).contains("1 is deselected").doesNotContain("Plan again with workloads stopped");
    }

    @Test
    void aVolumeRestoreThatEndsEarlyNamesItsStoppedWorkloadsAndCanBeUndone() throws IOException {
        install("ledger-down");
        String crashed = overwriteUntilTheStop("ledger-down", new IllegalStateException("the server crashes"));
        assertThat(get("ledger-down", "statefulset/db", ".spec.replicas")).isEqualTo("0");

        tab.open(server.address() + "/restore/" + crashed);
        assertThat(tab.text()).contains("These workloads are stopped", "StatefulSet ledger-down/db");
        look("volume-restore-down");
        click("Plan undo");
        click("Continue to confirm");
        click("In production: change 1");

        assertThat(get("ledger-down", "statefulset/db", ".spec.replicas")).isEqualTo("1");
    }

    @Test
    void aStoppedVolumeRestoreStartsItsWorkloadsAgainAndCanBeEnded() throws IOException {
        install("ledger-up");
        String stopped = overwriteUntilTheStop("ledger-up", new CancellationException());
        assertThat(get("ledger-up", "statefulset/db", ".spec.replicas")).isEqualTo("1");

        tab.open(server.address() + "/restore/" + stopped);
        assertThat(tab.text()).doesNotContain("These workloads are stopped");
        click("Plan undo");
        look("volume-restore-end");
        click("Continue to confirm");
        click("In production: end the interrupted restore");

        tab.open(server.address() + "/restore/" + stopped);
        assertThat(tab.heading()).isEqualTo("This restore was undone");
    }

    /** Applies an overwrite until it waits for the Pod to stop. Its files are a stand-in, because it does not get to them. */
    private String overwriteUntilTheStop(String namespace, RuntimeException end) {
        var pvc = new ObjectKey(RestoredKinds.PVC, namespace, "data-db-0");
        var backups = new VolumeBackups() {
            @Override
            public Optional<StoredData> find(ObjectKey key) {
                return Optional.of(new StoredData("0123abcd", Instant.now(), 1000, "live", false));
            }

            @Override
            public List<Reason> notes(List<PlanEntry> entries) {
                return List.of();
            }

            @Override
            public Optional<Reason> obstacle() {
                return Optional.empty();
            }
        };
        var listener = new RestoreListener() {
            @Override
            public void onWait(Reason what) {
                throw end;
            }
        };
        Restores restores = sample.changeable().unattended().restores();
        RestoreFolder restore = restores.create();
        try (LiveSource live = LiveCluster.open(
                new KubeconfigContext(Optional.of(cluster.kubeconfig()), Optional.empty(), "live"),
                Duration.ofMinutes(1))) {
            var data = new PlannedData(PlannedData.Use.OVERWRITE, backups.find(pvc), List.of(), true);
            Plan plan = new OverwritePlanner(live, restores.key())
                    .plan(
                            restore,
                            "backup:0123abcd",
                            List.of(new OverwritePlanner.Overwrite(pvc, pvc, data)),
                            List.of(),
                            backups);
            var applier = new Applier(
                    plan, restore, live, live, Converter.NONE, Transform.NONE, restores.key(), Duration.ZERO, listener);
            assertThatThrownBy(applier::run).isSameAs(end);
        }
        return restore.id();
    }
}
