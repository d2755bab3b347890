package dev.jangada.server.data;

import dev.jangada.backup.format.BackedUpKind;
import dev.jangada.backup.format.Backup;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.repository.contents.BrowseRepository;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.server.data.ObjectSearch.Found;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches all backups of the cluster, the newest first. A kind that is the same in two backups is read once, so that the search takes little
 * longer than one in a single backup.
 *
 * @param data the cluster
 */
public record SearchInBackups(ClusterData data) {

    /**
     * An object, as the newest backup has it that holds it.
     *
     * @param now how it is in the cluster now
     */
    public record Hit(Backup backup, Found found, NowInCluster now) {}

    /**
     * The result of a search.
     *
     * @param hits the objects of the newest backup first
     * @param hasMore whether there are more than were wanted
     * @param gaps backups and kinds that could not be read
     */
    public record Result(List<Hit> hits, boolean hasMore, List<Gap> gaps) {

        public Result {
            hits = List.copyOf(hits);
            gaps = List.copyOf(gaps);
        }
    }

    private record Key(GroupKind kind, String namespace, String name) {}

    /**
     * Searches the backups.
     *
     * @param newestFirst the backups
     * @param most how many objects are wanted
     * @throws Problem if no backup knows the kind, or the labels are not a selector
     */
    public Result find(ObjectSearch search, List<Backup> newestFirst, int most) {
        var hits = new ArrayList<Hit>();
        var gaps = new ArrayList<Gap>();
        Set<Key> known = new HashSet<>();
        Set<String> read = new HashSet<>();
        Problem unknownKind = null;
        boolean isKindKnown = false;
        boolean hasMore = false;
        try (Cluster cluster = Cluster.open(data)) {
            BrowseRepository backups = data.browse();
            for (Backup backup : newestFirst) {
                if (hasMore) {
                    break;
                }
                Map<GroupKind, String> contents = contents(backups, backup);
                try (ObjectSource source = data.open(backup.sourceName())) {
                    // Objects that are known already must not use up what is wanted.
                    ObjectSearch.Result result = search.in(
                            source,
                            most + known.size(),
                            kind -> read.add(
                                    contents.getOrDefault(kind.groupKind(), backup.sourceName()) + kind.groupKind()));
                    List<Found> found = result.objects().stream()
                            .filter(each -> known.add(new Key(each.kind().groupKind(), each.namespace(), each.name())))
                            .toList();
                    isKindKnown = true;
                    gaps.addAll(result.gaps());
                    List<NowInCluster> now = cluster.compare(source, found);
                    for (int i = 0; i < found.size(); i++) {
                        hits.add(new Hit(backup, found.get(i), now.get(i)));
                    }
                    hasMore = result.hasMore() || hits.size() > most;
                } catch (Problem notHere) {
                    if (notHere.exitCode() == ExitCode.USAGE) {
                        // The cluster did not have the kind yet, or has it no longer.
                        unknownKind = unknownKind == null ? notHere : unknownKind;
                    } else {
                        gaps.add(new Gap(backup.sourceName(), notHere));
                    }
                }
            }
        }
        if (!isKindKnown && gaps.isEmpty() && unknownKind != null) {
            throw unknownKind;
        }
        return new Result(hits.subList(0, Math.min(most, hits.size())), hasMore, gaps);
    }

    /** The hash of all objects of each kind. */
    private static Map<GroupKind, String> contents(BrowseRepository backups, Backup backup) {
        var contents = new HashMap<GroupKind, String>();
        try {
            for (BackedUpKind kind : backups.manifest(backup).kinds()) {
                contents.put(kind.kind().groupKind(), kind.sha256());
            }
        } catch (Problem damaged) {
            return Map.of();
        }
        return contents;
    }

    /** The running cluster, if it answers. */
    private record Cluster(@Nullable ObjectSource source) implements AutoCloseable {

        static Cluster open(ClusterData data) {
            try {
                return new Cluster(data.openCluster());
            } catch (Problem down) {
                return new Cluster(null);
            }
        }

        List<NowInCluster> compare(ObjectSource backup, List<Found> found) {
            return source == null
                    ? Collections.nCopies(found.size(), NowInCluster.UNKNOWN)
                    : NowInCluster.of(backup, source, found);
        }

        @Override
        public void close() {
            Optional.ofNullable(source).ifPresent(ObjectSource::close);
        }
    }
}
