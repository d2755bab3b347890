package dev.jangada.cli.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.status.FindingType;
import dev.jangada.cli.CheapKey;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.Suggestions;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.S3Gateway;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands on a bucket that has lost the files of a real cluster, with its volumes and its change log. */
@Tag("release")
@Tag("storage")
@Tag("lab")
class RescueCommandTest {

    private static final Path RELEASED = Path.of("src/test/released/v3/repository");
    private static final String PASSPHRASE = "correct horse battery staple";

    @TempDir
    Path folder;

    private S3Gateway server;
    private String url;

    @BeforeEach
    void start() throws IOException {
        server = S3Gateway.start();
        server.createLockableBucket("backups");
        url = "s3:" + server.endpoint() + "/backups/prod";
        System.setProperty("aws.accessKeyId", server.accessKey());
        System.setProperty("aws.secretAccessKey", server.secretKey());
        Path cheap = folder.resolve("original");
        for (Path file : files(RELEASED)) {
            Path copy = cheap.resolve(RELEASED.relativize(file));
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
        CheapKey.replaceIn(cheap, PASSPHRASE);
        for (Path file : files(cheap)) {
            server.put("backups", "prod/" + cheap.relativize(file), Files.readAllBytes(file));
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    @AfterEach
    void stop() {
        System.clearProperty("aws.accessKeyId");
        System.clearProperty("aws.secretAccessKey");
        server.close();
    }

    private CliResult run(String command) {
        return CliResult.withEnvironment(
                Map.of("HOME", folder.toString(), "JANGADA_PASSWORD", PASSPHRASE), false, command.split(" "));
    }

    private String noCluster() throws IOException {
        return " --kubeconfig " + Files.writeString(folder.resolve("kubeconfig"), "current-context: none\n");
    }

    private void namesTheRescue(String command, int code) {
        CliResult result = run(command + " -r " + url);
        assertThat(result.err())
                .contains("jangada repository rescue -r " + url + " --to")
                .doesNotContain("repository init");
        assertThat(result.code()).as(result.err()).isEqualTo(code);
    }

    private List<String> backups(Path repository) throws IOException {
        return Json.mapper()
                .readTree(run("backup list -o json -r " + repository).out())
                .path("backups")
                .valueStream()
                .map(backup -> backup.path("time") + " " + backup.path("flaws") + " "
                        + backup.path("volumes").path("volumes"))
                .toList();
    }

    private void delete(String directory) {
        server.objects("backups", "prod/" + directory).forEach(name -> server.delete("backups", name));
    }

    @Test
    void protectionIsConfirmedAndShown() throws IOException {
        String settings = "cluster: {name: shop}\nrepository: {url: '%s', protectFor: %s}\n";
        Path file = folder.resolve("jangada.yaml");
        String config = " --config " + file;
        for (String wrong : List.of(
                settings.formatted(url, "3000d"), settings.formatted(url, "30m"), settings.formatted("/srv", "30d"))) {
            Files.writeString(file, wrong);
            CliResult refused = run("config check" + config);
            assertThat(refused.code()).isEqualTo(2);
            assertThat(refused.out()).contains("line 2: repository.protectFor");
        }
        Files.writeString(file, settings.formatted(url, "30d"));
        assertThat(run("config check" + config).out()).contains("compliance mode for up to 37 days");

        CliResult unconfirmed = run("repository protect" + config);
        assertThat(unconfirmed.code()).isNotZero();
        assertThat(unconfirmed.err()).contains("not even its owner");
        assertThat(run("repository protect --yes" + config).out()).startsWith("Protected until");
        assertThat(run("backup prune --dry-run" + config).out()).contains("this frees nothing until they expire");
        assertThat(run("status --timeout 120s" + noCluster() + config).out())
                .containsPattern("object lock +on +protected until");
    }

    private Suggestions configure(String repository) throws IOException {
        Path file = Files.writeString(
                folder.resolve("jangada.yaml"),
                "cluster: {name: shop, kubeconfig: /none}\nrepository: {" + repository + "}\n");
        return new Suggestions(
                Map.of("HOME", folder.toString(), "JANGADA_PASSWORD", PASSPHRASE),
                List.of("--config", file.toString()));
    }

    @Test
    void statusSuggestsWhatRenewsTheLocks() throws IOException {
        configure("url: '%s', protectFor: 1d".formatted(url)).solve(FindingType.LOCKS_UNCHECKED);
        Suggestions advice = configure("url: '%s', protectFor: 30d".formatted(url));
        advice.solve(FindingType.LOCKS_END);

        // As a mirror does, which sets no locks.
        for (Path file : files(RELEASED.resolve("snapshots"))) {
            server.put("backups", "prod/" + RELEASED.relativize(file), Files.readAllBytes(file));
        }
        // Otherwise the finding would end only if the renewal came in a later second than the upload.
        assertThat(advice.follow(FindingType.LOCKS_MISSING))
                .contains(files(RELEASED.resolve("snapshots")).size() + " were set");
        assertThat(run("status --timeout 120s --config " + folder.resolve("jangada.yaml"))
                        .out())
                .containsPattern("object lock +on +protected until");

        server.createBucket("plain");
        String plain = "s3:" + server.endpoint() + "/plain";
        assertThat(run("repository init -r " + plain).code()).isZero();
        advice = configure("url: '%s', protectFor: 30d".formatted(plain));
        var _ = run("schedule run --config " + folder.resolve("jangada.yaml"));
        assertThat(advice.follow(FindingType.LOCKS_FAILED)).contains("object lock");
    }

    @ParameterizedTest
    @CsvSource({"OLD_VERSIONS, volumes/data/", "FILES_HIDDEN, snapshots/"})
    void statusSuggestsTheRescue(FindingType type, String lost) throws IOException {
        Suggestions advice = configure("url: '%s'".formatted(url));
        delete(lost);
        var _ = run("repository check -r " + url);
        Path rescued = folder.resolve("rescued");

        CliResult rescue = advice.run(advice.text(type).replace("DIRECTORY", rescued.toString()));

        assertThat(rescue.out()).as(rescue.err()).contains("Rescued 4 backups and 5 volume backups");
        assertThat(run("repository check -r " + rescued).code()).isZero();
    }

    @Test
    void onAnIntactMachineTheRescueUsesTheSettingsAndSaysHowToChangeThem() throws IOException {
        Path file = Files.createDirectories(folder.resolve(".config/jangada/clusters/shop"))
                .resolve("jangada.yaml");
        Path passphrase = Files.writeString(folder.resolve("passphrase"), PASSPHRASE);
        Files.setPosixFilePermissions(passphrase, PosixFilePermissions.fromString("rw-------"));
        String settings = "cluster: {kubeconfig: /none}\nrepository: {url: '%s', passwordFile: '%s'}\n";
        Files.writeString(file, settings.formatted(url, passphrase) + "copies: [{name: disk, url: /none}]\n");
        delete("");
        Function<String, CliResult> withoutPassphrase =
                command -> CliResult.withEnvironment(Map.of("HOME", folder.toString()), false, command.split(" "));
        Path rescued = folder.resolve("rescued");

        assertThat(withoutPassphrase.apply("backup list").err()).containsPattern("--to DIRECTORY\n *If it is lost");
        CliResult rescue = withoutPassphrase.apply("repository rescue -r " + url + " --to " + rescued);

        assertThat(rescue.code()).as(rescue.err()).isZero();
        assertThat(rescue.err())
                .contains("set repository.url to " + rescued + " in " + file)
                .doesNotContain("setup -r");
        Files.writeString(file, settings.formatted(rescued, passphrase));
        assertThat(withoutPassphrase.apply("backup list -o json").out()).contains("\"shop\"");
    }

    @Test
    @Tag("nightly")
    void aPruneShowsTheOldVersionsAndThatNothingRemovesThem() {
        CliResult prune = run("backup prune --yes -r " + url);

        assertThat(prune.out()).contains("Old versions take").doesNotContain("This frees", "freed.");
        assertThat(prune.err()).containsOnlyOnce("the bucket keeps growing");
    }

    @Test
    void everyLossNamesTheRescueWhichBringsEverythingBack() throws IOException {
        assertThat(run("backup list -r " + url).err()).doesNotContain("rescue");
        delete("volumes/data/");
        namesTheRescue("repository check", 4);
        delete("snapshots/");
        namesTheRescue("backup list", 0);
        server.objects("backups", "prod/").forEach(name -> server.put("backups", name, new byte[200]));
        namesTheRescue("backup list", 4);
        delete("");
        namesTheRescue("repository info", 4);
        namesTheRescue("repository init", 5);
        namesTheRescue("setup --yes --no-schedule" + noCluster(), 5);

        Path rescued = folder.resolve("rescued");
        CliResult rescue = run("repository rescue -r " + url + " --to " + rescued);

        assertThat(rescue.code()).as(rescue.err()).isZero();
        assertThat(rescue.out()).contains("RECEIVED", "completely", "Rescued the changes of");
        assertThat(rescue.err()).contains("jangada setup -r " + rescued).doesNotContain("warning");
        CliResult check = run("repository check --read-data -r " + rescued);
        assertThat(check.code()).as(check.out() + check.err()).isZero();
        assertThat(rescue.out()).contains("Rescued 4 backups and 5 volume backups");
        assertThat(backups(rescued)).hasSize(4).isEqualTo(backups(folder.resolve("original")));

        CliResult again = run("repository rescue -o json -r " + url + " --to " + rescued);
        assertThat(Json.mapper().readTree(again.out()).findValuesAsText("state"))
                .isNotEmpty()
                .containsOnly("complete");
    }
}
