package dev.jangada.backup.changes;

import static dev.jangada.problem.Problems.hasProblem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.play.PlainRepository;
import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.s3.S3Backend;
import dev.jangada.repository.backend.s3.S3Location;
import dev.jangada.repository.check.PackSelection;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;

/** The change log on a real S3 server, for a user with the policy of {@code docs/en/s3.md}. */
@Tag("release")
@Tag("continuous-backup")
@Standalone
class FoldOnS3Test {
    @AutoClose
    private final S3Gateway server = S3Gateway.start();

    @Test
    void foldsWithAndWithoutPermissionToDeleteAndAfterAnOutage(@TempDir Path root) throws ReflectiveOperationException {
        server.createBucket("raft");
        allowDeletionIn("");
        Repository.init(bucket(), PlainRepository.PASSPHRASE.toCharArray(), PlainRepository.options())
                .repository()
                .close();
        allowDeletionIn("locks/");
        var recording = new Recording(root, bucket());
        try (Repository repository = recording.repository) {
            assertThat(recording.files(3, 6).fold()).isEqualTo(new FoldResult(2, 0, List.of()));

            FoldResult refused = recording.files(9).fold();
            assertThat(refused.folded()).isEqualTo(1);
            assertThat(refused.warnings()).singleElement().satisfies(hasProblem(ChangesMessage.CHANGES_NOT_DELETED));
            assertThat(repository.recent().list()).hasSize(3);
            assertThat(recording.read(0, 9)).isEqualTo(Recording.history(0, 9));

            server.kill();
            // A revision of this history takes a minute.
            assertThatThrownBy(() -> recording.files(39)).isInstanceOf(Problem.class);
            assertThatThrownBy(() -> recording.files(69)).isInstanceOf(Problem.class);
            assertThatThrownBy(recording::fold).isInstanceOf(Problem.class);
            server.restart();
            allowDeletionIn("locks/", "recent/");

            assertThat(recording.files(70).fold()).isEqualTo(new FoldResult(3, 3, List.of()));
            assertThat(recording.fold()).isEqualTo(new FoldResult(0, 3, List.of()));
            assertThat(repository.recent().list()).isEmpty();
            assertThat(recording.read(0, 70)).isEqualTo(Recording.history(0, 70));
            assertThat(repository.check(PackSelection.all()).findings()).isEmpty();
        }
    }

    private void allowDeletionIn(String... directories) {
        String deletable = Stream.of(directories)
                .map(directory -> "\"arn:aws:s3:::raft/r/" + directory + "*\"")
                .collect(Collectors.joining(","));
        String policy = """
            {"Version":"2012-10-17","Statement":[
            {"Effect":"Allow","Principal":"*","Action":"s3:ListBucket","Resource":"arn:aws:s3:::raft"},
            {"Effect":"Allow","Principal":"*","Action":["s3:GetObject","s3:PutObject"],"Resource":"arn:aws:s3:::raft/r/*"},
            {"Effect":"Allow","Principal":"*","Action":"s3:DeleteObject","Resource":[%s]}]}
            """.formatted(deletable);
        assertThat(server.send("PUT", "/raft?policy=", Map.of(), policy.getBytes(UTF_8))
                        .statusCode())
                .isEqualTo(204);
    }

    /** The lab's only user is exempt from policies, and the public constructor cannot be anonymous. */
    private Backend bucket() throws ReflectiveOperationException {
        var constructor = S3Backend.class.getDeclaredConstructor(S3Location.class, AwsCredentialsProvider.class);
        constructor.setAccessible(true);
        return constructor.newInstance(
                new S3Location(URI.create(server.endpoint()), "raft", "r", S3Gateway.REGION, Optional.empty()),
                AnonymousCredentialsProvider.create());
    }
}
