package dev.jangada.volumes.database;

import dev.jangada.filetree.entry.BlockInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A dump of MySQL or MariaDB that adds its accounts and grants to those of the server, instead of replacing them. A new instance has its own
 * passwords for root, probes and operators. A dump escapes the line breaks in values, so only statements begin a line.
 */
final class MysqlAccounts extends BlockInput {

    private static final int BLOCK_BYTES = 64 << 10;

    /** More than any {@link #LINE_START} has. */
    private static final int MAX_MATCH_BYTES = 300;

    /** Two spaces begin the definition of a column. */
    private static final Pattern LINE_START = Pattern.compile(
            "\n(USE |DROP TABLE IF EXISTS |CREATE TABLE |  |INSERT INTO |REPLACE INTO )(`[^`\n]{1,256}`)( VALUES)?");

    private static final Pattern GRANT_TABLE =
            Pattern.compile("`(user|db|\\w+_priv|global_grants|roles_mapping|role_edges|default_roles)`");

    private final InputStream dump;
    private final List<String> columns = new ArrayList<>();
    private String rest = "";
    private boolean isSystemDatabase;

    MysqlAccounts(InputStream dump) {
        this.dump = dump;
    }

    @Override
    protected @Nullable ByteBuffer nextBlock() {
        byte[] read;
        try {
            read = dump.readNBytes(BLOCK_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String text = rest + new String(read, StandardCharsets.ISO_8859_1);
        if (text.isEmpty()) {
            return null;
        }
        int lastLine = text.lastIndexOf('\n');
        boolean mayBeCut = read.length == BLOCK_BYTES && text.length() - lastLine < MAX_MATCH_BYTES;
        int end = mayBeCut ? lastLine : text.length();
        rest = text.substring(end);
        return ByteBuffer.wrap(LINE_START
                .matcher(text.substring(0, end))
                .replaceAll(start -> Matcher.quoteReplacement(changed(start)))
                .getBytes(StandardCharsets.ISO_8859_1));
    }

    private String changed(MatchResult start) {
        String words = start.group(1);
        String name = start.group(2);
        if (words.equals("USE ")) {
            isSystemDatabase = name.equals("`mysql`");
        } else if (isSystemDatabase && words.isBlank()) {
            columns.add(name);
        } else if (isSystemDatabase && GRANT_TABLE.matcher(name).matches()) {
            return switch (words) {
                case "DROP TABLE IF EXISTS " -> "\n-- " + words + name;
                case "CREATE TABLE " -> {
                    columns.clear();
                    yield "\nCREATE TABLE IF NOT EXISTS " + name;
                }
                // A newer server has more columns.
                default ->
                    "\nINSERT IGNORE INTO " + name
                            + (start.group(3) == null ? "" : " (" + String.join(",", columns) + ") VALUES");
            };
        }
        return start.group();
    }
}
