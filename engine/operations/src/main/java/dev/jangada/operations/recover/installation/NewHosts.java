package dev.jangada.operations.recover.installation;

import dev.jangada.hosts.AddressText;
import dev.jangada.hosts.facts.ControlPlaneSettings;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.installation.SavedControlPlane;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The hosts that replace those of a backup. They keep the names of their Nodes, because Pods and local volumes are bound to those.
 *
 * @param hosts the control plane nodes first
 * @param moved the former addresses and endpoint names, with the present ones
 * @param elsewhere the names of the hosts that Jangada reaches at another address now
 */
record NewHosts(List<Host> hosts, SavedControlPlane saved, Map<String, String> moved, Set<String> elsewhere) {

    private static final String ADVERTISED = "advertise-address";

    /**
     * Finds out which hosts have moved.
     *
     * @param sshAddresses those in the backup, by host name
     * @param named the changes that the user has named
     */
    static NewHosts of(
            List<Host> all, SavedControlPlane saved, Map<String, String> sshAddresses, Map<String, String> named) {
        var moved = new HashMap<>(named);
        var elsewhere = new HashSet<String>();
        for (Host host : all) {
            // It becomes the name of a directory.
            if (!host.name().matches("\\w[\\w.-]*")) {
                throw new Problem(ExitCode.USAGE, InstallerMessage.NO_NODE_NAME, host.name());
            }
            String before = sshAddresses.get(host.name());
            if (before != null && !before.equals(host.address())) {
                elsewhere.add(host.name());
                moved.putIfAbsent(before, host.address());
                Optional.ofNullable(saved.hosts().get(host.name()))
                        .flatMap(settings -> settings.apiServerFlag(ADVERTISED))
                        .filter(_ -> AddressText.parse(host.address()).isPresent())
                        .ifPresent(advertised -> moved.putIfAbsent(advertised, host.address()));
            }
        }
        return new NewHosts(
                all.stream()
                        .filter(host -> isControlPlane(host) || host.roles().contains(HostRole.WORKER))
                        .sorted(Comparator.comparing(host -> !isControlPlane(host)))
                        .toList(),
                saved,
                moved,
                elsewhere);
    }

    static boolean isControlPlane(Host host) {
        return host.roles().contains(HostRole.CONTROL_PLANE);
    }

    /** The settings that a control plane node had, or else those of another one. */
    ControlPlaneSettings settings(Host host) {
        return saved.of(host.name()).orElseThrow();
    }

    /** Whether the backup has the files of this very host. */
    boolean isSaved(Host host) {
        return saved.hosts().containsKey(host.name());
    }

    String nodeName(Host host) {
        return saved.node(host.name()).orElse(host.name().toLowerCase(Locale.ROOT));
    }

    /** The present form of an IP address that a host has had; empty if that is not known, so that the installer chooses one. */
    Optional<String> ownAddress(Host host, String before) {
        return Optional.ofNullable(moved.get(before))
                .or(() -> Optional.of(before).filter(_ -> !elsewhere.contains(host.name())))
                .filter(address -> AddressText.parse(address).isPresent());
    }

    /** The address that the API server of a control plane node advertises. */
    Optional<String> advertised(Host host) {
        return isSaved(host)
                ? settings(host).apiServerFlag(ADVERTISED).flatMap(before -> ownAddress(host, before))
                : Optional.of(host.address())
                        .filter(address -> AddressText.parse(address).isPresent());
    }

    /** A text with the present IP addresses. */
    String update(String text) {
        return AddressText.replace(
                text,
                address -> Optional.ofNullable(moved.get(address))
                        .filter(now -> AddressText.parse(now).isPresent())
                        .orElse(address));
    }

    /** {@code HOST[:PORT]} with its present host. */
    String updateEndpoint(String endpoint) {
        String host = AddressText.host(endpoint);
        return endpoint.replace(host, moved.getOrDefault(host, host));
    }

    /** Whether a name or address is that of a control plane node. */
    boolean isOfHost(String address) {
        return hosts.stream()
                .filter(NewHosts::isControlPlane)
                .anyMatch(host ->
                        address.equals(host.address()) || advertised(host).equals(Optional.of(address)));
    }
}
