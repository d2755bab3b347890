package dev.jangada.cli.volumes.exec;

import dev.jangada.cli.terminal.Output;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Shows the output of a program on a terminal, which could interpret the bytes of a row as commands. */
final class ProgramOutput extends OutputStream {

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\n\t]]");

    private final PrintWriter terminal;

    private ProgramOutput(PrintWriter terminal) {
        this.terminal = terminal;
    }

    /** One of the standard streams. A file or a pipe gets the bytes as they are. */
    static OutputStream of(FileDescriptor stream, boolean isTerminal, PrintWriter text) {
        return isTerminal ? new ProgramOutput(text) : new Output(new FileOutputStream(stream));
    }

    @Override
    public void write(int single) {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        terminal.print(CONTROL.matcher(new String(bytes, offset, length, StandardCharsets.UTF_8))
                .replaceAll("\uFFFD"));
        terminal.flush();
    }
}
