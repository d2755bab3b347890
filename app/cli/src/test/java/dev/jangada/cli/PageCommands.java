package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The commands that a {@link PageReader} runs for a page of the manual: those that the page shows, and the set-up and clean-up in
 * {@code app/cli/src/test/pages/PAGE.txt}, which readers must not copy. The README of that directory describes the format.
 *
 * @param commands the set-up and the commands of the page, in order
 * @param cleanup the commands that remove what the others created
 */
record PageCommands(List<Step> commands, List<Step> cleanup) {

    private static final Path ROOT = Path.of(System.getProperty("jangada.root"));

    /** The heading of the tutorial's last section, which removes the sample. */
    static final Set<String> CLEANUP_HEADINGS = Set.of("## Cleaning up", "## Limpeza");

    /**
     * A command and its expected exit code.
     *
     * @param answer what the reader types at its question
     * @param shown its place in the page, unless it is hidden
     */
    record Step(String command, int exit, String answer, Optional<ShownCommand> shown) {

        /** Whether the reader sees the command's output on a terminal. */
        boolean isOnScreen() {
            return shown.isPresent() && !command.matches(".* [|>] .*");
        }
    }

    static Path path(String language, String page) {
        return ROOT.resolve("docs/" + language + "/" + page + ".md");
    }

    /** The steps of pages that a reader follows one after the other. What later pages still use is removed last. */
    static List<Step> of(String language, List<String> pages) throws IOException {
        var steps = new ArrayList<Step>();
        for (String page : pages) {
            steps.addAll(of(language, page).commands());
        }
        for (String page : pages.reversed()) {
            steps.addAll(of(language, page).cleanup());
        }
        return steps;
    }

    /** Reads a page and its hidden commands. */
    static PageCommands of(String language, String page) throws IOException {
        PageCommands shown = shown(language, page);
        Path hidden = ROOT.resolve("app/cli/src/test/pages/" + page + ".txt");
        return Files.exists(hidden) ? shown.withHidden(hidden, language.equals("en") ? "y" : "s") : shown;
    }

    private static PageCommands shown(String language, String page) throws IOException {
        Path file = path(language, page);
        long beforeCleanup = Files.readAllLines(file).stream()
                .takeWhile(line -> !CLEANUP_HEADINGS.contains(line))
                .count();
        var steps = new PageCommands(new ArrayList<>(), new ArrayList<>());
        for (ShownCommand shown : ShownCommand.in(file)) {
            (shown.line() < beforeCleanup ? steps.commands : steps.cleanup)
                    .add(new Step(shown.command(), 0, "", Optional.of(shown)));
        }
        return steps;
    }

    private PageCommands withHidden(Path file, String yes) throws IOException {
        var all = new PageCommands(new ArrayList<>(), new ArrayList<>(cleanup));
        Deque<Step> remaining = new ArrayDeque<>(commands);
        for (String section : Files.readString(file).split("(?m)^(?=\\[)", -1)) {
            String heading = section.lines().findFirst().orElse("");
            boolean anchored = heading.startsWith("[before ");
            if (anchored) {
                String prefix = heading.substring("[before ".length(), heading.length() - 1);
                while (!remaining.isEmpty() && !remaining.getFirst().command.startsWith(prefix)) {
                    all.commands.add(remaining.removeFirst());
                }
                assertThat(remaining)
                        .as("%s: the page's commands from %s on", file, heading)
                        .isNotEmpty();
            }
            List<Step> steps = heading.equals("[cleanup]") ? all.cleanup : all.commands;
            int exit = 0;
            String appended = "";
            var replaced = new HashMap<String, String>();
            String answer = "";
            for (String line : section.lines().toList()) {
                if (line.startsWith("# exit ")) {
                    exit = Integer.parseInt(line.substring("# exit ".length()));
                } else if (line.startsWith("+ ")) {
                    appended = line.substring(1);
                } else if (line.startsWith("= ")) {
                    String[] words = line.split(" ", 3);
                    replaced.put(words[1], words[2]);
                } else if (line.startsWith("< ")) {
                    answer = line.equals("< y") ? yes : line.substring(2);
                } else if (line.startsWith("$ ")) {
                    steps.add(new Step(line.substring(2), exit, "", Optional.empty()));
                    exit = 0;
                }
            }
            if (anchored) {
                Step next = remaining.removeFirst();
                String command = next.command.replaceFirst(" +# .*", "") + appended;
                for (var words : replaced.entrySet()) {
                    command = command.replace(words.getKey(), words.getValue());
                }
                steps.add(new Step(command, exit, answer, next.shown));
            }
        }
        all.commands.addAll(remaining);
        return all;
    }
}
