package dev.jangada.bench;

import dev.jangada.concurrent.Workers;
import dev.jangada.files.UserFolders;
import dev.jangada.lab.S3Gateway;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.operations.fleet.document.RecorderDocument;
import dev.jangada.operations.fleet.document.StatusDocument;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.SharedBackends;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.crypto.SigningKey;
import dev.jangada.repository.documents.StatusFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * {@code jangada status --fleet} as a whole process, on clusters that exist only as settings and status documents. Of every 100, one is
 * missing, one damaged and one dated in the future, and ten have a recorder. The limit is reading the same documents in this warm process.
 */
final class FleetBench {
    private static final int ROUNDS = 5;
    private static final int PARALLEL = 32;
    private static final int MISSING = 1;
    private static final int DAMAGED = 2;
    private static final int FUTURE = 3;
    private static final int SLOW = 4;
    private static final SigningKey KEY = new SigningKey(new byte[32]);

    private final int clusters;
    private final Path jangada;
    private final Path folder;
    private final S3Gateway s3;
    private final Map<String, String> environment;

    private FleetBench(int clusters, Path jangada, Path folder, S3Gateway s3) {
        this.clusters = clusters;
        this.jangada = jangada;
        this.folder = folder;
        this.s3 = s3;
        this.environment = Map.of(
                "XDG_STATE_HOME", folder.resolve("state").toAbsolutePath().toString(),
                "AWS_ACCESS_KEY_ID", s3.accessKey(),
                "AWS_SECRET_ACCESS_KEY", s3.secretKey());
    }

    static void run(List<Integer> sizes, Path jangada) throws IOException {
        System.out.println("| clusters | storage | reading the documents | `status --fleet` | ratio | memory |");
        System.out.println("|---|---|---|---|---|---|");
        for (int clusters : sizes) {
            Path folder = dev.jangada.lab.Run.newFolder("fleet-");
            try (S3Gateway s3 = S3Gateway.start();
                    var silent = new ServerSocket(0, clusters, InetAddress.getLoopbackAddress())) {
                System.setProperty("aws.accessKeyId", s3.accessKey());
                System.setProperty("aws.secretAccessKey", s3.secretKey());
                s3.createBucket("backups");
                new FleetBench(clusters, jangada, folder, s3).measureAll(silent.getLocalPort());
            } finally {
                dev.jangada.lab.Run.close(folder);
            }
        }
    }

    private void measureAll(int silentPort) throws IOException {
        IntFunction<String> directory = i -> folder.resolve("repositories/" + i).toString();
        IntFunction<String> bucket = i -> "s3:" + s3.endpoint() + "/backups/" + i;
        try (var backends = new SharedBackends()) {
            forAll(backends, directory, FleetBench::report);
            forAll(backends, bucket, FleetBench::report);
            measure("directories", fleet("local", directory), limit(backends, directory), false);
            double inS3 = limit(backends, bucket);
            measure("S3", fleet("s3", bucket), inS3, false);
            Path withSlow = fleet(
                    "slow",
                    i -> i % 100 == SLOW ? "s3:http://127.0.0.1:" + silentPort + "/backups/" + i : bucket.apply(i));
            measure("S3, 1 % never respond, `--timeout 1s`", withSlow, inS3, true);
        }
    }

    private void forAll(SharedBackends backends, IntFunction<String> url, BiConsumer<Integer, Backend> work) {
        Workers.forEach(
                IntStream.range(0, clusters).boxed().toList(),
                PARALLEL,
                i -> work.accept(i, backends.connect(RepositoryLocation.parse(url.apply(i)))));
    }

    private static void report(int cluster, Backend backend) {
        int kind = cluster % 100;
        Instant time = Instant.now().plus(Duration.ofDays(kind == FUTURE ? 2 : 0));
        Optional<Instant> known = Optional.of(time);
        String json = new StatusDocument(
                        "c" + cluster,
                        time,
                        "jangada bench",
                        Optional.of(new StatusDocument.Run(time, time, Optional.empty(), false)),
                        List.of(),
                        Optional.of(new StatusDocument.Backups(known, known, known, Optional.empty(), List.of())),
                        Optional.of("v1.34.3"),
                        Optional.empty(),
                        Optional.of(time.plus(Duration.ofDays(300))),
                        hasRecorder(cluster),
                        /* verdict= */ Optional.empty(),
                        /* incident= */ Optional.empty(),
                        Optional.empty())
                .json();
        if (kind != MISSING) {
            StatusFile.save(backend, StatusDocument.FILE, kind == DAMAGED ? json.substring(0, 80) : json, KEY);
        }
        if (hasRecorder(cluster)) {
            StatusFile.save(
                    backend,
                    RecorderDocument.FILE,
                    new RecorderDocument("c" + cluster, time, "jangada bench", time).json(),
                    KEY);
        }
    }

    private static boolean hasRecorder(int cluster) {
        return cluster % 10 == 0;
    }

    private double limit(SharedBackends backends, IntFunction<String> url) {
        return Median.of(3, () -> {
            long began = System.nanoTime();
            forAll(backends, url, (i, backend) -> {
                var _ = StatusFile.load(backend::load, StatusDocument.FILE);
                if (hasRecorder(i)) {
                    var _ = StatusFile.load(backend::load, RecorderDocument.FILE);
                }
            });
            return (System.nanoTime() - began) / 1e9;
        });
    }

    /** Writes the settings, and the keys that opening each repository once would have stored. */
    private Path fleet(String name, IntFunction<String> url) throws IOException {
        Fleet fleet = Fleet.in(Files.createDirectories(folder.resolve(name)));
        for (int i = 0; i < clusters; i++) {
            FleetMember member = fleet.planned("c" + i);
            Files.createDirectory(fleet.directory().resolve(member.name()));
            Files.writeString(member.settingsFile(), """
                    cluster:
                      kubeconfig: kubeconfig
                    repository:
                      url: %s
                      passwordFile: passphrase
                    retention:
                      keepDaily: 14
                    """.formatted(url.apply(i)));
            Path state = Files.createDirectories(member.stateFolder(new UserFolders(environment)));
            Files.write(state.resolve("status.key"), KEY.bytes());
        }
        return fleet.directory();
    }

    private void measure(String storage, Path fleet, double limit, boolean hasSlow) {
        List<String> command = List.of(
                jangada.toString(),
                "status",
                "--fleet",
                fleet.toString(),
                "--lang",
                "en",
                "--timeout",
                hasSlow ? "1s" : "8s");
        List<Run> runs = IntStream.range(0, ROUNDS)
                .mapToObj(_ -> Run.of(command, environment, 1))
                .toList();
        long healthy = IntStream.range(0, clusters)
                .filter(i -> i % 100 < MISSING || i % 100 > (hasSlow ? SLOW : FUTURE))
                .count();
        for (Run run : runs) {
            if (run.output()
                            .lines()
                            .filter(line -> line.matches("c\\d+ +healthy .*"))
                            .count()
                    != healthy) {
                throw new IllegalStateException(storage + ": expected " + healthy + " healthy: "
                        + run.output().lines().findFirst());
            }
        }
        double seconds = Median.of(runs.stream().map(Run::seconds).toList());
        long memory = runs.stream().mapToLong(Run::peakRss).max().orElseThrow();
        System.out.println(
                "| " + clusters + " | " + storage + " | " + Median.seconds(limit) + " | " + Median.seconds(seconds)
                        + " | " + Median.ratio(seconds, limit) + " | " + Median.megabytes((double) memory) + " |");
    }
}
