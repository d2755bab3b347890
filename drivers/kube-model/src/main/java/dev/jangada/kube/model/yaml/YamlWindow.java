package dev.jangada.kube.model.yaml;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.Reader;
import java.util.BitSet;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * The characters that SnakeYAML looks at. Positions are indexes of {@code char}s, and marks contain no text.
 *
 * <p>The reader of SnakeYAML 2.7 copies its window for each kilobyte that the window grows. So the time is quadratic: a value of
 * 8 MiB takes thirty times as long as one of 1 MiB. That reader also needs four bytes for each character, too much for the default heap.
 */
class YamlWindow extends StreamReader {

    /** Far above the 1.5 MiB that etcd stores of an object, and far below what would exhaust the heap. */
    static final int MAX_VALUE_CHARACTERS = 32 << 20;

    private static final String NAME = "text";
    private static final int CHUNK_CHARACTERS = 1024;

    /** What is read beyond a value before the parser returns the value. */
    private static final int READ_AHEAD_CHARACTERS = 16 * CHUNK_CHARACTERS;

    private final Reader text;
    private final char[] chunk = new char[CHUNK_CHARACTERS];
    private final StringBuilder window = new StringBuilder();
    private final BitSet linesWithNoBreakSpace = new BitSet();

    private int start;
    private boolean isAtEnd;
    private int index;
    private int line;
    private int column;
    private int lastLineRead = 1;
    private int valueLength;

    YamlWindow(Reader text) {
        super("");
        this.text = text;
    }

    /** The line, from 1, up to which the text was read. After a {@link ReaderException}, the line of its character. */
    public int lastLineRead() {
        return lastLineRead;
    }

    /**
     * The line, from 1, of a no-break space in the line of an error or the line before. Text copied from web pages has them; YAML
     * treats them as letters, so the parser fails one line later.
     */
    public OptionalInt noBreakSpaceNear(Mark error) {
        return IntStream.of(error.getLine() + 1, error.getLine())
                .filter(linesWithNoBreakSpace::get)
                .findFirst();
    }

    /** States that what was read so far does not count towards {@link #MAX_VALUE_CHARACTERS}. */
    public void valueEnded() {
        valueLength = 0;
    }

    static Problem valueTooLong(int line) {
        return new Problem(ExitCode.USAGE, YamlMessage.VALUE_TOO_LONG, line, MAX_VALUE_CHARACTERS >> 20);
    }

    @Override
    public int peek() {
        return at(0);
    }

    @Override
    public int peek(int offset) {
        return at(offset);
    }

    private int at(int offset) {
        while (start + offset >= window.length() && !isAtEnd) {
            read();
        }
        return start + offset < window.length() ? window.charAt(start + offset) : 0;
    }

    @Override
    public String prefix(int length) {
        var _ = at(length);
        return window.substring(start, Math.min(start + length, window.length()));
    }

    /** SnakeYAML takes no line breaks this way. */
    @Override
    public String prefixForward(int length) {
        String prefix = prefix(length);
        start += length;
        index += length;
        column += length;
        return prefix;
    }

    @Override
    public void forward(int length) {
        for (int i = 0; i < length && at(0) != 0; i++) {
            int c = window.charAt(start++);
            index++;
            if (c == '\n' || c == 0x85 || c == 0x2028 || c == 0x2029 || (c == '\r' && at(0) != '\n')) {
                line++;
                column = 0;
            } else if (c != 0xFEFF) {
                // As in the overridden method: the scanner skips a byte order mark, which must not count as
                // indentation.
                column++;
            }
        }
    }

    private void read() {
        int count;
        try {
            count = Math.max(0, text.read(chunk));
        } catch (IOException e) {
            throw new YAMLException(e);
        }
        isAtEnd = count == 0;
        window.delete(0, start);
        start = 0;
        for (int i = 0; i < count; i++) {
            char c = chunk[i];
            if (c == '\n') {
                lastLineRead++;
            } else if (c == 0xA0) {
                linesWithNoBreakSpace.set(lastLineRead);
            } else if (!isPrintable(c) && !Character.isSurrogate(c)) {
                throw new ReaderException(NAME, index + window.length() + i, c, "special characters are not allowed");
            }
        }
        valueLength += count;
        if (valueLength > MAX_VALUE_CHARACTERS + READ_AHEAD_CHARACTERS) {
            throw valueTooLong(lastLineRead);
        }
        window.append(chunk, 0, count);
    }

    @Override
    public Mark getMark() {
        return new Mark(NAME, index, line, column, new int[0], 0);
    }

    @Override
    public int getColumn() {
        return column;
    }

    @Override
    public int getLine() {
        return line;
    }

    @Override
    public int getIndex() {
        return index;
    }
}
