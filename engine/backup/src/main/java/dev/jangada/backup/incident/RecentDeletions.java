package dev.jangada.backup.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;

/** The deletions of the last minutes that belong to no incident, and the rule for when they become one. */
final class RecentDeletions {

    static final int MIN_OBJECTS = 50;
    static final int MIN_OBJECTS_OF_KIND = 10;

    private static final Duration WINDOW = Duration.ofMinutes(5);

    /** Only objects that are created and deleted all the time get this far. */
    private static final int MAX_DELETIONS = 256;

    private final Deque<Deletion> deletions = new ArrayDeque<>();

    /** Adds a deletion. If that completes a mass deletion, removes and returns its deletions; otherwise returns none. */
    List<Deletion> add(Deletion deletion) {
        if (!deletions.isEmpty() && isLonger(deletions.getLast().time(), deletion.time(), IncidentDraft.MAX_PAUSE)) {
            deletions.clear();
        }
        deletions.add(deletion);
        while (deletions.size() > MAX_DELETIONS || isLonger(deletions.getFirst().time(), deletion.time(), WINDOW)) {
            deletions.removeFirst();
        }
        List<Deletion> all = restorableTogether(List.copyOf(deletions));
        String resource = deletion.object().resource();
        long ofKind = all.stream()
                .filter(each -> each.object().resource().equals(resource))
                .count();
        if (all.size() < MIN_OBJECTS && ofKind < MIN_OBJECTS_OF_KIND) {
            return List.of();
        }
        deletions.clear();
        return all;
    }

    /**
     * The most deletions that a restore from one moment reverts. Objects that replace each other, such as the runs of a pipeline, never
     * exist together in great numbers; and an earlier deletion does not move the moment to before the other objects were created.
     */
    static List<Deletion> restorableTogether(List<Deletion> all) {
        long[] revisions = all.stream().mapToLong(Deletion::revision).toArray();
        // An object is restorable from just before each deletion between its creation and its own.
        int[] steps = new int[all.size() + 1];
        for (int i = 0; i < all.size(); i++) {
            int found = Arrays.binarySearch(revisions, 0, i, all.get(i).createRevision());
            steps[found < 0 ? -found - 1 : found + 1]++;
            steps[i + 1]--;
        }
        int best = 0;
        int most = 0;
        int restorable = 0;
        for (int i = 0; i < all.size(); i++) {
            restorable += steps[i];
            if (restorable > most) {
                most = restorable;
                best = i;
            }
        }
        long first = revisions[best];
        return all.stream().skip(best).filter(each -> each.existedBefore(first)).toList();
    }

    /** Removes deletions that belong to another incident. */
    void removeAll(List<Deletion> taken) {
        deletions.removeAll(new HashSet<>(taken));
    }

    /** Removes and returns the deletions in a namespace or CRD that led up to its own without a pause, as those of one command do. */
    List<Deletion> takeLeadingTo(Deletion container) {
        var taken = new ArrayList<Deletion>();
        Instant next = container.time();
        for (var earlier = deletions.descendingIterator(); earlier.hasNext(); ) {
            Deletion deletion = earlier.next();
            if (isLonger(deletion.time(), next, IncidentDraft.SETTLE_TIME)) {
                break;
            }
            if (deletion.object().isIn(container.object())) {
                taken.add(deletion);
                earlier.remove();
                next = deletion.time();
            }
        }
        return taken.isEmpty() ? taken : restorableTogether(taken.reversed());
    }

    private static boolean isLonger(Instant from, Instant to, Duration limit) {
        return to.isAfter(from.plus(limit));
    }
}
