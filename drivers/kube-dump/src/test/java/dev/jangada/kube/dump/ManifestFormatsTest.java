package dev.jangada.kube.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.SavedForm;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Manifests as tools print them and people keep them: all forms of one file say the same. */
@Tag("gate")
@Tag("objects")
class ManifestFormatsTest {

    private static final String JSON = """
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "namespace": "shop"}, "data": {"k": "São"}}
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "b", "namespace": "shop"}}
            """;

    /** As Helm prints them. */
    private static final String YAML = """
            ---
            # Source: shop/templates/a.yaml
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: a
              namespace: shop
            data:
              k: São
            ---
            # Source: shop/templates/nothing.yaml
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: b, namespace: shop}
            """;

    /** As {@code kubectl get -o yaml} prints them. */
    private static final String LIST = """
            apiVersion: v1
            items:
            - apiVersion: v1
              data:
                k: São
              kind: ConfigMap
              metadata:
                name: a
                namespace: shop
            - apiVersion: v1
              kind: ConfigMap
              metadata:
                name: b
                namespace: shop
            kind: List
            metadata:
              resourceVersion: ""
            """;

    @TempDir
    private Path directory;

    private static List<String> objects(DumpSource source) {
        var all = new ArrayList<String>();
        for (ResourceKind kind : source.kinds().all()) {
            source.read(
                    kind,
                    Selection.ALL,
                    object -> all.add(
                            object + " " + object.tree().path("data").path("k").asText()));
        }
        return all.stream().sorted().toList();
    }

    private static void assertIsRead(Path path) {
        try (DumpSource source = DumpSource.open(path)) {
            assertThat(objects(source))
                    .as("%s", path)
                    .containsExactly("v1 ConfigMap shop/a São", "v1 ConfigMap shop/b ");
            assertThat(source.notes()).isEmpty();
        }
    }

    private static Problem refused(Path path) {
        return catchThrowableOfType(Problem.class, () -> DumpSource.open(path).close());
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void inJsonAndYamlAsWindowsAndGzipLeaveThem(String charset) throws IOException {
        String array = "[" + JSON.strip().replace("}\n", "},\n") + "]\n";
        // jq -s, of one list and one object.
        String slurped = "[{\"kind\":\"List\",\"apiVersion\":\"v1\",\"items\":["
                + JSON.lines().toList().get(0) + "]}, " + JSON.lines().toList().get(1) + "]";
        for (String text : List.of(JSON, YAML, LIST, array, slurped, YAML.replace("kind: ", "kind:\t"))) {
            for (String mark : charset.equals("UTF-8") ? List.of("", "\uFEFF") : List.of("\uFEFF")) {
                for (String saved : List.of(text, text.replace("\n", "\r\n"))) {
                    byte[] bytes = (mark + saved).getBytes(Charset.forName(charset));
                    assertIsRead(Files.write(directory.resolve("plain"), bytes));
                    Path packed = directory.resolve("objects.gz");
                    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
                        out.write(bytes);
                    }
                    assertIsRead(packed);
                }
            }
        }
    }

    @Test
    void aTruncatedGzipFileIsDamaged() throws IOException {
        for (String text : List.of(JSON, YAML)) {
            var packed = new ByteArrayOutputStream();
            try (OutputStream out = new GZIPOutputStream(packed)) {
                out.write(text.repeat(1000).getBytes(StandardCharsets.UTF_8));
            }
            Path cut =
                    Files.write(directory.resolve("cut.gz"), Arrays.copyOf(packed.toByteArray(), packed.size() - 20));
            assertThatThrownBy(() -> assertIsRead(cut))
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(problem.exitCode()).isEqualTo(ExitCode.CORRUPT));
        }
    }

    @Test
    void throughAPipe() throws Exception {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        for (String text : List.of(JSON, YAML)) {
            Thread writer = Thread.ofVirtual().start(() -> {
                try {
                    Files.writeString(pipe, text);
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            });
            assertIsRead(pipe);
            writer.join();
        }
    }

    @Test
    void oneFileForEachObject() throws IOException {
        Path all = directory.resolve("gitops");
        Path folder = all.resolve("apps");
        Files.createDirectories(folder.resolve(".git"));
        Files.writeString(folder.resolve(".git/hidden.yaml"), "nonsense: [");
        Files.writeString(folder.resolve("a.yml"), YAML.substring(0, YAML.indexOf("---", 4)));
        Files.writeString(folder.resolveSibling("b.json"), JSON.lines().toList().get(1));
        Files.writeString(folder.resolveSibling("README.md"), "# Our cluster");
        assertIsRead(all);

        Files.writeString(folder.resolveSibling("values.yaml"), "replicas: 3\n");
        try (DumpSource source = DumpSource.open(all)) {
            assertThat(objects(source)).hasSize(2);
            assertThat(source.notes()).singleElement().asString().contains("one document is not a Kubernetes object");
        }
        Path broken = Files.writeString(folder.resolve("c.yaml"), "# c\nkind: [\n");
        assertThat(refused(all))
                .hasMessageContaining(broken + ": line ")
                .extracting(Problem::exitCode)
                .isEqualTo(ExitCode.CORRUPT);
        Files.writeString(broken, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: shop}\n");
        assertThat(refused(all))
                .hasMessageContaining("ConfigMap shop/a exists twice")
                .hasMessageContaining(folder.resolve("a.yml") + ", line 3")
                .hasMessageContaining(broken + ", line 1");
        Files.writeString(folder.resolve("kustomization.yaml"), "resources: [a.yml]\n");
        assertThat(refused(all)).hasMessageContaining("\"kubectl kustomize " + folder + "\"");
    }

    @Test
    void aCompressedDump() throws Exception {
        Path dump = directory.resolve("dump");
        new DumpWriter("jangada 9", java.time.Clock.systemUTC())
                .write(
                        new FakeSource()
                                .add(JSON.lines().toList().get(0))
                                .add(JSON.lines().toList().get(1)),
                        dump,
                        new DumpOptions(dev.jangada.kube.model.SanitizeOptions.NONE, false, Selection.ALL, 1, false));
        assertIsRead(dump);
        assertThat(new ProcessBuilder("gzip", "-r", dump.toString())
                        .inheritIO()
                        .start()
                        .waitFor())
                .isZero();
        assertIsRead(dump);
    }

    @Test
    void aListOfNothingHasNoObjects() throws IOException {
        String nothing =
                "{\"apiVersion\":\"v1\",\"items\":[],\"kind\":\"List\",\"metadata\":{\"resourceVersion\":\"\"}}";
        for (String text : List.of(nothing, "[]", "apiVersion: v1\nitems: []\nkind: List\n")) {
            try (DumpSource source = DumpSource.open(file("none", text))) {
                ResourceKind kind = source.kinds().find("cm").getFirst();
                assertThat(source.read(kind, Selection.ALL, _ -> {}).objects()).isZero();
                assertThat(source.coverage().covers(kind.groupKind())).isFalse();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kind: A<N>  b: [<N>|line 2 is neither YAML nor JSON",
                "kind: A<N>b:<N><T>c: d|line 3 is indented with a tab",
                "# x<N>kind: ConfigMap<N>apiVersion: v1|line 2: a ConfigMap has no metadata.name",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: 8}}|line 1: the name of this ConfigMap is not a"
                        + " string",
                "apiVersion: v1<N>kind: Pod<N>metadata: {name: a, namespace: no}|the namespace of this Pod is not a"
                        + " string",
                "just words|line 1: document 1 is not a JSON object",
                "a: b<N>---<N>c: d|line 1: document 1 has no apiVersion and kind",
                "{'a': 1,}|line 1, column 9: look for a missing or extra comma",
                "// why<N>{'a': 1}|line 1, column 1: JSON does not allow comments",
                "{'a': 1 # why<N>}|line 1, column 9: JSON does not allow comments",
            })
    void whatIsWrongIsNamedWithItsLine(String text, String words) throws IOException {
        Path file = file("wrong", text.replace("<N>", "\n").replace("<T>", "\t").replace('\'', '"'));
        assertThat(refused(file)).hasMessageStartingWith(file.toString()).hasMessageContaining(words);
    }

    @Test
    void otherFilesAreNamed() throws IOException {
        Path file = directory.resolve("x");
        byte[] latin = JSON.getBytes(StandardCharsets.ISO_8859_1);
        assertThat(refused(Files.write(file, latin))).hasMessageContaining("line 1: the text is not valid UTF-8");
        assertThat(refused(Files.write(file, YAML.getBytes(StandardCharsets.ISO_8859_1))))
                .hasMessageContaining("is not UTF-8 text");
        assertThat(refused(Files.write(file, new byte[] {(byte) 0xFD, '7', 'z', 'X', 'Z', 0})))
                .hasMessageContaining("compressed with xz");
        assertThat(refused(Files.write(file, new byte[] {1, 2, 3, 0, 0, 0, 0, 0})))
                .hasMessageContaining("etcd:FILE");
    }

    /** Helm, kustomize and {@code kubectl create --dry-run} leave it away; charts give one to what has none. */
    @Test
    void objectsAreWhereKubectlWouldPutThem() throws IOException {
        Path file = file("all.yaml", """
                {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {k: v}}
                ---
                {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: other}}
                ---
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: v, namespace: shop}}
                ---
                {apiVersion: example.org/v1, kind: Boat, metadata: {name: b}}
                ---
                {apiVersion: example.org/v1, kind: Harbour, metadata: {name: h, namespace: shop}}
                ---
                {apiVersion: example.com/v1, kind: Sail, metadata: {name: s}}
                ---
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: boats.example.org, namespace: shop}
                spec: {group: example.org, scope: Namespaced, names: {kind: Boat}}
                ---
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: harbours.example.org}
                spec: {group: example.org, scope: Cluster, names: {kind: Harbour}}
                """);
        var sail =
                new ResourceKind("example.com", "v1", "Sail", "sails", "sail", List.of(), List.of(), true, List.of());
        var target = new DefaultNamespace(
                "shop",
                kind -> java.util.Optional.of(sail).filter(it -> it.groupKind().equals(kind)));
        try (DumpSource source = DumpSource.open(file, target)) {
            assertThat(objects(source).stream().map(String::strip))
                    .containsExactlyInAnyOrder(
                            "v1 ConfigMap shop/a v",
                            "v1 ConfigMap other/a",
                            "v1 PersistentVolume v",
                            "example.org/v1 Boat.example.org shop/b",
                            "example.org/v1 Harbour.example.org h",
                            "example.com/v1 Sail.example.com shop/s",
                            "apiextensions.k8s.io/v1 CustomResourceDefinition.apiextensions.k8s.io boats.example.org",
                            "apiextensions.k8s.io/v1 CustomResourceDefinition.apiextensions.k8s.io"
                                    + " harbours.example.org");
            ResourceKind configMaps =
                    source.kinds().find(new GroupKind("", "ConfigMap")).orElseThrow();
            KubeObject found = source.get(configMaps, "shop", "a").orElseThrow();
            assertThat(found.tree().at("/metadata/namespace").asText()).isEqualTo("shop");
            assertThat(source.get(configMaps, "", "a")).isEmpty();
            assertThat(source.kinds().find("sail").getFirst().namespaced()).isTrue();
        }
        try (DumpSource alone = DumpSource.open(file)) {
            assertThat(objects(alone)).contains("v1 ConfigMap default/a v", "example.com/v1 Sail.example.com s ");
        }
    }

    static Stream<SavedForm> forms() {
        return SavedForm.of("""
                apiVersion: v1
                kind: List
                items:
                - apiVersion: v1
                  kind: ConfigMap
                  metadata:
                    name: a
                    namespace: shop
                  data:
                    k: São
                - apiVersion: v1
                  kind: ConfigMap
                  metadata: {name: b, namespace: shop}
                """, 18);
    }

    @ParameterizedTest
    @MethodSource("forms")
    void meansTheSameHoweverItIsSaved(SavedForm form) throws IOException {
        assertIsRead(Files.write(directory.resolve("saved.yaml"), form.bytes()));
    }
}
