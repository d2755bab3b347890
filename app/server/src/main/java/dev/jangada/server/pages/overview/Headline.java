package dev.jangada.server.pages.overview;

import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.tag;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.status.ApiStatus;
import dev.jangada.backup.status.BackupStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.ListedBackups;
import dev.jangada.backup.status.OverallStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Severity;
import dev.jangada.server.frame.FindingList;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Sentences;
import dev.jangada.server.html.Html;
import java.util.Optional;
import java.util.function.Predicate;

/** The answer in one line: what has happened, or else whether the cluster is up, how good the newest backup is, and what needs attention. */
final class Headline {

    private Headline() {}

    /**
     * @param massDeletion the title of one that the page shows, which also needs attention
     * @param isPartial whether a backup lacks something
     */
    static Html of(
            LocaleFormat format,
            ClusterStatus status,
            Optional<LocalizedMessage> massDeletion,
            Predicate<Backup> isPartial) {
        if (status.verdict() == OverallStatus.DOWN) {
            OverviewMessage down = down(status);
            return Html.all(
                    tag("h1.bad", Mark.BAD.icon(), " ", down),
                    p(
                            down == OverviewMessage.DOWN_NODES
                                    ? OverviewMessage.DOWN_NODES_HINT
                                    : OverviewMessage.DOWN_HINT));
        }
        boolean isKnown = status.api().filter(ApiStatus::isKnown).isPresent();
        OverviewMessage backup = backup(status.backups(), isPartial);
        long unknown =
                status.findings().stream().filter(StatusFinding::isUnknown).count();
        long open = (massDeletion.isPresent() ? 1 : 0)
                + status.findings().stream()
                        .filter(finding ->
                                finding.isIncident() || (finding.severity() != Severity.NOTE && !finding.isUnknown()))
                        .count();
        int off = status.protection().layers(State.OFF).size();
        String rest;
        if (open == 0 && unknown > 0) {
            rest = format.text(OverviewMessage.UNKNOWN_COUNT, unknown);
        } else if (open == 0 && off > 0) {
            rest = format.text(OverviewMessage.OFF_COUNT, off);
        } else {
            rest = format.text(OverviewMessage.ATTENTION_COUNT, open);
        }
        String summary =
                format.text(isKnown ? OverviewMessage.UP : OverviewMessage.NOT_CHECKED, format.text(backup), rest);
        boolean isAllWell = unknown == 0 && off == 0 && backup == OverviewMessage.BACKUP_VERIFIED;
        Mark mark = open > 0 ? Mark.WARN : isAllWell ? Mark.OK : Mark.UNKNOWN;
        return status.incident()
                .map(incident -> Html.all(
                        FindingList.mark(incident).headline(Sentences.first(format.text(incident.sentence()))),
                        p(summary, ".")))
                .or(() -> massDeletion.map(title -> Html.all(Mark.WARN.headline(title), p(summary, "."))))
                .orElseGet(() -> mark.headline(summary));
    }

    private static OverviewMessage down(ClusterStatus status) {
        // etcd comes first: without it, neither the API server nor a node works.
        if (isDown(status, StatusFinding.Area.ETCD)) {
            boolean hasLostMajority =
                    status.findings().stream().anyMatch(finding -> finding.type() == FindingType.ETCD_DOWN);
            return hasLostMajority ? OverviewMessage.DOWN_ETCD : OverviewMessage.DOWN_ETCD_OTHER;
        }
        if (isDown(status, StatusFinding.Area.API)) {
            return OverviewMessage.DOWN_API;
        }
        return isDown(status, StatusFinding.Area.NODES) ? OverviewMessage.DOWN_NODES : OverviewMessage.DOWN;
    }

    /** Whether a part of the cluster is what has brought it down. */
    static boolean isDown(ClusterStatus status, StatusFinding.Area area) {
        return status.findings().stream()
                .anyMatch(finding -> finding.severity() == Severity.ERROR && finding.area() == area);
    }

    private static OverviewMessage backup(Optional<BackupStatus> backups, Predicate<Backup> isPartial) {
        if (backups.isEmpty() || backups.get().unreadable().isPresent()) {
            return OverviewMessage.BACKUP_UNKNOWN;
        }
        BackupStatus known = backups.get();
        if (known.listed().newest().isEmpty()) {
            return OverviewMessage.BACKUP_NONE;
        }
        if (known.listed().clusterChange().isPresent()) {
            return OverviewMessage.BACKUP_OTHER_CLUSTER;
        }
        Backup newest = newest(known).orElseThrow();
        if (!newest.hasAllObjects() || known.listed().complete().isEmpty() || isPartial.test(newest)) {
            return OverviewMessage.BACKUP_PARTIAL;
        }
        return known.verifications()
                .ofComplete()
                .map(EvidenceEntry::good)
                .map(good -> good ? OverviewMessage.BACKUP_VERIFIED : OverviewMessage.BACKUP_DAMAGED)
                .orElse(OverviewMessage.BACKUP_NOT_VERIFIED);
    }

    /** The backup that stands for the cluster. One of some objects does so only if there is no other. */
    static Optional<Backup> newest(BackupStatus backups) {
        ListedBackups listed = backups.listed();
        return listed.newest()
                .filter(backup -> backup.holds() != Backup.Holds.PART)
                .or(listed::complete)
                .or(listed::newest);
    }
}
