package dev.jangada.volumes.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code DatabasesTest} loads archives of the real mongodump. These are built from their description, so that each part can be damaged. */
@Tag("gate")
@Tag("databases")
class MongoArchiveTest {

    private static final String START = "m\u00e2\u0099\u0081" + document("header");
    private static final String END = "\u00ff".repeat(4);
    private static final String USERS = collection("admin", "system.users");
    private static final String ACCOUNTS = collection("bank", "accounts");

    /** A row that looks like the name of a collection must not select anything. */
    private static final String ACCOUNT_BLOCK = ACCOUNTS + document("row") + USERS + END;

    private static final String USER_BLOCK = USERS + document("chief") + END;
    private static final String ARCHIVE = START + USERS + ACCOUNTS + END + ACCOUNT_BLOCK + USER_BLOCK;

    private static String length(int bytes) {
        return (char) bytes + "\0\0\0";
    }

    private static String document(String fields) {
        return length(fields.length() + 5) + fields + "\0";
    }

    private static String collection(String database, String name) {
        return document("\2db\0" + length(database.length() + 1) + database + "\0\2collection\0"
                + length(name.length() + 1) + name + "\0");
    }

    private static String filtered(String archive, boolean wantsUsers) throws IOException {
        try (var in =
                new MongoArchive(new ByteArrayInputStream(archive.getBytes(StandardCharsets.ISO_8859_1)), wantsUsers)) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void separatesTheUsersFromTheData() throws IOException {
        assertThat(filtered(ARCHIVE, true)).isEqualTo(START + USERS + END + USER_BLOCK);
        assertThat(filtered(ARCHIVE, false)).isEqualTo(START + ACCOUNTS + END + ACCOUNT_BLOCK);
    }

    @Test
    void anArchiveThatEndsInsideABlockIsRefused() {
        int lastBlock = ARCHIVE.length() - USER_BLOCK.length();
        IntStream.range(0, ARCHIVE.length())
                .filter(end -> end != lastBlock && end != lastBlock - ACCOUNT_BLOCK.length())
                .forEach(end -> assertThatThrownBy(() -> filtered(ARCHIVE.substring(0, end), false))
                        .isInstanceOf(EOFException.class));
    }

    /** mongorestore 100.13 loads a document of 16 MiB, and fails on the oplog entry that inserts it. */
    @Test
    void aDocumentThatMongorestoreCannotReadIsRefused() throws IOException {
        String block = START + ACCOUNTS + END + ACCOUNTS;
        String largest = block + "\0\0\0\1" + "\0".repeat((16 << 20) - 4) + END;

        assertThat(filtered(largest, false).length()).isEqualTo(largest.length());
        assertThatThrownBy(() -> filtered(block + "\1\0\0\1", true))
                .isInstanceOf(MongoArchive.DocumentTooLargeException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\0\0\0\0", "\4\0\0\0", "\0\0\0\u007f", "\0\0\0\u0080"})
    void anImpossibleLengthIsRefusedWithoutReadingIt(String length) {
        assertThatThrownBy(() -> filtered(START + length, false)).hasMessageContaining("has a document of");
    }
}
