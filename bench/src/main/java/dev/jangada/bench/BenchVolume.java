package dev.jangada.bench;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.SystemdHost;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/** The files of a volume on a lab host, which neither deduplicate nor, unless stated, compress. */
final class BenchVolume {

    private static final int PAGE_BYTES = 8 << 10;
    private static final int PAGES_IN_A_FILE = 1 << 17;
    private static final int SMALL_FILE_BYTES = 100;
    private static final int FILES_IN_A_DIRECTORY = 100;

    private final SystemdHost node;
    private final String path;
    private final Path directory;
    private final SplittableRandom random;

    BenchVolume(SystemdHost node, String path, long seed) {
        this.random = new SplittableRandom(seed);
        this.node = node;
        this.path = path;
        var _ = node.shell("mkdir -p " + path);
        this.directory = node.whileRunning(path);
    }

    /** Real nodes have Python, but those of the lab do not. They have the same Debian as this machine. */
    static void installPython(SystemdHost node) {
        var _ = CommandResult.of(
                        List.of(
                                "sh",
                                "-ec",
                                "cp /usr/bin/python3 \"$0/bin\"; cp -a /usr/lib/python3.* \"$0/lib\"",
                                node.whileRunning("/usr").toString()),
                        new byte[0])
                .orFail();
        var _ = node.shell("python3 -I -c 'import _hashlib'");
    }

    String path() {
        return path;
    }

    void empty() {
        var _ = node.shell("find " + path + " -mindepth 1 -delete");
    }

    /** So that no program waits for what was written before it. */
    void flush() {
        var _ = node.shell("sync -f " + path);
    }

    /** Makes the files count as those of a database. */
    void markAsPostgres() {
        node.write(path + "/PG_VERSION", "18\n");
    }

    /**
     * Writes one in so many pages of large files, at random.
     *
     * @param isText whether the pages have only 16 letters, so that they compress to about a half
     */
    void writePages(int megabytes, int oneIn, boolean isText) {
        long pages = megabytes * 1_000_000L / PAGE_BYTES;
        byte[] page = new byte[PAGE_BYTES];
        for (long first = 0; first < pages; first += PAGES_IN_A_FILE) {
            try (var file = new RandomAccessFile(
                    directory.resolve("16384." + first / PAGES_IN_A_FILE).toFile(), "rw")) {
                for (long number = 0; number < Math.min(PAGES_IN_A_FILE, pages - first); number++) {
                    if (random.nextInt(oneIn) == 0) {
                        random.nextBytes(page);
                        for (int i = 0; isText && i < page.length; i++) {
                            page[i] = (byte) ('a' + (page[i] & 15));
                        }
                        file.seek(number * PAGE_BYTES);
                        file.write(page);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    void writeSmallFiles(int files) throws IOException {
        byte[] content = new byte[SMALL_FILE_BYTES];
        for (int i = 0; i < files; i++) {
            Path parent = directory.resolve("directory-" + i / FILES_IN_A_DIRECTORY);
            if (i % FILES_IN_A_DIRECTORY == 0) {
                Files.createDirectory(parent);
            }
            random.nextBytes(content);
            Files.write(parent.resolve("file-" + i), content);
        }
    }
}
