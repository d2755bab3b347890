package dev.jangada.bench;

import dev.jangada.lab.HostNetwork;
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
import java.util.stream.Stream;

/**
 * Volume backups on three kubeadm hosts into an S3 server: Jobs against SSH, with equally limited links.
 * This machine is the workstation. Needs root.
 */
final class VolumeScaleBench {
    /** Low enough that two cores can serve all hosts and the storage. */
    static final long LINK_BYTES_PER_SECOND = 5_000_000;

    private static final int FILE_MEGABYTES = 100;
    private static final String IMAGE = "localhost/jangada:bench";
    static final String JOBS = "transport: jobs, jobs: {credentialsFile: storage, image: '" + IMAGE + "'}";

    private final Path jangada;
    private final Path folder;
    private final HostCluster cluster;
    private final S3Gateway s3;

    private VolumeScaleBench(Path jangada, Path folder, HostCluster cluster, S3Gateway s3) {
        this.jangada = jangada;
        this.folder = folder;
        this.cluster = cluster;
        this.s3 = s3;
    }

    /** The size is in megabytes. */
    static void run(int perNode, Path root, Path application, Path scratch) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "volumes-scale-");
        try (VolumeLab lab = VolumeLab.start(2);
                S3Gateway s3 = S3Gateway.startIn(lab.cluster().network())) {
            // Without this, lab hosts do not enforce the memory limit of a Job.
            lab.cluster().all(host -> host.shell("systemctl daemon-reexec"));
            lab.importImage(image(root, application, folder));
            new VolumeScaleBench(application.resolve("bin/jangada"), folder, lab.cluster(), s3).againstSsh(perNode);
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

    /** With the inventory for either transport, so that both also back up etcd and the host files. */
    private BucketUser user(String bucket, String volumes) throws IOException {
        return new BucketUser(
                jangada,
                folder.resolve(bucket),
                s3,
                "kubeconfig: '%s', inventory: '%s'".formatted(cluster.kubeconfig(), cluster.inventory()),
                volumes);
    }

    /** Creates a volume whose files neither compress nor deduplicate. */
    private void fill(SystemdHost node, String name, int megabytes) {
        String path = VolumeLab.LOCAL_PATH + "/" + name;
        var _ = node.shell("mkdir %1$s; head -c %2$dMB /dev/urandom | split -b %3$dMB - %1$s/file-"
                .formatted(path, megabytes, FILE_MEGABYTES));
        Volumes.createOnNode(cluster.api(), name, node.name(), path);
    }
}
