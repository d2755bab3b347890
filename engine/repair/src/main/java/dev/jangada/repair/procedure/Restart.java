package dev.jangada.repair.procedure;

import dev.jangada.concurrent.Backoff;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.procedure.HostScripts;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.MemberConnection;
import dev.jangada.recovery.service.StartupWatch;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Restarts static Pods and systemd services on one host, and waits until they are healthy: etcd completes a linearizable read, the API
 * server passes {@code /readyz}, and the others run.
 *
 * <p>A component that was healthy before must be healthy again, or the step fails before the next host is touched. One that was not may have
 * a second problem, so the repair continues, and the diagnosis at its end names that problem. An abort repeats the restart with the old files.
 *
 * @param names the components, as for {@link RepairDraft#restart}
 */
public record Restart(StepContext context, List<String> names) {

    private static final Duration HEALTHY_TIMEOUT = Duration.ofMinutes(3);

    /** For a component that was down before, and neither exits nor becomes healthy. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration ETCD_TIMEOUT = Duration.ofSeconds(2);

    /**
     * The time between the restarts of two etcd members. With the initial corruption check, members that start together wait up to 10 s for
     * each peer. An API server exits after 20 s without etcd, and the kubelet then delays its restart.
     */
    private static final Duration MEMBER_INTERVAL = Duration.ofSeconds(3);

    /** The stored parameters of the step. */
    record Parameters(List<String> components) {}

    /**
     * A component on this host.
     *
     * @param unit its systemd service; empty for a static Pod
     * @param probe throws a {@link Problem} unless it is healthy
     */
    private record Component(String name, String unit, Runnable probe) {

        boolean isStaticPod() {
            return unit.isEmpty();
        }

        boolean isHealthy() {
            try {
                probe.run();
                return true;
            } catch (Problem _) {
                return false;
            }
        }
    }

    static Restart of(StepContext context) {
        return new Restart(context, context.parameters(Parameters.class).components());
    }

    /** Restarts the components, and waits for them. */
    public void run() {
        List<Component> components = components();
        // After an interruption, they may be down because of the first attempt.
        List<String> wereHealthy = context.load(healthFile())
                .orElseGet(() -> saveHealth(components))
                .lines()
                .toList();
        boolean endsHealthyPod = components.stream()
                .anyMatch(component -> component.isStaticPod() && wereHealthy.contains(component.name()));
        if (endsHealthyPod && !startsKubelet()) {
            if (isMaintenance()) {
                throw new Problem(ExitCode.FAILED, RepairMessage.NO_KUBELET);
            }
            return;
        }
        if (components.stream().anyMatch(component -> component.name().startsWith(StaticPod.ETCD))) {
            Backoff.sleep(delay(context.plan(), context.step(), context.host()));
        }
        restart(components, wereHealthy.contains(StaticPod.ETCD));
        // Each component depends on those before it.
        boolean mayRecover = true;
        for (Component component : components) {
            if (wereHealthy.contains(component.name()) || isMaintenance()) {
                await(component, HEALTHY_TIMEOUT);
            } else if (mayRecover) {
                mayRecover = recovers(component);
            }
        }
    }

    /** How long a host waits before it restarts etcd, so that the hosts of a step do not start it together. */
    static Duration delay(RepairPlan plan, RepairStep step, String host) {
        return MEMBER_INTERVAL.multipliedBy(plan.steps().stream()
                .filter(planned -> planned.type().code().equals(step.code()))
                .flatMap(planned -> planned.hosts().stream())
                .takeWhile(other -> !other.equals(host))
                .count());
    }

    /** Starts the kubelet unless it is up, and returns whether it stays up. Without it, a Pod that is ended would not start again. */
    private boolean startsKubelet() {
        HostScripts.Script kubelet = script("kubelet", "");
        if (kubelet.test("is-stable")) {
            return true;
        }
        kubelet.run("restart");
        return kubelet.test("is-stable");
    }

    /** With the old files, a cluster that needed a repair may be broken again. But an etcd member that works must return before the next stops. */
    void runAfterAbort() {
        List<Component> components = components();
        List<Component> members = components.stream()
                .filter(component -> component.name().startsWith(StaticPod.ETCD) && component.isHealthy())
                .toList();
        restart(components, !members.isEmpty());
        if (isMaintenance()) {
            components.forEach(component -> await(component, HEALTHY_TIMEOUT));
        } else {
            members.forEach(this::recovers);
        }
    }

    private boolean isMaintenance() {
        return context.plan().kind().isMaintenance();
    }

    private String healthFile() {
        return context.step().code() + ".healthy";
    }

    private String saveHealth(List<Component> components) {
        String healthy = components.stream()
                .filter(Component::isHealthy)
                .map(Component::name)
                .collect(Collectors.joining("\n"));
        context.save(healthFile(), healthy);
        return healthy;
    }

    /** Those that the host has, in the order in which they depend on each other. */
    private List<Component> components() {
        HostFacts facts = context.facts();
        return names.stream()
                .sorted(Comparator.comparing((String name) -> !name.equals("kubelet"))
                        .thenComparing(name -> !name.startsWith(StaticPod.ETCD))
                        .thenComparing(name -> !name.equals(StaticPod.API_SERVER)))
                .flatMap(name -> component(name, facts).stream())
                .toList();
    }

    private Optional<Component> component(String name, HostFacts facts) {
        if (name.startsWith(StaticPod.ETCD)) {
            return (name.equals(StaticPod.ETCD) ? facts.clusterEtcd() : facts.eventsEtcd())
                    .map(etcd -> new Component(name, etcd.isStaticPod() ? "" : etcd.startedBy(), () -> probe(etcd)));
        }
        Optional<StaticPod> pod = facts.staticPods().pod(name);
        if (pod.isPresent()) {
            return Optional.of(new Component(
                    name,
                    "",
                    name.equals(StaticPod.API_SERVER)
                            ? () -> ApiServerProbe.requireReady(
                                    context.root(), pod.get().flags())
                            : () -> requireRunning("", name)));
        }
        boolean isService =
                context.root().run(Command.of("systemctl", "cat", "--", name)).exit() == 0;
        return isService ? Optional.of(new Component(name, name, () -> requireRunning(name, ""))) : Optional.empty();
    }

    private void probe(EtcdInstallation etcd) {
        try (MemberConnection member = context.etcd(etcd, ETCD_TIMEOUT)) {
            member.client().health(member.endpoint()).problem().ifPresent(problem -> {
                throw problem;
            });
        }
    }

    private void requireRunning(String unit, String pod) {
        if (!script(unit, pod).test("is-running")) {
            throw new Problem(ExitCode.FAILED, RepairMessage.NOT_RUNNING);
        }
    }

    private void restart(List<Component> components, boolean isEtcdHealthy) {
        script(
                        components.stream()
                                .map(Component::unit)
                                .filter(unit -> !unit.isEmpty())
                                .collect(Collectors.joining(" ")),
                        components.stream()
                                .filter(Component::isStaticPod)
                                .map(Component::name)
                                .collect(Collectors.joining(" ")))
                .run("restart", Boolean.toString(isEtcdHealthy));
    }

    private HostScripts.Script script(String units, String pods) {
        return context.scripts().script(Restart.class, "restart.sh", units, pods);
    }

    private boolean recovers(Component component) {
        try {
            await(component, RECOVERY_TIMEOUT);
            return true;
        } catch (Problem _) {
            return false;
        }
    }

    private void await(Component component, Duration limit) {
        List<StartupWatch> watches = component.isStaticPod()
                ? StartupWatch.ofStaticPod(context.scripts(), component.name())
                : List.of(StartupWatch.ofUnit(
                        context.scripts(), component.unit().replaceFirst("(\\.service)?$", ".service")));
        var _ = context.waiting()
                .unless(() -> StartupWatch.firstFailure(watches))
                .until(
                        LocalizedMessage.of(RepairMessage.WAIT_HEALTHY, component.name(), context.host()),
                        limit,
                        () -> {
                            component.probe().run();
                            return Optional.of(true);
                        },
                        last -> {
                            throw new Problem(
                                    last.orElseThrow(),
                                    ExitCode.FAILED,
                                    RepairMessage.NOT_HEALTHY,
                                    component.name(),
                                    limit.toMinutes(),
                                    last.orElseThrow());
                        });
    }
}
