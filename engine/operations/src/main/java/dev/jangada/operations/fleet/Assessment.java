package dev.jangada.operations.fleet;

import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.record.RecorderState;
import dev.jangada.backup.status.CertificateExpiry;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.operations.fleet.document.RecorderDocument;
import dev.jangada.operations.fleet.document.ReportedVerdict;
import dev.jangada.operations.fleet.document.StatusDocument;
import dev.jangada.problem.Problem;
import dev.jangada.settings.ScheduleSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Takes the verdict from the documents of one cluster, and adds what has become too old by its settings and the reader's clock. */
final class Assessment {
    /** As for the dates of backups. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(10);

    /** How long a mass deletion needs attention. It is an event, which nothing resolves. */
    private static final Duration INCIDENT_MAX_AGE = Duration.ofDays(1);

    /** Findings that the overview words itself, from the times in the documents. */
    private static final Map<FindingType, Set<FleetMessage>> DERIVED = Map.of(
            FindingType.API_DOWN, Set.of(FleetMessage.CLUSTER_DOWN),
            FindingType.NO_BACKUP, Set.of(FleetMessage.NO_GOOD_BACKUP),
            FindingType.BACKUP_TOO_OLD, Set.of(FleetMessage.GOOD_BACKUP_TOO_OLD),
            FindingType.RUN_NOT_WELL, Set.of(FleetMessage.RUN_FAILED, FleetMessage.RUN_PARTIAL),
            FindingType.DRILL_FAILED, Set.of(FleetMessage.LAST_DRILL_FAILED),
            FindingType.RECORDER_BEHIND, Set.of(FleetMessage.RECORDER_LAGS),
            FindingType.CERTIFICATE_ENDS, Set.of(FleetMessage.CERTIFICATE_EXPIRES, FleetMessage.CERTIFICATE_EXPIRED),
            FindingType.CERTIFICATE_ENDED, Set.of(FleetMessage.CERTIFICATE_EXPIRED));

    /**
     * Findings that are more serious here than in {@code status}, which has just seen the cluster itself. Without runs or backups, the
     * overview cannot tell whether it still exists. Scripts rely on both exit codes.
     */
    private static final Set<FindingType> CRITICAL =
            Set.of(FindingType.RUNS_STOPPED, FindingType.NO_BACKUP, FindingType.BACKUP_TOO_OLD);

    private static final Set<String> RECORDER_ABSENT =
            Set.of(FindingType.RECORDER_BEHIND.code(), FindingType.RECORDER_MISSING.code());

    private final ScheduleSettings schedule;
    private AgeLimit maxAge;
    private final Instant now;
    private final List<MemberStatus.Finding> findings = new ArrayList<>();

    Assessment(ScheduleSettings schedule, Instant now) {
        this.schedule = schedule;
        this.maxAge = schedule::maxAgeOf;
        this.now = now;
    }

    List<MemberStatus.Finding> findings() {
        return findings;
    }

    void cluster(StatusDocument document, String repository) {
        document.pause().ifPresent(pause -> {
            maxAge = pause.extend(maxAge);
            if (pause.isActive(now)) {
                add(Health.OK, FleetMessage.SCHEDULE_PAUSED, pause.until());
            }
        });
        Optional<Instant> lastGood = document.backups().flatMap(StatusDocument.Backups::lastGood);
        Stream.of(Optional.of(document.written()), document.lastStart(), lastGood)
                .flatMap(Optional::stream)
                .max(Comparator.naturalOrder())
                .ifPresent(this::notInTheFuture);
        document.lastStart()
                .ifPresentOrElse(
                        start -> {
                            if (maxAge.isExceeded(start, now)) {
                                add(FindingType.RUNS_STOPPED, FleetMessage.SILENT, start);
                            }
                        },
                        () -> add(Health.DOWN, FleetMessage.STATUS_MISSING, repository));
        document.run().ifPresent(this::run);
        unfinished(document.unfinished());
        document.backups().ifPresentOrElse(this::backups, () -> add(Health.UNKNOWN, FleetMessage.BACKUPS_UNKNOWN));
        document.certificateExpiry().ifPresent(this::certificate);
        document.incident()
                .filter(time -> !isOlder(time, INCIDENT_MAX_AGE))
                .ifPresent(time -> add(Health.DEGRADED, FleetMessage.INCIDENT, time));
    }

    /** Adds the reported findings that no other sentence covers. Call it last. */
    void reported(StatusDocument document, Optional<RecorderDocument> recorder) {
        if (document.verdict().isEmpty()) {
            document.backups()
                    .map(StatusDocument.Backups::findings)
                    .filter(codes -> !codes.isEmpty())
                    .ifPresent(codes -> add(Health.DEGRADED, FleetMessage.OTHER_FINDINGS, String.join(", ", codes)));
            return;
        }
        // The recorder reports more often than the runs, so it may have returned since.
        boolean hasReturned = recorder.filter(
                        known -> known.storedUpTo().isAfter(document.written().minus(RecorderState.MAX_DELAY)))
                .filter(known -> !known.storedUpTo().isAfter(now.plus(MAX_CLOCK_SKEW)))
                .isPresent();
        var codes = new LinkedHashMap<Group, List<String>>();
        for (ReportedVerdict.Finding finding : document.verdict().get().findings()) {
            boolean isOver = hasReturned && RECORDER_ABSENT.contains(finding.code());
            Health health = Health.of(finding.severity(), finding.isUnknown());
            if (health != Health.OK && !isOver && !isCovered(finding.code())) {
                codes.computeIfAbsent(new Group(health, message(finding)), _ -> new ArrayList<>())
                        .add(finding.code());
            }
        }
        codes.forEach((group, list) -> add(group.health(), group.message(), String.join(", ", list)));
    }

    /** Reported findings that share one sentence. */
    private record Group(Health health, FleetMessage message) {}

    private boolean isCovered(String code) {
        return DERIVED.entrySet().stream()
                .filter(entry -> entry.getKey().code().equals(code))
                .anyMatch(entry -> findings.stream()
                        .anyMatch(finding ->
                                entry.getValue().contains(finding.sentence().message())));
    }

    private static FleetMessage message(ReportedVerdict.Finding finding) {
        if (finding.isUnknown()) {
            return FleetMessage.UNKNOWN_FINDINGS;
        }
        return finding.area().equals(StatusFinding.Area.BACKUPS.word())
                ? FleetMessage.OTHER_FINDINGS
                : FleetMessage.CLUSTER_FINDINGS;
    }

    void recorder(RecorderDocument recorder) {
        notInTheFuture(recorder.written());
        if (recorder.lag(now).compareTo(RecorderState.MAX_DELAY) > 0) {
            add(FindingType.RECORDER_BEHIND, FleetMessage.RECORDER_LAGS, recorder.storedUpTo());
        }
    }

    void unknown(Problem why) {
        findings.add(new MemberStatus.Finding(Health.UNKNOWN, why.localized()));
    }

    private void notInTheFuture(Instant time) {
        if (time.isAfter(now.plus(MAX_CLOCK_SKEW))) {
            add(Health.UNKNOWN, FleetMessage.STATUS_FROM_THE_FUTURE, time);
        }
    }

    private void run(StatusDocument.Run run) {
        if (run.isClusterDown()) {
            add(FindingType.API_DOWN, FleetMessage.CLUSTER_DOWN, run.begun());
        }
        run.failure()
                .ifPresent(failure -> add(
                        FindingType.RUN_NOT_WELL,
                        failure.isPartial() ? FleetMessage.RUN_PARTIAL : FleetMessage.RUN_FAILED,
                        run.begun(),
                        failure.step(),
                        failure.code()));
    }

    /** A run is over once another has started or its time limit has passed. */
    private void unfinished(List<Instant> starts) {
        if (!starts.isEmpty() && (starts.size() > 1 || isOlder(starts.getFirst(), schedule.timeout()))) {
            add(Health.DEGRADED, FleetMessage.RUN_UNFINISHED, starts.getFirst());
        }
    }

    private void backups(StatusDocument.Backups backups) {
        if (backups.lastGood().isEmpty()) {
            add(FindingType.NO_BACKUP, FleetMessage.NO_GOOD_BACKUP);
        }
        backups.lastGood()
                .filter(time -> maxAge.isExceeded(time, now))
                .ifPresent(time -> add(FindingType.BACKUP_TOO_OLD, FleetMessage.GOOD_BACKUP_TOO_OLD, time));
        backups.failedDrill().ifPresent(time -> add(FindingType.DRILL_FAILED, FleetMessage.LAST_DRILL_FAILED, time));
    }

    private void certificate(Instant expiry) {
        CertificateExpiry.judge(expiry, now)
                .ifPresent(type -> add(
                        type,
                        type == FindingType.CERTIFICATE_ENDED
                                ? FleetMessage.CERTIFICATE_EXPIRED
                                : FleetMessage.CERTIFICATE_EXPIRES,
                        expiry));
    }

    private boolean isOlder(Instant time, Duration age) {
        return time.isBefore(now.minus(age));
    }

    private void add(FindingType type, FleetMessage message, Object... arguments) {
        add(
                CRITICAL.contains(type)
                        ? Health.DOWN
                        : Health.of(StatusFinding.word(type.severity()), type.isUnknown()),
                message,
                arguments);
    }

    private void add(Health health, FleetMessage message, Object... arguments) {
        findings.add(MemberStatus.Finding.of(health, message, arguments));
    }
}
