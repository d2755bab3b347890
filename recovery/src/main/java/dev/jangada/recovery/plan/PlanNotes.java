package dev.jangada.recovery.plan;

import dev.jangada.problem.LocalizedMessage;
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

    void obstacle(PlanMessage message, @Nullable Object... arguments) {
        add(/* blocks= */ true, message, arguments);
    }

    void warning(PlanMessage message, @Nullable Object... arguments) {
        add(/* blocks= */ false, message, arguments);
    }

    /** Adds an obstacle if it blocks the plan, otherwise a warning. */
    void add(boolean blocks, PlanMessage message, @Nullable Object... arguments) {
        (blocks ? obstacles : warnings).add(LocalizedMessage.of(message, arguments));
    }

    List<LocalizedMessage> obstacles() {
        return obstacles;
    }

    List<LocalizedMessage> warnings() {
        return warnings;
    }

    /** The names of hosts, for a message. */
    static String names(Collection<HostSurvey> hosts) {
        return hosts.stream().map(HostSurvey::name).collect(Collectors.joining(", "));
    }
}
