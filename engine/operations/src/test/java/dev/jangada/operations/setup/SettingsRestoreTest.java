package dev.jangada.operations.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.StoredSettings;
import dev.jangada.backup.hosts.Workstation;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.hosts.procedure.ProcedureStore;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.access.HostOverrides;
import dev.jangada.operations.access.UserSettings;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.recover.procedure.Procedures;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.setup.workstation.AwaitedCluster;
import dev.jangada.operations.setup.workstation.SettingsCapture;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.step.StepType;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.write.DirectoryWriter;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.settings.HostSettings;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings on their way from one machine into a backup, and from there to an empty machine. No cluster or host is contacted. */
@Tag("gate")
@Tag("setup")
final class SettingsRestoreTest {

    private static final String KUBECONFIG = """
            current-context: other
            contexts:
            - {name: cais, context: {cluster: cais, user: cais}}
            - {name: other, context: {cluster: cais, user: other}}
            clusters:
            - {name: cais, cluster: {server: 'https://api.test:6443', certificate-authority: ca.pem}}
            users:
            - {name: other, user: {token: SECRET-of-another-cluster}}
            - name: cais
              user:
                exec: {command: login, args: [now], env: [{name: AWS_SECRET_ACCESS_KEY, value: SECRET-key}]}
            """;

    private static final String SETTINGS = """
              kubeconfig: kubeconfig
              context: cais
            # The three of the harbour
            hosts:
              - name: node1
                keyFile: ~/keys/id_nodes
                roles: [control-plane, etcd]
            repository:
              url: /lost/first
              passwordCommand: [echo, SECRET-first]
              cache: /var/cache/jangada
            copies:
              - name: nas
                url: COPY
                passwordFile: secret
                retention:
                  keepYearly: 10
              - name: cloud
                url: s3:https://s3.test/backups
                credentialsFile: secret
                caFile: ca.pem
            retention:
              keepDaily: 1
            metrics:
              textfile: /etc/cron.d/jangada
            serve:
              certFile: ca.pem
              keyFile: secret
            notify:
              slackUrlFile: slack
            onFailure: [/bin/page, me]
            """;

    @TempDir
    Path old;

    @TempDir
    Path home;

    private final FakeUser user = new FakeUser();

    @BeforeEach
    void writeFiles() throws IOException {
        Files.writeString(old.resolve("kubeconfig"), KUBECONFIG);
        Files.writeString(old.resolve("ca.pem"), "the CA");
        Files.writeString(old.resolve("secret"), "SECRET-file");
        Files.writeString(old.resolve("slack"), "https://chat.test/hook");
        Files.writeString(Files.createDirectories(old.resolve("keys")).resolve("id_nodes"), "SECRET-ssh");
    }

    private StoredNights nights(String copy) {
        return new StoredNights(old, SETTINGS.replace("COPY", copy));
    }

    /** Stores a backup of the host {@code node1}. */
    private static void backUp(
            StoredNights nights, int night, String uid, Consumer<DirectoryWriter> more, boolean hasInventory) {
        Instant time = StoredNights.night(night);
        ObjectNode manifest = Json.object()
                .put("formatVersion", 1)
                .put("cluster", StoredNights.CLUSTER)
                .put("clusterUid", uid);
        manifest.put("startedAt", time.toString()).put("asOf", time.toString()).putArray("kinds");
        manifest.putArray("hosts")
                .addObject()
                .put("name", "node1")
                .put("address", "node1.test")
                .putArray("roles")
                .add("etcd");
        if (hasInventory) {
            manifest.putObject("workstation")
                    .put("inventory", "/old/production/hosts.ini")
                    .put("files", 2);
        }
        try (SnapshotWriter snapshot = nights.repository().write()) {
            snapshot.root().file(BackupLayout.MANIFEST, BackupLayout.file(time), Json.bytes(manifest));
            snapshot.root().file(BackupLayout.KINDS, BackupLayout.file(time), Json.bytes(manifest));
            file(snapshot.root(), "hosts/node1/etc/kubernetes/admin.conf", """
                    current-context: admin
                    contexts: [{name: admin, context: {cluster: c, user: u}}]
                    clusters: [{name: c, cluster: {server: 'https://127.0.0.1:6443'}}]
                    users: [{name: u, user: {client-key-data: a2V5, tokenFile: /etc/hostname}}]
                    """);
            more.accept(snapshot.root());
            var _ = snapshot.finish(tree -> new Snapshot(
                    time,
                    tree,
                    Optional.empty(),
                    List.of(Backup.ETCD_PATH, Backup.HOSTS_PATH),
                    StoredNights.CLUSTER,
                    "",
                    List.of(Backup.TAG, Backup.COMPLETE),
                    ""));
        }
    }

    private static void backUp(StoredNights nights) {
        backUp(nights, 0, "uid", SettingsCapture.of(nights.cluster()).settings().orElseThrow()::write, false);
    }

    private static void file(DirectoryWriter parent, String path, String content) {
        int slash = path.indexOf('/');
        if (slash < 0) {
            parent.file(path, BackupLayout.file(Instant.EPOCH), content.getBytes(StandardCharsets.UTF_8));
            return;
        }
        try (DirectoryWriter directory = parent.directory(path.substring(0, slash), BackupLayout.directory())) {
            file(directory, path.substring(slash + 1), content);
        }
    }

    private Cluster shell() {
        Map<String, String> environment = Map.of("HOME", home.toString(), "JANGADA_PASSWORD", "senha");
        return new Cluster(
                new UserSetup(environment, UserSettings.of(Settings.DEFAULT, environment), user, user),
                "test",
                ClusterOverrides.NONE,
                FakeUser.HINTS);
    }

    private SetupRequest request() {
        return new SetupRequest(
                Optional.empty(),
                Optional.empty(),
                SetupRequest.Access.DEFAULT,
                new SetupRequest.Storage(
                        Optional.of(old.resolve("repository").toString()), Optional.empty(), Optional.empty()),
                new SetupRequest.Ssh(Map.of(), Optional.of("ana"), Optional.of(home.resolve("key"))),
                SetupRequest.Additions.NONE,
                SetupRequest.Timer.NOT_WANTED);
    }

    private Path folder() {
        return home.resolve(".config/jangada/clusters/cais");
    }

    private Settings restore(Consumer<SettingsRestore> before) {
        try (SettingsRestore restore = SettingsRestore.find(shell(), request()).orElseThrow()) {
            before.accept(restore);
            restore.write();
        }
        return SettingsFile.read(folder().resolve("jangada.yaml"), home).settings();
    }

    @Test
    void aBackupHasNothingThatOpensARepositoryAHostOrAnotherCluster() {
        try (StoredNights nights = nights("/lost/nas")) {
            Workstation captured = SettingsCapture.of(nights.cluster());
            StoredSettings stored = captured.settings().orElseThrow();
            assertThat(stored.text())
                    .contains("# The three of the harbour", "keepYearly: 10")
                    .doesNotContain("SECRET");
            assertThat(stored.files())
                    .containsOnlyKeys("cluster.kubeconfig", "copies.cloud.caFile", "notify.slackUrlFile");
            assertThat(stored.files().values())
                    .noneMatch(content -> new String(content, StandardCharsets.UTF_8).contains("SECRET"));
            assertThat(captured.secrets()).contains(old.resolve("secret"), old.resolve("keys/id_nodes"));
            assertThat(SettingsCapture.secretsOnly(nights.cluster()).settings()).isEmpty();
        }
    }

    @Test
    void theImageOfJobsNeedsTrustAndTheirCredentialsAreNeitherStoredNorNeeded() {
        try (var nights = new StoredNights(
                old,
                SETTINGS.replace("COPY", "/lost/nas")
                        + "volumes:\n  transport: jobs\n  jobs:\n    image: other.test/jangada:1\n    credentialsFile: secret\n")) {
            assertThat(SettingsCapture.of(nights.cluster())
                            .settings()
                            .orElseThrow()
                            .files())
                    .doesNotContainKey("volumes.jobs.credentialsFile");
            backUp(nights);
        }
        Settings settings =
                restore(plan -> assertThat(plan.suspectLines()).contains("volumes.jobs.image: other.test/jangada:1"));

        assertThat(settings.volumes().jobs().orElseThrow().image()).isEmpty();
        assertThat(settings.volumes().jobs().orElseThrow().credentialsFile()).isEmpty();
    }

    @Test
    void theSettingsComeFromAnEarlierBackupIfTheNewestIsDamaged() throws IOException {
        List<Backup> backups;
        try (StoredNights nights = nights("/lost/nas")) {
            backUp(nights);
            backUp(nights, 1, "uid", _ -> {}, false);
            backups = new Backups(nights.repository()).list(Optional.empty());
            nights.damageManifest(backups.getLast());
        }

        var _ = restore(plan -> assertThat(plan.latest()).isEqualTo(backups.getFirst()));

        assertThat(folder().resolve("jangada.yaml")).content().contains("# The three of the harbour");
        assertThat(user.warnings()).contains("latest-not-damaged");
    }

    @Test
    void untrustedSettingsRunNothingAndNameNothingOutsideTheirDirectory() throws IOException {
        try (StoredNights nights = nights("/lost/nas")) {
            backUp(nights);
        }
        Settings settings = restore(plan -> assertThat(plan.suspectLines())
                .containsExactly(
                        "copies.nas.url: /lost/nas",
                        "copies.cloud.url: s3:https://s3.test/backups",
                        "onFailure: /bin/page me",
                        "kubeconfig: login now"));

        assertThat(settings.programs()).isEmpty();
        assertThat(settings.copies()).isEmpty();
        assertThat(settings.metricsTextfile()).isEmpty();
        assertThat(settings.repository().cache()).isEmpty();
        assertThat(settings.retention().isEmpty())
                .as("this may be the copy with its ten years")
                .isTrue();
        assertThat(settings.repository().url())
                .contains(old.resolve("repository").toString());
        assertThat(settings.repository().passwordFile().orElseThrow()).hasContent("senha");
        assertThat(SettingsFile.read(folder().resolve("jangada.yaml"), home).checkFiles(Optional.empty()))
                .isEmpty();
        assertThat(folder().resolve("jangada.yaml"))
                .content()
                .contains(
                        "# The three of the harbour",
                        "# onFailure: [/bin/page, me]",
                        "caFile: files/copies.cloud.caFile");
        assertThat(folder().resolve("files/notify.slackUrlFile")).hasContent("https://chat.test/hook");
        assertThat(folder().resolve("kubeconfig"))
                .content()
                .contains("https://node1.test:6443", "a2V5")
                .doesNotContain("exec", "tokenFile");
        try (Stream<Path> files = Files.walk(home).filter(Files::isRegularFile)) {
            assertThat(files).allMatch(file -> file.startsWith(folder()));
        }
        assertThat(SettingsRestore.find(shell(), request())).as("a second run").isEmpty();
        AwaitedCluster awaited =
                RestoredCluster.find(shell(), request()).orElseThrow().awaited();
        assertThat(awaited.source()).isEqualTo("backup:latest");
        assertThat(awaited.formerRepository()).contains("/lost/first");
        assertThat(awaited.copies()).hasSize(2);
    }

    @Test
    void aCopyBecomesTheRepositoryWithItsOwnRetention() throws IOException {
        try (StoredNights nights = nights(old.resolve("repository") + "/")) {
            backUp(nights);
        }
        Path key =
                Files.createFile(Files.createDirectories(home.resolve(".ssh")).resolve("id_nodes"));
        Settings settings = restore(SettingsRestore::trust);

        assertThat(settings.retention().keepYearly()).isEqualTo(10);
        assertThat(settings.retention().keepDaily()).isZero();
        assertThat(settings.copies()).singleElement().satisfies(copy -> {
            assertThat(copy.repository().caFile().orElseThrow()).hasContent("the CA");
            assertThat(copy.repository().credentialsFile().orElseThrow()).startsWithRaw(folder());
        });
        assertThat(settings.onFailure()).containsExactly("/bin/page", "me");
        assertThat(settings.hosts().getFirst().keyFile()).contains(key);
        assertThat(folder().resolve("kubeconfig")).content().contains("api.test", "login", "dGhlIENB");
    }

    @Test
    void aBackupWithoutSettingsGivesItsHostsAndOneOfAnEmptyClusterIsPassedOver() {
        try (StoredNights nights = nights("/lost/nas")) {
            backUp(nights, 0, "uid", _ -> {}, false);
            backUp(nights, 1, "reinstalled", new StoredSettings("onFailure: [x]", Map.of())::write, false);
        }
        var _ = restore(plan -> assertThat(plan.suspectLines()).isEmpty());
        RestoredCluster restored = RestoredCluster.find(shell(), request()).orElseThrow();
        restored.storeLogin();

        assertThat(restored.awaited().uid()).contains("uid");
        assertThat(restored.awaited().source()).isEqualTo("backup:latest");
        assertThat(SettingsFile.read(restored.file(), home).settings().hosts())
                .containsExactly(new HostSettings(
                        "node1",
                        Optional.of("node1.test"),
                        Optional.empty(),
                        Optional.of("ana"),
                        Optional.of(home.resolve("key")),
                        true,
                        List.of("etcd")));
    }

    @Test
    void anInventoryGetsTheLoginOfTheOptionsAndKeepsItsVariables() {
        String proxy = "node1 ansible_ssh_user=old ansible_ssh_extra_args='-o ProxyCommand=x'";
        try (StoredNights nights = nights("/lost/nas")) {
            backUp(
                    nights,
                    0,
                    "uid",
                    root -> inventory(root, directory -> {
                        file(directory, "hosts.ini", "[kube_control_plane]\n" + proxy + "\n");
                        file(directory, "host_vars/node1.yml", "ansible_port: 2222\nansible_user: older\n");
                    }),
                    true);
        }
        Settings settings =
                restore(plan -> assertThat(plan.inventoryPrograms()).containsExactly("hosts.ini: " + proxy));
        RestoredCluster.find(shell(), request()).orElseThrow().storeLogin();

        assertThat(settings.cluster().inventory()).contains(folder().resolve("files/inventory/hosts.ini"));
        Host host = shell().withHosts(new HostOverrides(settings.cluster().inventory(), Map.of()))
                .hosts()
                .require()
                .named("node1");
        assertThat(host.user()).contains("ana");
        assertThat(host.keyFile()).contains(home.resolve("key"));
        assertThat(host.port()).contains(2222);
    }

    @Test
    void newAddressesReachEveryVariableOfAnInventory() {
        try (StoredNights nights = nights("/lost/nas")) {
            backUp(
                    nights,
                    0,
                    "uid",
                    root -> inventory(root, directory -> {
                        file(
                                directory,
                                "hosts.ini",
                                "[kube_control_plane]\nnode1 ansible_host=10.0.0.1 ip=10.0.0.1\nnode2 ansible_host=10.0.0.11\n");
                        file(
                                directory,
                                "group_vars/all.yml",
                                "loadbalancer_apiserver: {address: 10.0.0.100}\nno_proxy: 10.0.0.1,10.0.0.11\n");
                    }),
                    true);
        }
        Settings settings = restore(_ -> {});
        RestoredCluster cluster = RestoredCluster.find(shell(), request()).orElseThrow();

        cluster.storeAddresses(Map.of("node1", "10.9.0.7", "10.0.0.100", "10.9.0.100"));
        assertThatThrownBy(() -> cluster.storeAddresses(Map.of("node2", "10.9.0.7")))
                .hasMessageContaining("node2 and node1 would both have 10.9.0.7");
        cluster.storeAddresses(Map.of("node1", "10.0.0.11", "node2", "10.9.0.1"));
        cluster.storeAddresses(Map.of("node1", "10.9.0.1", "node2", "10.0.0.11"));

        assertThat(cluster.awaited().addresses())
                .isEqualTo(Map.of("10.0.0.1", "10.9.0.1", "10.0.0.11", "10.0.0.11", "10.0.0.100", "10.9.0.100"));
        var hosts = shell().withHosts(new HostOverrides(settings.cluster().inventory(), Map.of()))
                .hosts()
                .require();
        assertThat(hosts.hosts()).extracting(Host::address).containsExactly("10.9.0.1", "10.0.0.11");
        assertThat(folder().resolve("files/inventory/hosts.ini")).content().contains("ip=10.9.0.1\n");
        assertThat(folder().resolve("files/inventory/group_vars/all.yml"))
                .hasContent("loadbalancer_apiserver: {address: 10.9.0.100}\nno_proxy: 10.9.0.1,10.0.0.11");
    }

    @Test
    void aNewAddressIsStoredForAHostOfTheSettingsAndMistakesAreNamed() {
        try (StoredNights nights = nights("/lost/nas")) {
            backUp(nights);
        }
        var _ = restore(SettingsRestore::trust);
        RestoredCluster cluster = RestoredCluster.find(shell(), request()).orElseThrow();

        assertThatThrownBy(() -> cluster.storeAddresses(Map.of("node9", "10.9.0.1")))
                .hasMessageContaining("The hosts are: node1");
        assertThatThrownBy(() -> cluster.storeAddresses(Map.of("node1", "10.9.0.1:22")))
                .hasMessageContaining("without a port");
        assertThatThrownBy(() -> cluster.storeAddresses(Map.of("node1", "-oProxyCommand")))
                .hasMessageContaining("expected an IP address");
        assertThatThrownBy(() -> cluster.storeAddresses(Map.of("node1", "10.9.0.1O")))
                .hasMessageContaining("expected an IP address");
        cluster.storeAddresses(Map.of("node1", "10.9.0.1", "api.test", "api.new.test"));

        Path file = folder().resolve("jangada.yaml");
        Settings settings = SettingsFile.read(file, home).settings();
        assertThat(settings.hosts().getFirst().address()).contains("10.9.0.1");
        assertThat(file).content().contains("# The three of the harbour");
        assertThat(settings.cluster().kubeconfig().orElseThrow()).content().contains("https://api.new.test:6443");
    }

    @Test
    void theAddressOfALoadBalancerIsAskedForUntilItHasChanged() throws IOException {
        Files.writeString(old.resolve("kubeconfig"), KUBECONFIG.replace("api.test", "10.0.0.100"));
        try (StoredNights nights = nights("/lost/nas")) {
            backUp(nights);
        }
        var _ = restore(SettingsRestore::trust);
        RestoredCluster cluster = RestoredCluster.find(shell(), request()).orElseThrow();
        assertThat(cluster.loadBalancer()).contains("10.0.0.100");

        cluster.storeAddresses(Map.of("10.0.0.100", "10.9.0.100"));

        assertThat(cluster.loadBalancer()).isEmpty();
    }

    @Test
    void aRecoveryIsNotProposedAgainAfterItHasSucceeded() throws IOException {
        try (StoredNights nights = nights("/lost/nas")) {
            backUp(nights);
        }
        var _ = restore(_ -> {});
        Cluster cluster = RestoredCluster.find(shell(), request()).orElseThrow().cluster();
        assertThat(AwaitedCluster.sourceToRecover(cluster)).contains("backup:latest");

        ProcedureStore<ProcedurePlan> store = Procedures.store(cluster);
        JournalFolder journal = store.create();
        var target = new PlanTarget(Optional.empty(), Map.of("node1", new PlanTarget.Machine("node1", "")));
        store.save(
                new RecoveryPlan(
                        journal.id(),
                        RecoveryCase.QUORUM_LOST,
                        Optional.of("node1"),
                        Optional.empty(),
                        "a".repeat(32),
                        0,
                        List.of(),
                        Map.of(),
                        List.of(),
                        List.of(new PlannedStep(StepType.LOCK, List.of("node1"))),
                        List.of(),
                        List.of(),
                        Duration.ZERO,
                        List.of(),
                        List.of(),
                        List.of(),
                        target,
                        List.of()),
                journal);
        Files.writeString(journal.journal(), "{\"time\":\"%s\",\"event\":\"done\"}\n".formatted(Instant.now()));

        assertThat(AwaitedCluster.sourceToRecover(cluster)).isEmpty();
    }

    @Test
    void anInventoryWithALinkIsRefused() {
        try (StoredNights nights = nights("/lost/nas")) {
            backUp(
                    nights,
                    0,
                    "uid",
                    root -> inventory(
                            root,
                            directory -> directory.symlink("host_vars", BackupLayout.directory(), old.toString())),
                    true);
        }
        assertThatThrownBy(() -> restore(_ -> {}))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("odd-inventory"));
        assertThat(folder()).doesNotExist();
    }

    private static void inventory(DirectoryWriter root, Consumer<DirectoryWriter> content) {
        try (DirectoryWriter workstation = root.directory(BackupLayout.WORKSTATION, BackupLayout.directory());
                DirectoryWriter inventory = workstation.directory(BackupLayout.INVENTORY, BackupLayout.directory())) {
            content.accept(inventory);
        }
    }
}
