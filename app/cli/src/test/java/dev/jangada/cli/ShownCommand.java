package dev.jangada.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A line that begins with {@code $} in a {@code console} block of the manual, and the output below it.
 *
 * @param number its position among the commands of the page
 * @param line the index of its line in the page
 * @param output no lines if the page shows none
 */
record ShownCommand(Path page, int number, int line, String command, OutputExcerpt output) {

    /** With this variable, output that differs is written into the page instead of failing the test. */
    private static final boolean WRITE = System.getenv("JANGADA_WRITE_PAGES") != null;

    /** The directory that receives the complete output of each page's commands, as {@code LANGUAGE/PAGE.txt}. */
    private static final Optional<Path> TRANSCRIPTS =
            Optional.ofNullable(System.getenv("JANGADA_TRANSCRIPTS")).map(Path::of);

    /** Reads the commands of a page. Blocks in lists are indented. */
    static List<ShownCommand> in(Path page) throws IOException {
        var commands = new ArrayList<ShownCommand>();
        List<String> lines = Files.readAllLines(page);
        int indent = -1;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.strip().startsWith("```")) {
                indent = line.indexOf("```console");
            } else if (indent >= 0 && line.startsWith("$ ", indent)) {
                commands.add(new ShownCommand(
                        page, commands.size(), i, line.substring(indent + 2), new OutputExcerpt(new ArrayList<>())));
            } else if (indent >= 0) {
                commands.getLast().output.lines().add(line.substring(Math.min(indent, line.length())));
            }
        }
        return commands;
    }

    /** The lines of a page, except the output of its commands. */
    static List<String> withoutOutput(Path page) throws IOException {
        var lines = new ArrayList<>(Files.readAllLines(page));
        in(page).reversed().forEach(shown -> shown.outputIn(lines).clear());
        return lines;
    }

    private List<String> outputIn(List<String> lines) {
        return lines.subList(line + 1, line + 1 + output.lines().size());
    }

    boolean showsOutput() {
        return !output.lines().isEmpty();
    }

    /** Compares the page with what the command printed, and describes the difference if there is one. */
    Optional<String> compare(String actual) throws IOException {
        if (TRANSCRIPTS.isPresent()) {
            transcribe(TRANSCRIPTS.get(), actual);
        }
        if (!showsOutput() || output.matches(actual)) {
            return Optional.empty();
        }
        if (WRITE) {
            // Output that was rewritten above has moved the command.
            in(page).get(number).write(output.of(actual));
            return Optional.empty();
        }
        return Optional.of("""
            %s:%d shows other output. To update it, run this test with JANGADA_WRITE_PAGES=1.
            $ %s
            --- expected
            %s
            --- actual
            %s""".formatted(page, line + 1, command, output, actual));
    }

    private void transcribe(Path directory, String actual) throws IOException {
        Path file = Files.createDirectories(directory.resolve(page.getName(page.getNameCount() - 2)))
                .resolve(page.getFileName().toString().replace(".md", ".txt"));
        Files.writeString(
                file,
                (number == 0 || Files.notExists(file) ? "" : Files.readString(file)) + "$ " + command + "\n" + actual);
    }

    private void write(OutputExcerpt excerpt) throws IOException {
        var lines = new ArrayList<>(Files.readAllLines(page));
        String indent = " ".repeat(lines.get(line).indexOf('$'));
        List<String> below = outputIn(lines);
        below.clear();
        excerpt.lines().forEach(text -> below.add((indent + text).stripTrailing()));
        Files.write(page, lines);
    }
}
