package dev.jangada.server.pages.overview;

import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.checklistItem;
import static dev.jangada.server.frame.PageParts.code;
import static dev.jangada.server.frame.PageParts.h1;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.section;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.status.ApiStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.backup.status.StatusFinding.Area;
import dev.jangada.server.data.BackupList;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.FindingList;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import java.util.List;
import java.util.Optional;

/** The overview of a cluster without backups: what is there already, and what is left until there is one each night. */
final class FirstSteps {

    private FirstSteps() {}

    /** Whether this is a first start: the repository answers and has no backup, and nothing suggests that backups or etcd were lost. */
    static boolean apply(ClusterStatus status) {
        return status.backups()
                        .filter(backups -> backups.unreadable().isEmpty()
                                && backups.listed().count() == 0)
                        .isPresent()
                && status.incident().isEmpty()
                && !Headline.isDown(status, Area.ETCD);
    }

    static Html of(LocaleFormat format, ClusterData data, ClusterStatus status, BackupList empty) {
        Optional<ApiStatus> api = status.api();
        List<StatusFinding> others = status.findings().stream()
                .filter(finding -> finding.area() != Area.API && finding.area() != Area.BACKUPS)
                .toList();
        Optional<ApiStatus> up = api.filter(known -> known.down().isEmpty());
        boolean hasSecondKey = data.repository().get().keys().list().size() > 1;
        return Html.all(
                head(h1(OverviewMessage.FIRST_TITLE), p(OverviewMessage.FIRST_HINT)),
                tag(
                        "ol.todo",
                        step(
                                up.isPresent(),
                                up.isPresent() ? OverviewMessage.FIRST_CLUSTER : OverviewMessage.FIRST_CLUSTER_NOT,
                                up.map(known -> format.text(
                                                OverviewMessage.API_FACT,
                                                known.version().orElse("?")))
                                        .orElseGet(() -> api.flatMap(ApiStatus::down)
                                                .map(format::text)
                                                .orElse("")),
                                Html.NONE),
                        step(
                                true,
                                OverviewMessage.FIRST_REPOSITORY,
                                OverviewMessage.FIRST_REPOSITORY_FACT,
                                code(empty.location())),
                        step(
                                hasSecondKey,
                                OverviewMessage.FIRST_KEY,
                                OverviewMessage.FIRST_KEY_HINT,
                                code(data.commandLine("repository", "key", "add", "--generate"))),
                        step(
                                false,
                                OverviewMessage.FIRST_BACKUP,
                                OverviewMessage.FIRST_BACKUP_HINT,
                                Html.all(
                                        code(data.commandLine("backup", "create")),
                                        tag("br"),
                                        link(Address.of("backups", "create"), OverviewMessage.FIRST_BACKUP_HERE))),
                        step(
                                false,
                                OverviewMessage.FIRST_SCHEDULE,
                                OverviewMessage.FIRST_SCHEDULE_HINT,
                                code(data.commandLine("schedule", "install")))),
                when(
                        !others.isEmpty(),
                        section("next", OverviewMessage.FIRST_FINDINGS, FindingList.of(format, others))));
    }

    private static Html step(boolean isDone, OverviewMessage what, Object how, Html command) {
        return checklistItem(isDone, tag("h2", what), p(how, " ", command));
    }
}
