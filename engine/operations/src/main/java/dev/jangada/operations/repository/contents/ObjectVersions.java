package dev.jangada.operations.repository.contents;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.read.ObjectState;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.storage.ObjectRevision;
import dev.jangada.kube.storage.StoredObject;
import dev.jangada.operations.source.BackupHistory;
import dev.jangada.operations.source.ChangeHistory;
import dev.jangada.operations.source.HistoryEntry;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceOpener;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The stored versions of one object: each recorded change, and from the backups whatever was not recorded. */
public final class ObjectVersions {

    /** An object can have millions of changes. */
    public static final int MAX_CHANGES = 200;

    /**
     * A version, with its changes since the one before.
     *
     * @param source the name to restore it from; empty for a recorded one that no backup leads to
     * @param backup the first backup that has it; empty for a recorded one
     */
    public record Version(Instant time, Optional<String> source, Optional<Backup> backup, HistoryEntry entry) {}

    private record Found(Instant time, Optional<Backup> backup, ObjectRevision revision) {}

    private final List<Gap> unreadable = new ArrayList<>();
    private final Deque<Found> recorded = new ArrayDeque<>();
    private final List<ObjectState> inBackups = new ArrayList<>();
    private final Set<String> notRecorded = new HashSet<>();
    private final NewestStates newest;
    private Optional<ResourceKind> kind = Optional.empty();
    private Instant omittedUntil = Instant.MIN;

    /**
     * Reads the versions. What cannot be read becomes a gap.
     *
     * @param last the newest backup
     */
    public ObjectVersions(
            SourceOpener sources, NewestStates newest, Backup last, String kindName, NamespacedName name) {
        this.newest = newest;
        attempt(last.sourceName(), () -> readBackups(sources, last, kindName, name));
        newest.recorded()
                .ifPresent(end -> attempt(end.source(), () -> readChanges(sources, end.source(), kindName, name)));
    }

    private void attempt(String source, Runnable reader) {
        try {
            reader.run();
        } catch (Problem problem) {
            // A kind that is not known there was installed since.
            if (problem.exitCode() != ExitCode.USAGE) {
                unreadable.add(new Gap(source, problem));
            }
        }
    }

    private void readBackups(SourceOpener sources, Backup last, String kindName, NamespacedName name) {
        try (BackupHistory backups =
                sources.openBackups(new SourceName.StoredBackup(last.id().brief()))) {
            kind = Optional.of(backups.kind(kindName));
            inBackups.addAll(backups.readableStates(kind.get(), name.namespace(), name.name(), unreadable));
        }
        inBackups.forEach(state -> state.object().map(ObjectVersions::identity).ifPresent(notRecorded::add));
    }

    private void readChanges(SourceOpener sources, String end, String kindName, NamespacedName name) {
        try (ChangeHistory changes = sources.openChanges(
                        SourceName.StoredBackup.from(end).orElseThrow())
                .orElse(null)) {
            if (changes != null) {
                var sequence = new HistoryEntry.Sequence(false);
                changes.read(kind.orElseGet(() -> changes.kind(kindName)), name, (revision, time) -> {
                    HistoryEntry entry = sequence.next(revision);
                    // Without a time, it comes from a backup.
                    time.ifPresent(written -> add(new Found(written, Optional.empty(), revision), entry));
                });
            }
        }
    }

    private void add(Found change, HistoryEntry entry) {
        entry.object().map(ObjectVersions::identity).ifPresent(notRecorded::remove);
        boolean isOfControllers =
                entry.what() == HistoryEntry.What.CHANGED && entry.changes().isEmpty();
        if (!isOfControllers) {
            recorded.add(change);
        }
        if (recorded.size() > MAX_CHANGES) {
            omittedUntil = recorded.remove().time();
        }
    }

    private static String identity(KubeObject object) {
        return object.uid() + "@" + object.resourceVersion();
    }

    /** Oldest first. */
    public List<Version> all() {
        Stream<Found> stored = inBackups.stream()
                .filter(state -> !state.backup().time().isAfter(omittedUntil)
                        || state.object()
                                .map(object -> notRecorded.contains(identity(object)))
                                .orElse(true))
                .map(state -> new Found(
                        state.backup().time(),
                        Optional.of(state.backup()),
                        new ObjectRevision(
                                0,
                                state.isNew(),
                                state.object().map(object -> new StoredObject(object, true, List.of())),
                                Optional.empty())));
        var sequence = new HistoryEntry.Sequence(false);
        var versions = new ArrayList<Version>();
        boolean wasDeleted = false;
        for (Found one : Stream.concat(stored, recorded.stream())
                .sorted(Comparator.comparing(Found::time))
                .toList()) {
            // The backup after a recorded deletion tells it again.
            if (!(wasDeleted && one.revision().deleted())) {
                versions.add(new Version(
                        one.time(),
                        one.backup()
                                .map(Backup::sourceName)
                                .or(() -> newest.sourceOf(one.revision().revision())),
                        one.backup(),
                        sequence.next(one.revision())));
            }
            wasDeleted = one.revision().deleted();
        }
        return versions;
    }

    /** Whether there are more recorded changes than {@link #MAX_CHANGES}. */
    public boolean hasOmitted() {
        return omittedUntil.isAfter(Instant.MIN);
    }

    public List<Gap> unreadable() {
        return List.copyOf(unreadable);
    }
}
