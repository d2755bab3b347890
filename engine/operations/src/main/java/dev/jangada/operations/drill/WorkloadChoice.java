package dev.jangada.operations.drill;

import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.kube.model.Glob;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.settings.DrillSettings;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Which workloads a drill starts.
 *
 * @param names patterns for {@code NAMESPACE/NAME}, with or without {@code .KIND}
 */
public record WorkloadChoice(List<Glob> names) {

    public static final WorkloadChoice NONE = new WorkloadChoice(List.of());

    /** All of them, in turn. */
    public static final WorkloadChoice ALL = new WorkloadChoice(List.of(Glob.of("*")));

    public WorkloadChoice {
        names = List.copyOf(names);
    }

    /** Reads {@code all}, {@code none}, or names. A name without a slash is a namespace. */
    public static WorkloadChoice parse(List<String> words) {
        return switch (String.join(",", words).strip().toLowerCase(Locale.ROOT)) {
            case "all" -> ALL;
            case "none" -> NONE;
            default ->
                new WorkloadChoice(words.stream()
                        .map(String::strip)
                        .map(word -> Glob.of(word.contains("/") ? word : word + "/*"))
                        .toList());
        };
    }

    /** What the settings say. */
    public static WorkloadChoice of(DrillSettings settings) {
        return settings.workloads() ? ALL : NONE;
    }

    /** Whether the user has named the workloads, and so expects each of them to start. */
    boolean isNamed() {
        return !names.isEmpty() && !equals(ALL);
    }

    /**
     * The chosen ones among the workloads of a backup, in the order of their turns: those that have waited longest come first, and alternate
     * with those that have failed, so that neither group keeps the other from being drilled.
     *
     * @throws Problem if a name matches none
     */
    List<String> inTurn(List<String> all, List<WorkloadRecord> history) {
        BiPredicate<Glob, String> matches =
                (glob, name) -> glob.matches(name) || glob.matches(name.replaceFirst("\\.[^.]*$", ""));
        for (Glob glob : names) {
            if (isNamed() && all.stream().noneMatch(name -> matches.test(glob, name))) {
                throw new Problem(
                        ExitCode.USAGE,
                        DrillOperationMessage.UNKNOWN_WORKLOAD,
                        glob.toString(),
                        all.size(),
                        all.stream().limit(10).collect(Collectors.joining(", ", "", all.size() > 10 ? ", ..." : "")));
            }
        }
        Map<String, Instant> tried =
                history.stream().collect(Collectors.toMap(WorkloadRecord::name, WorkloadRecord::tried));
        Set<String> failed = history.stream()
                .filter(WorkloadRecord::hasFailed)
                .map(WorkloadRecord::name)
                .collect(Collectors.toSet());
        var counts = new HashMap<Boolean, Integer>();
        var turns = new HashMap<String, Integer>();
        all.stream()
                .filter(name -> names.stream().anyMatch(glob -> matches.test(glob, name)))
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
