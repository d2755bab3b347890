package dev.jangada.repository.format;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads JSON in the exact form that Jangada and restic write: known fields in a known order, without spaces. This is several times as fast as
 * a parser. Callers need another way to handle any other form. Not thread-safe.
 */
public final class JsonCursor {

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
