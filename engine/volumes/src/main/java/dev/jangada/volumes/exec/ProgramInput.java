package dev.jangada.volumes.exec;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The input of a program that was {@linkplain #wrap wrapped} in a shell. It travels as lines that the shell decodes, because the stream
 * must outlast its end: the shell has to live until its {@link MarkedOutput} has arrived, and before Kubernetes 1.30, {@code exec} cannot
 * close an input. Several threads can use it at a time.
 */
final class ProgramInput {

    /** {@code $0} is the token of the marker. Input that the program no longer reads is dropped. */
    private static final String WRAPPER_SCRIPT = """
            {
              trap '' PIPE
              while IFS= read -r line; do
                case $line in
                  +*) printf %b "${line#+}" ;;
                  close) exec >/dev/null ;;
                  *) break ;;
                esac
              done
            } 2>/dev/null | {
              ( exec "$@" )
              printf 'end-%s-%03d' "$0" $?
            }
            """;

    private final Consumer<byte[]> shell;
    private boolean isReleased;

    /** @param shell writes to the standard input of the shell */
    ProgramInput(Consumer<byte[]> shell) {
        this.shell = shell;
    }

    /** The command line that runs a program with such an input, and then prints the marker with a random token. */
    static List<String> wrap(List<String> command, String token) {
        return Stream.concat(Stream.of("sh", "-c", WRAPPER_SCRIPT, token), command.stream())
                .toList();
    }

    /** Passes bytes to the program, and returns false if it has ended. */
    boolean write(byte[] bytes, int length) {
        var line = new StringBuilder("+");
        for (int i = 0; i < length; i++) {
            int value = bytes[i] & 0xff;
            if (value >= ' ' && value <= '~' && value != '\\') {
                line.append((char) value);
            } else {
                line.append("\\0").append(value >> 6).append((value >> 3) & 7).append(value & 7);
            }
        }
        return send(line.toString());
    }

    /** Ends the input of the program. */
    void close() {
        var _ = send("close");
    }

    /** Lets the shell exit. */
    synchronized void release() {
        var _ = send("exit");
        isReleased = true;
    }

    private synchronized boolean send(String line) {
        if (!isReleased) {
            shell.accept((line + "\n").getBytes(StandardCharsets.US_ASCII));
        }
        return !isReleased;
    }
}
