package dev.jangada.server.pages.overview;

import dev.jangada.backup.incident.Incident;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.MissingObjects;
import dev.jangada.operations.repository.contents.OpenIncidents;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.server.data.BackupList;
import dev.jangada.server.html.Html;
import dev.jangada.server.pages.changes.IncidentList;
import java.util.List;
import java.util.Optional;

/**
 * The newest mass deletion whose objects are not back. The status finds the same loss by comparing the cluster with a backup, and the
 * overview shows it only once.
 *
 * @param unhandled newest first; not empty
 */
record MassDeletion(IncidentList list, List<Incident> unhandled) {

    static Optional<MassDeletion> in(IncidentList list, Optional<BackupList> backups, Optional<ClusterStatus> status) {
        return Optional.of(OpenIncidents.of(
                                list.summary(),
                                backups.map(BackupList::restores).orElse(List.of()),
                                status.flatMap(ClusterStatus::missing))
                        .all())
                .filter(found -> !found.isEmpty())
                .map(found -> new MassDeletion(list, found));
    }

    LocalizedMessage title() {
        return unhandled.getFirst().title();
    }

    Html note(boolean isHeadline) {
        return list.note(unhandled, isHeadline);
    }

    /** A status without the findings that say the same as the note. */
    ClusterStatus withoutRepeats(ClusterStatus status) {
        Incident shown = unhandled.getFirst();
        // Without the last good moment, only the finding leads to a restore.
        return status.missing()
                .filter(_ -> list.summary().isRestorable(shown))
                .map(missing -> status.withFindings(status.findings().stream()
                        .filter(finding -> !repeats(finding.type(), missing, shown))
                        .toList()))
                .orElse(status);
    }

    static boolean repeats(FindingType type, MissingObjects missing, Incident shown) {
        if (type == FindingType.NAMESPACES_GONE) {
            return shown.deletedNamespaces().containsAll(missing.deletedNamespaces());
        }
        if (type == FindingType.NAMESPACES_TERMINATING) {
            return shown.deletedNamespaces().containsAll(missing.terminatingNamespaces());
        }
        return type == FindingType.OBJECTS_GONE
                && missing.objects() <= shown.objects()
                && shown.namespaces().containsAll(missing.byNamespace().keySet());
    }
}
