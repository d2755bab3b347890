package dev.jangada.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Workers;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.Api;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.HostNetwork;
import dev.jangada.lab.S3Gateway;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The coordinator of volume Jobs on many nodes, in the default heap. The API server, the controllers, the scheduler and S3 are real. kwok
 * simulates the nodes, and a {@link FakeKubelet} what runs in the Jobs. Needs root.
 */
final class ManyNodesBench {
    /** The default of {@code volumes.jobs.parallel}. */
    private static final int MAX_JOBS = 10;

    private static final int PARALLEL_REQUESTS = 4;

    private ManyNodesBench() {}

    static void run(int nodes, int claims, Path jangada, Path scratch) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "volumes-nodes-");
        Path networkFolder = dev.jangada.lab.Run.newFolder("network-");
        // Jobs are not told to use a storage on loopback.
        try (S3Gateway s3 = S3Gateway.startIn(HostNetwork.create(networkFolder, false));
                ControlPlane cluster = ControlPlane.start(options -> options.fakeNodes(nodes)
                        .apiServerFlags(FakeKubelet.API_SERVER_FLAGS.toArray(String[]::new))
                        .controllerManagerFlags("--pvclaimbinder-sync-period=15s"));
                var worker = new FakeWorker(s3, folder.resolve("nodes/storage"));
                var kubelet = new FakeKubelet(cluster.authority(), worker)) {
            Api api = cluster.api();
            Workers.forEach(IntStream.range(0, nodes).boxed().toList(), PARALLEL_REQUESTS, node -> {
                kubelet.serve(api, "fake-" + node);
                fill(
                        api,
                        "fake-" + node,
                        IntStream.iterate(node, claim -> claim < claims, claim -> claim + nodes)
                                .mapToObj("data-%05d"::formatted)
                                .toList());
            });
            Volumes.awaitBound(api, claims);
            var user = new BucketUser(
                    jangada,
                    folder.resolve("nodes"),
                    s3,
                    "kubeconfig: '" + cluster.kubeconfig() + "'",
                    "transport: jobs, jobs: {credentialsFile: storage}");
            System.out.printf(
                    Locale.ROOT,
                    "| %,d nodes, %,d PVCs | time | heap | memory | Jobs | at once |%n%s|%n",
                    nodes,
                    claims,
                    "|---".repeat(6));
            measure("`volumes plan`", nodes, api, user, () -> user.run("volumes", "plan"));
            for (Path baseline : BaselineBench.findLauncher().stream().toList()) {
                measure("the same, baseline", nodes, api, user, () -> user.runWith(baseline, "volumes", "plan"));
            }
            measure("the first backup", nodes, api, user, () -> user.backUp(claims, 1));
            measure("the second", nodes, api, user, () -> user.backUp(claims, 1));
        } finally {
            dev.jangada.lab.Run.close(networkFolder);
            Fillings.delete(folder);
        }
    }

    /** Gives a node its volumes, and a Pod that uses them. */
    private static void fill(Api api, String node, List<String> claims) {
        ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        pod.putObject("metadata").put("name", node);
        ObjectNode spec = pod.putObject("spec").put("nodeName", node);
        spec.putArray("containers").addObject().put("name", "application").put("image", "application");
        for (String claim : claims) {
            Volumes.createOnNode(api, claim, node, "/srv/" + claim);
            spec.withArrayProperty("volumes")
                    .addObject()
                    .put("name", claim)
                    .putObject("persistentVolumeClaim")
                    .put("claimName", claim);
        }
        var _ = api.post("/api/v1/namespaces/default/pods", pod);
    }

    private interface Command {
        Run run() throws IOException;
    }

    private static void measure(String name, int maxCreated, Api api, BucketUser user, Command command)
            throws IOException {
        try (var jobs = new JobWatch(api)) {
            Run run = command.run();
            JobWatch.Seen seen = jobs.awaitNone();
            System.out.println("| "
                    + String.join(
                            " | ",
                            name,
                            Median.seconds(run.seconds()),
                            Median.megabytes((double) user.peakHeap()),
                            Median.megabytes((double) run.peakAnonymous()),
                            Integer.toString(seen.created()),
                            Integer.toString(seen.most()))
                    + " |");
            if (seen.most() > MAX_JOBS || seen.created() > maxCreated) {
                throw new IllegalStateException("too many Jobs: " + seen);
            }
        }
    }
}
