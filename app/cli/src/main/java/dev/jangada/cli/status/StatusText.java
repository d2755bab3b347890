package dev.jangada.cli.status;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.moment.Moments;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.record.RecorderState;
import dev.jangada.backup.status.ApiStatus;
import dev.jangada.backup.status.BackupStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.DrillStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.RecorderStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.backup.status.VolumeStatus;
import dev.jangada.backup.status.WalStatus;
import dev.jangada.cli.evidence.EvidenceFormat;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.operations.status.DiagnosedStatus;
import dev.jangada.operations.status.WalReach;
import dev.jangada.repair.diagnosis.Remedy;
import dev.jangada.repository.format.Id;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A status as text: the overall status, the causes and findings, and then the facts. */
final class StatusText {

    private static final int MAX_WORKLOADS = 20;
    private final Terminal terminal;
    private final UnaryOperator<String> withOptions;
    private final int labelWidth;
    private boolean isAfterEmptyLine;

    /** @param withOptions completes the commands in a finding */
    StatusText(Terminal terminal, UnaryOperator<String> withOptions) {
        this.terminal = terminal;
        this.withOptions = withOptions;
        this.labelWidth = Stream.of(
                        StatusCommandMessage.LAST_BACKUP,
                        StatusCommandMessage.CHANGES_FROM,
                        StatusCommandMessage.LAST_REHEARSED)
                .mapToInt(label -> terminal.text(label).length())
                .max()
                .orElseThrow();
    }

    /** Prints what is being checked, which can take some seconds. */
    void title(StatusCommandMessage label, String name) {
        row(label, name);
        terminal.flush();
    }

    /**
     * Prints everything about a cluster.
     *
     * @param command writes words as a command line for this cluster
     * @param recover writes a subcommand of {@code recover} as a command line for the same hosts
     */
    void cluster(DiagnosedStatus found, Function<String[], String> command, Function<String, String> recover) {
        ClusterStatus status = found.status();
        verdict(status);
        if (!found.diagnosis().causes().isEmpty()) {
            emptyLine();
            new DiagnosisText(terminal).print(found.diagnosis());
        }
        found.diagnosis().automaticRemedy().ifPresent(remedy -> {
            boolean isRepair = remedy instanceof Remedy.Repair;
            terminal.say(
                    isRepair ? StatusCommandMessage.NEXT_REPAIR : StatusCommandMessage.NEXT_RECOVERY,
                    recover.apply(isRepair ? "run" : "plan"));
            terminal.line("");
        });
        findings(found.otherFindings());
        facts(status);
        found.wal().ifPresent(wal -> row(StatusCommandMessage.WAL, wal(wal, status.at())));
        protection(status, command);
        status.backups().ifPresent(backups -> holds(backups.holds()));
        status.backups()
                .ifPresent(backups -> workloads(backups.drills().workloads().all(), command));
        status.etcd().ifPresent(etcd -> table(new EtcdText(terminal).table(etcd)));
        status.hosts().ifPresent(hosts -> table(new HostText(terminal).table(hosts, status.findings())));
    }

    void host(ClusterStatus status) {
        verdict(status);
        findings(status.findings());
        status.hosts().stream()
                .flatMap(known -> known.hosts().stream())
                .flatMap(known -> known.facts().stream())
                .forEach(facts -> new HostText(terminal).page(facts).forEach(this::table));
    }

    private void verdict(ClusterStatus status) {
        StatusCommandMessage verdict = switch (status.verdict()) {
            case OK ->
                status.incident()
                        .map(incident -> incident.type() == FindingType.SCHEDULE_PAUSED
                                ? StatusCommandMessage.VERDICT_OK_PAUSED
                                : StatusCommandMessage.VERDICT_OK_BUT)
                        .orElse(StatusCommandMessage.VERDICT_OK);
            case DEGRADED -> status.isUnknown() ? StatusCommandMessage.UNKNOWN : StatusCommandMessage.VERDICT_DEGRADED;
            case DOWN -> StatusCommandMessage.VERDICT_DOWN;
        };
        row(StatusCommandMessage.VERDICT, terminal.text(verdict));
    }

    private void findings(List<StatusFinding> findings) {
        if (!findings.isEmpty()) {
            emptyLine();
            findings.forEach(
                    finding -> terminal.paragraph("* " + withOptions.apply(terminal.text(finding.sentence()))));
            terminal.line("");
        }
    }

    /** The next steps follow the table, because commands are too long for a column. */
    private void protection(ClusterStatus status, Function<String[], String> command) {
        var table = new TextTable(3, 2);
        table.row(Protection.columns().subList(0, 3).stream()
                .map(title -> terminal.text(title).toUpperCase(terminal.locale()))
                .toList());
        var steps = new LinkedHashMap<Step, List<String>>();
        for (Protection.Row row : status.protection().rows()) {
            String name = terminal.text(row.layer().title());
            String state = terminal.text(row.state().title())
                    + row.detail().map(detail -> ", " + terminal.text(detail)).orElse("");
            table.row(List.of(name, Terminal.printable(state), terminal.text(row.loss(status.at()))));
            if (row.layer() == Layer.SECOND_COPY) {
                status.protection()
                        .copies()
                        .forEach(copy -> table.row(List.of(
                                "  " + Terminal.printable(copy.name()),
                                terminal.text(copy.state().title()),
                                terminal.text(copy.loss(status.at())))));
            }
            // Without a repository, setting one up is the only step.
            row.next(command)
                    .filter(_ -> row.layer() == Layer.OBJECTS
                            || status.protection().row(Layer.OBJECTS).state() != State.OFF)
                    .ifPresent(step -> steps.computeIfAbsent(
                                    new Step(terminal.text(step), row.platform().isPresent()), _ -> new ArrayList<>())
                            .add(name));
        }
        table(table.lines());
        if (!steps.isEmpty()) {
            emptyLine();
            steps.forEach((step, names) -> terminal.say(
                    step.isOfPlatform() ? StatusCommandMessage.STEP_OF_PLATFORM : StatusCommandMessage.NEXT_STEP,
                    String.join(", ", names),
                    step.text()));
            isAfterEmptyLine = false;
        }
    }

    /** @param isOfPlatform whether the platform limits the layer, so that the text may not be an instruction */
    private record Step(String text, boolean isOfPlatform) {}

    private void workloads(List<WorkloadRecord> workloads, Function<String[], String> command) {
        if (workloads.isEmpty()) {
            return;
        }
        var table = new TextTable(WorkloadRecord.columns().size(), 2);
        table.row(WorkloadRecord.columns().stream()
                .map(title -> terminal.text(title).toUpperCase(terminal.locale()))
                .toList());
        workloads.stream()
                .limit(MAX_WORKLOADS)
                .forEach(workload -> table.row(EvidenceFormat.cells(terminal, workload)));
        table(table.lines());
        if (workloads.size() > MAX_WORKLOADS) {
            terminal.say(
                    StatusCommandMessage.MORE_WORKLOADS,
                    workloads.size() - MAX_WORKLOADS,
                    command.apply(new String[] {"jangada", "backup", "evidence"}));
        }
    }

    /** Those that need attention are findings too, with their next step. */
    private void holds(List<Hold> holds) {
        var table = new TextTable(4, 2);
        table.row(List.of(terminal.text(StatusCommandMessage.HOLD_COLUMNS).split("\\|", -1)));
        holds.forEach(hold -> table.row(Stream.of(
                        hold.subject(),
                        hold.copy().map(Hold.Copy::source).orElse("-"),
                        hold.bytes() == 0 ? "-" : terminal.size(hold.bytes()),
                        terminal.text(hold.why()))
                .map(Terminal::printable)
                .toList()));
        table(holds.isEmpty() ? List.of() : table.lines());
    }

    private void facts(ClusterStatus status) {
        status.api().ifPresent(this::api);
        var etcd = new EtcdText(terminal);
        row(
                StatusCommandMessage.ETCD,
                status.etcd().map(etcd::summary).orElseGet(() -> terminal.text(StatusCommandMessage.NOT_CHECKED)));
        status.eventsEtcd().ifPresent(events -> row(StatusCommandMessage.EVENTS_ETCD, etcd.summary(events)));
        status.certificates()
                .forEach(certificate -> row(
                        terminal.text(StatusCommandMessage.CERTIFICATE, certificate.name()),
                        terminal.text(StatusCommandMessage.EXPIRES, certificate.ends())));
        status.backups()
                .filter(backups -> backups.unreadable().isEmpty())
                .ifPresent(backups -> backups(backups, status.at()));
    }

    private void emptyLine() {
        if (!isAfterEmptyLine) {
            terminal.line("");
        }
        isAfterEmptyLine = true;
    }

    private void table(List<String> lines) {
        if (!lines.isEmpty()) {
            emptyLine();
            lines.forEach(terminal::line);
            isAfterEmptyLine = false;
        }
    }

    private void row(StatusCommandMessage label, String value) {
        row(terminal.text(label), value);
    }

    private void row(String label, String value) {
        terminal.paragraph(label + " ".repeat(Math.max(0, labelWidth - label.length()) + 2) + value);
        isAfterEmptyLine = false;
    }

    private void api(ApiStatus api) {
        if (api.down().isPresent()) {
            row(
                    StatusCommandMessage.API,
                    terminal.text(api.isKnown() ? StatusCommandMessage.VERDICT_DOWN : StatusCommandMessage.UNKNOWN));
            return;
        }
        row(
                StatusCommandMessage.API,
                terminal.text(
                        StatusCommandMessage.API_FACT,
                        api.server().orElse("?"),
                        api.version().orElse("?")));
        if (api.nodesUnknown().isEmpty()) {
            row(
                    StatusCommandMessage.NODES,
                    terminal.text(
                            StatusCommandMessage.NODES_FACT,
                            api.nodes() - api.notReady().size(),
                            api.nodes()));
        }
    }

    private void backups(BackupStatus backups, Instant now) {
        String none = terminal.text(StatusCommandMessage.NONE);
        row(
                StatusCommandMessage.LAST_BACKUP,
                backups.listed()
                        .complete()
                        .map(backup -> backup.isWhole()
                                ? ago(backup, now)
                                : terminal.text(StatusCommandMessage.LACKS_PARTS, ago(backup, now)))
                        .orElse(none));

        backups.restores().restored().ifPresent(entry -> row(StatusCommandMessage.LAST_RESTORED, restored(entry)));
        DrillStatus drills = backups.drills();
        if (drills.last().isPresent()) {
            row(
                    StatusCommandMessage.LAST_DRILL,
                    drills.last().map(this::restored).orElse(none));
        }
        // A drill that passed is also a test restore.
        backups.restores()
                .rehearsed()
                .filter(entry -> !drills.lastPassed().equals(Optional.of(entry)))
                .ifPresent(entry -> row(StatusCommandMessage.LAST_REHEARSED, rehearsed(entry)));
        backups.recorder().ifPresent(recorder -> recorder(recorder, now));
        backups.wal().databases().forEach(database -> followedLog(database, now));
        backups.volumes()
                .ifPresent(volumes -> row(
                        StatusCommandMessage.LAST_VOLUMES,
                        volumes.newest().map(run -> volumes(run, now)).orElse(none)));
        backups.volumes().ifPresent(volumes -> intervals(volumes.intervals(), now));
        backups.restoreEstimate()
                .ifPresent(estimate -> row(StatusCommandMessage.RESTORE_ESTIMATE, terminal.text(estimate.text())));
    }

    /** A row for each interval, with its volume that has the most data at risk. */
    private void intervals(List<VolumeStatus.Interval> all, Instant now) {
        var byLength = new TreeMap<>(all.stream().collect(Collectors.groupingBy(VolumeStatus.Interval::every)));
        byLength.forEach((every, some) -> {
            VolumeStatus.Interval oldest = Collections.min(
                    some, Comparator.comparing(each -> each.newest().orElse(Instant.MIN)));
            row(
                    StatusCommandMessage.INTERVAL,
                    terminal.text(
                            StatusCommandMessage.INTERVAL_FACT,
                            every,
                            some.stream()
                                    .filter(each -> each.newest().isPresent() && !each.isMissed(now))
                                    .count(),
                            some.size(),
                            Terminal.printable(oldest.volume()),
                            oldest.newest()
                                    .map(time -> TimeFormat.ago(terminal, Duration.between(time, now)))
                                    .orElse("-")));
        });
    }

    private String volumes(VolumeStatus.Run run, Instant now) {
        return terminal.text(
                StatusCommandMessage.VOLUMES_FACT,
                run.started(),
                TimeFormat.ago(terminal, Duration.between(run.started(), now)),
                run.volumes(),
                terminal.size(run.bytes()),
                run.notCovered(),
                run.dumps());
    }

    private void recorder(RecorderStatus recorder, Instant now) {
        String none = terminal.text(StatusCommandMessage.NONE);
        Instant stored = recorder.storedUpTo().time();
        row(StatusCommandMessage.CHANGES_STORED, storedUpTo(stored, now));
        row(
                StatusCommandMessage.CHANGES_FROM,
                recorder.restorableFrom()
                        .map(from -> terminal.text(
                                StatusCommandMessage.CHANGES_FROM_FACT,
                                from,
                                recorder.gaps().size()))
                        .orElse(none));
        row(
                StatusCommandMessage.CHANGES_CHECKED,
                recorder.proof()
                        .map(proof -> TimeFormat.text(proof.begun()) + ": " + EvidenceFormat.verdict(terminal, proof))
                        .orElse(none));
    }

    private void followedLog(WalStatus.Database database, Instant now) {
        String volume = Terminal.printable(database.volume());
        row(
                StatusCommandMessage.WAL_STORED,
                database.storedUpTo()
                        .map(time -> terminal.text(
                                database.withoutBackupSince().isEmpty()
                                        ? StatusCommandMessage.WAL_STORED_FACT
                                        : StatusCommandMessage.WAL_AWAITS_BACKUP,
                                volume,
                                time,
                                Duration.ofSeconds(
                                        Math.max(0, Duration.between(time, now).toSeconds())),
                                database.noGapSince().orElse(time)))
                        .orElseGet(() -> volume + ": " + terminal.text(StatusCommandMessage.NONE)));
    }

    /** A recorder that was killed looks like an idle one until its next write is due, so "just now" would claim too much. */
    String storedUpTo(Instant stored, Instant now) {
        Duration age = Duration.between(stored, now);
        if (age.toMinutes() < 0 || age.compareTo(RecorderState.MAX_DELAY) > 0) {
            return terminal.text(StatusCommandMessage.AGO, stored, TimeFormat.ago(terminal, age));
        }
        return terminal.text(
                age.compareTo(Moments.MAX_RECORDER_DELAY) > 0
                        ? StatusCommandMessage.CHANGES_OVERDUE
                        : StatusCommandMessage.CHANGES_RECENT,
                stored,
                Math.max(0, age.toSeconds()));
    }

    private String wal(WalReach wal, Instant now) {
        return wal.since()
                .map(backup -> terminal.text(StatusCommandMessage.WAL_SINCE, ago(backup, now)))
                .orElseGet(() -> terminal.text(StatusCommandMessage.WAL_TOO_SHORT));
    }

    private String ago(Backup backup, Instant now) {
        return terminal.text(
                StatusCommandMessage.AGO,
                backup.id().brief() + " " + TimeFormat.text(backup.time()),
                TimeFormat.ago(terminal, Duration.between(backup.time(), now)));
    }

    private String restored(EvidenceEntry entry) {
        return terminal.text(
                StatusCommandMessage.RESTORED_FACT,
                TimeFormat.text(entry.begun()),
                EvidenceFormat.took(terminal, entry.took()),
                Id.parse(entry.about().id()).brief(),
                EvidenceFormat.verdict(terminal, entry));
    }

    private String rehearsed(EvidenceEntry entry) {
        return terminal.text(
                StatusCommandMessage.REHEARSED_FACT,
                TimeFormat.text(entry.begun()),
                EvidenceFormat.took(terminal, entry.took()));
    }
}
