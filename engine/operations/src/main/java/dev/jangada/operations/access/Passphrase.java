package dev.jangada.operations.access;

import dev.jangada.files.UserText;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The passphrase of a repository, as restic reads it, so that both open the same repository by the same file. It also knows how the first
 * release of Jangada read it where that differs, because repositories of that release must still open.
 */
public final class Passphrase {

    private final char[] chars;
    private final char[] firstRelease;

    private Passphrase(String text, String firstRelease) {
        this.chars = text.toCharArray();
        this.firstRelease = firstRelease.toCharArray();
    }

    /**
     * A passphrase that a person typed.
     *
     * @throws Problem if it is empty or too long
     */
    public static Passphrase typed(String text) {
        return of(text, "stdin");
    }

    /**
     * A passphrase that every release reads alike.
     *
     * @param from where it comes from, for messages
     * @throws Problem if it is empty or too long
     */
    static Passphrase of(String text, String from) {
        check(text, from);
        return new Passphrase(text, text);
    }

    /**
     * The single line of a file or of a program's output, without white space at its ends and the byte order mark that some editors write.
     *
     * @param from where it comes from, for messages
     * @throws Problem if it is empty or too long, or has several lines
     */
    static Passphrase ofLine(String text, String from) {
        String line = UserText.withoutByteOrderMark(text);
        // As Go's strings.TrimSpace, which restic uses.
        String trimmed = UserText.trimmed(line);
        if (trimmed.indexOf('\n') >= 0 || trimmed.indexOf('\r') >= 0) {
            throw new Problem(ExitCode.FAILED, AccessMessage.PASSPHRASE_LINES, from);
        }
        check(trimmed, from);
        return new Passphrase(trimmed, line.strip());
    }

    private static void check(String text, String from) {
        if (text.isEmpty()) {
            throw new Problem(ExitCode.FAILED, AccessMessage.PASSPHRASE_EMPTY, from);
        }
        if (text.codePointCount(0, text.length()) > PassphraseSource.MOST_CHARACTERS) {
            throw new Problem(
                    ExitCode.FAILED, AccessMessage.PASSPHRASE_TOO_LONG, from, PassphraseSource.MOST_CHARACTERS);
        }
    }

    /** The characters themselves, not a copy: the last user wipes them. */
    public char[] chars() {
        return chars;
    }

    /** Other texts by which a repository of the first release may open. */
    List<char[]> older() {
        Predicate<char[]> isOther = text -> !Arrays.equals(text, chars);
        return Stream.of(firstRelease.clone(), readAsAscii()).filter(isOther).toList();
    }

    /**
     * The first release took a passphrase out of the environment in the character set of the locale. Where that was ASCII, as under
     * cron, each byte of an accented letter became the replacement character: two to three for most, two for half a surrogate pair.
     */
    private char[] readAsAscii() {
        char[] read = new char[chars.length * 3];
        int length = 0;
        for (char next : chars) {
            int bytes = next < 0x80 ? 1 : next < 0x800 || Character.isSurrogate(next) ? 2 : 3;
            Arrays.fill(read, length, length + bytes, bytes == 1 ? next : '\uFFFD');
            length += bytes;
        }
        char[] exact = Arrays.copyOf(read, length);
        Arrays.fill(read, '\0');
        return exact;
    }

    /** Overwrites the passphrase in memory. */
    void wipe() {
        Arrays.fill(chars, '\0');
        Arrays.fill(firstRelease, '\0');
    }
}
