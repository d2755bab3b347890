package dev.jangada.volumes.schedule;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.pause.PauseRules;
import dev.jangada.volumes.plan.VolumePlan;
import dev.jangada.volumes.plan.VolumePlan.Copy;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules of the PVCs in a plan, and which of them a run takes. PVCs that need one instant are taken together, at their shortest interval. */
public final class Timetable {

    /** Which volumes a run is for. */
    public enum Turn {
        /** All, because a user asks. */
        ALL,
        /** A run of the calendar. It leaves out the frequent volumes, so that it never keeps them waiting. */
        CALENDAR,
        /** The frequent volumes that are due. */
        FREQUENT
    }

    /** The most by which the time between two runs of the calendar is taken to vary. */
    private static final Duration MAX_START_VARIATION = Duration.ofHours(6);

    private final VolumeRules settings;
    private final SortedMap<VolumeName, VolumeRule> rules;
    private final Map<VolumeName, Set<VolumeName>> together = new HashMap<>();

    /**
     * The timetable of a plan.
     *
     * @throws dev.jangada.problem.Problem if the namespaces cannot be listed
     */
    public static Timetable of(VolumeApi api, VolumeRules settings, VolumePlan plan) {
        return new Timetable(settings, settings.of(api, plan.claims()), plan.copies());
    }

    /** @param rules those of the PVCs themselves */
    Timetable(VolumeRules settings, Map<VolumeName, VolumeRule> rules, List<Copy> copies) {
        this.settings = settings;
        this.rules = new TreeMap<>(rules);
        var byTie = new HashMap<String, VolumeName>();
        copies.forEach(copy ->
                ties(copy).forEach(tie -> join(byTie.computeIfAbsent(tie, _ -> copy.name()), copy.name())));
        rules.forEach((name, own) -> this.rules.put(name, withIntervalOfOthers(name, rules)));
    }

    /** The PVCs of one Pod, of the replicas of one workload, and of a named pause group. */
    private static Stream<String> ties(Copy copy) {
        List<JsonNode> writers = List.copyOf(copy.writers());
        return Stream.of(
                        writers.stream().map(VolumeApi::uid),
                        writers.stream()
                                .map(pod -> pod.at("/metadata/ownerReferences/0/uid")
                                        .asText()),
                        Stream.concat(writers.stream(), Stream.of(copy.claim().tree()))
                                .map(object -> VolumeApi.annotation(object, PauseRules.GROUP_ANNOTATION)
                                        .strip()))
                .flatMap(ties -> ties)
                .filter(tie -> !tie.isEmpty())
                .map(tie -> copy.name().namespace() + "/" + tie);
    }

    private void join(VolumeName one, VolumeName other) {
        Set<VolumeName> group = together.computeIfAbsent(one, _ -> new HashSet<>(Set.of(one)));
        if (!group.contains(other)) {
            Set<VolumeName> joining = groupOf(other);
            group.addAll(joining);
            joining.forEach(name -> together.put(name, group));
        }
    }

    private Set<VolumeName> groupOf(VolumeName name) {
        return together.getOrDefault(name, Set.of(name));
    }

    private VolumeRule withIntervalOfOthers(VolumeName name, Map<VolumeName, VolumeRule> own) {
        Comparator<VolumeName> byInterval =
                Comparator.comparing(each -> every(own, each).orElse(settings.betweenRuns()));
        VolumeName shortest = groupOf(name).stream()
                .min(byInterval.thenComparing(Comparator.naturalOrder()))
                .orElseThrow();
        VolumeRule rule = own.getOrDefault(name, new VolumeRule(Optional.empty(), Optional.empty(), List.of()));
        if (byInterval.compare(shortest, name) == 0) {
            return rule;
        }
        var reasons = new ArrayList<>(rule.reasons());
        reasons.add(LocalizedMessage.of(RuleMessage.INTERVAL_OF_OTHER, shortest.toString()));
        return new VolumeRule(every(own, shortest), rule.retention(), reasons);
    }

    private static Optional<Duration> every(Map<VolumeName, VolumeRule> rules, VolumeName name) {
        return Optional.ofNullable(rules.get(name)).flatMap(VolumeRule::every);
    }

    /** By the name of each PVC. */
    public SortedMap<VolumeName, VolumeRule> rules() {
        return rules;
    }

    /** The retention rules of a PVC. A dump has those that all PVCs of its namespace share. */
    public Optional<RetentionPolicy> retention(VolumeName name) {
        VolumeRule own = rules.get(name);
        if (own != null || name.equals(VolumeName.IMAGES)) {
            return Optional.ofNullable(own).flatMap(VolumeRule::retention);
        }
        Set<Optional<RetentionPolicy>> shared = rules.entrySet().stream()
                .filter(each -> each.getKey().namespace().equals(name.namespace()))
                .map(each -> each.getValue().retention())
                .collect(Collectors.toSet());
        return shared.size() == 1 ? shared.iterator().next() : Optional.empty();
    }

    /** Whether a frequent volume has no backup from the current interval. Intervals begin at the multiples of their length. */
    public static boolean isDue(Duration every, Optional<Instant> newest, Instant now) {
        return newest.filter(
                        time -> time.getEpochSecond() / every.toSeconds() == now.getEpochSecond() / every.toSeconds())
                .isEmpty();
    }

    /** The newest backup of each volume. One that a wrong clock has dated in the future must not delay the next. */
    public static Map<VolumeName, VolumeSummary> newest(VolumeCatalog catalog, Instant now) {
        var newest = new HashMap<VolumeName, VolumeSummary>();
        catalog.all().stream()
                .filter(backup -> !backup.isUndoCopy() && !backup.time().isAfter(now))
                .sorted(Comparator.comparing(VolumeBackup::time))
                .forEach(backup -> newest.put(backup.name(), backup.summary()));
        return newest;
    }

    /** The part of a plan that a run does. */
    public VolumePlan select(VolumePlan plan, Turn turn, Map<VolumeName, VolumeSummary> newest, Instant now) {
        Predicate<VolumeName> isTaken = name -> groupOf(name).stream()
                .anyMatch(each ->
                        isDue(each, turn, Optional.ofNullable(newest.get(each)).map(VolumeSummary::started), now));
        return new VolumePlan(
                plan.copies().stream().filter(copy -> isTaken.test(copy.name())).toList(),
                plan.dumps().stream()
                        .filter(dump -> claimsOf(dump).anyMatch(isTaken))
                        .toList(),
                plan.gaps().stream().filter(gap -> isTaken.test(gap.name())).toList(),
                turn == Turn.FREQUENT ? List.of() : plan.notCovered());
    }

    /** A dump without a PVC stands for itself, and has no interval. */
    private static Stream<VolumeName> claimsOf(VolumePlan.Dump dump) {
        List<VolumeName> claims = dump.command().claims().values().stream()
                .flatMap(List::stream)
                .map(claim -> new VolumeName(dump.name().namespace(), claim))
                .toList();
        return claims.isEmpty() ? Stream.of(dump.name()) : claims.stream();
    }

    private boolean isDue(VolumeName name, Turn turn, Optional<Instant> newest, Instant now) {
        Optional<Duration> every = every(rules, name);
        boolean isFrequent = every.filter(settings::isFrequent).isPresent();
        // The interval would be over before the next run, and runs are never exactly one interval apart.
        Duration variation = Collections.min(
                List.of(MAX_START_VARIATION, settings.betweenRuns().dividedBy(4)));
        Instant nextRun = now.plus(settings.betweenRuns()).minus(variation);
        return switch (turn) {
            case ALL -> true;
            case FREQUENT -> isFrequent && isDue(every.orElseThrow(), newest, now);
            case CALENDAR ->
                !isFrequent
                        && (every.filter(own -> own.compareTo(settings.betweenRuns()) > 0)
                                        .isEmpty()
                                || newest.filter(time -> time.plus(every.get()).isAfter(nextRun))
                                        .isEmpty());
        };
    }

    /** For the record of a run. */
    public List<VolumeRun.Interval> intervals(
            Map<VolumeName, VolumeSummary> before, Collection<VolumeRun.Stored> stored) {
        var newest = new HashMap<>(before);
        stored.forEach(volume -> newest.put(volume.summary().name(), volume.summary()));
        var intervals = new ArrayList<VolumeRun.Interval>();
        rules.forEach((name, rule) -> rule.every().ifPresent(every -> {
            Optional<VolumeSummary> last = Optional.ofNullable(newest.get(name));
            intervals.add(new VolumeRun.Interval(
                    name,
                    every,
                    last.map(VolumeSummary::started),
                    last.map(volume -> Duration.between(volume.started(), volume.finished()))
                            .orElse(Duration.ZERO)));
        }));
        return intervals;
    }
}
