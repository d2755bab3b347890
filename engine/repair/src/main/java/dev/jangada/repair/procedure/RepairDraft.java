package dev.jangada.repair.procedure;

import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.StepKind;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.recovery.plan.ProcedureWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A plan while repairs add to it. The lock at the beginning and the checks at the end are added by {@link #toPlan}. Not thread-safe. */
public final class RepairDraft {

    private final RepairAccess access;
    private final List<PlannedStep> steps = new ArrayList<>();
    private final List<PlannedStep> lastSteps = new ArrayList<>();
    private final List<LocalizedMessage> obstacles = new ArrayList<>();
    private final List<LocalizedMessage> warnings = new ArrayList<>();
    private final List<String> details = new ArrayList<>();

    /** An empty draft. */
    public RepairDraft(RepairAccess access) {
        this.access = access;
    }

    /** Hosts and backups, to read from. */
    public RepairAccess access() {
        return access;
    }

    /** Adds a step without parameters. */
    public void add(RepairStepType type, List<String> hosts) {
        add(type, hosts, Map.of());
    }

    /**
     * Adds a step, unless it runs on hosts and there are none.
     *
     * @param hosts may include workers; for a step of the workstation, none or the one that it works through
     * @param parameters a record of strings, numbers, lists, maps and such records, for {@link StepContext#parameters}. It is stored with the
     *     plan, which must not contain secrets or exceed 50 kB: pass paths, and read the content when the step runs
     * @param arguments the arguments of the description, from number 1
     */
    public void add(RepairStepType type, List<String> hosts, Object parameters, String... arguments) {
        if (!hosts.isEmpty() || type.scope() == StepKind.Scope.WORKSTATION) {
            steps.add(step(type, hosts, parameters, arguments));
        }
    }

    /** Like {@link #add}, for a step that needs a working etcd or API server: it runs after the steps of all repairs in the plan. */
    public void addLast(RepairStepType type, List<String> hosts, Object parameters, String... arguments) {
        lastSteps.add(step(type, hosts, parameters, arguments));
    }

    /**
     * Adds a step that restarts static Pods and services on all these hosts at once, and waits until they are healthy. For components that
     * are down, such as etcd members that need each other for a quorum.
     *
     * @param components {@code etcd}, {@code etcd-events}, the names of control plane Pods, or of systemd services such as {@code kubelet}.
     *     Those that a host does not have are skipped
     * @see Restart
     */
    public void restart(List<String> hosts, List<String> components) {
        addRestart(SharedSteps.RESTART, hosts, components);
    }

    /** Like {@link #restart}, for components that were stopped. An abort reports that they keep running. */
    public void start(List<String> hosts, List<String> components) {
        addRestart(SharedSteps.START, hosts, components);
    }

    private void addRestart(RepairStepType type, List<String> hosts, List<String> components) {
        if (!components.isEmpty()) {
            add(type, hosts, new Restart.Parameters(components), String.join(", ", components));
        }
    }

    /** Adds a reason why the repair cannot run, with what to do about it. */
    public void obstacle(Message message, @Nullable Object... arguments) {
        obstacles.add(LocalizedMessage.of(message, arguments));
    }

    /** The same with a complete message. */
    public void obstacle(LocalizedMessage reason) {
        obstacles.add(reason);
    }

    /** Adds something that the user should know before confirming. */
    public void warning(ProcedureWarning message, @Nullable Object... arguments) {
        warnings.add(LocalizedMessage.of(message, arguments));
    }

    /** Adds lines that are shown as they are before the steps, such as a diff. They must not contain secrets. */
    public void show(List<String> lines) {
        details.addAll(lines);
    }

    /** The steps so far; the type of each is a {@link RepairStep}. */
    public List<PlannedStep> steps() {
        var all = new RepairDraft(access);
        Stream.concat(steps.stream(), lastSteps.stream()).forEach(all::addAgain);
        return List.copyOf(all.steps);
    }

    /** The obstacles so far. */
    public List<LocalizedMessage> obstacles() {
        return List.copyOf(obstacles);
    }

    /** The warnings so far. */
    public List<LocalizedMessage> warnings() {
        return List.copyOf(warnings);
    }

    /** Adds all that another draft has. */
    public void addAll(RepairDraft other) {
        other.steps.forEach(this::addAgain);
        lastSteps.addAll(other.lastSteps);
        obstacles.addAll(other.obstacles);
        warnings.addAll(other.warnings);
        details.addAll(other.details);
    }

    /** Adds a step under a code that is unique in this draft. */
    private void addAgain(PlannedStep planned) {
        var step = (RepairStep) planned.type();
        add(step.type(), planned.hosts(), step.parameters(), step.arguments().toArray(String[]::new));
    }

    /**
     * The plan, which has no steps if none were added. All reachable control plane nodes and etcd hosts are locked, so that no other
     * procedure can start.
     *
     * @param causes the codes of the causes that it repairs
     */
    public RepairPlan toPlan(String id, RepairKind kind, List<String> causes) {
        var all = new ArrayList<PlannedStep>();
        var blocking = new ArrayList<>(obstacles);
        List<PlannedStep> own = steps();
        if (!own.isEmpty()) {
            HostConnections hosts = access.hosts();
            List<String> locked = Stream.concat(
                            hosts.reachable().keySet().stream(), own.stream().flatMap(step -> step.hosts().stream()))
                    .distinct()
                    .toList();
            locked.forEach(host -> hosts.problem(host)
                    .ifPresent(why -> blocking.add(LocalizedMessage.of(RepairMessage.UNREACHABLE, host, why))));
            all.add(step(SharedSteps.LOCK, locked, Map.of()));
            all.addAll(own);
            all.add(step(SharedSteps.CHECK, List.of(), Map.of()));
            all.add(step(SharedSteps.UNLOCK, locked, Map.of()));
        }
        return new RepairPlan(
                id, kind, UUID.randomUUID().toString(), causes, all, blocking, warnings, details, PlanTarget.UNKNOWN);
    }

    private PlannedStep step(RepairStepType type, List<String> hosts, Object parameters, String... arguments) {
        long number = 1
                + steps.stream()
                        .filter(step -> ((RepairStep) step.type()).type().equals(type))
                        .count();
        return new PlannedStep(
                new RepairStep(
                        number == 1 ? type.code() : type.code() + "-" + number,
                        type,
                        List.of(arguments),
                        Json.mapper().valueToTree(parameters)),
                hosts);
    }
}
