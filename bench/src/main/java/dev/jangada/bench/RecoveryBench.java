package dev.jangada.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.lab.hosts.HostCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code jangada recover run} on three hosts with Kubernetes, two of which have lost etcd's data: from its start to renewed leases, with the
 * share of each step. If {@code JANGADA_BASELINE} names the launcher of another build, the two take turns on the same hosts. Needs root.
 */
final class RecoveryBench {

    private static final int ROUNDS = 3;
    private static final int MEGABYTE = 1_000_000;
    private static final Pattern TIME = Pattern.compile("\"time\":\"([^\"]+)\"");

    /** The lab gives each Go program one thread, which real hosts do not. */
    static final String ALL_THREADS = """
    rm /usr/lib/systemd/system.conf.d/lab.conf
    systemctl daemon-reexec
    sed -i 's/^    imagePullPolicy:.*/&\\n    env: [{name: GOMAXPROCS, value: ""}, {name: GOGC, value: ""}]/' /etc/kubernetes/manifests/*.yaml
    systemctl restart containerd kubelet
    """;

    /**
     * A recovery.
     *
     * @param whole the seconds of the whole command
     * @param parts its parts in their order, which add up to the whole
     */
    record Round(double whole, Map<String, Double> parts) {}

    private RecoveryBench() {}

    /** Measures it with so many megabytes in etcd, beside Kubernetes' own objects. */
    static void run(List<Integer> sizes, Path jangada, Path scratch) {
        List<Path> builds = BaselineBench.builds(jangada);
        for (int size : sizes) {
            try (HostCluster cluster =
                    HostCluster.start(options -> options.masters(3).kubernetes().disk(1_000 + 10 * size))) {
                cluster.all(host -> host.shell(ALL_THREADS));
                cluster.awaitNodes();
                var random = new Random(1);
                byte[] value = new byte[MEGABYTE];
                for (int i = 0; i < size; i++) {
                    random.nextBytes(value);
                    cluster.etcd("node1").put("/filler/" + i, value);
                }
                List<List<Round>> rounds =
                        builds.stream().<List<Round>>map(_ -> new ArrayList<>()).toList();
                for (int turn = 0; turn < ROUNDS * builds.size(); turn++) {
                    int build = turn % builds.size();
                    rounds.get(build).add(round(cluster, builds.get(build), scratch.resolve("state-" + build)));
                }
                print(size, rounds);
            }
        }
    }

    static Round round(HostCluster cluster, Path jangada, Path state) {
        var _ = cluster.host("node1").shell("rm -rf /var/lib/etcd/member.before-recovery-*");
        for (String lost : List.of("node2", "node3")) {
            var _ = cluster.host(lost)
                    .shell("systemctl kill --signal=KILL etcd; systemctl stop etcd; rm -r /var/lib/etcd/member*");
        }
        Instant began = Instant.now();
        Run run = Run.of(
                List.of(
                        jangada.toString(),
                        "recover",
                        "run",
                        "--yes",
                        "--inventory",
                        cluster.inventory().toString()),
                Map.of("XDG_STATE_HOME", state.toString()));
        Map<String, Double> parts = new LinkedHashMap<>();
        parts.put(
                "before the first step",
                Duration.between(began, firstStep(state)).toMillis() / 1e3);
        for (JsonNode step : report(state).required("steps")) {
            parts.put(step.required("step").asText(), step.required("seconds").asDouble());
        }
        double known = parts.values().stream().mapToDouble(seconds -> seconds).sum();
        parts.put("after the last step", run.seconds() - known);
        return new Round(run.seconds(), parts);
    }

    /** When the newest recovery began with its steps: the first time in its journal. */
    private static Instant firstStep(Path state) {
        Matcher time = TIME.matcher(readNewest(state, "journal.jsonl"));
        if (!time.find()) {
            throw new IllegalStateException("no time in the newest journal in " + state);
        }
        return Instant.parse(time.group(1));
    }

    private static JsonNode report(Path state) {
        try {
            return new ObjectMapper().readTree(readNewest(state, "report.json"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String readNewest(Path state, String file) {
        try (Stream<Path> recoveries = Files.list(state.resolve("jangada").resolve("recoveries"))) {
            return Files.readString(
                    recoveries.max(Comparator.naturalOrder()).orElseThrow().resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void print(int size, List<List<Round>> builds) {
        List<Round> medians = builds.stream()
                .map(rounds -> rounds.stream()
                        .sorted(Comparator.comparingDouble(Round::whole))
                        .toList()
                        .get(ROUNDS / 2))
                .toList();
        System.out.println("| step, with " + size + " MB in etcd, in the middle one of " + ROUNDS
                + " rounds | this build |" + (builds.size() > 1 ? " baseline | ratio |" : ""));
        System.out.println("|---|---|" + (builds.size() > 1 ? "---|---|" : ""));
        for (String part : medians.getFirst().parts().keySet()) {
            printRow(
                    part,
                    medians.stream()
                            .map(round -> round.parts().getOrDefault(part, 0.0))
                            .toList());
        }
        printRow("**the whole command**", medians.stream().map(Round::whole).toList());
        System.out.println("| all rounds | "
                + builds.stream()
                        .map(rounds -> rounds.stream()
                                .map(round -> Median.seconds(round.whole()))
                                .collect(Collectors.joining(", ")))
                        .collect(Collectors.joining(" | "))
                + (builds.size() > 1 ? " | |" : " |"));
    }

    private static void printRow(String name, List<Double> seconds) {
        System.out.println(
                "| " + name + " | " + seconds.stream().map(Median::seconds).collect(Collectors.joining(" | "))
                        + (seconds.size() > 1 ? " | %.2f |".formatted(seconds.getFirst() / seconds.getLast()) : " |"));
    }
}
