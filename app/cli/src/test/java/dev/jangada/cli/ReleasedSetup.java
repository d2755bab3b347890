package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.PrivateFiles;
import dev.jangada.files.UserFolders;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Ports;
import dev.jangada.operations.fleet.UserFleet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a private home with the files of a cluster that the "jangada setup" of a released version has protected. */
abstract class ReleasedSetup {

    private static final String STATE = "state/jangada/fleets/a63f89e5/shop";
    static final String SETTINGS = "config/jangada/clusters/shop/jangada.yaml";
    private static final String PASSPHRASE = "config/jangada/shop.passphrase";
    private static final String COPY_PASSPHRASE = "config/jangada/shop.copy-0fa044f9.passphrase";

    /** A copy's retention reads the times of files, which Git does not keep. */
    final FileTime written;

    final Path folder;

    Path home;
    Path state;

    /** The backups, oldest first, with their IDs in the first repository. */
    List<String> backups;

    ReleasedSetup(String version, Instant written) {
        this.folder = Path.of("src/test/released", version);
        this.written = FileTime.from(written);
    }

    @BeforeEach
    void copy(@TempDir Path target) throws IOException {
        home = target;
        var folders = new UserFolders(environment(home));
        for (Path file : ReleasedFolder.files(folder)) {
            String content = Files.readString(file, StandardCharsets.ISO_8859_1);
            if (file.startsWith(folder.resolve("config"))) {
                // The machine has no access to the hosts.
                content = content.replaceAll("(?m)^hosts:\n(  .*\n)*", "").replace("/srv/released", home.toString());
            }
            write(home.resolve(folder.relativize(file)), content);
        }
        // The name of the state folder depends on the path of the settings.
        state = new UserFleet(folders).member(Optional.of("shop")).stateFolder(folders);
        PrivateFiles.createDirectories(state.resolveSibling(""));
        Files.move(home.resolve(STATE), state);
        write(home.resolve("private/admin.conf"), """
                {apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c, user: u}}],
                 clusters: [{name: c, cluster: {server: "https://127.0.0.1:%d"}}], users: [{name: u, user: {token: t}}]}
                """.formatted(Ports.free()));
        write(
                home.resolve("sheet"),
                lines("config/jangada/shop.recovery-sheet.txt").get(5).strip());
        backups = lines("truth/backups");
    }

    /** Repeats the commands whose answers the release has saved. */
    void assertSameAnswers() throws IOException {
        for (String line : lines("answers/commands")) {
            String[] words = line.split(" ", 2);
            assertSameValues(released("answers/" + words[0] + ".json"), json(words[1]));
        }
    }

    static void assertSameValues(JsonNode released, JsonNode today) {
        ReleasedFolder.assertSameValues("answer", released, today, List.of());
    }

    void assertVolume(String pvc, String truth, String backup, String location) throws IOException {
        Path directory = Files.createTempDirectory(home, "volume").resolve("files");
        output("volumes restore " + pvc + " --from backup:" + backup + " --to-dir " + directory + location);
        List<String> sums =
                List.of("sh", "-c", "cd \"$0\" && find . -type f -exec sha256sum {} +", directory.toString());
        assertThat(CommandResult.of(sums, new byte[0]).orFail().lines())
                .as(backup)
                .containsExactlyInAnyOrderElementsOf(lines("truth/volume-" + truth + ".txt"));
    }

    /** The sheet's keys go, because each command would try them before the cheap ones. */
    void useCheapKeys() throws IOException {
        for (String line : lines("config/jangada/shop.recovery-sheet-keys")) {
            Path repository = home.resolve(line.substring(line.lastIndexOf('/') + 1));
            Files.delete(repository.resolve("keys").resolve(line.substring(0, line.indexOf(' '))));
        }
        CheapKey.replaceIn(home.resolve("repository"), lines(PASSPHRASE).getFirst());
        CheapKey.replaceIn(home.resolve("copy"), lines(COPY_PASSPHRASE).getFirst());
    }

    List<String> ids(String location) throws IOException {
        return json("backup list" + location)
                .path("backups")
                .valueStream()
                .map(backup -> backup.path("id").asText().substring(0, 8))
                .toList();
    }

    JsonNode status() throws IOException {
        return Json.mapper().readTree(run(home, "status -o json").out());
    }

    JsonNode json(String command) throws IOException {
        return Json.mapper().readTree(output(command + " -o json"));
    }

    String output(String command) {
        CliResult ran = run(home, command);
        assertThat(ran.code()).as(command + "\n" + ran.out() + ran.err()).isZero();
        return ran.out();
    }

    static CliResult run(Path home, String command) {
        return CliResult.withEnvironment(environment(home), false, command.split(" "));
    }

    static Map<String, String> environment(Path home) {
        return Map.of(
                "HOME",
                home.toString(),
                "XDG_CONFIG_HOME",
                home.resolve("config").toString(),
                "XDG_STATE_HOME",
                home.resolve("state").toString());
    }

    void write(Path file, String content) throws IOException {
        PrivateFiles.createDirectories(file.resolveSibling(""));
        Files.writeString(file, content, StandardCharsets.ISO_8859_1);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        Files.setLastModifiedTime(file, written);
    }

    List<String> lines(String file) throws IOException {
        return Files.readAllLines(folder.resolve(file));
    }

    JsonNode released(String file) throws IOException {
        return Json.mapper().readTree(folder.resolve(file).toFile());
    }
}
