package dev.jangada.bench;

import static dev.jangada.bench.VolumeOverSsh.field;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * First backups of a {@link VolumeOverSsh} against restic, and further backups against {@code find}. Needs root.
 */
final class VolumeBench {

    private static final int SMALL_FILE_BYTES = 100;
    private static final int LARGE_FILE_MEGABYTES = 1000;
    private static final int FILES_PER_DIRECTORY = 100;

    /** Above this, the target for the heap is 1 GB instead of 512 MB. */
    private static final int MAX_FILES_FOR_USUAL_HEAP = 500_000;

    private static final int UNCHANGED_RUNS = 3;

    /** What a volume holds. Its size is in files, or in megabytes for {@link #LARGE}. */
    enum Shape {
        SMALL,
        FLAT,
        LARGE
    }

    /** One row of the table. */
    record Case(Shape shape, int size) {}

    /** The cases of the manual. */
    static final List<Case> ALL = List.of(new Case(Shape.SMALL, 235_000));

    private final VolumeOverSsh lab;
    private final Path data;

    private VolumeBench(VolumeOverSsh lab) {
        this.lab = lab;
        this.data = lab.data;
    }

    static List<Case> cases(Shape shape, List<Integer> sizes) {
        return sizes.stream().map(size -> new Case(shape, size)).toList();
    }

    static void run(List<Case> cases, Path jangada, Path scratch) throws IOException {
        System.out.println(
                "| volume | heap | restic | Jangada | ratio | CPU: restic, Jangada | memory: restic, Jangada | transferred "
                        + "| find | unchanged | ratio | unchanged, whole process |\n" + "|---".repeat(12) + "|");
        for (Case each : cases) {
            try (var lab = new VolumeOverSsh(jangada, scratch)) {
                new VolumeBench(lab).measure(each);
            }
        }
    }

    private void measure(Case volume) throws IOException {
        int files = fill(volume);
        String heap = files > MAX_FILES_FOR_USUAL_HEAP ? "1024m" : "512m";
        CpuRun restic = lab.restic("backup", data.toString());
        Run first = jangada(heap, files);
        var unchanged = new ArrayList<Run>();
        var finds = new ArrayList<Double>();
        for (int i = 0; i < UNCHANGED_RUNS; i++) {
            finds.add(CpuRun.of(
                            List.of(
                                    "find",
                                    data.toString(),
                                    "-xdev",
                                    "-fprintf",
                                    "/dev/null",
                                    "%y %m %U %G %s %b %n %D %i %T@ %C@ %P\\0%l\\0"),
                            Map.of("LC_ALL", "C"))
                    .seconds());
            unchanged.add(jangada(heap, files));
        }
        double again = Median.of(unchanged.stream().map(run -> field(run, 0)).toList());
        String name = switch (volume.shape()) {
            case SMALL -> "%,d files of 100 bytes";
            case FLAT -> "%,d files in one directory";
            case LARGE -> "%,d MB in large files";
        };
        System.out.println("| "
                + String.join(
                        " | ",
                        String.format(Locale.ROOT, name, volume.size()),
                        heap,
                        Median.seconds(restic.seconds()),
                        Median.seconds(first.seconds()),
                        Median.ratio(first.seconds(), restic.seconds()),
                        Median.seconds(restic.cpu()) + ", " + Median.seconds(field(first, 1)),
                        Median.megabytes((double) restic.peakRss()) + ", " + Median.megabytes((double) first.peakRss()),
                        Median.megabytes(field(first, 3)),
                        Median.seconds(Median.of(finds)),
                        Median.seconds(again),
                        Median.ratio(again, Median.of(finds)),
                        Median.seconds(
                                Median.of(unchanged.stream().map(Run::seconds).toList())))
                + " |");
    }

    /** Writes files that neither compress nor deduplicate, and returns their number. */
    private int fill(Case volume) throws IOException {
        var random = new SplittableRandom(1);
        boolean isLarge = volume.shape() == Shape.LARGE;
        int files = isLarge ? Math.ceilDiv(volume.size(), LARGE_FILE_MEGABYTES) : volume.size();
        byte[] block = new byte[isLarge ? 1_000_000 : SMALL_FILE_BYTES];
        for (int i = 0; i < files; i++) {
            Path directory =
                    volume.shape() == Shape.SMALL ? data.resolve("directory-" + i / FILES_PER_DIRECTORY) : data;
            if (i % FILES_PER_DIRECTORY == 0) {
                Files.createDirectories(directory);
            }
            try (OutputStream out = Files.newOutputStream(directory.resolve("file-" + i))) {
                for (int left = isLarge ? Math.min(LARGE_FILE_MEGABYTES, volume.size() - i * LARGE_FILE_MEGABYTES) : 1;
                        left > 0;
                        left--) {
                    random.nextBytes(block);
                    out.write(block);
                }
            }
        }
        return files;
    }

    private Run jangada(String heap, int files) throws IOException {
        Run run = lab.backUp(files > MAX_FILES_FOR_USUAL_HEAP ? "-Xmx" + heap : "");
        if ((long) field(run, 2) != files) {
            throw new IllegalStateException("not " + files + " files: " + run.output());
        }
        return run;
    }
}
