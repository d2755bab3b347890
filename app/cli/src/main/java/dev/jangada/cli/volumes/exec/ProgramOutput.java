package dev.jangada.cli.volumes.exec;

import dev.jangada.cli.terminal.Output;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.apache.commons.io.output.WriterOutputStream;

/** Shows the output of a program on a terminal, which could interpret the bytes of a row as commands. */
final class ProgramOutput extends Writer {

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\n\t]]");

    private final PrintWriter terminal;

    private ProgramOutput(PrintWriter terminal) {
        this.terminal = terminal;
    }

    /** One of the standard streams. A file or a pipe gets the bytes as they are. */
    static OutputStream of(FileDescriptor stream, boolean isTerminal, PrintWriter text) {
        try {
            return isTerminal
                    ? WriterOutputStream.builder()
                            .setWriter(new ProgramOutput(text))
                            .setCharsetDecoder(
                                    StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE))
                            .setWriteImmediately(true)
                            .get()
                    : new Output(new FileOutputStream(stream));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void write(char[] text, int offset, int length) {
        terminal.print(CONTROL.matcher(new String(text, offset, length)).replaceAll("\uFFFD"));
        flush();
    }

    @Override
    public void flush() {
        terminal.flush();
    }

    @Override
    public void close() {}
}
