package dev.jangada.volumes.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.filetree.restore.TreeRestore;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.lab.S3Gateway;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.StorageOptions;
import dev.jangada.repository.backend.s3.BucketLookup;
import dev.jangada.volumes.mover.CaptureTask;
import dev.jangada.volumes.mover.VolumeLocation;
import dev.jangada.volumes.worker.WorkerProtocol.Reply;
import dev.jangada.volumes.worker.WorkerProtocol.Request;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A worker in this process, with this machine as its node and a real S3 server. {@code JobsOnHostTest} runs it in a Job. */
@Tag("release")
@Tag("volume-jobs")
@Tag("lab")
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class WorkerTest {
    private static final String PASSPHRASE = "a senha do cais";

    private final S3Gateway s3 = S3Gateway.startWithTls();

    @AfterAll
    void stop() {
        s3.close();
    }

    private RepositoryLocation location(String bucket, Path folder) throws IOException {
        s3.createBucket(bucket);
        Files.writeString(
                folder.resolve("credentials"),
                "AWS_ACCESS_KEY_ID=%s\nAWS_SECRET_ACCESS_KEY=%s\nRESTIC_PASSWORD=%s\n"
                        .formatted(s3.accessKey(), s3.secretKey(), PASSPHRASE));
        Files.writeString(
                folder.resolve("ca.pem"),
                Files.readString(s3.caFile()) + "-----BEGIN PRIVATE KEY-----\nc2VjcmV0\n-----END PRIVATE KEY-----\n");
        return RepositoryLocation.parse(
                "s3:" + s3.endpoint() + "/" + bucket,
                StorageOptions.NONE
                        .withCaFile(Optional.of(folder.resolve("ca.pem")))
                        .withCredentialsFile(Optional.of(folder.resolve("credentials"))));
    }

    private static Repository init(RepositoryLocation location) {
        return Repository.init(location.connect(), PASSPHRASE.toCharArray(), RepositoryOptions.defaults())
                .repository();
    }

    private static Request.Open open(RepositoryLocation location, Repository outer, Path folder) {
        return new Request.Open(
                WorkerProtocol.VERSION,
                "node1",
                "pod",
                WorkerStorage.of(
                        location,
                        folder.resolve("credentials"),
                        outer.nestedRepository().access()));
    }

    /** Returns the replies without those about progress. */
    private static List<Reply> serve(Path folder, Request... requests) throws IOException {
        var input = new ByteArrayOutputStream();
        Stream.of(requests).map(WorkerProtocol::line).forEach(input::writeBytes);
        var output = new ByteArrayOutputStream();
        Worker.serve(
                new ByteArrayInputStream(input.toByteArray()),
                output,
                Path.of("/"),
                Files.createTempDirectory(folder, "secrets"),
                Files.createTempDirectory(folder, "cache"));
        var lines = new ByteArrayInputStream(output.toByteArray());
        var replies = new ArrayList<Reply>();
        while (lines.available() > 0) {
            replies.add(WorkerProtocol.read(lines, Reply.class).orElseThrow());
        }
        replies.removeIf(Reply.Progress.class::isInstance);
        return replies;
    }

    private static VolumeLocation at(Path directory) {
        return new VolumeLocation(directory.toString(), false, false, false, ExcludedPaths.of(List.of("*.tmp")));
    }

    @Test
    void storesDataWithoutASnapshotAndRestoresIt(@TempDir Path folder) throws IOException {
        RepositoryLocation location = location("data", folder);
        Path volume = Files.createDirectory(folder.resolve("volume"));
        Files.writeString(volume.resolve("line\nbreak"), "kept");
        Files.writeString(volume.resolve("a.tmp"), "excluded");
        try (Repository outer = init(location)) {
            Request.Open open = open(location, outer, folder);

            var stored =
                    (Reply.Captured) serve(folder, open, new Request.Capture(at(volume), "data", null, "", null, 0))
                            .getLast();
            CaptureTask.Result first = stored.result();
            CapturedTree tree = first.tree();
            Path target = Files.createDirectory(folder.resolve("target"));
            List<Reply> replies = serve(
                    folder,
                    open,
                    new Request.Capture(at(volume), "data", tree.node(), tree.fingerprint(), null, 0),
                    new Request.Restore(
                            at(target), tree.node(), List.of(), TreeRestore.Existing.REPLACE, ExcludedPaths.NONE, null),
                    new Request.Capture(at(folder.resolve("missing")), "data", null, "", null, 0));

            assertThat(first.storedElsewhere()).isPositive();
            assertThat(((Reply.Captured) replies.get(1)).result().storedElsewhere())
                    .isZero();
            assertThat(target.toFile().list()).containsExactly("line\nbreak");
            assertThat(target.resolve("line\nbreak")).hasContent("kept");
            Problem failure = ((Reply.Failed) replies.getLast()).problem();
            assertThat(failure.code()).isEqualTo(TreeMessage.NO_DIRECTORY.code());
            assertThat(failure.in(Locale.of("pt", "BR"))).contains("node1").isNotEqualTo(failure.getMessage());
            Repository volumes = outer.nested().orElseThrow();
            assertThat(stored.indexFiles()).hasSize(1);
            assertThat(new StoredTree(volumes, tree.node()).read("line\nbreak")).hasContent("kept");
            assertThat(volumes.snapshots().all()).isEmpty();
            assertThat(volumes.locks().list()).isEmpty();
        }
    }

    /** {@code OwnKeyTest} also gives restic the key as a key file. */
    @Test
    void resticCannotOpenTheOuterRepositoryWithAnythingThatAWorkerReceives(@TempDir Path folder) throws IOException {
        RepositoryLocation location = location("outer", folder);
        try (Repository outer = init(location)) {
            Request.Open open = open(location, outer, folder);
            WorkerStorage storage = open.storage();

            assertThat(new String(WorkerProtocol.line(open), StandardCharsets.UTF_8))
                    .contains("BEGIN CERTIFICATE", s3.secretKey())
                    .doesNotContain(PASSPHRASE, "PRIVATE KEY");
            assertThat(open.toString()).doesNotContain(s3.secretKey(), storage.access());
            assertThat(restic("outer", PASSPHRASE).exit()).isZero();
            for (String secret : List.of(storage.access(), storage.access().split(":", -1)[1], s3.secretKey())) {
                assertThat(restic("outer", secret).stderr()).contains("wrong password");
            }
        }
    }

    private CommandResult restic(String bucket, String password) {
        return CommandResult.of(
                List.of(
                        Parts.path("restic").toString(),
                        "--no-cache",
                        "--no-lock",
                        "--repo=" + s3.data().resolve(bucket),
                        "--password-file=/dev/stdin",
                        "snapshots"),
                password.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void refusesAnotherVersionOfTheProtocol(@TempDir Path folder) throws IOException {
        var storage = new WorkerStorage("", "", BucketLookup.AUTO, "", "", "");

        assertThat(serve(folder, new Request.Open(WorkerProtocol.VERSION + 1, "node1", "pod", storage)))
                .singleElement()
                .isInstanceOfSatisfying(
                        Reply.Failed.class,
                        failed -> assertThat(failed.reason().code())
                                .isEqualTo(WorkerMessage.WORKER_VERSION_DIFFERS.code()));
    }

    @ParameterizedTest
    @CsvSource({
        "s3:https://s3.example.org/b, true",
        "rest:https://backup.example.org/r, true",
        "s3:http://127.0.0.1:9000/b, false",
        "rest:http://localhost:8000/r, false",
        "/var/backups, false",
        "sftp:nas:/backups, false",
        "rclone:cloud:backups, false"
    })
    void onlyServersThatOtherMachinesReachAreUsedDirectly(String url, boolean isDirect) {
        assertThat(WorkerStorage.supports(RepositoryLocation.parse(url))).isEqualTo(isDirect);
    }
}
