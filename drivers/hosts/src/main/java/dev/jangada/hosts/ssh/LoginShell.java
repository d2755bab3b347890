package dev.jangada.hosts.ssh;

import dev.jangada.files.Shell;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the text that sshd passes to the user's login shell. That shell can be bash, zsh, tcsh or fish, so it only starts {@code /bin/sh}
 * with arguments that all of them read in the same way.
 */
final class LoginShell {

    /** Special even in single quotes: line breaks and {@code !} in tcsh, backslashes in fish. */
    private static final Pattern UNPORTABLE = Pattern.compile("[\\p{Cntrl}!\\\\]");

    private static final String DECODE_AND_RUN = "eval \"$(printf %b \"$1\")\"";

    /**
     * Keeps the user's startup files out of the command's output. Under sshd, every bash reads {@code ~/.bashrc} unless {@code SHLVL} shows
     * that it is nested, and it also reads {@code $BASH_ENV}. With {@code CDPATH}, {@code cd} prints the directory.
     */
    private static final String QUIET_ENVIRONMENT = "unset BASH_ENV ENV CDPATH GREP_OPTIONS; export SHLVL=2; ";

    private LoginShell() {}

    /**
     * The text for a command.
     *
     * @param mark printed to standard output and standard error just before the command starts; see {@link Greeting}
     */
    static String line(List<String> words, String mark) {
        String print = Shell.line(List.of("printf", "%s", mark));
        String script = QUIET_ENVIRONMENT + print + "; " + print + " >&2; exec " + Shell.line(words);
        String encoded = UNPORTABLE
                .matcher(script)
                .replaceAll(found -> Matcher.quoteReplacement(
                        "\\0%03o".formatted((int) found.group().charAt(0))));
        return Shell.line(List.of("exec", "/bin/sh", "-c", DECODE_AND_RUN, "sh", encoded));
    }
}
