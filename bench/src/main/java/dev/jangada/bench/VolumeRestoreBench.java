package dev.jangada.bench;

import dev.jangada.lab.Parts;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code volumes restore --no-undo} over SSH into one kubeadm node, from the command to its end. Needs root. */
record VolumeRestoreBench(Path jangada, Path folder, VolumeLab lab) {

    private static final int RUNS_PER_MEDIAN = 3;
    private static final String PASSPHRASE = "benchmark";

    private static final String WORKLOAD = """
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}
            ---
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: app}, spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}},
              spec: {containers: [{name: main, image: IMAGE, volumeMounts: [{name: data, mountPath: /data}]}],
                volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}}}
            """.replace("IMAGE", VolumeLab.SHELL_IMAGE);

    static void run(Path jangada, Path scratch) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "volume-restore-");
        try (VolumeLab lab = VolumeLab.start(0)) {
            new VolumeRestoreBench(jangada, folder, lab).measure();
        } finally {
            Fillings.delete(folder);
        }
    }

    private void measure() throws IOException {
        Files.writeString(
                folder.resolve("jangada.yaml"),
                "cluster: {name: bench, kubeconfig: '%s', inventory: '%s'}\nrepository: {url: backups}\n"
                        .formatted(lab.cluster().kubeconfig(), lab.cluster().inventory()));
        jangada("repository init");
        install("byte", "echo >file");
        install("large", "for i in 1 2 3 4; do head -c 500M /dev/urandom >$i; done");
        install(
                "small",
                "for i in $(seq 100); do mkdir $i; head -c 4000000 /dev/urandom | split -b 4000 -a 3 - $i/; done");
        jangada("backup create --volumes");

        System.out.println("| volume | peer | its time | Jangada | ratio |\n" + "|---".repeat(5) + "|");
        double oneByte = Median.of(RUNS_PER_MEDIAN, () -> restoreEmptied("byte"));
        BaselineBench.findLauncher()
                .map(launcher -> new VolumeRestoreBench(launcher, folder, lab))
                .ifPresentOrElse(
                        other -> row(
                                "one byte",
                                "the baseline",
                                Median.of(RUNS_PER_MEDIAN, () -> other.restoreEmptied("byte")),
                                oneByte),
                        () -> System.out.printf("| one byte | | | %s | |%n", Median.seconds(oneByte)));
        for (String name : List.of("large", "small")) {
            row(
                    name + ", emptied",
                    "restic restore",
                    Median.of(RUNS_PER_MEDIAN, () -> restic(name)),
                    Median.of(RUNS_PER_MEDIAN, () -> restoreEmptied(name)));
            double hashing = Median.of(
                    RUNS_PER_MEDIAN,
                    () -> seconds(() -> inVolume(name, "find . -type f -print0 | xargs -0 sha256sum >/dev/null")));
            row(
                    name + ", already right",
                    "sha256sum, and one byte",
                    hashing + oneByte,
                    Median.of(RUNS_PER_MEDIAN, () -> restore(name)));
        }
    }

    private static void row(String volume, String peer, double peerSeconds, double seconds) {
        System.out.printf(
                "| %s | %s | %s | %s | %s |%n",
                volume, peer, Median.seconds(peerSeconds), Median.seconds(seconds), Median.ratio(seconds, peerSeconds));
    }

    private void install(String namespace, String script) {
        lab.apply(namespace, WORKLOAD);
        awaitPod(namespace);
        inVolume(namespace, script + "; sync");
    }

    private void awaitPod(String namespace) {
        lab.kubectl("rollout", "status", "deployment/app", "--namespace=" + namespace, "--timeout=5m");
    }

    private void inVolume(String namespace, String script) {
        var _ = lab.cluster()
                .host("node1")
                .shell("cd " + VolumeLab.LOCAL_PATH + "/*_" + namespace + "_data && " + script);
    }

    private double restoreEmptied(String namespace) {
        inVolume(namespace, "find . -mindepth 1 -delete; sync");
        return restore(namespace);
    }

    private double restore(String namespace) {
        awaitPod(namespace);
        return seconds(() -> jangada("volumes restore data --from backup:latest --no-undo --yes -n " + namespace));
    }

    private double restic(String namespace) {
        var _ = Run.of(
                List.of(
                        "sh",
                        "-c",
                        "rm -rf \"$0\"; sync",
                        folder.resolve("peer").toString()),
                Map.of());
        return Run.of(
                        List.of(
                                "sh",
                                "-ec",
                                "\"$0\" -r \"$1/backups/volumes\" restore latest --path \"/volumes/$2/data\" --target \"$1/peer\"; sync",
                                Parts.path("restic").toString(),
                                folder.toString(),
                                namespace),
                        Map.of("RESTIC_PASSWORD", PASSPHRASE, "HOME", folder.toString()))
                .seconds();
    }

    private static double seconds(Runnable work) {
        long start = System.nanoTime();
        work.run();
        return (System.nanoTime() - start) / 1e9;
    }

    private void jangada(String arguments) {
        var _ = Run.of(
                Stream.concat(
                                Stream.of(jangada.toString(), "--config=" + folder.resolve("jangada.yaml")),
                                Stream.of(arguments.split(" ")))
                        .toList(),
                Map.of(
                        "HOME",
                        folder.toString(),
                        "JANGADA_JAVA_OPTS",
                        "-Duser.home=" + folder,
                        "JANGADA_PASSWORD",
                        PASSPHRASE));
    }
}
