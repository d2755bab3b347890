package dev.jangada.recovery.installation;

import dev.jangada.hosts.facts.ControlPlaneSettings;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How the cluster of a backup was installed.
 *
 * @param hosts the control plane nodes whose manifests the backup has, by the names of their hosts
 * @param nodes the names of all Nodes; none if the backup lacks them
 */
public record SavedControlPlane(Map<String, ControlPlaneSettings> hosts, Set<String> nodes) {

    /** The settings of a host, or else those of another control plane node. */
    public Optional<ControlPlaneSettings> of(String host) {
        return Optional.ofNullable(hosts.get(host))
                .or(() -> hosts.values().stream().findFirst());
    }

    /** The Node that a host was, by its name with or without a domain. */
    public Optional<String> node(String host) {
        String name = host.toLowerCase(Locale.ROOT);
        return nodes.contains(name)
                ? Optional.of(name)
                : nodes.stream()
                        .filter(node -> node.startsWith(name + ".") || name.startsWith(node + "."))
                        .sorted()
                        .findFirst();
    }
}
