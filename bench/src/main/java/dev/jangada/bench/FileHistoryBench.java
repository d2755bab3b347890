package dev.jangada.bench;

import dev.jangada.lab.Parts;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.TreeEncoder;
import dev.jangada.repository.lock.LockTiming;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import dev.jangada.volumes.store.VolumeWriters;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * {@code volumes find} and {@code volumes diff} against restic on the same repository, with filled caches. The trees are generated: each
 * directory has a hundred files, and a thousandth of all files, chosen at random, changes each night.
 */
record FileHistoryBench(int files, int nights, RepositoryCommands commands) {

    private static final int FILES_PER_DIRECTORY = 100;
    private static final int RUNS_PER_MEDIAN = 3;

    /** The peer is stopped after that. restic searches the largest repository for more than 20 minutes. */
    private static final int PEER_LIMIT_SECONDS = 300;

    private static final String TOOL = "jangada bench";

    /** The IDs of one night, for Jangada and for restic. */
    private record Night(String source, String snapshot) {}

    static void run(int files, int nights, Path jangada, Path scratch) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "file-history-");
        try {
            new FileHistoryBench(
                            files,
                            nights,
                            new RepositoryCommands(
                                    jangada, folder.resolve("repository"), BackupPlace.password(folder), folder))
                    .measure();
        } finally {
            Fillings.delete(folder);
        }
    }

    private void measure() throws IOException {
        var _ = commands.run("repository", "init");
        List<Night> all = fill();
        Night before = all.get(nights - 2);
        Night last = all.getLast();
        System.out.printf(
                "| %d backups of %d files | restic | Jangada | ratio | its memory |%n%s|%n",
                nights, files, "|---".repeat(5));
        String name = name(files / 2);
        row("find", List.of("find", name), 0, name, "find", name);
        row(
                "diff",
                List.of("diff", before.snapshot, last.snapshot),
                ExitCode.DIFFERENT.code(),
                ".pdf",
                "diff",
                "data",
                before.source,
                last.source);
    }

    private void row(String what, List<String> restic, int exitCode, String expected, String... words) {
        List<String> peer = Stream.concat(
                        Stream.of(
                                "sh",
                                "-c",
                                "timeout $0 \"$@\" || [ $? = 124 ]",
                                Integer.toString(PEER_LIMIT_SECONDS),
                                Parts.path("restic-0.18").toString(),
                                "-r",
                                commands.repository().resolve("volumes").toString(),
                                "-p",
                                commands.password().toString(),
                                "--cache-dir",
                                commands.scratch().resolve("restic").toString()),
                        restic.stream())
                .toList();
        Supplier<Run> ours = () -> Run.of(
                commands.command(
                        Stream.concat(Stream.of("volumes"), Stream.of(words)).toArray(String[]::new)),
                commands.environment(),
                exitCode);
        Run first = ours.get();
        Run firstOfPeer = Run.of(peer, Map.of());
        boolean isStopped = firstOfPeer.seconds() >= PEER_LIMIT_SECONDS;
        if (!first.output().contains(expected)
                || !(isStopped || firstOfPeer.output().contains(expected))) {
            throw new IllegalStateException(what + " has not found " + expected);
        }
        int runs = Integer.getInteger("jangada.runs", RUNS_PER_MEDIAN);
        double theirs = isStopped
                ? firstOfPeer.seconds()
                : Median.of(runs, () -> Run.of(peer, Map.of()).seconds());
        double seconds = Median.of(runs, () -> ours.get().seconds());
        System.out.printf(
                "| %s | %s | %s | %s | %s |%n",
                what,
                (isStopped ? "> " : "") + Median.seconds(theirs),
                Median.seconds(seconds),
                (isStopped ? "< " : "") + Median.ratio(seconds, theirs),
                Median.megabytes((double) first.peakRss()));
    }

    private List<Night> fill() throws IOException {
        RepositoryOptions options = RepositoryOptions.defaults()
                .withLocks(new LockTiming(Duration.ofMinutes(5), Duration.ofMinutes(30), Duration.ZERO));
        var all = new ArrayList<Night>();
        var random = new Random(1);
        int[] changedAt = new int[files];
        var directories = new Id[Math.ceilDiv(files, FILES_PER_DIRECTORY)];
        Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofDays(nights));
        try (Repository repository = Repository.open(
                        new LocalBackend(commands.repository()),
                        Files.readString(commands.password()).strip().toCharArray(),
                        options);
                VolumeWriters writers = new VolumeStore(repository).writers(_ -> Optional.empty())) {
            for (int night = 0; night < nights; night++) {
                Instant time = start.plus(Duration.ofDays(night));
                var changed = new BitSet();
                changed.set(0, night == 0 ? directories.length : 0);
                for (int file : random.ints(Math.ceilDiv(files, 1000), 0, files).toArray()) {
                    changedAt[file] = night;
                    changed.set(file / FILES_PER_DIRECTORY);
                }
                try (VolumeWriter writer = writers.write(
                        new Origin(RepositoryCommands.CLUSTER, Optional.empty(), Optional.empty(), TOOL),
                        Optional.empty())) {
                    changed.stream()
                            .forEach(number ->
                                    directories[number] = directory(writer.snapshot(), number, changedAt, start));
                    var root = new TreeEncoder();
                    for (int number = 0; number < directories.length; number++) {
                        root.add(Node.directory(
                                "d" + (1_000_000 + number), NodeAttributes.of(0755, start), directories[number]));
                    }
                    writer.root()
                            .entry(Node.directory(
                                    VolumeContent.DATA,
                                    NodeAttributes.of(0755, start),
                                    writer.snapshot().saveTree(root.finish())));
                    var summary = new VolumeSummary(
                            new VolumeName("shop", "data"),
                            VolumeMethod.FILES,
                            Consistency.UNCHANGED,
                            false,
                            time,
                            time,
                            files,
                            files);
                    all.add(new Night(
                            "backup:@" + time,
                            writer.finish(VolumeRecord.withoutClaim(summary, "node1", List.of(), List.of()))
                                    .snapshot()
                                    .toString()));
                }
            }
        }
        return all;
    }

    private Id directory(SnapshotWriter writer, int number, int[] changedAt, Instant start) {
        var nodes = new TreeEncoder();
        for (int file = number * FILES_PER_DIRECTORY;
                file < Math.min(files, (number + 1) * FILES_PER_DIRECTORY);
                file++) {
            byte[] content = (file + " of night " + changedAt[file]).getBytes(StandardCharsets.US_ASCII);
            Instant time = start.plus(Duration.ofDays(changedAt[file])).minusMillis(file);
            nodes.add(Node.file(
                    name(file), NodeAttributes.of(0644, time), content.length, List.of(writer.saveData(content))));
        }
        return writer.saveTree(nodes.finish());
    }

    private static String name(int file) {
        return "invoice-" + (100_000_000 + file) + ".pdf";
    }
}
