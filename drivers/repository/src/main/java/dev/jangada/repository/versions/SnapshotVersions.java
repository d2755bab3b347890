package dev.jangada.repository.versions;

import dev.jangada.concurrent.Workers;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileHistory;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.FileVersion;
import dev.jangada.repository.backend.Versions;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.documents.MoveNotice;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BinaryOperator;

/**
 * The snapshot files that one repository in a bucket has had, whichever master key they belong to.
 *
 * @param files the originals
 * @param lost how many files have no version that matches their name
 * @param late how many were left out because they arrived too late
 * @param removed how many were left out because they had been deleted by then
 */
record SnapshotVersions(List<Entry> files, int lost, int late, int removed) {

    /** A snapshot file, and when it was deleted, if it was. */
    record Entry(Originals.Loaded original, Optional<Instant> deleted) {}

    /** Loads the files that existed at a time by the server's clock; without one, all. */
    static SnapshotVersions load(Backend backend, Optional<Instant> before) {
        Versions versions = backend.versions().orElseThrow();
        var files = new ConcurrentLinkedQueue<Entry>();
        var lost = new AtomicInteger();
        var late = new AtomicInteger();
        var removed = new AtomicInteger();
        // A backup that one listing omits would be left out without a word.
        Map<String, FileHistory> listed = new ConcurrentHashMap<>();
        for (int i = 0; i < 2; i++) {
            versions.forEach(
                    FileKind.SNAPSHOT,
                    1,
                    file -> listed.merge(
                            file.handle().name(),
                            file,
                            BinaryOperator.maxBy(
                                    Comparator.comparingInt(one -> one.all().size()))));
        }
        Workers.forEach(listed.values(), backend.connections(), file -> {
            if (wasDeleted(file, before)) {
                removed.incrementAndGet();
                return;
            }
            Optional<Originals.Loaded> original = new Originals(versions).byHash(file);
            if (original.filter(found -> MoveNotice.isAny(found.bytes())).isPresent()) {
                return;
            }
            if (isLate(
                    original.map(Originals.Loaded::version)
                            .orElse(file.contents().getFirst()),
                    before)) {
                late.incrementAndGet();
            } else {
                original.ifPresentOrElse(found -> files.add(new Entry(found, file.deleted())), lost::incrementAndGet);
            }
        });
        return new SnapshotVersions(List.copyOf(files), lost.get(), late.get(), removed.get());
    }

    static boolean isLate(FileVersion version, Optional<Instant> before) {
        return before.filter(limit -> !version.stored().isBefore(limit)).isPresent();
    }

    static boolean wasDeleted(FileHistory file, Optional<Instant> before) {
        return file.deleted()
                .filter(time -> before.filter(time::isBefore).isPresent())
                .isPresent();
    }

    /** The files that a master key opens. */
    List<Entry> of(EncryptionKey key) {
        return files.stream()
                .filter(file -> Originals.isAuthentic(file.original().bytes(), key))
                .toList();
    }
}
