package dev.jangada.bench;

import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * {@code jangada restore} of a dump beside the same objects posted raw, and at the smallest size beside {@code kubectl apply}
 * of the same files, in turn. Each into a control plane of its own: one without controllers, so that nothing else works,
 * and one with them, where the restore ends when every volume is bound to its claim.
 */
final class RestoreBench {

    private static final int ROUNDS = 3;
    private static final int PLAN_ROUNDS = 5;
    private static final int ROUNDS_OF_LARGE = 1;
    private static final int LARGE = 100_000;
    private static final int LARGEST_FOR_KUBECTL = 1_000;
    private static final int LARGEST_WITH_CONTROLLERS = 15_000;

    /** At 15 000 objects there are 300 volumes with their claims. */
    private static final int OBJECTS_PER_VOLUME = 50;

    private final Path jangada;
    private final Path scratch;
    private final Path dump;

    RestoreBench(Path jangada, Path scratch) {
        this.jangada = jangada;
        this.scratch = scratch;
        this.dump = scratch.resolve("restore-dump");
    }

    static void run(List<Integer> sizes, Path jangada, Path scratch) {
        System.out.println(
                "| objects | controllers | raw parallel POST | objects/s | `jangada restore`, whole process"
                        + " | objects/s | share of raw | peak RSS / without mapped files | the baseline | `kubectl apply` | times faster |");
        System.out.println("|---".repeat(11) + "|");
        for (int size : sizes) {
            var bench = new RestoreBench(jangada, scratch);
            String commands = bench.dump(size);
            System.out.println(bench.row(size, false, size <= LARGEST_FOR_KUBECTL ? commands : ""));
            if (size <= LARGEST_WITH_CONTROLLERS) {
                System.out.println(bench.row(size, true, ""));
            }
        }
    }

    /**
     * Times {@code jangada restore plan} against an empty cluster, where everything is created, and against the source itself, where nothing
     * is. If the environment variable {@code JANGADA_BASELINE} names the launcher of another build, the two take turns.
     */
    static void runPlans(List<Integer> sizes, Path jangada, Path scratch) {
        System.out.println("| objects | target | `jangada restore plan` | baseline | share of baseline |");
        System.out.println("|---|---|---|---|---|");
        for (int size : sizes) {
            var bench = new RestoreBench(jangada, scratch);
            try (ControlPlane source = Loading.cluster(size)) {
                var _ = bench.dump(source, size);
                System.out.println("| " + size + " | the source | " + bench.planColumns(source));
            }
            try (ControlPlane empty = target(false)) {
                System.out.println("| " + size + " | empty | " + bench.planColumns(empty));
            }
        }
    }

    private String planColumns(ControlPlane target) {
        Optional<RestoreBench> baseline = baseline();
        var ours = new ArrayList<Double>();
        var theirs = new ArrayList<Double>();
        for (int round = 0; round < PLAN_ROUNDS; round++) {
            ours.add(plan(target));
            baseline.ifPresent(other -> theirs.add(other.plan(target)));
        }
        double took = Median.of(ours);
        return Median.seconds(took)
                + (theirs.isEmpty()
                        ? " | | |"
                        : " | " + Median.seconds(Median.of(theirs)) + " | " + Math.round(100 * took / Median.of(theirs))
                                + " % |");
    }

    private Optional<RestoreBench> baseline() {
        return BaselineBench.findLauncher().map(launcher -> new RestoreBench(launcher, scratch));
    }

    private double plan(ControlPlane target) {
        return Run.of(
                        jangada(target, "restore", "plan", "--from", "dump:" + dump),
                        Map.of("XDG_STATE_HOME", scratch.resolve("state").toString()))
                .seconds();
    }

    /** Dumps a cluster of this size, and gives what the dump says. */
    private String dump(int size) {
        try (ControlPlane source = Loading.cluster(size)) {
            return dump(source, size);
        }
    }

    String dump(ControlPlane source, int size) {
        Volumes.fillUp(source.api(), size / OBJECTS_PER_VOLUME);
        return Run.of(jangada(source, "dump", dump.toString(), "--force", "--all-kinds", "--verbose"), Map.of())
                .output();
    }

    /**
     * Measures.
     *
     * @param commands what kubectl is to be given; empty if it is not measured
     */
    private String row(int size, boolean controllers, String commands) {
        int rounds = size >= LARGE ? ROUNDS_OF_LARGE : ROUNDS;
        var raw = new ArrayList<Double>();
        var ours = new ArrayList<Run>();
        var theirs = new ArrayList<Double>();
        var earlier = new ArrayList<Double>();
        long objects = 0;
        for (int round = 0; round < rounds; round++) {
            try (ControlPlane target = target(controllers)) {
                String[] printed =
                        Run.of(rawPost(target), Map.of()).output().strip().split(" ");
                raw.add(Double.parseDouble(printed[0]));
                objects = Long.parseLong(printed[1]);
            }
            try (ControlPlane target = target(controllers)) {
                ours.add(restore(target, controllers));
            }
            baseline().ifPresent(other -> {
                try (ControlPlane target = target(controllers)) {
                    earlier.add(other.restore(target, controllers).seconds());
                }
            });
            if (!commands.isEmpty()) {
                theirs.add(kubectl(commands));
            }
        }
        double limit = Median.of(raw);
        double took = Median.of(ours.stream().map(Run::seconds).toList());
        Run largest = ours.stream().max(Comparator.comparingLong(Run::peakRss)).orElseThrow();
        String kubectl = theirs.isEmpty()
                ? "| |"
                : Median.seconds(Median.of(theirs)) + " | " + Median.ratio(Median.of(theirs), took) + " |";
        return "| " + objects + " | " + (controllers ? "yes" : "no") + " | " + Median.seconds(limit) + " | "
                + Math.round(objects / limit) + " | " + Median.seconds(took) + " | " + Math.round(objects / took)
                + " | "
                + Math.round(100 * limit / took) + " % | " + Median.megabytes((double) largest.peakRss()) + " / "
                + Median.megabytes((double) largest.peakAnonymous()) + " | "
                + (earlier.isEmpty() ? "" : Median.seconds(Median.of(earlier))) + " | " + kubectl;
    }

    Run restore(ControlPlane target, boolean controllers) {
        var command = new ArrayList<>(jangada(target, "restore", "--from", "dump:" + dump, "--yes"));
        if (!controllers) {
            // Nobody binds volumes to their claims, which the exit code says too.
            command.addAll(List.of("--wait-for-volumes", "0"));
        }
        return Run.of(command, Map.of("XDG_STATE_HOME", scratch.resolve("state").toString()), controllers ? 0 : 3);
    }

    /** With addresses enough: a server that has few left takes a tenth of a second to find one for a Service. */
    static ControlPlane target(boolean controllers) {
        return ControlPlane.start(options -> {
            options.apiServerFlags("--service-cluster-ip-range=10.224.0.0/12");
            if (!controllers) {
                options.withoutControllerManager();
            }
        });
    }

    private List<String> jangada(ControlPlane cluster, String... arguments) {
        var command = new ArrayList<>(List.of(jangada.toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--kubeconfig", cluster.kubeconfig().toString()));
        return command;
    }

    private List<String> rawPost(ControlPlane target) {
        return CaptureBench.java(
                RawPostOnce.class,
                RawOnce.keyStore(target, scratch).toString(),
                target.api().server(),
                dump.toString());
    }

    /** The commands that the dump names at its end: definitions first, because kubectl asks what every kind is. */
    private double kubectl(String dumped) {
        Path kubectl = Parts.path("kubectl");
        try (ControlPlane target = target(false)) {
            String script = dumped.lines()
                    .filter(line -> line.startsWith("  "))
                    .map(String::strip)
                    .collect(Collectors.joining("\n"));
            if (!script.contains("kubectl apply")) {
                throw new IllegalStateException("the dump printed no kubectl commands: " + dumped);
            }
            return Run.of(
                            List.of("bash", "-c", "set -e\n" + script),
                            Map.of(
                                    "KUBECONFIG",
                                    target.kubeconfig().toString(),
                                    "PATH",
                                    kubectl.getParent() + ":" + System.getenv("PATH")))
                    .seconds();
        }
    }
}
