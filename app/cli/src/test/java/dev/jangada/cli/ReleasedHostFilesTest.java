package dev.jangada.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.serve.RunningPages;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.Ports;
import dev.jangada.server.login.PageUser;
import dev.jangada.server.login.PasswordSignIn;
import dev.jangada.server.login.Role;
import dev.jangada.server.login.UserFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the release f912006 stored about hosts opens, whole: a backup with host files, recoveries, Kubespray runs, a cluster directory, users and
 * their audit log. {@code src/test/released/make-hosts} made the files with that release. No host is contacted here.
 */
@Tag("gate")
@Tag("upgrade")
@Tag("long")
class ReleasedHostFilesTest {

    private static final String STATE = "state";

    /** Fields that depend on when and where a command runs, on the commands that were run after it, or on today's rules. */
    private static final Map<String, List<String>> CHANGING = Map.of(
            "backup-show",
            List.of("evidence"),
            "backup-verify",
            List.of("seconds"),
            "hosts-list",
            List.of("address", "hostKeyKnown"),
            "cluster-check",
            List.of("findings"));

    private ReleasedFolder folder;

    @BeforeEach
    void copy(@TempDir Path target) throws IOException {
        folder = ReleasedFolder.copy(target, UnaryOperator.identity());
        // "recover status" also asks the hosts. A closed local port refuses at once; the released addresses may belong
        // to anybody.
        Path inventory = target.resolve("inventory/hosts.yaml");
        Files.writeString(
                inventory,
                Files.readString(inventory)
                        .replaceAll(
                                "( +)ansible_host: .*", "$1ansible_host: 127.0.0.1\n$1ansible_port: " + Ports.free()));
    }

    @Test
    void everyAnswerHasTheSameValues() throws IOException {
        List<String> lines = Files.readAllLines(folder.path().resolve("answers/commands"));
        assertThat(lines).hasSizeGreaterThan(10);
        for (String line : lines) {
            String[] nameAndCommand = line.split(" ", 2);
            JsonNode released = Json.mapper()
                    .readTree(ReleasedFolder.ORIGINAL
                            .resolve("answers/" + nameAndCommand[0] + ".json")
                            .toFile());
            JsonNode today = Json.mapper()
                    .readTree(folder.output(STATE, nameAndCommand[1] + " -o json")
                            .replace(folder.path().toString(), "/srv/released"));
            ReleasedFolder.assertSameValues(line, released, today, CHANGING.getOrDefault(nameAndCommand[0], List.of()));
        }
    }

    @Test
    void theHostFilesOfTheBackupHaveTheirContent() throws IOException {
        Path files = folder.path().resolve("node1");
        folder.output(STATE, "hosts restore --host node1 --to-dir " + files);
        List<String> sums = Files.readAllLines(folder.path().resolve("node1.sha256"));
        assertThat(sums).hasSizeGreaterThan(30);
        for (String line : sums) {
            String[] sumAndPath = line.split("  /", 2);
            assertThat(files.resolve(sumAndPath[1])).hasDigest("SHA-256", sumAndPath[0].toUpperCase(Locale.ROOT));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"member-lost", "quorum-lost"})
    void anInterruptedRecoveryIsShown(String recovery) throws IOException {
        JsonNode released = folder.json(recovery + "/status.json");
        JsonNode today = Json.mapper()
                .readTree(folder.run(recovery + "/state", "recover status -o json")
                        .out());
        ReleasedFolder.assertSameValues(recovery, released, today, List.of());
        assertThat(today.findValuesAsText("state")).isNotEmpty().isEqualTo(released.findValuesAsText("state"));
        CliResult text = folder.run(recovery + "/state", "recover status");
        assertThat(text.out() + text.err()).contains(released.findValue("id").asText(), "recover resume");
    }

    @Test
    void everyKubesprayRunHasItsLog() throws IOException {
        JsonNode runs = folder.json("answers/cluster-runs.json").path("runs");
        assertThat(runs).hasSize(3);
        for (JsonNode run : runs) {
            String id = run.path("id").asText();
            assertThat(folder.output(STATE, "cluster log " + id))
                    .contains("PLAY")
                    .isEqualTo(Files.readString(folder.path().resolve("answers/" + id + ".log"), UTF_8));
            assertThat(folder.output(STATE, "cluster runs " + id)).contains("install of lab");
        }
    }

    @Test
    void usersSignInWithTheirRoles() throws IOException {
        var signIn = new PasswordSignIn(UserFile.of(folder.path().resolve("users")), Clock.systemUTC());
        String password = Files.readString(folder.path().resolve("passphrase")).strip();
        assertThat(signIn.check("ana", password, "test").user())
                .map(PageUser::role)
                .hasValue(Role.ADMIN);
        assertThat(signIn.check("bruno", password, "test").user())
                .map(PageUser::role)
                .hasValue(Role.VIEW);
        assertThat(signIn.check("ana", "wrong", "test").user()).isEmpty();
    }

    @Test
    void theAuditLogIsContinuedWithTheSameFields() throws IOException {
        Path log = folder.path().resolve("state/jangada/audit.log");
        List<String> released = Files.readAllLines(log);
        new RunningPages(folder.environment(STATE), "--cluster", "lab").close();
        List<String> today = Files.readAllLines(log);
        assertThat(today).hasSize(released.size() + 1).startsWith(released.toArray(String[]::new));
        JsonNode before = Json.mapper().readTree(released.getFirst());
        JsonNode added = Json.mapper().readTree(today.getLast());
        assertThat(added.fieldNames()).toIterable().containsAll(before::fieldNames);
        assertThat(added.path("action")).isEqualTo(before.path("action"));
    }
}
