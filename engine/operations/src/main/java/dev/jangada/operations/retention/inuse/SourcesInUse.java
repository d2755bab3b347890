package dev.jangada.operations.retention.inuse;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.evidence.SourceUse.Operation;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.concurrent.Interruption;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.retention.inuse.LocalUses.Note;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.VolumeBackup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Begins and ends the {@link SourceUse}s of operations. They are audit records in the repository of the source. If that cannot be written, the
 * operation goes on, and at least this machine keeps the source.
 */
public final class SourcesInUse {

    /**
     * What an operation reads.
     *
     * @param withChanges whether it reads a recorded moment after the backup
     * @param volumes the volume backups, which need not be those of the backup
     */
    public record Source(Backup backup, boolean withChanges, List<VolumeBackup> volumes) {
        /** A backup with its own volume data. */
        public Source(Backup backup) {
            this(backup, false, List.of());
        }
    }

    private final Cluster cluster;
    private final LocalUses local;

    public SourcesInUse(Cluster cluster) {
        this.cluster = cluster;
        this.local = new LocalUses(cluster.stateFolder().resolve("sources-in-use"), cluster.tool());
    }

    /**
     * Keeps a source until the operation ends.
     *
     * @throws Problem if retention has just removed it
     */
    public void keep(Repository repository, Operation operation, Source source) {
        keep(repository, operation, source, Optional.empty());
    }

    /** Keeps a source until the operation ends, but no longer than {@link SourceUse#GRACE}. */
    public void keepForNow(Repository repository, Operation operation, Source source) {
        keep(repository, operation, source, Optional.of(now().plus(SourceUse.GRACE)));
    }

    private void keep(Repository repository, Operation operation, Source source, Optional<Instant> until) {
        Backup backup = source.backup();
        var use = new SourceUse(
                operation,
                Evidence.Subject.of(backup),
                now(),
                until,
                source.withChanges(),
                source.volumes().stream()
                        .filter(volume -> !volume.origin().belongsTo(backup))
                        .map(volume -> SourceUse.key(volume.tree()))
                        .collect(Collectors.toSet()));
        Note before = local.find(operation).orElse(new Note("", false, List.of()));
        var unstored = new ArrayList<>(before.unstored());
        boolean hasWarned = unstored.removeIf(use::isSameUse);
        // First, because a kill can come right after the record.
        local.put(operation, new Note(repository.location(), true, before.unstored()));
        try {
            Instant at = stored(repository).stream()
                    .filter(use::isSameUse)
                    .findFirst()
                    .map(this::after)
                    .orElse(use.since());
            store(repository, use.at(at, until));
            local.put(operation, new Note(repository.location(), true, unstored));
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            unstored.add(use);
            local.put(operation, new Note(repository.location(), before.mayBeStored(), unstored));
            if (!hasWarned) {
                cluster.notices().warn(InUseWarning.USE_NOT_STORED, backup.id().brief(), operation.name(), problem);
            }
            return;
        }
        if (new Backups(repository)
                .list(Optional.of(backup.cluster()), (_, _) -> {}).stream().noneMatch(use::isOf)) {
            throw new Problem(
                    ExitCode.FAILED, InUseMessage.SOURCE_REMOVED, backup.id().brief(), operation.name());
        }
    }

    /** Ends the uses of an operation that this machine has run. It opens the repository only if that has one. A failure is a warning. */
    public void end(Operation operation) {
        local.find(operation).ifPresent(note -> end(operation, note.mayBeStored(), () -> open(note.repository())));
    }

    /** The same with the repository of the source, which is not closed. */
    public void end(Repository repository, Operation operation) {
        endAllBut(repository, operation, _ -> false);
        local.remove(operation);
    }

    /** Ends the uses of an operation that another machine may have run. */
    public void endAnywhere(Operation operation) {
        end(
                operation,
                true,
                () -> local.find(operation)
                        .map(note -> open(note.repository()))
                        .orElseGet(() -> cluster.repository().open()));
    }

    private void end(Operation operation, boolean mayBeStored, Supplier<Repository> opener) {
        if (mayBeStored) {
            warnIfNotEnded(operation, () -> {
                try (Repository repository = opener.get()) {
                    end(repository, operation);
                }
            });
        }
        local.remove(operation);
    }

    /** Ends the uses of an operation that goes on with other sources. A failure is a warning. */
    public void endAllBut(Repository repository, Operation operation, Predicate<SourceUse> stays) {
        warnIfNotEnded(operation, () -> {
            var _ = endWhere(repository, use -> use.operation().equals(operation) && !stays.test(use));
        });
    }

    /**
     * Ends all uses of a backup, whichever machine runs the operations.
     *
     * @return whether it had any
     * @throws Problem if the repository cannot be written
     */
    public boolean release(Repository repository, Backup backup) {
        return endWhere(repository, use -> use.isOf(backup));
    }

    /** The uses that the repository lacks. */
    public List<SourceUse> unstored() {
        return local.all().stream().flatMap(note -> note.unstored().stream()).toList();
    }

    private boolean endWhere(Repository repository, Predicate<SourceUse> ends) {
        List<SourceUse> unstored = unstored().stream().filter(ends).toList();
        unstored.forEach(use -> local.find(use.operation())
                .ifPresent(note -> local.put(
                        use.operation(),
                        new Note(
                                note.repository(),
                                note.mayBeStored(),
                                note.unstored().stream().filter(ends.negate()).toList()))));
        List<SourceUse> open = stored(repository).stream()
                .filter(use -> use.isActive(now()) && ends.test(use))
                .toList();
        open.forEach(use -> store(repository, use.ended(after(use))));
        return !open.isEmpty() || !unstored.isEmpty();
    }

    private void warnIfNotEnded(Operation operation, Runnable ending) {
        try {
            ending.run();
        } catch (Problem problem) {
            cluster.notices().warn(InUseWarning.USE_NOT_ENDED, operation.name(), problem);
        }
    }

    private Repository open(String location) {
        RepositoryOpener own = cluster.repository();
        boolean isOwn = own.isConfigured() && own.location().toString().equals(location);
        return (isOwn ? own : own.forLocation(location)).open();
    }

    private List<SourceUse> stored(Repository repository) {
        return new EvidenceIndex(new EvidenceStore(repository).list(Optional.empty()), TrustedTime.at(now())).uses();
    }

    private void store(Repository repository, SourceUse use) {
        new EvidenceStore(repository)
                .addUse(use, cluster.tool())
                .lockLeftBehind()
                .ifPresent(cluster.notices()::warn);
    }

    /** The last record decides, even if the one before it was dated by a clock that was ahead. */
    private Instant after(SourceUse last) {
        Instant next = last.since().plusMillis(1);
        return now().isAfter(next) ? now() : next;
    }

    private Instant now() {
        return cluster.clock().instant();
    }
}
