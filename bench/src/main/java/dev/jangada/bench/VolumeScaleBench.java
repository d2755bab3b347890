package dev.jangada.bench;

import dev.jangada.lab.HostNetwork;
import dev.jangada.lab.Parts;
import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Volume backups on three kubeadm hosts into an S3 server: Jobs against SSH, with equally limited links, and one Job against restic in a Job,
 * without limits. This machine is the workstation. Needs root.
 */
final class VolumeScaleBench {
    /** Low enough that two cores can serve all hosts and the storage. */
    static final long LINK_BYTES_PER_SECOND = 5_000_000;

    private static final int FILE_MEGABYTES = 100;
    private static final String IMAGE = "localhost/jangada:bench";
    static final String JOBS = "transport: jobs, jobs: {credentialsFile: storage, image: '" + IMAGE + "'}";

    private final Path jangada;
    private final Path folder;
    private final VolumeLab lab;
    private final HostCluster cluster;
    private final S3Gateway s3;

    private VolumeScaleBench(Path jangada, Path folder, VolumeLab lab, S3Gateway s3) {
        this.jangada = jangada;
        this.folder = folder;
        this.lab = lab;
        this.cluster = lab.cluster();
        this.s3 = s3;
    }

    /** The sizes are megabytes: on each node for the first table, and in the volume of the second. */
    static void run(int perNode, int large, Path root, Path application, Path scratch) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "volumes-scale-");
        try (VolumeLab lab = VolumeLab.start(2);
                S3Gateway s3 = S3Gateway.startIn(lab.cluster().network())) {
            // Without this, lab hosts do not enforce the memory limit of a Job.
            lab.cluster().all(host -> host.shell("systemctl daemon-reexec"));
            lab.importImage(image(root, application, folder));
            var bench = new VolumeScaleBench(application.resolve("bin/jangada"), folder, lab, s3);
            bench.againstSsh(perNode);
            bench.againstRestic(large);
        } finally {
            Fillings.delete(folder);
        }
    }

    /** The shipped script makes it, from the program that is measured. */
    static Path image(Path root, Path application, Path folder) throws IOException {
        // The ahead-of-time cache only fits files with the time that they had when it was made.
        long epoch =
                Files.getLastModifiedTime(application.resolve("lib/classpath")).to(TimeUnit.SECONDS);
        Path output = Files.createDirectory(folder.resolve("image"));
        var _ = Run.of(
                List.of(
                        root.resolve("dist/src/main/sh/image").toString(),
                        application.resolve("..").normalize().toString(),
                        "bench",
                        Long.toString(epoch),
                        output.toString()),
                Map.of());
        try (Stream<Path> files = Files.list(output)) {
            return files.findFirst().orElseThrow();
        }
    }

    private void againstSsh(int megabytes) throws IOException {
        List<SystemdHost> nodes = cluster.hosts();
        nodes.forEach(node -> fill(node, node.name(), megabytes));
        Volumes.awaitBound(cluster.api(), nodes.size());
        long bytes = nodes.size() * (megabytes * 1_000_000L);
        HostNetwork network = cluster.network();
        network.limit(nodes, LINK_BYTES_PER_SECOND);
        System.out.println("| " + nodes.size() + " × " + megabytes + " MB, links of "
                + Median.megabytes((double) LINK_BYTES_PER_SECOND)
                + "/s | `backup create` | throughput | × SSH | the workstation's link | of the data |\n"
                + "|---".repeat(6) + "|");
        double overSsh = 0;
        for (String transport : List.of("SSH", "Jobs")) {
            boolean isSsh = transport.equals("SSH");
            BucketUser user = user(transport.toLowerCase(Locale.ROOT), isSsh ? "transport: ssh" : JOBS);
            long before = network.machineBytes();
            double seconds = user.backUp(nodes.size(), bytes).seconds();
            long passed = network.machineBytes() - before;
            overSsh = isSsh ? seconds : overSsh;
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %s | %.1f MB/s | %s | %.1f MB | %.2f %% |%n",
                    transport,
                    Median.seconds(seconds),
                    bytes / 1e6 / seconds,
                    Median.ratio(overSsh, seconds),
                    passed / 1e6,
                    100.0 * passed / bytes);
        }
        network.unlimit(nodes);
    }

    private void againstRestic(int megabytes) throws IOException {
        lab.kubectl("delete", "pvc", "--all", "--namespace=default");
        SystemdHost node = cluster.host("node2");
        String data = fill(node, "large", megabytes);
        Volumes.awaitBound(cluster.api(), 1);
        String restic = resticJob(node, data);
        BucketUser user = user("large", JOBS);
        System.out.println("\n| " + megabytes + " MB | the Job | × restic | its memory | `backup create` | × restic |\n"
                + "|---".repeat(6) + "|");
        double peer;
        var _ = node.shell("sync -f " + data);
        try (var jobs = new JobWatch(cluster.api());
                var memory = new JobMemory(cluster.api())) {
            lab.apply("kube-system", restic);
            lab.kubectl("wait", "job/restic", "--namespace=kube-system", "--for=condition=Complete", "--timeout=5m");
            lab.kubectl("delete", "job/restic", "--namespace=kube-system");
            peer = jobs.awaitNone().longestSeconds();
            System.out.println("| restic | " + Median.seconds(peer) + " | | " + Median.megabytes((double) memory.peak())
                    + " | | |");
        }
        var _ = node.shell("sync -f " + data);
        try (var jobs = new JobWatch(cluster.api());
                var memory = new JobMemory(cluster.api())) {
            long before = cluster.network().machineBytes();
            double whole = user.backUp(1, megabytes * 1_000_000L).seconds();
            if (cluster.network().machineBytes() - before > megabytes * 1_000_000L) {
                throw new IllegalStateException("the Job did not write to the storage itself");
            }
            double job = jobs.awaitNone().longestSeconds();
            System.out.println("| "
                    + String.join(
                            " | ",
                            "Jangada",
                            Median.seconds(job),
                            Median.ratio(job, peer),
                            Median.megabytes((double) memory.peak()),
                            Median.seconds(whole),
                            Median.ratio(whole, peer))
                    + " |");
        }
    }

    /** With the inventory for either transport, so that both also back up etcd and the host files. */
    private BucketUser user(String bucket, String volumes) throws IOException {
        return new BucketUser(
                jangada,
                folder.resolve(bucket),
                s3,
                "kubeconfig: '%s', inventory: '%s'".formatted(cluster.kubeconfig(), cluster.inventory()),
                volumes);
    }

    /** Creates a volume whose files neither compress nor deduplicate, and returns its path. */
    private String fill(SystemdHost node, String name, int megabytes) {
        String path = VolumeLab.LOCAL_PATH + "/" + name;
        var _ = node.shell("mkdir %1$s; head -c %2$dMB /dev/urandom | split -b %3$dMB - %1$s/file-"
                .formatted(path, megabytes, FILE_MEGABYTES));
        Volumes.createOnNode(cluster.api(), name, node.name(), path);
        return path;
    }

    /** Creates restic's repository, and returns a Job that runs it in Jangada's image, with the same memory limit. */
    private String resticJob(SystemdHost node, String data) throws IOException {
        s3.createBucket("restic");
        Map<String, String> environment = Map.of(
                "RESTIC_REPOSITORY",
                "s3:" + s3.endpoint() + "/restic",
                "RESTIC_PASSWORD",
                "bench",
                "AWS_ACCESS_KEY_ID",
                s3.accessKey(),
                "AWS_SECRET_ACCESS_KEY",
                s3.secretKey());
        var _ = Run.of(
                List.of(Parts.path("restic").toString(), "--no-cache", "--cacert=" + s3.caFile(), "init"), environment);
        node.write("/root/s3.crt", Files.readString(s3.caFile()));
        return """
    apiVersion: batch/v1
    kind: Job
    metadata: {name: restic}
    spec:
      backoffLimit: 0
      template:
        spec:
          nodeName: %s
          restartPolicy: Never
          hostNetwork: true
          containers:
          - name: restic
            image: %s
            command: [/restic, --no-cache, --cacert=/s3.crt, --quiet, backup, /data]
            env: [%s]
            securityContext: {runAsUser: 0}
            resources: {requests: {cpu: 10m, memory: 128Mi}, limits: {memory: 768Mi}}
            volumeMounts: [{name: restic, mountPath: /restic}, {name: ca, mountPath: /s3.crt}, {name: data, mountPath: /data}]
          volumes:
          - {name: restic, hostPath: {path: %s}}
          - {name: ca, hostPath: {path: /root/s3.crt}}
          - {name: data, hostPath: {path: %s}}
    """.formatted(
                        node.name(),
                        IMAGE,
                        environment.entrySet().stream()
                                .map(each -> "{name: %s, value: '%s'}".formatted(each.getKey(), each.getValue()))
                                .collect(Collectors.joining(", ")),
                        cluster.share("restic"),
                        data);
    }
}
