package dev.jangada.repair.procedure;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.plan.PlanJson;
import dev.jangada.recovery.plan.ProcedureWarning;
import dev.jangada.recovery.proof.Check;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Diagnosis;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a repair did, and what shows that it worked.
 *
 * @param steps how long each step took, by its code
 * @param notes what the steps report
 * @param oldFiles the directory with the files that were replaced or removed, by host
 * @param checks what users of the cluster see
 * @param diagnosis the diagnosis after the repair
 */
public record RepairReport(
        RepairPlan plan,
        Map<String, Duration> steps,
        List<LocalizedMessage> notes,
        Map<String, String> oldFiles,
        List<Check> checks,
        Diagnosis diagnosis) {

    private static final int FORMAT_VERSION = 1;

    /** Whether a check has found something that does not work. */
    public boolean hasFailedChecks() {
        return checks.stream().anyMatch(check -> check.status() == Check.Status.FAILED);
    }

    /** The causes that still stop something, or that this repair should have removed. */
    public List<Cause> remaining() {
        return diagnosis.causes().stream()
                .filter(cause -> cause.isOutage() || plan.causes().contains(cause.code()))
                .toList();
    }

    /** Whether no check has failed, and no cause {@linkplain #remaining remains}. */
    public boolean isSuccess() {
        return !hasFailedChecks() && remaining().isEmpty();
    }

    /** What the repair has left to the user. */
    public List<LocalizedMessage> undone() {
        return ProcedureWarning.undone(
                Stream.concat(plan.warnings().stream(), notes.stream()).toList());
    }

    /** All steps together. */
    public Duration whole() {
        return steps.values().stream().reduce(Duration.ZERO, Duration::plus);
    }

    /** The document; fields have the same meaning as in the report of a recovery. */
    public ObjectNode toJson() {
        ObjectNode root = Json.object()
                .put("formatVersion", FORMAT_VERSION)
                .put("procedure", plan.kind().code())
                .put("id", plan.id())
                .put("seconds", whole().toMillis() / 1000.0);
        plan.causes().forEach(root.putArray("repairedCauses")::add);
        ArrayNode times = root.putArray("steps");
        steps.forEach((step, took) -> times.addObject().put("step", step).put("seconds", took.toMillis() / 1000.0));
        PlanJson.messages(root.putArray("notes"), notes);
        PlanJson.messages(root.putArray("undone"), undone());
        oldFiles.forEach(root.putObject("oldFiles")::put);
        checks.stream().map(Check::toJson).forEach(root.putArray("checks")::add);
        diagnosis.causes().stream().map(Cause::code).forEach(root.putArray("remainingCauses")::add);
        return root;
    }
}
