package dev.jangada.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.Parts;
import dev.jangada.lab.storage.MultiPlatformRegistry;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Backups of three kubeadm nodes that all have the same images. The peer exports them from one node into restic. Needs root. */
record ImagesBench(Path jangada, Path folder, VolumeLab lab) {

    private static final int IMAGE_BYTES = 20_000_000;
    private static final int MEASURED_BACKUPS = 3;

    static void run(int images, Path jangada, Path scratch) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "images-");
        try (VolumeLab lab = VolumeLab.start(2)) {
            new ImagesBench(jangada, folder, lab).measure(images);
        } finally {
            Fillings.delete(folder);
        }
    }

    private void measure(int count) throws IOException {
        List<String> names = install(count);
        Files.writeString(
                Files.createFile(
                        folder.resolve("passphrase"),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))),
                "benchmark");
        jangada(false, "repository", "init");
        double[] without = IntStream.rangeClosed(0, MEASURED_BACKUPS)
                .mapToDouble(_ -> seconds(backup(false)))
                .skip(1)
                .sorted()
                .toArray();
        long start = System.nanoTime();
        JsonNode first = backup(true);
        double whole = (System.nanoTime() - start) / 1e9;
        if (first.at("/volumes/images/stored").asInt() != count) {
            throw new IllegalStateException("images are missing: " + first);
        }
        List<JsonNode> nights =
                Stream.generate(() -> backup(true)).limit(MEASURED_BACKUPS).toList();
        double[] with =
                nights.stream().mapToDouble(ImagesBench::seconds).sorted().toArray();
        double peer = export(names);
        System.out.printf(
                Locale.ROOT,
                "| images | size | peer | first backup | ratio | added to a night | new data |%n%s|%n| %d | %,d MB | %s | %s | %s | %s | %.1f kB |%n",
                "|---".repeat(7),
                count,
                first.at("/volumes/images/bytes").asLong() / 1_000_000,
                Median.seconds(peer),
                Median.seconds(whole),
                Median.ratio(whole, peer),
                Median.seconds(with[MEASURED_BACKUPS / 2] - without[MEASURED_BACKUPS / 2]),
                nights.getLast().at("/volumes/images/storedBytes").asLong() / 1000.0);
    }

    /** The workloads have no Pods, which would compete for the processors. */
    private List<String> install(int count) throws IOException {
        var registry = new MultiPlatformRegistry(lab, "hub.test", 5000, folder.resolve("layers")).start(false);
        var names = new ArrayList<String>();
        var workloads = new StringJoiner("\n---\n");
        for (int i = 0; i < count; i++) {
            names.add(registry.push("app" + i, IMAGE_BYTES).byTag());
            workloads.add(
                    "{apiVersion: v1, kind: ReplicationController, metadata: {name: app%d}, spec: {replicas: 0, template: {metadata: {labels: {app: a%<d}}, spec: {containers: [{name: main, image: '%s'}]}}}}"
                            .formatted(i, names.getLast()));
        }
        lab.apply("shop", workloads.toString());
        names.forEach(name -> lab.cluster().onEachNode(host -> host.shell("crictl pull " + name)));
        // The nodes had the shared layer uncompressed, so they did not pull it, and the peer could not export it.
        var _ = lab.cluster()
                .host("node1")
                .shell("ctr --namespace k8s.io content fetch --hosts-dir /etc/containerd/certs.d " + names.getFirst());
        return names;
    }

    private double export(List<String> names) {
        Map<String, String> environment = Map.of(
                "RESTIC_PASSWORD",
                "benchmark",
                "RESTIC_REPOSITORY",
                folder.resolve("restic").toString(),
                "HOME",
                folder.toString());
        String restic = Parts.path("restic").toString();
        var _ = Run.of(List.of(restic, "init"), environment);
        long start = System.nanoTime();
        var _ = Run.of(
                List.of(
                        "bash",
                        "-c",
                        "set -o pipefail; ssh -F \"$0\" node1 ctr --namespace k8s.io images export - $2 | \"$1\" backup --stdin",
                        lab.cluster().sshConfiguration().toString(),
                        restic,
                        String.join(" ", names)),
                environment);
        return (System.nanoTime() - start) / 1e9;
    }

    private static double seconds(JsonNode backup) {
        return backup.at("/volumes/seconds").asDouble();
    }

    private JsonNode backup(boolean withImages) {
        try {
            return Json.mapper().readTree(jangada(withImages, "backup", "create", "--output=json"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String jangada(boolean withImages, String... arguments) throws IOException {
        Path settings = Files.writeString(folder.resolve("jangada.yaml"), """
                cluster: {name: bench, kubeconfig: '%s', inventory: '%s'}
                repository: {url: backups, passwordFile: passphrase}
                volumes: {images: %b, includeImages: ['hub.test/*']}
                """.formatted(
                        lab.cluster().kubeconfig(), lab.cluster().inventory(), withImages));
        return Run.of(
                        Stream.concat(Stream.of(jangada.toString(), "--config=" + settings), Stream.of(arguments))
                                .toList(),
                        Map.of("HOME", folder.toString(), "JANGADA_JAVA_OPTS", "-Duser.home=" + folder))
                .output();
    }
}
