package dev.jangada.backup.status;

import dev.jangada.backup.changes.ChangeGap;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.changes.RecorderSwitch;
import dev.jangada.backup.changes.Timeline;
import dev.jangada.backup.changes.Window;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.record.RecorderState;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the repository has of a cluster's recorded changes.
 *
 * @param storedUpTo the newest stored revision, with the time up to which everything is stored
 * @param restorableFrom the oldest moment that can be restored, if there is one
 * @param gaps the periods since then that cannot be restored, oldest first
 * @param withoutBackupSince the start of the newest changes, if no backup leads to them
 * @param proof the newest check of the changes against a backup
 * @param damage what could not be read
 * @param isOff whether the user has switched the recorder off
 */
public record RecorderStatus(
        Point storedUpTo,
        Optional<Instant> restorableFrom,
        List<Gap> gaps,
        Optional<Instant> withoutBackupSince,
        Optional<EvidenceEntry> proof,
        List<Problem> damage,
        boolean isOff) {

    /**
     * A period between two that can be restored.
     *
     * @param reason a stable code: that of a {@link ChangeGap}, or {@code new-timeline}
     */
    public record Gap(Instant from, Instant until, String reason) {}

    /** How far the recorder's clock may be ahead of the reader's. */
    private static final Duration MAX_CLOCK_LEAD = Duration.ofHours(1);

    public RecorderStatus {
        gaps = List.copyOf(gaps);
        damage = List.copyOf(damage);
    }

    /** The status of a change log; empty if nothing was recorded. */
    static Optional<RecorderStatus> of(ChangeLog log, Optional<EvidenceEntry> proof) {
        return log.live().map(live -> {
            List<Window> windows = log.windows();
            var gaps = new ArrayList<Gap>();
            for (int i = 1; i < windows.size(); i++) {
                Point end = windows.get(i - 1).last();
                Point next = windows.get(i).first();
                if (next.time().isAfter(end.time())) {
                    gaps.add(new Gap(end.time(), next.time(), reason(log, end)));
                }
            }
            boolean hasBackup =
                    windows.stream().anyMatch(window -> window.last().equals(live.last()));
            return new RecorderStatus(
                    live.last(),
                    windows.stream().findFirst().map(window -> window.first().time()),
                    gaps,
                    hasBackup
                            ? Optional.empty()
                            : Optional.of(live.spans().getLast().from()),
                    proof,
                    log.warnings(),
                    RecorderSwitch.of(log) == RecorderSwitch.OFF);
        });
    }

    /** Whether a recorder is expected, although the repository has none of its changes. */
    static boolean isMissing(ChangeLog log) {
        return log.live().isEmpty() && RecorderSwitch.of(log) == RecorderSwitch.ON;
    }

    private static String reason(ChangeLog log, Point end) {
        return log.timeline(end.timeline()).map(Timeline::gaps).orElse(List.of()).stream()
                .filter(gap -> gap.after() == end.revision())
                .map(ChangeGap::reason)
                .findFirst()
                .orElse("new-timeline");
    }

    /**
     * Whether the stored changes end too long ago for a working recorder, or in the future. A recorder that runs begins a new timeline
     * when its clock is set back, and a dead one must not look healthy until that time comes.
     */
    public boolean isBehind(Instant now) {
        return storedUpTo.time().isAfter(now.plus(MAX_CLOCK_LEAD))
                || storedUpTo.time().isBefore(now.minus(RecorderState.MAX_DELAY));
    }
}
