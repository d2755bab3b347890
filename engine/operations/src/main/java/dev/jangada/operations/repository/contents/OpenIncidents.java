package dev.jangada.operations.repository.contents;

import dev.jangada.backup.changes.Point;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.incident.Incident;
import dev.jangada.backup.incident.LogSummary;
import dev.jangada.backup.status.MissingObjects;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The mass deletions whose objects are not known to be back.
 *
 * @param all newest first
 */
public record OpenIncidents(LogSummary summary, List<Incident> all) {

    /**
     * The log tells which objects were created again. A restore may have been of anything, so it only counts until the log has caught up
     * with it, and only if the status misses nothing in the namespaces of the incident.
     *
     * @param restores the audit records of the successful restores
     * @param missing what the status misses; empty if it has not compared
     */
    public static OpenIncidents of(LogSummary summary, List<EvidenceEntry> restores, Optional<MissingObjects> missing) {
        Instant recorded = summary.log().storedUpTo().map(Point::time).orElse(Instant.EPOCH);
        boolean hasUnrecordedRestore = restores.stream()
                .anyMatch(restore -> restore.begun().plus(restore.took()).isAfter(recorded));
        return new OpenIncidents(
                summary,
                summary.incidents().stream()
                        .filter(incident -> summary.restored(incident).isEmpty())
                        .filter(incident -> !hasUnrecordedRestore
                                || missing.filter(found -> missesNothingOf(incident, found))
                                        .isEmpty())
                        .toList());
    }

    private static boolean missesNothingOf(Incident incident, MissingObjects missing) {
        return missing.incomplete().isEmpty()
                && (incident.clusterResources().isEmpty()
                        || !missing.byNamespace().containsKey(""))
                && Stream.concat(incident.namespaces().stream(), incident.deletedNamespaces().stream())
                        .noneMatch(name -> lacks(missing, name));
    }

    /** Whether a namespace is gone or lacks objects, compared with the newest backup or a held one. */
    static boolean lacks(MissingObjects missing, String namespace) {
        return missing.deletedNamespaces().contains(namespace)
                || missing.terminatingNamespaces().contains(namespace)
                || missing.byNamespace().containsKey(namespace)
                || missing.earlier().stream().anyMatch(earlier -> lacks(earlier.missing(), namespace));
    }
}
