package dev.jangada.repair.procedure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.ProcedureMessage;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.PlanJson;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a repair will do. The stored form is described in {@code docs/design/repair.md}; of the obstacles, warnings and details, only what stays undone is read back.
 *
 * @param causes the codes of the causes that it repairs, root cause first
 * @param steps what is done, in this order; the type of each is a {@link RepairStep}
 * @param obstacles why it cannot run; none if it can
 * @param warnings what the user should know before confirming
 * @param details lines that are shown as they are before the steps, such as a diff; never stored
 */
public record RepairPlan(
        String id,
        RepairKind kind,
        String token,
        List<String> causes,
        List<PlannedStep> steps,
        List<LocalizedMessage> obstacles,
        List<LocalizedMessage> warnings,
        List<String> details,
        PlanTarget target)
        implements ProcedurePlan {

    /** The field that only the stored plans of repairs have. */
    private static final String KIND = "procedure";

    private static final int FORMAT_VERSION = 1;

    /** Codes and IDs become file names, here and on the hosts. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]*");

    public RepairPlan {
        causes = List.copyOf(causes);
        steps = List.copyOf(steps);
        obstacles = List.copyOf(obstacles);
        warnings = List.copyOf(warnings);
        details = List.copyOf(details);
    }

    /** Whether it can run. */
    public boolean isExecutable() {
        return obstacles.isEmpty() && !steps.isEmpty();
    }

    /** The same plan, bound to a cluster and its machines. */
    public RepairPlan withTarget(PlanTarget other) {
        return new RepairPlan(id, kind, token, causes, steps, obstacles, warnings, details, other);
    }

    /** The rest of it, if hosts are lost while it runs. */
    public RepairPlan without(Collection<String> lost) {
        List<PlannedStep> rest = steps.stream()
                .filter(step -> step.hosts().isEmpty() || !lost.containsAll(step.hosts()))
                .map(step -> step.without(lost))
                .toList();
        return new RepairPlan(id, kind, token, causes, rest, obstacles, warnings, details, target);
    }

    @Override
    public ObjectNode toJson() {
        ObjectNode root = Json.object()
                .put("formatVersion", FORMAT_VERSION)
                .put(KIND, kind.code())
                .put("id", id)
                .put("token", token)
                .put("executable", isExecutable());
        causes.forEach(root.putArray("repairedCauses")::add);
        PlanJson.messages(root.putArray("obstacles"), obstacles);
        PlanJson.messages(root.putArray("warnings"), warnings);
        target.addTo(root);
        ArrayNode array = root.putArray("steps");
        for (PlannedStep planned : steps) {
            var step = (RepairStep) planned.type();
            ObjectNode node = array.addObject()
                    .put("step", step.code())
                    .put("type", step.type().code());
            planned.hosts().forEach(node.putArray("hosts")::add);
            step.arguments().forEach(node.putArray("arguments")::add);
            node.set("parameters", step.parameters());
        }
        return root;
    }

    /** Whether a stored plan is that of a repair. */
    public static boolean isOne(JsonNode document) {
        return document.has(KIND);
    }

    /**
     * Reads a stored plan.
     *
     * @param origin where it comes from, for messages
     * @param types the step types of all repairs
     * @throws Problem if this version cannot run it
     */
    public static RepairPlan read(JsonNode root, String origin, List<RepairStepType> types) {
        try {
            if (root.path("formatVersion").asInt() != FORMAT_VERSION
                    || !root.path("executable").asBoolean()) {
                throw new IllegalArgumentException("formatVersion");
            }
            return new RepairPlan(
                    name(root, "id"),
                    find(Stream.of(RepairKind.values()), RepairKind::code, name(root, KIND)),
                    root.path("token").asText(),
                    strings(root.path("repairedCauses")),
                    root.path("steps")
                            .valueStream()
                            .map(node -> step(node, types))
                            .toList(),
                    List.of(),
                    PlanJson.undone(root),
                    List.of(),
                    PlanTarget.read(root));
        } catch (IllegalArgumentException e) {
            throw new Problem(e, ExitCode.FAILED, ProcedureMessage.NO_PLAN, origin);
        }
    }

    private static PlannedStep step(JsonNode node, List<RepairStepType> types) {
        RepairStepType type =
                find(Stream.concat(SharedSteps.ALL.stream(), types.stream()), RepairStepType::code, name(node, "type"));
        return new PlannedStep(
                new RepairStep(name(node, "step"), type, strings(node.path("arguments")), node.path("parameters")),
                strings(node.path("hosts")));
    }

    private static <T> T find(Stream<T> all, Function<T, String> code, String wanted) {
        return all.filter(one -> code.apply(one).equals(wanted))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(wanted));
    }

    private static String name(JsonNode node, String field) {
        return Optional.of(node.path(field).asText())
                .filter(NAME.asMatchPredicate())
                .orElseThrow(() -> new IllegalArgumentException(field));
    }

    private static List<String> strings(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
