package dev.jangada.operations.source;

import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds the options that select a cluster to the commands that a text recommends. Without them, a copied command would act on another
 * cluster, or on none.
 *
 * @param hints writes commands for the cluster
 */
public record CommandOptions(CommandHints hints) implements UnaryOperator<String> {

    /** A command for one cluster, in quotes or at the end after a colon. Group 1 has its name, and group 2 its arguments. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?<=\"|: )jangada ((?:recover|certificates|hosts|backup|volumes|schedule|notify) [a-z-]+|etcd defrag|repository (?:check|repair|unlock|info)|restore(?: resume| undo| list)?|status)\\b([^\"\\n]*)");

    @Override
    public String apply(String text) {
        return COMMAND.matcher(text).replaceAll(command -> Matcher.quoteReplacement(complete(command)));
    }

    private String complete(MatchResult command) {
        String name = "jangada " + command.group(1);
        String options = hints.command(name.split(" ", -1)).substring(name.length());
        String arguments = command.group(2);
        if (options.isEmpty() || arguments.contains(options.strip().split(" ", -1)[0])) {
            return command.group();
        }
        return name + options + arguments;
    }
}
