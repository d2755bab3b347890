package dev.jangada.operations.fleet;

import dev.jangada.operations.fleet.document.StatusDocument;
import dev.jangada.problem.LocalizedMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The clusters of a fleet, worst first. */
public final class Overview {
    private final List<MemberStatus> clusters;

    private final List<LocalizedMessage> skipped;

    private Overview(List<MemberStatus> clusters, List<LocalizedMessage> skipped) {
        this.clusters = clusters;
        this.skipped = skipped;
    }

    /** This overview with the warnings of {@link Fleet#skipped}. */
    public Overview skipping(List<LocalizedMessage> warnings) {
        return new Overview(clusters, List.copyOf(warnings));
    }

    /** A warning for each settings file that is in the wrong place. */
    public List<LocalizedMessage> skipped() {
        return skipped;
    }

    /** Sorts rows, and adds a finding to those that share a repository or back up the same cluster. The finding names the others. */
    public static Overview of(Collection<MemberStatus> rows) {
        return of(rows, _ -> true);
    }

    /** As {@link #of(Collection)}, for a user who may see only some clusters. The others still cause findings, but are never named. */
    public static Overview of(Collection<MemberStatus> rows, Predicate<String> isVisible) {
        UnaryOperator<MemberStatus> sharing =
                duplicates(rows, MemberStatus::repository, FleetMessage.SHARED_REPOSITORY, isVisible);
        UnaryOperator<MemberStatus> sameCluster = duplicates(
                rows, row -> row.document().flatMap(StatusDocument::identity), FleetMessage.SAME_CLUSTER, isVisible);
        return new Overview(
                rows.stream()
                        .filter(row -> isVisible.test(row.name()))
                        .map(sharing)
                        .map(sameCluster)
                        .sorted(MemberStatus.WORST_FIRST)
                        .toList(),
                List.of());
    }

    /** Adds a finding to a row if another row has the same key. */
    private static UnaryOperator<MemberStatus> duplicates(
            Collection<MemberStatus> rows,
            Function<MemberStatus, Optional<String>> key,
            FleetMessage message,
            Predicate<String> isVisible) {
        Map<String, List<String>> groups = new HashMap<>();
        rows.forEach(row -> key.apply(row)
                .ifPresent(known ->
                        groups.computeIfAbsent(known, _ -> new ArrayList<>()).add(row.name())));
        return row -> key.apply(row)
                .map(groups::get)
                .filter(group -> group.size() > 1)
                .map(group ->
                        row.with(MemberStatus.Finding.of(Health.DEGRADED, message, others(row, group, isVisible))))
                .orElse(row);
    }

    /** The message argument for the other clusters of a group. */
    private static Object others(MemberStatus row, List<String> group, Predicate<String> isVisible) {
        List<String> names = group.stream()
                .filter(name -> !name.equals(row.name()))
                .filter(isVisible)
                .toList();
        return names.isEmpty() ? LocalizedMessage.of(FleetMessage.ANOTHER_CLUSTER) : Fleet.names(names);
    }

    public List<MemberStatus> clusters() {
        return clusters;
    }

    /** The health of the worst cluster. */
    public Health health() {
        return clusters.isEmpty() ? Health.OK : clusters.getFirst().health();
    }

    public long count(Health health) {
        return clusters.stream().filter(row -> row.health() == health).count();
    }

    /** The clusters whose documents are shown although they could not be authenticated. */
    public List<MemberStatus> unauthenticated() {
        return clusters.stream()
                .filter(row -> row.document().isPresent() && !row.isAuthenticated())
                .toList();
    }
}
