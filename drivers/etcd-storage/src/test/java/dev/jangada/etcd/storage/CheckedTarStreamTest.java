package dev.jangada.etcd.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Extended headers of archives, whole and damaged. */
@Tag("gate")
@Tag("etcd")
class CheckedTarStreamTest {

    @Test
    void extendedHeaderNamesTheFileAndItsSize() throws IOException {
        TarArchiveEntry entry =
                entries(archive("18 path=long/name\n10 size=5\n")).nextFile();

        assertThat(entry).returns("long/name", TarArchiveEntry::getName);
        assertThat(entry).returns(5L, TarArchiveEntry::getSize);
    }

    @Test
    void sizeThatIsNoNumberIsAFaultOfTheArchive() {
        assertThatThrownBy(() -> entries(archive("12 size=five\n")).nextFile()).isInstanceOf(IOException.class);
    }

    @Test
    void archiveMayEndWithinAnExtendedHeader() {
        byte[] whole = archive("18 path=long/name\n");

        assertThatThrownBy(() -> entries(Arrays.copyOf(whole, 512 + 4)).nextFile())
                .isInstanceOf(EOFException.class);
    }

    @Test
    void archiveMayEndWithinAHeader() {
        assertThatThrownBy(() -> entries(Arrays.copyOf(header('0', 3), 300)).nextFile())
                .isInstanceOf(EOFException.class);
    }

    @Test
    void aHugeNameIsNotReadIntoMemory() {
        assertThatThrownBy(() -> entries(header('L', 1 << 30)).nextFile()).hasMessage("a header is too long");
    }

    private static CheckedTarStream entries(byte[] archive) {
        return new CheckedTarStream(new ByteArrayInputStream(archive));
    }

    /** An extended header, and the file that it is about. */
    private static byte[] archive(String records) {
        var out = new ByteArrayOutputStream();
        byte[] body = records.getBytes(StandardCharsets.UTF_8);
        out.writeBytes(header('x', body.length));
        out.writeBytes(Arrays.copyOf(body, 512));
        out.writeBytes(header('0', 3));
        out.writeBytes(new byte[512]);
        return out.toByteArray();
    }

    private static byte[] header(char type, int size) {
        byte[] header = new byte[512];
        put(header, 0, "name");
        put(header, 124, "%011o".formatted(size));
        header[156] = (byte) type;
        put(header, 257, "ustar");
        return header;
    }

    private static void put(byte[] header, int at, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(bytes, 0, header, at, bytes.length);
    }
}
