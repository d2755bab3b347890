package dev.jangada.volumes.wal;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.RecentFiles;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.write.SnapshotWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Moves the log from recent files into snapshots of the volume repository, where it is checked, copied and locked like volume data. */
public record WalFold(WalCatalog catalog) {

    /**
     * Stores a snapshot for each stream that has new records.
     *
     * @return the names of the recent files that are damaged, with their streams. They stay, because a copy can heal them
     * @throws Problem if the repository cannot be read or written
     */
    public Map<String, WalStream> run(String tool) {
        var damaged = new HashMap<String, WalStream>();
        for (WalStream stream : catalog.streams()) {
            List<WalPart.Folded> folded = folded(stream);
            var waiting = new ArrayDeque<RecentWal.Name>();
            recent(stream).filter(name -> in(folded, name).isEmpty()).forEach(waiting::add);
            while (waiting.stream().anyMatch(name -> !name.span().isEmpty())) {
                foldNext(stream, waiting, tool, name -> damaged.put(name, stream));
            }
        }
        return damaged;
    }

    /** Takes files from the queue up to the first gap. */
    private void foldNext(WalStream stream, Deque<RecentWal.Name> waiting, String tool, Consumer<String> damaged) {
        Repository volumes = catalog.repository().createNested();
        try (RepositoryLock lock = volumes.locks().lockShared();
                SnapshotWriter writer = volumes.writeWithMediumBuffers(lock)) {
            Optional<WalSpan> all = Optional.empty();
            while (!waiting.isEmpty()
                    && waiting.getFirst().span().from() <= all.map(WalSpan::to).orElse(Long.MAX_VALUE)) {
                RecentWal.Name name = waiting.removeFirst();
                WalSpan span = name.span();
                if (span.isEmpty() || span.to() <= all.map(WalSpan::to).orElse(0L)) {
                    all = all.map(before -> before.to() == span.to() ? before.confirmed(span.until()) : before);
                    continue;
                }
                Optional<RecentWal.Content> content = catalog.recent().read(name);
                if (content.isEmpty()) {
                    damaged.accept(name.text());
                    continue;
                }
                var _ = writer.root()
                        .file(
                                span.text(),
                                NodeAttributes.of(0600, span.until()),
                                content.get().bytes());
                all = Optional.of(all.map(before -> before.plus(span)).orElse(span));
            }
            all.ifPresent(span -> writer.finish(tree -> new Snapshot(
                    span.until(),
                    tree,
                    Optional.empty(),
                    List.of("/wal/" + stream.volume()),
                    catalog.cluster(),
                    System.getProperty("user.name", ""),
                    stream.tags(span),
                    tool)));
        }
    }

    /** Deletes the recent files whose snapshot can be read, if this user may. The newest of each stream stays, for the status. */
    public void deleteFolded() {
        RecentFiles files = catalog.repository().recent();
        if (catalog.streams().stream().allMatch(stream -> recent(stream).count() <= 1)
                || files.checkDeletePermission().isPresent()) {
            return;
        }
        for (WalStream stream : catalog.streams()) {
            WalSpan last = catalog.last(stream);
            List<WalPart.Folded> folded = folded(stream);
            var isReadable = new HashMap<WalPart.Folded, Boolean>();
            List<RecentWal.Name> unused = recent(stream)
                    .filter(name -> !name.span().equals(last))
                    .filter(name -> name.span().isEmpty()
                            || in(folded, name)
                                    .filter(snapshot -> isReadable.computeIfAbsent(snapshot, this::isReadable))
                                    .isPresent())
                    .toList();
            Workers.forEach(unused, files.backend().connections(), name -> files.remove(name.text()));
        }
    }

    private boolean isReadable(WalPart.Folded snapshot) {
        try {
            return WalCatalog.pieces(catalog.volumes().uncachedTree(snapshot.tree())).stream()
                    .allMatch(piece -> piece.bytes().get().length > 0);
        } catch (Problem problem) {
            if (problem.exitCode() != ExitCode.CORRUPT) {
                throw problem;
            }
            return false;
        }
    }

    /** The recent files of a stream that no snapshot replaces. */
    Stream<RecentWal.Name> unfolded(WalStream stream) {
        List<WalPart.Folded> folded = folded(stream);
        WalSpan last = catalog.last(stream);
        return recent(stream)
                .filter(name -> name.span().equals(last)
                        || (!name.span().isEmpty() && in(folded, name).isEmpty()));
    }

    private Stream<RecentWal.Name> recent(WalStream stream) {
        return catalog.parts(stream).stream()
                .flatMap(
                        part -> part instanceof WalPart.Recent(RecentWal.Name name) ? Stream.of(name) : Stream.empty());
    }

    private List<WalPart.Folded> folded(WalStream stream) {
        return catalog.intactParts(stream).stream()
                .filter(WalPart.Folded.class::isInstance)
                .map(WalPart.Folded.class::cast)
                .toList();
    }

    private static Optional<WalPart.Folded> in(List<WalPart.Folded> snapshots, RecentWal.Name name) {
        return snapshots.stream()
                .filter(snapshot -> snapshot.span().contains(name.span()))
                .findFirst();
    }
}
