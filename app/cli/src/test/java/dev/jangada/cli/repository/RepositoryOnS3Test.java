package dev.jangada.cli.repository;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.S3Gateway;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands on a bucket behind TLS with a private authority, named in the settings. */
@Tag("release")
@Tag("storage")
@Tag("lab")
class RepositoryOnS3Test {

    @TempDir
    Path folder;

    private S3Gateway server;

    @BeforeEach
    void start() {
        server = S3Gateway.startWithTls();
        server.createBucket("backups");
        // The first place where the usual chain of credentials looks.
        System.setProperty("aws.accessKeyId", server.accessKey());
        System.setProperty("aws.secretAccessKey", server.secretKey());
    }

    @AfterEach
    void stop() {
        System.clearProperty("aws.accessKeyId");
        System.clearProperty("aws.secretAccessKey");
        server.close();
    }

    @Test
    void whereNobodyCanPromiseToBeTheOnlyOneThatIsTold() throws IOException {
        Path passphrase = Files.writeString(folder.resolve("passphrase"), "correct horse\n");
        Files.setPosixFilePermissions(passphrase, PosixFilePermissions.fromString("rw-------"));
        try (FakeS3WithoutConditionalPuts old = FakeS3WithoutConditionalPuts.before(server)) {
            String[] init = {
                "repository",
                "init",
                "--no-cache",
                "-r",
                "s3:" + old.endpoint() + "/backups/old",
                "--password-file",
                passphrase.toString()
            };
            CliResult made = jangada(init);
            assertThat(made.code()).as(made.err()).isZero();
            assertThat(old.refused()).isEqualTo(1);
            assertThat(made.out()).contains(" at s3:" + old.endpoint());
            assertThat(made.err()).contains("cannot prevent two repositories from being created at the same place");
            CliResult again = jangada(init);
            assertThat(again.code()).isEqualTo(5);
            assertThat(again.err()).contains("is already a repository").hasLineCount(1);
        }
        CliResult guarded = jangada(
                "repository",
                "init",
                "--no-cache",
                "-r",
                "s3:" + server.endpoint() + "/backups/new",
                "--password-file",
                passphrase.toString(),
                "--repository-ca-file",
                server.caFile().toString());
        assertThat(guarded.code()).as(guarded.err()).isZero();
        assertThat(guarded.err()).doesNotContain("cannot prevent");
    }

    @Test
    void configInitCreatesTheRepositoryInABucket() throws IOException {
        Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), "current-context: lab\n");
        Map<String, String> home = Map.of("HOME", folder.toString(), "KUBECONFIG", kubeconfig.toString());
        String config = folder.resolve("jangada.yaml").toString();
        // Without TLS: config init has no option for a private CA.
        try (FakeS3WithoutConditionalPuts plain = FakeS3WithoutConditionalPuts.before(server)) {
            String url = "s3:" + plain.endpoint() + "/backups/lab";
            CliResult made = CliResult.withEnvironment(home, false, "config", "init", config, "-r", url);
            assertThat(made.code()).as(made.err()).isZero();
            assertThat(made.out()).contains(url);
            assertThat(made.err()).doesNotContain("same disk");
            CliResult info = CliResult.withEnvironment(home, false, "repository", "info", "--config", config);
            assertThat(info.code()).as(info.err()).isZero();
        }
    }

    @Test
    void setupCreatesTheRepositoryInABucketWithAPrivateCa() {
        try (ControlPlane cluster = ControlPlane.start(options -> options.withoutControllerManager())) {
            Map<String, String> home = Map.of(
                    "HOME",
                    folder.toString(),
                    "KUBECONFIG",
                    cluster.kubeconfig().toString());
            String setup = "setup --yes --no-schedule -r s3:" + server.endpoint() + "/backups/setup";

            assertThat(CliResult.withEnvironment(home, false, setup.split(" ")).err())
                    .contains("--repository-ca-file");
            CliResult made = CliResult.withEnvironment(
                    home, false, (setup + " --repository-ca-file " + server.caFile()).split(" "));

            assertThat(made.code()).as(made.out() + made.err()).isZero();
            assertThat(made.out()).containsPattern("on +objects, verification").doesNotContain("same disk");
        }
    }

    @Test
    void settingsNameBucketAuthorityAndPassphrase() throws IOException {
        Path passphrase = Files.writeString(folder.resolve("passphrase"), "correct horse\n");
        Files.setPosixFilePermissions(passphrase, PosixFilePermissions.fromString("rw-------"));
        String url = "s3:" + server.endpoint() + "/backups/production";
        String config = Files.writeString(folder.resolve("jangada.yaml"), """
                repository:
                  url: %s
                  passwordFile: passphrase
                  caFile: %s
                  cache: cache
                """.formatted(url, server.caFile()))
                .toString();
        CliResult made = jangada("repository", "init", "--config", config);
        assertThat(made.code()).as(made.err()).isZero();
        var restic = new ResticCli(
                url,
                "correct horse",
                Map.of("AWS_ACCESS_KEY_ID", server.accessKey(), "AWS_SECRET_ACCESS_KEY", server.secretKey()),
                List.of("--cacert", server.caFile().toString()));
        restic.must("backup", passphrase.toString());
        CliResult info = jangada("repository", "info", "--config", config, "-o", "json");
        assertThat(info.code()).as(info.err()).isZero();
        assertThat(Json.mapper().readTree(info.out()).path("snapshots").asInt()).isEqualTo(1);
        assertThat(folder.resolve("cache")).isDirectory();
        assertThat(jangada("repository", "check", "--read-data", "--config", config)
                        .code())
                .isZero();
        restic.must("check", "--read-data");

        CliResult untrusted = jangada("repository", "info", "-r", url, "--password-file", passphrase.toString());
        assertThat(untrusted.code()).isEqualTo(1);
        assertThat(untrusted.err())
                .contains("is signed by an unknown CA", "--repository-ca-file", "repository.caFile")
                .hasLineCount(1);
        CliResult option = jangada(
                "repository",
                "info",
                "--no-cache",
                "-r",
                url,
                "--password-file",
                passphrase.toString(),
                "--repository-ca-file",
                server.caFile().toString());
        assertThat(option.code()).as(option.err()).isZero();
    }
}
