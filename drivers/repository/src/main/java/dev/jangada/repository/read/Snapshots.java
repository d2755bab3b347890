package dev.jangada.repository.read;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.CachingBackend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.record.RecordOfSnapshots;
import java.lang.ref.SoftReference;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Lists, finds and loads the snapshots of a repository. Those in its record are found even if the storage omits them from a listing, or their files are damaged. */
public final class Snapshots {

    /** Up to so many files of a kind, a command can afford a request for each. Hourly runs leave 10,000 audit records. */
    public static final int FEW_FILES = 100;

    private final EncryptedFiles files;
    private final RecordOfSnapshots record;

    /** What was loaded last, if the cache or the record would give the same. A scheduled run lists the snapshots dozens of times. */
    private volatile SoftReference<Map<Id, Snapshot>> loaded = new SoftReference<>(Map.of());

    /** Creates access to the snapshots of a repository. */
    public Snapshots(EncryptedFiles files, RecordOfSnapshots record) {
        this.record = record;
        this.files = files;
    }

    /** Loads all snapshots, the oldest first; fails if one is corrupt. */
    public Map<Id, Snapshot> all() {
        return all((id, damaged) -> {
            throw damaged;
        });
    }

    /**
     * Loads all snapshots, the oldest first. If there are many, the record supplies those that it has, and hides damage as a cache does.
     *
     * @param damaged called for each corrupt file. If it returns, the snapshot is taken from the record, or omitted if that lacks it
     */
    public Map<Id, Snapshot> all(BiConsumer<Id, Problem> damaged) {
        Map<Id, Snapshot> found = Collections.synchronizedMap(new HashMap<>());
        var ids = new HashSet<>(record.recorded());
        Map<Id, Snapshot> known = Objects.requireNonNullElse(loaded.get(), Map.of());
        // One that is no longer listed is asked for, because it may have vanished.
        var unknown = new HashSet<Id>();
        for (Id listed : files.list(FileKind.SNAPSHOT)) {
            ids.add(listed);
            Optional.ofNullable(known.get(listed))
                    .ifPresentOrElse(snapshot -> found.put(listed, snapshot), () -> unknown.add(listed));
        }
        found.putAll(fromRecord(unknown));
        var lasting = new HashMap<>(found);
        ids.removeAll(lasting.keySet());
        Set<Id> missed = ConcurrentHashMap.newKeySet();
        Set<Id> unreadable = ConcurrentHashMap.newKeySet();
        Workers.forEach(ids, files.backend().connections(), id -> {
            try {
                found.put(id, Snapshot.parse(files.read(FileKind.SNAPSHOT, id)));
            } catch (MissingFileException forgottenOrVanished) {
                missed.add(id);
            } catch (MalformedException e) {
                unreadable.add(id);
                damaged.accept(id, files.damaged(FileKind.SNAPSHOT, id, e));
            }
        });
        record.missed(missed);
        loaded = new SoftReference<>(files.backend() instanceof CachingBackend ? new HashMap<>(found) : lasting);
        // Without them, holds and pins would end, and the change log would continue from an older snapshot.
        found.putAll(record.standInFor(unreadable, found.values()));
        var sorted = new LinkedHashMap<Id, Snapshot>();
        found.entrySet().stream()
                .sorted(Map.Entry.<Id, Snapshot>comparingByValue(Comparator.comparing(Snapshot::time))
                        .thenComparing(Map.Entry::getKey))
                .forEach(entry -> sorted.put(entry.getKey(), entry.getValue()));
        return sorted;
    }

    /** What the record has of some listed snapshots, if they are too many to load each file. */
    public Map<Id, Snapshot> fromRecord(Set<Id> listed) {
        return listed.size() > FEW_FILES ? record.snapshots(listed) : Map.of();
    }

    /** Loads every file, and returns the IDs of the corrupt ones. */
    public Set<Id> damaged() {
        Set<Id> damaged = ConcurrentHashMap.newKeySet();
        Workers.forEach(ids(), files.backend().connections(), id -> {
            try {
                var _ = Snapshot.parse(files.read(FileKind.SNAPSHOT, id));
            } catch (MissingFileException forgottenMeanwhile) {
                return;
            } catch (MalformedException e) {
                damaged.add(id);
            }
        });
        return damaged;
    }

    /** Lists the IDs, without loading a snapshot. */
    public Set<Id> ids() {
        return Set.copyOf(files.sizes(FileKind.SNAPSHOT, record.recorded()).keySet());
    }

    /**
     * Returns when each snapshot was saved, by the store's clock. The times in the snapshots come from other clocks.
     */
    public Map<Id, Instant> savedAt() {
        Map<Id, Instant> times = files.backend().modificationTimes(FileKind.SNAPSHOT).entrySet().stream()
                .collect(Collectors.toMap(entry -> Id.parse(entry.getKey()), Map.Entry::getValue));
        record.missed(
                record.recorded().stream().filter(id -> !times.containsKey(id)).toList());
        return times;
    }

    public Snapshot load(Id id) {
        try {
            return Snapshot.parse(files.read(FileKind.SNAPSHOT, id));
        } catch (MalformedException e) {
            throw files.damaged(FileKind.SNAPSHOT, id, e);
        }
    }
}
