package dev.jangada.volumes.wal;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.check.StoredPacks;
import dev.jangada.volumes.store.VolumeName;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The log that leads to the end of a stream: that of its parents up to each promotion, and then its own. For one thread. */
public final class WalChain {

    /**
     * How far the log goes on without a gap.
     *
     * @param until it has every commit before this time
     */
    public record Reach(long position, Instant until) {}

    /** @param to the LSN at which the next stream takes over */
    private record Link(WalStream stream, long to) {}

    private final Deque<Link> links = new ArrayDeque<>();
    private WalCatalog catalog;

    public WalChain(WalCatalog catalog, WalStream last) {
        this.catalog = catalog;
        long to = Long.MAX_VALUE;
        for (Optional<WalStream> next = Optional.of(last);
                next.isPresent();
                next = next.get().parent().flatMap(catalog::stream)) {
            links.addFirst(new Link(next.get(), to));
            to = Math.min(to, next.get().start());
        }
    }

    public WalStream last() {
        return links.getLast().stream();
    }

    /** The first moment that it answers. */
    public Instant began() {
        return links.getFirst().stream().began();
    }

    /** Whether a PVC has been the primary. */
    public boolean includes(VolumeName volume) {
        return links.stream().anyMatch(link -> link.stream().volume().equals(volume));
    }

    /** The PVC that was the primary when the log ended at an LSN. */
    public VolumeName primaryAt(long position) {
        int timeline = last().timelines().upTo(position).current();
        return links.reversed().stream()
                .filter(link -> link.stream().timelines().current() <= timeline)
                .findFirst()
                .orElse(links.getFirst())
                .stream()
                .volume();
    }

    /**
     * Finds how far the log leads from the end of the log in a backup.
     *
     * @return empty if it lacks the last record of that, or has a gap before its last stream
     * @throws Problem if it cannot be read
     */
    public Optional<Reach> after(WalEnd base) {
        Optional<Reach> reach = reach(base.record()).filter(end -> end.position() >= base.position());
        if (base.record() == 0 || reach.isEmpty()) {
            return Optional.empty();
        }
        long at = base.checksumPosition(last().segmentBytes());
        WalCatalog.Piece piece = pieceAt(at);
        return reach.filter(_ ->
                base.isAt(piece.bytes().get(), (int) (at - piece.span().from()))
                        && links.stream()
                                .filter(link -> link.to() >= base.position()
                                        && link.to() < reach.get().position())
                                .allMatch(link -> continuesAt(link.to())));
    }

    /** As {@link #after}, from the catalog alone, for an LSN that is known to belong to this history. */
    public Optional<Reach> reach(long from) {
        long position = from;
        Optional<Instant> until = Optional.empty();
        for (Link link : links) {
            if (position < link.stream().start()) {
                return Optional.empty();
            }
            until = Optional.empty();
            for (WalPart part : position < link.to() ? catalog.intactParts(link.stream()) : List.<WalPart>of()) {
                WalSpan span = part.span();
                if (span.from() <= position && position <= span.to()) {
                    position = Math.min(span.to(), link.to());
                    until = Optional.of(until.filter(span.until()::isBefore).orElse(span.until()));
                }
            }
        }
        long end = position;
        return until.map(time -> new Reach(end, time));
    }

    /** A standby may have followed another history than the stored one. Then its first record has another predecessor. */
    private boolean continuesAt(long position) {
        WalCatalog.Piece next = pieceAt(position);
        return records(pieceAt(position - 1))
                .map(WalCursor.WalRecord::end)
                .filter(end -> end.position() == position)
                .anyMatch(end -> new WalCursor(next.bytes().get(), next.span().from(), end, last().segmentBytes())
                        .next()
                        .isPresent());
    }

    private Stream<WalCursor.WalRecord> records(WalCatalog.Piece piece) {
        long from = piece.span().from();
        var cursor = new WalCursor(piece.bytes().get(), from, WalEnd.at(from), last().segmentBytes());
        return Stream.generate(cursor::next).takeWhile(Optional::isPresent).map(Optional::get);
    }

    /**
     * The LSN after the last commit up to a time. Ending there, and not at the next commit, leaves out what that one has begun, such as the
     * removal of a database.
     *
     * @param from the least result
     * @param to within the {@link Reach}
     */
    public long lastCommit(long from, long to, Instant time) {
        long found = from;
        for (long position = from; position < to; ) {
            Link link = linkAt(position);
            long limit = Math.min(to, link.to());
            Predicate<WalSpan> isEarlier =
                    span -> span.to() <= limit && !span.newestCommit().isAfter(time);
            WalPart part = partAt(link, position);
            if (isEarlier.test(part.span())) {
                found = Math.max(found, part.span().commitEnd());
                position = part.span().to();
                continue;
            }
            for (WalCatalog.Piece piece : catalog.pieces(link.stream(), part)) {
                if (isEarlier.test(piece.span())) {
                    found = Math.max(found, piece.span().commitEnd());
                } else if (piece.span().to() > position && piece.span().from() < limit) {
                    for (WalCursor.WalRecord commit : records(piece)
                            .filter(record ->
                                    record.commit().isPresent() && record.end().position() <= limit)
                            .toList()) {
                        if (commit.commit().orElseThrow().isAfter(time)) {
                            return found;
                        }
                        found = Math.max(found, commit.end().position());
                    }
                }
            }
            position = Math.min(limit, part.span().to());
        }
        return found;
    }

    private Link linkAt(long position) {
        return links.stream().filter(link -> position < link.to()).findFirst().orElseThrow();
    }

    private WalPart partAt(Link link, long position) {
        return catalog.intactParts(link.stream()).stream()
                .filter(part ->
                        part.span().from() <= position && position < part.span().to())
                .findFirst()
                .orElseThrow(() -> catalog.missing(link.stream(), position));
    }

    /** The pieces of one part, from the one that has an LSN. */
    private List<WalCatalog.Piece> piecesAt(long position) {
        Link link = linkAt(position);
        return catalog.pieces(link.stream(), partAt(link, position)).stream()
                .filter(piece -> piece.span().to() > position && piece.span().from() < link.to())
                .toList();
    }

    private WalCatalog.Piece pieceAt(long position) {
        return piecesAt(position).getFirst();
    }

    /**
     * Checks that the storage has the files with the log between two LSNs, without reading them.
     *
     * @throws Problem if it does not
     */
    public void requireStored(long from, long to, StoredPacks packs) {
        for (long position = from; position < to; ) {
            Link link = linkAt(position);
            WalPart part = partAt(link, position);
            if (part instanceof WalPart.Folded folded
                    && !catalog.volumes().tree(folded.tree()).list("/").stream().allMatch(packs::haveContent)) {
                throw catalog.missing(link.stream(), part.span().from());
            }
            position = Math.min(link.to(), part.span().to());
        }
    }

    /** Starts to read the log at an LSN. */
    public Reader read(long from) {
        return new Reader(from);
    }

    /** Reads consecutive bytes of the log. */
    public final class Reader {

        private final Deque<WalCatalog.Piece> waiting = new ArrayDeque<>();
        private long position;
        private long first;
        private long end;
        private byte[] bytes = {};

        private Reader(long from) {
            this.position = from;
        }

        /**
         * Writes the bytes up to an LSN.
         *
         * @throws Problem if they are damaged or missing
         */
        public void copyUpTo(long to, OutputStream out) throws IOException {
            while (position < to) {
                if (position >= end) {
                    loadNext();
                }
                long limit = Math.min(to, end);
                int offset = (int) Math.min(position - first, bytes.length);
                int count = (int) Math.min(limit - position, bytes.length - offset);
                out.write(bytes, offset, count);
                writeZeros(limit - position - count, out);
                position = limit;
            }
        }

        private void loadNext() {
            try {
                load();
            } catch (Problem problem) {
                if (problem.exitCode() != ExitCode.CORRUPT) {
                    throw problem;
                }
                // The recorder deletes recent files once a snapshot has them.
                catalog = WalCatalog.read(catalog.repository(), catalog.cluster());
                waiting.clear();
                load();
            }
        }

        private void load() {
            waiting.removeIf(piece -> piece.span().to() <= position);
            if (waiting.isEmpty()) {
                waiting.addAll(piecesAt(position));
            }
            WalCatalog.Piece piece = waiting.removeFirst();
            bytes = piece.bytes().get();
            first = piece.span().from();
            end = Math.min(piece.span().to(), linkAt(position).to());
        }
    }

    /** What a log has where nothing was written. */
    public static void writeZeros(long count, OutputStream out) throws IOException {
        byte[] zeros = new byte[(int) Math.min(count, 1 << 16)];
        for (long left = count; left > 0; left -= zeros.length) {
            out.write(zeros, 0, (int) Math.min(left, zeros.length));
        }
    }
}
