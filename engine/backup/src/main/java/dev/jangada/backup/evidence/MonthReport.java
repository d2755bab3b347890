package dev.jangada.backup.evidence;

import dev.jangada.backup.evidence.Evidence.Kind;
import dev.jangada.backup.evidence.Evidence.Subject;
import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The monthly audit report of a cluster: its backups, verifications and restores. Deleted backups are included if there
 * is evidence about them.
 *
 * @param cluster the cluster's name
 * @param zone the time zone of the month
 * @param until the end of the report: the end of the month, or now if that is earlier
 * @param backups the backups of the month, oldest first
 * @param events verifications, restores, test restores and drills in the month, oldest first, of any backup
 * @param maxAge how old the newest complete backup may be, unless days without a run extend that; empty if there is no such limit
 * @param gaps the periods in which it was older
 * @param lastVerified the newest good verification before {@code until}, even in an earlier month
 * @param lastRestored the newest good restore before {@code until}, even in an earlier month
 * @param lastRehearsed the newest good test restore or drill before {@code until}, even in an earlier month
 * @param workloads what the drills before {@code until} say about each workload
 */
public record MonthReport(
        String cluster,
        YearMonth month,
        ZoneId zone,
        Instant until,
        List<Line> backups,
        List<EvidenceEntry> events,
        Optional<Duration> maxAge,
        List<Gap> gaps,
        Optional<EvidenceEntry> lastVerified,
        Optional<EvidenceEntry> lastRestored,
        Optional<EvidenceEntry> lastRehearsed,
        List<WorkloadRecord> workloads) {

    /**
     * A backup in the report.
     *
     * @param id the id of its snapshot
     * @param time when it was made
     * @param present whether it is still in the repository
     * @param verification its newest verification, if any
     */
    public record Line(
            String id, Instant time, boolean complete, boolean present, Optional<EvidenceEntry> verification) {

        /** Whether it is complete and its newest verification was good. */
        public boolean verified() {
            return complete && verification.map(EvidenceEntry::good).orElse(false);
        }
    }

    /**
     * A period in which the newest complete backup was too old.
     *
     * @param last the complete backup before it, if any
     * @param from when it became too old, or the beginning of the month
     * @param to when the next complete backup was made, or the end of the report
     */
    public record Gap(Optional<Instant> last, Instant from, Instant to) {

        public Duration length() {
            return Duration.between(from, to);
        }
    }

    /** The number of failed events and incomplete backups together. A drill that could not run is not a failure. */
    public long failures() {
        return events.stream()
                        .filter(event -> !event.good())
                        .filter(event -> event.kind() != Kind.DRILL || event.verdict() == Evidence.Verdict.FAILED)
                        .count()
                + backups.stream().filter(line -> !line.complete()).count();
    }

    /** The number of good or bad events of a kind. */
    public long count(Kind kind, boolean good) {
        return events.stream()
                .filter(event -> event.kind() == kind && event.good() == good)
                .count();
    }

    /** Whether every backup is verified, nothing failed, and there was no gap. */
    public boolean clean() {
        return !backups.isEmpty()
                && failures() == 0
                && gaps.isEmpty()
                && backups.stream().allMatch(Line::verified);
    }

    /**
     * Creates the report of a month.
     *
     * @param all the existing backups of all clusters
     * @param evidence all evidence
     * @param now the current time; the report of a future month is empty
     */
    public static MonthReport of(
            String cluster,
            YearMonth month,
            ZoneId zone,
            Collection<Backup> all,
            Collection<EvidenceEntry> evidence,
            Optional<AgeLimit> maxAge,
            Instant now) {
        Instant begin = month.atDay(1).atStartOfDay(zone).toInstant();
        Instant end = month.plusMonths(1).atDay(1).atStartOfDay(zone).toInstant();
        Instant until = now.isBefore(end) ? now : end;
        List<EvidenceEntry> known = evidence.stream()
                .filter(entry -> entry.about().cluster().equals(cluster))
                .toList();
        var index = new EvidenceIndex(known, TrustedTime.at(now));
        List<Line> lines = lines(cluster, all, index);
        List<Line> ofMonth =
                lines.stream().filter(line -> isIn(line.time(), begin, until)).toList();
        var upTo = new EvidenceIndex(
                known.stream().filter(entry -> entry.begun().isBefore(until)).toList(), TrustedTime.at(now));
        return new MonthReport(
                cluster,
                month,
                zone,
                until,
                ofMonth,
                index.entries().stream()
                        .filter(entry -> isIn(entry.begun(), begin, until))
                        .toList(),
                maxAge.map(limit -> ofMonth.stream()
                        .map(Line::time)
                        .map(limit::of)
                        .min(Duration::compareTo)
                        .orElseGet(() -> limit.of(begin))),
                maxAge.map(age -> gaps(withoutParts(lines, all), age, begin, until))
                        .orElse(List.of()),
                upTo.lastGood(Kind.VERIFY, cluster),
                upTo.lastGood(Kind.RESTORE, cluster),
                upTo.lastGoodTest(cluster),
                DrillHistory.of(upTo).workloads());
    }

    private static boolean isIn(Instant time, Instant begin, Instant until) {
        return !time.isBefore(begin) && time.isBefore(until);
    }

    private static List<Line> lines(String cluster, Collection<Backup> all, EvidenceIndex evidence) {
        var lines = new ArrayList<Line>();
        var known = new HashSet<String>();
        for (Backup backup : all) {
            if (backup.cluster().equals(cluster)) {
                known.add(backup.id().toString());
                known.add(backup.original().toString());
                // The backups of applications are not verified one by one, and are no backups of the cluster.
                if (!backup.isOfApplication()) {
                    lines.add(new Line(
                            backup.id().toString(),
                            backup.time(),
                            backup.complete(),
                            true,
                            evidence.verification(backup)));
                }
            }
        }
        Map<String, EvidenceEntry> verifications = new HashMap<>();
        evidence.entries().stream()
                .filter(entry -> entry.kind() == Kind.VERIFY)
                .forEach(entry -> verifications.put(entry.about().original(), entry));
        for (EvidenceEntry entry : evidence.entries()) {
            Subject gone = entry.about();
            if (!known.contains(gone.id()) && known.add(gone.original())) {
                lines.add(new Line(
                        gone.id(),
                        gone.time(),
                        gone.complete(),
                        false,
                        Optional.ofNullable(verifications.get(gone.original()))));
            }
        }
        lines.sort(Comparator.comparing(Line::time).thenComparing(Line::id));
        return List.copyOf(lines);
    }

    /**
     * Leaves out partial backups, because they do not replace a complete one. Whether a deleted backup was partial is
     * unknown.
     */
    private static List<Line> withoutParts(List<Line> lines, Collection<Backup> all) {
        Set<String> parts = all.stream()
                .filter(backup -> backup.holds() == Backup.Holds.PART)
                .map(backup -> backup.id().toString())
                .collect(Collectors.toSet());
        return lines.stream().filter(line -> !parts.contains(line.id())).toList();
    }

    private static List<Gap> gaps(List<Line> lines, AgeLimit maxAge, Instant begin, Instant until) {
        var gaps = new ArrayList<Gap>();
        Optional<Instant> last = Optional.empty();
        for (Line line : lines) {
            if (line.complete() && line.time().isBefore(until)) {
                gap(last, line.time(), maxAge, begin).ifPresent(gaps::add);
                last = Optional.of(line.time());
            }
        }
        if (begin.isBefore(until)) {
            gap(last, until, maxAge, begin).ifPresent(gaps::add);
        }
        return List.copyOf(gaps);
    }

    private static Optional<Gap> gap(Optional<Instant> last, Instant next, AgeLimit maxAge, Instant begin) {
        Instant tooOld = last.map(time -> time.plus(maxAge.of(time))).orElse(begin);
        Instant from = tooOld.isBefore(begin) ? begin : tooOld;
        return from.isBefore(next) ? Optional.of(new Gap(last, from, next)) : Optional.empty();
    }
}
