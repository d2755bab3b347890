package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.PageCommands.Step;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.volume.FakeProvisioner;
import dev.jangada.lab.workload.Workload;
import dev.jangada.lab.workload.WorkloadLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every command of the pages is run as a reader types it, in the order of its page and of the pages that continue it, and prints what the page
 * shows. They share a cluster whose etcd uses TLS; each way through the pages leaves it, and the working directory, as it was.
 */
@Tag("release")
@Tag("manual")
@Standalone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DocumentationTest {

    private static final Path DOCS = Path.of(System.getProperty("jangada.root"), "docs");
    private static final int OBJECTS = 300;

    @TempDir
    static Path folder;

    private Path work;
    private ControlPlane cluster;
    private EtcdTlsProxy etcd;
    private Shell shell;

    /** Set this variable to run only the commands of some pages, and of those that belong to them: {@code backup,etcd}. */
    private static final String ONLY = Objects.requireNonNullElse(System.getenv("JANGADA_PAGES"), "");

    /** Pages that a reader can follow one after the other: the first one creates what the others use. */
    record Way(String language, List<String> pages) {}

    @SuppressWarnings("NullAway.Init") // start() fills the fields in
    DocumentationTest() {}

    @BeforeAll
    void start() throws IOException {
        work = Files.createDirectory(folder.resolve("work"));
        cluster = ControlPlane.start();
        WorkloadLoader.load(cluster, new Workload(1, OBJECTS), 8);
        etcd = EtcdTlsProxy.before(cluster.etcd().endpoint(), folder);
        Files.setPosixFilePermissions(etcd.key(), PosixFilePermissions.fromString("rw-------"));
        shell = Shell.forMany(folder, work, cluster.kubeconfig());
        Files.createSymbolicLink(folder.resolve("tools").resolve("restic"), Parts.path("restic"));
        shell.set("XDG_CACHE_HOME", folder.resolve(".cache").toString());
        shell.set("XDG_STATE_HOME", folder.resolve(".local/state").toString());
        shell.set("XDG_CONFIG_HOME", folder.resolve(".config").toString());
        shell.set("TZ", "UTC");
        shell.set("ETCDCTL_CACERT", etcd.authority().toString());
        shell.set("ETCDCTL_CERT", etcd.certificate().toString());
        shell.set("ETCDCTL_KEY", etcd.key().toString());
    }

    @AfterAll
    void end() {
        shell.close();
        etcd.close();
        cluster.close();
    }

    /** Each way in one language: the other has the same commands, see {@link BothLanguagesTest}, and its output is compared in a full run. */
    @ParameterizedTest
    @MethodSource("ways")
    void everyCommandWorks(Way way) throws IOException {
        List<Step> steps = PageCommands.of(way.language, way.pages);
        assertThat(steps).hasSizeGreaterThan(10);
        shell.set("JANGADA_LANG", way.language);
        // The tutorial needs only a kubeconfig.
        shell.set("ETCDCTL_ENDPOINTS", way.pages.contains("tutorial") ? "" : etcd.endpoint());
        shell.set("PAGES", DOCS.resolve(way.language).toString());
        // Lists of restores and runs must not depend on the ways before.
        assertThat(shell.run("rm -rf \"$XDG_STATE_HOME\"").exit()).isZero();
        if (way.pages.contains("backup")) {
            // The settings that the page shows, with the addresses and certificates of this etcd.
            Files.writeString(
                    work.resolve("jangada.yaml"),
                    settings(way.language + "/backup")
                            .replaceAll("endpoints: .*", "endpoints: " + etcd.endpoint())
                            .replaceAll("caFile: .*", "caFile: " + etcd.authority())
                            .replaceAll("certFile: .*", "certFile: " + etcd.certificate())
                            .replaceAll("keyFile: .*", "keyFile: " + etcd.key()));
        }

        try (FakeProvisioner _ =
                way.pages.contains("restore-options") ? FakeProvisioner.start(cluster, "disk.example.com") : null) {
            new PageReader(shell, this::asTheReaderSeesIt).follow(steps);
        }
        try (Stream<Path> left = Files.list(work)) {
            assertThat(left).as("what the pages do not clean up").isEmpty();
        }
    }

    /** Replaces the directories and addresses of this run by those of the manual's examples. */
    private String asTheReaderSeesIt(String output) {
        return Screen.withHome(output, work)
                .replace(etcd.endpoint().replace("https://", ""), "10.0.0.11:2379")
                .replaceAll("127\\.0\\.0\\.1:\\d+", "10.0.0.11:6443");
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("ways")
    void everyCommandWorksInTheOtherLanguage(Way way) throws IOException {
        everyCommandWorks(new Way(way.language.equals("en") ? "pt-BR" : "en", way.pages));
    }

    static Stream<Way> ways() {
        return allWays().filter(way -> ONLY.isEmpty() || !Collections.disjoint(way.pages, List.of(ONLY.split(","))));
    }

    static Stream<Way> allWays() {
        return Stream.of(
                way("en", "tutorial"),
                way("pt-BR", "objects"),
                way("en", "sources"),
                way("en", "restore", "restore-options"),
                way("pt-BR", "permissions"),
                way("en", "etcd", "continuous-backup", "etcd-restore"),
                way("pt-BR", "backup", "read-backup", "monitoring", "retention", "second-copy"),
                way("en", "restic", "damaged-repository"),
                way("pt-BR", "install-cluster", "grow-cluster", "upgrade-cluster", "troubleshooting"));
    }

    private static Way way(String language, String... pages) {
        return new Way(language, List.of(pages));
    }

    /** The ClusterRoles of the page are enough for what it says, and the smaller one lacks nothing of its own. */
    @ParameterizedTest
    @CsvSource({"jangada-capture,--quiet", "jangada-dump,--all-kinds=false"})
    void theRolesSuffice(String role, String option, @TempDir Path dumps) throws IOException {
        String text = Files.readString(DOCS.resolve("en/permissions.md"));
        int name = text.indexOf("name: " + role + "\n");
        String yaml = text.substring(text.lastIndexOf("```yaml\n", name) + 8, text.indexOf("```", name));
        assertThat(Files.readString(DOCS.resolve("pt-BR/permissions.md")).replaceAll(" *#.*", ""))
                .contains(yaml.replaceAll(" *#.*", ""));
        Path file = Files.writeString(dumps.resolve(role + ".yaml"), yaml);
        // Another name than on the page, which creates and deletes its own.
        String own = "test-" + role;
        Files.writeString(file, yaml.replace("name: " + role + "\n", "name: " + own + "\n"));
        cluster.kubectl("apply", "-f", file.toString()).orFail();
        cluster.kubectl("create", "clusterrolebinding", own, "--clusterrole=" + own, "--user=" + own)
                .orFail();
        Path dump = dumps.resolve(role);
        CliResult ran = CliResult.jangada(cluster.kubeconfig(own), "dump", dump.toString(), option);
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(Json.mapper()
                        .readTree(dump.resolve("dump.json").toFile())
                        .at("/source/clusterUid")
                        .asText())
                .isNotEmpty();
    }

    /** The settings that a page shows. */
    static String settings(String page) throws IOException {
        String text = Files.readString(DOCS.resolve(page + ".md"));
        int name = text.indexOf("  name: production\n");
        return text.substring(text.lastIndexOf("```yaml\n", name) + 8, text.indexOf("```", name));
    }
}
