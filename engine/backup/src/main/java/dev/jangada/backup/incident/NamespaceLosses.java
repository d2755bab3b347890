package dev.jangada.backup.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The rules for a namespace that loses much of what it has, although the deletions are too few or too slow for {@link RecentDeletions}. */
final class NamespaceLosses {

    private static final Set<String> WORKLOADS =
            Set.of("deployments.apps", "statefulsets.apps", "daemonsets.apps", "cronjobs.batch");
    private static final String CLAIMS = "persistentvolumeclaims";
    private static final int MIN_CLAIMS = 3;

    /** Fewer young workloads are usually an experiment. */
    private static final int MIN_YOUNG_WORKLOADS = 3;

    /** A kind is nearly gone if this many objects were deleted for each one that remains. */
    private static final int MIN_DELETED_PER_REMAINING = 4;

    private static final Duration MAX_LOSS_PERIOD = Duration.ofMinutes(15);

    /** The time for a replacement to be created, as by {@code kubectl replace --force}. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

    /** Younger namespaces, PVCs and workloads usually belong to tests and pipelines. */
    private static final Duration MIN_AGE = Duration.ofHours(1);

    private static final int MAX_DELETIONS = 5_000;
    private static final int MAX_YOUNG_OBJECTS = 10_000;

    private final ObjectCounts counts;
    private final SequencedSet<Deletion> deletions = new LinkedHashSet<>();

    /** The namespaces, PVCs and workloads that were created last, oldest first. */
    private final SequencedMap<ObjectName, Instant> young = new LinkedHashMap<>();

    /** The namespaces with deletions that were not judged yet. */
    private final Set<String> pending = new HashSet<>();

    private Instant firstPending = Instant.EPOCH;
    private Instant lastPending = Instant.EPOCH;
    private long revision;

    NamespaceLosses(ObjectCounts counts) {
        this.counts = counts;
    }

    void created(ObjectName object, Instant time) {
        if (object.isNamespace() || object.resource().equals(CLAIMS) || WORKLOADS.contains(object.resource())) {
            young.putLast(object, time);
            if (young.size() > MAX_YOUNG_OBJECTS) {
                young.pollFirstEntry();
            }
        }
    }

    /** Adds the deletion of an object that is neither routine nor owned. */
    void add(Deletion deletion) {
        ObjectName object = deletion.object();
        if (object.namespace().isEmpty() || isYoung(object.itsNamespace(), deletion.time())) {
            return;
        }
        deletions.add(deletion);
        while (deletions.size() > MAX_DELETIONS
                || deletions.getFirst().time().isBefore(deletion.time().minus(MAX_LOSS_PERIOD))) {
            deletions.removeFirst();
        }
        firstPending = pending.isEmpty() ? deletion.time() : firstPending;
        lastPending = deletion.time();
        revision = deletion.revision();
        pending.add(object.namespace());
    }

    /** Removes deletions that belong to another incident. */
    void removeAll(List<Deletion> taken) {
        taken.forEach(deletions::remove);
    }

    /** Once the deletions have settled, removes and returns those of the namespaces that have lost too much, oldest first. */
    List<Deletion> take(Instant now) {
        if (pending.isEmpty()
                || (now.isBefore(lastPending.plus(SETTLE_TIME))
                        && now.isBefore(firstPending.plus(IncidentDraft.MAX_REPORT_DELAY)))) {
            return List.of();
        }
        List<Deletion> lost = deletions.stream()
                .filter(deletion -> pending.contains(deletion.object().namespace()))
                .collect(Collectors.groupingBy(deletion -> deletion.object().namespace()))
                .values()
                .stream()
                .flatMap(ofNamespace -> lost(ofNamespace).stream())
                .sorted(Comparator.comparingLong(Deletion::revision))
                .toList();
        pending.clear();
        removeAll(lost);
        return lost;
    }

    /** The deletions of one namespace that a restore from just before its loss reverts; none if no rule applies. */
    private List<Deletion> lost(List<Deletion> all) {
        String namespace = all.getFirst().object().namespace();
        var decisive = new ArrayList<Deletion>();
        List<Deletion> workloads =
                together(all, deletion -> WORKLOADS.contains(deletion.object().resource()));
        boolean isApplication = workloads.size() >= MIN_YOUNG_WORKLOADS
                || workloads.stream().anyMatch(deletion -> !isYoung(deletion.object(), deletion.time()));
        if (isApplication
                && counts.remaining(namespace, WORKLOADS, revision).stream()
                        .anyMatch(left -> workloads.size() > left)) {
            decisive.addAll(workloads);
        }
        List<Deletion> claims = together(
                all,
                deletion ->
                        deletion.object().resource().equals(CLAIMS) && !isYoung(deletion.object(), deletion.time()));
        if (claims.size() >= MIN_CLAIMS) {
            decisive.addAll(claims);
        }
        for (String resource :
                all.stream().map(deletion -> deletion.object().resource()).collect(Collectors.toSet())) {
            List<Deletion> ofKind =
                    together(all, deletion -> deletion.object().resource().equals(resource));
            if (ofKind.size() >= RecentDeletions.MIN_OBJECTS_OF_KIND
                    && counts.remaining(namespace, Set.of(resource), revision).stream()
                            .anyMatch(left -> ofKind.size() >= left * MIN_DELETED_PER_REMAINING)) {
                decisive.addAll(ofKind);
            }
        }
        return decisive.isEmpty() ? List.of() : from(all, decisive);
    }

    /** Begins with the deletions that led up to the decisive ones without a pause, as those of one command do. */
    private static List<Deletion> from(List<Deletion> all, List<Deletion> decisive) {
        int first = all.indexOf(Collections.min(decisive, Comparator.comparingLong(Deletion::revision)));
        long created =
                decisive.stream().mapToLong(Deletion::createRevision).max().orElseThrow();
        while (first > 0
                && all.get(first - 1).revision() > created
                && !all.get(first).time().isAfter(all.get(first - 1).time().plus(IncidentDraft.SETTLE_TIME))) {
            first--;
        }
        long start = all.get(first).revision();
        return all.stream()
                .skip(first)
                .filter(deletion -> deletion.existedBefore(start))
                .toList();
    }

    private static List<Deletion> together(List<Deletion> all, Predicate<Deletion> wanted) {
        List<Deletion> some = all.stream().filter(wanted).toList();
        return some.isEmpty() ? some : RecentDeletions.restorableTogether(some);
    }

    private boolean isYoung(ObjectName object, Instant now) {
        return young.getOrDefault(object, Instant.MIN).isAfter(now.minus(MIN_AGE));
    }
}
