package dev.jangada.bench;

import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.hosts.HostCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Compares start-up, backup, restore and recovery with another build, whose launcher is in the environment variable {@code JANGADA_BASELINE}.
 * The two builds take turns. Needs root.
 */
final class BaselineBench {

    private static final int STARTUP_ROUNDS = 21;
    private static final int BACKUP_ROUNDS = 5;
    private static final int CLUSTER_ROUNDS = 3;

    private final Path jangada;
    private final Path baseline;
    private final Path scratch;
    private int repositories;

    private BaselineBench(Path jangada, Path baseline, Path scratch) {
        this.jangada = jangada;
        this.baseline = baseline;
        this.scratch = scratch;
    }

    static void run(int objects, Path jangada, Path scratch) throws IOException {
        new BaselineBench(jangada, launcher(), Files.createTempDirectory(scratch, "baseline-")).run(objects);
    }

    /** The launcher of the other build. */
    static Path launcher() {
        return findLauncher()
                .orElseThrow(
                        () -> new IllegalArgumentException("set JANGADA_BASELINE to the launcher of another build"));
    }

    static Optional<Path> findLauncher() {
        return Optional.ofNullable(System.getenv("JANGADA_BASELINE")).map(Path::of);
    }

    /** This build, and the other one if there is one. */
    static List<Path> builds(Path jangada) {
        return Stream.concat(Stream.of(jangada), findLauncher().stream()).toList();
    }

    private void run(int objects) throws IOException {
        Files.writeString(scratch.resolve("password"), "the passphrase of a benchmark");
        System.out.println("| work | this build | baseline | ratio |");
        System.out.println("|---|---|---|---|");
        compare("`jangada --help`", STARTUP_ROUNDS, launcher -> time(launcher, List.of(), "--help"));
        try (ControlPlane source = Loading.cluster(objects)) {
            compare("first backup of " + objects + " objects", BACKUP_ROUNDS, launcher -> backup(launcher, source));
            var _ = new RestoreBench(jangada, scratch).dump(source, objects);
        }
        compare("restore of " + objects + " objects", CLUSTER_ROUNDS, launcher -> {
            try (ControlPlane target = RestoreBench.target(false)) {
                return new RestoreBench(launcher, scratch)
                        .restore(target, false)
                        .seconds();
            }
        });
        try (HostCluster hosts = HostCluster.start(options -> options.masters(3).kubernetes())) {
            compare(
                    "recovery of a lost quorum",
                    CLUSTER_ROUNDS,
                    launcher -> RecoveryBench.round(hosts, launcher, scratch.resolve("state"))
                            .whole());
        }
    }

    private void compare(String work, int rounds, ToDoubleFunction<Path> seconds) {
        var ours = new ArrayList<Double>();
        var theirs = new ArrayList<Double>();
        for (int round = 0; round < rounds; round++) {
            ours.add(seconds.applyAsDouble(jangada));
            theirs.add(seconds.applyAsDouble(baseline));
        }
        double took = Median.of(ours);
        double before = Median.of(theirs);
        System.out.printf(
                "| %s | %s | %s | %s |%n",
                work, Median.seconds(took), Median.seconds(before), Median.ratio(took, before));
    }

    private double backup(Path launcher, ControlPlane source) {
        List<String> repository = List.of(
                "--repository",
                scratch.resolve("repository-" + repositories++).toString(),
                "--password-file",
                scratch.resolve("password").toString());
        var _ = time(launcher, repository, "repository", "init");
        String kubeconfig = source.kubeconfig().toString();
        return time(launcher, repository, "backup", "create", "--cluster", "bench", "--kubeconfig", kubeconfig);
    }

    private double time(Path launcher, List<String> options, String... command) {
        List<String> words = Stream.of(List.of(launcher.toString()), List.of(command), options)
                .flatMap(List::stream)
                .toList();
        Map<String, String> folders = Map.of(
                "XDG_STATE_HOME", scratch.resolve("state").toString(),
                "XDG_CACHE_HOME", scratch.resolve("cache").toString());
        return Run.of(words, folders).seconds();
    }
}
