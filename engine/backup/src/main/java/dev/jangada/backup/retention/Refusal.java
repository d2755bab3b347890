package dev.jangada.backup.retention;

import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.util.List;

/** Words the refusal to remove a backup by its ID. */
public final class Refusal {
    private static final int SHORT_ID_LENGTH = 8;

    private Refusal() {}

    /** The problem that says why a backup of a cluster stays, and what to do. */
    public static Problem of(KeepList.Entry entry, String cluster) {
        String id = entry.id().substring(0, Math.min(SHORT_ID_LENGTH, entry.id().length()));
        KeepReason reason = entry.reason();
        LocalizedMessage text = switch (reason) {
            case KeepReason.Pinned _ -> LocalizedMessage.of(BackupMessage.PINNED_STAYS, id);
            case KeepReason.InUse use -> LocalizedMessage.of(RetentionMessage.IN_USE_STAYS, id, use.operation());
            case KeepReason.Held(Hold hold) ->
                LocalizedMessage.of(
                        RetentionMessage.HELD_STAYS,
                        id,
                        cluster,
                        hold.why(),
                        hold.releaseCommand(words -> String.join(" ", words)));
            case KeepReason.LastStart(List<String> workloads) ->
                LocalizedMessage.of(BackupMessage.LAST_START_STAYS, id, workloads.getFirst());
            case KeepReason.Safety.LAST_VERIFIED ->
                LocalizedMessage.of(RetentionMessage.LAST_VERIFIED_STAYS, id, cluster);
            case KeepReason.Safety.LAST_COMPLETE ->
                LocalizedMessage.of(RetentionMessage.LAST_COMPLETE_STAYS, id, cluster);
            case KeepReason.Safety.LAST_AT_ALL -> LocalizedMessage.of(RetentionMessage.LAST_STAYS, id, cluster);
            case KeepReason.Safety.FOR_CHANGES -> LocalizedMessage.of(RetentionMessage.BASE_STAYS, id, cluster);
            case KeepReason.Safety _,
                    KeepReason.Volume _,
                    KeepReason.Counted _,
                    KeepReason.Within _,
                    KeepReason.Tagged _ ->
                throw new IllegalArgumentException("no refusal is worded for " + reason.code());
        };
        return new Problem(null, ExitCode.REFUSED, text);
    }
}
