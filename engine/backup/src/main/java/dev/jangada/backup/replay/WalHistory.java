package dev.jangada.backup.replay;

import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.etcd.WorkFile;
import dev.jangada.backup.moment.ChangeReader;
import dev.jangada.backup.record.LeaseClock;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.etcd.storage.mvcc.ClusterRecords;
import dev.jangada.etcd.storage.mvcc.HashKv;
import dev.jangada.etcd.storage.mvcc.Mvcc;
import dev.jangada.etcd.storage.mvcc.RollForward;
import dev.jangada.etcd.storage.wal.WalChanges;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The changes after a snapshot, taken from a member's write-ahead log and kept in an unnamed temporary file. The log has no times, so a change
 * gets that of the next renewal of a Lease in kube-system. Heap: about 100 bytes a renewal. Thread-safe.
 */
public final class WalHistory implements ChangeReader {

    private static final int BUFFER_BYTES = 1 << 16;

    /** Revision, lease TTL, position, whether it is a deletion, and the length of what follows. */
    private static final int HEADER_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES + 1;

    @SuppressWarnings("MustBeClosedChecker") // This object closes it.
    private final Arena arena = Arena.ofShared();

    private final NavigableMap<Long, Instant> renewals = new TreeMap<>();
    private final LeaseClock clock = new LeaseClock(_ -> {});
    private final Instant copied;
    private MemorySegment records = MemorySegment.NULL;
    private long lastRevision;

    private WalHistory(long revision, Instant copied) {
        this.lastRevision = revision;
        this.copied = copied;
    }

    /**
     * A copy of a member's log.
     *
     * @param host the member's host, for messages
     * @param copied when the copy was complete; the time of changes that no renewal follows
     * @param hash the member's HashKV before the copy began; empty if it is unknown
     */
    public record Copy(String host, Path directory, Instant copied, Optional<HashKv> hash) {}

    /**
     * Replays a log.
     *
     * @param clusterId etcd's cluster ID at the time of the snapshot, as in a manifest
     * @throws Problem if the log is damaged, or does not lead from the snapshot to the member's data
     */
    public static WalHistory of(Mvcc snapshot, String clusterId, Copy log, Path workFolder) {
        long hashed = log.hash().map(HashKv::hashRevision).orElse(0L);
        var history = new WalHistory(snapshot.currentRevision(), log.copied());
        try (WalChanges changes = WalChanges.open(snapshot.file(), log.directory(), hashed);
                var forward = new RollForward(
                        snapshot, log.hash().map(HashKv::compactRevision).orElse(0L), workFolder);
                WorkFile file = WorkFile.in(workFolder)) {
            long snapshotIndex =
                    ClusterRecords.of(snapshot.file()).consistentIndex().orElse(0);
            if (!Long.toHexString(changes.wal().clusterId()).equals(clusterId)
                    || changes.wal().highestIndex() < snapshotIndex) {
                throw new Problem(ExitCode.FAILED, ReplayMessage.WAL_OTHER_HISTORY, log.host());
            }
            history.fill(file, changes, change -> {
                if (change.revision() <= hashed) {
                    forward.append(change);
                }
            });
            if (log.hash().isPresent() && !log.hash().get().equals(forward.hashKv())) {
                throw new Problem(ExitCode.FAILED, ReplayMessage.WAL_OTHER_HISTORY, log.host());
            }
            return history;
        } catch (RuntimeException e) {
            history.close();
            throw e;
        }
    }

    private void fill(WorkFile file, WalChanges changes, Consumer<Change> each) {
        var out =
                new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file.channel()), BUFFER_BYTES));
        try {
            changes.forEach(change -> {
                each.accept(change);
                date(change);
                try {
                    write(change, out);
                } catch (IOException e) {
                    throw file.failure(e);
                }
            });
            out.flush();
            records = file.channel()
                    .map(FileChannel.MapMode.READ_ONLY, 0, file.channel().size(), arena);
        } catch (IOException e) {
            throw file.failure(e);
        }
    }

    /** Ignores renewals by a clock that is behind the others, or ahead of this machine's, so that times never decrease. */
    private void date(Change change) {
        lastRevision = change.revision();
        clock.renewal(change)
                .filter(time -> !time.isAfter(copied)
                        && lastRenewal().filter(time::isBefore).isEmpty())
                .ifPresent(time -> renewals.put(change.revision(), time));
    }

    private static void write(Change change, DataOutputStream out) throws IOException {
        byte[] content = change.deleted() ? change.keyBytes() : change.kv();
        out.writeLong(change.revision());
        out.writeLong(change.leaseTtl());
        out.writeInt(change.position());
        out.writeBoolean(change.deleted());
        out.writeInt(content.length);
        out.write(content);
    }

    /** The newest revision. */
    public long lastRevision() {
        return lastRevision;
    }

    /** The newest time that the log shows; empty if it has no renewal. */
    public Optional<Instant> lastRenewal() {
        return Optional.ofNullable(renewals.lastEntry()).map(Map.Entry::getValue);
    }

    @Override
    public Iterator<Change> read(long after, long last, ChangeFilter filter) {
        return new Iterator<>() {
            private long offset;
            private @Nullable Change next = advance();

            private @Nullable Change advance() {
                while (offset < records.byteSize()) {
                    ByteBuffer header = records.asSlice(offset, HEADER_BYTES).asByteBuffer();
                    long revision = header.getLong();
                    long ttl = header.getLong();
                    int position = header.getInt();
                    boolean deleted = header.get() != 0;
                    MemorySegment content = records.asSlice(offset + HEADER_BYTES, header.getInt());
                    offset += HEADER_BYTES + content.byteSize();
                    if (revision > last) {
                        break;
                    }
                    if (revision > after) {
                        byte[] bytes = content.toArray(ValueLayout.JAVA_BYTE);
                        Instant time = time(revision);
                        Change change = deleted
                                ? Change.deletion(revision, position, bytes, time)
                                : Change.put(revision, position, bytes, time).withLeaseTtl(ttl);
                        if (filter.matches(change)) {
                            return change.withMaxDelay(Duration.between(earliestTime(revision), time));
                        }
                    }
                }
                return null;
            }

            @Override
            public boolean hasNext() {
                return next != null;
            }

            @Override
            public Change next() {
                Change current = next;
                if (current == null) {
                    throw new NoSuchElementException();
                }
                next = advance();
                return current;
            }
        };
    }

    private Instant time(long revision) {
        Map.Entry<Long, Instant> renewal = renewals.ceilingEntry(revision);
        return renewal == null ? copied : renewal.getValue();
    }

    /** The renewal before a revision. Before the first one, nothing is known, and its own time has to do. */
    private Instant earliestTime(long revision) {
        Map.Entry<Long, Instant> renewal = renewals.floorEntry(revision);
        return renewal == null ? time(revision) : renewal.getValue();
    }

    @Override
    public void close() {
        if (arena.scope().isAlive()) {
            arena.close();
        }
    }
}
