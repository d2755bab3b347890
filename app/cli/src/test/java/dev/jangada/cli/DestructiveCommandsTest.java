package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Readers run the manual's commands against their real cluster and repository, so none may destroy data without asking. Set-up and clean-up
 * for {@link DocumentationTest} belong in {@code app/cli/src/test/pages}.
 */
@Tag("gate")
@Tag("cli")
class DestructiveCommandsTest {

    private static final Path DOCS = Path.of(System.getProperty("jangada.root"), "docs");

    private static final Pattern DESTRUCTIVE = Pattern.compile(String.join(
            "|",
            // Deleting a Node object loses nothing.
            "\\bkubectl\\b.* (delete(?! node )|replace|scale|set image) ",
            "(^|[\\s;'\"])(rm|shred|dd|sed -i) ",
            "\\bjangada\\b(?=.* --(yes|confirm)\\b).* (forget|prune|undo|reset|remove|remove-node|--prune|--existing)\\b",
            // A second run would overwrite the passphrase of all backups.
            "^(?!.*set -C).*/dev/urandom.*>"));

    /** The tutorial deletes only its own namespace, and the files that it has created in an empty directory. */
    private static final Pattern OF_TUTORIAL =
            Pattern.compile(".* jangada-tutorial\\b.*|rm -r backups password jangada.yaml jangada.schema.json");

    static Stream<String> pages() throws IOException {
        return BothLanguagesTest.pages().flatMap(page -> Stream.of("en/" + page, "pt-BR/" + page));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void noCommandDestroysDataWithoutAsking(String page) throws IOException {
        List<String> lines = ShownCommand.withoutOutput(DOCS.resolve(page + ".md"));
        boolean tutorial = page.endsWith("/tutorial");

        assertThat(commands(lines))
                .filteredOn(
                        command -> !(tutorial && OF_TUTORIAL.matcher(command).matches()))
                .noneMatch(command -> DESTRUCTIVE.matcher(command).find());
        assertThat(lines).noneMatch(line -> !tutorial && PageCommands.CLEANUP_HEADINGS.contains(line));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kubectl delete namespace shop jangada",
                "kubectl --context old scale statefulset db --replicas=0",
                "rm -r jangada.yaml secrets repository",
                "ssh root@node1 'systemctl stop etcd; rm -r /var/lib/etcd/member'",
                "jangada backup forget --keep-last 2 --yes",
                "jangada restore --from backup:latest --yes --existing replace",
                "(umask 077; head -c 24 /dev/urandom | base64 > password)"
            })
    void recognizesDestructiveCommands(String command) {
        assertThat(command).containsPattern(DESTRUCTIVE);
    }

    /** The lines in shell blocks, without prompts and comments. */
    private static List<String> commands(List<String> lines) {
        var commands = new ArrayList<String>();
        boolean shell = false;
        for (String line : lines) {
            String text = line.strip();
            if (text.startsWith("```")) {
                shell = text.matches("```(console|sh|bash|shell)");
            } else if (shell) {
                commands.add(text.replaceFirst("^\\$ ", "").replaceFirst("(^| )# .*", ""));
            }
        }
        return commands;
    }
}
