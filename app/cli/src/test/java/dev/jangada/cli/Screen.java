package dev.jangada.cli;

import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** What a reader of the manual sees after a command: both outputs and the typed answer, on a terminal with 80 columns and no colors. */
final class Screen {

    /** The reader's home directory in the manual. */
    static final String HOME = "/home/ana";

    private Screen() {}

    /** Replaces the working directory of a test, and the directory around it, by the reader's home. */
    static String withHome(String output, Path work) {
        try {
            Path real = work.toRealPath();
            return output.replace(real.toString(), HOME)
                    .replace(real.resolveSibling("").toString(), HOME);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Runs {@code jangada} in this process.
     *
     * @param answer what the reader types at the first question
     */
    static Shell.Ended run(Map<String, String> variables, String answer, String... arguments) {
        var environment = new HashMap<>(CliResult.isolated(variables));
        environment.putAll(Map.of("COLUMNS", "80", "NO_COLOR", "1"));
        var text = new StringWriter();
        var screen = new PrintWriter(text, true);
        var keyboard = new StringReader(answer + "\n") {
            @Override
            public int read(char[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                screen.write(buffer, offset, Math.max(count, 0));
                return count;
            }
        };
        int exit = Main.run(
                new Terminal(new Input(keyboard, true), screen, screen, true, true, environment, Locale.ENGLISH),
                arguments);
        // Progress erases its line.
        return new Shell.Ended(exit, text.toString().replaceAll("(?md)^.*\r\033\\[K", ""));
    }
}
