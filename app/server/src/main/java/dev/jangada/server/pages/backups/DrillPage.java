package dev.jangada.server.pages.backups;

import static dev.jangada.server.frame.PageParts.breadcrumb;
import static dev.jangada.server.frame.PageParts.bullets;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.fact;
import static dev.jangada.server.frame.PageParts.facts;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.frame.Tables.column;
import static dev.jangada.server.frame.Tables.columns;
import static dev.jangada.server.frame.Tables.rowHead;
import static dev.jangada.server.frame.Tables.table;
import static dev.jangada.server.frame.Tables.tr;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.DrillRecord.State;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.operations.repository.contents.BrowseRepository;
import dev.jangada.problem.Remark;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.Sentences;
import dev.jangada.server.html.Html;
import java.util.List;
import java.util.Optional;

/** The report of a drill. */
record DrillPage(ClusterData data) {

    /** The page of the drill with an ID; empty if the cluster has none. */
    Optional<Page> page(PageContext context, String id) {
        BrowseRepository stored = data.browse();
        return stored.findDrill(data.name(), id).map(entry -> page(context.format(), entry, stored.report(entry)));
    }

    private Page page(LocaleFormat format, EvidenceEntry entry, DrillRecord drill) {
        String asOf = format.longMoment(drill.asOf());
        Html headline = switch (drill.verdict()) {
            case PASSED ->
                Html.all(
                        Mark.OK.headline(text(BackupsMessage.DRILL_PASSED, asOf)),
                        p(
                                drill.isOfObjects()
                                        ? BackupsMessage.DRILLS_OF_OBJECTS_LEAD
                                        : BackupsMessage.DRILL_PASSED_LEAD));
            case FAILED ->
                Html.all(
                        Mark.BAD.headline(text(BackupsMessage.DRILL_FAILED, asOf)),
                        p(BackupsMessage.DRILL_FAILED_LEAD));
            case NOT_RUN ->
                Html.all(
                        Mark.UNKNOWN.headline(BackupsMessage.DRILL_NOT_RUN),
                        p(text(BackupsMessage.DRILL_NOT_RUN_LEAD, asOf)));
        };
        List<Remark> findings = drill.texts(State.FAILED);
        return Page.of(
                text(BackupsMessage.DRILL_TITLE, format.moment(entry.begun())),
                Section.DRILLS,
                head(breadcrumb(Section.DRILLS.address(), BackupsMessage.DRILLS), headline),
                when(
                        !findings.isEmpty(),
                        Note.BAD.section(
                                "findings",
                                BackupsMessage.DRILL_FINDINGS,
                                each(findings, finding -> Sentences.paragraph(format.text(finding))))),
                drill.notRun()
                        .map(why -> Note.WARN.section(
                                "stopped", BackupsMessage.DRILL_STOPPED, Sentences.paragraph(format.text(why)))),
                tag(
                        "div.row",
                        list("checked", BackupsMessage.DRILL_CHECKED, drill.texts(State.PASSED)),
                        list("not-checked", BackupsMessage.DRILL_NOT_CHECKED, drill.texts(State.NOT_CHECKED))),
                tag("div.row", details(format, entry, drill), steps(format, drill)),
                command(data.commandLine(
                        "backup", "evidence", "--drill", entry.id().brief())));
    }

    private static Html list(String id, BackupsMessage heading, List<Remark> texts) {
        return when(!texts.isEmpty(), sheet(id, heading, bullets(texts, text -> text)));
    }

    private Html details(LocaleFormat format, EvidenceEntry entry, DrillRecord drill) {
        Html source = data.listing().backups().stream()
                .filter(entry.about()::isSameBackup)
                .findFirst()
                .map(backup -> link(Section.backup(backup), drill.source()))
                .orElseGet(() -> Html.all(drill.source()));
        return sheet(
                "details",
                BackupsMessage.DRILL_DETAILS,
                facts(
                        fact(BackupsMessage.DRILL_SOURCE, source),
                        fact(BackupsMessage.HEAD_WHEN, format.time(entry.begun())),
                        fact(BackupsMessage.HEAD_TOOK, format.took(entry.took())),
                        fact(BackupsMessage.HEAD_BY, entry.by().toString()),
                        drill.servers()
                                .map(servers -> Html.all(
                                        fact(BackupsMessage.DRILL_HOST, servers.host()),
                                        when(
                                                !drill.isOfObjects(),
                                                fact(BackupsMessage.DRILL_FLAGS_FROM, servers.flagsFrom())),
                                        fact("etcd", servers.etcdVersion()),
                                        fact("kube-apiserver", servers.kubernetesVersion())))));
    }

    private static Html steps(LocaleFormat format, DrillRecord drill) {
        return when(
                !drill.steps().isEmpty(),
                sheet(
                        "steps",
                        BackupsMessage.DRILL_STEPS,
                        table(
                                columns(BackupsMessage.DRILL_STEP, column(".num", BackupsMessage.HEAD_TOOK)),
                                each(
                                        drill.steps(),
                                        step -> tr(rowHead(step.name()), tag("td.num", format.took(step.took())))))));
    }
}
