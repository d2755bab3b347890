package dev.jangada.volumes.database;

import dev.jangada.hosts.HostScript;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The script of a product, which runs in its container.
 *
 * @param name its file in this package
 */
public record DatabaseScript(String name) {
    /** The exit code of the action {@code drill} if it finds another database than the restored one. */
    public static final int OTHER_DATABASE = 90;

    /** The command line for an action and its arguments. */
    public List<String> command(String... arguments) {
        String text = Stream.of(Refusal.values()).map(Refusal::shellVariable).collect(Collectors.joining())
                + "OTHER_DATABASE=" + OTHER_DATABASE + "\n"
                + HostScript.text(DatabaseScript.class, "common.sh")
                + HostScript.text(DatabaseScript.class, name);
        return Stream.concat(Stream.of("sh", "-c", text.replaceAll("(?m)^ *#.*\n", ""), name), Stream.of(arguments))
                .toList();
    }

    /** The command line for the action {@code drill}. */
    public List<String> drill(List<String> arguments) {
        return with(arguments, "drill");
    }

    /**
     * The command line that succeeds when a restored server accepts connections.
     *
     * @param expected as in {@link CheckedServer#checkCommand}
     */
    public List<String> login(List<String> expected) {
        return with(expected, "login");
    }

    /**
     * The command line that runs a program with the administrator's login.
     *
     * @param program with its arguments; empty for the usual client
     * @param isTyped whether a person types its input
     */
    public List<String> client(List<String> program, boolean isTyped) {
        return with(program, "client", isTyped ? "typed" : "piped");
    }

    private List<String> with(List<String> last, String... first) {
        return command(Stream.concat(Stream.of(first), last.stream()).toArray(String[]::new));
    }
}
