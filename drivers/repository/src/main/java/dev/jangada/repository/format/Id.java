package dev.jangada.repository.format;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * A SHA-256 that identifies a blob or a file. A blob's ID is the hash of its plain bytes, a file's that of its
 * encrypted bytes.
 *
 * @param a the first 8 bytes, big-endian
 * @param b the next 8
 * @param c the next 8
 * @param d the last 8
 */
public record Id(long a, long b, long c, long d) implements Comparable<Id> {

    /** The length of an ID in bytes. */
    public static final int BYTES = 32;

    private static final byte[] DIGITS = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] VALUES = digitValues();
    private static final MessageDigest UNUSED_DIGEST = newDigest();
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** Computes the ID of an array. */
    public static Id of(byte[] content) {
        return of(content, content.length);
    }

    /** Computes the ID of the first bytes of an array. */
    public static Id of(byte[] content, int length) {
        MessageDigest digest = sha256();
        digest.update(content, 0, length);
        return fromBytes(digest.digest(), 0);
    }

    /** Returns a digest for {@link #fromBytes}. */
    public static MessageDigest sha256() {
        try {
            // Looking up the provider takes longer than hashing a small blob.
            return (MessageDigest) UNUSED_DIGEST.clone();
        } catch (CloneNotSupportedException e) {
            return newDigest();
        }
    }

    private static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** Reads an ID from an array. */
    public static Id fromBytes(byte[] bytes, int offset) {
        return new Id(
                (long) LONG.get(bytes, offset),
                (long) LONG.get(bytes, offset + 8),
                (long) LONG.get(bytes, offset + 16),
                (long) LONG.get(bytes, offset + 24));
    }

    /**
     * Parses 64 lower-case hexadecimal digits.
     *
     * @throws IllegalArgumentException if the text is not an ID
     */
    public static Id parse(String hex) {
        if (hex.length() != 2 * BYTES) {
            throw new IllegalArgumentException("an id has 64 digits: " + hex);
        }
        return parse(hex.getBytes(StandardCharsets.ISO_8859_1), 0);
    }

    /**
     * Parses 64 hexadecimal digits in an array.
     *
     * @throws IllegalArgumentException if they are not an ID
     */
    public static Id parse(byte[] text, int offset) {
        return new Id(
                fromHex(text, offset),
                fromHex(text, offset + 16),
                fromHex(text, offset + 32),
                fromHex(text, offset + 48));
    }

    /** Faster than {@link HexFormat}, which matters for an index with millions of IDs. */
    private static long fromHex(byte[] text, int offset) {
        long bits = 0;
        int signs = 0;
        for (int i = offset; i < offset + 16; i++) {
            int digit = VALUES[text[i] & 0xff];
            signs |= digit;
            bits = bits << 4 | digit;
        }
        if (signs < 0) {
            throw new IllegalArgumentException(
                    "not hexadecimal: " + new String(text, offset, 16, StandardCharsets.ISO_8859_1));
        }
        return bits;
    }

    private static byte[] digitValues() {
        byte[] values = new byte[256];
        for (int i = 0; i < values.length; i++) {
            values[i] = (byte) (HexFormat.isHexDigit(i) ? HexFormat.fromHexDigit(i) : -1);
        }
        return values;
    }

    /** Writes the 32 bytes into an array. */
    public void toBytes(byte[] bytes, int offset) {
        LONG.set(bytes, offset, a);
        LONG.set(bytes, offset + 8, b);
        LONG.set(bytes, offset + 16, c);
        LONG.set(bytes, offset + 24, d);
    }

    /** Returns the first eight digits, for messages. */
    public String brief() {
        return HexFormat.of().toHexDigits(a).substring(0, 8);
    }

    /** The 64 digits. */
    @Override
    public String toString() {
        byte[] digits = new byte[2 * BYTES];
        toHex(digits, 0);
        return new String(digits, StandardCharsets.ISO_8859_1);
    }

    /** Writes the 64 digits into an array. */
    void toHex(byte[] target, int offset) {
        toHex(a, target, offset);
        toHex(b, target, offset + 16);
        toHex(c, target, offset + 32);
        toHex(d, target, offset + 48);
    }

    private static void toHex(long bits, byte[] target, int offset) {
        for (int i = 0; i < 16; i++) {
            int digit = (int) (bits >>> (60 - 4 * i)) & 0xf;
            target[offset + i] = DIGITS[digit];
        }
    }

    // The generated method uses method handles, which are slow until they are compiled.
    @Override
    public boolean equals(Object other) {
        return other instanceof Id that && a == that.a && b == that.b && c == that.c && d == that.d;
    }

    /** Uses some of the hash's own bits. */
    @Override
    public int hashCode() {
        return (int) (b >>> 16);
    }

    @Override
    public int compareTo(Id other) {
        int order = Long.compareUnsigned(a, other.a);
        order = order != 0 ? order : Long.compareUnsigned(b, other.b);
        order = order != 0 ? order : Long.compareUnsigned(c, other.c);
        return order != 0 ? order : Long.compareUnsigned(d, other.d);
    }
}
