package dev.jangada.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.format.TagName;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.evidence.EvidenceFormat;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.cli.volumes.data.VolumeDataJson;
import dev.jangada.cli.volumes.data.VolumeDataMessage;
import dev.jangada.operations.repository.contents.BackupCondition;
import dev.jangada.operations.repository.contents.BackupListing;
import dev.jangada.operations.repository.contents.BrowseRepository;
import dev.jangada.operations.repository.contents.Flaw;
import dev.jangada.operations.repository.contents.KeptBackups;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada backup list}: lists backups with their state. */
@Command(name = "list")
final class BackupListCommand implements Callable<Integer> {

    private final Jangada jangada;

    /** By their digests. */
    private final Map<String, String> selections = new HashMap<>();

    @Mixin
    private BackupAccessOptions use;

    @Option(names = "--all-clusters", descriptionKey = "backup.all-clusters")
    private boolean allClusters;

    @Option(names = "--tag", paramLabel = "TAG", descriptionKey = "backup.list.tag")
    private @Nullable String tag;

    @Option(names = "--wide", descriptionKey = "backup.list.wide")
    private boolean wide;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    BackupListCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Terminal terminal = jangada.terminal();
        try (Repository repository = use.open(jangada)) {
            BrowseRepository backups = use.browse(jangada, repository);
            Optional<String> whose = allClusters ? Optional.empty() : backups.clusterName();
            BackupListing listing = backups.list(whose);
            listing.damaged().forEach(terminal::warn);
            listing.vanished().problem(backups.cluster().hints()::command).ifPresent(terminal::warn);
            Optional<KeptBackups> kept = backups.kept(listing, wide ? KeptBackups.Depth.ALL : KeptBackups.Depth.LISTED);
            if (output.isJson()) {
                json(backups, listing, kept);
            } else if (listing.backups().isEmpty()) {
                printNone(jangada, use, repository.location(), whose, listing.clusters());
            } else if (shown(listing).isEmpty()) {
                terminal.note(BackupCommandMessage.NO_BACKUPS_TAGGED, tag);
            } else {
                text(backups, listing, kept);
            }
        }
        return 0;
    }

    private List<Backup> shown(BackupListing listing) {
        return tag == null ? listing.backups() : new TagName(tag).among(listing.backups());
    }

    private void text(BrowseRepository backups, BackupListing listing, Optional<KeptBackups> kept) {
        List<Backup> found = wide || tag != null ? shown(listing) : Backup.withNewestOfApplications(listing.backups());
        Terminal terminal = jangada.terminal();
        // Most repositories have no partial backups, and need no column for them.
        boolean some = found.stream().anyMatch(backup -> backup.holds() != Backup.Holds.ALL);
        DrillHistory drills = DrillHistory.of(listing.evidence());
        boolean hasDrills = !drills.drills().isEmpty();
        boolean hasCopies =
                found.stream().anyMatch(backup -> backup.copiedFrom().isPresent());
        var table = new TextTable(8
                + (hasCopies ? 1 : 0)
                + (hasDrills ? 1 : 0)
                + (allClusters ? 1 : 0)
                + (some ? 1 : 0)
                + (listing.hasVolumeRuns() ? 1 : 0));
        // The age follows from the time.
        table.omitIfTooWide(hasCopies ? 3 : 2);
        var head = new ArrayList<String>();
        add(
                head,
                terminal,
                BackupCommandMessage.HEAD_ID,
                BackupCommandMessage.HEAD_TIME,
                BackupCommandMessage.HEAD_MADE);
        if (allClusters) {
            add(head, terminal, BackupCommandMessage.HEAD_CLUSTER);
        }
        add(head, terminal, BackupCommandMessage.HEAD_COMPLETE);
        if (some) {
            add(head, terminal, BackupCommandMessage.HEAD_HOLDS);
        }
        add(head, terminal, BackupCommandMessage.HEAD_VERIFIED);
        if (hasDrills) {
            add(head, terminal, BackupCommandMessage.HEAD_DRILL);
        }
        add(head, terminal, BackupCommandMessage.HEAD_RESTORED, BackupCommandMessage.HEAD_ETCD);
        if (listing.hasVolumeRuns()) {
            head.add(terminal.text(VolumeDataMessage.HEAD_VOLUMES));
        }
        add(head, terminal, BackupCommandMessage.HEAD_TAGS);
        if (wide) {
            add(
                    head,
                    terminal,
                    BackupCommandMessage.HEAD_OBJECTS,
                    BackupCommandMessage.HEAD_SIZE,
                    BackupCommandMessage.HEAD_REVISION);
        }
        if (hasCopies) {
            head.add(1, terminal.text(BackupCommandMessage.HEAD_ORIGINAL));
        }
        var rows = new ArrayList<List<String>>(List.of(head));
        var reasons = new ArrayList<>(List.of(terminal.text(BackupCommandMessage.HEAD_KEPT)));
        for (Backup backup : found) {
            List<String> row = row(backups, listing, backup, drills, some, kept);
            if (hasCopies) {
                row.add(1, backup.copiedFrom().map(Id::brief).orElse("-"));
            }
            rows.add(row);
            reasons.add(kept.map(known -> known.reasons(backup).isEmpty()
                            ? "-"
                            : KeepReason.join(known.reasons(backup), terminal.locale()))
                    .orElse("?"));
        }
        if (wide) {
            // The table would align this text to the right, like the numbers before it.
            int width = reasons.stream().mapToInt(String::length).max().orElseThrow();
            for (int i = 0; i < rows.size(); i++) {
                rows.get(i)
                        .add(reasons.get(i) + " ".repeat(width - reasons.get(i).length()));
            }
        }
        rows.forEach(table::row);
        terminal.print(table);
        if (found.size() < shown(listing).size()) {
            terminal.flush();
            terminal.note(
                    BackupCommandMessage.APPLICATION_BACKUPS_HIDDEN,
                    shown(listing).size() - found.size());
        }
    }

    /** The tags of a backup, with its pin and, unless they have a column, the unusual reasons to keep it. */
    private String tags(BackupListing listing, Backup backup, Optional<KeptBackups> kept) {
        Terminal terminal = jangada.terminal();
        var notes = new ArrayList<String>();
        listing.pin(backup).ifPresent(pin -> notes.add(pinned(terminal, pin)));
        if (!wide) {
            kept.ifPresent(known -> known.unusual(backup).forEach(reason -> notes.add(reason.in(terminal.locale()))));
        }
        String tags = String.join(",", backup.tags());
        return notes.isEmpty() ? tags : (tags + " (" + String.join("; ", notes) + ")").strip();
    }

    private String namespaces(BrowseRepository backups, Backup backup) {
        try {
            return Terminal.printable("-n "
                    + backups.manifest(backup).selection().namespaces().stream()
                            .map(Object::toString)
                            .collect(Collectors.joining(",")));
        } catch (Problem shownAsDamaged) {
            return jangada.terminal().text(BackupCommandMessage.HOLDS_PART);
        }
    }

    private static String pinned(Terminal terminal, Pin pin) {
        return pin.until()
                .map(end -> terminal.text(
                        BackupCommandMessage.IS_PINNED_UNTIL,
                        LocalDate.ofInstant(end, ZoneId.systemDefault()).toString()))
                .orElseGet(() -> terminal.text(BackupCommandMessage.IS_PINNED));
    }

    private static void add(List<String> head, Terminal terminal, BackupCommandMessage... words) {
        for (BackupCommandMessage word : words) {
            head.add(terminal.text(word));
        }
    }

    private List<String> row(
            BrowseRepository backups,
            BackupListing listing,
            Backup backup,
            DrillHistory drills,
            boolean some,
            Optional<KeptBackups> kept) {
        EvidenceIndex evidence = listing.evidence();
        Terminal terminal = jangada.terminal();
        var row = new ArrayList<>(List.of(
                backup.id().brief(),
                TimeFormat.text(backup.time()),
                TimeFormat.ago(terminal, Duration.between(backup.time(), Instant.now()))));
        if (allClusters) {
            row.add(backup.cluster());
        }
        row.add(completeness(terminal, listing.condition(backup)));
        if (some) {
            row.add(
                    switch (backup.holds()) {
                        case ALL -> terminal.text(BackupCommandMessage.HOLDS_ALL);
                        case SELECTION -> terminal.text(BackupCommandMessage.HOLDS_SELECTION);
                        case PART -> selections.computeIfAbsent(backup.part(), _ -> namespaces(backups, backup));
                    });
        }
        row.add(evidence.verification(backup).map(entry -> yes(entry.good())).orElse("-"));
        if (!drills.drills().isEmpty()) {
            row.add(drills.decidingFor(backup)
                    .map(entry -> EvidenceFormat.verdict(terminal, entry))
                    .orElse("-"));
        }
        row.add(evidence.restore(backup)
                .map(entry -> EvidenceFormat.verdict(terminal, entry))
                .orElse("-"));
        row.add(yes(backup.withEtcd()));
        if (listing.hasVolumeRuns()) {
            row.add(listing.volumeTotals(backup)
                    .map(run -> run.isComplete()
                            ? Long.toString(run.withoutImages())
                            : terminal.text(VolumeDataMessage.RUN_INCOMPLETE, run.withoutImages()))
                    .orElse("-"));
        }
        row.add(tags(listing, backup, kept));
        if (wide) {
            try {
                BackupManifest manifest = backups.manifest(backup);
                row.add(NumberFormat.getIntegerInstance(terminal.locale()).format(manifest.objects()));
                row.add(terminal.size(manifest.bytes()
                        + manifest.etcd().map(etcd -> etcd.size()).orElse(0L)));
                row.add(manifest.etcd()
                        .map(etcd -> Long.toString(etcd.revision()))
                        .orElse("-"));
            } catch (Problem damaged) {
                terminal.warn(damaged);
                row.addAll(List.of("?", "?", "?"));
            }
        }
        return row;
    }

    /** A complete backup can be {@code latest}, but it is only partial if it lacks a configured part or volumes. */
    static String completeness(Terminal terminal, BackupCondition condition) {
        return terminal.text(condition.flaws().isEmpty() ? BackupCommandMessage.YES : BackupCommandMessage.IS_PARTIAL);
    }

    /** Adds the codes of what a backup lacks. */
    static void addFlaws(ObjectNode json, BackupCondition condition) {
        condition.flaws().stream().map(Flaw::code).forEach(json.putArray("flaws")::add);
    }

    private String yes(boolean is) {
        return jangada.terminal().text(is ? BackupCommandMessage.YES : BackupCommandMessage.NO);
    }

    private void json(BrowseRepository backups, BackupListing listing, Optional<KeptBackups> kept) throws IOException {
        EvidenceIndex evidence = listing.evidence();
        ObjectNode json = BackupJson.document();
        var list = json.putArray("backups");
        DrillHistory drills = DrillHistory.of(evidence);
        for (Backup backup : shown(listing)) {
            ObjectNode each = BackupJson.of(backup);
            addFlaws(each, listing.condition(backup));
            BackupJson.addPin(each, listing.pin(backup));
            kept.ifPresent(
                    known -> BackupJson.addReasons(each.put("held", known.isHeld(backup)), known.reasons(backup)));
            evidence.verification(backup).ifPresent(entry -> each.put("verified", entry.good()));
            evidence.restore(backup)
                    .ifPresent(entry -> each.put("restored", entry.verdict().word()));
            drills.decidingFor(backup)
                    .ifPresent(entry ->
                            each.put("drill", DrillRecord.Verdict.of(entry).code()));
            listing.volumeTotals(backup).ifPresent(run -> each.set("volumes", VolumeDataJson.of(run)));
            if (wide) {
                wide(backups, backup, each);
            }
            list.add(each);
        }
        JsonOutput.print(jangada.terminal(), json);
    }

    /** Adds the numbers of the manifest. If it is damaged, the user is warned, and the other backups are still listed. */
    private void wide(BrowseRepository backups, Backup backup, ObjectNode each) {
        try {
            BackupManifest manifest = backups.manifest(backup);
            each.put("objects", manifest.objects()).put("bytes", manifest.bytes());
            manifest.etcd()
                    .ifPresent(etcd -> each.put("revision", etcd.revision()).put("etcdBytes", etcd.size()));
        } catch (Problem damaged) {
            jangada.terminal().warn(damaged);
        }
    }

    /** Says that a cluster has no backups, and which clusters have some, because the name may be mistyped. */
    static void printNone(
            Jangada jangada, BackupAccessOptions use, String where, Optional<String> whose, List<String> clusters) {
        String others = String.join(", ", clusters);
        String next = use.followUp(jangada, "jangada", "backup", "create");
        if (whose.isEmpty() || others.isEmpty()) {
            jangada.terminal().note(BackupCommandMessage.NO_BACKUPS, where, next);
        } else {
            jangada.terminal().note(BackupCommandMessage.NO_BACKUPS_OF, where, whose.get(), others, next);
        }
    }
}
