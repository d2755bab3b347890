package dev.jangada.kube.velero;

import static dev.jangada.kube.velero.Archives.configMap;
import static dev.jangada.kube.velero.Archives.entry;
import static dev.jangada.kube.velero.Archives.gzip;
import static dev.jangada.kube.velero.Archives.tar;
import static dev.jangada.problem.Problems.hasProblem;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Archives that are unusual, damaged or large. */
@Tag("gate")
@Tag("objects")
class ArchiveReaderTest {

    private static final String NAME = "velero:test";
    private static final Map.Entry<String, byte[]> WEB = entry(configMap("shop", "web"));

    @TempDir
    private Path folder;

    private List<String> read(byte[] archive) throws IOException {
        var names = new ArrayList<String>();
        try (VeleroSource source = VeleroBackups.open(Files.write(folder.resolve("b.tar.gz"), archive), NAME)) {
            source.kinds().all().forEach(kind -> source.read(kind, Selection.ALL, object -> names.add(object.name())));
        }
        return names;
    }

    @Test
    void readsArchivesThatWereDecompressedOrPackedAgain() throws IOException {
        for (String top : List.of("", "./", "nightly/", "./nightly/")) {
            byte[] tar = tar(List.of(
                    entry(top + "metadata/version", "1.1.0\n"),
                    Map.entry(top + WEB.getKey(), WEB.getValue()),
                    entry(top + "resources/configmaps/v1-preferredversion/namespaces/shop/web.json", "not read"),
                    entry(top + "resources/configmaps/namespaces/shop/._web.json", "from macOS")));

            assertThat(read(tar)).containsExactly("web");
            assertThat(read(gzip(tar))).containsExactly("web");
        }
    }

    @Test
    void entryNamesAreNotPaths() throws IOException {
        byte[] tar = tar(List.of(
                entry(folder.resolve("absolute").toString(), "x"),
                Map.entry("resources/configmaps/namespaces/../other.json", WEB.getValue())));

        assertThat(read(tar)).containsExactly("web");
        assertThat(folder.toFile().list()).containsExactly("b.tar.gz");
    }

    @Test
    void noTruncatedArchiveIsRead() throws IOException {
        byte[] tar = tar(List.of(WEB, entry(configMap("shop", "db"))));
        byte[] compressed = gzip(tar);
        var truncated = new ArrayList<byte[]>();
        for (int length = 0; length < compressed.length; length += 3) {
            truncated.add(Arrays.copyOf(compressed, length));
        }
        for (int length = 0; length < tar.length; length += 128) {
            truncated.add(Arrays.copyOf(tar, length));
            truncated.add(gzip(Arrays.copyOf(tar, length)));
        }
        for (byte[] archive : truncated) {
            assertThatThrownBy(() -> read(archive))
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(problem.message())
                                    .isIn(VeleroMessage.DAMAGED, VeleroMessage.NOT_AN_ARCHIVE));
        }
    }

    @Test
    void theChecksumOfGzipIsChecked() throws IOException {
        byte[] archive = gzip(tar(List.of(WEB)));
        archive[archive.length - 6] ^= 1;

        assertThatThrownBy(() -> read(archive))
                .satisfies(hasProblem(ExitCode.CORRUPT, VeleroMessage.DAMAGED, NAME, (long) archive.length));
    }

    @Test
    void otherFilesAreRefused() throws IOException {
        for (byte[] other : List.of(WEB.getValue(), gzip(WEB.getValue()), tar(List.of(entry("etc/hosts", ""))))) {
            assertThatThrownBy(() -> read(other)).satisfies(hasProblem(VeleroMessage.NOT_AN_ARCHIVE, NAME));
        }
        assertThatThrownBy(() -> read(tar(List.of(entry("metadata/version", "2.0.0\n")))))
                .satisfies(hasProblem(VeleroMessage.NEWER_FORMAT, NAME, "2.0.0"));
        for (String content : List.of("", "[]", "{\"apiVersion\":\"v1\",\"kind\":\"Secret\"}", "{\"kind\":")) {
            assertThatThrownBy(() -> read(tar(List.of(entry(WEB.getKey(), content)))))
                    .satisfies(hasProblem(VeleroMessage.NOT_AN_OBJECT, NAME, WEB.getKey()));
        }
    }

    @Test
    void hugeEntriesAndNamesAreRefused() throws IOException {
        for (byte type : new byte[] {TarConstants.LF_NORMAL, TarConstants.LF_GNUTYPE_LONGNAME}) {
            var huge = new TarArchiveEntry(WEB.getKey(), type);
            huge.setSize(1L << 30);
            var header = new byte[512];
            huge.writeEntryHeader(header);
            byte[] archive = Arrays.copyOf(header, 1 << 20);

            assertThatThrownBy(() -> read(archive)).satisfies(hasProblem(VeleroMessage.EXPANDS_TOO_MUCH, NAME));
        }
    }

    @Test
    void aCompressionBombIsRefused() throws IOException {
        byte[] tar = tar(List.of(Map.entry("zeros", new byte[4 << 20])));
        byte[] member = gzip(Arrays.copyOf(tar, tar.length - 1024));
        var bomb =
                new SequenceInputStream(Collections.enumeration(Stream.generate(() -> new ByteArrayInputStream(member))
                        .limit(100_000)
                        .toList()));

        assertThatThrownBy(() -> ArchiveReader.read(bomb, NAME))
                .satisfies(hasProblem(VeleroMessage.EXPANDS_TOO_MUCH, NAME));
    }

    @Test
    void aFailingDiskIsNotReportedAsDamage() {
        var failure = new IOException("Input/output error");
        var disk = new InputStream() {
            @Override
            public int read() throws IOException {
                throw failure;
            }

            @Override
            public int read(byte[] to, int offset, int length) throws IOException {
                throw failure;
            }
        };

        assertThatThrownBy(() -> ArchiveReader.read(disk, NAME)).isSameAs(failure);
    }

    @Test
    void unpackedObjectsAreEncrypted() throws IOException {
        byte[] secret = "planted-secret".repeat(7).getBytes(UTF_8);
        try (var spool = new EncryptedSpool()) {
            var _ = spool.append(secret);
            assertThat(spool.read(spool.append(secret))).isEqualTo(secret);

            var contents = new ArrayList<String>();
            try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
                for (Path file : open.toList()) {
                    if (file.toFile().length() == 2L * secret.length) {
                        contents.add(Files.readString(file, ISO_8859_1));
                    }
                }
            }
            assertThat(contents).singleElement().satisfies(content -> {
                assertThat(content).doesNotContain("planted");
                assertThat(content.substring(secret.length)).isNotEqualTo(content.substring(0, secret.length));
            });
        }
    }

    @Test
    @Tag("nightly")
    void anIndexOf300000ObjectsIsSmall() throws IOException {
        Path file = folder.resolve("large.tar.gz");
        Stream<Map.Entry<String, byte[]>> entries = IntStream.range(0, 300_000)
                .mapToObj(i -> entry(configMap("namespace-" + i % 300, "application-settings-" + i)
                        .put("padding", "x".repeat(1000))));
        Archives.write(new GZIPOutputStream(Files.newOutputStream(file)), entries);
        long before = heap();

        try (VeleroSource source = VeleroBackups.open(file, NAME)) {
            long index = heap() - before;
            System.out.printf("the index has %,d bytes%n", index);
            assertThat(index).isLessThan(64L << 20);
            assertThat(source.read(source.kinds().find("cm").getFirst(), Selection.ALL, _ -> {})
                            .objects())
                    .isEqualTo(300_000);
        }
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
