package dev.jangada.repair.outage;

import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.facts.HostService;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Detector;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.diagnosis.Remedy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the kubelet, the container runtime or an etcd service stopped without an error. It never proposes to start an etcd member that has
 * no data, because that can create a new, empty cluster, or members that are too few for a quorum.
 */
public final class StoppedServices implements Detector {
    static final String CODE = "service-stopped";

    @Override
    public List<Cause> detect(Observation observation, Diagnosis earlier) {
        var stopped = new LinkedHashMap<ObservedHost, List<HostService>>();
        var disabled = new LinkedHashMap<ObservedHost, List<HostService>>();
        for (ObservedHost host : observation.hosts()) {
            List<HostService> services = of(host);
            if (!services.isEmpty() && mayStart(observation, earlier, host)) {
                (services.stream().allMatch(HostService::isEnabled) ? stopped : disabled).put(host, services);
            }
        }
        return Stream.concat(cause(stopped, true).stream(), cause(disabled, false).stream())
                .toList();
    }

    /** The services that a host needs and that were stopped, in the order in which they are started. */
    static List<HostService> of(ObservedHost host) {
        HostFacts facts = host.facts();
        return Stream.concat(
                        facts.podServices().stream(),
                        facts.etcd().stream()
                                .flatMap(etcd -> facts.service(etcd.startedBy().replace(".service", "")).stream()))
                .filter(HostService::isStopped)
                .toList();
    }

    private static boolean mayStart(Observation observation, Diagnosis earlier, ObservedHost host) {
        boolean startsEtcd = host.etcd().isPresent() && !host.isRunning(Component.ETCD);
        if (!startsEtcd) {
            return !earlier.explains(host.name(), Component.KUBELET);
        }
        return !earlier.explains(host.name(), Component.ETCD)
                && !earlier.explains(host.name(), Component.KUBELET)
                && DataDirectories.of(observation, host).isPresent()
                && !LostData.isSplit(observation)
                && !LostData.isLost(observation, host)
                && (observation.hasQuorum() || !LostData.isQuorumLost(observation, earlier));
    }

    private static Optional<Cause> cause(Map<ObservedHost, List<HostService>> found, boolean isEnabled) {
        if (found.isEmpty()) {
            return Optional.empty();
        }
        List<String> hosts = ObservedHost.names(found.keySet());
        List<String> names = found.values().stream()
                .flatMap(List::stream)
                .map(HostService::name)
                .distinct()
                .toList();
        String listed = String.join(", ", names);
        Cause cause = isEnabled
                ? Cause.of(
                        CODE,
                        hosts,
                        HostMessages.about(OutageMessage.STOPPED, hosts, listed, names.size()),
                        new Remedy.Repair(CODE, HostMessages.about(OutageMessage.STOPPED_REMEDY, hosts, listed)))
                : Cause.of(
                        "service-disabled",
                        hosts,
                        HostMessages.about(OutageMessage.DISABLED, hosts, listed, names.size()),
                        new Remedy.Manual(
                                HostMessages.about(OutageMessage.DISABLED_REMEDY, hosts, String.join(" ", names))));
        for (Map.Entry<ObservedHost, List<HostService>> entry : found.entrySet()) {
            ObservedHost host = entry.getKey();
            for (HostService service : entry.getValue()) {
                cause = cause.stopping(host.name(), stoppedBy(service, host))
                        .withEvidence(List.of(OutageMessage.SERVICE_STATE.of(
                                host.name(),
                                service.name(),
                                service.state(),
                                service.detail(),
                                service.isEnabled() ? 1 : 0)));
            }
        }
        return Optional.of(cause);
    }

    /** The components that cannot work without a service. */
    static Component[] stoppedBy(HostService service, ObservedHost host) {
        if (service.name().startsWith(StaticPod.ETCD)) {
            return new Component[] {service.name().equals(StaticPod.ETCD) ? Component.ETCD : Component.API_SERVER};
        }
        return Stream.of(Component.values())
                .filter(component ->
                        component == Component.KUBELET || host.pod(component).isPresent())
                .toArray(Component[]::new);
    }
}
