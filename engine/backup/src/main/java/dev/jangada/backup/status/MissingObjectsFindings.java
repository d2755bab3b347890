package dev.jangada.backup.status;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.incident.LastGoodMoment;
import dev.jangada.backup.status.StatusRequest.NextCommand;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports what was deleted since the newest backup, or shortly before it. These are notes: the cluster works, and the deletion may be intended. */
final class MissingObjectsFindings {

    /** Limits the findings about namespaces that were deleted one by one. */
    private static final int MAX_MOMENTS = 5;

    private final MissingObjects missing;
    private final NextCommand next;
    private final String source;
    private final Instant time;

    private MissingObjectsFindings(MissingObjects missing, NextCommand next) {
        this.missing = missing;
        this.next = next;
        this.source = missing.backup().sourceName();
        this.time = StatusEvaluator.seconds(missing.backup().time());
    }

    static List<StatusFinding> of(MissingObjects missing, NextCommand next) {
        var report = new MissingObjectsFindings(missing, next);
        var findings = new ArrayList<StatusFinding>();
        report.bySource(missing.deletedNamespaces()).map(report::deleted).forEach(findings::add);
        report.bySource(missing.terminatingNamespaces())
                .map(report::terminating)
                .forEach(findings::add);
        if (missing.isSignificant()) {
            findings.add(report.objects());
        }
        for (MissingObjects.Earlier earlier : missing.earlier()) {
            var held = new MissingObjectsFindings(earlier.missing(), next);
            held.earlier(FindingType.NAMESPACES_DELETED_EARLIER, earlier, earlier.goneNamespaces())
                    .ifPresent(findings::add);
            held.earlier(FindingType.OBJECTS_DELETED_EARLIER, earlier, earlier.incompleteNamespaces())
                    .ifPresent(findings::add);
        }
        missing.incomplete().map(report::incomplete).ifPresent(findings::add);
        return findings;
    }

    private Optional<StatusFinding> earlier(FindingType type, MissingObjects.Earlier earlier, List<String> names) {
        if (names.isEmpty()) {
            return Optional.empty();
        }
        Stream<String> accept = names.stream().flatMap(name -> Stream.of("--accept", Hold.ofNamespace(name)));
        return Optional.of(StatusFinding.of(
                        type,
                        names.size(),
                        NameList.of(names),
                        source,
                        time,
                        next.line("jangada", "restore", "--from", source, "-n", String.join(",", names)),
                        newerStateHint("backup", "incidents"),
                        StatusEvaluator.seconds(
                                earlier.holds().getFirst().until().orElseThrow()),
                        next.line(Stream.concat(Stream.of("jangada", "backup", "create"), accept)
                                .toArray(String[]::new)))
                .with(new NextStep.RestoreNamespaces(source, names)));
    }

    /**
     * Namespaces with the same source to restore them from.
     *
     * @param remark the sentence about newer states than the backup; empty text if no changes were recorded
     */
    private record Group(List<String> names, String source, Instant time, Object remark) {}

    /** The newest deletions first. Namespaces without a last good moment come last, with their backups. */
    private Stream<Group> bySource(List<String> names) {
        var groups = new ArrayList<Group>();
        var rest = new ArrayList<>(names);
        List<LastGoodMoment> moments = names.stream()
                .flatMap(name -> Stream.ofNullable(missing.lastGood().get(name)))
                .distinct()
                .sorted(Comparator.comparing(LastGoodMoment::time).reversed())
                .limit(MAX_MOMENTS)
                .toList();
        for (LastGoodMoment moment : moments) {
            List<String> some = names.stream()
                    .filter(name -> moment.equals(missing.lastGood().get(name)))
                    .toList();
            rest.removeAll(some);
            groups.add(new Group(
                    some,
                    moment.source(),
                    StatusEvaluator.seconds(moment.time()),
                    LocalizedMessage.of(
                            StatusMessage.LAST_GOOD_MOMENT, moment.timeError().seconds())));
        }
        rest.stream()
                .collect(Collectors.groupingBy(missing::backupOf, LinkedHashMap::new, Collectors.toList()))
                .forEach((backup, some) -> groups.add(new Group(
                        some,
                        backup.sourceName(),
                        StatusEvaluator.seconds(backup.time()),
                        newerStateHint("history", "namespace", some.getFirst(), "--all", "--from", "backup:@now"))));
        return groups.stream();
    }

    private Object newerStateHint(String... command) {
        String[] words = Stream.concat(Stream.of("jangada"), Stream.of(command)).toArray(String[]::new);
        return missing.isRecorded() ? LocalizedMessage.of(StatusMessage.NEWER_STATE, next.line(words)) : "";
    }

    private StatusFinding deleted(Group group) {
        String command =
                next.line("jangada", "restore", "--from", group.source(), "-n", String.join(",", group.names()));
        return note(FindingType.NAMESPACES_GONE, group, command)
                .with(new NextStep.RestoreNamespaces(group.source(), group.names()));
    }

    private StatusFinding terminating(Group group) {
        String command = next.line("jangada", "diff", group.source(), "live", "-n", String.join(",", group.names()));
        return note(FindingType.NAMESPACES_TERMINATING, group, command).with(new NextStep.Compare(group.source()));
    }

    private static StatusFinding note(FindingType type, Group group, String command) {
        List<String> names = group.names();
        return StatusFinding.of(
                type, names.size(), NameList.of(names), group.source(), group.time(), command, group.remark());
    }

    private StatusFinding objects() {
        List<String> namespaces = mostFirst(missing.byNamespace()).stream()
                .filter(name -> !name.isEmpty())
                .toList();
        List<String> kinds = mostFirst(missing.byKind()).stream()
                .map(kind -> kind + " (" + missing.byKind().get(kind) + ")")
                .toList();
        List<Backup> backups = missing.byNamespace().keySet().stream()
                .map(missing::backupOf)
                .distinct()
                .toList();
        // A comparison has one source, and only the full backup has all namespaces.
        Backup compared = backups.size() == 1 ? backups.getFirst() : missing.backup();
        return StatusFinding.of(
                        FindingType.OBJECTS_GONE,
                        missing.objects(),
                        NameList.of(kinds),
                        namespaces.size(),
                        NameList.of(namespaces),
                        compared.sourceName(),
                        StatusEvaluator.seconds(compared.time()),
                        next.line("jangada", "diff", compared.sourceName(), "live"),
                        newerStateHint("backup", "incidents"))
                .with(new NextStep.Compare(compared.sourceName()));
    }

    private static List<String> mostFirst(Map<String, Long> counts) {
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private StatusFinding incomplete(Problem why) {
        if (why.exitCode() != ExitCode.CORRUPT) {
            return StatusFinding.of(FindingType.OBJECTS_UNKNOWN, TimeLimit.withAdvice(why));
        }
        String id = missing.backup().id().brief();
        return StatusFinding.of(FindingType.BACKUP_UNREADABLE, id, why, next.line("jangada", "backup", "verify", id))
                .with(new NextStep.OpenBackup(missing.backup()));
    }
}
