package dev.jangada.bench;

import dev.jangada.lab.LabException;
import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Three kubeadm nodes lose the directories of 20 volumes. Measures from {@code volumes restore --lost} until all Pods run again, over SSH
 * and through Jobs, against the time that the data needs on the busiest link. This machine is the workstation. Needs root.
 */
record OutageBench(VolumeLab lab, BucketUser user, long volumeBytes) {

    private static final int LOST_VOLUMES = 20;
    private static final String PODS = "/api/v1/namespaces/apps/pods?labelSelector=app";

    private static final String WORKLOAD = """
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: NAME}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}
            ---
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: NAME}, spec: {selector: {matchLabels: {app: NAME}}, template: {metadata: {labels: {app: NAME}},
              spec: {nodeSelector: {kubernetes.io/hostname: NODE}, containers: [{name: main, image: IMAGE, volumeMounts: [{name: data, mountPath: /data}]}],
                volumes: [{name: data, persistentVolumeClaim: {claimName: NAME}}]}}}}
            ---
            """.replace("IMAGE", VolumeLab.SHELL_IMAGE);

    static void run(int megabytes, Path root, Path application, Path scratch) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "outage-");
        try (VolumeLab lab = VolumeLab.start(2);
                S3Gateway s3 = S3Gateway.startIn(lab.cluster().network())) {
            lab.importImage(VolumeScaleBench.image(root, application, folder));
            var user = new BucketUser(
                    application.resolve("bin/jangada"),
                    folder.resolve("outage"),
                    s3,
                    "kubeconfig: '%s', inventory: '%s'"
                            .formatted(lab.cluster().kubeconfig(), lab.cluster().inventory()),
                    VolumeScaleBench.JOBS);
            new OutageBench(lab, user, megabytes * 1_000_000L).measure();
        } finally {
            Fillings.delete(folder);
        }
    }

    private void measure() throws IOException {
        List<SystemdHost> nodes = lab.cluster().hosts();
        lab.apply(
                "apps",
                IntStream.range(0, LOST_VOLUMES)
                        .mapToObj(i -> WORKLOAD.replace("NAME", "app-" + i)
                                .replace("NODE", nodes.get(i % nodes.size()).name()))
                        .collect(Collectors.joining()));
        var _ = awaitPods();
        var _ = inVolumes(
                "for volume in *; do head -c %d /dev/urandom | split -b 10MB - $volume/; done".formatted(volumeBytes));
        var _ = user.backUp(LOST_VOLUMES, LOST_VOLUMES * volumeBytes);

        lab.cluster().network().limit(nodes, VolumeScaleBench.LINK_BYTES_PER_SECOND);
        System.out.printf(
                "| %d × %s, links of %s/s | limit | first Pod runs | all run | share of the limit |%n%s|%n",
                LOST_VOLUMES,
                Median.megabytes((double) volumeBytes),
                Median.megabytes((double) VolumeScaleBench.LINK_BYTES_PER_SECOND),
                "|---".repeat(5));
        row("Jobs", Math.ceilDiv(LOST_VOLUMES, nodes.size()));
        user.setVolumes("transport: ssh");
        row("SSH", LOST_VOLUMES);
    }

    private void row(String transport, int volumesOnBusiestLink) {
        String checksums = "sha256sum */*";
        List<String> before = inVolumes(checksums);
        var _ = inVolumes("rm -r ./*; sync");

        Instant start = Instant.now();
        var _ = user.run("volumes", "restore", "--lost", "--storage-class=local-path", "--from=backup:latest", "--yes");
        Instant first = awaitPods();
        double seconds = Duration.between(start, Instant.now()).toMillis() / 1e3;

        if (!inVolumes(checksums).equals(before)) {
            throw new IllegalStateException("the files differ after the restore with " + transport);
        }
        double limit = (double) volumesOnBusiestLink * volumeBytes / VolumeScaleBench.LINK_BYTES_PER_SECOND;
        System.out.printf(
                "| %s | %s | %d s | %s | %d %% |%n",
                transport,
                Median.seconds(limit),
                Duration.between(start, first).toSeconds(),
                Median.seconds(seconds),
                Math.round(100 * limit / seconds));
    }

    private List<String> inVolumes(String script) {
        return lab.cluster().hosts().stream()
                .map(node -> node.shell("cd " + VolumeLab.LOCAL_PATH + " && " + script))
                .toList();
    }

    /** Returns when the first of them has started. */
    private Instant awaitPods() {
        Wait.until(
                Duration.ofMinutes(5), () -> starts().size() == LOST_VOLUMES, () -> new LabException(lab.diagnosis()));
        return Collections.min(starts());
    }

    private List<Instant> starts() {
        return lab.cluster().api().get(PODS).findValues("running").stream()
                .map(running -> Instant.parse(running.path("startedAt").asText()))
                .toList();
    }
}
