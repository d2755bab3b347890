package dev.jangada.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Options;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.backup.VerifyBackup;
import dev.jangada.operations.recover.PlanningListener;
import dev.jangada.operations.recover.Recover;
import dev.jangada.operations.recover.RecoverRequest;
import dev.jangada.operations.restore.ApplyRestore;
import dev.jangada.operations.restore.PlannedRestore;
import dev.jangada.operations.restore.RestoreDraft;
import dev.jangada.operations.source.ReadProgress;
import dev.jangada.operations.source.SourceName;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreListener;
import dev.jangada.restore.RestoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * One process works on two clusters at the same time, without a terminal. Both have a host {@code node1} and a ConfigMap {@code owner}, so
 * anything that is shared by mistake shows up as data of the other cluster.
 */
@Tag("release")
@Tag("backup")
@Standalone
@Tag("root")
@Timeout(600)
class TwoClustersTest {

    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

    private static final ReadProgress NO_PROGRESS = new ReadProgress() {
        @Override
        public void step(long bytes) {}

        @Override
        public void expect(long objects) {}
    };

    private final Queue<AutoCloseable> servers = new ConcurrentLinkedQueue<>();

    @TempDir
    private Path folder;

    /** The API server is separate from the host, because a host that runs Kubernetes takes most of a minute to start. */
    private record Site(String name, ControlPlane api, HostCluster hosts, Cluster cluster) {}

    @AfterEach
    void stopServers() throws Exception {
        for (AutoCloseable server : servers) {
            server.close();
        }
    }

    @Test
    void backupsRestoresAndRecoveryPlansNeverMix() throws Exception {
        List<Site> sites = concurrently(List.of("staging", "production"), this::start);

        List<Backup> backups = concurrently(sites, TwoClustersTest::backUp);
        List<String> restores = concurrently(sites, TwoClustersTest::deleteAndRestore);
        List<RecoveryPlan> plans = concurrently(sites, TwoClustersTest::loseEtcdAndPlan);

        for (int i = 0; i < sites.size(); i++) {
            Site site = sites.get(i);
            Cluster cluster = site.cluster();
            Backup backup = backups.get(i);
            RecoveryPlan plan = plans.get(i);

            assertThat(backup.cluster()).isEqualTo(site.name());
            assertThat(backup.complete()).isTrue();
            try (Repository repository = cluster.repository().open()) {
                assertThat(new Backups(repository).list(Optional.empty()))
                        .extracting(Backup::id)
                        .containsExactly(backup.id());
                assertThat(new EvidenceStore(repository).list(Optional.empty()))
                        .allMatch(entry -> entry.about().id().equals(backup.id().toString()))
                        .extracting(EvidenceEntry::kind)
                        .containsExactlyInAnyOrder(
                                Evidence.Kind.VERIFY, Evidence.Kind.USE, Evidence.Kind.RESTORE, Evidence.Kind.USE);
            }

            assertThat(site.api()
                            .api()
                            .get(CONFIG_MAPS + "/owner")
                            .at("/data/cluster")
                            .asText())
                    .isEqualTo(site.name());
            assertThat(cluster.restores().list()).extracting(RestoreFolder::id).containsExactly(restores.get(i));

            assertThat(plan.obstacles()).isEmpty();
            assertThat(plan.source().map(Object::toString)).contains("backup:" + backup.id());
            assertThat(plan.target().cluster()).contains(site.name());
            assertThat(plan.hosts()).containsExactly("node1");
            assertThat(plan.members().getFirst().peerUrls())
                    .containsExactly("https://" + site.hosts().host("node1").address() + ":2380");
            try (Stream<Path> saved = Files.list(cluster.recoveriesFolder())) {
                assertThat(saved.filter(Files::isDirectory))
                        .containsExactly(cluster.recoveriesFolder().resolve(plan.id()));
            }
        }
        assertThat(plans.getFirst().members().getFirst().peerUrls())
                .isNotEqualTo(plans.getLast().members().getFirst().peerUrls());
    }

    private Site start(String name) throws IOException {
        ControlPlane api = ControlPlane.start(Options::withoutControllerManager);
        servers.add(api);
        HostCluster hosts = HostCluster.start(options -> options.masters(1).etcdOnly());
        servers.add(hosts);
        api.apply(Json.object()
                .put("apiVersion", "v1")
                .put("kind", "ConfigMap")
                .<ObjectNode>set("metadata", Json.object().put("name", "owner").put("namespace", "default"))
                .set("data", Json.object().put("cluster", name)));

        Path home = Files.createDirectories(folder.resolve(name));
        Path settings = Files.writeString(home.resolve("jangada.yaml"), """
            cluster:
              name: %s
              kubeconfig: %s
              inventory: %s
              etcd: {endpoints: ["%s"]}
            repository: {url: ./repository}
            """.formatted(
                        name, api.kubeconfig(), hosts.inventory(), api.etcd().endpoint()));
        String passphrase = "passphrase of " + name;
        Repository.init(
                        new LocalBackend(home.resolve("repository")),
                        passphrase.toCharArray(),
                        RepositoryOptions.defaults())
                .repository()
                .close();
        var environment = Map.of("HOME", home.toString(), "TMPDIR", home.toString(), "JANGADA_PASSWORD", passphrase);
        var cluster = new Cluster(
                new FakeUser().setup(environment, Optional.of(settings)),
                "test",
                ClusterOverrides.NONE,
                FakeUser.HINTS);
        return new Site(name, api, hosts, cluster);
    }

    private static Backup backUp(Site site) {
        Backup backup;
        try (CreateBackup create = CreateBackup.plan(site.cluster(), CreateBackup.Request.DEFAULT)) {
            backup = create.run(CreateProgress.NONE).backup();
        }
        try (VerifyBackup verify = VerifyBackup.plan(site.cluster(), _ -> backup)) {
            assertThat(verify.run(VerifyBackup.Request.WITHOUT_VOLUMES, VerifyBackup.Listener.NONE)
                            .verification()
                            .findings())
                    .isEmpty();
        }
        return backup;
    }

    /** Returns the ID of the restore. */
    private static String deleteAndRestore(Site site) {
        Cluster cluster = site.cluster();
        site.api().api().delete(CONFIG_MAPS + "/owner");
        RestoreOptions options =
                RestoreOptions.DEFAULT.with(Selection.ALL.withNames(List.of(Glob.of("owner")), List.of()));
        try (RestoreDraft draft = RestoreDraft.open(
                        cluster.sources(),
                        cluster.restores(),
                        SourceName.StoredBackup.LATEST,
                        SourceName.Live.CURRENT);
                PlannedRestore planned = draft.plan(cluster.restores().create(), options, NO_PROGRESS, false)) {
            ApplyRestore.Result result =
                    ApplyRestore.of(cluster, planned, false).run("", Duration.ZERO, new RestoreListener() {});
            assertThat(result.stopped()).isEmpty();
            assertThat(result.report().complete()).isTrue();
            return planned.folder().id();
        }
    }

    private static RecoveryPlan loseEtcdAndPlan(Site site) {
        var _ = site.hosts()
                .host("node1")
                .shell("systemctl kill --signal=KILL etcd; systemctl stop etcd; rm -rf /var/lib/etcd/member");
        try (var recover = new Recover(site.cluster())) {
            RecoveryPlan plan = recover.plan(
                    new RecoverRequest(Optional.of("backup:latest"), List.of(), false, Optional.empty(), true, false),
                    PlanningListener.NONE);
            recover.save(plan);
            return plan;
        }
    }

    private interface Work<T, R> {
        R apply(T input) throws IOException;
    }

    private static <T, R> List<R> concurrently(List<T> inputs, Work<T, R> work) throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(inputs.size())) {
            var results = new ArrayList<R>();
            for (Future<R> result : threads.invokeAll(inputs.stream()
                    .<Callable<R>>map(input -> () -> work.apply(input))
                    .toList())) {
                results.add(result.get());
            }
            return results;
        }
    }
}
