package dev.jangada.backup.holds;

import dev.jangada.kube.model.Glob;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the judgement of a new backup needs to know beyond its content.
 *
 * @param accepted the subjects of the holds that the user accepts with this backup
 * @param skipped {@link Hold#ETCD} and {@link Hold#HOSTS}, if they are left out of this backup only
 * @param unreachable the same subjects, if they are configured, but could not even be added to the request
 * @param clockLead by how much this machine's clock is ahead of the API server's; empty if that is unknown
 * @param routineNamespaces those whose deletion is not held
 */
public record Circumstances(
        Set<String> accepted,
        Set<String> skipped,
        Set<String> unreachable,
        Optional<Duration> clockLead,
        List<Glob> routineNamespaces) {

    /** Nothing is accepted or left out, and the time of the API server is unknown. */
    public static final Circumstances NONE = accepting(Set.of());

    public Circumstances {
        accepted = Set.copyOf(accepted);
        skipped = Set.copyOf(skipped);
        unreachable = Set.copyOf(unreachable);
        routineNamespaces = List.copyOf(routineNamespaces);
    }

    /** Like {@link #NONE}, but some holds are accepted. */
    public static Circumstances accepting(Set<String> subjects) {
        return new Circumstances(subjects, Set.of(), Set.of(), Optional.empty(), List.of());
    }

    /** The same, with one more part that could not be read. */
    public Circumstances withUnreachable(String subject) {
        var more = new HashSet<>(unreachable);
        more.add(subject);
        return new Circumstances(accepted, skipped, more, clockLead, routineNamespaces);
    }

    /** Whether the user confirms that this cluster takes the place of the one in earlier backups of the same name. */
    public boolean isNewCluster() {
        return accepted.contains(Hold.CLUSTER);
    }
}
