package dev.jangada.repository;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.LockPeriod;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.documents.MoveNotice;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.record.RecordOfSnapshots;
import dev.jangada.repository.record.SnapshotLosses;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Keeps the nested repository of an open repository open, and gives access to its key and its record of snapshots. Thread-safe. */
public final class NestedRepository {

    /** A process that runs for long looks this often whether another one has moved the volume data. */
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);

    private final Repository outer;
    private final Nesting nesting;
    private @Nullable Repository open;
    private boolean hasOwnKey;
    private Instant checkedAt = Instant.EPOCH;

    NestedRepository(Repository outer, Nesting nesting) {
        this.outer = outer;
        this.nesting = nesting;
    }

    /**
     * Empty if it has not been created.
     *
     * @throws Problem once, if it was moved since it was opened: the caller may still hold IDs of the old one
     */
    synchronized Optional<Repository> find() {
        if (open == null) {
            nesting.active().ifPresent(this::use);
        } else if (!hasOwnKey
                && Duration.between(checkedAt, outer.clock().instant()).abs().compareTo(RECHECK_INTERVAL) > 0) {
            String before = open.location();
            nesting.active().ifPresent(this::use);
            if (hasOwnKey) {
                throw MoveNotice.movedMeanwhile(before);
            }
        }
        return ifOpen();
    }

    /** Makes no request. */
    synchronized Optional<Repository> ifOpen() {
        return Optional.ofNullable(open);
    }

    /** @param wantsOwnKey decides only if there is none yet */
    synchronized Repository create(boolean wantsOwnKey) {
        return use(nesting.create(wantsOwnKey, outer.keys().current()));
    }

    synchronized Repository use(NestedStorage storage) {
        boolean isOwn = storage instanceof OwnKeyStorage;
        if (open == null || isOwn != hasOwnKey) {
            open = outer.inUseBelow(storage);
            hasOwnKey = isOwn;
        }
        checkedAt = outer.clock().instant();
        return open;
    }

    /** How many bytes volume data can still take; empty if the storage does not tell, as a bucket. */
    public OptionalLong freeBytes() {
        return nesting.own().outer().spaceForNested();
    }

    /** As {@link Repository#createNested}, but a new one gets a key of its own if that of another repository has one. */
    public Repository createLike(Repository other) {
        return create(other.nestedRepository().hasOwnKey());
    }

    /** Returns its record, even if it has vanished; empty if it neither exists nor has a recorded snapshot. */
    public Optional<RecordOfSnapshots> record() {
        return find().map(Repository::record)
                .or(() -> Optional.of(outer.inUseBelow(nesting.shared()).record())
                        .filter(gone -> !gone.recorded().isEmpty()));
    }

    /** As {@link Repository#acceptLosses}, even if it has vanished. */
    public SnapshotLosses acceptLosses() {
        return find().map(Repository::acceptLosses)
                .or(() -> record().map(RecordOfSnapshots::accept))
                .orElse(SnapshotLosses.NONE);
    }

    /** Whether it has {@link Repository#suspectPacks}. Makes no request. */
    public boolean hasSuspectPacks() {
        return ifOpen().filter(volumes -> !volumes.suspectPacks().isEmpty()).isPresent();
    }

    /**
     * Checks that restic can open it with exactly the passphrases of the outer repository.
     *
     * @return damage with {@link ExitCode#CORRUPT}, and warnings with {@link ExitCode#DONE}
     */
    public List<Problem> problems() {
        return nesting.problems();
    }

    /** Replaces its config and key files if they are damaged, and returns their locations. */
    public List<String> repairConfigAndKeys() {
        outer.requireSame();
        return nesting.active().stream()
                .flatMap(storage -> new NestedRepair(storage)
                        .run(outer.keys().current()).stream()
                                .map(file -> storage.backend().location() + "/" + file.path()))
                .toList();
    }

    /** Returns what gives it a key of its own. Makes no request. */
    public KeyMigration keyMigration() {
        return new KeyMigration(outer, nesting, this);
    }

    /** Whether it exists and has a key of its own. */
    public synchronized boolean hasOwnKey() {
        return find().isPresent() && hasOwnKey;
    }

    /** The directory that had the volume data before it got its own key; empty if it has none. */
    Optional<Repository> former() {
        return hasOwnKey() && nesting.shared().state() == SharedKeyStorage.State.MOVED
                ? Optional.of(outer.below(nesting.shared()))
                : Optional.empty();
    }

    /** Whether it has snapshots that are encrypted with the master key of the outer repository, so that Jobs need a migration first. */
    public boolean hasSharedKey() {
        return nesting.active().filter(SharedKeyStorage.class::isInstance).isPresent()
                && !nesting.shared().data(FileKind.SNAPSHOT).isEmpty();
    }

    /**
     * Returns what {@link Repository#openNested} needs. If there are no volume backups yet, it creates the repository with a key of its own.
     *
     * @throws Problem if {@link #hasSharedKey}
     */
    public synchronized NestedAccess access() {
        outer.requireSame();
        requireNoSharedData();
        Repository found = create(true);
        if (!hasOwnKey) {
            // A volume backup has created it and has stored nothing, or is still running.
            try (RepositoryLock _ = found.locks().lockExclusive()) {
                requireNoSharedData();
                nesting.own().prepare();
                nesting.switchToOwnKey(outer.keys().current());
            }
            use(nesting.own());
        }
        // A Job has no other way to recognize the repository, and a damaged file must not stop its backups.
        if (nesting.own().config() != NestedStorage.Config.INTACT
                && repairConfigAndKeys().isEmpty()) {
            throw Nesting.badConfig(nesting.own());
        }
        UnlockedRepository own = nesting.own().unlocked();
        return new NestedAccess(
                own.key(),
                own.configuration(),
                outer.objectLocks().period().map(LockPeriod::protectFor),
                outer.damageLog().read(DamageLog.Scope.NESTED).damage().packs());
    }

    private void requireNoSharedData() {
        if (hasSharedKey()) {
            throw new Problem(ExitCode.REFUSED, RepositoryMessage.NESTED_KEY_SHARED, outer.location());
        }
    }
}
