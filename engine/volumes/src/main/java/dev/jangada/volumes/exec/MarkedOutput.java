package dev.jangada.volumes.exec;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * The output of a command that was {@linkplain #wrap wrapped} in a shell, up to the marker that the shell prints after it. Only the marker
 * proves that nothing was lost: {@code exec} can drop the end of the output and still report success.
 */
public final class MarkedOutput extends InputStream {

    /**
     * The shell stays alive until it receives a line, which is sent when the marker has arrived. If its standard input is closed instead,
     * the reader is gone, and it stops its process group so that no dump keeps its locks. {@code $0} is the token.
     */
    private static final String WRAPPER_SCRIPT = """
            exec 3<&0
            { read -r _ <&3 || kill -TERM -$$; } >/dev/null 2>&1 &
            ( exec "$@" ) </dev/null 3<&-
            printf 'end-%s-%03d' "$0" $?
            wait
            """;

    private static final int EXIT_CODE_DIGITS = 3;

    private final InputStream source;
    private final String marker;
    private final byte[] buffer = new byte[64 << 10];
    private int position;
    /** The bytes before this index are output; the others may be the beginning of the marker. */
    private int released;

    private int filled;
    private boolean ended;
    private OptionalInt exit = OptionalInt.empty();

    /** The marker is {@code end-TOKEN-} and the exit code in three digits. */
    public MarkedOutput(InputStream source, String token) {
        this.source = source;
        this.marker = "end-" + token + "-";
    }

    /** The command line that runs a command and then prints the marker with a random token. */
    public static List<String> wrap(List<String> command, String token) {
        var wrapped = new ArrayList<>(List.of("sh", "-c", WRAPPER_SCRIPT, token));
        wrapped.addAll(command);
        return wrapped;
    }

    /** The exit code in the marker, after the end of this stream; empty if the source ended without one. */
    public OptionalInt exit() {
        return exit;
    }

    /** What follows the marker, if there is an {@link #exit}. */
    public InputStream rest() {
        int start = released + marker.length() + EXIT_CODE_DIGITS;
        return new SequenceInputStream(new ByteArrayInputStream(buffer, start, filled - start), source);
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (position == released && length > 0) {
            if (ended) {
                return -1;
            }
            fill();
        }
        int count = Math.min(length, released - position);
        System.arraycopy(buffer, position, target, offset, count);
        position += count;
        return count;
    }

    private void fill() throws IOException {
        filled -= released;
        System.arraycopy(buffer, released, buffer, 0, filled);
        position = 0;
        released = 0;
        int count = source.read(buffer, filled, buffer.length - filled);
        if (count < 0) {
            ended = true;
            return;
        }
        filled += count;
        String text = new String(buffer, 0, filled, StandardCharsets.ISO_8859_1);
        int start = text.indexOf(marker);
        released = start < 0 ? Math.max(0, filled - marker.length()) : start;
        // No more than necessary is held back, because the command may wait for an answer to its last line.
        while (start < 0 && !marker.startsWith(text.substring(released))) {
            released++;
        }
        int code = start + marker.length();
        if (start >= 0 && code + EXIT_CODE_DIGITS <= filled) {
            String digits = text.substring(code, code + EXIT_CODE_DIGITS);
            exit = digits.matches("\\d+") ? OptionalInt.of(Integer.parseInt(digits)) : OptionalInt.empty();
            ended = true;
        }
    }
}
