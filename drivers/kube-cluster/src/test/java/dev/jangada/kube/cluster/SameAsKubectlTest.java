package dev.jangada.kube.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import dev.jangada.kube.cluster.FakeApiServer.Request;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiResponse;
import dev.jangada.kube.cluster.client.Environment;
import dev.jangada.kube.cluster.client.Kubeconfig;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kubeconfig goes to kubectl and to Jangada: both ask the same server as the same user, or neither asks any. */
@Tag("release")
@Tag("objects")
@Tag("lab")
@Timeout(120)
class SameAsKubectlTest {

    private static final Authority AUTHORITY = Authority.create("cluster");
    private static final Identity ANN = AUTHORITY.client("ann", "ops");

    /** What a kubeconfig names; a test writes {@code $NAME} for it. */
    private static final Map<String, String> NAMES = new TreeMap<>();

    private static final List<FakeApiServer> SERVERS = new ArrayList<>();
    private static final List<FakeProxy> PROXIES = new ArrayList<>();

    @TempDir
    private static Path folder;

    /**
     * What a server sees of a client.
     *
     * @param through what the proxies in between were asked for
     */
    private record Seen(
            String server,
            String serverName,
            String certificate,
            Map<String, List<String>> user,
            boolean pluginRan,
            List<String> through) {}

    /**
     * A row of the table.
     *
     * @param files what lies in {@code ~/.kube}, by name
     * @param charset what the files are written in
     */
    record Row(String name, Map<String, String> files, Charset charset, Map<String, String> variables) {
        @Override
        public String toString() {
            return name;
        }

        Row with(String file, String text) {
            return new Row(name, and(files, file, text), charset, variables);
        }

        Row in(String variable, String value) {
            return new Row(name + " in " + variable + "=" + value, files, charset, and(variables, variable, value));
        }

        Row named(String other) {
            return new Row(other, files, charset, variables);
        }

        Row encoded(Charset other) {
            return new Row(name, files, other, variables);
        }

        private static Map<String, String> and(Map<String, String> map, String key, String value) {
            var more = new TreeMap<>(map);
            more.put(key, value);
            return more;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        var serving = AUTHORITY.context(AUTHORITY.server("s", "127.0.0.1", "api.invalid"));
        SERVERS.add(FakeApiServer.askingForCertificates(serving));
        SERVERS.add(FakeApiServer.askingForCertificates(serving));
        SERVERS.add(FakeApiServer.of(request -> Optional.empty()));
        PROXIES.add(new FakeProxy(""));
        PROXIES.add(new FakeProxy("ann:secret"));
        PROXIES.add(FakeProxy.overTls(serving));
        String authority =
                "certificate-authority-data: " + base64(AUTHORITY.self().certificatePem());
        NAMES.put("ALPHA", "\"" + SERVERS.get(0).url() + "\", " + authority);
        NAMES.put("BETA", SERVERS.get(1).url());
        NAMES.put("PLAIN", SERVERS.get(2).url());
        NAMES.put("NAMED", "\"https://api.invalid:" + SERVERS.get(0).port() + "\", " + authority);
        NAMES.put("CA", authority);
        NAMES.put("CERTIFICATE", "client-certificate-data: " + base64(ANN.certificatePem()));
        NAMES.put("KEY", "client-key-data: " + base64(ANN.keyPem()));
        NAMES.put("HTTP_PORT", Integer.toString(PROXIES.get(0).port()));
        NAMES.put("LOGIN_PORT", Integer.toString(PROXIES.get(1).port()));
        NAMES.put("TLS_PORT", Integer.toString(PROXIES.get(2).port()));
        // Its token says that it is good until the year 2100.
        NAMES.put(
                "OIDC",
                "auth-provider: {name: oidc, config: {client-id: a, idp-issuer-url: \"https://idp.invalid\", "
                        + "id-token: eyJhbGciOiJub25lIn0.eyJleHAiOjQxMDI0NDQ4MDB9.eA}}");
        NAMES.put("PLUGIN", folder.resolve("plugin").toString());
        NAMES.put(
                "EXEC",
                "exec: {apiVersion: client.authentication.k8s.io/v1, interactiveMode: Never, command: "
                        + folder.resolve("plugin") + "}");
        Path plugin = Files.writeString(folder.resolve("plugin"), """
                #!/bin/sh
                touch "$0.ran"
                echo '{"apiVersion":"client.authentication.k8s.io/v1","kind":"ExecCredential","status":{"token":"of-plugin"}}'
                """);
        assertThat(plugin.toFile().setExecutable(true)).isTrue();
    }

    @AfterAll
    static void stop() {
        SERVERS.forEach(FakeApiServer::close);
        PROXIES.forEach(FakeProxy::close);
    }

    private static String base64(String pem) {
        return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8));
    }

    private static Row row(String name, String text) {
        return new Row(name, Map.of("config", text), StandardCharsets.UTF_8, Map.of());
    }

    private static Row cluster(String cluster, String user) {
        return row(cluster + " as " + user, """
                current-context: c
                clusters: [{name: c, cluster: {%s}}]
                contexts: [{name: c, context: {cluster: c, user: u}}]
                users: [{name: u, user: {%s}}]
                """.formatted(cluster, user));
    }

    private static Row user(String user) {
        return cluster("server: $ALPHA", user);
    }

    private static Row plain(String user) {
        return cluster("server: $PLAIN", user);
    }

    /** Two clusters, of which the first is meant. */
    private static final String TWO = """
            current-context: one
            clusters:
            - name: one
              cluster: {server: $ALPHA}
            - name: two
              cluster: {server: $BETA, $CA}
            contexts:
            - name: one
              context: {cluster: one, user: ann}
            - name: two
              context: {cluster: two, user: ann}
            users:
            - name: ann
              user: {token: abc}
            """;

    static Stream<Row> rows() {
        return Stream.of(users(), files(), proxies()).flatMap(rows -> rows);
    }

    private static Stream<Row> users() {
        return Stream.of(
                user("token: abc"),
                user("token: 0123456"),
                user("token: true"),
                user("tokenFile: token").with("token", "of-file\n"),
                user("token: abc, tokenFile: token").with("token", "of-file\n"),
                user("token: abc, tokenFile: missing"),
                user("username: ann, password: secret"),
                user("username: ann"),
                user("token: abc, username: ann, password: secret"),
                user("$CERTIFICATE, $KEY"),
                user("$CERTIFICATE"),
                user("$CERTIFICATE, $KEY, token: abc"),
                user("$CERTIFICATE, $KEY, username: ann, password: secret"),
                user("$EXEC"),
                user("$EXEC, token: abc"),
                user("$EXEC, tokenFile: token").with("token", "of-file"),
                user("$EXEC, username: ann, password: secret"),
                user("$EXEC, $CERTIFICATE, $KEY"),
                user("$OIDC"),
                user("$OIDC, token: abc"),
                user("$OIDC, username: ann, password: secret"),
                user("$OIDC, $EXEC"),
                user("token: abc, as: bob, as-uid: \"7\", as-groups: [a, b c], as-user-extra: {Some/Thing: [x, z]}"),
                user("token: abc, as-groups: [a]"),
                plain("token: abc"),
                plain("username: ann, password: secret"),
                plain("$EXEC"),
                plain("$CERTIFICATE, $KEY"),
                plain("token: abc, as: bob"),
                cluster("server: $ALPHA, tls-server-name: api.invalid", "token: abc"),
                cluster("server: $ALPHA, tls-server-name: other.invalid", "token: abc"),
                cluster("server: $BETA", "token: abc"),
                cluster("server: $BETA, insecure-skip-tls-verify: true", "token: abc"));
    }

    private static Stream<Row> files() {
        return Stream.of(
                row("as it should be", TWO),
                row("two clusters of one name", TWO.replace("- name: two\n  cluster:", "- name: one\n  cluster:")),
                row("two contexts of one name", TWO.replace("- name: two\n  context:", "- name: one\n  context:")),
                row("two users of one name", TWO + "- name: ann\n  user: {token: other}\n"),
                row("an alias", TWO.replace("token: abc", "as: &a abc, token: *a")),
                row("a merge key", TWO.replace("- name: ann\n  user: {token: abc}", """
                                - name: bob
                                  user: &bob {token: of-bob, as: carl}
                                - name: ann
                                  user: {<<: *bob, as: dora}""")),
                row(
                        "tabs behind colons",
                        TWO.replace("current-context: ", "current-context:\t").replace("name: ", "name:\t")),
                row("a tab that indents", TWO.replace("  cluster:", "\tcluster:")),
                row("UTF-16", TWO.replaceFirst("", "\ufeff")).encoded(StandardCharsets.UTF_16LE),
                row(
                        "UTF-8 with a mark and Windows' line ends",
                        TWO.replaceFirst("", "\ufeff").replace("\n", "\r\n")),
                row("Latin-1", "# produção\n" + TWO).encoded(StandardCharsets.ISO_8859_1),
                row("a field twice", TWO.replace("{token: abc}", "{token: abc, token: other}")),
                row("a file of another kind", "[1, 2]"),
                row("a missing context", TWO.replace("current-context: one", "current-context: three")),
                row("files of KUBECONFIG", "current-context: two")
                        .with("first", TWO.replace("current-context: one\n", "").replace("$BETA, $CA", "$ALPHA"))
                        .with(
                                "second",
                                TWO.replace("current-context: one", "current-context: two")
                                        .replace("token: abc", "token: other"))
                        .in("KUBECONFIG", "$FOLDER/none:$FOLDER/first::$FOLDER/second"),
                row("paths beside their file", "")
                        .with("first", "users: [{name: ann, user: {tokenFile: near}}]")
                        .with("near", "of-file")
                        .with("second", TWO)
                        .in("KUBECONFIG", "$FOLDER/first:$FOLDER/second"));
    }

    private static Stream<Row> proxies() {
        return Stream.of(
                cluster("server: $ALPHA, proxy-url: \"http://127.0.0.1:$HTTP_PORT\"", "token: abc"),
                cluster("server: $ALPHA, proxy-url: \"https://127.0.0.1:$TLS_PORT\"", "token: abc"),
                cluster("server: $ALPHA, proxy-url: \"socks5://127.0.0.1:$HTTP_PORT\"", "token: abc"),
                cluster("server: $ALPHA, proxy-url: \"socks5://ann:secret@127.0.0.1:$LOGIN_PORT\"", "token: abc"),
                cluster("server: $ALPHA, proxy-url: \"ftp://127.0.0.1:$HTTP_PORT\"", "token: abc"),
                named().in("HTTPS_PROXY", "http://127.0.0.1:$HTTP_PORT"),
                named().in("HTTPS_PROXY", "https://127.0.0.1:$TLS_PORT"),
                named().in("https_proxy", "127.0.0.1:$HTTP_PORT"),
                named().in("HTTPS_PROXY", "socks5://127.0.0.1:$HTTP_PORT"),
                // Never for what is on this machine.
                user("token: abc").in("HTTPS_PROXY", "http://127.0.0.1:$HTTP_PORT"));
    }

    static Stream<Row> allowingPreferences() {
        return preferences(
                "credentialPluginPolicy: AllowAll",
                "credentialPluginPolicy: Allowlist\ncredentialPluginAllowlist: [{command: $PLUGIN}]",
                "credentialPluginPolicy: Allowlist\ncredentialPluginAllowlist: [{name: $PLUGIN}]",
                "aliases: []");
    }

    static Stream<Row> denyingPreferences() {
        return preferences(
                "credentialPluginPolicy: DenyAll",
                "credentialPluginPolicy: Allowlist\ncredentialPluginAllowlist: [{command: plugin}]",
                "credentialPluginPolicy: Allowlist\ncredentialPluginAllowlist: [{command: /bin/true}]",
                "credentialPluginPolicy: Allowlist",
                "credentialPluginPolicy: Never",
                "credentialPluginAllowlist: [{command: /bin/true}]");
    }

    /** What kubectl's preferences say of credential plugins. */
    private static Stream<Row> preferences(String... texts) {
        return Stream.of(texts)
                .map(text -> "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\n" + text)
                .flatMap(text -> Stream.of(
                        user("$EXEC").with("kuberc", text).named(text),
                        user("$EXEC")
                                .with("other", text)
                                .in("KUBERC", "$FOLDER/other")
                                .named("KUBERC: " + text)));
    }

    /** A name that only a proxy can look up. */
    private static Row named() {
        return cluster("server: $NAMED", "token: abc");
    }

    private static String filled(String text, Path kube) {
        String full = text.replace("$FOLDER", kube.toString());
        for (Map.Entry<String, String> name : NAMES.entrySet()) {
            full = full.replace("$" + name.getKey(), name.getValue());
        }
        return full;
    }

    @ParameterizedTest
    @MethodSource({"rows", "allowingPreferences"})
    void bothAskTheSame(Row row) throws IOException {
        Map<String, String> variables = write(row);
        String refusal = kubectl(variables, List.of());
        Optional<Seen> kubectl = seen();
        String problem = jangada(new Environment(variables));
        Optional<Seen> jangada = seen();
        assertThat(jangada).as("kubectl: %s%nJangada: %s", refusal, problem).isEqualTo(kubectl);
    }

    @ParameterizedTest
    @MethodSource("denyingPreferences")
    void aPluginThatThePreferencesDenyIsNotRun(Row row) throws IOException {
        Map<String, String> variables = write(row);
        assertThat(jangada(new Environment(variables))).contains("was not run");
        assertThat(folder.resolve("plugin.ran")).doesNotExist();
        assertThat(seen()).isEmpty();
        // kubectl 1.34 does not know these preferences.
        if (Parts.kubernetesMinor() >= 36) {
            String refusal = kubectl(variables, List.of());
            assertThat(seen()).as(refusal).isEmpty();
        }
    }

    /** Writes the files of a row to a new home directory, and returns the environment for it. */
    private static Map<String, String> write(Row row) throws IOException {
        Path home = Files.createTempDirectory(folder, "home");
        Path kube = Files.createDirectory(home.resolve(".kube"));
        for (Map.Entry<String, String> file : row.files().entrySet()) {
            Files.write(
                    kube.resolve(file.getKey()), filled(file.getValue(), kube).getBytes(row.charset()));
        }
        var variables = new TreeMap<>(Map.of("HOME", home.toString(), "PATH", System.getenv("PATH")));
        row.variables().forEach((name, value) -> variables.put(name, filled(value, kube)));
        return variables;
    }

    /** kubectl knows only one place for the token of a Pod; it gets a file system of its own there. */
    @Test
    @Tag("root")
    void bothAskAsTheServiceAccountOfTheirPod() throws IOException {
        Path mounted = Files.createDirectory(folder.resolve("serviceaccount"));
        Files.writeString(mounted.resolve("token"), "of-pod");
        Files.writeString(mounted.resolve("ca.crt"), AUTHORITY.self().certificatePem());
        Map<String, String> variables = Map.of(
                "HOME",
                mounted.toString(),
                "PATH",
                System.getenv("PATH"),
                "KUBERNETES_SERVICE_HOST",
                "127.0.0.1",
                "KUBERNETES_SERVICE_PORT",
                Integer.toString(SERVERS.get(0).port()));
        String pod = """
                set -e; mount -t tmpfs tmpfs /run; mkdir -p /run/secrets/kubernetes.io
                cp -r "$0" /run/secrets/kubernetes.io/; exec "$@"
                """;
        String refusal = kubectl(variables, List.of("unshare", "--mount", "sh", "-c", pod, mounted.toString()));
        Optional<Seen> kubectl = seen();
        assertThat(kubectl)
                .as(refusal)
                .hasValueSatisfying(
                        seen -> assertThat(seen.user()).containsEntry("Authorization", List.of("Bearer of-pod")));
        String problem = jangada(new Environment(variables, mounted));
        assertThat(seen()).as(problem).isEqualTo(kubectl);
    }

    /**
     * Asks, and returns why it did not get an answer.
     *
     * @param within the command that runs it
     */
    private static String kubectl(Map<String, String> variables, List<String> within) {
        // This variable says where kubectl goes if it finds no server in the kubeconfig.
        var command = new ArrayList<>(
                List.of("env", "-i", "KUBERNETES_MASTER=" + SERVERS.get(2).url()));
        variables.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(within);
        command.addAll(List.of(Parts.path("kubectl").toString(), "get", "--raw", "/version"));
        return CommandResult.of(command, new byte[0]).stderr();
    }

    /** The same. */
    private static String jangada(Environment environment) throws IOException {
        try {
            Kubeconfig kubeconfig = Kubeconfig.load(Optional.empty(), Optional.empty(), environment);
            try (ApiClient client = ApiClient.of(kubeconfig, environment, KindReaderTest.SHORT, waiting -> {});
                    ApiResponse response = client.get("/version", ApiClient.JSON, false)) {
                return response.ok() ? "" : response.failure().getMessage();
            }
        } catch (Problem | SSLException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** What was asked for since the last time; twice the same is once. */
    private static Optional<Seen> seen() throws IOException {
        boolean pluginRan = Files.deleteIfExists(folder.resolve("plugin.ran"));
        List<String> through = PROXIES.stream()
                .flatMap(proxy -> proxy.takeHeads().stream())
                .map(head -> head.lines().findFirst().orElse(""))
                .toList();
        List<Seen> seen = new ArrayList<>();
        for (FakeApiServer server : SERVERS) {
            for (Request request : server.takeRequests()) {
                seen.add(new Seen(
                        server.url(),
                        request.serverName(),
                        request.certificate(),
                        user(request.headers()),
                        pluginRan,
                        through));
            }
        }
        assertThat(seen).hasSizeLessThan(2);
        return seen.stream().findFirst();
    }

    private static Map<String, List<String>> user(Headers headers) {
        var user = new TreeMap<String, List<String>>(headers);
        user.keySet().removeIf(name -> !name.equals("Authorization") && !name.startsWith("Impersonate"));
        return user;
    }
}
