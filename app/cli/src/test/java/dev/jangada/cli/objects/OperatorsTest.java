package dev.jangada.cli.objects;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.jangada.cli.CliResult;
import dev.jangada.kube.dump.DumpSource;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.Api;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Lab;
import dev.jangada.lab.SourceCluster;
import dev.jangada.lab.TargetCluster;
import dev.jangada.lab.Wait;
import dev.jangada.problem.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * What ten operators put into a cluster comes back in another one: their definitions, what people wrote, and what the
 * operators generated. The manifests are in {@code operators.yaml}.
 */
@Tag("release")
@Tag("objects")
@Lab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperatorsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String NAMESPACE = "operators";
    private static final String LABEL = "jangada.dev/test=operators";

    private final ControlPlane source;
    private final ControlPlane target;
    private final List<ObjectNode> manifests = new ArrayList<>();

    OperatorsTest(@SourceCluster ControlPlane source, @TargetCluster ControlPlane target) throws IOException {
        this.source = source;
        this.target = target;
        try (InputStream yaml = Objects.requireNonNull(OperatorsTest.class.getResourceAsStream("operators.yaml"));
                var documents = new YAMLMapper().readerFor(ObjectNode.class).<ObjectNode>readValues(yaml)) {
            manifests.add(Json.object().put("apiVersion", "v1").put("kind", "Namespace"));
            manifests.getFirst().putObject("metadata").put("name", NAMESPACE);
            documents.forEachRemaining(manifests::add);
        }
        manifests.forEach(object -> object.withObject("/metadata/labels").put("jangada.dev/test", NAMESPACE));
    }

    /** First all definitions that nothing owns, as the server makes their kinds ready together; then the rest in the order of the file. */
    @BeforeAll
    void create() {
        Api api = source.api();
        List<ObjectNode> definitions = manifests.stream()
                .filter(object -> isDefinition(object)
                        && object.at("/metadata/ownerReferences").isEmpty())
                .toList();
        for (ObjectNode definition : definitions) {
            api.post(api.resources().collection(definition), definition.deepCopy());
        }
        definitions.forEach(definition -> awaitKind(api, definition));
        for (ObjectNode manifest : manifests) {
            if (definitions.contains(manifest)) {
                continue;
            }
            ObjectNode object = manifest.deepCopy();
            for (JsonNode owner : object.at("/metadata/ownerReferences")) {
                String collection = api.resources()
                        .collection(
                                owner.path("apiVersion").asText(),
                                owner.path("kind").asText(),
                                NAMESPACE);
                ((ObjectNode) owner)
                        .set(
                                "uid",
                                api.get(collection + "/" + owner.path("name").asText())
                                        .at("/metadata/uid"));
            }
            if (object.path("kind").asText().equals("Pod")) {
                await(api, "/api/v1/namespaces/" + NAMESPACE + "/serviceaccounts/default");
            }
            api.post(api.resources().collection(object), object);
            awaitKind(api, object);
        }
        // Discovery lags behind.
        String kinds = String.join(",", definitions());
        Wait.until(
                TIMEOUT,
                () -> jangada(source.kubeconfig(), "get", kinds, "-A").code() == 0,
                () -> new IllegalStateException("not served: " + kinds));
    }

    private static boolean isDefinition(ObjectNode object) {
        return object.path("kind").asText().equals("CustomResourceDefinition");
    }

    private static void awaitKind(Api api, ObjectNode definition) {
        for (JsonNode version : definition.at("/spec/versions")) {
            if (version.path("served").asBoolean()) {
                String path = "/apis/" + definition.at("/spec/group").asText() + "/"
                        + version.path("name").asText();
                await(api, path + "/" + definition.at("/spec/names/plural").asText() + "?limit=1");
                await(api, path);
            }
        }
    }

    private static void await(Api api, String path) {
        Wait.until(TIMEOUT, () -> api.answers(path), () -> new IllegalStateException("no answer to " + path));
    }

    private List<String> definitions() {
        return manifests.stream()
                .filter(OperatorsTest::isDefinition)
                .map(object -> object.at("/metadata/name").asText())
                .toList();
    }

    /** The shared clusters are as before. */
    @AfterAll
    void delete() {
        List.of(source, target).parallelStream().forEach(cluster -> {
            var _ = cluster.kubectl(
                    "patch",
                    "applications.argoproj.io",
                    "shop-recife",
                    "-n",
                    NAMESPACE,
                    "--type=merge",
                    "-p",
                    "{\"metadata\":{\"finalizers\":null}}");
            assertThat(cluster.kubectl("delete", "ns,crd", "-l", LABEL).exit()).isZero();
        });
    }

    private static void same(ControlPlane cluster, String before) {
        CliResult diff = jangada(cluster.kubeconfig(), "diff", before, "live", "-l", LABEL);
        assertThat(diff.out()).contains("No differences");
        assertThat(diff.code()).as(diff.out() + diff.err()).isZero();
    }

    @Test
    void everythingComesBackInAnotherCluster(@TempDir Path folder) throws IOException {
        // As people wrote it, without what the server fills in of the definitions' defaults.
        var written = new ByteArrayOutputStream();
        for (ObjectNode manifest : manifests) {
            written.write(Json.bytes(manifest));
            written.write('\n');
        }
        Path file = Files.write(folder.resolve("manifests.json"), written.toByteArray());
        same(source, "dump:" + file);

        Path snapshot = folder.resolve("snap.db");
        CliResult saved = jangada(
                "etcd",
                "save",
                snapshot.toString(),
                "--endpoints",
                source.etcd().endpoint());
        assertThat(saved.code()).as(saved.err()).isZero();
        same(source, "etcd:" + snapshot);

        Path dump = folder.resolve("dump");
        CliResult dumped = jangada(source.kubeconfig(), "dump", dump.toString(), "--all-kinds", "-l", LABEL);
        assertThat(dumped.code()).as(dumped.err()).isZero();
        // All but the Pod, which its controller makes again.
        assertThat(keys(dump))
                .containsExactlyInAnyOrderElementsOf(manifests.stream()
                        .filter(object -> !object.path("kind").asText().equals("Pod"))
                        .map(object -> KubeObject.of(object).key())
                        .toList());

        CliResult restored = jangada(target.kubeconfig(), "restore", "--from", "dump:" + dump, "-l", LABEL, "--yes");
        // Neither cluster has the Certificate's Issuer.
        assertThat(restored.code()).as(restored.out() + restored.err()).isEqualTo(ExitCode.INCOMPLETE.code());
        assertThat(restored.out())
                .contains(
                        "35 created, 0 changed, 0 deleted, 0 failed.",
                        "will not work: Issuer.cert-manager.io operators/ca (Certificate.cert-manager.io operators/web). ");
        same(target, "dump:" + dump);
        same(target, "etcd:" + snapshot);
    }

    private static List<ObjectKey> keys(Path dump) {
        var keys = new ArrayList<ObjectKey>();
        try (DumpSource source = DumpSource.open(dump)) {
            source.kinds().all().forEach(kind -> source.read(kind, Selection.ALL, object -> keys.add(object.key())));
        }
        return keys;
    }
}
