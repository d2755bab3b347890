package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.files.AtomicFile;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.PodNetwork;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A script protects, copies, rehearses, damages and restores a {@link WebShop} with the packaged program. It passes {@code --yes} and no
 * option that makes a command safer, and judges each command only by its exit code. The test prints every command with its output.
 */
@Tag("nightly")
@Tag("applications")
@Standalone
@Tag("root")
@Timeout(1200)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // openShop() sets the fields
final class SafeDefaultsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final String RESTORE = "restore --from backup:latest -n shop --yes";
    private static final String COPY = RESTORE + " --namespace-mapping shop=staging";
    private static final String HOST = "shop.example.org";
    private static final int USAGE = 2;
    private static final int INCOMPLETE = 3;
    private static final int REFUSED = 5;

    private final VolumeLab lab = VolumeLab.start(0);
    private final WebShop shop = new WebShop(lab, "shop");
    private final WebShop staging = new WebShop(lab, "staging");

    private Path home;
    private SoftAssertions softly;
    private List<String> rowsBeforeBackup;
    private List<String> rowsAfterBackup;

    @BeforeAll
    void start() {
        PodNetwork.install(lab);
        lab.installPostgres();
    }

    /** The administrator has a new workstation, with a kubeconfig and SSH access. */
    @BeforeEach
    void openShop(@TempDir Path folder) throws IOException {
        home = folder;
        softly = new SoftAssertions();
        write(".kube/config", Files.readString(lab.cluster().kubeconfig()));
        write(".ssh/config", Files.readString(lab.cluster().sshConfiguration()));
        shop.install();
    }

    @AfterEach
    void closeShop() {
        lab.kubectl("delete", "namespace", "shop", "staging", Helm.NAMESPACE, "--ignore-not-found");
        softly.assertAll();
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    /** Without {@code --no-schedule}, the setup would install systemd units on this machine. SetupTest covers those. */
    @Test
    void afterSetup() throws IOException {
        protect(() -> jangada("setup -r " + home.resolve("backups") + " --no-schedule --yes"));

        copyRehearseDamageAndRestore();
    }

    @Test
    void afterConfigInit() throws IOException {
        assertThat(jangada("config init -r backups --inventory " + lab.cluster().inventory()))
                .isZero();
        protect(() -> jangada("backup create"));

        copyRehearseDamageAndRestore();
    }

    /** Nothing tells Jangada how to reach the volumes, so no command may claim that the shop is protected, copied or restored. */
    @Test
    void afterConfigInitWithoutHosts() {
        assertThat(jangada("config init -r backups")).isZero();
        protect(() -> jangada("backup create"));
        exits(INCOMPLETE, "status");
        List<String> original = shop.everything();

        exits(INCOMPLETE, COPY);
        softly.assertThat(staging.get("pvc,statefulsets", ".items[*].metadata.name"))
                .isEmpty();
        assertThat(shop.everything()).isEqualTo(original);

        lab.deleteNamespace("shop");
        exits(INCOMPLETE, RESTORE);
        softly.assertThat(shop.get("statefulsets,deployments", ".items[*].spec.replicas"))
                .isEqualTo("0 0");
    }

    /** The file is the one that the setup of that release has written, with the paths of this test. */
    @Test
    void withTheSettingsOfVersion11() throws IOException {
        Path released =
                PackageHost.ROOT.resolve("app/cli/src/test/released/v6/config/jangada/clusters/shop/jangada.yaml");
        write(
                ".config/jangada/clusters/shop/jangada.yaml",
                Files.readString(released).replace("/srv/released", home.toString()));
        write("private/admin.conf", Files.readString(lab.cluster().kubeconfig()));
        write(".ssh/id_ed25519", Files.readString(lab.cluster().privateKey()));
        write("config/jangada/shop.passphrase", "a senha do cais");
        write("config/jangada/shop.copy-0fa044f9.passphrase", "a senha da cópia");
        assertThat(jangada("repository init")).isZero();
        assertThat(jangada("repository init -r copy1")).isZero();
        protect(() -> jangada("backup create"));

        copyRehearseDamageAndRestore();
        restoreFromSecondCopyAfterANight();
    }

    /** Follows docs/en/helm.md. */
    @Test
    void withTheChart() throws IOException {
        try (S3Gateway s3 = S3Gateway.startAt(lab.cluster().host("node1"))) {
            lab.importImage(PackageHost.find(".oci.tar"));
            s3.createBucket("backups");
            String settings = ".config/jangada/clusters/production/";
            write(settings + "passphrase", "a senha do farol");
            write(settings + "s3.crt", Files.readString(s3.caFile()));
            write(
                    "s3.env",
                    "AWS_ACCESS_KEY_ID=%s\nAWS_SECRET_ACCESS_KEY=%s\n".formatted(s3.accessKey(), s3.secretKey()));
            lab.kubectl("create", "namespace", Helm.NAMESPACE);
            lab.kubectl("label", "namespace", Helm.NAMESPACE, "pod-security.kubernetes.io/enforce=restricted");
            inChartNamespace("create secret generic production --from-file=" + home.resolve(settings));
            inChartNamespace("create secret generic s3 --from-env-file=" + home.resolve("s3.env"));
            String values = """
                    envSecret: s3
                    clusters:
                      production:
                        local: true
                        secret: production
                        # The test starts the Job.
                        suspend: true
                        settings: {repository: {url: "s3:%s/backups/production", caFile: s3.crt}}
                    """.formatted(s3.endpoint());
            System.out.println(new Helm(lab.cluster().kubeconfig(), home)
                    .withChart(values, "install", "jangada")
                    .orFail());
            write(
                    settings + "jangada.yaml",
                    inChartNamespace("get configmap jangada -o jsonpath={.data.production\\.yaml}")
                            + "\ncluster: {context: kubernetes-admin@kubernetes}\n");
            assertThat(jangada("repository init")).isZero();
            protect(this::runJobOfChart);

            copyRehearseDamageAndRestore();
        }
    }

    private String inChartNamespace(String command) {
        return lab.kubectl((command + " -n " + Helm.NAMESPACE).split(" ", -1));
    }

    private int runJobOfChart() {
        inChartNamespace("create job first --from=cronjob/jangada-production");
        String exitCode = "get pods -l job-name=first -o jsonpath={..state.terminated.exitCode}";
        Wait.until(TIMEOUT, () -> !inChartNamespace(exitCode).isEmpty(), () -> new LabException(lab.diagnosis()));
        System.out.println("# the Job of the chart\n" + inChartNamespace("logs job/first"));
        return Integer.parseInt(inChartNamespace(exitCode));
    }

    /** Makes a backup while customers upload files. */
    private void protect(IntSupplier backup) {
        shop.startUploads();
        rowsBeforeBackup = shop.rows();
        softly.assertThat(backup.getAsInt()).as("the backup").isZero();
        shop.stopUploads();
        rowsAfterBackup = shop.rows();
        assertThat(rowsAfterBackup).hasSizeGreaterThan(rowsBeforeBackup.size());
    }

    private void copyRehearseDamageAndRestore() throws IOException {
        List<String> original = shop.everything();
        copy();
        softly.assertThat(shop.everything()).as("the original after a copy").isEqualTo(original);
        rehearse();
        softly.assertThat(shop.everything())
                .as("the original after a test restore")
                .isEqualTo(original);

        restoreWrongObject();
        restoreWrongData();
        restoreDeletedNamespace();
    }

    /** Only the Ingress is held back. The copy runs, on its own database. */
    private void copy() {
        exits(INCOMPLETE, COPY);

        assertHasDataOfBackup(staging);
        staging.report();
        softly.assertThat(staging.visits()).contains("web of staging", "report of staging");
        softly.assertThat(lab.kubectl("get", "ingresses", "-A", "--output=jsonpath={..host}"))
                .isEqualTo(HOST);
        damageData(staging);
        lab.deleteNamespace("staging");
    }

    /** Follows docs/en/drills.md. The target is a control plane without nodes instead of kind, so it gets no data. */
    private void rehearse() throws IOException {
        String name = Json.mapper()
                .readTree(run("backup list -o json").stdout())
                .at("/backups/0/cluster")
                .asText();
        String rehearsal = "restore --from backup:latest --to live:lab --rehearsal --yes --cluster " + name;
        Path kubeconfig = home.resolve(".kube/config");
        try (ControlPlane disposable = ControlPlane.start()) {
            // Like kind, this adds a context and makes it the current one.
            String both = "KUBECONFIG=" + disposable.kubeconfig() + ":" + kubeconfig;
            List<String> merge = List.of("env", both, Parts.path("kubectl").toString(), "config", "view", "--flatten");
            Files.writeString(kubeconfig, CommandResult.of(merge, new byte[0]).orFail());

            softly.assertThat(jangada(rehearsal)).as(rehearsal).isEqualTo(REFUSED);
            softly.assertThat(get(disposable, "namespace/shop", ".metadata.name"))
                    .isEmpty();
            exits(0, rehearsal + " --no-volumes");

            softly.assertThat(get(disposable, "statefulsets,deployments", ".items[*].spec.replicas"))
                    .isEqualTo("0 0");
            softly.assertThat(get(disposable, "cronjob/report", ".spec.suspend"))
                    .isEqualTo("true");
            softly.assertThat(get(disposable, "configmap/settings", ".data.currency"))
                    .isEqualTo("BRL");
            softly.assertThat(get(disposable, "ingresses", "..host")).isEmpty();
            softly.assertThat(get(disposable, "pv", "..persistentVolumeReclaimPolicy"))
                    .doesNotContain("Delete");
        }
        Files.writeString(kubeconfig, Files.readString(lab.cluster().kubeconfig()));
    }

    private static String get(ControlPlane cluster, String objects, String path) {
        return cluster.kubectl("get", objects, "-n", "shop", "--ignore-not-found", "--output=jsonpath={" + path + "}")
                .orFail();
    }

    /** Overwriting is the one thing that a restore must be asked for. */
    private void restoreWrongObject() {
        lab.kubectl("patch", "configmap", "settings", "-n", "shop", "--patch={\"data\": {\"currency\": \"USD\"}}");

        exits(INCOMPLETE, RESTORE + " configmap/settings");
        exits(0, RESTORE + " configmap/settings --existing replace");

        softly.assertThat(shop.get("configmap/settings", ".data.currency")).isEqualTo("BRL");
    }

    private void restoreWrongData() {
        damageData(shop);

        exits(INCOMPLETE, RESTORE);
        exits(INCOMPLETE, RESTORE + " --existing replace");
        exits(0, "volumes restore --all --from backup:latest -n shop --yes");

        assertHasDataOfBackup(shop);
    }

    private void restoreDeletedNamespace() {
        lab.deleteNamespace("shop");

        exits(0, RESTORE);

        assertHasDataOfBackup(shop);
        shop.report();
        softly.assertThat(shop.visits()).containsOnly("web of shop", "report of shop");
        softly.assertThat(shop.get("cronjob/report", ".spec.suspend")).isEqualTo("false");
        softly.assertThat(shop.get("ingress/web", "..host")).isEqualTo(HOST);
    }

    /** The scheduled run backs up a cluster without the shop, applies the retention rules, and updates the copy. */
    private void restoreFromSecondCopyAfterANight() {
        lab.deleteNamespace("shop");
        exits(INCOMPLETE, "status");
        exits(0, "schedule run");

        exits(USAGE, RESTORE);
        Matcher suggested = Pattern.compile("jangada (restore --from .*)")
                .matcher(run("status").stdout());
        assertThat(suggested.find()).as("status suggests a restore").isTrue();
        exits(0, suggested.group(1) + " -r copy1 --yes");

        assertHasDataOfBackup(shop);
    }

    private static void damageData(WebShop victim) {
        victim.query("DELETE FROM uploads WHERE id % 2 = 0; INSERT INTO uploads VALUES (0, 'wrong')");
        // Neither the size nor the time of file 3 shows the change.
        victim.inWeb("cd /uploads; rm 1; cp 5 /tmp/5; touch -r 3 /tmp/5; cp -p /tmp/5 3; echo wrong >0");
    }

    /** The rows are those of one instant of the backup, and each has its file. */
    private void assertHasDataOfBackup(WebShop restored) {
        restored.awaitReady();
        List<String> rows = restored.rows();
        softly.assertThat(rows).startsWith(rowsBeforeBackup.toArray(String[]::new));
        softly.assertThat(rowsAfterBackup).startsWith(rows.toArray(String[]::new));
        softly.assertThat(restored.files()).containsAll(rows).noneMatch(file -> file.endsWith(" 0"));
    }

    private void exits(int code, String command) {
        softly.assertThat(jangada(command)).as(command).isEqualTo(code);
    }

    private int jangada(String command) {
        return run(command).exit();
    }

    private CommandResult run(String command) {
        Stream<String> shell = Stream.of(
                "env",
                "-i",
                "--chdir=" + home,
                "HOME=" + home,
                "sh",
                "-ac",
                "[ ! -e s3.env ] || . ./s3.env; exec \"$0\" \"$@\" 2>&1",
                PackageHost.ROOT.resolve("dist/target/jangada/bin/jangada").toString());
        long start = System.nanoTime();
        CommandResult result = CommandResult.of(
                Stream.concat(shell, Stream.of(command.split(" ", -1))).toList(), new byte[0]);
        System.out.printf(
                "$ jangada %s # exit %d, %d s%n%s%n",
                command,
                result.exit(),
                Duration.ofNanos(System.nanoTime() - start).toSeconds(),
                result.stdout());
        return result;
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        AtomicFile.create(home.resolve(file), text.getBytes(StandardCharsets.UTF_8));
    }
}
