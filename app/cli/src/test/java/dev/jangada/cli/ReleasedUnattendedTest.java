package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.files.PrivateFiles;
import dev.jangada.files.UserFolders;
import dev.jangada.kube.model.Json;
import dev.jangada.notify.Failure;
import dev.jangada.notify.Notification;
import dev.jangada.notify.Sender;
import dev.jangada.notify.Target;
import dev.jangada.notify.Topic;
import dev.jangada.notify.outbox.Outbox;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.volumes.backup.VolumeBackupRun;
import dev.jangada.volumes.exec.BackupHooks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a released version stored while it ran unattended opens whole, without a server. {@code src/test/released/make-unattended} made the files
 * with that version, and says what they are.
 */
@Tag("gate")
@Tag("upgrade")
@Tag("long")
class ReleasedUnattendedTest {

    private static final Path RELEASED = Path.of("src/test/released/v3");
    private static final String PASSPHRASE = "correct horse battery staple";

    /** Fields that depend on when and where a command runs. */
    private static final Map<String, List<String>> CHANGING = Map.of(
            "backup-evidence",
            List.of("until", "timeZone", "gaps"),
            "backup-incidents",
            List.of("command"),
            "recover-status",
            List.of("runBy"),
            "history",
            List.of("zone"),
            "fleet",
            List.of("verdict", "findings", "recorderLagSeconds"));

    private static ReleasedFolder folder;

    @BeforeAll
    static void copy(@TempDir Path target) throws IOException {
        for (Path file : ReleasedFolder.files(RELEASED)) {
            Path copy = target.resolve(RELEASED.relativize(file));
            String content = Files.readString(file, StandardCharsets.ISO_8859_1);
            if (!file.startsWith(RELEASED.resolve("repository"))) {
                // The machine has no access to the cluster.
                content = content.replaceAll("(?m)^  inventory: .*\n", "")
                        .replaceAll("/srv/released(?!/private)", Matcher.quoteReplacement(target.toString()));
            }
            PrivateFiles.createDirectories(copy.resolveSibling(""));
            Files.writeString(copy, content, StandardCharsets.ISO_8859_1);
            Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
        }
        CheapKey.replaceIn(target.resolve("repository"), PASSPHRASE);
        CheapKey.replaceIn(target.resolve("repository/volumes"), PASSPHRASE);
        folder = new ReleasedFolder(target);
    }

    @Test
    void everyAnswerHasTheSameValues() throws IOException {
        for (String line : Files.readAllLines(RELEASED.resolve("answers/commands"))) {
            String[] words = line.split(" ", 2);
            assertSameValues(
                    words[0],
                    folder.run(
                            "state",
                            words[1].replace(
                                            "dump:dump", "dump:" + folder.path().resolve("dump")) + " -o json"));
        }
    }

    @Test
    void everyChangeIsThere() {
        try (Repository repository = Repository.open(
                new LocalBackend(folder.path().resolve("repository")),
                PASSPHRASE.toCharArray(),
                RepositoryOptions.defaults())) {
            ChangeLog log = ChangeLog.open(repository, "shop");
            assertThat(log.windows()).hasSize(1);
            var window = log.windows().getFirst();
            long first = window.first().revision();
            long last = window.last().revision();
            var revisions = new TreeSet<Long>();
            log.read(window.first().timeline(), first, last, ChangeFilter.ALL)
                    .forEachRemaining(change -> revisions.add(change.revision()));
            assertThat(revisions)
                    .hasSizeGreaterThan(900)
                    .containsAll(LongStream.rangeClosed(first + 1, last).boxed().toList());
        }
    }

    /** The first two are folded, and the others are in recent files. */
    @Test
    void momentsAreWhatKubectlSaw() throws IOException {
        assertThat(truth("moment-"))
                .hasSize(4)
                .allSatisfy(revision -> assertThat(Json.mapper()
                                .readTree(folder.output(
                                        "state",
                                        "get configmap settings -n shop --show-managed-fields -o json --from backup:@"
                                                + revision)))
                        .isEqualTo(folder.json("truth/moment-" + revision + ".json")));
    }

    @Test
    @Tag("root") // for the setgid bit of a directory that belongs to another group
    void volumesAreWhatTheNodeHad(@TempDir Path restored) throws IOException {
        assertThat(truth("volume-")).hasSize(2).allSatisfy(backup -> {
            Path directory = restored.resolve(backup);
            folder.output("state", "volumes restore shop/uploads --from backup:" + backup + " --to-dir " + directory);
            String listing =
                    "cd \"$0\" && export LC_ALL=C && find . -mindepth 1 -printf '%p %y %m %U:%G %T@ %n %l\\n' | sort && find . -type f -exec sha256sum {} + | sort -k2";
            assertThat(portable(dev.jangada.lab.CommandResult.of(
                                    List.of("sh", "-c", listing, directory.toString()), new byte[0])
                            .orFail()))
                    .containsExactlyInAnyOrderElementsOf(
                            portable(Files.readString(RELEASED.resolve("truth/volume-" + backup + ".txt"))));
            assertThat(CliResult.withEnvironment(
                                    folder.environment("state"),
                                    true,
                                    "volumes",
                                    "cat",
                                    "web.pod",
                                    "dump.sql",
                                    "--from",
                                    "backup:" + backup,
                                    "--config",
                                    folder.path().resolve("jangada.yaml").toString())
                            .out())
                    .isEqualTo("SELECT 1;\n");
        });
    }

    /** Without owners, which only root can set, and the links of directories, which depend on the file system. */
    private static List<String> portable(String listing) {
        return listing.lines()
                .map(line -> line.replaceFirst(" \\d+:\\d+ ", " ").replaceFirst("( d .*) \\d+ $", "$1"))
                .toList();
    }

    @Test
    void allDataIsIntact(@TempDir Path copy) throws IOException {
        // A check stores its result, which would change the answers of the other tests.
        dev.jangada.lab.CommandResult.of(
                        List.of("cp", "-a", folder.path().resolve("repository").toString(), copy.toString()),
                        new byte[0])
                .orFail();
        String repository = " --repository " + copy.resolve("repository");
        assertThat(folder.output("other-state", "repository check --read-data" + repository))
                .contains("intact");
        for (String backup : truth("volume-")) {
            assertThat(folder.output("other-state", "backup verify --volumes " + backup + repository))
                    .contains("intact");
        }
    }

    @Test
    void theFleetTrustsTheStatusDocuments() throws IOException {
        Path fleet = folder.path().resolve("fleet");
        Path state = Fleet.in(fleet).planned("shop").stateFolder(new UserFolders(folder.environment("state")));
        Files.copy(
                ReleasedFolder.files(folder.path().resolve("state/jangada/fleets"))
                        .getFirst(),
                PrivateFiles.createDirectories(state).resolve("status.key"));

        assertSameValues(
                "fleet",
                CliResult.withEnvironment(
                        folder.environment("state"), false, "status", "--fleet", fleet.toString(), "-o", "json"));
    }

    @Test
    void theOutboxSendsWhatWasUnsentAndRepeatsNothing() throws IOException {
        String file = "state/jangada/notifications/jangada-shop.json";
        JsonNode stored = folder.json(file);
        var clock = Clock.fixed(
                Instant.parse(stored.at("/problems/0/checked").asText()).plusSeconds(3600), ZoneOffset.UTC);
        var outbox =
                new Outbox(folder.path().resolve(file), "shop", List.of("webhook"), Locale.ENGLISH, clock, warning -> {
                    throw warning;
                });

        assertThat(outbox.announce(Topic.INCIDENT, stored.at("/events/0").asText(), "again", Optional.empty()))
                .isFalse();
        assertThat(folder.json(file)).isEqualTo(stored);
        var target = new FakeWebhook(new ArrayList<>());
        assertThat(outbox.deliver(target, Sender.DEFAULT)).isEmpty();

        assertThat(target.received()).hasSize(3).isEqualTo(stored.path("unsent").findValues("notification"));
        assertThat(folder.json(file).path("problems")).hasSize(2).isEqualTo(stored.path("problems"));
    }

    private record FakeWebhook(List<JsonNode> received) implements Target {
        @Override
        public String name() {
            return "webhook";
        }

        @Override
        public Optional<Failure> send(Notification notification) {
            received.add(notification.json());
            return Optional.empty();
        }
    }

    @Test
    void thePostHookIsStillPending() {
        assertThat(BackupHooks.pendingPods(
                        VolumeBackupRun.hookJournal(folder.path().resolve("state/jangada"), "shop"), Optional.empty()))
                .containsExactly("shop/web");
    }

    /** The revisions or backup IDs in the names of files in {@code truth}. */
    private static List<String> truth(String prefix) throws IOException {
        return ReleasedFolder.files(RELEASED.resolve("truth")).stream()
                .map(file -> String.valueOf(file.getFileName()))
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length(), name.indexOf('.')))
                .toList();
    }

    private static void assertSameValues(String answer, CliResult today) throws IOException {
        assertThat(today.out()).as(answer + ": " + today.err()).isNotBlank();
        ReleasedFolder.assertSameValues(
                answer,
                folder.json("answers/" + answer + ".json"),
                Json.mapper().readTree(today.out()),
                CHANGING.getOrDefault(answer, List.of()));
    }
}
