package dev.jangada.cli.recover;

import dev.jangada.cli.terminal.Colour;
import dev.jangada.cli.terminal.MarkdownText;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.operations.recover.Proposal;
import dev.jangada.operations.recover.Recover;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.plan.PlanMessage;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.source.ChosenSource;
import dev.jangada.recovery.volumes.RecoveredData;
import dev.jangada.repair.diagnosis.Remedy;
import dev.jangada.repair.procedure.RepairPlan;
import dev.jangada.repair.procedure.RepairStep;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A plan as text, for a person who decides whether to run it. A plan with obstacles is shown without its steps. */
record PlanText(Terminal terminal) {

    /** Follows the diagnosis, which {@link PlanningProgress} has printed. */
    void print(Proposal proposal, Recover recover) {
        proposal.repair().ifPresent(this::print);
        boolean hasHeadline = proposal.diagnosis().stream()
                .flatMap(diagnosis -> diagnosis.causes().stream())
                .anyMatch(cause -> cause.remedy() instanceof Remedy.Recovery);
        if (proposal.isUndecided()) {
            terminal.say(RecoverMessage.CASE_UNDECIDED);
        }
        proposal.recovery()
                .ifPresent(plan -> print(
                        plan, recover.data(plan), proposal.isUndecided() || (hasHeadline && plan.isExecutable())));
        terminal.flush();
    }

    void print(RepairPlan plan) {
        notes("! ", Colour.RED, plan.obstacles());
        if (!plan.details().isEmpty()) {
            plan.details().forEach(terminal::line);
            terminal.line("");
        }
        if (plan.isExecutable()) {
            steps(plan);
        }
        notes("* ", Colour.YELLOW, plan.warnings());
        terminal.flush();
    }

    void print(RecoveryPlan plan, Recover recover) {
        print(plan, recover.data(plan), /* hasHeadline= */ false);
    }

    private void print(RecoveryPlan plan, Optional<RecoveredData> data, boolean hasHeadline) {
        // During another procedure, the state of etcd is that procedure's doing.
        if (!hasHeadline
                && plan.obstacles().stream().noneMatch(obstacle -> obstacle.message() == PlanMessage.OTHER_RECOVERY)) {
            terminal.say(headline(plan));
        }
        notes("! ", Colour.RED, plan.obstacles());
        if (plan.isExecutable()) {
            source(plan).or(plan::survivor).ifPresent(name -> terminal.say(RecoverMessage.DATA_OF, name));
            if (plan.source().isPresent()) {
                plan.survivor().ifPresent(host -> terminal.say(RecoverMessage.DATA_KEPT, host));
            }
            terminal.line("");
            data.map(found -> new RecoveredDataText(terminal, found).plan())
                    .filter(lines -> !lines.isEmpty())
                    .ifPresent(lines -> {
                        MarkdownText.print(
                                terminal,
                                lines.stream().map(Terminal::printable).collect(Collectors.joining("\n", "", "\n")));
                        terminal.line("");
                    });
            steps(plan);
            RecoverMessage outage =
                    plan.type() == RecoveryCase.WRONG_DATA ? RecoverMessage.OUTAGE : RecoverMessage.DURATION;
            terminal.say(
                    plan.isNewCluster() ? outage : RecoverMessage.NO_OUTAGE,
                    plan.outage().toSeconds());
        }
        notes("* ", Colour.YELLOW, plan.warnings());
        terminal.flush();
    }

    private static RecoverMessage headline(RecoveryPlan plan) {
        return switch (plan.type()) {
            case HEALTHY -> plan.obstacles().isEmpty() ? RecoverMessage.CASE_HEALTHY : RecoverMessage.CASE_OTHER_CAUSE;
            case MEMBER_LOST -> RecoverMessage.CASE_MEMBER_LOST;
            case QUORUM_LOST -> RecoverMessage.CASE_QUORUM_LOST;
            case ALL_LOST -> RecoverMessage.CASE_ALL_LOST;
            case WRONG_DATA -> RecoverMessage.CASE_WRONG_DATA;
            case UNKNOWN -> RecoverMessage.CASE_UNKNOWN;
        };
    }

    private void steps(ProcedurePlan plan) {
        int number = 1;
        for (PlannedStep step : plan.steps()) {
            terminal.paragraph("%3d  %s".formatted(number++, step(terminal, plan, step)));
        }
        terminal.line("");
    }

    private static Optional<String> source(RecoveryPlan plan) {
        return plan.source().map(ChosenSource::label);
    }

    private void notes(String mark, Colour colour, List<LocalizedMessage> notes) {
        notes.forEach(note -> terminal.paragraph(colour, mark + terminal.text(note)));
    }

    /** What a step does on its hosts. */
    static String step(Terminal terminal, ProcedurePlan plan, PlannedStep step) {
        if (step.type() instanceof RepairStep repair) {
            return terminal.text(repair.describe(step.hosts()));
        }
        var recovery = (RecoveryPlan) plan;
        // A backup is copied from no host.
        String hosts = step.hosts().isEmpty() ? source(recovery).orElse("") : String.join(", ", step.hosts());
        return terminal.text(step.type().description(), hosts, recovery.oldData());
    }
}
