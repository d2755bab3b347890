package dev.jangada.recovery.installation;

import dev.jangada.concurrent.Workers;
import dev.jangada.hosts.AddressText;
import dev.jangada.hosts.facts.ControlPlaneSettings;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.problem.LocalizedMessage;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the control plane on the hosts has in common with the one in a backup. Old data under other settings can start, and still not work.
 *
 * @param obstacles the differences that would break the restored cluster
 * @param warnings all others
 * @param hasMoved whether an API server or the endpoint has another address
 */
public record InstallationComparison(
        List<LocalizedMessage> obstacles, List<LocalizedMessage> warnings, boolean hasMoved) {

    private static final int MAX_PARALLEL_HOSTS = 16;
    private static final String ADVERTISED = "advertise-address";

    /** What was found on one host. Hosts with the same finding share a message. */
    private sealed interface Finding {}

    private record Setting(Difference difference) implements Finding {}

    private record ServiceCertificate(String address) implements Finding {}

    private record LostNames(List<String> names) implements Finding {}

    private record NodeName(String now, String before) implements Finding {}

    private record Moved() implements Finding {}

    /**
     * Reads the settings of the hosts that can be reached.
     *
     * @param areNew whether they were installed after the backup; only then are the workers asked
     */
    public static InstallationComparison of(SavedControlPlane saved, HostConnections hosts, boolean areNew) {
        var installed = new LinkedHashMap<String, ControlPlaneSettings>();
        Stream.concat(hosts.all().stream(), areNew ? hosts.workers().stream() : Stream.empty())
                .filter(host ->
                        !saved.hosts().isEmpty() && hosts.problem(host.name()).isEmpty())
                .forEach(host -> installed.put(
                        host.name(),
                        ControlPlaneSettings.on(hosts.get(host.name()).asRoot())));
        return of(saved, installed, areNew);
    }

    static InstallationComparison of(
            SavedControlPlane saved, Map<String, ControlPlaneSettings> installed, boolean areNew) {
        var found = new LinkedHashMap<Finding, List<String>>();
        Workers.<String, Map.Entry<String, List<Finding>>>inOrder(
                List.copyOf(installed.keySet()),
                MAX_PARALLEL_HOSTS,
                host -> Map.entry(host, findings(saved, host, Objects.requireNonNull(installed.get(host)), areNew)),
                host -> host.getValue()
                        .forEach(finding -> found.computeIfAbsent(finding, _ -> new ArrayList<>())
                                .add(host.getKey())));
        return describe(found, areNew);
    }

    private static List<Finding> findings(
            SavedControlPlane saved, String host, ControlPlaneSettings now, boolean areNew) {
        var findings = new ArrayList<Finding>();
        if (areNew) {
            now.nodeName()
                    .filter(name -> !saved.nodes().contains(name))
                    .ifPresent(name -> saved.node(host).ifPresent(before -> findings.add(new NodeName(name, before))));
        }
        ControlPlaneSettings before = saved.of(host).orElseThrow();
        if (now.component(StaticPod.API_SERVER).isEmpty()) {
            return findings;
        }
        List<Difference> differences = Difference.between(before, now);
        differences.forEach(difference -> findings.add(new Setting(difference)));
        if (!before.apiServerFlag(ADVERTISED).equals(now.apiServerFlag(ADVERTISED))
                || !before.endpoint().equals(now.endpoint())) {
            findings.add(new Moved());
        }
        List<String> names = now.servingNames();
        if (!names.isEmpty()
                && differences.stream()
                        .noneMatch(
                                found -> found.breaksData().equals(Optional.of(InstallationMessage.SERVICE_RANGE)))) {
            before.apiServerFlag("service-cluster-ip-range")
                    .flatMap(InstallationComparison::firstAddress)
                    .filter(address -> !names.contains(address))
                    .ifPresent(address -> findings.add(new ServiceCertificate(address)));
        }
        List<String> lost = before.servingNames().stream()
                .filter(name -> !names.isEmpty()
                        && !names.contains(name)
                        && AddressText.parse(name).isEmpty()
                        && saved.node(name).isEmpty())
                .toList();
        if (!lost.isEmpty()) {
            findings.add(new LostNames(lost));
        }
        return findings;
    }

    /** The address of the Service {@code kubernetes}: the first one of the first range. */
    private static Optional<String> firstAddress(String ranges) {
        return AddressText.parse(ranges.replaceFirst("/.*", ""))
                .map(InetAddress::getAddress)
                .flatMap(bytes -> {
                    bytes[bytes.length - 1] |= 1;
                    try {
                        return Optional.of(InetAddress.getByAddress(bytes).getHostAddress());
                    } catch (UnknownHostException wrongLength) {
                        return Optional.empty();
                    }
                });
    }

    private static InstallationComparison describe(Map<Finding, List<String>> found, boolean areNew) {
        var obstacles = new ArrayList<LocalizedMessage>();
        var warnings = new ArrayList<LocalizedMessage>();
        var others = new LinkedHashMap<String, List<String>>();
        var harmless = new LinkedHashSet<String>();
        found.forEach((finding, on) -> {
            String hosts = String.join(", ", on);
            switch (finding) {
                case Setting(Difference difference) ->
                    difference
                            .breaksData()
                            .or(() -> difference.breaksNewHosts().filter(_ -> areNew))
                            .ifPresentOrElse(
                                    why -> obstacles.add(LocalizedMessage.of(
                                            InstallationMessage.BREAKS,
                                            hosts,
                                            difference.setting(),
                                            text(difference.now(), InstallationMessage.NOT_SET),
                                            text(difference.before(), InstallationMessage.NONE),
                                            LocalizedMessage.of(why))),
                                    () -> {
                                        if (difference.isHarmless()) {
                                            harmless.add(difference.setting());
                                        } else {
                                            others.computeIfAbsent(hosts, _ -> new ArrayList<>())
                                                    .add(difference.line());
                                        }
                                    });
                case ServiceCertificate(String address) ->
                    obstacles.add(LocalizedMessage.of(InstallationMessage.SERVICE_CERTIFICATE, hosts, address));
                case NodeName(String now, String before) ->
                    obstacles.add(LocalizedMessage.of(InstallationMessage.NODE_NAME, hosts, now, before));
                case LostNames(List<String> names) ->
                    warnings.add(LocalizedMessage.of(InstallationWarning.NAMES_LOST, hosts, String.join(", ", names)));
                case Moved _ -> {}
            }
        });
        others.forEach((hosts, lines) ->
                warnings.add(LocalizedMessage.of(InstallationWarning.OTHER_SETTINGS, hosts, String.join("; ", lines))));
        if (!harmless.isEmpty()) {
            warnings.add(LocalizedMessage.of(InstallationWarning.HARMLESS, String.join(", ", harmless)));
        }
        return new InstallationComparison(obstacles, warnings, found.containsKey(new Moved()));
    }

    private static Object text(List<String> values, InstallationMessage otherwise) {
        return values.isEmpty() ? LocalizedMessage.of(otherwise) : String.join(", ", values);
    }
}
