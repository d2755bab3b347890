package dev.jangada.repository.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.repository.format.Id;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What every backend does, and everything laid over one. */
public abstract class BackendContract {

    private static final List<FileKind> DELETED =
            List.of(FileKind.LOCK, FileKind.SNAPSHOT, FileKind.INDEX, FileKind.PACK);

    private Backend backend;

    /** Makes contact with an empty place. */
    protected abstract Backend connect() throws Exception;

    @BeforeEach
    final void makeContact() throws Exception {
        backend = connect();
    }

    @AfterEach
    final void close() {
        backend.close();
    }

    /** Whether the store can tell that only one client has created a file. Otherwise, the backend must not claim it. */
    protected boolean createsAtomically() {
        return true;
    }

    protected Backend backend() {
        return backend;
    }

    protected static Handle handle(FileKind kind, byte[] content) {
        return Handle.of(kind, Id.of(content).toString());
    }

    protected static byte[] content(int seed, int size) {
        byte[] bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    @Test
    void whoMayDeleteIsToldSoAndNothingIsDeletedForIt() {
        byte[] content = content(1, 100);
        for (FileKind kind : DELETED) {
            backend.save(handle(kind, content), Payload.of(content));
        }
        assertThat(backend.checkDeletePermission(EnumSet.copyOf(DELETED))).isEmpty();
        for (FileKind kind : DELETED) {
            var listed = new HashMap<String, Long>();
            backend.list(kind, listed::put);
            assertThat(listed).containsOnlyKeys(handle(kind, content).name());
        }
    }

    @Test
    void whatWasSavedIsLoaded() {
        for (FileKind kind : List.of(
                FileKind.KEY, FileKind.LOCK, FileKind.SNAPSHOT, FileKind.INDEX, FileKind.PACK, FileKind.RECORD)) {
            for (int size : new int[] {1, 1000, 300_000}) {
                byte[] content = content(size, size);
                Handle handle = handle(kind, content);
                backend.save(handle, Payload.of(content));
                assertThat(backend.load(handle)).isEqualTo(content);
                assertThat(backend.size(handle)).isEqualTo(size);
            }
        }
    }

    @Test
    void segmentsAreJoined() {
        byte[] whole = "one two three".getBytes(StandardCharsets.UTF_8);
        var payload = Payload.of(List.of(
                "one ".getBytes(StandardCharsets.UTF_8), new byte[0], "two three".getBytes(StandardCharsets.UTF_8)));
        Handle handle = handle(FileKind.PACK, whole);
        backend.save(handle, payload);
        assertThat(backend.load(handle)).isEqualTo(whole);
    }

    @Test
    void partsAreLoaded() {
        byte[] content = content(1, 100_000);
        Handle handle = handle(FileKind.PACK, content);
        backend.save(handle, Payload.of(content));
        for (int[] part : new int[][] {{0, 1}, {0, 100_000}, {99_999, 1}, {5, 70_000}}) {
            assertThat(backend.load(handle, part[0], part[1]))
                    .isEqualTo(Arrays.copyOfRange(content, part[0], part[0] + part[1]));
        }
        assertThatThrownBy(() -> backend.load(handle, 99_999, 2)).isInstanceOf(TruncatedFileException.class);
        assertThatThrownBy(() -> backend.load(handle, 200_000, 2)).isInstanceOf(TruncatedFileException.class);
    }

    @Test
    void whatIsNotThereIsMissing() {
        Handle handle = handle(FileKind.PACK, content(2, 5));
        assertThatThrownBy(() -> backend.load(handle)).isInstanceOf(MissingFileException.class);
        assertThatThrownBy(() -> backend.load(handle, 0, 1)).isInstanceOf(MissingFileException.class);
        assertThatThrownBy(() -> backend.size(handle)).isInstanceOf(MissingFileException.class);
        assertThatThrownBy(() -> backend.load(Handle.CONFIG)).isInstanceOf(MissingFileException.class);
        backend.remove(handle);
        assertThat(list(FileKind.PACK)).isEmpty();
    }

    /** The server runs on this machine; some keep whole seconds. */
    @Test
    void theStoreSaysWhenItGotAFile() {
        // Times of files are taken from the kernel's last tick, up to 10 ms ago.
        Instant before = Instant.now().minusMillis(10).truncatedTo(ChronoUnit.SECONDS);
        Handle handle = handle(FileKind.SNAPSHOT, content(7, 5));
        backend.save(handle, Payload.of(content(7, 5)));
        assertThat(backend.modificationTimes(FileKind.SNAPSHOT))
                .containsOnlyKeys(handle.name())
                .allSatisfy((name, time) -> assertThat(time).isBetween(before, Instant.now()));
        assertThat(backend.modificationTimes(FileKind.INDEX)).isEmpty();
        // Servers may update the time that they send only once a second.
        assertThat(backend.now()).isBetween(before.minusSeconds(1), Instant.now());
        assertThat(list(FileKind.LOCK)).isEmpty();
    }

    @Test
    void filesAreListedByKind() {
        Map<String, Long> packs = new HashMap<>();
        for (int i = 0; i < 30; i++) {
            byte[] content = content(i, 10 + i);
            backend.save(handle(FileKind.PACK, content), Payload.of(content));
            packs.put(Id.of(content).toString(), 10L + i);
        }
        byte[] index = content(99, 7);
        backend.save(handle(FileKind.INDEX, index), Payload.of(index));
        assertThat(list(FileKind.PACK)).isEqualTo(packs);
        assertThat(list(FileKind.INDEX)).containsOnlyKeys(Id.of(index).toString());
        assertThat(list(FileKind.SNAPSHOT)).isEmpty();
    }

    @Test
    void savingAgainIsHarmless() {
        byte[] content = content(3, 5000);
        Handle handle = handle(FileKind.SNAPSHOT, content);
        backend.save(handle, Payload.of(content));
        backend.save(handle, Payload.of(content));
        assertThat(backend.load(handle)).isEqualTo(content);
        assertThat(list(FileKind.SNAPSHOT)).hasSize(1);
    }

    @Test
    void whatWasRemovedIsGone() {
        byte[] content = content(4, 50);
        Handle handle = handle(FileKind.LOCK, content);
        backend.save(handle, Payload.of(content));
        backend.remove(handle);
        // Also when the answer was lost and it is asked for again.
        backend.remove(handle);
        assertThat(list(FileKind.LOCK)).isEmpty();
        assertThatThrownBy(() -> backend.load(handle)).isInstanceOf(MissingFileException.class);
    }

    @Test
    void theConfigurationIsCreatedOnce() {
        byte[] first = {1, 2, 3};
        assertThat(backend.create(Handle.CONFIG, Payload.of(first))).isNotEqualTo(CreateResult.EXISTED);
        assertThat(backend.create(Handle.CONFIG, Payload.of(new byte[] {4}))).isEqualTo(CreateResult.EXISTED);
        assertThat(backend.load(Handle.CONFIG)).isEqualTo(first);
        assertThatThrownBy(() -> backend.save(Handle.CONFIG, Payload.of(first)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void ofManyWhoCreateTheConfigurationOneDoes() throws InterruptedException {
        var created = new AtomicInteger();
        var start = new CountDownLatch(1);
        try (var pool = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 8; i++) {
                byte[] mine = content(i, 100);
                pool.execute(() -> {
                    try {
                        start.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        return;
                    }
                    if (backend.create(Handle.CONFIG, Payload.of(mine)) == CreateResult.CREATED) {
                        created.incrementAndGet();
                    }
                });
            }
            start.countDown();
        }
        assertThat(created.get()).isEqualTo(createsAtomically() ? 1 : 0);
    }

    @Test
    void aLargeFileIsLoadedWholeAndInParts() {
        byte[] content = content(5, 5_000_001);
        Handle handle = handle(FileKind.PACK, content);
        backend.save(handle, Payload.of(content));

        assertThat(Arrays.mismatch(backend.load(handle), content)).isNegative();
        assertThat(Arrays.mismatch(backend.load(handle, 7, 4_999_994), Arrays.copyOfRange(content, 7, content.length)))
                .isNegative();
    }

    @Test
    void aStatusDocumentIsReplaced() {
        Handle cluster = Handle.of(FileKind.STATUS, "cluster.json");
        Handle recorder = Handle.of(FileKind.STATUS, "recorder.json");
        assertThatThrownBy(() -> backend.load(cluster)).isInstanceOf(MissingFileException.class);

        backend.save(recorder, Payload.of(content(9, 20)));
        for (int seed : new int[] {1, 2, 1}) {
            backend.save(cluster, Payload.of(content(seed, 100 * seed)));
            assertThat(backend.load(cluster)).isEqualTo(content(seed, 100 * seed));
        }
        assertThat(list(FileKind.STATUS)).isEqualTo(Map.of("cluster.json", 100L, "recorder.json", 20L));
        assertThat(list(FileKind.LOCK)).isEmpty();
    }

    @Test
    void recentFilesAndANestedRepositoryHaveTheirOwnDirectories() {
        byte[] content = content(6, 100);
        Handle recent = Handle.of(FileKind.RECENT, "0123456789abcdef-1-2");
        Handle pack = handle(FileKind.PACK, content);
        Backend nested = backend.nested("volumes");
        assertThat(backend.checkRecentFiles()).isEmpty();

        backend.save(recent, Payload.of(content));
        nested.save(pack, Payload.of(content));

        assertThat(list(FileKind.RECENT)).containsOnlyKeys(recent.name());
        assertThat(backend.load(recent)).isEqualTo(content);
        assertThat(list(FileKind.PACK)).isEmpty();
        assertThat(nested.load(pack)).isEqualTo(content);
        assertThat(nested.location()).isEqualTo(backend.location() + "/volumes");
    }

    @Test
    void namesThatLeadElsewhereAreRefused() {
        assertThatThrownBy(() -> Handle.of(FileKind.KEY, "../config")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> Handle.of(FileKind.KEY, "")).isInstanceOf(IllegalArgumentException.class);
    }

    protected Map<String, Long> list(FileKind kind) {
        var found = new HashMap<String, Long>();
        backend.list(kind, found::put);
        return found;
    }
}
