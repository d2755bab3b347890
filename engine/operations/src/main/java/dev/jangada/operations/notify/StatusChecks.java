package dev.jangada.operations.notify;

import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.protection.CopyRow;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.status.BackupStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.DrillStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.FindingType.Alarm;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.notify.Topic;
import dev.jangada.notify.outbox.Check;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.source.CommandOptions;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the findings of a status into checks for the outbox. A subject passes only if the status has looked at it: an
 * unreachable repository or host resolves nothing.
 */
record StatusChecks(Cluster cluster, ClusterStatus status, Locale locale) {
    /** The subject for the result of a scheduled run. */
    static final String RUN = "run";

    /** The subject for what the repository shows of the recorder. */
    static final String STORED_CHANGES = "stored-changes";

    /** The subject for what the recorder reports about itself. A status resolves it only if the recorder is switched off. */
    static final String RECORDER = "recorder";

    private static final String WAL = "wal";

    /** The code that the recorder also uses about itself, so that its problem is notified once. */
    static final String RECORDER_BEHIND = "behind";

    /** The start of the subject for the findings about one host. */
    static final String HOST = "host";

    /**
     * The checks of every topic; a topic without any still gets its reminders.
     *
     * @param open the problems of a topic, by their subjects
     */
    Map<Topic, List<Check>> all(Function<Topic, Map<String, Check.Finding>> open) {
        var checks = new EnumMap<Topic, List<Check>>(Topic.class);
        for (Topic topic : Topic.values()) {
            checks.put(topic, of(topic, open.apply(topic)));
        }
        return checks;
    }

    private List<Check> of(Topic topic, Map<String, Check.Finding> open) {
        Map<String, List<StatusFinding>> failed = status.findings().stream()
                .filter(finding -> isAbout(finding.type(), topic) && isNotified(finding))
                .collect(Collectors.groupingBy(StatusChecks::subject, TreeMap::new, Collectors.toList()));
        return Stream.concat(
                        failed.entrySet().stream().map(entry -> failed(entry.getKey(), entry.getValue())),
                        open.keySet().stream()
                                .filter(subject -> !failed.containsKey(subject) && isChecked(topic, subject))
                                .map(subject -> new Withdrawals(cluster, status)
                                        .reason(topic, subject, Objects.requireNonNull(open.get(subject)))
                                        .map(why -> Check.withdrawn(subject, why.in(locale)))
                                        .orElseGet(() -> Check.passed(subject))))
                .toList();
    }

    private static boolean isAbout(FindingType type, Topic topic) {
        return type.alarm().filter(alarm -> alarm.topic() == topic).isPresent();
    }

    private boolean isNotified(StatusFinding finding) {
        if (finding.severity() != finding.type().severity()) {
            return false;
        }
        if (!isAbout(finding.type(), Topic.DRILLS)) {
            return true;
        }
        // A user who runs drills by hand has already seen these. An older failure stays in the status
        // for as long as its backup exists, which is too long for weekly reminders.
        return status.backups()
                .map(BackupStatus::drills)
                .filter(drills -> drills.maxAge().isPresent()
                        && (finding.type() != FindingType.OLDER_DRILL_FAILED
                                || drills.olderFailed()
                                        .map(DrillStatus.Outcome::drill)
                                        .equals(drills.last())))
                .isPresent();
    }

    private static String subject(StatusFinding finding) {
        if (finding.area() == StatusFinding.Area.CERTIFICATES) {
            return String.valueOf(finding.sentence().localized().arguments().getFirst());
        }
        String subject = finding.type().alarm().orElseThrow().subject();
        return subject.equals(HOST) ? HOST + " " + finding.host().orElse("") : subject;
    }

    private Check failed(String subject, List<StatusFinding> findings) {
        String text = findings.stream()
                .map(finding -> finding.sentence().in(locale))
                .map(new CommandOptions(cluster.hints()))
                .collect(Collectors.joining("\n"));
        return Check.failed(subject, code(subject, findings), text, new Faults(cluster, status, locale).of(findings));
    }

    /**
     * A new code is notified, so a code has the names of the copies, hosts, workloads or volumes that fail. Where a run or the recorder
     * reports the same problem, the code is the same.
     */
    private String code(String subject, List<StatusFinding> findings) {
        FindingType first = findings.getFirst().type();
        if (subject.equals(STORED_CHANGES)) {
            return RECORDER_BEHIND;
        }
        if (first == FindingType.VOLUMES_FAILED) {
            return "create-failed";
        }
        if (first == FindingType.COPY_FAILED) {
            // Each failed copy is notified.
            return "copy: "
                    + findings.getFirst().sentence().localized().arguments().getFirst();
        }
        if (isAbout(first, Topic.COPY)) {
            return "copies: "
                    + status.protection().copies().stream()
                            .filter(copy -> copy.state() == State.FAILING)
                            .map(CopyRow::name)
                            .toList();
        }
        if (first == FindingType.HOST_UNREACHABLE || first == FindingType.HOSTS_UNREACHABLE) {
            return "hosts: "
                    + Faults.unreachable(status)
                            .map(host -> host.host().name())
                            .sorted()
                            .toList();
        }
        List<String> workloads = status.backups()
                .map(backups -> backups.drills().workloads().failed())
                .orElse(List.of());
        if (first == FindingType.DRILL_FAILED && !workloads.isEmpty()) {
            return "workloads: " + workloads;
        }
        if (first == FindingType.WORKLOADS_NOT_CHECKED) {
            return "workloads: "
                    + status.backups()
                            .orElseThrow()
                            .drills()
                            .workloads()
                            .unchecked()
                            .keySet();
        }
        if (isAbout(first, Topic.HOLDS)) {
            return "holds: "
                    + status.backups().orElseThrow().holds().stream()
                            .filter(Hold::needsAttention)
                            .map(hold -> hold.subject() + " " + hold.reason().code())
                            .toList();
        }
        if (first == FindingType.DATABASES_NOT_PAUSED || first == FindingType.DATABASES_UNPROTECTED) {
            return "databases: "
                    + status.backups()
                            .flatMap(BackupStatus::volumes)
                            .orElseThrow()
                            .unprotected()
                            .keySet();
        }
        if (subject.equals(WAL)) {
            return "wal: "
                    + findings.stream()
                            .map(finding -> finding.sentence().localized().arguments().stream()
                                    .limit(1)
                                    .toList())
                            .toList();
        }
        if (first == FindingType.VOLUME_GAPS) {
            return "gaps: "
                    + status.backups()
                            .flatMap(BackupStatus::volumes)
                            .orElseThrow()
                            .gaps()
                            .keySet();
        }
        return subject + ": "
                + findings.stream().map(StatusFinding::code).distinct().sorted().collect(Collectors.joining(","));
    }

    private boolean isChecked(Topic topic, String subject) {
        if (subject.startsWith(HOST + " ")) {
            return isHostChecked(topic, subject.substring(HOST.length() + 1));
        }
        if (topic == Topic.CERTIFICATES) {
            // A certificate that is no longer in use needs no renewal.
            return status.checked().contains(FindingType.CERTIFICATE_ENDS)
                    || status.certificates().stream()
                            .anyMatch(certificate -> certificate.name().equals(subject));
        }
        if (topic == Topic.RECORDER && subject.equals(RECORDER)) {
            return isOff(Layer.CONTINUOUS_BACKUP);
        }
        if (topic == Topic.VOLUMES && subject.equals(RUN)) {
            return isOff(Layer.VOLUMES);
        }
        List<FindingType> types = Stream.of(FindingType.values())
                .filter(type -> type.alarm().equals(Optional.of(new Alarm(topic, subject))))
                .toList();
        return !types.isEmpty() && status.checked().containsAll(types);
    }

    private boolean isOff(Layer layer) {
        return status.checked().contains(FindingType.NO_BACKUP)
                && status.protection().row(layer).state() == State.OFF;
    }

    /** A host that is no longer in the settings has no problems. Without root, a host shows no certificates. */
    private boolean isHostChecked(Topic topic, String name) {
        return status.checked().contains(FindingType.HOST_DISK)
                && status.hosts().stream()
                        .flatMap(hosts -> hosts.hosts().stream())
                        .filter(host -> host.host().name().equals(name))
                        .allMatch(host -> host.facts()
                                .filter(facts -> topic != Topic.CERTIFICATES
                                        || !facts.certificates().isEmpty())
                                .isPresent());
    }
}
