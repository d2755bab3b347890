package dev.jangada.cli.common;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.files.Shell;
import java.util.List;
import java.util.stream.Collectors;

/** Prints arguments so that users can copy them into a shell. */
public final class ShellWords {

    private ShellWords() {}

    /** The words on one line, with quotes where a shell needs them. */
    public static String of(List<String> words) {
        return words.stream().map(Terminal::printable).map(Shell::word).collect(Collectors.joining(" "));
    }
}
