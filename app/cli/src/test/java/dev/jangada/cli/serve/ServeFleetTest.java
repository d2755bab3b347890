package dev.jangada.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.Main;
import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.lab.Ports;
import dev.jangada.lab.Wait;
import dev.jangada.problem.ExitCode;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command lines for a fleet's web UI, its groups and its proxy. */
@Tag("gate")
@Tag("serve")
@Timeout(120)
class ServeFleetTest {

    @TempDir
    private Path home;

    private final StringWriter err = new StringWriter();

    @BeforeEach
    void createFleet() throws Exception {
        for (String name : List.of("recife", "natal")) {
            Path cluster = Files.createDirectories(home.resolve("fleet").resolve(name));
            Files.writeString(cluster.resolve("jangada.yaml"), "repository: {url: ./repository}\n");
        }
    }

    private Map<String, String> environment() {
        return Map.of("HOME", home.toString());
    }

    private String[] words(String line) {
        return line.replace("FLEET", home.resolve("fleet").toString()).split(" ", -1);
    }

    private int run(String line) {
        var out = new PrintWriter(err, true);
        return Main.run(
                new Terminal(
                        new Input(new StringReader("a long password\n"), false),
                        out,
                        out,
                        false,
                        false,
                        environment(),
                        Locale.ENGLISH),
                words(line));
    }

    @Test
    void thePrintedLinkLeadsToAllClustersAndCommandsSelectTheirCluster() {
        try (var pages = new RunningPages(environment(), words("--fleet FLEET"))) {
            pages.await("/", "2 of 2 clusters", "recife", "natal", "jangada status --fleet " + home);
            pages.await("/clusters/natal/", "--cluster natal");
        }
    }

    @Test
    void aGroupGetsItsRoleOnlyInTheSelectedCluster() throws Exception {
        assertThat(run("serve add-group everyone --fleet FLEET")).isZero();
        assertThat(run("serve add-group shop --role admin --fleet FLEET --cluster natal"))
                .isZero();
        assertThat(Files.readAllLines(home.resolve(".config/jangada/users")))
                .containsExactly("@everyone:*:monitor", "@shop:*:natal=admin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"add-user", "add-group"})
    void selectingAClusterKeepsTheRolesInOthers(String command) throws Exception {
        String add = "serve " + command + " ops --fleet FLEET --role ";
        Path users = home.resolve(".config/jangada/users");
        for (String role :
                List.of("monitor", "admin --cluster natal", "restore --cluster recife", "view --cluster natal")) {
            assertThat(run(add + role)).isZero();
        }
        assertThat(Files.readAllLines(users)).singleElement().asString().endsWith(":monitor,recife=restore,natal=view");
        assertThat(err.toString()).doesNotContain("--users-file");

        assertThat(run(add + "view")).isZero();
        assertThat(Files.readAllLines(users)).singleElement().asString().endsWith(":view");

        assertThat(run(add + "natal=view,test-*=view,recif=view")).isZero();
        assertThat(err.toString().replaceAll("\\s+", " "))
                .containsOnlyOnce("has no cluster")
                .contains("has no cluster recif,");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                              | ''                      | monitor
            --cluster natal                 | ''                      | natal=monitor
            --role admin                    | ''                      | admin
            --role natal=view,recife=admin  | --cluster natal         | natal=view,recife=admin
            --role natal=view               | --cluster recife        | natal=view
            """)
    void aNewUserMayMonitorAndANewPasswordKeepsTheRoles(String first, String second, String roles) throws Exception {
        Path users = home.resolve(".config/jangada/users");
        assertThat(run(("serve add-user ana --fleet FLEET " + first).strip())).isZero();
        String before = Files.readString(users);
        assertThat(before).endsWith(":" + roles + "\n");
        assertThat(run(("serve add-user ana --fleet FLEET " + second).strip())).isZero();
        assertThat(Files.readString(users)).isNotEqualTo(before).hasLineCount(1).endsWith(":" + roles + "\n");
    }

    @Test
    void theTerminalSaysWhyUsersAreRefused() throws Exception {
        assertThat(run("serve add-user ana")).isZero();
        Path users = home.resolve(".config/jangada/users");
        int port = Ports.free();
        var process =
                new ServeProcess(environment(), Pattern.compile("http://.*"), words("--fleet FLEET --port " + port));
        try (HttpClient client = HttpClient.newHttpClient()) {
            Files.setPosixFilePermissions(users, PosixFilePermissions.fromString("rw-r--r--"));
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
                    .build();
            assertThat(client.send(request, BodyHandlers.discarding()).statusCode())
                    .isEqualTo(503);
            assertThat(process.err()).contains("All users and groups are refused", "chmod 600 " + users);
        } finally {
            assertThat(process.end()).isZero();
        }
    }

    @Test
    void aUsersFileThatTheFleetIgnoresGetsAWarning() throws Exception {
        Files.writeString(home.resolve("fleet/natal/jangada.yaml"), "serve: {usersFile: ./users}\n");
        assertThat(run("serve add-group ops --fleet FLEET --cluster natal")).isZero();
        assertThat(err.toString()).contains("serve.usersFile", "--users-file");
    }

    @Test
    void aProxyWithoutALocalUserGetsAWarning() {
        assertThat(run("serve add-group everyone --fleet FLEET")).isZero();
        var process = new ServeProcess(
                environment(),
                Pattern.compile("https://backup.example.org/"),
                words(
                        "--fleet FLEET --port " + Ports.free()
                                + " --public-url https://backup.example.org --trusted-proxy 127.0.0.1 --user-header Remote-User"));
        try {
            Wait.until(
                    Duration.ofMinutes(1),
                    () -> process.err().contains("jangada serve add-user"),
                    () -> new IllegalStateException(process.err()));
        } finally {
            assertThat(process.end()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --password-file x                                                          | --password-file
            --inventory x                                                              | --inventory
            --user-header Remote-User --public-url https://a.example                   | --trusted-proxy
            --groups-header Remote-Groups                                              | --user-header
            --user-header a --public-url https://a.example --trusted-proxy 0.0.0.0/0   | /0
            --user-header a:b --public-url https://a.example --trusted-proxy 127.0.0.1 | a:b
            """)
    void optionsThatCannotWorkAreRefused(String options, String named) {
        assertThat(run("serve --fleet FLEET " + options)).isEqualTo(ExitCode.USAGE.code());
        assertThat(err.toString()).contains(named);
    }
}
