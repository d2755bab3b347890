package dev.jangada.notify.outbox;

import java.util.Set;

/**
 * How a problem is related to others, by the names of faults such as {@code damage} or {@code host:node1}. It gets no notification of its
 * own while notified problems show all the faults that it follows from.
 *
 * @param shows the faults that the user knows of after reading it
 * @param followsFrom the faults that together explain all of it; empty if any part has no known cause
 * @param attempt identifies the work that has failed. Its failure outlasts its cause, and is news only if another attempt fails. Empty for a
 *     state that each check sees anew
 */
public record Causes(Set<String> shows, Set<String> followsFrom, String attempt) {

    /** No known relation. */
    public static final Causes NONE = new Causes(Set.of(), Set.of(), "");

    public Causes {
        shows = Set.copyOf(shows);
        followsFrom = Set.copyOf(followsFrom);
    }

    boolean isExplainedBy(Set<String> faults) {
        return !followsFrom.isEmpty() && faults.containsAll(followsFrom);
    }

    /** Whether it only repeats a fault instead of being an attempt of its own. It then has the name of that fault as its attempt. */
    boolean repeatsFault() {
        return followsFrom.contains(attempt);
    }
}
