package dev.jangada.lab;

import java.nio.charset.StandardCharsets;

/** A host of the lab, on which tests run commands as root. */
public interface LabHost {
    /** Its host name. */
    String name();

    /** Runs a command with these bytes as its input, as root's shell would: at {@code /root}, with nothing but the usual variables. */
    CommandResult run(byte[] input, String... words);

    /** The same without input. */
    default CommandResult run(String... words) {
        return run(new byte[0], words);
    }

    /** Runs a script in it with {@code sh}, which must succeed, and gives its output. */
    default String shell(String script) {
        return run("sh", "-ec", script).orFail();
    }

    /** Writes a file in it that only root can read, with the folders that it needs. */
    default void write(String file, String content) {
        var _ = run(
                        content.getBytes(StandardCharsets.UTF_8),
                        "sh",
                        "-c",
                        "umask 077; mkdir -p \"$(dirname \"$1\")\"; cat >\"$1\"",
                        "write",
                        file)
                .orFail();
    }

    /** Reads a file in it. */
    default String read(String file) {
        return run("cat", file).orFail();
    }

    /** Whether there is such a file in it. */
    default boolean has(String file) {
        return run("test", "-e", file).exit() == 0;
    }
}
