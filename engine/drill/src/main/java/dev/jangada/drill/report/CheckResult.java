package dev.jangada.drill.report;

import dev.jangada.backup.evidence.DrillRecord.State;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;

/**
 * One statement of a report. A check can have several, for example one for each kind that could not be read.
 *
 * @param message what was proved, found or not checked; its {@link LocalizedMessage#code() code} is stable
 */
public record CheckResult(Check check, State state, LocalizedMessage message) {

    /** Something that was proved. */
    public static CheckResult passed(Check check, Message message, Object... arguments) {
        return new CheckResult(check, State.PASSED, LocalizedMessage.of(message, arguments));
    }

    /** A finding. */
    public static CheckResult failed(Check check, Message message, Object... arguments) {
        return new CheckResult(check, State.FAILED, LocalizedMessage.of(message, arguments));
    }

    /** Something about which the drill says nothing. */
    public static CheckResult notChecked(Check check, Message message, Object... arguments) {
        return new CheckResult(check, State.NOT_CHECKED, LocalizedMessage.of(message, arguments));
    }
}
