package dev.jangada.kube.model.yaml;

import java.io.IOException;
import java.io.Reader;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * The characters that SnakeYAML looks at. Its own window is copied for each kilobyte that it grows, so the time for a long value is
 * quadratic. This one doubles.
 */
class YamlWindow extends StreamReader {

    private static final String NAME = "text";
    private static final int CHUNK_CHARACTERS = 1024;
    private static final int BYTE_ORDER_MARK = 0xFEFF;

    private final Reader text;
    private final char[] chunk = new char[CHUNK_CHARACTERS + 1];

    /** Code points. Marks refer to the array, so what is in it is never moved. */
    private int[] window = new int[0];

    private int start;
    private int end;
    private boolean isAtEnd;
    private int index;
    private int documentStart;
    private int line;
    private int column;

    YamlWindow(Reader text) {
        super("");
        this.text = text;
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
        while (start + offset >= end && !isAtEnd) {
            read();
        }
        return start + offset < end ? window[start + offset] : 0;
    }

    @Override
    public String prefix(int length) {
        var _ = at(length);
        return new String(window, start, Math.min(length, end - start));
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
            int c = window[start++];
            index++;
            if (c == '\n' || c == 0x85 || c == 0x2028 || c == 0x2029 || (c == '\r' && at(0) != '\n')) {
                line++;
                column = 0;
            } else if (c != BYTE_ORDER_MARK) {
                column++;
            }
        }
    }

    private void read() {
        int count;
        try {
            count = text.read(chunk, 0, CHUNK_CHARACTERS);
            if (count > 0 && Character.isHighSurrogate(chunk[count - 1])) {
                count += Math.max(0, text.read(chunk, count, 1));
            }
        } catch (IOException e) {
            throw new YAMLException(e);
        }
        isAtEnd = count <= 0;
        if (end + count > window.length) {
            // An error message may look at the line before the present one.
            int from = Math.max(0, start - CHUNK_CHARACTERS);
            int[] larger = new int[2 * (end - from + count)];
            System.arraycopy(window, from, larger, 0, end - from);
            window = larger;
            start -= from;
            end -= from;
        }
        for (int i = 0; i < count; ) {
            int c = Character.codePointAt(chunk, i, count);
            if (!isPrintable(c)) {
                throw new ReaderException(NAME, index + end - start, c, "special characters are not allowed");
            }
            window[end++] = c;
            i += Character.charCount(c);
        }
    }

    @Override
    public Mark getMark() {
        return new Mark(NAME, index, line, column, window, start);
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

    @Override
    public int getDocumentIndex() {
        return index - documentStart;
    }

    @Override
    public void resetDocumentIndex() {
        documentStart = index;
    }
}
