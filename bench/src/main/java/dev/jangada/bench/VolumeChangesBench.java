package dev.jangada.bench;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The life of a database in a {@link VolumeOverSsh}, against restic. Its files have PostgreSQL's names, and random pages. Needs root. */
final class VolumeChangesBench {

    private static final int PAGE_BYTES = 8 << 10;
    private static final int PAGES_IN_A_FILE = 1 << 17;

    private final VolumeOverSsh lab;
    private final long pages;
    private final SplittableRandom random = new SplittableRandom(1);

    private VolumeChangesBench(VolumeOverSsh lab, int megabytes) {
        this.lab = lab;
        this.pages = megabytes * 1_000_000L / PAGE_BYTES;
    }

    static void run(int megabytes, Path jangada, Path scratch) throws IOException {
        System.out.println("| %d MB | restic | Jangada | ratio |\n|---|---|---|---|".formatted(megabytes));
        try (var lab = new VolumeOverSsh(jangada, scratch)) {
            new VolumeChangesBench(lab, megabytes).measure();
        }
    }

    private void measure() throws IOException {
        String data = lab.data.toString();
        Files.writeString(lab.data.resolve("PG_VERSION"), "18\n");
        write(1);
        seconds("first backup", lab.restic("backup", data), lab.backUp(""));

        write(100);
        long peerBefore = bytes(lab.peerRepository);
        long before = bytes(lab.repository);
        Run night = lab.backUp("");
        seconds("1 % of the pages changed", lab.restic("backup", data), night);
        double peerStored = bytes(lab.peerRepository) - peerBefore;
        megabytes("stored by that", peerStored, (double) (bytes(lab.repository) - before));
        megabytes("on the link", peerStored, VolumeOverSsh.field(night, 3));

        write(100);
        CpuRun inPlace = lab.restic("restore", "latest:" + data, "--target", data);
        write(100);
        seconds("restore in place, 1 % changed", inPlace, lab.restore());

        empty();
        CpuRun emptied = lab.restic("restore", "latest:" + data, "--target", data);
        empty();
        seconds("restore, emptied", emptied, lab.restore());
    }

    /** Writes one in so many pages, at random. */
    private void write(int oneIn) throws IOException {
        byte[] page = new byte[PAGE_BYTES];
        for (long first = 0; first < pages; first += PAGES_IN_A_FILE) {
            Path path = lab.data.resolve("16384." + first / PAGES_IN_A_FILE);
            try (var file = new RandomAccessFile(path.toFile(), "rw")) {
                for (long number = 0; number < Math.min(PAGES_IN_A_FILE, pages - first); number++) {
                    if (random.nextInt(oneIn) == 0) {
                        random.nextBytes(page);
                        file.seek(number * PAGE_BYTES);
                        file.write(page);
                    }
                }
            }
        }
    }

    private void empty() throws IOException {
        Fillings.delete(lab.data);
        Files.createDirectory(lab.data);
    }

    private static long bytes(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    private static void seconds(String row, CpuRun peer, Run own) {
        print(
                row,
                Median.seconds(peer.seconds()),
                Median.seconds(own.seconds()),
                Median.ratio(own.seconds(), peer.seconds()));
    }

    private static void megabytes(String row, double peer, double own) {
        print(row, Median.megabytes(peer), Median.megabytes(own), Median.ratio(own, peer));
    }

    private static void print(String... cells) {
        System.out.println("| " + String.join(" | ", cells) + " |");
    }
}
