package dev.jangada.repair.outage;

import dev.jangada.backup.status.EtcdStatus;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.HostService;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Detector;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.diagnosis.Remedy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports each failure that no other cause explains, with its log line. A component that fails because of another one is omitted. */
public final class UnknownFailures implements Detector {
    private static final String CODE = "unknown";

    /** Controller manager and scheduler exit whenever they lose their leader election, and the kubelet restarts them. */
    private static final int MIN_CRASH_LOOP_RESTARTS = 3;

    /**
     * A program that fails on a host.
     *
     * @param stopped the components that do not work because of that
     */
    private record Failure(String host, String program, LocalizedMessage evidence, List<Component> stopped) {}

    @Override
    public List<Cause> detect(Observation observation, Diagnosis earlier) {
        return observation.hosts().stream()
                .flatMap(host -> failures(observation, earlier, host).stream())
                .collect(Collectors.groupingBy(Failure::program, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparing(
                        same -> Collections.min(same.getFirst().stopped())))
                .map(UnknownFailures::cause)
                .toList();
    }

    private static List<Failure> failures(Observation observation, Diagnosis earlier, ObservedHost host) {
        Predicate<Component> isUnexplained = component -> !earlier.explains(host.name(), component);
        Optional<HostService> service = host.facts().podServices().stream()
                .filter(one -> !one.isRunning())
                .findFirst();
        var failures = new ArrayList<Failure>();
        service.filter(_ -> isUnexplained.test(Component.KUBELET))
                // One that was only stopped is not started while its etcd member has no way into a cluster.
                .filter(one -> !one.isStopped() || isUnexplained.test(Component.ETCD))
                .filter(one -> !one.isStopped() || !earlier.has(UnreachableHosts.CODE))
                .ifPresent(one -> failures.add(new Failure(
                        host.name(),
                        one.name(),
                        evidence(host, one.name(), one.lastError()),
                        List.of(StoppedServices.stoppedBy(one, host)))));
        boolean needsKubelet = host.etcd().filter(EtcdInstallation::isStaticPod).isPresent();
        if (isUnexplained.test(Component.ETCD) && (service.isEmpty() || !needsKubelet)) {
            etcd(observation, earlier, host).ifPresent(failures::add);
        }
        // An API server exits if it cannot read from etcd, and the others exit without the API server.
        boolean lacksEtcd = host.etcd().isPresent()
                ? !host.isEtcdHealthy()
                        && (!isUnexplained.test(Component.ETCD) || !failures.isEmpty() || lacksQuorum(observation))
                : lacksQuorum(observation);
        if (service.isPresent()
                || !host.isRunning(Component.KUBELET)
                || lacksEtcd
                || !isUnexplained.test(Component.API_SERVER)) {
            return failures;
        }
        List<Component> down = Stream.of(Component.API_SERVER, Component.CONTROLLER_MANAGER, Component.SCHEDULER)
                .filter(component -> isDown(host, component))
                .toList();
        (down.contains(Component.API_SERVER) ? List.of(Component.API_SERVER) : down)
                .stream()
                        .filter(isUnexplained)
                        .forEach(component -> failures.add(new Failure(
                                host.name(),
                                component.program(),
                                host.pod(component).isEmpty()
                                        ? OutageMessage.NO_MANIFEST.of(host.name(), component.program())
                                        : evidence(host, component.program(), host.lastError(component)),
                                List.of(component))));
        return failures;
    }

    private static boolean lacksQuorum(Observation observation) {
        return observation
                .etcd()
                .filter(etcd -> !etcd.isUnknown() && etcd.running() == 0)
                .isPresent();
    }

    private static boolean isDown(ObservedHost host, Component component) {
        return host.pod(component)
                .map(pod -> pod.isDown()
                        && (component == Component.API_SERVER || pod.restarts() >= MIN_CRASH_LOOP_RESTARTS))
                .orElseGet(() -> host.is(HostRole.CONTROL_PLANE)
                        && Stream.of(Component.API_SERVER, Component.CONTROLLER_MANAGER, Component.SCHEDULER)
                                .anyMatch(other -> host.pod(other).isPresent()));
    }

    private static Optional<Failure> etcd(Observation observation, Diagnosis earlier, ObservedHost host) {
        if (!host.is(HostRole.ETCD) || host.etcd().isEmpty() || host.isEtcdHealthy()) {
            return Optional.empty();
        }
        Optional<LocalizedMessage> evidence;
        if (!host.isRunning(Component.ETCD)) {
            evidence = Optional.of(evidence(host, StaticPod.ETCD, host.lastError(Component.ETCD)));
        } else {
            // A running member is not to blame for a check that failed, or for the absence of the others.
            boolean areAllRunning = observation.unobserved().isEmpty()
                    && observation.hosts(HostRole.ETCD).stream()
                            .allMatch(other ->
                                    other.isRunning(Component.ETCD) && !earlier.explains(other.name(), Component.ETCD));
            evidence = host.member()
                    .filter(_ -> observation.hasQuorum() || (lacksQuorum(observation) && areAllRunning))
                    .flatMap(EtcdStatus.EtcdMember::problem)
                    .map(why -> host.etcdStatus()
                                    .filter(status -> status.leader() == 0)
                                    .isPresent()
                            ? OutageMessage.NO_LEADER.of(host.name())
                            : OutageMessage.NOT_RESPONDING.of(host.name(), why));
        }
        return evidence.map(line -> new Failure(host.name(), StaticPod.ETCD, line, List.of(Component.ETCD)));
    }

    private static LocalizedMessage evidence(ObservedHost host, String program, Optional<String> lastError) {
        return lastError
                .map(line -> OutageMessage.EXITED.of(host.name(), program, line))
                .orElseGet(() -> OutageMessage.NOT_RUNNING.of(host.name(), program));
    }

    private static Cause cause(List<Failure> same) {
        List<String> hosts = same.stream().map(Failure::host).toList();
        String program = same.getFirst().program();
        boolean isPod = StaticPod.CONTROL_PLANE.contains(program);
        Remedy remedy = program.equals(StaticPod.ETCD)
                ? new Remedy.Recovery(OutageMessage.UNKNOWN_ETCD_REMEDY.of())
                : new Remedy.Manual(OutageMessage.UNKNOWN_REMEDY.of(
                        hosts.getFirst(), isPod ? Component.KUBELET.program() : program));
        Cause cause = Cause.of(CODE, hosts, HostMessages.about(OutageMessage.UNKNOWN, hosts, program), remedy)
                .withEvidence(same.stream().map(Failure::evidence).toList());
        for (Failure failure : same) {
            cause = cause.stopping(failure.host(), failure.stopped().toArray(Component[]::new));
        }
        return cause;
    }
}
