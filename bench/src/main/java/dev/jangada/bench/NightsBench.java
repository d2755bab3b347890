package dev.jangada.bench;

import dev.jangada.lab.ControlPlane;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares {@code status}, {@code backup forget --dry-run} and a scheduled run on a {@link NightsRepository} with another build, whose launcher is in the environment
 * variable {@code JANGADA_BASELINE}. The two builds take turns, each with its own copy of the repository and a filled cache.
 */
final class NightsBench {

    private static final int TIMED_RUNS = 5;

    private NightsBench() {}

    static void run(int nights, int volumes, Path jangada, Path scratch) throws IOException {
        Path baseline = BaselineBench.launcher();
        NightsRepository repository = NightsRepository.of(nights, volumes, jangada);
        Path folder = Files.createTempDirectory(scratch, "nights-");
        try (ControlPlane cluster = ControlPlane.start(options -> options.withoutControllerManager())) {
            RepositoryCommands ours = repository.copyFor(jangada, folder.resolve("ours"));
            RepositoryCommands theirs = repository.copyFor(baseline, folder.resolve("theirs"));
            restore(ours, cluster, folder);
            // The repository may have been made long ago.
            String settings = Files.writeString(folder.resolve("jangada.yaml"), """
                    cluster: {name: %s, kubeconfig: "%s", etcd: {endpoints: ["%s"]}}
                    volumes: true
                    schedule: {maxAge: 500w}
                    retention: {keepLast: %d}
                    """.formatted(
                                    RepositoryCommands.CLUSTER,
                                    cluster.kubeconfig(),
                                    cluster.etcd().endpoint(),
                                    nights))
                    .toString();
            System.out.println(
                    "| " + nights + " backups, each with " + volumes + " volumes | this build | baseline | ratio |");
            System.out.println("|---|---|---|---|");
            // The first run, which is not timed, prunes and records the snapshots. Each later one removes the oldest
            // night.
            for (String command : List.of(
                    "schedule run",
                    "status --timeout 600s",
                    "backup forget --dry-run --keep-daily 7 --keep-weekly 4 --keep-monthly 12")) {
                compare(command, settings, ours, theirs);
            }
        } finally {
            Fillings.delete(folder);
        }
    }

    /** Makes the cluster the one that was backed up, so that {@code status} does all of its work and finds nothing. */
    private static void restore(RepositoryCommands commands, ControlPlane cluster, Path folder) {
        String snapshot = folder.resolve("snapshot.db").toString();
        Path data = folder.resolve("data");
        var _ = commands.run("backup", "export", "--etcd", snapshot);
        var _ = commands.run(
                "etcd",
                "restore",
                snapshot,
                "--data-dir",
                data.toString(),
                "--name",
                cluster.etcd().name(),
                "--initial-cluster",
                cluster.etcd().initialCluster(),
                "--initial-advertise-peer-urls",
                cluster.etcd().peerUrl());
        cluster.apiServer().stop();
        cluster.etcd().stop();
        cluster.etcd().restartOn(data);
        cluster.apiServer().restart();
    }

    private static void compare(String command, String settings, RepositoryCommands ours, RepositoryCommands theirs) {
        String[] words = Stream.concat(Stream.of(command.split(" ")), Stream.of("--config", settings))
                .toArray(String[]::new);
        var _ = ours.run(words);
        var _ = theirs.run(words);
        var now = new ArrayList<Double>();
        var before = new ArrayList<Double>();
        for (int round = 0; round < TIMED_RUNS; round++) {
            now.add(ours.run(words).seconds());
            before.add(theirs.run(words).seconds());
        }
        System.out.printf(
                "| `%s` | %s | %s | %s |%n",
                command,
                Median.seconds(Median.of(now)),
                Median.seconds(Median.of(before)),
                Median.ratio(Median.of(now), Median.of(before)));
    }
}
