package dev.jangada.cli.restore;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.restore.RestoreReport;
import dev.jangada.restore.RestoreSummary;
import java.util.Optional;

/** The state of a restore, as {@code restore list} shows it. */
enum RestoreState {
    /** The plan has not been applied. */
    PLANNED,
    /** It was interrupted, or is still running. */
    UNFINISHED,
    /** It ended, but some objects failed. */
    INCOMPLETE,
    DONE;

    static RestoreState of(RestoreReport report) {
        return of(report.summary());
    }

    static RestoreState of(RestoreSummary summary) {
        if (summary.began().isEmpty()) {
            return PLANNED;
        }
        if (summary.ended().isEmpty()) {
            return UNFINISHED;
        }
        return summary.complete() ? DONE : INCOMPLETE;
    }

    /** @param undoneBy the ID of the undo that has reverted all of it */
    String text(Terminal terminal, Optional<String> undoneBy) {
        return undoneBy.map(id -> terminal.text(RestoreCommandMessage.RESTORE_STATE_UNDONE, id))
                .orElseGet(() -> terminal.text(RestoreCommandMessage.valueOf("RESTORE_STATE_" + name())));
    }
}
