package dev.jangada.server.pages;

import dev.jangada.backup.Backups;
import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.create.EtcdSnapshotRequest;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.access.UserSettings;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.source.CommandHints;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.server.BackupRequests;
import dev.jangada.server.data.ServedCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/**
 * The user of a cluster whose repository has what five weeks of nightly runs leave: nights that retention has removed, two that failed, one
 * partial backup, one that was not verified, one that was restored.
 */
final class SampleCluster {

    /** What must be shown as text wherever it comes from. */
    static final String MARKUP = "<img src=x onerror=alert(1)>";

    private static final String PASSPHRASE = "caju";
    private static final String TOOL = "jangada test";
    private static final ZoneId ZONE = ZoneId.systemDefault();
    private static final LocalTime NIGHT = LocalTime.of(2, 30);

    /** How many days ago a run failed. */
    private static final List<Integer> FAILED = List.of(8, 9);

    /** How many days ago the backup had a gap, was not verified, was restored. */
    private static final int PARTIAL = 6;

    private static final int NOT_VERIFIED = 3;
    private static final int RESTORED = 5;

    /** What retention has left of the weeks before. */
    private static final List<Integer> KEPT = List.of(26, 19, 11, 10, 7, 6, 5, 4, 3, 2, 1);

    /** Nothing answers there. */
    private static final String LOST = """
        {clusters: [{name: lost, cluster: {server: "https://127.0.0.1:PORT"}}], current-context: lost,
         contexts: [{name: lost, context: {cluster: lost, user: ana}}], users: [{name: ana, user: {token: x}}]}
        """;

    private static final Socket NOT_LISTENING = new Socket();

    private final Path folder;
    private final Path kubeconfig;

    /** The warnings that the user got. */
    final List<Problem> warnings = new CopyOnWriteArrayList<>();

    private SampleCluster(Path folder, Path kubeconfig) {
        this.folder = folder;
        this.kubeconfig = kubeconfig;
    }

    /** A cluster that does not answer, with an empty repository. */
    static SampleCluster lost(Path folder) throws IOException {
        return of(
                folder,
                Files.writeString(folder.resolve("kubeconfig"), LOST.replace("PORT", Integer.toString(closedPort()))));
    }

    /** A port on loopback that refuses connections, and that no other program can take. */
    static synchronized int closedPort() throws IOException {
        if (!NOT_LISTENING.isBound()) {
            NOT_LISTENING.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        }
        return NOT_LISTENING.getLocalPort();
    }

    /** A running cluster with an empty repository. */
    static SampleCluster of(Path folder, Path kubeconfig) throws IOException {
        Files.writeString(folder.resolve("passphrase"), PASSPHRASE);
        Files.writeString(folder.resolve("jangada.yaml"), """
            cluster: {name: production}
            repository: {url: ./repository, passwordFile: ./passphrase, cache: none}
            retention: {keepDaily: 9, keepWeekly: 8}
            """);
        Repository.init(
                        new RepositoryLocation.Directory(folder.resolve("repository")).connect(),
                        PASSPHRASE.toCharArray(),
                        RepositoryOptions.defaults())
                .repository()
                .close();
        return new SampleCluster(folder, kubeconfig);
    }

    /** What was in the cluster when the backups were made. */
    private static FakeSource objects() {
        var source = new FakeSource("live:production");
        for (String each : List.of("settings", "features")) {
            source.add("""
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s","namespace":"shop","managedFields":[
                  {"manager":"kubectl-edit","operation":"Update","time":"2026-11-03T12:14:51Z"}]},
                 "data":{"checkout":"%s","motd":"first line\\nkey: not one"}}\
                """.formatted(each, each.equals("features") ? "on" : "off"));
        }
        source.add("""
            {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web","namespace":"shop"},
             "spec":{"replicas":3,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},
              "spec":{"containers":[{"name":"web","image":"registry.example.com/shop/web:4.81"}]}}}}\
            """);
        return source.add("""
            {"apiVersion":"v1","kind":"Secret","metadata":{"name":"db","namespace":"shop"},"data":{"password":"Y2FqdQ=="}}\
            """);
    }

    /** Leaves what the runs of the last weeks have stored. */
    SampleCluster withBackups() {
        try (Repository repository = repository()) {
            var backups = new Backups(repository);
            var evidence = new EvidenceStore(repository);
            for (int daysAgo : KEPT) {
                if (FAILED.contains(daysAgo)) {
                    continue;
                }
                Backup backup = backUp(backups, daysAgo);
                if (daysAgo != NOT_VERIFIED) {
                    evidence.add(done(Evidence.Kind.VERIFY, backup, Duration.ofMinutes(1)));
                }
                if (daysAgo == RESTORED) {
                    evidence.add(done(Evidence.Kind.RESTORE, backup, Duration.ofHours(9)));
                }
            }
        }
        return this;
    }

    private static Backup backUp(Backups backups, int daysAgo) {
        Instant time = LocalDate.now(ZONE)
                .minusDays(daysAgo)
                .atTime(NIGHT)
                .atZone(ZONE)
                .toInstant();
        FakeSource source = objects();
        if (daysAgo == PARTIAL) {
            source.fail(
                    new GroupKind("", "ConfigMap"),
                    new Problem(
                            ExitCode.FAILED,
                            FileFailure.reason(new IOException(MARKUP)).message(),
                            MARKUP));
        }
        BackupRequest request = BackupRequests.withClock(
                BackupRequests.of(
                        "production",
                        Optional.empty(),
                        Optional.of(source),
                        TOOL,
                        Path.of(System.getProperty("java.io.tmpdir"))),
                Clock.fixed(time, ZoneOffset.UTC));
        return backups.create(daysAgo == 1 ? BackupRequests.withTags(request, List.of(MARKUP)) : request)
                .backup();
    }

    /** Leaves a backup of another cluster in the same repository, and returns the beginning of its ID. */
    String backUpOther(String name) {
        try (Repository repository = repository()) {
            return new Backups(repository)
                    .create(BackupRequests.of(
                            name,
                            Optional.empty(),
                            Optional.of(objects()),
                            TOOL,
                            Path.of(System.getProperty("java.io.tmpdir"))))
                    .backup()
                    .id()
                    .brief();
        }
    }

    /** Leaves a verified backup of some objects. */
    Backup backUp(FakeSource objects, Duration age, UnaryOperator<BackupRequest> change) {
        BackupRequest request = BackupRequests.withClock(
                BackupRequests.of(
                        "production",
                        Optional.empty(),
                        Optional.of(objects),
                        TOOL,
                        Path.of(System.getProperty("java.io.tmpdir"))),
                Clock.fixed(Instant.now().minus(age), ZoneOffset.UTC));
        try (Repository repository = repository()) {
            Backup backup =
                    new Backups(repository).create(change.apply(request)).backup();
            new EvidenceStore(repository).add(done(Evidence.Kind.VERIFY, backup, Duration.ZERO));
            return backup;
        }
    }

    /** Leaves the record of a verification. */
    void verified(Backup backup, Evidence.Verdict verdict) {
        try (Repository repository = repository()) {
            new EvidenceStore(repository)
                    .add(Evidence.of(
                            Evidence.Kind.VERIFY,
                            backup,
                            Instant.now(),
                            Duration.ZERO,
                            verdict,
                            TOOL,
                            Map.of(),
                            List.of()));
        }
    }

    /** Leaves a backup of a running cluster, with its snapshot of etcd. */
    CreatedBackup backUpWithEtcd(ControlPlane cluster) {
        try (Repository repository = repository();
                EtcdClient etcd = EtcdClient.open(
                        EtcdAccess.to(List.of(Endpoint.of(cluster.etcd().endpoint(), false))))) {
            return new Backups(repository)
                    .create(BackupRequests.of(
                            "production",
                            Optional.of(new EtcdSnapshotRequest(
                                    new EtcdSnapshotRequest.FromEtcd(etcd, Optional.empty()),
                                    EncryptionConfiguration.NONE,
                                    Optional.empty(),
                                    Optional.empty())),
                            Optional.empty(),
                            TOOL,
                            Path.of(System.getProperty("java.io.tmpdir"))));
        }
    }

    private static Evidence done(Evidence.Kind kind, Backup backup, Duration later) {
        return Evidence.of(
                kind,
                backup,
                backup.time().plus(later),
                Duration.ofMillis(5100),
                Evidence.Verdict.OK,
                TOOL,
                Map.of("objects", 6L),
                List.of());
    }

    Repository repository() {
        return Repository.open(
                new RepositoryLocation.Directory(folder.resolve("repository")).connect(),
                PASSPHRASE.toCharArray(),
                RepositoryOptions.defaults());
    }

    /** As the command line leads to it. */
    ServedCluster served() {
        return served(false);
    }

    /** As the command line leads to it with {@code --allow-changes}. */
    ServedCluster changeable() {
        return served(true);
    }

    private ServedCluster served(boolean allowsChanges) {
        Map<String, String> environment = Map.of("HOME", folder.toString());
        var notices = new Notices() {
            @Override
            public void warn(Problem warning) {
                warnings.add(warning);
            }

            @Override
            public void waiting(Problem reason) {
                warnings.add(reason);
            }

            @Override
            public void inform(Problem choice) {
                warnings.add(choice);
            }
        };
        var settings = new UserSettings(Optional.of(folder.resolve("jangada.yaml")), environment, notices);
        var user = new UserSetup(environment, settings, notices, UserPrompt.NONE);
        var overrides = ClusterOverrides.ofKubeconfig(Optional.of(kubeconfig));
        return new ServedCluster(
                new Cluster(user, "test", overrides, new Hints()), allowsChanges, Duration.ofSeconds(8));
    }

    private record Hints() implements CommandHints {
        @Override
        public String command(String... words) {
            return String.join(" ", words);
        }

        @Override
        public String options(Selection selection) {
            return "";
        }
    }
}
