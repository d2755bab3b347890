package dev.jangada.recovery.plan;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Warning;
import java.util.Collection;
import java.util.List;

/** A warning in the plan or the report of a recovery or a repair. */
public interface ProcedureWarning extends Warning {

    /** What the procedure does about it. */
    Handling handling();

    @Override
    default Outcome outcome() {
        return switch (handling()) {
            case PUT_RIGHT -> Outcome.PUT_RIGHT;
            case REFUSED, UNDONE -> Outcome.HELD_BACK;
            case NOTED -> Outcome.NOTED;
        };
    }

    /** Whether a message says that a part is left to the user. */
    static boolean isUndone(LocalizedMessage message) {
        return message.message() instanceof ProcedureWarning warning && warning.handling() == Handling.UNDONE;
    }

    /** Those of some messages that say that a part is left to the user. */
    static List<LocalizedMessage> undone(Collection<LocalizedMessage> messages) {
        return messages.stream().filter(ProcedureWarning::isUndone).toList();
    }

    /** What a procedure does about a danger. */
    enum Handling {
        /** One of its steps, or the procedure that the same command proposes next, removes it. */
        PUT_RIGHT,
        /** It blocks the plan. It is only printed if the user has decided, or if the plan does not touch that host. */
        REFUSED,
        /** The rest is done, because a cluster that is down must come back. The command then names this part, and exits with 3. */
        UNDONE,
        /** See {@link Outcome#NOTED}. */
        NOTED
    }
}
