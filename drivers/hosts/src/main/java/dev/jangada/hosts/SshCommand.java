package dev.jangada.hosts;

import dev.jangada.files.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The {@code ssh} command line that reaches a host as Jangada does, for advice that a user copies into a shell.
 *
 * @param words {@code ssh}, its options, and the destination as the last word
 * @param isRoot whether the SSH user is root, who needs no {@code sudo}
 */
public record SshCommand(List<String> words, boolean isRoot) {

    public SshCommand {
        words = List.copyOf(words);
    }

    /** The line that logs in, such as {@code ssh -p 2222 admin@10.0.0.1}. */
    public String login() {
        return Shell.line(words);
    }

    /** The line that runs a command as root, such as {@code ssh -t admin@10.0.0.1 sudo systemctl start etcd}. */
    public String asRoot(String... command) {
        var line = new ArrayList<>(words);
        if (!isRoot) {
            // sudo needs a terminal to ask for a password.
            line.add(1, "-t");
            line.add("sudo");
        }
        // Quoted twice: the local shell reads the line, and then the login shell on the host.
        Stream.of(command).map(Shell::word).forEach(line::add);
        return Shell.line(line);
    }
}
