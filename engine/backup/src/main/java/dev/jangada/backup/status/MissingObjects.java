package dev.jangada.backup.status;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.incident.LastGoodMoment;
import dev.jangada.backup.read.DeletedObjects;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a backup has and the running cluster no longer has. Objects that controllers create and delete are not counted.
 *
 * @param backup the backup that the cluster was compared with
 * @param newer the namespaces that lack something of a newer backup, with that backup
 * @param deletedNamespaces the namespaces that are gone, sorted
 * @param terminatingNamespaces the namespaces that are being deleted, sorted
 * @param byKind the number of missing objects outside these namespaces, by resource name
 * @param byNamespace the same objects by namespace; cluster-scoped ones have the empty name
 * @param isRecorded whether changes were recorded after the backup
 * @param lastGood for each of those namespaces whose deletion was recorded, the moment before it
 * @param incomplete why some objects were not compared, if any
 * @param earlier what was deleted before that backup, newest first
 */
public record MissingObjects(
        Backup backup,
        Map<String, Backup> newer,
        List<String> deletedNamespaces,
        List<String> terminatingNamespaces,
        Map<String, Long> byKind,
        Map<String, Long> byNamespace,
        boolean isRecorded,
        Map<String, LastGoodMoment> lastGood,
        Optional<Problem> incomplete,
        List<Earlier> earlier) {
    /**
     * The comparison with a backup that is held because of deletions.
     *
     * @param holds one for each compared namespace
     */
    public record Earlier(List<Hold> holds, MissingObjects missing) {
        /** The namespaces that are still gone. */
        public List<String> goneNamespaces() {
            return Stream.concat(missing.deletedNamespaces.stream(), missing.terminatingNamespaces.stream())
                    .sorted()
                    .toList();
        }

        /** The other namespaces, if they still lack objects. */
        public List<String> incompleteNamespaces() {
            return missing.byNamespace.keySet().stream().sorted().toList();
        }
    }

    /** A single missing object of these kinds takes data with it. */
    private static final List<String> KINDS_WITH_DATA =
            List.of("persistentvolumeclaims", "customresourcedefinitions.apiextensions.k8s.io");

    public MissingObjects {
        newer = Map.copyOf(newer);
        deletedNamespaces = List.copyOf(deletedNamespaces);
        terminatingNamespaces = List.copyOf(terminatingNamespaces);
        lastGood = Map.copyOf(lastGood);
        byKind = Map.copyOf(byKind);
        byNamespace = Map.copyOf(byNamespace);
        earlier = List.copyOf(earlier);
    }

    /** The backup that has what is missing of a namespace. */
    public Backup backupOf(String namespace) {
        return newer.getOrDefault(namespace, backup);
    }

    /** The number of missing objects outside the deleted and terminating namespaces. */
    public long objects() {
        return byKind.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Whether those objects are more than everyday work explains. */
    public boolean isSignificant() {
        return objects() >= DeletedObjects.MIN_SIGNIFICANT
                || KINDS_WITH_DATA.stream().anyMatch(byKind::containsKey);
    }
}
