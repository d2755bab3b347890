package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.status.FindingType;
import dev.jangada.cli.CliResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeArchiveClasses;
import dev.jangada.lab.FakeArchiveClasses.Access;
import dev.jangada.lab.S3Gateway;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands on a real S3 server behind {@link FakeArchiveClasses}. */
@Tag("release")
@Tag("storage")
@Tag("lab")
@Timeout(600)
@SuppressWarnings("NullAway.Init") // start() sets the fields
class ArchivedBackupsTest {

    @AutoClose
    private static final ControlPlane CLUSTER = ControlPlane.start(options -> options.withoutControllerManager());

    @AutoClose
    private final S3Gateway server = S3Gateway.start();

    @AutoClose
    private final FakeArchiveClasses archive = new FakeArchiveClasses(server);

    @TempDir
    private Path folder;

    private BackupFixture user;
    private String old;

    @BeforeEach
    void start() throws IOException {
        server.createBucket("cais");
        System.setProperty("aws.accessKeyId", server.accessKey());
        System.setProperty("aws.secretAccessKey", server.secretKey());
        user = BackupFixture.inBucket(folder, CLUSTER, server, "s3:" + archive.endpoint() + "/cais/r");
        user.init();
        old = user.create().path("id").asText();
    }

    @AfterEach
    void forgetCredentials() {
        System.clearProperty("aws.accessKeyId");
        System.clearProperty("aws.secretAccessKey");
    }

    /** Intelligent-Tiering lists its archive tiers under its own name, so only a read shows them. */
    @ParameterizedTest
    @ValueSource(strings = {"GLACIER", "INTELLIGENT_TIERING"})
    void anArchivedBackupIsReportedUntilItCanBeRead(String storageClass) {
        List<String> packs = server.objects("cais", "r/data/");
        archive.transition(packs, storageClass, Access.ARCHIVED);

        CliResult check = user.run("repository", "check", "--read-data", "-o", "json");
        assertThat(check.code()).as("%s", check).isEqualTo(ExitCode.INCOMPLETE.code());
        JsonNode report = BackupFixture.json(check.out());
        assertThat(report.path("sound").asBoolean()).isFalse();
        assertThat(report.path("findings")).isEmpty();
        assertThat(report.at("/archived/packs").asInt()).isEqualTo(packs.size());
        assertThat(report.at("/archived/snapshots").toString()).contains(old);
        assertThat(user.suggestions().text(FindingType.DATA_ARCHIVED)).contains(old.substring(0, 8));

        CliResult verify = user.run("backup", "verify", old);
        assertThat(verify.code()).isNotZero();
        assertThat(verify.err()).contains("archive storage class");
        assertThat(flaws()).containsExactly("archived");

        CliResult created = user.run("backup", "create");
        assertThat(created.code()).as("%s", created).isIn(ExitCode.DONE.code(), ExitCode.INCOMPLETE.code());
        assertThat(user.must("backup", "verify")).contains("is intact").doesNotContain(old.substring(0, 8));

        archive.reset();
        user.must("repository", "check");
        assertThat(user.suggestions().finding(FindingType.DATA_ARCHIVED)).isEmpty();
        assertThat(flaws()).isEmpty();
        user.must("backup", "verify", old);
    }

    @Test
    void aRuleForTheWholeBucketStopsNoBackup() {
        for (String directory : List.of("r/data/", "r/index/")) {
            archive.transition(server.objects("cais", directory), "DEEP_ARCHIVE", Access.ARCHIVED);
        }

        CliResult created = user.run("backup", "create");
        assertThat(created.code()).as("%s", created).isIn(ExitCode.DONE.code(), ExitCode.INCOMPLETE.code());
        user.must("backup", "verify");
        CliResult check = user.run("repository", "check");
        assertThat(check.code()).as("%s", check).isEqualTo(ExitCode.INCOMPLETE.code());
        assertThat(check.err()).contains("lifecycle rule").doesNotContain("repository repair");
        assertThat(flaws()).containsExactly("archived");

        archive.reset();
        user.must("repository", "check", "--read-data");
        assertThat(flaws()).isEmpty();
    }

    private List<String> flaws() {
        return BackupFixture.json(user.run("backup", "list", "-o", "json").out())
                .path("backups")
                .valueStream()
                .filter(backup -> backup.path("id").asText().equals(old))
                .findFirst()
                .orElseThrow()
                .path("flaws")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }
}
