package dev.jangada.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.s3.BucketLookup;
import dev.jangada.repository.backend.s3.S3Location;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("repository")
class RepositoryLocationTest {

    private static RepositoryLocation parse(String text) {
        return RepositoryLocation.parse(text);
    }

    @Test
    void pathsAndBuckets() {
        assertThat(parse("/backup/raft")).isEqualTo(new RepositoryLocation.Directory(Path.of("/backup/raft")));
        assertThat(parse("raft")).hasToString("raft");
        assertThat(parse("s3:https://s3.example.org:9000/bucket/a/b/"))
                .hasToString("s3:https://s3.example.org:9000/bucket/a/b");
        assertThat(parse("s3:s3.example.org/bucket")).hasToString("s3:https://s3.example.org/bucket");
        assertThat(parse("s3://s3.example.org/bucket")).hasToString("s3:https://s3.example.org/bucket");
        assertThat(parse("s3:http://10.0.0.1/bucket"))
                .isInstanceOfSatisfying(RepositoryLocation.Bucket.class, bucket -> {
                    assertThat(bucket.location().region()).isEqualTo(S3Location.DEFAULT_REGION);
                    assertThat(bucket.location().prefix()).isEmpty();
                });
    }

    /** Source: restic's documentation, "Preparing a new repository". */
    @ParameterizedTest
    @CsvSource({
        "sftp:user@host:/srv/restic-repo/, sftp:user@host:/srv/restic-repo",
        "sftp:host:./a//b, sftp:host:a/b",
        "sftp:user@domain@host:/a@b, sftp:user@domain@host:/a@b",
        "sftp://user@host/dir/subdir, sftp:user@host:dir/subdir",
        "sftp://host//a%20b, sftp:host:/a b",
        "sftp://user@[::1]:2222//srv/restic-repo, sftp://user@[::1]:2222//srv/restic-repo",
        "sftp://host:22/100%25, sftp://host:22/100%25",
        "rest:http://host:8000, rest:http://host:8000/",
        "rest:https://host/my_backup_repo/, rest:https://host/my_backup_repo",
        "rclone:b2prod:yggdrasil/foo/bar/, rclone:b2prod:yggdrasil/foo/bar",
        "rclone:nas:/srv//a, rclone:nas:/srv/a",
        "rclone:remote:, rclone:remote:"
    })
    void resticsSpellings(String text, String shown) {
        assertThat(parse(text)).hasToString(shown).isEqualTo(parse(shown));
        assertThat(RepositoryLocation.isDirectory(text)).isFalse();
    }

    @Test
    void whatIsNoPlaceIsOneSentenceWithoutPasswords() {
        for (String bad : new String[] {
            "",
            " ",
            "s3:",
            "s3:https://host",
            "s3:ftp://host/bucket",
            "sftp:host",
            "sftp:host:",
            "sftp:host:~/x",
            "sftp:-oProxyCommand=x:/x",
            "sftp://host",
            "sftp://host:0/x",
            "sftp://host/%zz",
            "sftp://host/a%0Ab",
            "rest:host/x",
            "rest:ftp://host/",
            "rest:http://host:99999/",
            "rest:http://host/?a",
            "rclone:backups",
            "rclone:--config=x:y",
            "b2:bucket:x",
            "azure:container:/",
            "gs:bucket:/",
            "s3:https:// /b",
            "s3://bucket/prefix"
        }) {
            assertThatThrownBy(() -> parse(bad))
                    .as(bad)
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(problem.exitCode()).isEqualTo(ExitCode.USAGE));
        }
        for (String secret : List.of(
                "s3:https://me:geheim@host/bucket",
                "rest:https://me:geheim@host/",
                "rest:https://me:ge/geheim@host/",
                "rest:me:geheim@host",
                "rest:https://host/?token=geheim",
                "sftp://me:geheim@host/x",
                "sftp:me:geheim@host:/x",
                "rclone::azureblob,key=geheim:x",
                "rclone:remote,pass=geheim:x")) {
            assertThatThrownBy(() -> parse(secret)).isInstanceOf(Problem.class).hasMessageNotContaining("geheim");
        }
    }

    @Test
    void onlyPlainHttpToAnotherMachineIsOpenToTheNetwork() {
        assertThat(parse("s3:http://10.0.0.1/bucket").isOpenToTheNetwork()).isTrue();
        assertThat(parse("rest:http://10.0.0.1/").isOpenToTheNetwork()).isTrue();
        for (String safe :
                new String[] {"/srv/repo", "s3:https://10.0.0.1/bucket", "s3:http://127.0.0.1:9000/bucket"}) {
            assertThat(parse(safe).isOpenToTheNetwork()).as(safe).isFalse();
        }
    }

    @Test
    void aDirectoryMayHaveResticsPrefix() {
        assertThat(parse("local:/srv/repo")).isEqualTo(new RepositoryLocation.Directory(Path.of("/srv/repo")));
    }

    /** A server of Amazon takes requests for its own region only, whatever else is set. */
    @Test
    void theRegionIsThatOfAmazonsServer() {
        assertThat(RepositoryLocation.parse(
                        "s3:s3.eu-central-1.amazonaws.com/raft",
                        StorageOptions.NONE.withBucket(Optional.of("us-east-2"), BucketLookup.AUTO)))
                .isInstanceOfSatisfying(
                        RepositoryLocation.Bucket.class,
                        bucket -> assertThat(bucket.location().region()).isEqualTo("eu-central-1"));
    }
}
