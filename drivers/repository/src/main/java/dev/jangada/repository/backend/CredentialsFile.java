package dev.jangada.repository.backend;

import dev.jangada.files.UserText;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.repository.messages.RepositoryMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the credentials of one repository from lines of {@code NAME=value}, with the names of restic's environment variables. A file that
 * is written for a shell or for systemd can be used: comments, {@code export} and quotes around a value are accepted. Nothing is expanded.
 */
public final class CredentialsFile {

    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern LINE = Pattern.compile("(?:export\\s+)?([A-Za-z_]\\w*)\\s*=([^\\x00]*)");
    private static final Pattern QUOTED = Pattern.compile("([\"'])(.*?)\\1(?:\\s+#.*)?");
    private static final Pattern COMMENT = Pattern.compile("\\s#");

    private CredentialsFile() {}

    /**
     * Returns the values by their names. An empty value counts as not set.
     *
     * @throws Problem if the file cannot be read or has another kind of line; the message never quotes the file
     */
    public static Map<String, String> read(Path file) {
        List<String> lines;
        try {
            lines = UserText.read(file, MAX_BYTES, ExitCode.FAILED).lines().toList();
        } catch (IOException e) {
            throw new Problem(
                    e, ExitCode.FAILED, RepositoryMessage.CREDENTIALS_FILE_UNREADABLE, file, FileFailure.reason(e));
        }
        var values = new HashMap<String, String>();
        for (int i = 0; i < lines.size(); i++) {
            String line = UserText.trimmed(lines.get(i));
            Matcher parts = LINE.matcher(line);
            if (parts.matches()) {
                values.put(parts.group(1), unquoted(UserText.trimmed(parts.group(2))));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                throw new Problem(ExitCode.FAILED, RepositoryMessage.CREDENTIALS_FILE_BAD, file, i + 1);
            }
        }
        values.values().removeIf(String::isEmpty);
        return Map.copyOf(values);
    }

    private static String unquoted(String value) {
        Matcher quoted = QUOTED.matcher(value);
        return quoted.matches() ? quoted.group(2) : UserText.trimmed(COMMENT.split(value, 2)[0]);
    }
}
