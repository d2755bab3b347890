package dev.jangada.recovery.planner;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.recovery.plan.PlanMessage;
import dev.jangada.recovery.plan.ProcedureWarning;
import dev.jangada.recovery.survey.HostSurvey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects the obstacles and warnings of a plan. */
final class PlanNotes {

    private final List<LocalizedMessage> obstacles = new ArrayList<>();
    private final List<LocalizedMessage> warnings = new ArrayList<>();
    private final List<LocalizedMessage> unfinished = new ArrayList<>();

    /** Notes an unfinished recovery. It replaces all other notes, which would describe what that recovery has stopped. */
    void unfinishedRecovery(Collection<HostSurvey> hosts, String holder) {
        unfinished.add(LocalizedMessage.of(PlanMessage.OTHER_RECOVERY, names(hosts), holder));
    }

    void obstacle(Message message, @Nullable Object... arguments) {
        obstacles.add(LocalizedMessage.of(message, arguments));
    }

    void warning(ProcedureWarning message, @Nullable Object... arguments) {
        add(/* blocks= */ false, message, arguments);
    }

    /** Adds an obstacle if it blocks the plan, otherwise a warning. */
    void add(boolean blocks, ProcedureWarning message, @Nullable Object... arguments) {
        (blocks ? obstacles : warnings).add(LocalizedMessage.of(message, arguments));
    }

    List<LocalizedMessage> obstacles() {
        return unfinished.isEmpty() ? obstacles : unfinished;
    }

    List<LocalizedMessage> warnings() {
        return unfinished.isEmpty() ? warnings : List.of();
    }

    /** The names of hosts, for a message. */
    static String names(Collection<HostSurvey> hosts) {
        return hosts.stream().map(HostSurvey::name).collect(Collectors.joining(", "));
    }
}
