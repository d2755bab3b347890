package dev.jangada.backup.moment;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.BaseBackup;
import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Damage;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.changes.Timeline;
import dev.jangada.backup.changes.Window;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.UidTag;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.PrintedTime;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Resolves a time or a revision of one cluster to a {@link Moment}: from the change log, or else from {@link UnrecordedChanges}. It never
 * answers with an earlier state than the one that is asked for. The caller closes the moment.
 */
public final class Moments {

    /** A running recorder stores at least once a minute, so an older end of the change log means that it has stopped or is behind. */
    public static final Duration MAX_RECORDER_DELAY = Duration.ofSeconds(90);

    private final Backups backups;
    private final ChangeLog log;
    private final BaseChoice choice;
    private final String cluster;
    private final Optional<Backup> only;
    private final UnrecordedChanges unrecorded;
    private final Consumer<Problem> warn;

    /**
     * Opens the change log of a cluster.
     *
     * @param only the backup from which all moments must follow; if empty, the newest one before each moment
     * @param warn receives damage of the change log, and why unrecorded changes are not available
     */
    public Moments(
            Backups backups,
            String cluster,
            Optional<Backup> only,
            UnrecordedChanges unrecorded,
            Consumer<Problem> warn) {
        this.backups = backups;
        this.log = ChangeLog.open(backups.repository(), cluster);
        this.choice = new BaseChoice(log);
        this.cluster = cluster;
        this.only = only;
        this.unrecorded = unrecorded;
        this.warn = warn;
        log.warnings().forEach(warn);
    }

    /**
     * Finds the newest revision that is known to be no later than a time, in the timeline that was live then.
     *
     * @param now the current time
     * @throws Problem if the time is not covered; it names the nearest moments that are
     */
    public Moment at(Instant time, Instant now) {
        return find(time, now).withTimeError(time);
    }

    private Moment find(Instant time, Instant now) {
        Optional<Moment> recorded = log.at(time).flatMap(this::recorded);
        if (recorded.isPresent()) {
            return recorded.get();
        }
        Optional<Moment> end = Optional.empty();
        for (Moment backup : bases(each -> !time.isAfter(now) && !each.time().isAfter(time))) {
            Optional<Moment> reached = unrecordedEnd(backup);
            Optional<Moment> found = reached.flatMap(last -> within(
                    last, !last.time().isBefore(time), change -> !change.time().isAfter(time)));
            if (found.isPresent()) {
                return found.get();
            }
            end = reached.isPresent() ? reached : end;
        }
        Optional<Moment> unrecordedEnd = end;
        return printedAs(time).orElseThrow(() -> notCovered(PrintedTime.of(time), time, Moment::time, unrecordedEnd));
    }

    /** The start of a window, or a backup, whose time is printed like this. Without its fraction, that time is not covered yet. */
    private Optional<Moment> printedAs(Instant time) {
        return log.windows().stream()
                .map(Window::first)
                .filter(first -> PrintedTime.means(time, first.time()))
                .flatMap(first -> recorded(first).stream())
                .findFirst()
                .or(() -> backups(_ -> true)
                        .filter(each -> PrintedTime.means(time, each.time())
                                || PrintedTime.means(time, each.base().backup().time()))
                        .findFirst());
    }

    /**
     * Finds a revision.
     *
     * @throws Problem if it is not covered, or if several timelines have it; it names the moments to use instead
     */
    public Moment at(long revision) {
        return find(revision).withTimeError(Instant.MIN);
    }

    private Moment find(long revision) {
        List<Moment> recorded = log.timelines().stream()
                .flatMap(timeline -> log.at(timeline.id(), revision).flatMap(this::recorded).stream())
                .toList();
        if (!recorded.isEmpty()) {
            if (only.isEmpty() && log.timelines().size() > 1 && log.at(revision).size() > 1) {
                throw new Problem(
                        ExitCode.USAGE, MomentMessage.REVISION_AMBIGUOUS, Long.toString(revision), list(recorded, ""));
            }
            return recorded.getLast();
        }
        Optional<Moment> end = Optional.empty();
        for (Moment backup : bases(each -> each.revision() <= revision)) {
            if (backup.revision() == revision) {
                return backup;
            }
            Optional<Moment> reached = unrecordedEnd(backup);
            Optional<Moment> found = reached.flatMap(
                    last -> within(last, last.revision() >= revision, change -> change.revision() <= revision));
            if (found.isPresent()) {
                return found.get();
            }
            end = reached.isPresent() ? reached : end;
        }
        throw notCovered(
                LocalizedMessage.of(MomentMessage.REVISION, Long.toString(revision)), revision, Moment::revision, end);
    }

    /**
     * Finds the newest stored revision, however old it is. It is never older than the newest etcd snapshot.
     *
     * @param now the current time
     * @throws Problem if there is no backup with an etcd snapshot
     */
    public Moment newest(Instant now) {
        Optional<Moment> recorded = log.storedUpTo().flatMap(this::recorded);
        List<Moment> bases = bases(_ -> true);
        // A backup that is dated in the future says nothing against a running recorder.
        if (recorded.isPresent()
                && recorded.get().time().plus(MAX_RECORDER_DELAY).isAfter(now)
                && bases.stream().allMatch(each -> each.time().isAfter(now) || isNotBefore(recorded.get(), each))) {
            return recorded.get();
        }
        if (bases.isEmpty()) {
            throw noEtcdBackup();
        }
        Moment snapshot = bases.getLast();
        Moment stored = recorded.or(() -> windowEnds().max(Comparator.comparing(Moment::time)))
                .filter(last -> isNotBefore(last, snapshot))
                .orElse(snapshot);
        for (Moment backup : bases) {
            Optional<Moment> end = unrecordedEnd(backup);
            if (end.isPresent() && end.get().revision() >= snapshot.revision() && !isNotBefore(stored, end.get())) {
                return end.get();
            }
            end.ifPresent(Moment::close);
        }
        return stored;
    }

    /** Revisions are exact, but only comparable within one history. */
    private boolean isNotBefore(Moment one, Moment other) {
        boolean isSameHistory = one.base().equals(other.base())
                || (one.timeline().isPresent()
                        && !other.hasChanges()
                        && one.timeline().equals(log.timelineOf(other.base().backup())));
        return isSameHistory ? one.revision() >= other.revision() : !one.time().isBefore(other.time());
    }

    private Optional<Moment> recorded(Point point) {
        Timeline timeline = log.timeline(point.timeline()).orElseThrow();
        Optional<BaseBackup> base = only.isPresent()
                ? log.base(point, backup -> backup.id().equals(only.get().id()))
                : choice.of(point);
        return base.map(found -> new Moment(
                found,
                point.revision(),
                point.time(),
                Optional.of(timeline),
                (after, last, filter) -> log.read(timeline.id(), after, last, filter),
                timeline.last().revision()));
    }

    private Stream<Moment> windowEnds() {
        return log.windows().stream().map(Window::last).flatMap(point -> recorded(point).stream());
    }

    /** The backups with an etcd snapshot, newest first. Each manifest is read when the stream gets to it. */
    private Stream<Moment> backups(Predicate<Backup> suitable) {
        return only
                .map(List::of)
                .orElseGet(() -> UidTag.withoutOtherClusters(backups.list(Optional.of(cluster))))
                .reversed()
                .stream()
                .filter(backup -> backup.withEtcd() && suitable.test(backup))
                .flatMap(backup -> unchanged(backup).stream());
    }

    private Optional<Moment> unchanged(Backup backup) {
        try {
            return backups.manifest(backup)
                    .etcd()
                    .map(etcd -> new Moment(
                            new BaseBackup(backup, etcd.revision()),
                            etcd.revision(),
                            etcd.takenAt(),
                            Optional.empty(),
                            (_, _, _) -> Collections.emptyIterator(),
                            etcd.revision()));
        } catch (Problem problem) {
            Damage.require(problem);
            warn.accept(problem);
            return Optional.empty();
        }
    }

    /** The backups to try, in order and each once: the newest preferred one, the newest with all objects, and the newest of all. */
    private List<Moment> bases(Predicate<Moment> wanted) {
        Optional<Moment> newest = backups(_ -> true).filter(wanted).findFirst();
        if (newest.isEmpty() || choice.isPreferred(newest.get().base().backup())) {
            return newest.stream().toList();
        }
        var seen = new HashSet<Id>();
        return Stream.of(
                        backups(choice::isPreferred).filter(wanted).findFirst(),
                        backups(Backup::hasAllObjects).filter(wanted).findFirst(),
                        newest)
                .flatMap(Optional::stream)
                .filter(each -> seen.add(each.base().backup().id()))
                .toList();
    }

    /** The newest state that unrecorded changes lead to from a backup. */
    private Optional<Moment> unrecordedEnd(Moment backup) {
        try {
            return unrecorded
                    .after(backups.repository(), backup.base())
                    .map(found -> new Moment(
                            backup.base(),
                            found.last(),
                            found.until(),
                            Optional.empty(),
                            found.changes(),
                            found.last()));
        } catch (Problem problem) {
            warn.accept(problem);
            return Optional.empty();
        }
    }

    /** The state before the first change that is not wanted. It takes over the reader of {@code end}, or closes it. */
    private static Optional<Moment> within(Moment end, boolean isCovered, Predicate<Change> wanted) {
        boolean isTaken = false;
        try {
            if (!isCovered) {
                return Optional.empty();
            }
            long revision = end.base().revision();
            Instant time = end.base().backup().time();
            for (Iterator<Change> changes = end.changes(ChangeFilter.ALL); changes.hasNext(); ) {
                Change change = changes.next();
                if (!wanted.test(change)) {
                    break;
                }
                revision = change.revision();
                time = change.time();
            }
            isTaken = true;
            return Optional.of(new Moment(end.base(), revision, time, Optional.empty(), end.reader(), end.revision()));
        } finally {
            if (!isTaken) {
                end.close();
            }
        }
    }

    /**
     * The refusal of a moment, with the covered ones on both sides of it.
     *
     * @param asked the moment, for the message
     * @param end where the unrecorded changes end
     */
    private <T extends Comparable<T>> Problem notCovered(
            Object asked, T position, Function<Moment, T> positionOf, Optional<Moment> end) {
        // Every window begins with a backup.
        List<Moment> covered = Stream.of(backups(_ -> true), windowEnds(), end.stream())
                .flatMap(Function.identity())
                .toList();
        if (covered.isEmpty()) {
            return noEtcdBackup();
        }
        Comparator<Moment> order = Comparator.comparing(positionOf);
        var nearest = new ArrayList<Moment>();
        covered.stream()
                .filter(moment -> positionOf.apply(moment).compareTo(position) <= 0)
                .max(order)
                .ifPresent(nearest::add);
        Optional<Moment> later = covered.stream()
                .filter(moment -> positionOf.apply(moment).compareTo(position) > 0)
                .min(order);
        later.ifPresent(nearest::add);
        boolean offersNow = later.isEmpty() && position instanceof Instant;
        LocalizedMessage now = LocalizedMessage.of(
                MomentMessage.LISTED,
                only.map(Backup::sourceName).orElse("backup:") + "@now",
                LocalizedMessage.of(MomentMessage.NEWEST),
                "");
        return new Problem(
                ExitCode.USAGE,
                whyNotCovered(position),
                asked,
                nearest.size() + (offersNow ? 1 : 0),
                list(nearest, offersNow ? now : ""));
    }

    private MomentMessage whyNotCovered(Object position) {
        Optional<Point> expired = log.expiredUpTo();
        if (expired.isEmpty()) {
            return log.timelines().isEmpty() ? MomentMessage.NOT_RECORDED : MomentMessage.NOT_COVERED;
        }
        boolean hasExpired = position instanceof Instant time
                ? !time.isAfter(expired.get().time())
                : (Long) position <= expired.get().revision();
        return hasExpired ? MomentMessage.EXPIRED : MomentMessage.NOT_COVERED;
    }

    private Problem noEtcdBackup() {
        return only.map(backup -> new Problem(ExitCode.USAGE, MomentMessage.BACKUP_WITHOUT_ETCD, backup.sourceName()))
                .orElseGet(() -> new Problem(ExitCode.USAGE, MomentMessage.NO_ETCD_BACKUP, cluster));
    }

    /** A line for each moment, with its name and time, and then other lines. */
    private static Object list(List<Moment> moments, Object rest) {
        Object lines = rest;
        for (Moment moment : moments.reversed()) {
            lines = LocalizedMessage.of(
                    MomentMessage.LISTED, moment.sourceName(), PrintedTime.of(moment.time()), lines);
        }
        return lines;
    }
}
