package dev.jangada.backup.changes;

import dev.jangada.concurrent.Workers;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.RecentFiles;
import dev.jangada.repository.format.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Copies the change log of a cluster to a second repository. */
public final class ChangeLogCopy {

    private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofHours(1);

    private ChangeLogCopy() {}

    /** Whether a snapshot holds the folded part of a change log. */
    public static boolean isOfChangeLog(Snapshot snapshot) {
        return snapshot.tags().contains(ChangesSnapshot.TAG);
    }

    /**
     * Adds to the log of the target what it lacks. What has expired in the source stays in the target, and what has expired in the
     * target does not return. Deletes recent files of earlier copies that are no longer needed.
     *
     * @param warn called for what could not be copied or deleted
     * @return up to where the target has the changes; empty if nothing was copied
     * @throws Problem if a repository cannot be read or written
     */
    public static Optional<Point> copy(Repository source, Repository target, String cluster, Consumer<Problem> warn) {
        ChangeLog log = ChangeLog.open(source, cluster);
        log.warnings().forEach(warn);
        ChangeLog before = ChangeLog.open(target, cluster);
        if (!before.timelines().stream()
                .allMatch(timeline -> (has(log, timeline) || isPast(log, timeline)) && agrees(log, before, timeline))) {

            warn.accept(
                    new Problem(ExitCode.INCOMPLETE, ChangesMessage.CHANGES_NOT_COPIED, cluster, target.location()));
            return Optional.empty();
        }
        RecentFiles copies = target.recent();
        Set<String> existing = copies.list().keySet();
        // Some targets cannot hold them, and in others they would pile up. Their changes then wait until they are
        // folded.
        boolean isFoldedOnly =
                copies.checkSupport().or(copies::checkDeletePermission).isPresent();
        Map<RecentName, Problem> damage = new ConcurrentHashMap<>();
        // The recent files come first, because the recorder deletes them.
        Workers.forEach(
                log.catalog().unfolded().values().stream()
                        .flatMap(List::stream)
                        .filter(name -> !isFoldedOnly && !existing.contains(name.text()))
                        .filter(name -> !before.catalog().folded().index().covers(name.timeline(), name.span()))
                        .toList(),
                copies.backend().connections(),
                name -> copy(source.recent(), copies, name, problem -> damage.put(name, problem)));
        FoldedCopy.run(source, target, cluster, warn);
        ChangeLog copied = ChangeLog.open(target, cluster);
        // A file that the recorder has folded and deleted in the meantime has arrived with the folded changes.
        damage.keySet().removeIf(name -> copied.catalog().folded().index().covers(name.timeline(), name.span()));
        damage.values().forEach(warn);
        if (!isFoldedOnly) {
            deleteFolded(copies, cluster, copied.catalog().folded().index(), warn);
        }
        if (RecorderSwitch.of(log) == RecorderSwitch.OFF) {
            // Otherwise the target would wait for more changes, and keep the last ones for ever.
            RecorderSwitch.switchOff(copied);
        }
        return copied.storedUpTo();
    }

    /** A recorder of another etcd may have continued the timeline in the target, and two histories must not be joined. */
    private static boolean agrees(ChangeLog source, ChangeLog target, Timeline timeline) {
        long last = Math.min(
                timeline.last().revision(),
                source.timeline(timeline.id()).orElse(timeline).last().revision());
        try {
            List<Change> copied = changesOf(target, timeline.id(), last);
            List<Change> original = changesOf(source, timeline.id(), last);
            return copied.isEmpty() || original.isEmpty() || copied.equals(original);
        } catch (Problem e) {
            // Damage must not keep the other changes from being copied.
            Damage.require(e);
            return true;
        }
    }

    private static List<Change> changesOf(ChangeLog log, String timeline, long revision) {
        return log.timeline(timeline)
                .flatMap(found -> found.spanOf(revision))
                .map(span -> log.changesOf(timeline, span, revision))
                .orElse(List.of());
    }

    /**
     * A recorder may be writing to the target, and a copy would mix its changes with others. If none is, the source may lack the end of a
     * timeline: its storage was set back, and its recorder has not caught up.
     */
    private static boolean has(ChangeLog source, Timeline timeline) {
        Optional<FoldIndex.Entry> folded = Optional.ofNullable(
                source.catalog().folded().index().timelines().get(timeline.id()));
        boolean hasEnded = timeline.last()
                .time()
                .plus(MAX_CLOCK_DIFFERENCE)
                .isBefore(source.clock().instant());
        return source.timeline(timeline.id())
                .map(found -> found.last().revision())
                .or(() -> folded.map(FoldIndex.Entry::floor))
                .filter(revision -> hasEnded || revision >= timeline.last().revision())
                .isPresent();
    }

    /**
     * Whether a timeline had ended before the newest one of the source began. The source may lack it, or its end, because it is a new repository or
     * has lost files, and that must not stop the copy of all later changes.
     */
    private static boolean isPast(ChangeLog source, Timeline timeline) {
        Instant end = timeline.last().time();
        // A timeline that ends in the future is from a clock that was ahead, not from a running recorder.
        if (end.isAfter(source.clock().instant().plus(MAX_CLOCK_DIFFERENCE))) {
            return true;
        }
        Timeline live = source.live().orElse(null);
        if (live == null) {
            return source.expiredUpTo().map(Point::time).filter(end::isBefore).isPresent();
        }
        return !live.id().equals(timeline.id())
                && (end.isBefore(live.first().time())
                        || live.previousEnd().filter(end::isBefore).isPresent());
    }

    private static void copy(RecentFiles from, RecentFiles to, RecentName name, Consumer<Problem> warn) {
        try {
            to.save(name.text(), to.encrypt(RecentFile.read(from, name).bytes()));
        } catch (Problem e) {
            warn.accept(Damage.require(e));
        }
    }

    private static void deleteFolded(RecentFiles files, String cluster, FoldIndex index, Consumer<Problem> warn) {
        try {
            Workers.forEach(
                    RecentName.list(files, cluster).stream()
                            .filter(name -> index.covers(name.timeline(), name.span()))
                            .toList(),
                    files.backend().connections(),
                    name -> files.remove(name.text()));
        } catch (Problem e) {
            warn.accept(new Problem(e, ExitCode.DONE, ChangesMessage.CHANGES_NOT_DELETED, e));
        }
    }
}
