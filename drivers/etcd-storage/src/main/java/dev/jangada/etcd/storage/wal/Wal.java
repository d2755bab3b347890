package dev.jangada.etcd.storage.wal;

import dev.jangada.etcd.storage.bolt.BoltFile;
import dev.jangada.etcd.storage.checksum.Crc32c;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.protobuf.ProtoSegmentReader;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a member's write-ahead log, starting after a known entry. The checksum of every record is verified. Heap: 8
 * bytes an entry; the rest is in the mapped files.
 */
public final class Wal implements AutoCloseable {

    static final int METADATA = 1;
    static final int ENTRY = 2;
    static final int STATE = 3;
    static final int CRC = 4;
    static final int SNAPSHOT = 5;

    private static final Pattern NAME = Pattern.compile("([0-9a-f]{16})-([0-9a-f]{16})\\.wal");
    private static final int FRAME_BITS = 40;

    private final Path directory;
    private final long after;

    @SuppressWarnings("MustBeClosedChecker") // This object closes it.
    private final Arena arena = Arena.ofShared();

    private final List<WalFile> files = new ArrayList<>();
    private final List<SnapshotMark> snapshots = new ArrayList<>();

    /** File and position of entry {@code after + 1 + i}. */
    private long[] places = new long[64];

    private int count;
    private long highestIndex;
    private long nodeId;
    private long clusterId;
    private HardState state = HardState.NONE;

    private Wal(Path directory, long after) {
        this.directory = directory;
        this.after = after;
    }

    /**
     * A raft snapshot that is mentioned in the log, taken by the member or received from the leader.
     *
     * @param index its last entry
     * @param term the term of that entry
     */
    public record SnapshotMark(long index, long term) {}

    private record Named(Path path, long sequence, long firstIndex) {}

    /**
     * Opens a log.
     *
     * @param directory the directory of its files
     * @param after the last known entry; only later ones are read
     * @throws Problem if there is no log, or it is corrupt or incomplete
     */
    public static Wal open(Path directory, long after) {
        var wal = new Wal(directory, after);
        boolean sound = false;
        try {
            BoltFile.readMapped(directory.toString(), () -> {
                wal.read(names(directory));
                return true;
            });
            sound = true;
            return wal;
        } finally {
            if (!sound) {
                wal.close();
            }
        }
    }

    private static List<Named> names(Path directory) {
        try (Stream<Path> all = Files.list(directory)) {
            return all.<Named>mapMulti((path, found) -> {
                        Matcher name = NAME.matcher(path.getFileName().toString());
                        if (name.matches()) {
                            found.accept(new Named(
                                    path,
                                    Long.parseUnsignedLong(name.group(1), 16),
                                    Long.parseUnsignedLong(name.group(2), 16)));
                        }
                    })
                    .sorted((one, other) -> Long.compareUnsigned(one.sequence, other.sequence))
                    .toList();
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, WalMessage.CANNOT_READ, directory, FileFailure.reason(e));
        }
    }

    private void read(List<Named> names) {
        Crc32c sum = Crc32c.EMPTY;
        for (Named each : from(directory, names, after + 1)) {
            var file = new WalFile(each.path, each.equals(names.getLast()), arena);
            files.add(file);
            // A file's name contains its first entry: earlier ones are in previous files.
            highestIndex = Math.max(highestIndex, each.firstIndex - 1);
            sum = read(file, sum, this::take);
        }
    }

    /** Selects the files from the last one that starts at or before an entry. Older ones may be missing. */
    private static List<Named> from(Path directory, List<Named> names, long index) {
        if (names.isEmpty()) {
            throw new Problem(ExitCode.FAILED, WalMessage.NO_FILES, directory);
        }
        int first = 0;
        for (int i = 0; i < names.size(); i++) {
            if (Long.compareUnsigned(names.get(i).firstIndex, index) <= 0) {
                first = i;
            }
        }
        for (int i = first + 1; i < names.size(); i++) {
            if (names.get(i).sequence != names.get(i - 1).sequence + 1) {
                throw new Problem(ExitCode.CORRUPT, WalMessage.MISSING_FILE, directory, names.get(i - 1).sequence + 1);
            }
        }
        return names.subList(first, names.size());
    }

    private static Crc32c read(WalFile file, Crc32c before, Consumer<WalFile> record) {
        Crc32c sum = before;
        for (Crc32c with = file.next(sum); with != null; with = file.next(sum)) {
            sum = with;
            record.accept(file);
        }
        return sum;
    }

    /**
     * Iterates over the records of a log without keeping them.
     *
     * @param index the first entry; some earlier records may be included
     */
    static void scan(Path directory, long index, Consumer<WalFile> record) {
        try (Arena arena = Arena.ofShared()) {
            BoltFile.readMapped(directory.toString(), () -> {
                List<Named> names = names(directory);
                Crc32c sum = Crc32c.EMPTY;
                for (Named each : from(directory, names, index)) {
                    sum = read(new WalFile(each.path, each.equals(names.getLast()), arena), sum, record);
                }
                return true;
            });
        }
    }

    /** Whether a log mentions a raft snapshot with this last entry; etcd ignores others. */
    public static boolean hasSnapshot(Path directory, long index) {
        var found = new AtomicBoolean();
        scan(directory, index, file -> {
            if (file.type() == SNAPSHOT && numbers(new ProtoSegmentReader(file.data()), file, 2)[0] == index) {
                found.set(true);
            }
        });
        return found.get();
    }

    /**
     * Finds the end of a log, without keeping its entries. Only the newest file is read.
     *
     * @param directory the directory of its files, of which older ones may be missing
     * @return empty if the newest file has no entry and no newer snapshot; then the file before it is needed too
     * @throws Problem if there is no log, or it is corrupt
     */
    public static Optional<LogEnd> end(Path directory) {
        var end = new AtomicReference<@Nullable LogEnd>();
        List<Named> names = names(directory);
        // The member's own snapshots can be older than the entries in the files before.
        long first = names.isEmpty() ? 0 : Math.max(1, names.getLast().firstIndex);
        // No entry has a higher index, so this selects the newest file.
        scan(directory, -1, file -> {
            LogEnd last = end.get();
            if (file.type() == ENTRY) {
                // An entry takes the place of all that had its index or a higher one.
                Entry entry = entry(file);
                end.set(new LogEnd(entry.term(), entry.index()));
            } else if (file.type() == SNAPSHOT) {
                long[] numbers = numbers(new ProtoSegmentReader(file.data()), file, 2);
                if (numbers[0] >= first && (last == null || numbers[0] > last.index())) {
                    end.set(new LogEnd(numbers[1], numbers[0]));
                }
            }
        });
        return Optional.ofNullable(end.get());
    }

    private void take(WalFile file) {
        var fields = new ProtoSegmentReader(file.data());
        switch ((int) file.type()) {
            case METADATA -> {
                long[] ids = numbers(fields, file, 2);
                nodeId = ids[0];
                clusterId = ids[1];
            }
            case STATE -> {
                long[] numbers = numbers(fields, file, 3);
                state = new HardState(numbers[0], numbers[1], numbers[2]);
            }
            case SNAPSHOT -> {
                long[] numbers = numbers(fields, file, 2);
                snapshots.add(new SnapshotMark(numbers[0], numbers[1]));
                highestIndex = Math.max(highestIndex, numbers[0]);
            }
            case ENTRY -> add(file, entry(file).index());
            default -> {
                // The checksum at the start of a file, or a record of a newer etcd.
            }
        }
    }

    private static long[] numbers(ProtoSegmentReader fields, WalFile file, int count) {
        long[] numbers = new long[count];
        for (int field = fields.next(); field != ProtoSegmentReader.END; field = fields.next()) {
            if (field == ProtoSegmentReader.MALFORMED) {
                throw file.damaged(file.frame(), WalMessage.NOT_A_RECORD);
            }
            if (field <= count && fields.isVarint()) {
                numbers[field - 1] = fields.number();
            }
        }
        return numbers;
    }

    static Entry entry(WalFile file) {
        var fields = new ProtoSegmentReader(file.data());
        long[] numbers = new long[3];
        var data = MemorySegment.ofArray(new byte[0]);
        for (int field = fields.next(); field != ProtoSegmentReader.END; field = fields.next()) {
            if (field == ProtoSegmentReader.MALFORMED || field <= 3 && !fields.isVarint()) {
                throw file.damaged(file.frame(), WalMessage.NOT_AN_ENTRY);
            }
            if (field <= 3) {
                numbers[field - 1] = fields.number();
            } else if (field == 4) {
                data = fields.bytes();
            }
        }
        return new Entry(numbers[2], numbers[1], (int) numbers[0], data);
    }

    /** Adds an entry. If its index exists already, it replaces that entry and all later ones. */
    private void add(WalFile file, long index) {
        highestIndex = index;
        if (Long.compareUnsigned(index, after) <= 0) {
            count = 0;
            return;
        }
        if (Long.compareUnsigned(index, after + count + 1) > 0) {
            if (count == 0) {
                throw new Problem(ExitCode.CORRUPT, WalMessage.GAP, directory, index, after);
            }
            throw file.damaged(file.frame(), WalMessage.INDEX_JUMPS, Long.toUnsignedString(index), after + count);
        }
        count = (int) (index - after - 1);
        if (count == places.length) {
            places = Arrays.copyOf(places, count * 2);
        }
        places[count++] = (long) (files.size() - 1) << FRAME_BITS | file.frame();
    }

    /** Returns an entry after the known one. */
    Entry entry(long index) {
        return BoltFile.readMapped(directory.toString(), () -> entryAt(index));
    }

    private Entry entryAt(long index) {
        long place = places[Math.toIntExact(index - after - 1)];
        WalFile file = files.get((int) (place >>> FRAME_BITS));
        file.seek(place & (1L << FRAME_BITS) - 1);
        return entry(file);
    }

    /** Returns the problem for an entry with malformed content. */
    Problem damaged(Entry entry) {
        long place = places[Math.toIntExact(entry.index() - after - 1)];
        return files.get((int) (place >>> FRAME_BITS))
                .damaged(place & (1L << FRAME_BITS) - 1, WalMessage.NOT_A_REQUEST, entry.index());
    }

    /** Returns the index of the last entry; that of the known entry if there is none after it. */
    public long lastIndex() {
        return after + count;
    }

    /**
     * Returns the highest entry that the log contains or contained before a snapshot. In a complete log, it is never
     * lower than the database's last entry, because etcd writes to the log first.
     */
    public long highestIndex() {
        return highestIndex;
    }

    /** Returns raft's last saved state. */
    public HardState state() {
        return state;
    }

    /** Returns the ID of the member. */
    public long nodeId() {
        return nodeId;
    }

    public long clusterId() {
        return clusterId;
    }

    /** Returns the raft snapshots mentioned in the part of the log that was read. */
    public List<SnapshotMark> snapshots() {
        return List.copyOf(snapshots);
    }

    @Override
    public void close() {
        arena.close();
    }
}
