package dev.jangada.repair.procedure;

import dev.jangada.hosts.procedure.StepKind.Scope;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What a step of a repair does. A plan can have several steps of one type, with different hosts and parameters.
 *
 * <p>The hosts record which steps have begun and finished. A step that was interrupted is run again from its beginning, so its action must
 * accept any state that it can leave behind. An abort undoes only steps that have begun.
 *
 * @param code the stable code for plans and journals: lower case with hyphens
 * @param title the short name for tables, without arguments
 * @param description what it does, for plans: argument 0 is its hosts, and the others are those given to {@link RepairDraft#add}
 * @param undo what an abort does after it has restored the step's {@linkplain StepContext#files files}; empty if the step is not undone
 * @param permanent what an abort reports if the step has begun, with the arguments of the description
 * @param afterAbort what an abort does when all steps are undone, in the order of the plan and on one host at a time
 * @param notes lines for the report, asked for on each host of the step when all steps are done
 * @param runsBeforeLock whether the action also runs before the hosts are locked, and without a record on them
 */
public record RepairStepType(
        String code,
        Message title,
        Message description,
        Scope scope,
        Consumer<StepContext> action,
        Optional<Consumer<StepContext>> undo,
        Optional<Message> permanent,
        Optional<Consumer<StepContext>> afterAbort,
        Function<StepContext, List<LocalizedMessage>> notes,
        boolean runsBeforeLock) {

    /** A step that is undone by restoring the {@linkplain StepContext#files files} that it has changed. */
    public static RepairStepType of(
            String code, Message title, Message description, Scope scope, Consumer<StepContext> action) {
        return new RepairStepType(
                code,
                title,
                description,
                scope,
                action,
                Optional.of(_ -> {}),
                Optional.empty(),
                Optional.empty(),
                _ -> List.of(),
                false);
    }

    /** The same step, for which an abort has more to do. The action may have been interrupted at any point. */
    public RepairStepType undoneBy(Consumer<StepContext> more) {
        return withUndo(Optional.of(more), permanent);
    }

    /** The same step, which leaves nothing to undo. */
    public RepairStepType withoutUndo() {
        return withUndo(Optional.empty(), permanent);
    }

    /** The same step, which cannot be undone: an abort reports this message instead. */
    public RepairStepType irreversible(Message whatStays) {
        return withUndo(Optional.empty(), Optional.of(whatStays));
    }

    /** The same step, with something to do when an abort has restored all files. */
    public RepairStepType afterAbort(Consumer<StepContext> last) {
        return new RepairStepType(
                code, title, description, scope, action, undo, permanent, Optional.of(last), notes, runsBeforeLock);
    }

    /** The same step with lines for the report. Another process may have run the action, so they come from {@link StepContext#load}. */
    public RepairStepType reporting(Function<StepContext, List<LocalizedMessage>> lines) {
        return new RepairStepType(
                code, title, description, scope, action, undo, permanent, afterAbort, lines, runsBeforeLock);
    }

    /** The same step, for a host whose disk is too full to store the lock. Its action must be safe beside any other procedure. */
    public RepairStepType alsoBeforeLock() {
        return new RepairStepType(code, title, description, scope, action, undo, permanent, afterAbort, notes, true);
    }

    private RepairStepType withUndo(Optional<Consumer<StepContext>> other, Optional<Message> whatStays) {
        return new RepairStepType(
                code, title, description, scope, action, other, whatStays, afterAbort, notes, runsBeforeLock);
    }
}
