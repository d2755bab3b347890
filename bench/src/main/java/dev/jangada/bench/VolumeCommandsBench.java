package dev.jangada.bench;

import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Each volume command and page on one kubeadm node, with default settings, in two sizes: of the number of PVCs, or of a
 * {@link BusyDatabaseHistory} beside one PVC. Limit: the growth of the input. Needs root.
 */
final class VolumeCommandsBench {

    private static final int FILES_PER_VOLUME = 100;
    private static final String FIRST_CLAIM = "data-0";
    private static final String FROM_LATEST = "--from=backup:latest";

    /** Each row has a cell for each size. */
    private final Map<String, List<Run>> rows = new LinkedHashMap<>();

    private final VolumeLab lab;
    private final S3Gateway s3;
    private final Path jangada;
    private final Path folder;
    private int claims;

    private VolumeCommandsBench(VolumeLab lab, S3Gateway s3, Path jangada, Path folder) {
        this.lab = lab;
        this.s3 = s3;
        this.jangada = jangada;
        this.folder = folder;
    }

    /** @param isHistory whether the sizes are gigabytes of a database, instead of numbers of PVCs */
    static void run(boolean isHistory, List<Integer> sizes, Path root, Path application, Path scratch)
            throws IOException {
        Path folder = Files.createTempDirectory(scratch, "volume-commands-");
        try (VolumeLab lab = VolumeLab.start(0);
                S3Gateway s3 = S3Gateway.startIn(lab.cluster().network())) {
            if (isHistory) {
                lab.importImage(VolumeScaleBench.image(root, application, folder));
            }
            var bench = new VolumeCommandsBench(lab, s3, application.resolve("bin/jangada"), folder);
            for (int size : sizes) {
                if (isHistory) {
                    bench.withHistory(size);
                } else {
                    bench.withClaims(size);
                }
            }
            bench.print(sizes, isHistory ? "GB" : "PVCs");
        } finally {
            Fillings.delete(folder);
        }
    }

    private BucketUser prepare(int wanted, String bucket, String volumes) throws IOException {
        HostCluster cluster = lab.cluster();
        for (; claims < wanted; claims++) {
            String name = "data-" + claims;
            var volume = new BenchVolume(cluster.hosts().getFirst(), VolumeLab.LOCAL_PATH + "/" + name, claims);
            volume.writeSmallFiles(FILES_PER_VOLUME);
            Volumes.createOnNode(cluster.api(), name, cluster.hosts().getFirst().name(), volume.path());
        }
        Volumes.awaitBound(cluster.api(), claims);
        return new BucketUser(
                jangada,
                folder.resolve(bucket),
                s3,
                "kubeconfig: '%s', inventory: '%s'".formatted(cluster.kubeconfig(), cluster.inventory()),
                volumes);
    }

    private void withClaims(int count) throws IOException {
        BucketUser user = prepare(count, "claims-" + count, "transport: ssh");
        time(user, "volumes plan");
        add("`backup create`", user.backUp(count, 1));
        time(user, "volumes ls", FIRST_CLAIM, "-R");
        time(user, "volumes cat", FIRST_CLAIM, "directory-0/file-7");
        time(user, "volumes diff", FIRST_CLAIM, "backup:latest", "backup:latest");
        time(user, "volumes restore", FIRST_CLAIM, "-n", "default", FROM_LATEST, "--yes");
        add(
                "the same of five PVCs",
                user.run(("volumes restore data-1 data-2 data-3 data-4 data-5 -n default --yes " + FROM_LATEST)
                        .split(" ")));
        time(user, "backup verify", "latest", "--volumes");
        time(user, "status");
        timeRepository(user, "file-7");
    }

    private void withHistory(int gigabytes) throws IOException {
        String bucket = "history-" + gigabytes;
        BucketUser user = prepare(1, bucket, VolumeScaleBench.JOBS);
        var _ = user.backUp(1, 1);
        BusyDatabaseHistory.store(s3.data().resolve(bucket), BackupPlace.password(folder.resolve(bucket)), gigabytes);
        // A cold cache would hide the rest.
        var _ = user.run("volumes", "ls", BusyDatabaseHistory.VOLUME.toString());
        new BenchVolume(lab.cluster().hosts().getFirst(), VolumeLab.LOCAL_PATH + "/" + FIRST_CLAIM, gigabytes)
                .writePages(100, 1, false);
        try (var memory = new JobMemory(lab.cluster().api())) {
            Run backup = user.backUp(1, 1);
            add("`backup create` of 100 MB, in a Job", backup);
            add("that Job", new Run(backup.took(), memory.peak(), memory.peak(), ""));
        }
        user.setVolumes("transport: ssh");
        time(user, "volumes restore", FIRST_CLAIM, "-n", "default", FROM_LATEST, "--yes");
        time(
                user,
                "volumes restore --to-dir",
                folder.resolve("restored-" + gigabytes).toString(),
                BusyDatabaseHistory.VOLUME.toString(),
                FROM_LATEST);
        timeRepository(user, "16384.0007");
    }

    private void timeRepository(BucketUser user, String file) throws IOException {

        time(user, "volumes list");
        time(user, "volumes find", file);
        time(user, "volumes space");
        try (ServedPages pages = ServedPages.start(new ProcessBuilder(user.command(jangada, "serve")))) {
            for (String path : List.of("/volumes", "/volumes/find?pattern=" + file, "/volumes/space")) {
                add("the page " + path.replaceFirst("\\?.*", ""), pages.open(path));
            }
        }
        time(user, "repository check");
        time(user, "backup forget", "--keep-last=1", "--yes");
        time(user, "backup prune", "--yes");
    }

    private void time(BucketUser user, String command, String... arguments) {
        add(
                "`" + command + "`",
                user.run(Stream.concat(Stream.of(command.split(" ")), Stream.of(arguments))
                        .toArray(String[]::new)));
    }

    private void add(String row, Run run) {
        System.err.println(
                row + ": " + Median.seconds(run.seconds()) + ", " + Median.megabytes((double) run.peakAnonymous()));
        rows.computeIfAbsent(row, _ -> new ArrayList<>()).add(run.withoutOutput());
    }

    private void print(List<Integer> sizes, String unit) {
        System.out.printf(
                "| | %d %s | %d %2$s | × | memory | memory | × |%n%s|%n",
                sizes.getFirst(), unit, sizes.getLast(), "|---".repeat(7));
        rows.forEach((row, runs) -> System.out.println(Stream.of(
                        row,
                        Median.seconds(runs.getFirst().seconds()),
                        Median.seconds(runs.getLast().seconds()),
                        Median.ratio(runs.getLast().seconds(), runs.getFirst().seconds()),
                        Median.megabytes((double) runs.getFirst().peakAnonymous()),
                        Median.megabytes((double) runs.getLast().peakAnonymous()),
                        Median.ratio((double) runs.getLast().peakAnonymous(), (double)
                                runs.getFirst().peakAnonymous()))
                .collect(Collectors.joining(" | ", "| ", " |"))));
    }
}
