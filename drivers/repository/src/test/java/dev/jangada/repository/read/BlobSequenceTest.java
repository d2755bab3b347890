package dev.jangada.repository.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.FaultyBackend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.play.FileTree;
import dev.jangada.repository.play.Play;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("repository")
final class BlobSequenceTest {

    private static final NodeAttributes PLAIN = NodeAttributes.of(0644, Instant.EPOCH);

    private final Random random = new Random(1);
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong fetchedBytes = new AtomicLong();

    @TempDir
    private Path place;

    /** Stores files in a snapshot of their own, and returns its root. */
    private Id store(Repository repository, List<byte[]> files) {
        try (var writer = repository.write()) {
            for (int i = 0; i < files.size(); i++) {
                writer.root().file("%05d".formatted(i), PLAIN, files.get(i));
            }
            return writer.finish(Play.snapshot("files")).snapshot().tree();
        }
    }

    private Repository open(UnaryOperator<byte[]> change) {
        var storage = new FaultyBackend(new LocalBackend(place), (_, _) -> {});
        storage.change((handle, bytes) -> {
            if (handle.kind() != FileKind.PACK) {
                return bytes;
            }
            requests.incrementAndGet();
            fetchedBytes.addAndGet(bytes.length);
            return change.apply(bytes);
        });
        return Repository.open(storage, Play.passphrase(), Play.options());
    }

    private List<byte[]> noise(int count, int bytes) {
        return Stream.generate(() -> FileTree.noise(random, bytes)).limit(count).toList();
    }

    private static BlobSequence sequence(Repository repository, List<byte[]> files) {
        return new BlobSequence(repository.blobs(), files.stream().map(Id::of).iterator());
    }

    @Test
    void aLargeFileIsFetchedOnce() throws IOException {
        byte[] content = FileTree.noise(random, 30_000_000);
        Id root;
        try (Repository repository = Play.init(place)) {
            root = store(repository, List.of(content));
        }
        try (Repository repository = open(bytes -> bytes);
                InputStream in = repository.treeWithReadAhead(root).read("00000")) {
            assertThat(Id.of(in.readAllBytes())).isEqualTo(Id.of(content));
        }
        assertThat(fetchedBytes).hasValueLessThan(content.length * 102L / 100);
    }

    @Test
    void smallFilesFromManyNightsTakeFewRequestsAndNoOtherData() {
        var nights = new ArrayList<List<byte[]>>();
        try (Repository repository = Play.init(place)) {
            for (int night = 0; night < 20; night++) {
                nights.add(noise(50, 2000));
                // The large file lies somewhere among them, and has been replaced since.
                var _ = store(
                        repository,
                        Stream.concat(nights.getLast().stream(), noise(1, 400_000).stream())
                                .toList());
            }
        }
        List<byte[]> files = IntStream.range(0, 1000)
                .mapToObj(i -> nights.get(i % 20).get(i / 20))
                .toList();

        try (Repository repository = open(bytes -> bytes);
                BlobSequence blobs = sequence(repository, files)) {
            files.forEach(file -> assertThat(blobs.next(Id.of(file))).isEqualTo(file));
        }

        assertThat(requests).hasValueLessThanOrEqualTo(2L * nights.size());
        assertThat(fetchedBytes).hasValueLessThan(files.size() * 2100L);
    }

    @Test
    void theReplacedPiecesOfADatabaseDoNotSplitRequests() {
        List<byte[]> pieces = noise(60, 64 << 10);
        try (Repository repository = Play.init(place)) {
            var _ = store(repository, pieces);
        }
        List<byte[]> kept = IntStream.range(0, pieces.size())
                .filter(i -> i % 10 != 5)
                .mapToObj(pieces::get)
                .toList();

        try (Repository repository = open(bytes -> bytes);
                BlobSequence blobs = sequence(repository, kept)) {
            kept.forEach(piece -> assertThat(blobs.next(Id.of(piece))).isEqualTo(piece));
        }

        assertThat(requests).hasValueLessThanOrEqualTo(2);
    }

    @Test
    void scatteredFilesDoNotBringAWholePackIntoMemory() {
        List<byte[]> all = noise(1500, 4000);
        try (Repository repository = Play.init(place)) {
            var _ = store(repository, all);
        }
        List<byte[]> files =
                IntStream.range(0, 150).mapToObj(i -> all.get(10 * i)).toList();

        try (Repository repository = open(bytes -> {
                    assertThat(bytes.length).isLessThan(2 * files.size() * 4100 + (64 << 10));
                    return bytes;
                });
                BlobSequence blobs = sequence(repository, files)) {
            files.forEach(file -> assertThat(blobs.next(Id.of(file))).isEqualTo(file));
        }
    }

    @Test
    void aDamagedBlobFailsAloneAndInItsTurn() {
        List<byte[]> files = List.of(
                noise(1, 1000).getFirst(),
                noise(1, 5000).getFirst(),
                noise(1, 1000).getFirst());
        try (Repository repository = Play.init(place)) {
            var _ = store(repository, files);
        }
        // Only the reads that include the second file are this long.
        try (Repository repository = open(bytes -> bytes.length > 5000 ? new byte[bytes.length] : bytes);
                BlobSequence blobs = sequence(repository, files)) {
            assertThat(blobs.next(Id.of(files.get(0)))).isEqualTo(files.get(0));
            assertThatThrownBy(() -> blobs.next(Id.of(files.get(1))))
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(problem.message()).isEqualTo(RepositoryMessage.BLOB_DAMAGED));
            assertThat(blobs.next(Id.of(files.get(2)))).isEqualTo(files.get(2));
        }
    }
}
