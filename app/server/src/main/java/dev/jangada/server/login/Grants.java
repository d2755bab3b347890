package dev.jangada.server.login;

import dev.jangada.kube.model.Glob;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The roles of a user or a group by cluster, written as {@code admin} for all clusters or as {@code prod=view,test-*=admin}. As in
 * Kubernetes RBAC, grants only add permissions: the highest matching role applies.
 */
public record Grants(List<Grant> all) {

    /** No access to any cluster. */
    public static final Grants NONE = new Grants(List.of());

    private static final String EVERY_CLUSTER = "*";

    /** A role in the clusters whose names match a pattern. */
    public record Grant(Glob clusters, Role role) {

        @Override
        public String toString() {
            return clusters.toString().equals(EVERY_CLUSTER) ? role.word() : clusters + "=" + role.word();
        }
    }

    public Grants {
        all = List.copyOf(all);
    }

    /** One role in all clusters. */
    public static Grants everywhere(Role role) {
        return new Grants(List.of(new Grant(Glob.of(EVERY_CLUSTER), role)));
    }

    /** Parses the text form; empty if any part of it is invalid. */
    public static Optional<Grants> parse(String text) {
        var grants = new ArrayList<Grant>();
        for (String part : text.split(",", -1)) {
            int equals = part.indexOf('=');
            String clusters =
                    equals < 0 ? EVERY_CLUSTER : part.substring(0, equals).strip();
            Optional<Role> role = Role.of(part.substring(equals + 1).strip().toLowerCase(Locale.ROOT));
            if (role.isEmpty() || !clusters.matches("[^:\\s\\p{Cntrl}]+")) {
                return Optional.empty();
            }
            grants.add(new Grant(Glob.of(clusters), role.get()));
        }
        return Optional.of(new Grants(grants));
    }

    /** The role in a cluster; empty for no access. */
    public Optional<Role> roleIn(String cluster) {
        return all.stream()
                .filter(grant -> grant.clusters().matches(cluster))
                .map(Grant::role)
                .max(Comparator.naturalOrder());
    }

    /** Whether one of them is for every cluster, whatever its name. */
    public boolean coversAllClusters() {
        return all.stream().anyMatch(grant -> grant.clusters().toString().equals(EVERY_CLUSTER));
    }

    /** These grants, with those for all clusters narrowed to one. */
    public Grants withDefaultCluster(String cluster) {
        return new Grants(all.stream()
                .map(grant -> grant.clusters().toString().equals(EVERY_CLUSTER)
                        ? new Grant(Glob.of(cluster), grant.role())
                        : grant)
                .toList());
    }

    /** These grants, with those that have the same cluster name or pattern as one of the changes replaced. */
    public Grants updatedWith(Grants changes) {
        List<String> changed =
                changes.all.stream().map(grant -> grant.clusters().toString()).toList();
        return new Grants(all.stream()
                        .filter(grant -> !changed.contains(grant.clusters().toString()))
                        .toList())
                .and(changes);
    }

    Grants and(Grants other) {
        return new Grants(
                Stream.concat(all.stream(), other.all.stream()).distinct().toList());
    }

    /** The text form. */
    @Override
    public String toString() {
        return all.stream().map(Grant::toString).collect(Collectors.joining(","));
    }
}
