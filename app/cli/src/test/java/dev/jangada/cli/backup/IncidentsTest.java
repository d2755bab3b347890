package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.CliResult;
import dev.jangada.hosts.inventory.ansible.ShellWords;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeReceiver;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Accidents in a real cluster: the recorder notifies each of them once, and the command in the message restores the objects. */
@Tag("release")
@Tag("continuous-backup")
@Standalone
@Timeout(600)
@SuppressWarnings("NullAway.Init") // start() sets the fields
class IncidentsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** More than an incident needs of one kind. */
    private static final int MANY = 12;

    private static final String SHOP = "/api/v1/namespaces/shop";
    private static final String WIDGETS = "/apis/example.com/v1/namespaces/default/widgets";

    @TempDir
    Path folder;

    @AutoClose
    private ControlPlane cluster;

    @AutoClose
    private FakeReceiver receiver;

    @AutoClose
    private ChildJvm recorder;

    private BackupFixture user;

    @Test
    void routineWorkIsQuietAndADeletedNamespaceIsRestored() throws Exception {
        start("secrets");
        rollOutDrainAndExpire();
        deleteNamespace(1);

        String command = notifications().getFirst().path("command").asText();
        assertThat(list().path("incidents")).singleElement().satisfies(incident -> {
            assertThat(incident.path("command").asText()).isEqualTo(command);
            assertThat(incident.path("counts")).isEqualTo(KubeYaml.read("{configmaps: 1, secrets: 1}"));
        });
        await(() -> list().at("/incidents/0").has("restored"));
        assertThat(user.must("backup", "incidents", "--since", "1h"))
                .contains("Namespace shop was deleted", "Resolved", "1 mass deletion")
                .doesNotContain(command);
        assertThat(user.run("backup", "incidents", "--since", "soon").code()).isEqualTo(2);
    }

    @Test
    void anUndoIsNoIncident() throws Exception {
        start("secrets");
        deleteSecrets(1);
        String restore = BackupFixture.json(user.must("restore", "list", "-o", "json"))
                .at("/restores/0/id")
                .asText();

        user.must("restore", "undo", restore, "--yes", "--confirm=" + MANY);

        assertThat(user.must("restore", "report", restore))
                .contains("undone by")
                .doesNotContain("To undo");
        undoACopy();
        assertThat(items("/apis/coordination.k8s.io/v1/leases"))
                .noneMatch(lease -> lease.toString().contains("jangada"));
        // A later accident is reported after anything that the undo could have caused.
        deleteNamespace(2);
        assertThat(notifications().getLast().path("command").asText()).doesNotContain("kube-system");
    }

    @Test
    @Tag("nightly")
    void aCrdAndManyObjectsAreRestored() throws Exception {
        start("secrets");
        deleteCrd(1);
        deleteSecrets(2);

        JsonNode listed = list().path("incidents");
        assertThat(listed.get(0).path("counts")).isEqualTo(KubeYaml.read("secrets: " + MANY));
        assertThat(listed.get(1).path("deletedCrds"))
                .containsExactly(Json.object().textNode("widgets.example.com"));
    }

    @Test
    @Tag("nightly")
    void everythingIsEncryptedAndTheRecorderIsKilled() throws Exception {
        start("'*.*'");
        deleteNamespace(1);
        recorder.kill();
        recorder = user.start("backup", "record");
        deleteCrd(2);
        assertThat(list().path("incidents")).hasSize(2);
    }

    private void start(String encrypted) throws IOException {
        Path keys = Files.writeString(folder.resolve("encryption.yaml"), """
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
            - resources: [%s]
              providers: [{aescbc: {keys: [{name: one, secret: MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=}]}}]
            """.formatted(encrypted));
        cluster = ControlPlane.start(options -> options.apiServerFlags(
                "--encryption-provider-config=" + keys, "--event-ttl=3s", "--lease-reuse-duration-seconds=1"));
        receiver = FakeReceiver.start();
        // The path has to be quoted in the commands.
        user = BackupFixture.onDirectory(folder.resolve("ana's files"), cluster);
        Path settings = user.folder().resolve("jangada.yaml");
        Files.writeString(
                settings,
                Files.readString(settings).replace("etcd:\n", "etcd:\n    encryptionConfigFile: " + keys + "\n"));
        Files.writeString(
                settings,
                "notify: {webhookUrlFile: " + receiver.writeUrl(folder.resolve("url")) + "}\n",
                StandardOpenOption.APPEND);
        user.init();
        assertThat(user.run("backup", "incidents").err()).contains("schedule install --continuous");
        recorder = user.start("backup", "record");
        recorder.await(() -> recorder.out().lines().count() >= 2, TIMEOUT);
    }

    private void rollOutDrainAndExpire() {
        cluster.api().post("/api/v1/nodes", object("v1", "Node", "worker"));
        cluster.api().post("/apis/apps/v1/namespaces/default/deployments", KubeYaml.read("""
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              replicas: %d
              revisionHistoryLimit: 0
              strategy: {type: Recreate}
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {nodeName: worker, terminationGracePeriodSeconds: 0, containers: [{name: web, image: "web:1"}]}
            """.formatted(MANY)));
        await(() -> pods("web:1").size() == MANY);
        for (JsonNode pod : pods("web:1")) {
            cluster.api()
                    .post(
                            "/api/v1/namespaces/default/configmaps",
                            owned(
                                    object(
                                            "v1",
                                            "ConfigMap",
                                            pod.at("/metadata/name").asText()),
                                    pod));
        }
        cluster.kubectl("set", "image", "deployment/web", "web=web:2").orFail();
        await(() -> pods("web:2").size() == MANY
                && items("/api/v1/namespaces/default/configmaps").size() == 1);
        cluster.kubectl("drain", "worker").orFail();
        cluster.api().delete("/apis/apps/v1/namespaces/default/deployments/web");
        await(() -> items("/api/v1/pods").isEmpty() && items("/api/v1/events").isEmpty());
    }

    private List<JsonNode> pods(String image) {
        return items("/api/v1/pods").stream()
                .filter(pod -> pod.at("/spec/containers/0/image").asText().equals(image))
                .toList();
    }

    private void deleteNamespace(int number) {
        cluster.api().post("/api/v1/namespaces", object("v1", "Namespace", "shop"));
        cluster.api().post(SHOP + "/secrets", object("v1", "Secret", "db"));
        cluster.api().post(SHOP + "/configmaps", object("v1", "ConfigMap", "settings"));
        cluster.api().patch(SHOP + "/configmaps/settings", KubeYaml.read("data: {last: write}"));
        cluster.api().delete(SHOP);

        restore(number, "Namespace shop was deleted");
        assertThat(cluster.api()
                        .get(SHOP + "/configmaps/settings")
                        .at("/data/last")
                        .asText())
                .isEqualTo("write");
        assertThat(items(SHOP + "/secrets")).hasSize(1);
    }

    private void undoACopy() {
        cluster.api().post("/api/v1/namespaces/default/configmaps", object("v1", "ConfigMap", "settings"));
        user.must("backup", "create", "-n", "default");
        String restore = BackupFixture.json(user.must(
                        "restore",
                        "--from",
                        "backup:latest",
                        "-n",
                        "default",
                        "--namespace-mapping",
                        "default=copy",
                        "--yes",
                        "-o",
                        "json"))
                .path("id")
                .asText();
        // As with a Pod that is still terminating, the namespace takes something with it.
        String uid =
                cluster.api().get("/api/v1/namespaces/copy").at("/metadata/uid").asText();
        await(() -> cluster.api().answers("/api/v1/namespaces/copy/serviceaccounts/default"));
        cluster.api().post("/api/v1/namespaces/copy/pods", KubeYaml.read("""
            apiVersion: v1
            kind: Pod
            metadata:
              name: web
              ownerReferences: [{apiVersion: v1, kind: Namespace, name: copy, uid: %s, controller: true}]
            spec: {containers: [{name: web, image: "web:1"}]}
            """.formatted(uid)));
        user.must("restore", "undo", restore, "--yes", "--confirm=2");
        await(() -> !cluster.api().answers("/api/v1/namespaces/copy"));
    }

    private void deleteCrd(int number) {
        cluster.api().post("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", KubeYaml.read("""
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: widgets.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {kind: Widget, plural: widgets}
              versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
            """));
        cluster.awaitEstablished("widgets.example.com");
        await(() -> cluster.api().answers(WIDGETS));
        cluster.api().post(WIDGETS, object("example.com/v1", "Widget", "blue"));
        cluster.api().delete("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.example.com");

        restore(number, "CRD widgets.example.com was deleted");
        assertThat(items(WIDGETS)).hasSize(1);
    }

    private void deleteSecrets(int number) {
        String secrets = "/api/v1/namespaces/kube-system/secrets";
        for (int i = 0; i < MANY; i++) {
            cluster.api().post(secrets, object("v1", "Secret", "token-" + i));
        }
        cluster.api().delete(secrets);

        restore(number, "objects were deleted in namespace kube-system");
        assertThat(items(secrets)).hasSize(MANY);
    }

    /** Waits for a notification, and runs its command as a shell would, without any other option than {@code --yes}. */
    private void restore(int number, String title) {
        recorder.await(() -> notifications().size() >= number, TIMEOUT);
        assertThat(notifications()).hasSize(number);
        JsonNode notification = notifications().getLast();
        assertThat(notification.path("text").asText()).contains(title);
        // A test is quicker than a person, and than the recorder's next upload.
        await(() -> list().path("incidents").findValues("command").size() == number);
        var words = new ArrayList<>(ShellWords.of(notification.path("command").asText()));
        assertThat(words.removeFirst()).isEqualTo("jangada");
        words.add("--yes");
        CliResult restored = CliResult.withEnvironment(
                Map.of(
                        "XDG_STATE_HOME",
                        user.folder().resolve("state").toString(),
                        "XDG_CACHE_HOME",
                        folder.resolve("cache").toString()),
                false,
                words.toArray(String[]::new));
        assertThat(restored.code()).as("%s: %s", words, restored).isZero();
    }

    private List<JsonNode> notifications() {
        return receiver.requests().stream()
                .map(FakeReceiver.Request::json)
                .filter(json -> json.path("topic").asText().equals("incident"))
                .toList();
    }

    private JsonNode list() {
        return BackupFixture.json(user.must("backup", "incidents", "-o", "json"));
    }

    private List<JsonNode> items(String path) {
        return cluster.api().get(path).path("items").valueStream().toList();
    }

    private void await(BooleanSupplier condition) {
        Wait.until(TIMEOUT, condition, () -> new IllegalStateException(recorder.out() + recorder.err()));
    }

    private static ObjectNode object(String apiVersion, String kind, String name) {
        ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", name);
        return object;
    }

    private static ObjectNode owned(ObjectNode object, JsonNode pod) {
        object.withObject("/metadata")
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "Pod")
                .put("name", pod.at("/metadata/name").asText())
                .put("uid", pod.at("/metadata/uid").asText());
        return object;
    }
}
