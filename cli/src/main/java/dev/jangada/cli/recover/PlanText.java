package dev.jangada.cli.recover;

import dev.jangada.cli.terminal.Colour;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.problem.Message;
import dev.jangada.recovery.plan.PlannedStep;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.plan.StepType;
import org.jspecify.annotations.Nullable;

/** A plan as text, for a person who decides whether to execute it. */
record PlanText(Terminal terminal, RecoveryPlan plan) {

    void print() {
        say(
                switch (plan.type()) {
                    case HEALTHY -> RecoverMessage.CASE_HEALTHY;
                    case MEMBER_LOST -> RecoverMessage.CASE_MEMBER_LOST;
                    case QUORUM_LOST -> RecoverMessage.CASE_QUORUM_LOST;
                    case ALL_LOST -> RecoverMessage.CASE_ALL_LOST;
                    case WRONG_DATA -> RecoverMessage.CASE_WRONG_DATA;
                });
        plan.source().or(plan::survivor).ifPresent(data -> say(RecoverMessage.DATA_OF, data));
        if (plan.source().isPresent()) {
            plan.survivor().ifPresent(host -> say(RecoverMessage.DATA_KEPT, host));
        }
        if (!plan.steps().isEmpty()) {
            terminal.out().println();
            int number = 1;
            for (PlannedStep step : plan.steps()) {
                terminal.out().println("%3d  %s".formatted(number++, Terminal.printable(step(step))));
            }
            terminal.out().println();
            if (plan.isNewCluster()) {
                say(RecoverMessage.OUTAGE, plan.outage().toSeconds());
            } else {
                say(RecoverMessage.NO_OUTAGE);
            }
        }
        plan.warnings()
                .forEach(warning -> terminal.out()
                        .println(Colour.YELLOW.of(terminal, "* " + Terminal.printable(warning.in(terminal.locale())))));
        plan.obstacles()
                .forEach(obstacle -> terminal.out()
                        .println(Colour.RED.of(terminal, "! " + Terminal.printable(obstacle.in(terminal.locale())))));
        terminal.out().flush();
    }

    private void say(Message message, @Nullable Object... arguments) {
        terminal.out().println(Terminal.printable(terminal.text(message, arguments)));
    }

    /** What a step does on its hosts. */
    String step(PlannedStep step) {
        // A backup is copied from no host.
        String hosts = step.hosts().isEmpty() ? plan.source().orElse("") : String.join(", ", step.hosts());
        return terminal.text(message(step.type()), hosts, plan.oldData());
    }

    private static RecoverMessage message(StepType type) {
        return switch (type) {
            case LOCK -> RecoverMessage.STEP_LOCK;
            case STOP_CONTROL_PLANE -> RecoverMessage.STEP_STOP_CONTROL_PLANE;
            case STOP_ETCD -> RecoverMessage.STEP_STOP_ETCD;
            case RESTORE_CERTIFICATES -> RecoverMessage.STEP_RESTORE_CERTIFICATES;
            case COPY_DATA -> RecoverMessage.STEP_COPY_DATA;
            case WRITE_DATA -> RecoverMessage.STEP_WRITE_DATA;
            case SEND_DATA -> RecoverMessage.STEP_SEND_DATA;
            case REPLACE_DATA -> RecoverMessage.STEP_REPLACE_DATA;
            case SET_DATA_ASIDE -> RecoverMessage.STEP_SET_DATA_ASIDE;
            case REMOVE_MEMBERS -> RecoverMessage.STEP_REMOVE_MEMBERS;
            case JOIN_MEMBER -> RecoverMessage.STEP_JOIN_MEMBER;
            case START_ETCD -> RecoverMessage.STEP_START_ETCD;
            case COMPARE_DATA -> RecoverMessage.STEP_COMPARE_DATA;
            case START_CONTROL_PLANE -> RecoverMessage.STEP_START_CONTROL_PLANE;
            case AWAIT_LEASES -> RecoverMessage.STEP_AWAIT_LEASES;
            case UNLOCK -> RecoverMessage.STEP_UNLOCK;
        };
    }
}
