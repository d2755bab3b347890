package dev.jangada.operations.fleet;

import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.status.FindingType;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.fleet.document.RecorderDocument;
import dev.jangada.operations.fleet.document.ReportedVerdict;
import dev.jangada.operations.fleet.document.StatusDocument;
import dev.jangada.problem.LocalizedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One row of the overview.
 *
 * @param at when it was read
 * @param findings what is wrong, worst first
 * @param document what the runs reported; empty if it is missing or cannot be trusted
 * @param recorder what the recorder reported; empty if there is none, or it was switched off
 * @param isAuthenticated whether the documents were checked with the repository's key
 * @param repository identifies the repository, to find clusters that share one; empty if the settings are broken
 */
public record MemberStatus(
        FleetMember member,
        Instant at,
        List<Finding> findings,
        Optional<StatusDocument> document,
        Optional<RecorderDocument> recorder,
        boolean isAuthenticated,
        Optional<String> repository) {
    /** By health, then by the age of the last good backup in days, then by name. */
    static final Comparator<MemberStatus> WORST_FIRST = Comparator.comparing(MemberStatus::health)
            .thenComparingLong(status -> status.lastGoodBackup()
                    .map(time -> Duration.between(status.at(), time).toDays())
                    .orElse(Long.MIN_VALUE))
            .thenComparing(MemberStatus::name);

    /** One reason why a cluster is not {@link Health#OK}. */
    public record Finding(Health health, LocalizedMessage sentence) {
        static Finding of(Health health, FleetMessage message, Object... arguments) {
            return new Finding(health, LocalizedMessage.of(message, (@Nullable Object[]) arguments));
        }
    }

    public MemberStatus {
        findings =
                findings.stream().sorted(Comparator.comparing(Finding::health)).toList();
    }

    /** A cluster about which nothing is known but one finding. */
    static MemberStatus only(FleetMember member, Instant at, Finding finding, Optional<String> repository) {
        return new MemberStatus(member, at, List.of(finding), Optional.empty(), Optional.empty(), false, repository);
    }

    MemberStatus with(Finding finding) {
        List<Finding> all = Stream.concat(findings.stream(), Stream.of(finding)).toList();
        return new MemberStatus(member, at, all, document, recorder, isAuthenticated, repository);
    }

    /** The name in the fleet. */
    public String name() {
        return member.name();
    }

    public Health health() {
        return findings.isEmpty() ? Health.OK : findings.getFirst().health();
    }

    /** What the last report says protects the cluster. A layer whose data has become too old since is failing. */
    public Protection protection() {
        Protection table = document.flatMap(StatusDocument::verdict)
                .map(ReportedVerdict::protection)
                .orElse(Protection.UNKNOWN);
        if (recorder.isPresent()) {
            boolean isFailing =
                    has(FleetMessage.RECORDER_LAGS) || findings.stream().anyMatch(MemberStatus::isAboutChanges);
            table = table.with(
                    Layer.CONTINUOUS_BACKUP,
                    _ -> Protection.Row.of(
                            Layer.CONTINUOUS_BACKUP,
                            isFailing ? State.FAILING : State.ON,
                            Optional.of(recorder.get().storedUpTo())));
        }
        if (has(FleetMessage.SILENT) || has(FleetMessage.RUN_UNFINISHED)) {
            table = table.with(Layer.SCHEDULE, row -> row.with(State.FAILING));
        }
        if (has(FleetMessage.SILENT)) {
            // Volumes have their own age limit, which only a status judges.
            for (Layer layer : List.of(Layer.VOLUMES, Layer.IMAGES)) {
                table = table.with(layer, row -> row.state() == State.ON ? row.with(State.UNKNOWN) : row);
            }
        }
        if (has(FleetMessage.GOOD_BACKUP_TOO_OLD)) {
            for (Layer layer : List.of(Layer.OBJECTS, Layer.ETCD, Layer.HOST_FILES)) {
                table = table.with(layer, row -> row.state() == State.ON ? row.with(State.FAILING) : row);
            }
        }
        return table;
    }

    private boolean has(FleetMessage message) {
        return findings.stream()
                .anyMatch(finding -> finding.sentence().message().equals(message));
    }

    private static boolean isAboutChanges(Finding finding) {
        return Set.of(FleetMessage.OTHER_FINDINGS, FleetMessage.UNKNOWN_FINDINGS)
                        .contains(finding.sentence().message())
                && Stream.of(String.valueOf(finding.sentence().arguments().getFirst())
                                .split(", ", -1))
                        .anyMatch(code -> FindingType.of(code)
                                .flatMap(FindingType::layer)
                                .equals(Optional.of(Layer.CONTINUOUS_BACKUP)));
    }

    public Optional<Instant> lastGoodBackup() {
        return backups().flatMap(StatusDocument.Backups::lastGood);
    }

    /** The time of the newest backup with a good verification. */
    public Optional<Instant> lastVerifiedBackup() {
        return backups().flatMap(StatusDocument.Backups::lastVerified);
    }

    public Optional<Instant> lastPassedDrill() {
        return backups().flatMap(StatusDocument.Backups::lastPassedDrill);
    }

    /** The newest drill that ran, if it failed. */
    public Optional<Instant> failedDrill() {
        return backups().flatMap(StatusDocument.Backups::failedDrill);
    }

    public Optional<Duration> recorderLag() {
        return recorder.map(known -> known.lag(at));
    }

    public Optional<Instant> certificateExpiry() {
        return document.flatMap(StatusDocument::certificateExpiry);
    }

    public Optional<String> kubernetesVersion() {
        return document.flatMap(StatusDocument::kubernetes);
    }

    /** The version of Jangada that last reported. */
    public Optional<String> jangadaVersion() {
        return document.map(known -> known.tool().replaceFirst("^jangada ", ""));
    }

    private Optional<StatusDocument.Backups> backups() {
        return document.flatMap(StatusDocument::backups);
    }
}
