package dev.jangada.kube.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.SavedForm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("objects")
class KubeconfigTest {

    private static final String ONE = """
            apiVersion: v1
            kind: Config
            current-context: prod
            clusters:
            - {name: prod, cluster: {server: "https://10.0.0.1:6443"}}
            - {name: far, cluster: {server: "https://far.example:6443", proxy-url: "http://proxy.example:3128"}}
            contexts:
            - {name: prod, context: {cluster: prod, user: ann, namespace: shop}}
            - {name: nobody, context: {cluster: prod}}
            - {name: lost, context: {cluster: gone, user: ann}}
            - {name: stranger, context: {cluster: prod, user: gone}}
            - {name: far, context: {cluster: far, user: ann}}
            users:
            - {name: ann, user: {token: secret, as: bob, as-groups: [ops]}}
            """;
    private static final String TWO = """
            current-context: lab
            clusters: [{name: lab, cluster: {server: "https://10.0.0.2:6443", insecure-skip-tls-verify: true}}]
            contexts:
            - {name: lab, context: {cluster: lab, user: plugin}}
            - {name: prod, context: {cluster: lab, user: plugin}}
            users: [{name: plugin, user: {exec: {apiVersion: client.authentication.k8s.io/v1, command: ./plugin}}}]
            """;

    @TempDir
    Path folder;

    private Path one;
    private Path two;

    @BeforeEach
    void write() throws IOException {
        one = Files.writeString(folder.resolve("one"), ONE);
        two = Files.writeString(folder.resolve("two"), TWO);
    }

    private Environment environment(String... pairs) {
        var variables = new HashMap<>(Map.of("HOME", folder.toString()));
        for (int i = 0; i < pairs.length; i += 2) {
            variables.put(pairs[i], pairs[i + 1]);
        }
        return new Environment(variables, folder.resolve("serviceaccount"));
    }

    private Kubeconfig load(Optional<Path> flag, Optional<String> context, Environment environment) {
        return Kubeconfig.load(flag, context, environment);
    }

    private Kubeconfig load(String context) {
        return load(Optional.of(one), Optional.of(context), environment());
    }

    @Test
    void theFlagWinsOverTheEnvironmentAndThatOverTheHome() throws IOException {
        Files.createDirectory(folder.resolve(".kube"));
        Files.writeString(folder.resolve(".kube/config"), TWO);
        assertThat(load(Optional.empty(), Optional.empty(), environment()).contextName())
                .isEqualTo("lab");
        var variable = environment("KUBECONFIG", one.toString());
        assertThat(load(Optional.empty(), Optional.empty(), variable).contextName())
                .isEqualTo("prod");
        assertThat(load(Optional.of(two), Optional.empty(), variable).contextName())
                .isEqualTo("lab");
    }

    @Test
    void ofSeveralFilesTheFirstThatSaysSomethingIsRight() {
        String list =
                String.join(File.pathSeparator, folder.resolve("none").toString(), one.toString(), two.toString());
        Kubeconfig merged = load(Optional.empty(), Optional.empty(), environment("KUBECONFIG", list));
        assertThat(merged.contextName()).isEqualTo("prod");
        assertThat(merged.namespace()).isEqualTo("shop");
        assertThat(merged.cluster().text("server")).isEqualTo("https://10.0.0.1:6443");
        Kubeconfig second = load(Optional.empty(), Optional.of("lab"), environment("KUBECONFIG", list));
        assertThat(second.insecure()).isTrue();
        assertThat(second.namespace()).isEqualTo("default");
    }

    @Test
    void pathsAreRelativeToTheFileTheyStandIn() throws IOException {
        Path near = Files.createDirectory(folder.resolve("near"));
        Path far = Files.createDirectory(folder.resolve("far"));
        Path contexts = Files.writeString(near.resolve("config"), """
                current-context: both
                contexts: [{name: both, context: {cluster: c, user: u}}]
                clusters: [{name: c, cluster: {server: "https://10.0.0.1:6443", certificate-authority: pki/ca.crt}}]
                """);
        Path users = Files.writeString(far.resolve("config"), "users: [{name: u, user: {tokenFile: token}}]");
        Kubeconfig merged = load(
                Optional.empty(), Optional.empty(), environment("KUBECONFIG", contexts + File.pathSeparator + users));
        Kubeconfig.Entry cluster = merged.cluster();
        assertThat(cluster.resolve(cluster.text("certificate-authority"))).isEqualTo(near.resolve("pki/ca.crt"));
        assertThat(merged.user().resolve(merged.user().text("tokenFile"))).isEqualTo(far.resolve("token"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "users: [{name: u, user: {token: verysecret}}]\ncontexts: [",
                "users:\n- name: u\n  user:\n    token: verysecret\n   token: [verysecret",
                "token: verysecret\n\ttoken: verysecret",
                "token: verysecret\u0001"
            })
    void quotesNothingOfAFileThatIsNoYaml(String yaml) throws IOException {
        Path broken = Files.writeString(folder.resolve("broken"), yaml);
        assertThatThrownBy(() -> load(Optional.of(broken), Optional.empty(), environment()))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("cannot be read: line ")
                .satisfies(
                        problem -> assertThat(Throwables.getStackTrace(problem)).doesNotContain("verysecret"));
    }

    @Test
    void saysWhatIsWrong() throws IOException {
        assertProblem(() -> load(Optional.empty(), Optional.empty(), environment()), "no-kubeconfig", ".kube");
        assertProblem(() -> load("prdo"), "unknown-context", "prod, nobody, lost, stranger, far");
        assertProblem(() -> load("lost"), "unknown-cluster", "gone");
        assertProblem(() -> load("stranger"), "unknown-user", "gone");
        assertThat(load("nobody").user().text("token")).isEmpty();
        Path empty = Files.writeString(folder.resolve("empty"), "");
        assertProblem(
                () -> load(Optional.of(empty), Optional.empty(), environment()), "empty-kubeconfig", empty.toString());
        Path withoutContexts = Files.writeString(folder.resolve("new"), "kind: Config\ncontexts: []\n");
        assertProblem(
                () -> load(Optional.of(withoutContexts), Optional.empty(), environment()),
                "no-contexts",
                "--kubeconfig");
        assertProblem(
                () -> load(Optional.of(withoutContexts), Optional.of("prod"), environment()), "no-contexts", "new");
        Path broken = Files.writeString(folder.resolve("broken"), "contexts: [");
        assertProblem(() -> load(Optional.of(broken), Optional.empty(), environment()), "bad-kubeconfig", "broken");
        assertProblem(() -> load(Optional.of(folder), Optional.empty(), environment()), "bad-kubeconfig", "directory");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name: far, c | name: prod, c | duplicate-name | \"prod\" twice",
                "token: secret | token: 0123 | not-a-text | token",
                "token: secret | token: REDACTED | credentials-left-out | --raw",
                "cluster: {server | cluster: {certificate-authority-data: DATA+OMITTED, server | credentials-left-out | --raw"
            })
    void namesTheCause(String right, String wrong, String code, String words) throws IOException {
        Path file = file(ONE.replace(right, wrong));
        assertProblem(() -> load(file).user().text("token"), code, words);
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("one"), text);
    }

    private Kubeconfig load(Path file, String... context) {
        return load(Optional.of(file), Stream.of(context).findFirst(), environment());
    }

    @Test
    void doesNotPrintThousandsOfContexts() throws IOException {
        String many = IntStream.range(0, 20_000)
                .mapToObj(i -> "- {name: cluster-%05d, context: {cluster: c}}\n".formatted(i))
                .collect(Collectors.joining());
        Path file = file("contexts:\n" + many);
        assertThatThrownBy(() -> load(file, "clutser-12345"))
                .hasMessageContaining("Available: cluster-12345, ")
                .satisfies(problem -> assertThat(problem.getMessage()).hasSizeLessThan(600));
    }

    /** In a Pod without a kubeconfig. */
    @Test
    void takesTheServiceAccountOfAPod() throws IOException {
        String[] pod = {"KUBERNETES_SERVICE_HOST", "10.96.0.1", "KUBERNETES_SERVICE_PORT", "443"};
        assertProblem(() -> load(Optional.empty(), Optional.empty(), environment(pod)), "no-kubeconfig", ".kube");
        Path mounted = Files.createDirectory(folder.resolve("serviceaccount"));
        Files.writeString(mounted.resolve("token"), "of-pod");
        Files.writeString(mounted.resolve("ca.crt"), "the authority");
        Files.writeString(mounted.resolve("namespace"), "backups\n");

        Kubeconfig found = load(Optional.empty(), Optional.empty(), environment(pod));
        assertThat(found.cluster().text("server")).isEqualTo("https://10.96.0.1:443");
        assertThat(found.cluster().resolve(found.cluster().text("certificate-authority")))
                .isEqualTo(mounted.resolve("ca.crt"));
        assertThat(found.user().resolve(found.user().text("tokenFile"))).isEqualTo(mounted.resolve("token"));
        assertThat(found.namespace()).isEqualTo("backups");
        pod[1] = "fd00::1";
        assertThat(load(Optional.empty(), Optional.empty(), environment(pod))
                        .cluster()
                        .text("server"))
                .isEqualTo("https://[fd00::1]:443");

        assertThat(load(Optional.of(one), Optional.of("nobody"), environment(pod))
                        .namespace())
                .as("where the context names none")
                .isEqualTo("backups");
        assertThat(load(Optional.of(one), Optional.empty(), environment(pod)).contextName())
                .isEqualTo("prod");
        assertProblem(
                () -> load(Optional.of(folder.resolve("none")), Optional.empty(), environment(pod)),
                "no-kubeconfig",
                "none");
        assertProblem(() -> load(Optional.empty(), Optional.of("prod"), environment(pod)), "no-kubeconfig", ".kube");
    }

    private static void assertProblem(Runnable code, String name, String words) {
        assertThatThrownBy(code::run).isInstanceOfSatisfying(Problem.class, problem -> {
            assertThat(problem.code()).isEqualTo(name);
            assertThat(problem.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(problem.getMessage()).contains(words);
        });
    }

    static Stream<SavedForm> forms() {
        return SavedForm.of("""
                apiVersion: v1
                kind: Config
                clusters:
                - cluster:
                    server: https://10.0.0.1:6443
                  name: produção
                contexts:
                - context:
                    cluster: produção
                    namespace: shop
                    user: "0815"
                  name: ana@produção
                current-context: ana@produção
                preferences: {}
                users:
                - name: "0815"
                  user:
                    token: "0123456"
                """, 16);
    }

    @ParameterizedTest
    @MethodSource("forms")
    void meansTheSameHoweverItIsSaved(SavedForm form) throws IOException {
        Path file = Files.write(folder.resolve("saved"), form.bytes());
        Kubeconfig found = load(Optional.of(file), Optional.empty(), environment());
        assertThat(found.contextName()).isEqualTo("ana@produção");
        assertThat(found.cluster().text("server")).isEqualTo("https://10.0.0.1:6443");
        assertThat(found.context().text("namespace")).isEqualTo("shop");
        assertThat(found.user().text("token")).isEqualTo("0123456");
    }
}
