package dev.jangada.server.pages.overview;

import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.fact;
import static dev.jangada.server.frame.PageParts.facts;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.status.ApiStatus;
import dev.jangada.backup.status.BackupStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.EtcdStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.HostStatus;
import dev.jangada.backup.status.HostsStatus;
import dev.jangada.backup.status.OverallStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.backup.status.StatusFinding.Area;
import dev.jangada.backup.status.VerificationStatus;
import dev.jangada.etcd.client.MemberStatus;
import dev.jangada.problem.Severity;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Html;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The three questions that matter, with their answers: is the cluster healthy, is there a good backup, does restoring work? What is not
 * known is never shown as good.
 *
 * @param format the reader's language
 * @param status what is known
 * @param isWhole whether everything was asked; else the missing parts come soon
 * @param isPartial whether a backup lacks something
 * @param hasMassDeletion whether the page shows one
 */
record Answers(
        LocaleFormat format,
        ClusterStatus status,
        boolean isWhole,
        Predicate<Backup> isPartial,
        boolean hasMassDeletion) {

    private static final Set<Area> OF_THE_CLUSTER = Set.of(
            Area.API, Area.NODES, Area.ETCD, Area.HOSTS, Area.CERTIFICATES, Area.OBJECTS, Area.RESTORES, Area.RECOVERY);

    Html all() {
        return tag("div.row", cluster(), backup(), restore());
    }

    private Html unknown() {
        return isWhole ? Mark.UNKNOWN.with(OverviewMessage.NOT_KNOWN) : Mark.RUN.with(OverviewMessage.ASKED);
    }

    private Html cluster() {
        var facts = new ArrayList<Html>();
        status.api().ifPresent(api -> api(facts, api));
        status.etcd()
                .map(this::etcd)
                .or(() -> Optional.of(format.text(OverviewMessage.NOT_CHECKED_FACT))
                        .filter(_ -> isWhole))
                .ifPresent(text -> facts.add(fact(OverviewMessage.ETCD, text)));
        status.eventsEtcd().ifPresent(etcd -> facts.add(fact(OverviewMessage.EVENTS_ETCD, etcd(etcd))));
        List<HostStatus> hosts = status.hosts().map(HostsStatus::hosts).orElse(List.of());
        if (!hosts.isEmpty() && hosts.stream().noneMatch(HostStatus::isAwaited)) {
            long answering =
                    hosts.stream().filter(host -> host.facts().isPresent()).count();
            facts.add(fact(OverviewMessage.HOSTS, text(OverviewMessage.HOSTS_FACT, answering, hosts.size())));
        }
        return sheet("cluster", OverviewMessage.IS_CLUSTER_HEALTHY, p(health()), facts(facts));
    }

    private Html health() {
        boolean isKnown = status.api().filter(ApiStatus::isKnown).isPresent() || status.verdict() == OverallStatus.DOWN;
        if (!isKnown || !isWhole) {
            return unknown();
        }
        List<StatusFinding> findings = status.findings().stream()
                .filter(finding -> OF_THE_CLUSTER.contains(finding.area()))
                .toList();
        if (status.verdict() == OverallStatus.DOWN) {
            return Mark.BAD.with(OverviewMessage.IS_DOWN);
        }
        if (hasMassDeletion
                || findings.stream()
                        .anyMatch(one -> one.isIncident() || (one.severity() != Severity.NOTE && !one.isUnknown()))) {
            return Mark.WARN.with(OverviewMessage.NEEDS_ATTENTION);
        }
        return findings.stream().anyMatch(StatusFinding::isUnknown)
                ? Mark.UNKNOWN.with(OverviewMessage.PARTLY_CHECKED)
                : Mark.OK.with(OverviewMessage.YES);
    }

    private void api(ArrayList<Html> facts, ApiStatus api) {
        facts.add(fact(
                OverviewMessage.API,
                api.down().isPresent()
                        ? api.isKnown() ? OverviewMessage.API_SILENT : OverviewMessage.NOT_KNOWN
                        : text(OverviewMessage.API_FACT, api.version().orElse("?"))));
        if (api.down().isEmpty() && api.nodesUnknown().isEmpty()) {
            facts.add(fact(
                    OverviewMessage.NODES,
                    text(
                            OverviewMessage.NODES_FACT,
                            api.nodes() - api.notReady().size(),
                            api.nodes())));
        }
    }

    private String etcd(EtcdStatus etcd) {
        if (etcd.isUnknown()) {
            return format.text(OverviewMessage.NOT_KNOWN);
        }
        if (etcd.members().stream().noneMatch(member -> member.status().isPresent())) {
            return format.text(OverviewMessage.ETCD_SILENT);
        }
        String members = format.text(OverviewMessage.ETCD_FACT, etcd.running(), etcd.size());
        return etcd.members().stream()
                .flatMap(member -> member.status().stream())
                .max(Comparator.comparingLong(MemberStatus::dbSize))
                .map(largest -> members + ", " + format.size(largest.dbSize())
                        + (largest.quota().isPresent()
                                ? " "
                                        + format.text(
                                                OverviewMessage.ETCD_QUOTA,
                                                format.size(largest.quota().getAsLong()))
                                : ""))
                .orElse(members);
    }

    private Html backup() {
        OverviewMessage question = OverviewMessage.IS_THERE_A_BACKUP;
        Optional<BackupStatus> known = status.backups();
        if (known.isEmpty()) {
            return sheet("backup", question, p(isWhole ? Mark.NONE.with(OverviewMessage.NO_REPOSITORY) : unknown()));
        }
        BackupStatus backups = known.get();
        if (backups.unreadable().isPresent()) {
            return sheet(
                    "backup",
                    question,
                    p(backups.isLate() ? unknown() : Mark.BAD.with(OverviewMessage.REPOSITORY_SILENT)));
        }
        return sheet(
                "backup",
                question,
                p(goodBackup(backups)),
                facts(
                        Headline.newest(backups)
                                .map(newest -> fact(
                                        OverviewMessage.NEWEST,
                                        toBackup(newest),
                                        ", ",
                                        backups.verifications().failed().contains(newest)
                                                ? OverviewMessage.NEWEST_DAMAGED
                                                : newest.hasAllObjects() && !isPartial.test(newest)
                                                        ? OverviewMessage.NEWEST_COMPLETE
                                                        : OverviewMessage.NEWEST_PARTIAL)),
                        backups.listed()
                                .newest()
                                .filter(part -> !Headline.newest(backups).equals(Optional.of(part)))
                                .map(part -> fact(OverviewMessage.NEWEST_PART, toBackup(part))),
                        fact(
                                OverviewMessage.VERIFIED,
                                backups.verifications()
                                        .verified()
                                        .map(this::toBackup)
                                        .orElseGet(() -> Html.all(OverviewMessage.NEVER))),
                        backups.verifications().failed().isEmpty()
                                ? Html.NONE
                                : fact(
                                        OverviewMessage.DAMAGED,
                                        toBackup(
                                                backups.verifications().failed().getLast()),
                                        text(
                                                OverviewMessage.AND_MORE,
                                                backups.verifications().failed().size() - 1))));
    }

    private Html goodBackup(BackupStatus backups) {
        VerificationStatus verifications = backups.verifications();
        boolean isOld = status.findings().stream()
                .anyMatch(finding -> finding.area() == Area.BACKUPS && finding.severity() != Severity.NOTE);
        if (!verifications.failed().isEmpty() && !verifications.isUsableVerified()) {
            return Mark.BAD.with(
                    verifications.usable().isPresent() ? OverviewMessage.DAMAGE_FOUND : OverviewMessage.ALL_DAMAGED);
        }
        if (backups.drills().failed().isPresent()) {
            return Mark.BAD.with(OverviewMessage.BACKUP_FAILED_DRILL);
        }
        if (verifications.verified().filter(isPartial).isPresent()) {
            return Mark.PARTIAL.with(text(
                    OverviewMessage.YES_PARTIAL,
                    format.age(verifications.verified().get().time())));
        }
        if (verifications.verified().isPresent()) {
            return (isOld ? Mark.WARN : Mark.OK)
                    .with(text(
                            OverviewMessage.YES_OLD,
                            format.age(verifications.verified().get().time())));
        }
        return backups.listed().complete().isPresent()
                ? Mark.UNKNOWN.with(OverviewMessage.ONLY_UNVERIFIED)
                : Mark.NONE.with(OverviewMessage.NO_BACKUP);
    }

    private Html toBackup(Backup backup) {
        return link(Section.backup(backup), format.time(backup.time()));
    }

    private Html restore() {
        OverviewMessage question = OverviewMessage.DOES_RESTORING_WORK;
        Optional<BackupStatus> known =
                status.backups().filter(backups -> backups.unreadable().isEmpty());
        if (known.isEmpty()) {
            return sheet("restore", question, p(unknown()));
        }
        BackupStatus backups = known.get();
        Optional<EvidenceEntry> tested = backups.restores().rehearsed();
        Optional<EvidenceEntry> drill = backups.drills().last();
        return sheet(
                "restore",
                question,
                p(restoreWorks(backups)),
                facts(
                        drill.map(entry -> fact(OverviewMessage.LAST_DRILL, drill(entry))),
                        tested.filter(entry -> entry.kind() != Evidence.Kind.DRILL)
                                .map(entry -> fact(OverviewMessage.REHEARSED, done(entry))),
                        backups.restores().restored().map(entry -> fact(OverviewMessage.LAST_RESTORE, done(entry)))));
    }

    private Html restoreWorks(BackupStatus backups) {
        if (backups.drills().failed().isPresent()) {
            return Mark.BAD.with(OverviewMessage.DRILL_FAILED);
        }
        if (backups.restores().failedRehearsal().isPresent()) {
            return Mark.WARN.with(OverviewMessage.REHEARSAL_FAILED);
        }
        boolean isOverdue = status.findings().stream().anyMatch(finding -> finding.type() == FindingType.DRILL_TOO_OLD);
        return backups.restores()
                .rehearsed()
                .map(entry -> (isOverdue ? Mark.WARN : Mark.OK)
                        .with(text(OverviewMessage.REHEARSED_AGO, format.age(entry.begun()))))
                .orElseGet(() -> Mark.UNKNOWN.with(OverviewMessage.NEVER_REHEARSED));
    }

    private Html drill(EvidenceEntry drill) {
        OverviewMessage verdict = switch (DrillRecord.Verdict.of(drill)) {
            case PASSED -> OverviewMessage.DRILL_RESULT_PASSED;
            case FAILED -> OverviewMessage.DRILL_RESULT_FAILED;
            case NOT_RUN -> OverviewMessage.DRILL_RESULT_NOT_RUN;
        };
        return Html.all(link(Section.drill(drill), format.time(drill.begun())), ", ", verdict);
    }

    private Html done(EvidenceEntry entry) {
        return Html.all(
                format.time(entry.begun()),
                ", ",
                entry.good() ? text(OverviewMessage.TOOK, format.took(entry.took())) : OverviewMessage.NOT_COMPLETED);
    }
}
