package dev.jangada.bench;

import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.Layout;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/**
 * What {@code jangada backup drill} on a kubeadm node does to the real etcd: leader changes, and the WAL syncs of every member under steady
 * writes, before and during the drill. Needs root.
 */
final class DrillImpactBench {

    private static final Duration BASELINE = Duration.ofSeconds(30);
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(20);
    private static final String SYNCS = "etcd_disk_wal_fsync_duration_seconds";
    private static final Pattern BUCKET = Pattern.compile(SYNCS + "_bucket\\{le=\"([\\d.e-]+)\"}");

    private DrillImpactBench() {}

    /** Measures on so many control plane nodes. */
    static void run(int nodes, Path jangada, Path scratch) throws IOException {
        Path folder = scratch.resolve("drill-hosts");
        Fillings.delete(folder);
        try (HostCluster cluster =
                HostCluster.start(options -> options.masters(nodes).layout(Layout.KUBEADM))) {
            // Without this, lab hosts do not enforce the drill's limits, as real nodes do.
            cluster.hosts().forEach(host -> host.shell("systemctl daemon-reexec"));
            RepositoryCommands commands = DrillBench.commands(jangada, folder);
            var environment = new HashMap<>(commands.environment());
            environment.put("KUBECONFIG", cluster.kubeconfig().toString());
            String inventory = cluster.inventory().toString();
            var _ = Run.of(
                    commands.command(
                            "backup", "create", "--cluster", RepositoryCommands.CLUSTER, "--inventory", inventory),
                    environment);

            List<Map<String, Double>> start = metrics(cluster);
            writeUntil(cluster, CompletableFuture.runAsync(() -> Backoff.sleep(BASELINE)));
            List<Map<String, Double>> before = metrics(cluster);
            var running = CompletableFuture.supplyAsync(() -> Run.of(
                    commands.command(
                            "backup",
                            "drill",
                            "-o",
                            "json",
                            "--cluster",
                            RepositoryCommands.CLUSTER,
                            "--inventory",
                            inventory),
                    environment));
            writeUntil(cluster, running);
            List<Map<String, Double>> after = metrics(cluster);

            Run drill = running.join();
            System.out.println("The drill ran on "
                    + Json.mapper().readTree(drill.output()).path("host").asText() + " in "
                    + Median.seconds(drill.seconds()) + ".\n");
            System.out.println(
                    "| member | leader changes during the drill | WAL syncs before: mean / 99th percentile | during the drill | ÷ |");
            System.out.println("|---".repeat(5) + "|");
            for (int i = 0; i < nodes; i++) {
                Map<String, Double> idle = increase(start.get(i), before.get(i));
                Map<String, Double> during = increase(before.get(i), after.get(i));
                System.out.printf(
                        Locale.ROOT,
                        "| %s | %.0f | %s | %s | %s |%n",
                        cluster.hosts().get(i).name(),
                        value(during, "etcd_server_leader_changes_seen_total"),
                        syncs(idle),
                        syncs(during),
                        Median.ratio(percentile99(during), percentile99(idle)));
            }
        } finally {
            Fillings.delete(folder);
        }
    }

    private static void writeUntil(HostCluster cluster, CompletableFuture<?> end) {
        for (; !end.isDone(); Backoff.sleep(WRITE_INTERVAL)) {
            cluster.etcd("node1").put("/bench/drill", new byte[1024]);
        }
    }

    /** The samples of each member, by name and labels. */
    private static List<Map<String, Double>> metrics(HostCluster cluster) {
        SSLContext tls = cluster.etcdAuthority().context(cluster.etcdAuthority().client("bench"));
        try (HttpClient http = HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .build()) {
            return cluster.hosts().stream()
                    .map(host -> HttpRequest.newBuilder(
                                    URI.create(cluster.etcd(host.name()).endpoint() + "/metrics"))
                            .build())
                    .map(request -> http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                            .join()
                            .body()
                            .lines()
                            .filter(line -> line.startsWith(SYNCS) || line.startsWith("etcd_server_leader"))
                            .map(line -> line.split(" ", 2))
                            .collect(Collectors.toMap(sample -> sample[0], sample -> Double.parseDouble(sample[1]))))
                    .toList();
        }
    }

    private static Map<String, Double> increase(Map<String, Double> earlier, Map<String, Double> later) {
        var increase = new HashMap<>(later);
        increase.replaceAll((name, value) -> value - value(earlier, name));
        return increase;
    }

    private static double value(Map<String, Double> samples, String name) {
        return Objects.requireNonNull(samples.get(name), name);
    }

    private static String syncs(Map<String, Double> samples) {
        double mean = value(samples, SYNCS + "_sum") / value(samples, SYNCS + "_count");
        return String.format(Locale.ROOT, "%.2f ms / %.2f ms", mean * 1e3, percentile99(samples) * 1e3);
    }

    /** Interpolates within a bucket, as Prometheus does. */
    private static double percentile99(Map<String, Double> samples) {
        var buckets = new TreeMap<Double, Double>();
        samples.forEach((name, count) -> BUCKET.matcher(name)
                .results()
                .forEach(found -> buckets.put(Double.parseDouble(found.group(1)), count)));
        double rank = 0.99 * value(samples, SYNCS + "_count");
        Map.Entry<Double, Double> lower = Map.entry(0.0, 0.0);
        for (Map.Entry<Double, Double> upper : buckets.entrySet()) {
            if (upper.getValue() >= rank) {
                return lower.getKey()
                        + (upper.getKey() - lower.getKey())
                                * (rank - lower.getValue())
                                / (upper.getValue() - lower.getValue());
            }
            lower = upper;
        }
        return lower.getKey();
    }
}
