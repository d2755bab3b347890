package dev.jangada.backup.holds;

import dev.jangada.backup.format.Backup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The holds that a new backup takes over from the one before it, and changes. Unless it is {@link #add added}, a hold is the only one with its subject and reason. */
public final class OpenHolds {

    /** Storage that fails every night must not keep every backup. */
    private static final int MAX_UNCOMPARED = 3;

    private final List<Hold> holds = new ArrayList<>();
    private final Instant now;

    /**
     * Takes over holds.
     *
     * @param now the date of the new backup
     */
    public OpenHolds(List<Hold> earlier, Instant now) {
        this.now = now;
        // A later start is from a clock that was ahead.
        earlier.forEach(hold -> holds.add(
                hold.since().isAfter(now) ? new Hold(hold.subject(), hold.reason(), now, hold.copy()) : hold));
    }

    public List<Hold> all() {
        return List.copyOf(holds);
    }

    /** Whether one of them needs attention. */
    public boolean needAttention() {
        return holds.stream().anyMatch(Hold::needsAttention);
    }

    Optional<Hold> find(String subject) {
        return holds.stream().filter(hold -> hold.subject().equals(subject)).findFirst();
    }

    Optional<Hold> find(String subject, HoldReason reason) {
        return holds.stream()
                .filter(hold -> hold.subject().equals(subject) && hold.reason() == reason)
                .findFirst();
    }

    /** Opens a hold, unless it is open. */
    void open(String subject, HoldReason reason, Optional<Hold.Copy> copy) {
        if (find(subject, reason).isEmpty()) {
            holds.add(new Hold(subject, reason, now, copy));
        }
    }

    /** Holds the previous backup because the new one could not be compared with it. Its data may be readable again later. */
    void openUncompared(Backup previous) {
        add(Hold.UNCOMPARED, HoldReason.UNCOMPARED, Hold.Copy.in(previous, 0), MAX_UNCOMPARED);
    }

    /** Opens a further hold, unless one has this copy. If there are {@code limit} for this reason already, it replaces the newest. */
    void add(String subject, HoldReason reason, Hold.Copy copy, int limit) {
        List<Hold> same = holds.stream()
                .filter(hold -> hold.subject().equals(subject) && hold.reason() == reason)
                .toList();
        if (same.stream()
                .flatMap(hold -> hold.copy().stream())
                .noneMatch(held -> held.time().equals(copy.time()))) {
            same.stream().skip(limit - 1L).forEach(this::close);
            holds.add(new Hold(subject, reason, now, Optional.of(copy)));
        }
    }

    /** Opens a hold in place of an older one with the same reason, so that churn holds one copy at most. */
    public void renew(String subject, HoldReason reason, Hold.Copy copy) {
        close(subject, reason);
        open(subject, reason, Optional.of(copy));
    }

    /**
     * Sets the reason of the only hold of a subject. A hold that is open keeps its copy.
     *
     * @param copy for a new hold
     */
    void change(String subject, HoldReason reason, Optional<Hold.Copy> copy) {
        if (find(subject, reason).isEmpty()) {
            Optional<Hold.Copy> held = find(subject).map(Hold::copy).orElse(copy);
            close(subject);
            if (held.isPresent() || reason.needsAttention()) {
                open(subject, reason, held);
            }
        }
    }

    /** Its start is not compared, because that of a clock that was ahead has been corrected. */
    void close(Hold one) {
        holds.removeIf(hold -> hold.subject().equals(one.subject())
                && hold.reason() == one.reason()
                && hold.copy().equals(one.copy()));
    }

    void close(String subject) {
        holds.removeIf(hold -> hold.subject().equals(subject));
    }

    void close(String subject, HoldReason reason) {
        find(subject, reason).ifPresent(holds::remove);
    }

    /** Replaces each hold; an empty result ends it. */
    public void replace(Function<Hold, Optional<Hold>> change) {
        List<Hold> changed =
                holds.stream().flatMap(hold -> change.apply(hold).stream()).toList();
        holds.clear();
        holds.addAll(changed);
    }

    /** Ends the holds that have expired by a time. */
    public void expire(Instant time) {
        holds.removeIf(hold -> hold.hasExpired(time));
    }
}
