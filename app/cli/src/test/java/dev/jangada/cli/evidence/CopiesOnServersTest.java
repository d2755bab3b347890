package dev.jangada.cli.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.cli.CliResult;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.files.AtomicFile;
import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.SftpHost;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.StorageServer;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A second machine pulls from a server that it may only read, to a bucket with its own CA and to an append-only server. */
@Tag("nightly")
@Tag("storage")
@Standalone
class CopiesOnServersTest {
    @Test
    void eachNightWorksWithoutAWarning(@TempDir Path folder) throws IOException {
        RepositoryFixture first = RepositoryFixture.in(Files.createDirectory(folder.resolve("first")), "");
        RepositoryFixture vault = RepositoryFixture.in(Files.createDirectory(folder.resolve("vault")), "");
        Instant start = Instant.now().minus(Duration.ofHours(5));
        IntStream.range(0, 3)
                .forEach(hour -> first.backup(
                        start.plus(Duration.ofHours(hour)).toString(), true, Optional.of(Evidence.Verdict.OK)));
        try (Repository repository = first.open()) {
            ChangeWriter writer = ChangeWriter.open(repository, "production", folder.resolve("spool"), 0);
            writer.begin("1", 0, start);
            for (int hour = 1; hour <= 3; hour++) {
                Instant time = start.plus(Duration.ofHours(hour));
                writer.fold(time, "jangada test");
                writer.append(List.of(Change.deletion(hour, 0, new byte[] {'k'}, time)));
                writer.flush();
            }
        }
        try (SftpHost source = SftpHost.start("-R");
                S3Gateway s3 = S3Gateway.startWithTls();
                StorageServer rest = StorageServer.rest(vault.folder(), "--append-only")) {
            s3.createBucket("copies");
            AtomicFile.replace(
                    folder.resolve("bucket.env"),
                    "AWS_ACCESS_KEY_ID=%s\nAWS_SECRET_ACCESS_KEY=%s\n"
                            .formatted(s3.accessKey(), s3.secretKey())
                            .getBytes(StandardCharsets.UTF_8));
            AtomicFile.replace(folder.resolve("other"), "another passphrase".getBytes(StandardCharsets.UTF_8));
            Path settings = Files.writeString(folder.resolve("jangada.yaml"), """
                cluster: {name: production}
                repository: {url: '%s', passwordFile: first/passphrase}
                retention: {keepLast: 1}
                schedule: {copyOnly: true}
                copies:
                  - {name: bucket, url: 's3:%s/copies', caFile: '%s', credentialsFile: bucket.env, passwordFile: other}
                  - {name: vault, url: 'rest:%s/repository'}
                """.formatted(
                            source.url(first.repository()), s3.endpoint(), s3.caFile(), rest.endpoint()));
            Function<String, CliResult> jangada = words -> CliResult.withEnvironment(
                    Map.of(
                            "HOME",
                            source.home().toString(),
                            "XDG_STATE_HOME",
                            folder.resolve("state").toString()),
                    false,
                    (words + " --config " + settings).split(" ", -1));
            assertThat(jangada.apply("repository init -r bucket").code()).isZero();

            assertThat(quiet(jangada.apply("schedule run")))
                    .containsPattern("bucket: copy +done.*3 backups")
                    .containsPattern("bucket: forget +done.*2 backups removed")
                    .containsPattern("vault: copy +done.*3 backups")
                    .containsPattern("vault: forget +skipped: the copy is append-only");
            assertThat(vault.run("backup", "forget", "--keep-last", "1", "--yes")
                            .code())
                    .isZero();

            assertThat(quiet(jangada.apply("schedule run")))
                    .containsPattern("bucket: copy +done.*no new backups")
                    .containsPattern("vault: copy +done.*no new backups");
            assertThat(jangada.apply("status").out())
                    .containsPattern("bucket +on +backups 4 h, changes 3 h")
                    .containsPattern("vault +on +backups 4 h, changes 4 h");
            assertThat(quiet(jangada.apply("repository check --read-data -r bucket")))
                    .isNotEmpty();
            assertThat(vault.repository().resolve("recent").toFile().list()).isNullOrEmpty();
        }
    }

    private static String quiet(CliResult result) {
        assertThat(result.code()).as(result.out() + result.err()).isZero();
        assertThat(result.out() + result.err()).doesNotContainIgnoringCase("warning");
        return result.out();
    }
}
