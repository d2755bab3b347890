package dev.jangada.repository.format;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads the fields that matter from large JSON documents of a repository. These are authenticated, so separators are hardly checked. Jackson's
 * streaming parser takes three to four times the processor time: for 300,000 objects, 0.4 s more for the index, which {@code backup list}
 * and almost every other command read first, and 0.45 s more for the directories that a backup compares. Not thread-safe.
 */
public final class JsonCursor {

    private static final byte[] NOTHING = {};
    private static final byte[] QUOTE = {'"'};

    private final byte[] json;
    private int position;

    public JsonCursor(byte[] json) {
        this.json = json;
    }

    /** Converts a text for {@link #skip(byte[])}. Single quotes stand for double quotes. */
    public static byte[] literal(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.US_ASCII);
    }

    public int position() {
        return position;
    }

    /** Continues at another position, which may be past the end. */
    public void moveTo(int next) {
        position = next;
    }

    public boolean isAtEnd() {
        return position == json.length;
    }

    /** Skips a character if it is next. */
    public boolean skip(char wanted) {
        boolean isNext = position < json.length && json[position] == wanted;
        position += isNext ? 1 : 0;
        return isNext;
    }

    /** Skips a text if it is next. */
    public boolean skip(byte[] wanted) {
        int end = position + wanted.length;
        if (end > json.length || !Arrays.equals(json, position, end, wanted, 0, wanted.length)) {
            return false;
        }
        position = end;
        return true;
    }

    /** Skips a bracket, or a text with its quotes, if it is the next token. */
    boolean token(byte[] wanted) {
        if (toToken() != wanted[0] || position + wanted.length > json.length) {
            return false;
        }
        for (int i = 1; i < wanted.length; i++) {
            if (json[position + i] != wanted[i]) {
                return false;
            }
        }
        position += wanted.length;
        return true;
    }

    /** Skips the name of a field and its value. */
    void skipField() {
        require(toToken() == '"');
        skipValue();
        skipSpace();
        require(skip(':'));
        skipValue();
    }

    private void skipValue() {
        int depth = 0;
        do {
            switch (toToken()) {
                case '{', '[' -> depth++;
                case '}', ']' -> depth--;
                case '"' -> {
                    for (position++; next() != '"'; position++) {
                        position += next() == '\\' ? 1 : 0;
                    }
                }
                default -> {
                    while (position + 1 < json.length && ",]}".indexOf(json[position + 1]) < 0) {
                        position++;
                    }
                }
            }
            position++;
        } while (depth > 0);
        require(depth == 0);
    }

    /** Reads the next value, a number that is not negative. */
    long number() {
        toToken();
        long number = numberAfter(NOTHING);
        require(number >= 0);
        return number;
    }

    /** Reads the next value, an ID. */
    Id id() {
        toToken();
        int at = idAfter(QUOTE);
        require(at >= 0 && skip('"'));
        return Id.parse(json, at);
    }

    /** Throws an {@link IllegalArgumentException}, as the methods for tokens and values do, unless the document is as expected. */
    void require(boolean isExpected) {
        if (!isExpected) {
            throw new IllegalArgumentException("unexpected JSON at byte " + position);
        }
    }

    /** Skips white space. */
    void skipSpace() {
        while (position < json.length && json[position] <= ' ') {
            position++;
        }
    }

    private byte toToken() {
        for (int at = position; at < json.length; at++) {
            byte next = json[at];
            if (next != ',' && next != ':' && next > ' ') {
                position = at;
                return next;
            }
        }
        throw new IllegalArgumentException("the JSON ends early");
    }

    private byte next() {
        require(position < json.length);
        return json[position];
    }

    /** Moves to the next occurrence of a character, or to the end, and returns that position. */
    public int find(char wanted) {
        int at = position;
        while (at < json.length && json[at] != wanted) {
            at++;
        }
        position = at;
        return at;
    }

    /** Reads a text and the digits after it. Returns -1 if they are not next, or are not a valid {@code long}. */
    public long numberAfter(byte[] field) {
        if (!skip(field)) {
            return -1;
        }
        long number = 0;
        int at = position;
        for (; at < json.length && json[at] >= '0' && json[at] <= '9'; at++) {
            number = number < 0 || number > Long.MAX_VALUE / 10 ? -1 : number * 10 + json[at] - '0';
        }
        if (at == position || number < 0 || (json[position] == '0' && at > position + 1)) {
            position -= field.length;
            return -1;
        }
        position = at;
        return number;
    }

    /** Skips a text and as many characters as an ID has. Returns their position for {@link Id#parse(byte[], int)}, or -1. */
    public int idAfter(byte[] field) {
        if (position + field.length + 2 * Id.BYTES > json.length || !skip(field)) {
            return -1;
        }
        position += 2 * Id.BYTES;
        return position - 2 * Id.BYTES;
    }
}
