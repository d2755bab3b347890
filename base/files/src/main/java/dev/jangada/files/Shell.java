package dev.jangada.files;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Quotes words for a shell: for SSH, which can only send a command as text, for scripts, and for commands that users copy. */
public final class Shell {

    /** Arguments that mean themselves in every shell. zsh and tcsh expand a leading {@code =}. */
    private static final Pattern PLAIN = Pattern.compile("(?!=)[\\w./:@%+,=-]+");

    private static final Pattern ASSIGNMENT = Pattern.compile("^(\\w+\\+?=\\S*)");

    private Shell() {}

    /** The command line from which a shell reads exactly these words. The first word is never read as an assignment. */
    public static String line(List<String> words) {
        return ASSIGNMENT
                .matcher(words.stream().map(Shell::word).collect(Collectors.joining(" ")))
                .replaceFirst("'$1'");
    }

    /** An argument, in single quotes if it needs any. A single quote is enclosed in double quotes, which works in more shells than a backslash. */
    public static String word(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\"'\"'") + "'";
    }
}
