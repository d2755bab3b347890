package dev.jangada.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.read.DeletedObjects;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.lab.Api;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The commands that people wait for every day: {@code backup list} beside {@code restic snapshots} on the same repository, and {@code status}
 * of a healthy cluster beside kubectl listing the names of the same objects. Both also take turns with the build in {@code JANGADA_BASELINE}.
 */
final class EverydayBench {
    private static final int LISTED_BACKUPS = 7;
    private static final int TIMED_ROUNDS = 9;

    private EverydayBench() {}

    static void run(int objects, Path jangada, Path scratch) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "everyday-");
        try (ControlPlane cluster = Loading.cluster(objects)) {
            reportNodesReady(cluster.api());
            var ours =
                    new RepositoryCommands(jangada, folder.resolve("repository"), BackupPlace.password(folder), folder);
            String settings = "--config="
                    + Files.writeString(folder.resolve("jangada.yaml"), """
                    cluster: {name: %s, kubeconfig: "%s", etcd: {endpoints: ["%s"]}}
                    """.formatted(
                                    RepositoryCommands.CLUSTER,
                                    cluster.kubeconfig(),
                                    cluster.etcd().endpoint()));
            var _ = ours.run("repository", "init");
            for (int i = 0; i < LISTED_BACKUPS; i++) {
                var _ = ours.run("backup", "create", settings);
            }
            var _ = ours.run("backup", "verify", settings);

            System.out.println("| command | peer | time | of the peer | ratio | memory | of the peer |");
            System.out.println("|---|---|---|---|---|---|---|");
            compare(
                    "`backup list` | `restic snapshots`",
                    () -> ours.run("backup", "list", settings),
                    () -> Run.of(
                            List.of(
                                    Parts.path("restic").toString(),
                                    "snapshots",
                                    "--cache-dir=" + folder.resolve("restic"),
                                    "--repo=" + ours.repository(),
                                    "--password-file=" + ours.password()),
                            Map.of()));
            Supplier<Run> status = () -> ours.run("status", settings);
            String kinds = cluster.api().resources().all().stream()
                    .filter(kind -> kind.verbs().contains("list") && DeletedObjects.isCompared(kind))
                    .map(ResourceKind::resourceName)
                    .collect(Collectors.joining(","));
            compare(
                    "`status` | `kubectl get -o name`",
                    status,
                    () -> Run.of(
                            List.of(
                                    Parts.path("kubectl").toString(),
                                    "--kubeconfig=" + cluster.kubeconfig(),
                                    "--cache-dir=" + folder.resolve("kubectl"),
                                    "get",
                                    kinds,
                                    "-A",
                                    "-o",
                                    "name"),
                            Map.of()));
            BaselineBench.findLauncher().ifPresent(baseline -> {
                var theirs = new RepositoryCommands(
                        baseline, ours.repository(), ours.password(), folder.resolve("baseline"));
                compare(
                        "`backup list` | baseline",
                        () -> ours.run("backup", "list", settings),
                        () -> theirs.run("backup", "list", settings));
                compare("`status` | baseline", status, () -> theirs.run("status", settings));
            });
        } finally {
            Fillings.delete(folder);
        }
    }

    /** The nodes have no kubelets, and no controller takes this back. */
    private static void reportNodesReady(Api api) {
        ObjectNode patch = Json.object();
        patch.putObject("status")
                .putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", "True");
        for (ObjectNode node : api.resources().list("v1", "Node")) {
            var _ = api.patch("/api/v1/nodes/" + node.at("/metadata/name").asText() + "/status", patch);
        }
    }

    /** The first round fills the caches, and does not count. */
    private static void compare(String names, Supplier<Run> command, Supplier<Run> peer) {
        List<List<Run>> rounds = IntStream.rangeClosed(0, TIMED_ROUNDS)
                .mapToObj(_ -> List.of(command.get().withoutOutput(), peer.get().withoutOutput()))
                .toList()
                .subList(1, TIMED_ROUNDS + 1);
        BiFunction<Integer, Function<Run, Double>, Double> median = (who, figure) -> Median.of(
                rounds.stream().map(round -> figure.apply(round.get(who))).toList());
        System.out.printf(
                "| %s | %s | %s | %s | %s | %s |%n",
                names,
                Median.seconds(median.apply(0, Run::seconds)),
                Median.seconds(median.apply(1, Run::seconds)),
                Median.ratio(median.apply(0, Run::seconds), median.apply(1, Run::seconds)),
                Median.megabytes(median.apply(0, run -> (double) run.peakAnonymous())),
                Median.megabytes(median.apply(1, run -> (double) run.peakAnonymous())));
    }
}
