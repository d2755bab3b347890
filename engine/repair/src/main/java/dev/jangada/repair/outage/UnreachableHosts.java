package dev.jangada.repair.outage;

import dev.jangada.backup.status.HostStatus;
import dev.jangada.hosts.ssh.SshMessage;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Detector;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the hosts that did not respond. Their components may well be running, so this explains no failure. Timeouts prove
 * nothing about hosts unless another host was read, because an overloaded workstation has them too. */
public final class UnreachableHosts implements Detector {
    static final String CODE = "hosts-unreachable";

    /** The failures in which the host itself has responded. After a changed key, it may be another machine. */
    private static final Set<Message> RESPONSES =
            Set.of(SshMessage.HOST_KEY_UNKNOWN, SshMessage.NOT_ACCEPTED, SshMessage.NO_COMMANDS);

    @Override
    public List<Cause> detect(Observation observation, Diagnosis earlier) {
        Map<Boolean, List<HostStatus>> byTimeout = observation.unobserved().stream()
                .filter(host -> host.problem().isPresent())
                .collect(Collectors.partitioningBy(host -> observation.hosts().isEmpty() && host.hasTimedOut()));
        var causes = new ArrayList<Cause>();
        for (boolean isLate : List.of(false, true)) {
            List<HostStatus> hosts = byTimeout.getOrDefault(isLate, List.of());
            if (!hosts.isEmpty()) {
                causes.add(cause(observation, hosts, isLate));
            }
        }
        return causes;
    }

    private static Cause cause(Observation observation, List<HostStatus> silent, boolean isLate) {
        List<String> names = silent.stream().map(host -> host.host().name()).toList();
        Cause cause = isLate
                ? Cause.of(
                        Cause.NO_RESPONSE,
                        names,
                        HostMessages.about(OutageMessage.NO_RESPONSE, names),
                        new Remedy.Manual(OutageMessage.NO_RESPONSE_REMEDY.of()))
                : Cause.of(
                        CODE,
                        names,
                        HostMessages.about(OutageMessage.UNREACHABLE, names),
                        new Remedy.Manual(advice(observation, silent)));
        return cause.withEvidence(silent.stream()
                        .map(host -> host.problem().orElseThrow().localized())
                        .toList())
                .replacing("host-unreachable");
    }

    /** Only a host that does not respond may be lost, and a recovery without it needs another one. */
    private static LocalizedMessage advice(Observation observation, List<HostStatus> unreachable) {
        List<String> silent = unreachable.stream()
                .filter(host -> !RESPONSES.contains(host.problem().orElseThrow().message()))
                .map(host -> host.host().name())
                .toList();
        if (silent.isEmpty()) {
            return OutageMessage.SSH_REFUSED_REMEDY.of();
        }
        return observation.hosts().isEmpty()
                        && silent.size() == observation.unobserved().size()
                ? OutageMessage.ALL_UNREACHABLE_REMEDY.of()
                : OutageMessage.UNREACHABLE_REMEDY.of("--gone " + String.join(" --gone ", silent));
    }
}
