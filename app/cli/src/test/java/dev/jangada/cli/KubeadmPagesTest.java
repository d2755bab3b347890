package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeReceiver;
import dev.jangada.lab.Parts;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of the pages that need working nodes print what these show. They run with the settings of {@code jangada setup}. */
@Tag("nightly")
@Tag("manual")
@Tag("lab")
@Tag("root")
@Timeout(1200)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start() sets the field
final class KubeadmPagesTest {

    static final List<String> PAGES = List.of(
            "volumes",
            "drills",
            "files",
            "restore-volumes",
            "databases",
            "images",
            "application-schedules",
            "certificates",
            "postgresql");

    static final String MOVE_PAGE = "move-cluster";
    static final List<String> SETUP_PAGES = List.of("setup", "notifications", "fleet", "new-hosts");

    private static final String SHOP = "shop";

    private VolumeLab lab;

    @BeforeAll
    void start() {
        lab = VolumeLab.start(0);
        lab.useGroupsForPods();
        lab.installPostgres();
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    @BeforeEach
    void installShop() throws IOException {
        var database = new Postgres(lab, SHOP);
        database.create("local-path");
        lab.apply(SHOP, Files.readString(Path.of("src/test/pages/shop.yaml")));
        lab.awaitReady(SHOP, Postgres.POD);
        database.query("CREATE TABLE customers AS SELECT id, md5(id::text) AS name FROM generate_series(1, 7) id");
        lab.kubectl("rollout", "status", "deployments", "--namespace=shop", "--timeout=3m");
        lab.exec(SHOP, "deployment/web", """
                cd /uploads; mkdir invoices; echo 'listen 80' >site.conf
                for file in invoices/acme.pdf invoices/globex.pdf logo.png; do head -c 9100 /dev/urandom >$file; done""");
        lab.exec(SHOP, "deployment/videos", "head -c 20000000 /dev/urandom >/media/intro.mp4");
    }

    @AfterEach
    void deleteShop() {
        lab.deleteNamespace(SHOP);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "pt-BR"})
    void everyCommandWorks(String language, @TempDir Path home) throws IOException {
        try (Shell shell = shell(home, language)) {
            setUp(shell, "production", lab);
            shell.set(
                    "SETTINGS",
                    home.resolve(".config/jangada/clusters/production/jangada.yaml")
                            .toString());

            reader(shell, home).follow(PageCommands.of(language, PAGES));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "pt-BR"})
    void anApplicationMoves(String language, @TempDir Path home) throws IOException {
        try (Shell shell = shell(home, language);
                VolumeLab target = VolumeLab.start(0)) {
            target.installPostgres();
            target.apply("default", """
                    {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast},
                     provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}""");
            setUp(shell, "old", lab);
            setUp(shell, "new", target);
            shell.set("NEW", target.cluster().kubeconfig().toString());

            reader(shell, home).follow(PageCommands.of(language, List.of(MOVE_PAGE)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "pt-BR"})
    void aWorkstationIsSetUpAndLost(String language, @TempDir Path home) throws IOException {
        try (Shell shell = shell(home, language);
                FakeReceiver chat = FakeReceiver.start();
                ControlPlane staging = ControlPlane.start()) {
            shell.set("INVENTORY", lab.cluster().inventory().toString());
            shell.set("SSH_KEY", lab.cluster().privateKey().toString());
            shell.set("STAGING", staging.kubeconfig().toString());
            shell.set("CHAT", chat.url());
            reader(shell, home).follow(PageCommands.of(language, SETUP_PAGES));
            assertThat(chat.requests()).isNotEmpty();
        }
    }

    private Shell shell(Path home, String language) throws IOException {
        Shell shell = Shell.forMany(
                home, Files.createDirectory(home.resolve("work")), lab.cluster().kubeconfig());
        shell.set("HOME", home.toString());
        shell.set("XDG_CONFIG_HOME", home.resolve(".config").toString());
        shell.set("XDG_STATE_HOME", home.resolve(".local/state").toString());
        shell.set("TZ", "UTC");
        shell.set("COLUMNS", "80");
        shell.set("JANGADA_LANG", language);
        shell.set("PAGES", Parts.root().resolve("docs").resolve(language).toString());
        return shell;
    }

    private static void setUp(Shell shell, String name, VolumeLab hosts) throws IOException {
        Shell.Ended ended = shell.run(
                "jangada setup --cluster %s --kubeconfig %s --inventory %s -r ~/backups/%1$s --no-schedule --yes"
                        .formatted(
                                name,
                                hosts.cluster().kubeconfig(),
                                hosts.cluster().inventory()));
        assertThat(ended.exit()).as(ended.output()).isZero();
    }

    private static PageReader reader(Shell shell, Path home) {
        return new PageReader(
                shell,
                output -> Screen.withHome(output, home.resolve("work"))
                        .replace(Screen.HOME + "/mnt", "/mnt")
                        .replaceAll("https://[\\d.]+:\\d+", "https://10.0.0.11:6443"));
    }
}
