package dev.jangada.operations.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.settings.ParsedSettings;
import dev.jangada.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code jangada.yaml} accepts can be used: a mistake is reported with its line, and not when a backup begins. */
@Tag("gate")
@Tag("repository")
class SettingsValuesTest {

    @TempDir
    private Path folder;

    private Path settings(String text) throws IOException {
        return Files.writeString(folder.resolve("jangada.yaml"), text);
    }

    private static boolean isAccepted(Path file) {
        ParsedSettings read = SettingsFile.read(file, Path.of("/home/me"));
        assertThat(read.mistakes()).allMatch(mistake -> mistake.line() == 1);
        return read.mistakes().isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backups",
                "/srv/a b",
                "~/backups",
                "local:backups",
                "s3:host/bucket",
                "s3:https://host:9000/b/p/q",
                "s3:http://10.0.0.1/b//p",
                "s3:[::1]:9000/b",
                "s3:[1:2]/b",
                "s3:store_1/b",
                "s3:host-/b",
                "s3:1.2/b",
                "s3:host/b%zz",
                "s3:host/b{1}",
                "s3:host/b|c",
                "s3:host/cópias",
                "s3:host:99999/b",
                "s3:.../b",
                "s3:host//b",
                "s3:host",
                "s3://host/b",
                "sftp:host:/x",
                "sftp://a@host:22//x%20y",
                "sftp://host/%0a",
                "sftp://a%zz@host/x",
                "sftp://[::1]:99999/x",
                "sftp:host:~/x",
                "rest:http://host:8000/a/",
                "rest:https://host:99999/",
                "rest:http://store_1/",
                "rest:https://host/a%zz",
                "rclone:remote:a b",
                "rclone:remote",
                "https://host/b",
                "s3:https://a:b@host/b",
                "a\\0b"
            })
    void everyRepositoryThatIsAcceptedIsALocation(String url) throws IOException {
        Path file = settings("repository: {url: \"" + url + "\"}\n");
        if (isAccepted(file)) {
            var opener =
                    new RepositoryOpener(new FakeUser().setup(Map.of(), Optional.of(file)), RepositoryOverrides.NONE);
            assertThat(opener.location().toString()).isNotEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host",
                "host:2379",
                "https://host",
                "http://host:1/",
                "[::1]:2379",
                "[1:2]",
                "[:::]",
                "store_1",
                "-",
                "host-",
                "1.2.3",
                "host:99999",
                "...",
                "ftp://host",
                "host/path",
                "a b"
            })
    void everyEndpointThatIsAcceptedIsAnAddress(String endpoint) throws IOException {
        Path file = settings("cluster: {etcd: {endpoints: \"" + endpoint + "\"}}\n");
        if (isAccepted(file)) {
            var user = new FakeUser().setup(Map.of(), Optional.of(file));
            assertThat(new EtcdFinder(user, EtcdOverrides.NONE).find()).isPresent();
        }
    }

    @Test
    void relativePathsStartFromTheFolderOfTheFile() throws IOException {
        Path file = settings("repository: {url: 'local:backups', bucketLookup: dns}\n");
        var user = new FakeUser().setup(Map.of(), Optional.of(file));
        assertThat(new RepositoryOpener(user, RepositoryOverrides.NONE).location())
                .hasToString(folder.resolve("backups").toString());
    }
}
