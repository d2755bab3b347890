package dev.jangada.repository.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FaultyBackend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.play.FileTree;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Restic;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.write.SnapshotWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The locks of Pods: others remove them once they are stale, and their holders then publish nothing. */
@Tag("gate")
@Tag("repository")
class LeaseTest {
    private static final RepositoryOptions IN_POD =
            Play.options().withIdentity(ProcessIdentity.self().disposable());

    @TempDir
    private Path directory;

    @BeforeEach
    void init() {
        Play.init(directory).close();
    }

    private Repository openInPod(Backend backend) {
        return Repository.open(backend, Play.passphrase(), IN_POD);
    }

    private void ageLocks(Duration age) {
        try (Stream<Path> locks = Files.list(directory.resolve("locks"))) {
            for (Path lock : locks.toList()) {
                Files.setLastModifiedTime(lock, FileTime.from(Instant.now().minus(age)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void prune() {
        try (Repository other = Play.open(directory)) {
            assertThat(other.prune(PruneOptions.DEFAULT, _ -> true)).isPresent();
        }
    }

    private static void write(Repository repository) {
        try (SnapshotWriter writer = repository.write()) {
            writer.root().file("f", NodeAttributes.of(0600, Instant.EPOCH), FileTree.noise(new Random(1), 50_000));
            var _ = writer.finish(Play.snapshot("x"));
        }
    }

    private void assertPruneIsRefused(String code) {
        assertThatThrownBy(this::prune)
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo(code));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaseBlocksUntilItIsStale(boolean exclusive) {
        try (Repository pod = openInPod(new LocalBackend(directory));
                RepositoryLock lease =
                        exclusive ? pod.locks().lockExclusive() : pod.locks().lockShared()) {
            ageLocks(Duration.ofMinutes(20));
            assertPruneIsRefused(exclusive ? "locked-exclusively" : "locked");

            ageLocks(Duration.ofMinutes(31));
            prune();

            assertThat(pod.locks().list()).isEmpty();
            assertThatThrownBy(lease::ensureHeld).isInstanceOf(Problem.class);
        }
    }

    @Test
    void otherLocksNeverExpire() {
        try (Repository machine = Play.open(directory);
                RepositoryLock _ = machine.locks().lockShared()) {
            ageLocks(Duration.ofDays(30));
            assertPruneIsRefused("locked-by-stale");
        }
    }

    /** The holder is suspended at the worst moments: before its check, and between its check and the write. */
    @ParameterizedTest
    @CsvSource({
        "saved,PACK,lock-lost",
        "save,INDEX,lock-lost-while-saving",
        "saved,INDEX,lock-lost",
        "save,SNAPSHOT,lock-lost"
    })
    void aHolderThatWakesAfterAPrunePublishesNothing(String call, FileKind kind, String code) {
        var isPruned = new AtomicBoolean();
        var suspended = new FaultyBackend(new LocalBackend(directory), (what, handle) -> {
            if (what.equals(call) && handle.kind() == kind && !isPruned.getAndSet(true)) {
                ageLocks(Duration.ofHours(1));
                prune();
            }
        });
        assertWriteFails(suspended, code);

        // The same data again: it would be deduplicated against an index that lists deleted packs.
        try (Repository next = openInPod(new LocalBackend(directory))) {
            write(next);
            assertThat(next.snapshots().all()).hasSize(1);
            assertThat(next.check(PackSelection.all()).isIntact()).isTrue();
        }
    }

    private void assertWriteFails(Backend backend, String code) {
        try (Repository pod = openInPod(backend)) {
            assertThatThrownBy(() -> write(pod))
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo(code));
        }
    }

    @Test
    void anIndexFileThatAnotherBackupUsesIsKept() {
        var suspended = new FaultyBackend(new LocalBackend(directory), (what, handle) -> {
            if (what.equals("saved") && handle.kind() == FileKind.INDEX) {
                try (Repository other = Play.open(directory)) {
                    write(other);
                    ageLocks(Duration.ofHours(1));
                    other.locks().lockExclusive().close();
                }
            }
        });

        assertWriteFails(suspended, "lock-lost");

        try (Repository next = Play.open(directory)) {
            assertThat(next.snapshots().all()).hasSize(1);
            assertThat(next.check(PackSelection.all()).isIntact()).isTrue();
        }
    }

    @Test
    void anIndexFileIsWithdrawnWhileAPruneMayStillDeleteItsPacks() {
        try (Repository other = Play.open(directory)) {
            var pruning = new ArrayList<RepositoryLock>();
            var suspended = new FaultyBackend(new LocalBackend(directory), (what, handle) -> {
                if (what.equals("save") && handle.kind() == FileKind.INDEX) {
                    ageLocks(Duration.ofHours(1));
                    pruning.add(other.locks().lockExclusive());
                }
            });

            assertWriteFails(suspended, "lock-lost-while-saving");

            pruning.forEach(RepositoryLock::close);
            assertThat(directory.resolve("index")).isEmptyDirectory();
        }
    }

    @Test
    void aHolderThatMayNotDeleteAsksForARepair() {
        var suspended = new FaultyBackend(new LocalBackend(directory), (what, handle) -> {
            if (handle.kind() == FileKind.INDEX && what.equals("save")) {
                ageLocks(Duration.ofHours(1));
                prune();
            } else if (handle.kind() == FileKind.INDEX && what.equals("remove")) {
                throw new Problem(ExitCode.REFUSED, RepositoryMessage.LOCK_LEFT, directory, "denied by the test");
            }
        });

        assertWriteFails(suspended, "lock-lost-while-saving");

        try (Repository next = Play.open(directory)) {
            var _ = next.repairIndex(false);
            write(next);
            assertThat(next.check(PackSelection.all()).isIntact()).isTrue();
        }
    }

    @Test
    @Tag("lab")
    @Tag("release")
    void resticRespectsALeaseAndIgnoresTheStatusDocument() {
        Restic restic = Restic.on(directory, Play.PASSPHRASE);
        try (Repository pod = openInPod(new LocalBackend(directory))) {
            pod.status().save("cluster.json", "{}");
            try (RepositoryLock _ = pod.locks().lockShared()) {
                assertThat(restic.run("prune").text()).contains("already locked");
            }
            restic.must("prune");
            restic.mustCheckClean();
            assertThat(pod.status().load("cluster.json")).contains("{}");
        }
    }
}
