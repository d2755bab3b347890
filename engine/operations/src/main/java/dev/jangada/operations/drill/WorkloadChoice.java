package dev.jangada.operations.drill;

import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.kube.model.Glob;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.settings.DrillSettings;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which workloads a drill starts.
 *
 * @param names patterns for {@code NAMESPACE/NAME}, with or without {@code .KIND}
 */
public record WorkloadChoice(List<Glob> names) {

    public static final WorkloadChoice NONE = new WorkloadChoice(List.of());

    /** All of them, in turn. */
    public static final WorkloadChoice ALL = new WorkloadChoice(List.of(Glob.of("*")));

    private static final int MAX_LISTED = 10;

    public WorkloadChoice {
        names = List.copyOf(names);
    }

    /** Reads {@code all}, {@code none}, or names. A name without a slash is a namespace. */
    public static WorkloadChoice parse(List<String> words) {
        return switch (String.join(",", words).toLowerCase(Locale.ROOT)) {
            case "all" -> ALL;
            case "none" -> NONE;
            default ->
                new WorkloadChoice(words.stream()
                        .map(word -> Glob.of(word.contains("/") ? word : word + "/*"))
                        .toList());
        };
    }

    /** What the settings say. */
    public static WorkloadChoice of(DrillSettings settings) {
        return settings.workloads() ? ALL : NONE;
    }

    /** Whether the user has named a workload without a pattern, and so expects a result for it. */
    boolean insistsOn(String workload) {
        return names.stream().anyMatch(name -> name.isLiteral() && matches(name, workload));
    }

    /** A name may lack the kind, and the number of a replica. */
    private static boolean matches(Glob name, String workload) {
        String withoutKind = workload.replaceFirst("\\.[^.]*$", "");
        return Stream.of(workload, withoutKind, withoutKind.replaceFirst("-\\d+$", ""))
                .anyMatch(name::matches);
    }

    /**
     * Refuses a name that matches no workload.
     *
     * @param history its workloads may be named too, so that a drill finds out that they are gone
     */
    void requireKnown(List<String> all, List<WorkloadRecord> history) {
        for (Glob name : names) {
            if (!equals(ALL)
                    && Stream.concat(all.stream(), history.stream().map(WorkloadRecord::name))
                            .noneMatch(each -> matches(name, each))) {
                throw new Problem(
                        ExitCode.USAGE,
                        DrillOperationMessage.UNKNOWN_WORKLOAD,
                        name.toString(),
                        all.size(),
                        NameList.of(all, MAX_LISTED));
            }
        }
    }

    /**
     * The chosen ones among the workloads of a backup, in the order of their turns: those that have waited longest come first, and alternate
     * with those that have failed or may have, so that neither group keeps the other from being drilled.
     */
    List<String> inTurn(List<String> all, List<WorkloadRecord> history) {
        Map<String, Instant> tried =
                history.stream().collect(Collectors.toMap(WorkloadRecord::name, WorkloadRecord::tried));
        Set<String> failed = history.stream()
                .filter(WorkloadRecord::isInDoubt)
                .map(WorkloadRecord::name)
                .collect(Collectors.toSet());
        var counts = new HashMap<Boolean, Integer>();
        var turns = new HashMap<String, Integer>();
        all.stream()
                .filter(name -> names.stream().anyMatch(glob -> matches(glob, name)))
                .sorted(Comparator.comparing(name -> tried.getOrDefault(name, Instant.MIN)))
                .forEachOrdered(name -> turns.put(
                        name,
                        2 * counts.merge(failed.contains(name), 1, Integer::sum) + (failed.contains(name) ? 0 : 1)));
        return turns.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
