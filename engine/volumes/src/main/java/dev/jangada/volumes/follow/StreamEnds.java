package dev.jangada.volumes.follow;

import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.wal.RecentWal;
import dev.jangada.volumes.wal.WalCatalog;
import dev.jangada.volumes.wal.WalSpan;
import dev.jangada.volumes.wal.WalStream;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** For each PVC, its newest stream and how far that is stored. A promoted standby continues that of another PVC. Thread-safe. */
public final class StreamEnds {

    /** @param span the last one that is stored */
    public record End(WalStream stream, WalSpan span) {}

    private final Map<VolumeName, End> ends = new ConcurrentHashMap<>();
    private final AtomicLong storedBytes = new AtomicLong();
    private final RecentWal recent;

    /** Lists what is stored. */
    public StreamEnds(Repository repository, String cluster) {
        this.recent = new RecentWal(repository, cluster);
        WalCatalog catalog = WalCatalog.read(repository, cluster);
        catalog.streams().forEach(stream -> ends.putIfAbsent(stream.volume(), new End(stream, catalog.last(stream))));
    }

    public Optional<End> of(VolumeName volume) {
        return Optional.ofNullable(ends.get(volume));
    }

    /** The stream of the server that was the last primary with a system identifier in a namespace. */
    Optional<End> lastPrimary(String namespace, long system) {
        return ends.values().stream()
                .filter(end -> end.stream().volume().namespace().equals(namespace)
                        && end.stream().system() == system)
                .max(Comparator.comparing((End end) -> end.stream().began())
                        .thenComparingLong(end -> end.stream().start()));
    }

    /** @throws Problem if the repository does not take it; nothing has changed then */
    void store(WalStream stream, WalSpan span, byte[] bytes) {
        recent.repository().requireSame();
        recent.save(stream, span, bytes);
        ends.put(stream.volume(), new End(stream, span));
        storedBytes.addAndGet(bytes.length);
    }

    /** How much log this object has stored. */
    long storedBytes() {
        return storedBytes.get();
    }
}
