package dev.jangada.backup.record;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.create.EtcdSnapshotRequest;
import dev.jangada.backup.play.BackupRequests;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.Wait;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A recorder on a thread of its own, with a clock that a test can move, and what it has reported. */
final class RunningRecorder implements RecorderListener, AutoCloseable {

    static final String CLUSTER = "production";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    final List<Problem> warnings = new CopyOnWriteArrayList<>();
    final List<Endpoint> followed = new CopyOnWriteArrayList<>();
    final List<CreatedBackup> backups = new CopyOnWriteArrayList<>();
    volatile @Nullable RecorderState state;
    volatile Duration clockOffset = Duration.ZERO;
    volatile boolean hasFolded;

    private final Repository repository;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Thread thread;

    RunningRecorder(Repository repository, EtcdCluster etcd, Path folder, Duration firstFold) {
        this(repository, etcd, folder, firstFold, access -> new RecorderRequest.Connection(access, () -> {}));
    }

    RunningRecorder(
            Repository repository,
            EtcdCluster etcd,
            Path folder,
            Duration firstFold,
            Function<EtcdAccess, RecorderRequest.Connection> connect) {
        this.repository = repository;
        EtcdAccess access = EtcdAccess.to(etcd.members().stream()
                .map(member -> Endpoint.of(member.endpoint(), false))
                .toList());
        var request = new RecorderRequest(
                CLUSTER,
                () -> connect.apply(access),
                () -> backUp(access, folder),
                true,
                folder.resolve("spool"),
                "test",
                new MovedClock());
        var recorder = new Recorder(repository, request, this, firstFold);
        this.thread = Thread.startVirtualThread(() -> {
            try {
                ended.complete(recorder.run().isPresent());
            } catch (RuntimeException e) {
                ended.completeExceptionally(e);
            }
        });
    }

    private CreatedBackup backUp(EtcdAccess access, Path folder) {
        try (EtcdClient client = EtcdClient.open(access)) {
            var snapshot = new EtcdSnapshotRequest(
                    new EtcdSnapshotRequest.FromEtcd(client, Optional.empty()),
                    EncryptionConfiguration.NONE,
                    Optional.empty(),
                    Optional.empty());
            return new Backups(repository)
                    .create(BackupRequests.of(
                            CLUSTER, Optional.of(snapshot), Optional.empty(), "test", folder.resolve("work")));
        }
    }

    @Override
    public void following(String timeline, long revision, Endpoint member) {
        followed.add(member);
    }

    @Override
    public void tick(RecorderState now) {
        state = now;
    }

    @Override
    public void backedUp(CreatedBackup created) {
        backups.add(created);
    }

    @Override
    public void folded() {
        hasFolded = true;
    }

    @Override
    public void warn(Problem warning) {
        warnings.add(warning);
    }

    void await(BooleanSupplier condition) {
        Wait.until(
                TIMEOUT,
                () -> (ended.isCompletedExceptionally() && ended.join()) || condition.getAsBoolean(),
                () -> new IllegalStateException("still " + state + " after " + warnings));
    }

    void awaitBackups(int count) {
        await(() -> backups.size() >= count);
    }

    /** Waits for a warning with this message, or with a cause that has it. */
    void awaitWarning(RecorderMessage message) {
        await(() -> warnings.stream()
                .anyMatch(warning -> warning.message() == message
                        || (warning.getCause() instanceof Problem cause && cause.message() == message)));
    }

    /** Waits until the repository has a revision, without stopping the recorder. */
    void awaitStored(long revision) {
        await(() -> ChangeLog.open(repository, CLUSTER)
                .storedUpTo()
                .filter(end -> end.revision() == revision)
                .isPresent());
    }

    /** Stops the recorder as a signal does, and throws what it throws. */
    @Override
    public void close() {
        thread.interrupt();
        ended.join();
    }

    private final class MovedClock extends Clock {

        @Override
        public Instant instant() {
            return Instant.now().plus(clockOffset);
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }
}
