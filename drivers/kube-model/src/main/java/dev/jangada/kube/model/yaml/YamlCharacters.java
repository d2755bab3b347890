package dev.jangada.kube.model.yaml;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;

/**
 * Makes SnakeYAML accept a tab between a colon and its value, as libyaml and kubectl do. Tabs in the indentation stay
 * an error, because their width is undefined.
 *
 * <p>SnakeYAML uses {@link #peek(int)} to skip spaces, {@link #peek()} to count the indentation of a block, and
 * {@link #prefixForward} for the content of texts, so tabs there are not changed.
 */
final class YamlCharacters extends YamlWindow {

    /** The state at the beginning of a line. */
    private static final int NOTHING = -1;

    /** Far above the 1.5 MiB that etcd stores of an object, and far below what would exhaust the heap. */
    static final int MAX_VALUE_MEGABYTES = 32;

    private static final int WORD = 'w';

    private final Lines lines;

    /** The last character of this line that is not blank, or {@link #WORD} for more than one. */
    private int last = NOTHING;

    /** The number of open brackets and braces. */
    private int flow;

    YamlCharacters(Reader text) {
        this(new Lines(text));
    }

    private YamlCharacters(Lines lines) {
        super(lines);
        this.lines = lines;
    }

    /** The line, from 1, of the first character that YAML does not allow; 0 if there was none. */
    int unprintableLine() {
        return lines.unprintable;
    }

    /** States that the parser has used what it has read. */
    void valueEnded() {
        lines.pending = 0;
    }

    @Override
    public int peek(int index) {
        int c = super.peek(index);
        return c == '\t' && separates() ? ' ' : c;
    }

    /** Source: libyaml, scanner.c, yaml_parser_scan_to_next_token: not where a new key may begin. */
    private boolean separates() {
        return flow > 0 || (last != NOTHING && last != '-' && last != '?');
    }

    @Override
    public void forward(int length) {
        int c = super.peek();
        switch (c) {
            case ' ', '\t' -> {}
            case '\n', '\r', 0x85, 0x2028, 0x2029 -> last = NOTHING;
            default -> {
                last = length == 1 ? c : WORD;
                flow += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
            }
        }
        super.forward(length);
    }

    @Override
    public String prefixForward(int length) {
        if (length > 0) {
            last = WORD;
        }
        return super.prefixForward(length);
    }

    /** Finds the line of a character that SnakeYAML rejects without a position, and limits what it reads for one value. */
    private static final class Lines extends FilterReader {
        private int line = 1;
        private int unprintable;
        private int pending;

        Lines(Reader text) {
            super(text);
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            int count = super.read(buffer, offset, length);
            pending += count;
            if (pending > MAX_VALUE_MEGABYTES << 20) {
                throw new Problem(ExitCode.USAGE, YamlMessage.VALUE_TOO_LONG, line, MAX_VALUE_MEGABYTES);
            }
            for (int i = offset; i < offset + count; i++) {
                char c = buffer[i];
                if (c == '\n') {
                    line++;
                } else if (unprintable == 0 && !Character.isSurrogate(c) && !isPrintable(c)) {
                    unprintable = line;
                }
            }
            return count;
        }
    }
}
