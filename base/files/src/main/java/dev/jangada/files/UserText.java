package dev.jangada.files;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.function.Uncheck;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ReaderInputStream;

/** Reads text files of users: UTF-8, or UTF-16 with a byte order mark, as PowerShell's {@code >} and Notepad write it. */
public final class UserText {

    /**
     * White space including no-break spaces, which {@code strip} does not remove and text copied from web pages has.
     */
    private static final Pattern SPACE_AT_ENDS = Pattern.compile("^\\p{IsWhite_Space}+|\\p{IsWhite_Space}+$");

    private UserText() {}

    /** Removes white space at both ends, including no-break spaces. */
    public static String trimmed(String text) {
        return SPACE_AT_ENDS.matcher(text).replaceAll("");
    }

    /** Removes the byte order mark from text that was decoded elsewhere, such as the value of an annotation. */
    public static String withoutByteOrderMark(String text) {
        return text.indexOf(ByteOrderMark.UTF_BOM) == 0 ? text.substring(1) : text;
    }

    /**
     * Reads a file, which may be a pipe.
     *
     * @param limit the maximum size in bytes
     * @param otherwise the exit code if it is too large or not valid text
     * @throws Problem if it is too large or not valid, with the file and line
     * @throws IOException if the file cannot be read
     */
    public static String read(Path file, int limit, ExitCode otherwise) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(limit + 1);
        }
        if (bytes.length > limit) {
            throw new Problem(otherwise, FilesMessage.TEXT_TOO_LARGE, file, limit);
        }
        return decode(bytes, file.toString(), otherwise);
    }

    /**
     * Decodes text and removes the byte order mark.
     *
     * @param name the file's name for error messages
     * @param otherwise the exit code if it is not valid text
     * @throws Problem if it is not valid text, with the line
     */
    public static String decode(byte[] bytes, String name, ExitCode otherwise) {
        Charset charset = Uncheck.get(() -> charset(afterByteOrderMark(new ByteArrayInputStream(bytes))));
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        CoderResult result = charset.newDecoder().decode(ByteBuffer.wrap(bytes), decoded, true);
        String text = withoutByteOrderMark(decoded.flip().toString());
        // ASCII letters in UTF-16 are valid UTF-8 too, and would become a wrong password or an obscure syntax error.
        if (text.chars().limit(2).anyMatch(c -> c == 0)) {
            throw new Problem(otherwise, FilesMessage.TEXT_HAS_NUL, name);
        }
        if (result.isError()) {
            long line = 1 + text.chars().filter(c -> c == '\n').count();
            throw new Problem(otherwise, FilesMessage.TEXT_NOT_UTF_8, name, line);
        }
        return text;
    }

    /** Converts a stream to UTF-8 without a byte order mark. UTF-8 is passed on unchanged and not checked. */
    public static InputStream inUtf8(InputStream in) throws IOException {
        BOMInputStream text = afterByteOrderMark(in);
        Charset charset = charset(text);
        return charset.equals(StandardCharsets.UTF_8)
                ? text
                : ReaderInputStream.builder()
                        .setReader(new InputStreamReader(text, charset.newDecoder()))
                        .setCharset(StandardCharsets.UTF_8)
                        .get();
    }

    private static BOMInputStream afterByteOrderMark(InputStream in) throws IOException {
        return BOMInputStream.builder()
                .setInputStream(in)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
    }

    private static Charset charset(BOMInputStream text) throws IOException {
        return text.hasBOM() ? Charset.forName(text.getBOMCharsetName()) : StandardCharsets.UTF_8;
    }
}
