package dev.jangada.cli.common;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Builds the tree of commands, but creates only those whose names are among the arguments. picocli inspects the class of every command that
 * is created, and for all of them that would take longer than most commands run. The others are only names, for help and for corrections of
 * misspelt commands.
 */
public final class CommandTree {

    private final boolean all;
    private final List<String> words;

    /** How many leading arguments have selected a command. */
    private int selected;

    private CommandTree(boolean all, List<String> words) {
        this.all = all;
        this.words = words;
    }

    /** The commands that arguments can mean; all of them if there is a file of arguments ({@code @FILE}). */
    public static CommandTree in(String... arguments) {
        var words = List.of(arguments);
        return new CommandTree(words.stream().anyMatch(word -> word.startsWith("@")), words);
    }

    public static CommandTree all() {
        return new CommandTree(true, List.of());
    }

    /** The arguments that the tree is built for. */
    public List<String> arguments() {
        return words;
    }

    /** A command that gets subcommands. */
    public Group group(Object command) {
        return new Group(new CommandLine(command));
    }

    /** A command with subcommands. */
    public final class Group {

        private final CommandLine line;
        private final Map<String, Supplier<?>> subcommands = new LinkedHashMap<>();

        private Group(CommandLine line) {
            this.line = line;
        }

        /** Adds a subcommand, which {@code made} creates: an annotated object, or a {@link CommandLine}. */
        public Group put(String name, Supplier<?> made) {
            subcommands.put(name, made);
            return this;
        }

        /** The command with the subcommands. */
        public CommandLine line() {
            // The leading arguments select commands, so their siblings are needed neither for help nor for corrections.
            if (!all && selected < words.size() && subcommands.containsKey(words.get(selected))) {
                subcommands.keySet().retainAll(List.of(words.get(selected++)));
            }
            subcommands.forEach((name, made) ->
                    line.addSubcommand(name, all || words.contains(name) ? made.get() : CommandSpec.create()));
            return line;
        }
    }
}
