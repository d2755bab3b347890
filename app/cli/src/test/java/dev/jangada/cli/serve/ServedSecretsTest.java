package dev.jangada.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.PackagedProgram;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The token is in the kubeconfig and nowhere else, also after the server was killed, and of the served Secrets nothing is anywhere unless a
 * client asks for them.
 */
@Tag("release")
@Tag("serve")
@Standalone
class ServedSecretsTest {

    private static final String MARK = "Mark3d";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    private ChildJvm serve(String... words) {
        return PackagedProgram.command()
                .withEnvironment("XDG_STATE_HOME", folder.resolve("state").toString())
                .withEnvironment("JANGADA_PASSWORD", MARK + "-repository")
                .start(Stream.concat(
                                Stream.of("serve", "-v", "--from", "dump:" + folder.resolve("objects.json")),
                                Stream.of(words))
                        .toArray(String[]::new));
    }

    @Test
    void noSecretIsInArgumentsEnvironmentsLogsOrFiles() throws IOException {
        String value = Base64.getEncoder().encodeToString((MARK + "-db").getBytes(StandardCharsets.UTF_8));
        Files.writeString(folder.resolve("objects.json"), """
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db", "namespace": "shop"},
             "data": {"password": "%s"}}
            """.formatted(value));
        Path left;
        try (ChildJvm killed = serve()) {
            String line = killed.awaitLine(each -> each.startsWith("export KUBECONFIG="), TIMEOUT);
            left = Path.of(line.substring(line.indexOf('=') + 1));
            killed.kill();
        }
        assertThat(left).exists();
        Path token = folder.resolve("token");
        // What any program inherits that is started from here, and what everybody sees of the server.
        String inherited = "sed -n 's/.*token: //p' \"$KUBECONFIG\" >'%s'; env; ps -o args= -p $$ -p $PPID; exit 7"
                .formatted(token);
        CommandResult ended;
        try (ChildJvm server = serve("--", "sh", "-c", inherited)) {
            ended = server.awaitEnd(TIMEOUT);
        }
        assertThat(ended.exit()).as(ended.stderr()).isEqualTo(7);
        String secret = Files.readString(token).replace("\"", "").strip();
        assertThat(secret).hasSizeGreaterThan(40);
        assertThat(ended.stdout() + ended.stderr() + contents(folder.resolve("state")))
                .contains("KUBECONFIG=", "JANGADA_SOURCE=dump:", "serve -v")
                .doesNotContain(secret)
                .doesNotContain(MARK)
                .doesNotContain(value);
        assertThat(left).doesNotExist();
    }

    private static String contents(Path folder) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(folder)) {
            files = all.filter(Files::isRegularFile).toList();
        }
        var text = new StringBuilder();
        for (Path file : files) {
            text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
        }
        return text.toString();
    }
}
