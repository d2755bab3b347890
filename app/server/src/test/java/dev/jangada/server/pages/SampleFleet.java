package dev.jangada.server.pages;

import dev.jangada.backup.protection.CopyLag;
import dev.jangada.backup.protection.CopyRow;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.State;
import dev.jangada.files.AtomicFile;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.operations.fleet.document.RecorderDocument;
import dev.jangada.operations.fleet.document.ReportedVerdict;
import dev.jangada.operations.fleet.document.StatusDocument;
import dev.jangada.repository.Repository;
import dev.jangada.server.data.ServedFleet;
import dev.jangada.server.http.HttpServer;
import dev.jangada.server.http.ReverseProxy;
import dev.jangada.server.login.UserFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A fleet directory whose clusters do not respond. All name their backups "production", which is no name in the fleet. */
final class SampleFleet {

    /** The hash of {@link #PASSWORD}, with a low cost. */
    static final String HASH = "$2y$05$c4WoMPo3SXsafkva.HHa6uXQZWr7oboPiC2bT/r7q1BB8I2s0BRqC";

    static final String PASSWORD = "myPassword";

    private static final String TOOL = "jangada 0.1.0";

    private final Path home;
    private final SampleCluster scratch;
    private volatile Duration ahead = Duration.ZERO;

    SampleFleet(Path home) throws IOException {
        this.home = home;
        this.scratch = SampleCluster.lost(Files.createDirectories(home.resolve("scratch")));
    }

    Path directory(String cluster) throws IOException {
        return Files.createDirectories(home.resolve("fleet").resolve(cluster));
    }

    /** Adds a cluster with a real repository and five weeks of backups. */
    SampleCluster withBackups(String cluster) throws IOException {
        SampleCluster sample = SampleCluster.lost(directory(cluster)).withBackups();
        try (Repository repository = sample.repository()) {
            repository.status().save(StatusDocument.FILE, document(Duration.ofHours(3), false, false));
        }
        return sample;
    }

    /** Adds a cluster that has no backups, and has never reported. */
    void withoutStatus(String cluster) throws IOException {
        Files.createDirectories(directory(cluster).resolve("repository"));
        Files.copy(home.resolve("scratch/jangada.yaml"), directory(cluster).resolve("jangada.yaml"));
        Files.copy(home.resolve("scratch/passphrase"), directory(cluster).resolve("passphrase"));
    }

    /** Adds or updates clusters that have status documents, but no backups. */
    void reporting(Duration age, boolean hasFailedDrill, List<String> clusters) throws IOException {
        Instant now = Instant.now();
        try (Repository repository = scratch.repository()) {
            repository.status().save(StatusDocument.FILE, document(age, hasFailedDrill, true));
            repository
                    .status()
                    .save(
                            RecorderDocument.FILE,
                            new RecorderDocument("production", now, TOOL, now.minusSeconds(4)).json());
        }
        for (String cluster : clusters) {
            if (!Files.exists(directory(cluster).resolve("jangada.yaml"))) {
                withoutStatus(cluster);
            }
            Path status = Files.createDirectories(directory(cluster).resolve("repository/status"));
            for (String file : List.of(StatusDocument.FILE, RecorderDocument.FILE)) {
                Files.copy(
                        home.resolve("scratch/repository/status").resolve(file),
                        status.resolve(file),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private static String document(Duration age, boolean hasFailedDrill, boolean hasRecorder) {
        Instant run = Instant.now().minus(age);
        return new StatusDocument(
                        "production",
                        run,
                        TOOL,
                        Optional.of(new StatusDocument.Run(run, run, Optional.empty(), false)),
                        List.of(),
                        Optional.of(new StatusDocument.Backups(
                                Optional.of(run),
                                Optional.of(run),
                                Optional.of(run.minus(Duration.ofDays(2))),
                                Optional.of(run).filter(_ -> hasFailedDrill),
                                List.of())),
                        Optional.of("v1.34.1"),
                        Optional.empty(),
                        Optional.of(run.plus(Duration.ofDays(200))),
                        hasRecorder,
                        Optional.of(new ReportedVerdict(List.of(), protection(run, hasFailedDrill))),
                        Optional.empty(),
                        Optional.empty())
                .json();
    }

    private static Protection protection(Instant run, boolean hasFailedDrill) {
        Protection table = Protection.all(State.OFF);
        for (Layer layer : List.of(
                Layer.OBJECTS,
                Layer.ETCD,
                Layer.HOST_FILES,
                Layer.VOLUMES,
                Layer.SCHEDULE,
                Layer.VERIFICATION,
                Layer.DRILL,
                Layer.SECOND_COPY)) {
            table = table.with(
                    layer,
                    row -> new Protection.Row(
                            layer,
                            State.ON,
                            Optional.of(run),
                            row.count(),
                            row.omitted(),
                            row.needs(),
                            row.platform()));
        }
        var lag = new CopyLag(Optional.of(run), Optional.of(run), Optional.of(run));
        return new Protection(table.rows(), List.of(new CopyRow("offsite", State.ON, lag)))
                .with(Layer.VOLUMES, row -> row.with(new Protection.Count(2, 3)))
                .with(Layer.DRILL, row -> row.with(hasFailedDrill ? State.FAILING : State.ON));
    }

    /** Points all clusters at another port on loopback. */
    void useApiServerPort(int port) throws IOException {
        Path file = home.resolve("scratch/kubeconfig");
        Files.writeString(file, Files.readString(file).replace(":" + SampleCluster.closedPort(), ":" + port));
    }

    /** Moves the clock of the server forward. */
    void advance(Duration time) {
        ahead = ahead.plus(time);
    }

    /**
     * Starts a server that allows changes.
     *
     * @param users the users file, with {@code HASH} for the hash
     */
    PageServer serve(String users, Optional<ReverseProxy> proxy) throws IOException {
        Path file = home.resolve("users");
        AtomicFile.replace(file, users.replace("HASH", HASH).getBytes(StandardCharsets.UTF_8));
        var access = new PageAccess(HttpServer.LOOPBACK, 0, Optional.empty(), Optional.of(UserFile.of(file)), proxy);
        var served = new ServedFleet(
                Fleet.in(home.resolve("fleet")),
                this::cluster,
                "jangada status --fleet /etc/jangada/fleet",
                environment(),
                home.resolve("state"),
                "0.1.0",
                true,
                Duration.ofMinutes(1));
        return PageServer.start(access, served, _ -> {}, new AdvancedClock());
    }

    private Map<String, String> environment() {
        return Map.of("HOME", home.toString());
    }

    Cluster cluster(String name) {
        return cluster(Fleet.in(home.resolve("fleet")).member(name));
    }

    private Cluster cluster(FleetMember member) {
        var api = ClusterOverrides.ofKubeconfig(Optional.of(home.resolve("scratch/kubeconfig")));
        return new Cluster(
                member.setup(environment(), Notices.SILENT, UserPrompt.NONE),
                "0.1.0",
                api,
                scratch.served().cluster().hints());
    }

    private final class AdvancedClock extends Clock {

        @Override
        public Instant instant() {
            return Instant.now().plus(ahead);
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException();
        }
    }
}
