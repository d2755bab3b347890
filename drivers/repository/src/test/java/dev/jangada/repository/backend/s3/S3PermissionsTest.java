package dev.jangada.repository.backend.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.S3Gateway;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.NestedAccess;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.RescuedRepositories;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.FileVersion;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.LockPeriod;
import dev.jangada.repository.backend.UploadLock;
import dev.jangada.repository.backend.Versions;
import dev.jangada.repository.documents.RecentFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.lock.ProcessIdentity;
import dev.jangada.repository.play.Bucket;
import dev.jangada.repository.play.FileTree;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.repository.write.WrittenSnapshot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

/**
 * A real server that lets a user do only what a policy allows: the one that docs/en/s3.md shows, and one without any
 * right to delete. The user is the anonymous one, whom the server's policies bind as any other.
 */
@Tag("release")
@Tag("storage")
@Tag("lab")
class S3PermissionsTest {

    private static final NodeAttributes PLAIN = NodeAttributes.of(0600, Instant.EPOCH);

    private static final String LOCKS_ONLY = """
        ,{"Effect":"Allow","Principal":"*","Action":"s3:DeleteObject","Resource":"arn:aws:s3:::raft/r/locks/*"}\
        """;

    private S3Gateway gateway;
    private Bucket bucket;

    @BeforeEach
    void start() {
        gateway = S3Gateway.start();
        gateway.createBucket("raft");
        bucket = new Bucket(gateway, "raft", "r");
        Repository.init(
                        new S3Backend(bucket.location(), Bucket.credentials(gateway)),
                        Play.passphrase(),
                        Play.options())
                .repository()
                .close();
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    private void allow(String more) {
        String policy = """
            {"Version":"2012-10-17","Statement":[
            {"Effect":"Allow","Principal":"*","Action":"s3:ListBucket","Resource":"arn:aws:s3:::raft"},
            {"Effect":"Allow","Principal":"*","Action":["s3:GetObject","s3:PutObject"],"Resource":"arn:aws:s3:::raft/r/*"}%s]}\
            """.formatted(more);
        assertThat(gateway.send("PUT", "/raft?policy=", Map.of(), policy.getBytes(UTF_8))
                        .statusCode())
                .isEqualTo(204);
    }

    private Repository open(RepositoryOptions options) {
        var backend = new S3Backend(bucket.location(), AnonymousCredentialsProvider.create());
        return Repository.open(backend, Play.passphrase(), options);
    }

    private Repository openAsOwner() {
        return Repository.open(
                new S3Backend(bucket.location(), Bucket.credentials(gateway)), Play.passphrase(), Play.options());
    }

    private static WrittenSnapshot write(SnapshotWriter writer, int... files) {
        for (int file : files) {
            writer.root().file("f" + file, PLAIN, FileTree.noise(new Random(file), 50_000));
        }
        return writer.finish(Play.snapshot("x"));
    }

    @Test
    void recentFilesNeedTheirOwnPermissionToBeDeleted() throws Exception {
        String name = "0123456789abcdef-1-2";
        byte[] content = {1, 2, 3};
        allow(LOCKS_ONLY);
        try (Repository repository = open(Play.options())) {
            RecentFiles recent = repository.recent();
            recent.save(name, recent.encrypt(content));

            assertThat(recent.list()).containsOnlyKeys(name);
            assertThat(recent.read(name).orElseThrow()).isEqualTo(content);
            assertThat(recent.checkDeletePermission().orElseThrow()).hasMessageContaining("raft/r/recent/*");

            allow(LOCKS_ONLY + LOCKS_ONLY.replace("locks", "recent"));
            assertThat(recent.checkDeletePermission()).isEmpty();
            recent.remove(name);
            assertThat(recent.read(name)).isEmpty();
        }
    }

    private Map<String, Long> packs() {
        var packs = new TreeMap<String, Long>();
        try (var backend = new S3Backend(bucket.location(), Bucket.credentials(gateway))) {
            backend.list(FileKind.PACK, packs::put);
        }
        return packs;
    }

    /** Nothing was done, and whoever reads it can write the policy. */
    private static void isRefused(ThrowingCallable work, String... resources) {
        assertThatThrownBy(work).isInstanceOfSatisfying(Problem.class, problem -> {
            assertThat(problem.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(problem.code()).isEqualTo("s3-no-removal");
            assertThat(problem)
                    .hasMessageContaining(
                            "grant s3:DeleteObject on " + String.join(", ", resources) + ", or use other credentials")
                    .hasMessageContaining("nothing was changed");
        });
    }

    @Test
    void theManualsPolicyForObjectLockIsEnoughToLockPruneAndRescue() throws Exception {
        gateway.addUser("machine", "secret");
        gateway.createLockableBucket("backups");
        bucket = new Bucket(gateway, "backups", "production");
        String manual = Files.readString(Path.of("../../docs/en/s3.md"));
        String policy = manual.substring(manual.lastIndexOf("```json") + "```json".length())
                .split("```", -1)[0]
                .replace("\"Effect\"", "\"Principal\": \"machine\", \"Effect\"")
                .strip();
        assertThat(gateway.send("PUT", "/backups?policy=", Map.of(), policy.getBytes(UTF_8))
                        .statusCode())
                .isEqualTo(204);
        Supplier<Backend> user = () -> new S3Backend(
                bucket.location(), StaticCredentialsProvider.create(AwsBasicCredentials.create("machine", "secret")));
        IntFunction<RepositoryOptions> days = period -> Play.options()
                .withObjectLock(new UploadLock(new LockPeriod(Duration.ofDays(period)), Clock.systemUTC(), () -> {
                    throw new AssertionError("an upload was not locked");
                }));

        try (Repository repository =
                Repository.init(user.get(), Play.passphrase(), days.apply(1)).repository()) {
            WrittenSnapshot first;
            try (SnapshotWriter writer = repository.write()) {
                first = write(writer, 1, 2);
            }
            try (SnapshotWriter writer = repository.write()) {
                var _ = write(writer, 2);
            }
            var _ = repository.forget(List.of(first.id()));
            assertThat(repository
                            .prune(PruneOptions.DEFAULT, _ -> true)
                            .orElseThrow()
                            .repackedPacks())
                    .isEqualTo(1);
            assertThat(repository.bucket().orElseThrow().keepsVersions()).isTrue();
            assertThat(repository.bucket().orElseThrow().expire(true).warning()).isEmpty();
        }
        try (Repository repository = Repository.open(user.get(), Play.passphrase(), days.apply(30))) {
            assertThat(repository.objectLocks().renew(Optional.empty()).renewed())
                    .isPositive();
        }
        try (var rescued =
                RescuedRepositories.open(user.get(), Play.passphrase(), Play.options(), Optional.empty(), () -> {})) {
            assertThat(rescued.parts().getFirst().repository().snapshots().all())
                    .hasSize(2);
        }
    }

    @Test
    void governanceLocksAreExtendedUntilTheyMayBeConverted() {
        gateway.addUser("machine", "secret");
        gateway.createLockableBucket("backups");
        bucket = new Bucket(gateway, "backups", "production");
        Supplier<Backend> user = () -> new S3Backend(
                bucket.location(), StaticCredentialsProvider.create(AwsBasicCredentials.create("machine", "secret")));
        Consumer<String> allow =
                more -> assertThat(gateway.send("PUT", "/backups?policy=", Map.of(), """
                    {"Version":"2012-10-17","Statement":[
                    {"Effect":"Allow","Principal":"machine","Action":["s3:ListBucket","s3:ListBucketVersions"],"Resource":"arn:aws:s3:::backups"},
                    {"Effect":"Allow","Principal":"machine","Resource":"arn:aws:s3:::backups/*",
                     "Action":["s3:GetObject","s3:GetObjectVersion","s3:PutObject","s3:GetObjectRetention","s3:PutObjectRetention"%s]}]}\
                    """.formatted(more)
                                        .getBytes(UTF_8))
                                .statusCode())
                        .isEqualTo(204);
        allow.accept("");
        Repository.init(
                        new S3Backend(bucket.location(), Bucket.credentials(gateway)),
                        Play.passphrase(),
                        Play.options())
                .repository()
                .close();
        RepositoryOptions locking = Play.options()
                .withObjectLock(new UploadLock(new LockPeriod(Duration.ofDays(30)), Clock.systemUTC(), () -> {}));

        try (Backend storage = user.get();
                Repository repository = Repository.open(user.get(), Play.passphrase(), locking)) {
            Versions versions = storage.versions().orElseThrow();
            FileVersion config =
                    versions.files(FileKind.CONFIG).findFirst().orElseThrow().latest();
            FileVersion key =
                    versions.files(FileKind.KEY).findFirst().orElseThrow().latest();
            Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
            versions.replaceGovernanceLock(config, new Versions.Lock(now.plus(Duration.ofDays(14)), false));

            assertThatThrownBy(() -> repository.objectLocks().renew(Optional.empty()))
                    .hasMessageContaining("s3:BypassGovernanceRetention")
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("lock-stays-governance"));
            assertThat(versions.lockOf(config).orElseThrow().until()).isAfter(now.plus(Duration.ofDays(30)));
            assertThat(versions.lockOf(key).orElseThrow().isCompliance()).isTrue();

            allow.accept(",\"s3:BypassGovernanceRetention\"");
            assertThat(repository.objectLocks().renew(Optional.empty()).renewed())
                    .isOne();
            assertThat(versions.lockOf(config).orElseThrow().isCompliance()).isTrue();
        }
    }

    @Test
    void aBackupDeletesNothingButLocks() {
        allow(LOCKS_ONLY);
        try (Repository repository = open(Play.options())) {
            SnapshotWriter writer = repository.write();
            WrittenSnapshot first = write(writer, 1);
            writer.close();
            assertThat(writer.lockProblem()).isEmpty();
            assertThat(repository.locks().list()).isEmpty();
            assertThat(repository.tree(first.snapshot().tree()).read("f1"))
                    .hasBinaryContent(FileTree.noise(new Random(1), 50_000));

            isRefused(() -> repository.forget(List.of(first.id())), "raft/r/snapshots/*");
            assertThat(repository.locks().list()).isEmpty();
            assertThat(repository.snapshots().all()).containsOnlyKeys(first.id());
        }
        bucket.restic().mustCheckClean();
    }

    @Test
    void theNestedRepositoryNeedsOnlyThePermissionToDeleteItsOwnLocks() {
        Id stale;
        try (Repository all = openAsOwner()) {
            all.createNested();
            stale = all.keys().add("another".toCharArray());
        }
        try (var backend = new S3Backend(bucket.location(), Bucket.credentials(gateway))) {
            backend.remove(Handle.of(FileKind.KEY, stale.toString()));
        }
        allow(LOCKS_ONLY + LOCKS_ONLY.replace("locks", "volumes/locks"));
        try (Repository repository = open(Play.options())) {
            Repository nested = repository.createNested();
            SnapshotWriter writer = nested.write();
            WrittenSnapshot first = write(writer, 1);
            writer.close();

            assertThat(writer.lockProblem()).isEmpty();
            assertThat(repository.snapshots().all()).isEmpty();
            assertThat(repository.nestedRepository().problems())
                    .extracting(Problem::code)
                    .containsExactly("nested-key-stale");
            isRefused(() -> nested.forget(List.of(first.id())), "raft/r/volumes/snapshots/*");
            assertThatThrownBy(
                            () -> repository.nestedRepository().keyMigration().plan())
                    .hasMessageContainingAll("Nothing was changed", "raft/r/volumes/data/*");
        }
        bucket.restic().mustCheckClean();
        new Bucket(gateway, "raft", "r/volumes").restic().mustCheckClean();
    }

    /** The least that a Job needs, in a bucket with object lock. */
    @Test
    void aJobNeedsOnlyTheDirectoryOfTheVolumeData() {
        gateway.createLockableBucket("locked");
        var locked = new Bucket(gateway, "locked", "r");
        var period = new LockPeriod(Duration.ofDays(1));
        RepositoryOptions locking = Play.options().withObjectLock(new UploadLock(period, Clock.systemUTC(), () -> {}));
        String policy = """
                {"Version":"2012-10-17","Statement":[
                {"Effect":"Allow","Principal":{"AWS":"job"},"Action":"s3:ListBucket","Resource":"arn:aws:s3:::locked"},
                {"Effect":"Allow","Principal":{"AWS":"job"},"Action":["s3:GetObject","s3:PutObject","s3:PutObjectRetention"],"Resource":"arn:aws:s3:::locked/r/volume-data/*"},
                {"Effect":"Deny","Principal":{"AWS":"job"},"Action":["s3:GetObject","s3:PutObject"],"Resource":"arn:aws:s3:::locked/r/volume-data/keys/*"},
                {"Effect":"Allow","Principal":{"AWS":"job"},"Action":"s3:DeleteObject","Resource":"arn:aws:s3:::locked/r/volume-data/locks/*"}]}
                """;
        gateway.addUser("job", "the secret of the job");
        assertThat(gateway.send("PUT", "/locked?policy=", Map.of(), policy.getBytes(UTF_8))
                        .statusCode())
                .isEqualTo(204);
        Supplier<S3Backend> asJob = () -> new S3Backend(
                locked.location(),
                StaticCredentialsProvider.create(AwsBasicCredentials.create("job", "the secret of the job")));

        try (Repository outer = Repository.init(
                                new S3Backend(locked.location(), Bucket.credentials(gateway)),
                                Play.passphrase(),
                                locking)
                        .repository();
                Repository job = Repository.openNested(
                        asJob.get(),
                        NestedAccess.decode(outer.nestedRepository().access().encode()),
                        Play.options())) {
            SnapshotWriter writer = job.write();
            WrittenSnapshot written = write(writer, 1);
            writer.close();

            assertThat(writer.lockProblem()).isEmpty();
            assertThat(job.tree(written.snapshot().tree()).read("f1"))
                    .hasBinaryContent(FileTree.noise(new Random(1), 50_000));
            assertThat(outer.nested().orElseThrow().snapshots().all()).containsOnlyKeys(written.id());
            assertThat(outer.objectLocks().renew(Optional.empty()).renewed())
                    .as("files that were not locked yet")
                    .isZero();
        }
        assertThatThrownBy(() -> Repository.open(asJob.get(), Play.passphrase(), Play.options()))
                .hasMessageContaining("s3:GetObject");
    }

    /** What a prune would repack would lie twice in the store then, and thrice after the next. */
    @Test
    void whatMayNotDeleteSaysSoBeforeItWritesAnything() {
        WrittenSnapshot first;
        try (Repository all = openAsOwner()) {
            try (SnapshotWriter writer = all.write()) {
                first = write(writer, 1, 2, 3);
            }
            try (SnapshotWriter writer = all.write()) {
                write(writer, 1);
            }
            all.forget(List.of(first.id()));
        }
        Map<String, Long> before = packs();
        allow(LOCKS_ONLY);
        try (Repository repository = open(Play.options())) {
            for (int i = 0; i < 2; i++) {
                isRefused(
                        () -> repository.prune(new PruneOptions(0, 0), plan -> true), "raft/r/index/*, raft/r/data/*");
                isRefused(() -> repository.repairIndex(true), "raft/r/index/*");
            }
            assertThat(repository.locks().list()).isEmpty();
            isRefused(() -> Play.changePassphrase(repository.keys(), "another".toCharArray()), "raft/r/keys/*");
            assertThat(repository.keys().list()).hasSize(1);
        }
        assertThat(packs()).isEqualTo(before);
        try (Repository all = openAsOwner()) {
            var result = all.prune(
                            new PruneOptions(0, 0), plan -> !plan.repack().isEmpty())
                    .orElseThrow();
            assertThat(result.freedBytes()).isGreaterThan(90_000);
            assertThat(result.retained()).isZero();
        }
        bucket.restic().mustCheckClean();
    }

    @Test
    void whereNotEvenLocksMayBeDeletedABackupSucceedsAndSaysSo() {
        allow("");
        try (Repository repository = open(Play.options())) {
            SnapshotWriter writer = repository.write();
            WrittenSnapshot written = write(writer, 1);
            writer.close();
            assertThat(writer.lockProblem()).hasValueSatisfying(remark -> {
                assertThat(remark.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
                assertThat(remark)
                        .hasMessageContaining("could not be deleted")
                        .hasMessageContaining("s3:DeleteObject")
                        .hasMessageContaining("raft/r/locks/*");
            });
            assertThat(repository.snapshots().all()).containsOnlyKeys(written.id());
            // It is in nobody's way but that of who must be alone.
            assertThat(repository.locks().list()).hasSize(1);
            try (SnapshotWriter again = repository.write()) {
                write(again, 2);
            }
        }
        ProcessIdentity elsewhere = new ProcessIdentity("other-host", "somebody", 4711, 0, 0);
        try (Repository all = Repository.open(
                new S3Backend(bucket.location(), Bucket.credentials(gateway)),
                Play.passphrase(),
                Play.options().withIdentity(elsewhere))) {
            assertThatThrownBy(() -> all.prune(PruneOptions.DEFAULT, plan -> true))
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(problem.exitCode()).isEqualTo(ExitCode.REFUSED));
        }
        // Whose right it is removes them by hand: nothing tells them from the locks of who still works.
        try (Repository all = openAsOwner()) {
            assertThat(all.locks().unlock(true)).isGreaterThan(1);
            assertThat(all.prune(PruneOptions.DEFAULT, plan -> true)).isPresent();
            assertThat(all.locks().list()).isEmpty();
        }
        bucket.restic().mustCheckClean();
    }

    /** An exclusive lock that nobody can delete would keep everybody away. */
    @Test
    void whoMayNotDeleteALockNeverHasTheRepositoryAlone() {
        allow("");
        try (Repository repository = open(Play.options())) {
            isRefused(() -> repository.forget(List.of()), "raft/r/locks/*, raft/r/snapshots/*");
            isRefused(
                    () -> repository.prune(PruneOptions.DEFAULT, plan -> true),
                    "raft/r/locks/*, raft/r/index/*, raft/r/data/*");
            isRefused(() -> repository.repairIndex(false), "raft/r/locks/*, raft/r/index/*");
            assertThat(repository.locks().list()).isEmpty();
        }
    }
}
