package dev.jangada.bench;

import dev.jangada.filetree.Transfer;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.Shop;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The downtime of a move between two kubeadm clusters, with 1 % of the files changed and PostgreSQL under writes. The peer is the same
 * application stopped, backed up, restored and started. Needs root.
 */
record MoveBench(Path jangada, Path folder, VolumeLab source, VolumeLab target) {

    /** A backup reads files again until they have reached this age. Those of a real application have. */
    private static final Duration FILE_AGE = Transfer.DEFAULT.settleTime();

    private static final int MEGABYTES_PER_SCALE = 15;
    private static final int UPDATES_PER_SECOND = 20;

    private interface Measurement {
        void take(MoveBench bench) throws IOException;
    }

    static void run(List<Integer> megabytes, Path jangada, Path scratch) throws IOException {
        withClusters(jangada, scratch, bench -> bench.measureAll(megabytes));
    }

    /** The downtime of a database under scattered updates. Limit: hashing its files. */
    static void runWithDatabase(int megabytes, Path jangada, Path scratch) throws IOException {
        withClusters(jangada, scratch, bench -> bench.measureDatabase(megabytes));
    }

    private static void withClusters(Path jangada, Path scratch, Measurement measurement) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "move-");
        try (VolumeLab source = VolumeLab.start(0);
                VolumeLab target = VolumeLab.start(0)) {
            var bench = new MoveBench(jangada, folder, source, target);
            bench.setUp();
            measurement.take(bench);
        } finally {
            Fillings.delete(folder);
        }
    }

    private void setUp() throws IOException {
        Path keys = Files.createDirectory(folder.resolve(".ssh"));
        Files.copy(source.cluster().privateKey(), keys.resolve("id_ed25519"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(target.cluster().privateKey(), keys.resolve("id_ecdsa"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(
                keys.resolve("known_hosts"),
                (Files.readString(source.cluster().knownHosts())
                                + Files.readString(target.cluster().knownHosts()))
                        .replaceAll("(?m)^\\w+,", ""));
        Path passphrase = Files.writeString(
                Files.createTempFile(folder, "passphrase", ""),
                UUID.randomUUID().toString());
        Map.of("old", source, "new", target).forEach((name, lab) -> {
            lab.installPostgres();
            lab.cluster().hosts().forEach(BenchVolume::installPython);
            jangada("setup --cluster %s --no-schedule --kubeconfig %s -r %s --password-file %s"
                    .formatted(name, lab.cluster().kubeconfig(), folder.resolve(name), passphrase));
        });
    }

    private void measureDatabase(int megabytes) throws IOException {
        var database = new Postgres(source, "shop");
        database.create("local-path");
        source.awaitReady(database.namespace(), Postgres.POD);
        source.exec(
                database.namespace(),
                Postgres.POD,
                "pgbench --initialize --quiet --scale=" + megabytes / MEGABYTES_PER_SCALE);
        database.query("CHECKPOINT");
        jangada("move --cluster old --to new -n shop");
        long start = System.nanoTime();
        // The server deletes some files meanwhile.
        var _ = source.cluster()
                .host("node1")
                .shell("find " + VolumeLab.LOCAL_PATH + " -type f -exec sha256sum {} + || true");
        double hashing = (System.nanoTime() - start) / 1e9;
        source.exec(
                database.namespace(),
                Postgres.POD,
                "setsid pgbench --no-vacuum --builtin=simple-update --rate=" + UPDATES_PER_SECOND
                        + " --time=3600 </dev/null >/dev/null 2>&1 &");
        double downtime = Json.mapper()
                .readTree(jangada("move --cluster old --switch -o json -n shop"))
                .path("downtimeSeconds")
                .asDouble();
        String updates = new Postgres(target, "shop")
                .query(
                        "SELECT count(*) FROM pgbench_history HAVING sum(delta) = (SELECT sum(abalance) FROM pgbench_accounts)");
        System.out.printf(
                "| database | updates | hashing | downtime | more than hashing |%n|---|---|---|---|---|%n| %d MB | %d | %s | %s | %s |%n",
                megabytes,
                Long.parseLong(updates),
                Median.seconds(hashing),
                Median.seconds(downtime),
                Median.seconds(downtime - hashing));
    }

    private void measureAll(List<Integer> sizes) throws IOException {
        for (int megabytes : sizes) {
            shop(megabytes).install("config=first");
            shop(megabytes).upload(megabytes);
            changeAtStop(shop(megabytes), megabytes / 100);
        }
        Instant written = Instant.now();
        Wait.until(
                FILE_AGE.multipliedBy(2),
                () -> Instant.now().isAfter(written.plus(FILE_AGE)),
                () -> new LabException("the clock stands still"));
        System.out.println("| files | changed | stop, copy, start | move | ratio |\n" + "|---".repeat(5) + "|");
        for (int megabytes : sizes) {
            double peer = copyStopped(shop(megabytes));
            double move = move(shop(megabytes));
            System.out.printf(
                    Locale.ROOT,
                    "| %,d MB | %,d MB | %s | %s | %s |%n",
                    megabytes,
                    megabytes / 100,
                    Median.seconds(peer),
                    Median.seconds(move),
                    Median.ratio(move, peer));
        }
    }

    private Shop shop(int megabytes) {
        return new Shop(source, "shop-" + megabytes, folder);
    }

    /** The repository does not have the files yet. Afterwards the application is in the source again. */
    private double copyStopped(Shop shop) throws IOException {
        String namespace = " -n " + shop.namespace();
        long start = System.nanoTime();
        scale(shop, 0);
        source.kubectl("wait", "--for=delete", "pods", "--all", "--namespace=" + shop.namespace(), "--timeout=2m");
        String backup = jangada("backup create --cluster old --volumes --no-etcd -o json" + namespace);
        jangada("restore --from backup:%s --fleet %s --cluster new -r %s --volumes provision%s"
                .formatted(
                        Json.mapper().readTree(backup).path("id").asText(),
                        folder.resolve(".config/jangada/clusters"),
                        folder.resolve("old"),
                        namespace));
        scale(shop.in(target), 1);
        double seconds = (System.nanoTime() - start) / 1e9;
        target.deleteNamespace(shop.namespace());
        scale(shop, 1);
        return seconds;
    }

    private static void scale(Shop shop, int replicas) {
        String namespace = "--namespace=" + shop.namespace();
        shop.lab().kubectl("scale", "statefulset/db", "deployment/web", namespace, "--replicas=" + replicas);
        Stream.of("statefulset/db", "deployment/web")
                .filter(_ -> replicas > 0)
                .forEach(workload -> shop.lab().kubectl("rollout", "status", workload, namespace, "--timeout=5m"));
    }

    /** The Pod changes its files as it stops, so that none of the changes can be copied before the downtime. */
    private void changeAtStop(Shop shop, int megabytes) {
        source.kubectl("patch", "deployment/web", "--namespace=" + shop.namespace(), "--patch", """
                spec: {template: {spec: {terminationGracePeriodSeconds: 10, containers: [{name: main, lifecycle: {preStop: {exec: {command:
                  [sh, -c, "%s"]}}}}]}}}""".formatted(
                        Shop.uploading(megabytes)));
    }

    private double move(Shop shop) throws IOException {
        shop.database().startLoad();
        String result = jangada("move --cluster old --to new --switch -o json -n " + shop.namespace());
        String checksum = "cat " + VolumeLab.LOCAL_PATH + "/*_" + shop.namespace() + "_uploads*/* | cksum";
        if (!source.cluster()
                .host("node1")
                .shell(checksum)
                .equals(target.cluster().host("node1").shell(checksum))) {
            throw new IllegalStateException("the files differ after the move");
        }
        var _ = shop.in(target).database().orders();
        return Json.mapper().readTree(result).path("downtimeSeconds").asDouble();
    }

    private String jangada(String arguments) {
        return Run.of(
                        Stream.concat(Stream.of(jangada.toString(), "--yes"), Stream.of(arguments.split(" ")))
                                .toList(),
                        Map.of("HOME", folder.toString(), "JANGADA_JAVA_OPTS", "-Duser.home=" + folder))
                .output();
    }
}
