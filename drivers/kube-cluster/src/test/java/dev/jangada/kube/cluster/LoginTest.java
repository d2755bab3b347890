package dev.jangada.kube.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.Headers;
import dev.jangada.kube.cluster.FakeApiServer.Reply;
import dev.jangada.kube.cluster.FakeApiServer.Request;
import dev.jangada.kube.cluster.client.Environment;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a server sees of the user. */
@Tag("gate")
@Tag("objects")
@Timeout(60)
class LoginTest {

    private static final FakeLists LISTS = FakeLists.of(3, 7, 10);

    @TempDir
    Path folder;

    private LiveSource open(FakeApiServer server, String user) {
        return LiveCluster.open(server.access(folder, user), Environment.ofProcess(), KindReaderTest.SHORT);
    }

    private static FakeApiServer server() {
        return FakeApiServer.secure(request -> request.path().equals(FakeApiServer.CONFIG_MAPS)
                ? Optional.of(LISTS.answer(request))
                : Optional.empty());
    }

    /** A server that lets in only those who show a value that is good at the moment. */
    private static FakeApiServer guarded(Function<String, Boolean> good) {
        return FakeApiServer.secure(request -> {
            String shown = Optional.ofNullable(request.headers().getFirst("Authorization"))
                    .orElse("");
            return good.apply(shown) ? Optional.empty() : Optional.of(Reply.of(401, "{}"));
        });
    }

    /** The headers of the first request that comes from this user. */
    private Headers headers(String user) {
        try (FakeApiServer server = server();
                LiveSource source = open(server, user)) {
            assertThat(source.kinds().all()).hasSize(1);
            return server.requests().getFirst().headers();
        }
    }

    private Problem problem(String user) {
        var problem = new Problem[1];
        try (FakeApiServer server = server()) {
            assertThatThrownBy(() -> open(server, user).close())
                    .isInstanceOfSatisfying(Problem.class, thrown -> problem[0] = thrown);
        }
        assertThat(problem[0].code()).isEqualTo("bad-credentials");
        return problem[0];
    }

    private void plugin(String script) throws IOException {
        Path plugin = Files.writeString(folder.resolve("plugin"), "#!/bin/sh\n" + script);
        assertThat(plugin.toFile().setExecutable(true)).isTrue();
    }

    private static final String PLUGIN = "exec: {apiVersion: client.authentication.k8s.io/v1, command: ./plugin}";

    @ParameterizedTest
    @ValueSource(strings = {"abc", "abc\\n", " abc\\r\\n"})
    void showsATokenWithoutTheEndOfItsLine(String token) {
        assertThat(headers("token: \"" + token + "\"").get("Authorization")).containsExactly("Bearer abc");
    }

    @Test
    void showsANameAndAPassword() {
        assertThat(headers("username: ann, password: \"s:ç\"").get("Authorization"))
                .as("ann:s:ç in UTF-8 and Base64")
                .containsExactly("Basic YW5uOnM6w6c=");
    }

    /** The token says that it is good until the year 2100. */
    @Test
    void showsATokenOfOpenIdConnect() {
        String token = "eyJhbGciOiJub25lIn0.eyJleHAiOjQxMDI0NDQ4MDB9.eA";
        assertThat(headers("auth-provider: {name: oidc, config: {id-token: \"" + token + "\\n\"}}")
                        .get("Authorization"))
                .containsExactly("Bearer " + token);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{name: oidc, config: {refresh-token: verysecret}}",
                "{name: gcp, config: {access-token: verysecret}}"
            })
    void saysWhichAuthProvidersItDoesNotKnow(String provider) {
        assertThat(problem("auth-provider: " + provider).getMessage())
                .contains("auth-provider", "kubectl")
                .doesNotContain("verysecret");
    }

    @Test
    void showsNothingIfThereIsNothing() {
        assertThat(headers("").get("Authorization")).isNull();
    }

    @Test
    void readsATokenFileForEachRequest() throws IOException {
        Path file = Files.writeString(folder.resolve("token"), "one\n");
        try (FakeApiServer server = server();
                LiveSource source = open(server, "tokenFile: token")) {
            Files.writeString(file, "two\n");
            source.read(source.kinds().find("cm").getFirst(), Selection.ALL, object -> {});
            assertThat(server.requests().getFirst().headers().get("Authorization"))
                    .containsExactly("Bearer one");
            assertThat(server.listRequests().getFirst().headers().get("Authorization"))
                    .containsExactly("Bearer two");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "token: \"very\\nsecret\"",
                "token: \"verysecret\\u0001x\"",
                "token: verysecret\u00e9",
                "username: ann, password: x, as: \"very\\nsecret\""
            })
    void quotesNothingThatItCannotSend(String user) {
        Problem problem = problem(user);
        assertThat(problem.getMessage()).contains("\"fake\"");
        assertThat(Throwables.getStackTrace(problem)).doesNotContain("secret");
    }

    @Test
    void actsAsAnotherUserAsClientGoDoes() {
        Headers headers = headers("""
                token: abc, as: bob, as-uid: "77", as-groups: [ops, "a b"],
                as-user-extra: {"example.com/Scope 100%": [x, w], reason: [z]}""".replace('\n', ' '));
        assertThat(headers.get("Impersonate-User")).containsExactly("bob");
        assertThat(headers.get("Impersonate-Uid")).containsExactly("77");
        assertThat(headers.get("Impersonate-Group")).containsExactly("ops", "a b");
        assertThat(headers.get("Impersonate-Extra-example.com%2FScope%20100%25"))
                .containsExactly("x", "w");
        assertThat(headers.get("Impersonate-Extra-reason")).containsExactly("z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"as-groups: [ops]", "as-uid: \"77\"", "as-user-extra: {a: [b]}"})
    void nobodyCannotHaveGroups(String user) {
        assertThat(problem("token: abc, " + user).getMessage()).contains("need as");
    }

    @Test
    void runsAPluginAgainWhenItsTokenIsRefused() throws IOException {
        plugin("""
                echo x >>"$(dirname "$0")/runs"
                printf '{"status":{"token":"t%d\\\\n"}}' "$(wc -l <"$(dirname "$0")/runs")"
                """);
        var good = new String[] {"Bearer t1"};
        try (FakeApiServer server = guarded(shown -> shown.equals(good[0]));
                LiveSource source = open(server, PLUGIN)) {
            good[0] = "Bearer t2";
            assertThat(source.get(source.kinds().find("cm").getFirst(), "shop", "none"))
                    .isEmpty();
            assertThat(server.requests().stream()
                            .map(Request::headers)
                            .map(headers -> headers.getFirst("Authorization"))
                            .distinct())
                    .containsExactly("Bearer t1", "Bearer t2");
        }
    }

    @Test
    void doesNotRunAPluginForEverThatHasOnlyOneToken() throws IOException {
        plugin("""
                echo x >>"$(dirname "$0")/runs"
                echo '{"kind":"ExecCredential","status":{"token":"old"}}'
                """);
        var good = new String[] {"Bearer old"};
        try (FakeApiServer server = guarded(shown -> shown.equals(good[0]));
                LiveSource source = open(server, PLUGIN)) {
            good[0] = "Bearer new";
            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(() -> source.get(source.kinds().find("cm").getFirst(), "shop", "x"))
                        .isInstanceOfSatisfying(
                                Problem.class,
                                problem -> assertThat(problem.code()).isEqualTo("unauthenticated"));
            }
            List<String> runs = Files.readAllLines(folder.resolve("runs"));
            assertThat(runs).hasSize(2);
        }
    }

    private void write(Identity user) throws IOException {
        Files.writeString(folder.resolve("user.crt"), user.certificatePem());
        Files.writeString(folder.resolve("user.key"), user.keyPem());
        // Good until a moment that is over: a plugin is asked each time.
        ObjectNode credential = Json.object();
        credential
                .putObject("status")
                .put("clientCertificateData", user.certificatePem())
                .put("clientKeyData", user.keyPem())
                .put("expirationTimestamp", "2026-01-01T00:00:00Z");
        Files.write(folder.resolve("credential"), Json.bytes(credential));
    }

    /** Some certificates live for minutes, and a restore takes longer. */
    @ParameterizedTest
    @ValueSource(strings = {"client-certificate: user.crt, client-key: user.key", PLUGIN})
    void showsACertificateThatWasRenewed(String user) throws IOException {
        plugin("cat \"$(dirname \"$0\")/credential\"");
        var authority = Authority.create("users");
        write(authority.client("first"));
        var good = new String[] {"CN=first"};
        try (FakeApiServer server = FakeApiServer.askingForCertificates(
                        authority.context(authority.server("fake", "127.0.0.1")),
                        request -> request.certificate().equals(good[0])
                                ? Optional.empty()
                                : Optional.of(Reply.of(401, "{}")));
                LiveSource source = LiveCluster.open(
                        access(server, authority, user), Environment.ofProcess(), KindReaderTest.SHORT)) {
            ResourceKind kind = source.kinds().find("cm").getFirst();
            assertThat(source.get(kind, "shop", "x")).isEmpty();

            good[0] = "CN=second";
            write(authority.client("second"));
            assertThat(source.get(kind, "shop", "x")).isEmpty();
            assertThat(server.requests().getLast().certificate()).isEqualTo("CN=second");

            good[0] = "CN=third";
            assertThatThrownBy(() -> source.get(kind, "shop", "x"))
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("unauthenticated"));
        }
    }

    private KubeconfigContext access(FakeApiServer server, Authority authority, String user) throws IOException {
        Files.writeString(folder.resolve("ca.crt"), authority.self().certificatePem());
        Path file = Files.writeString(folder.resolve("kubeconfig"), """
                current-context: c
                clusters: [{name: c, cluster: {server: "%s", certificate-authority: ca.crt}}]
                users: [{name: u, user: {%s}}]
                contexts: [{name: c, context: {cluster: c, user: u}}]
                """.formatted(server.url(), user));
        return new KubeconfigContext(Optional.of(file), Optional.empty(), "live");
    }
}
