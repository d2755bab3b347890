package dev.jangada.backup.changes;

import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.write.SnapshotWriter;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What retention does with the change log of a cluster. Planning changes nothing.
 *
 * @param bases the backups that must stay, so that the remaining changes can be restored
 * @param held the base of the last recorded moments, if they stay beyond their age because the recorder is dead but not switched off
 * @param cuts the new beginning of each timeline that loses changes
 * @param superseded the snapshots of the log that are no longer needed
 * @param staying the snapshots of the log that must still exist when those are removed
 */
public record ChangeExpiry(
        String cluster, Set<Id> bases, Optional<Id> held, List<Point> cuts, List<Id> superseded, List<Id> staying) {

    /** Readers fall back to an older snapshot if the newest is damaged. */
    private static final int SNAPSHOTS_KEPT = 3;

    public ChangeExpiry {
        bases = Set.copyOf(bases);
        cuts = List.copyOf(cuts);
        superseded = List.copyOf(superseded);
        staying = List.copyOf(staying);
    }

    /**
     * Plans to keep every moment since a time. That needs the newest backup before it, with all later changes. One backup of each later
     * day is kept too, because the log can only be shortened up to a backup.
     *
     * <p>Unless the recorder was switched off, its last moment stays whatever its age, with one backup and the changes since then.
     */
    public static ChangeExpiry plan(Repository repository, String cluster, Instant keepSince) {
        ChangeLog log = ChangeLog.open(repository, cluster);
        var bases = new HashSet<Id>();
        var cuts = new ArrayList<Point>();
        var evidence = new EvidenceIndex(
                EvidenceStore.list(log.snapshots(), Optional.of(cluster)),
                TrustedTime.at(log.clock().instant()));
        Predicate<Backup> hasNotFailed = backup -> !evidence.isDamaged(backup);
        Optional<Point> last = lastRestorable(log)
                .filter(end -> end.time().isBefore(keepSince) && RecorderSwitch.of(log) == RecorderSwitch.ON);
        Optional<Id> held = Optional.empty();
        for (Timeline timeline : log.timelines()) {
            Optional<Point> cut = Optional.empty();
            // Otherwise a clock that was ahead would keep the timeline, and its volume data, until that date.
            boolean isOver =
                    timeline.last().time().isAfter(log.clock().instant()) && log.wasReplacedBefore(timeline, keepSince);
            for (Span span : timeline.spans()) {
                var end = new Point(timeline.id(), span.last(), span.until());
                if (last.equals(Optional.of(end))) {
                    // The recorder's own backup may be dated just after the end.
                    List<BaseBackup> base = needed(log.bases(timeline, span).toList(), Instant.MAX, hasNotFailed)
                            .subList(0, 1);
                    held = Optional.of(base.getFirst().backup().id());
                    bases.add(held.get());
                    Optional<Point> earlier = cut;
                    cut = cutIn(log, timeline.id(), span, base, span.until()).or(() -> earlier);
                    // A cut at a later span would remove this one too.
                    break;
                }
                if (isOver || span.until().isBefore(keepSince)) {
                    cut = Optional.of(end);
                    continue;
                }
                List<BaseBackup> needed = needed(log.bases(timeline, span).toList(), keepSince, hasNotFailed);
                needed.forEach(base -> bases.add(base.backup().id()));
                if (span.from().isBefore(keepSince)) {
                    Optional<Point> earlier = cut;
                    cut = cutIn(log, timeline.id(), span, needed, keepSince).or(() -> earlier);
                }
            }
            cut.ifPresent(cuts::add);
        }
        List<ChangesSnapshot> generations =
                ChangesSnapshot.newestFirst(log.catalog().snapshots(), cluster);
        List<Id> snapshots = generations.stream().map(ChangesSnapshot::id).toList();
        int kept = Math.min(
                snapshots.size(), SNAPSHOTS_KEPT + log.catalog().damage().size());
        if (kept < snapshots.size() && hasLoss(repository, generations)) {
            // The next snapshot takes from the older ones what only they still have.
            kept = snapshots.size();
        }
        var superseded = new ArrayList<>(snapshots.subList(kept, snapshots.size()));
        ChangesSnapshot.aroundReadFailures(generations).forEach((after, before) -> {
            List<ChangesSnapshot> since = generations.subList(0, generations.indexOf(after) + 1);
            // A repair takes the changes from it if it can be read again.
            if (before.snapshot().time().isAfter(keepSince) && !hasExpired(repository, log, since.reversed())) {
                superseded.removeAll(List.of(after.id(), before.id()));
            }
        });
        return new ChangeExpiry(cluster, bases, held, cuts, superseded, snapshots.subList(0, kept));
    }

    /**
     * Whether the log has been cut beyond all changes of a snapshot. Its date does not always tell: after a clock was ahead, all later
     * snapshots have that date.
     *
     * @param oldestFirst that snapshot, and the later ones in case it cannot be read
     */
    private static boolean hasExpired(Repository repository, ChangeLog log, List<ChangesSnapshot> oldestFirst) {
        Map<String, FoldIndex.Entry> now = log.catalog().folded().index().timelines();
        Map<String, FoldIndex.Entry> then = Folded.open(
                        oldestFirst, repository::uncachedTree, repository.location(), _ -> {})
                .index()
                .timelines();
        return !then.isEmpty()
                && then.entrySet().stream().allMatch(timeline -> {
                    long floor = now.getOrDefault(timeline.getKey(), timeline.getValue())
                            .floor();
                    return timeline.getValue().spans().stream().allMatch(span -> span.last() <= floor);
                });
    }

    /** The end of the last span that has a backup, preferably in the live timeline. */
    static Optional<Point> lastRestorable(ChangeLog log) {
        return Stream.concat(log.live().stream(), log.timelines().reversed().stream())
                .flatMap(timeline -> timeline.spans().reversed().stream()
                        .filter(span -> log.bases(timeline, span).findAny().isPresent())
                        .map(span -> new Point(timeline.id(), span.last(), span.until())))
                .findFirst();
    }

    private static boolean hasLoss(Repository repository, List<ChangesSnapshot> generations) {
        Folded newest = Folded.open(generations, repository::uncachedTree, repository.location(), _ -> {});
        return new Salvage(repository, newest).loss().isPresent();
    }

    /** The backups to keep of those in a span, oldest first. Objects can be read only from those that have all of them, and one
     * that has failed its verification does not replace an earlier one. */
    private static List<BaseBackup> needed(
            List<BaseBackup> oldestFirst, Instant keepSince, Predicate<Backup> hasNotFailed) {
        Predicate<BaseBackup> isWhole = base -> base.backup().hasAllObjects() && hasNotFailed.test(base.backup());
        List<BaseBackup> before = oldestFirst.stream()
                .filter(base -> !base.backup().time().isAfter(keepSince))
                .toList()
                .reversed();
        List<Predicate<BaseBackup>> bestFirst = List.of(
                isWhole,
                base -> hasNotFailed.test(base.backup()),
                base -> base.backup().hasAllObjects(),
                _ -> true);
        int first = bestFirst.stream()
                .flatMap(wanted -> before.stream().filter(wanted))
                .findFirst()
                .map(oldestFirst::indexOf)
                .orElse(0);
        var days = new HashSet<LocalDate>();
        var needed = new ArrayList<BaseBackup>();
        for (BaseBackup base : oldestFirst.subList(first, oldestFirst.size())) {
            boolean isFirstOfDay = isWhole.test(base)
                    && days.add(LocalDate.ofInstant(base.backup().time(), ZoneOffset.UTC));
            if (needed.isEmpty() || isFirstOfDay) {
                needed.add(base);
            }
        }
        return needed;
    }

    /** The new beginning of a span that begins too early: its backup, or else a segment. Empty if it stays as it is. */
    private static Optional<Point> cutIn(
            ChangeLog log, String timeline, Span span, List<BaseBackup> needed, Instant keepSince) {
        return needed.stream()
                .findFirst()
                .filter(base -> !base.backup().time().isAfter(keepSince))
                .map(base -> new Point(timeline, base.revision(), base.backup().time()))
                .or(() -> segmentStart(log, timeline, keepSince))
                .filter(cut -> cut.revision() > span.after()
                        && needed.stream().allMatch(base -> base.revision() >= cut.revision()));
    }

    /** Empty if the directory of that day is damaged; a later run cuts at another day. */
    private static Optional<Point> segmentStart(ChangeLog log, String timeline, Instant time) {
        try {
            return log.catalog()
                    .folded()
                    .lastFrom(timeline, time)
                    .map(segment -> new Point(timeline, segment.after(), segment.from()));
        } catch (Problem e) {
            Damage.require(e);
            return Optional.empty();
        }
    }

    /** Whether nothing is removed. */
    public boolean isEmpty() {
        return cuts.isEmpty() && superseded.isEmpty();
    }

    /** Describes what is removed. */
    public List<LocalizedMessage> describe() {
        var lines = new ArrayList<LocalizedMessage>();
        cuts.stream()
                .map(Point::time)
                .max(Comparator.naturalOrder())
                .ifPresent(time -> lines.add(LocalizedMessage.of(ChangesMessage.CHANGES_EXPIRE, cluster, time)));
        if (!superseded.isEmpty()) {
            lines.add(LocalizedMessage.of(ChangesMessage.CHANGES_SUPERSEDED, cluster, superseded.size()));
        }
        return lines;
    }

    /**
     * Writes a snapshot of the log without the expired changes, under a shared lock. The caller removes the superseded snapshots.
     *
     * @return a warning: changes were lost, or else the lock could not be deleted
     */
    public Optional<Problem> applyCuts(Repository repository) {
        if (cuts.isEmpty()) {
            return Optional.empty();
        }
        SnapshotWriter writer = repository.write();
        Optional<Problem> loss;
        try (writer) {
            ChangeLog log = ChangeLog.open(repository, cluster);
            var next = new FoldWriter(repository, writer, cluster, reportedByCheck -> {});
            loss = next.loss();
            cuts.forEach(cut ->
                    log.timeline(cut.timeline()).ifPresent(timeline -> next.expire(header(log, timeline, cut), cut)));
            // Dated just after the previous snapshot, so that this machine's clock does not matter.
            next.finish(next.parent().index().ignored(), cuts.getLast().time(), "");
        }
        return loss.or(writer::lockProblem);
    }

    /** Names the backup at the cut, whose time may be just outside the shortened span. */
    private TimelineHeader header(ChangeLog log, Timeline timeline, Point cut) {
        return timeline.spanOf(cut.revision()).stream()
                .flatMap(span -> log.bases(timeline, span))
                .filter(base -> base.revision() == cut.revision()
                        && bases.contains(base.backup().id()))
                .findFirst()
                .map(base -> timeline.header().withBase(base.backup().original().toString(), base.revision()))
                .orElse(timeline.header());
    }
}
