package dev.jangada.server.pages.backups;

import static dev.jangada.server.frame.Forms.*;
import static dev.jangada.server.frame.Forms.buttonForm;
import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.breadcrumb;
import static dev.jangada.server.frame.PageParts.bullets;
import static dev.jangada.server.frame.PageParts.button;
import static dev.jangada.server.frame.PageParts.code;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.fact;
import static dev.jangada.server.frame.PageParts.facts;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.progressBar;
import static dev.jangada.server.frame.PageParts.section;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.frame.Tables.*;
import static dev.jangada.server.frame.Tables.column;
import static dev.jangada.server.frame.Tables.columns;
import static dev.jangada.server.frame.Tables.rowHead;
import static dev.jangada.server.frame.Tables.table;
import static dev.jangada.server.frame.Tables.td;
import static dev.jangada.server.frame.Tables.tr;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.operations.repository.contents.BackupState;
import dev.jangada.operations.repository.contents.Flaw;
import dev.jangada.operations.repository.contents.KeptBackups;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.Problem;
import dev.jangada.server.data.BackupDetails;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.MissingRight;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageHandler;
import dev.jangada.server.frame.ProtectionTable;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.Sentences;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.jobs.Verifications;
import dev.jangada.server.login.Role;
import dev.jangada.server.pages.volumes.VolumeList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A backup: what is in it, what is not, and what was done with it.
 *
 * @param data the cluster
 * @param verifications the backups that are being verified
 * @param removal removes it
 * @param pins pins and unpins it
 */
record BackupPage(ClusterData data, Verifications verifications, RemovePage removal, PinForm pins)
        implements PageHandler {

    private static final int BACKUP_PATH_LENGTH = 2;

    @Override
    public Optional<Page> page(PageContext context) {
        List<String> path = context.request().path();
        return path.size() == BACKUP_PATH_LENGTH
                ? BackupDetails.find(data, path.getLast()).map(details -> page(context, details))
                : Optional.empty();
    }

    private Page page(PageContext context, BackupDetails details) {
        LocaleFormat format = context.format();
        Backup backup = details.backup();
        Optional<Verifications.Activity> activity = verifications.of(backup);
        boolean isBeingVerified = activity.filter(one -> !one.isOver()).isPresent();
        String when = format.longMoment(backup.time());
        boolean isReadable = details.manifest().isPresent();
        boolean isSuspect = !isReadable && details.state() != BackupState.DAMAGED;
        boolean hasVolumes = details.listing().hasVolumeData(backup);
        BackupsMessage headline = switch (details.state()) {
            case VERIFIED, NOT_VERIFIED -> BackupsMessage.ONE_HEADLINE;
            case PARTIAL -> BackupsMessage.ONE_PARTIAL;
            case DAMAGED -> BackupsMessage.ONE_DAMAGED;
        };
        BackupsMessage lead = switch (details.state()) {
            case VERIFIED -> hasVolumes ? BackupsMessage.LEAD_VERIFIED_WITH_VOLUMES : BackupsMessage.LEAD_VERIFIED;
            case NOT_VERIFIED -> BackupsMessage.LEAD_NOT_VERIFIED;
            case PARTIAL -> BackupsMessage.LEAD_PARTIAL;
            case DAMAGED -> BackupsMessage.LEAD_DAMAGED;
        };
        Optional<EvidenceEntry> failedDrill =
                DrillHistory.of(details.listing().evidence()).failureOf(backup);
        var volumes = new VolumeList(details.listing(), backup);
        Page page = Page.of(
                text(BackupsMessage.ONE_TITLE, format.moment(backup.time())),
                Section.BACKUPS,
                head(
                        breadcrumb(Section.BACKUPS.address(), BackupsMessage.TITLE),
                        (isSuspect || failedDrill.isPresent() ? Mark.BAD : BackupLabels.mark(details.state()))
                                .headline(Html.all(
                                        text(headline, when),
                                        BackupLabels.extent(
                                                        backup,
                                                        details.manifest().map(BackupManifest::selection))
                                                .filter(_ -> backup.holds() == Backup.Holds.PART)
                                                .map(words -> Html.all(" (", words, ")")))),
                        p(
                                when(
                                        !details.condition().flaws().isEmpty(),
                                        tag(
                                                "strong",
                                                text(
                                                        BackupsMessage.LEAD_FLAWS,
                                                        details.condition().flawsIn(format.locale()))),
                                        " "),
                                isSuspect ? BackupsMessage.LEAD_UNREADABLE : lead,
                                details.nearestComplete()
                                        .map(other -> Html.all(
                                                " ",
                                                BackupsMessage.NEAREST_COMPLETE,
                                                " ",
                                                link(Section.backup(other), format.longMoment(other.time())),
                                                "."))),
                        when(isReadable, actions(backup, details.state()))),
                failedDrill.map(drill -> Note.BAD.section(
                        "drill-failed",
                        BackupsMessage.DRILL_FAILED_TITLE,
                        p(
                                BackupsMessage.DRILL_FAILED_HINT,
                                " ",
                                link(Section.drill(drill), BackupsMessage.DRILL_OPEN)))),
                details.unreadable().map(why -> StatePages.notShown(BackupsMessage.CONTENTS_UNREADABLE, why)),
                volumes.problems(context),
                details.manifest()
                        .map(manifest -> Html.all(
                                gaps(manifest),
                                tag("div.row", inIt(format, backup, manifest), notInIt(manifest, hasVolumes)))),
                volumes.html(
                        context,
                        data.commandLine("backup", "verify", backup.id().brief(), "--volumes")),
                doneWithIt(format, details),
                verification(context, backup, details.bytes(), activity),
                details.manifest().map(manifest -> kinds(format, backup, manifest)),
                whyKept(format, details),
                pins.html(context, backup, details.listing().pin(backup)),
                remove(backup),
                command(data.commandLine("backup", "show", backup.id().brief())));
        return isBeingVerified ? page.unfinished() : page;
    }

    private static Html actions(Backup backup, BackupState state) {
        String source = backup.sourceName();
        Address restore = Section.RESTORE.address().with("from", source);
        return tag(
                "p.actions",
                when(
                        state != BackupState.DAMAGED,
                        tag("a.button.main", attr("href", restore), BackupsMessage.RESTORE_FROM_IT)),
                button(Section.OBJECTS.address().with("from", source), BackupsMessage.LOOK_INTO),
                button(Section.compare(source, SourceName.LIVE), BackupsMessage.COMPARE_NOW));
    }

    private Html verification(
            PageContext context, Backup backup, long bytes, Optional<Verifications.Activity> activity) {
        LocaleFormat format = context.format();
        if (activity.filter(one -> !one.isOver()).isPresent()) {
            long read = Math.min(activity.get().read(), bytes);
            return tag(
                    "section#live.note.run",
                    attr("data-live"),
                    attr("aria-labelledby", "verifying"),
                    tag("h2#verifying", text(BackupsMessage.VERIFYING, format.size(read), format.size(bytes))),
                    progressBar("verifying", read, bytes),
                    p(BackupsMessage.VERIFYING_HINT));
        }
        return Html.all(
                activity.flatMap(Verifications.Activity::problem)
                        .map(problem -> Note.BAD.section(
                                "unverified", BackupsMessage.VERIFYING_FAILED, Sentences.paragraph(problem))),
                context.may(Role.RESTORE)
                        ? buttonForm(
                                context,
                                Section.backup(backup, BackupPages.VERIFY),
                                tag(
                                        "button",
                                        bytes == 0
                                                ? BackupsMessage.VERIFY_PLAIN
                                                : text(BackupsMessage.VERIFY_NOW, format.size(bytes))))
                        : MissingRight.note(
                                context,
                                Role.RESTORE,
                                data.commandLine("backup", "verify", backup.id().brief())));
    }

    /** Nothing if the reasons cannot be read; the section about the removal then says why. */
    private Html whyKept(LocaleFormat format, BackupDetails details) {
        return Html.all(data.browse()
                .kept(details.listing(), KeptBackups.Depth.ALL)
                .map(kept -> kept.reasons(details.backup()))
                .map(reasons -> section(
                        "why-kept",
                        BackupsMessage.WHY_KEPT,
                        reasons.isEmpty()
                                ? p(BackupsMessage.NOT_KEPT)
                                : bullets(reasons, reason -> reason.in(format.locale())))));
    }

    private Html remove(Backup backup) {
        Optional<Problem> refusal = removal.refusal(backup);
        return section(
                "remove",
                BackupsMessage.REMOVE_IT,
                refusal.map(Sentences::paragraph)
                        .orElseGet(() -> p(link(RemovePage.address(Optional.of(backup)), BackupsMessage.REMOVE_PLAN))));
    }

    /** What is missing in a backup, and its warnings. */
    static Html gaps(BackupManifest manifest) {
        if (manifest.gaps().isEmpty() && manifest.warnings().isEmpty()) {
            return Html.NONE;
        }
        Html missing = table(
                columns(BackupsMessage.MISSING_WHAT, BackupsMessage.MISSING_WHY),
                each(manifest.gaps(), gap -> tr(rowHead(gap.name()), td(gap.problem()))));
        Html warnings = bullets(manifest.warnings(), warning -> warning);
        return manifest.gaps().isEmpty()
                ? Note.WARN.section("gaps", BackupsMessage.WARNINGS, warnings)
                : Note.WARN.section(
                        "gaps",
                        BackupsMessage.MISSING_TITLE,
                        missing,
                        when(!manifest.warnings().isEmpty(), tag("h2", BackupsMessage.WARNINGS), warnings));
    }

    private Html inIt(LocaleFormat format, Backup backup, BackupManifest manifest) {
        long kinds =
                manifest.kinds().stream().filter(kind -> kind.objects() > 0).count();
        var files = manifest.hostFiles();
        Html facts = facts(
                when(
                        manifest.isSelection(),
                        fact(
                                BackupsMessage.SELECTION,
                                code(data.cluster().hints().options(manifest.selection())))),
                fact(
                        BackupsMessage.OBJECTS,
                        text(BackupsMessage.OBJECTS_FACT, manifest.objects(), kinds, format.size(manifest.bytes()))),
                fact(
                        BackupsMessage.ETCD,
                        manifest.etcd()
                                .map(etcd -> text(
                                        etcd.isSqlite() ? BackupsMessage.SQLITE_FACT : BackupsMessage.ETCD_FACT,
                                        etcd.revision(),
                                        format.size(etcd.size())))
                                .orElse(text(BackupsMessage.ETCD_NONE))),
                files.bestServer()
                        .map(server -> fact(
                                BackupsMessage.TOKEN,
                                text(
                                        switch (server.token()) {
                                            case OPENS -> BackupsMessage.TOKEN_OPENS;
                                            case UNKNOWN -> BackupsMessage.TOKEN_UNKNOWN;
                                            case WRONG, MISSING -> BackupsMessage.TOKEN_USELESS;
                                        },
                                        server.distribution())))
                        .orElse(Html.NONE),
                when(
                        manifest.etcd().isEmpty() || !manifest.oneMoment(),
                        fact(
                                BackupsMessage.REVISION,
                                manifest.revision()
                                        .map(revision -> manifest.oneMoment()
                                                ? text(BackupsMessage.REVISION_OF_ALL, revision)
                                                : text(
                                                        BackupsMessage.REVISION_EXCEPT,
                                                        revision,
                                                        String.join(", ", manifest.kindsAtOtherRevisions())))
                                        .orElse(text(BackupsMessage.REVISION_NONE)))),
                when(
                        backup.withHosts(),
                        fact(
                                BackupsMessage.HOST_FILES,
                                text(
                                        BackupsMessage.HOST_FILES_FACT,
                                        files.hosts().size(),
                                        files.files(),
                                        format.size(files.bytes())))),
                manifest.kubernetesVersion().map(version -> fact(BackupsMessage.KUBERNETES, version)),
                fact(
                        BackupsMessage.TAKEN,
                        format.time(backup.time()),
                        text(BackupsMessage.TAKEN_FACT, format.took(manifest.duration()))),
                fact(BackupsMessage.MADE_BY, manifest.tool()),
                when(!backup.tags().isEmpty(), fact(BackupsMessage.TAGS, String.join(", ", backup.tags()))),
                fact(BackupsMessage.HEAD_ID, code(backup.id().brief())),
                backup.copiedFrom().map(original -> fact(BackupsMessage.ORIGINAL_ID, code(original.brief()))));
        return sheet("in", BackupsMessage.IN_IT, facts);
    }

    private static Html notInIt(BackupManifest manifest, boolean withVolumes) {
        // The manifest is written before the volumes are read, so it always lists them.
        List<String> notCovered = manifest.notCovered().stream()
                .filter(code -> !(withVolumes && code.equals(BackupManifest.VOLUME_CONTENTS)))
                .toList();
        return notCovered.isEmpty()
                ? Html.NONE
                : sheet(
                        "out",
                        BackupsMessage.NOT_IN_IT,
                        bullets(notCovered, code -> switch (code) {
                            case BackupManifest.VOLUME_CONTENTS ->
                                link(Section.VOLUMES.address(), BackupsMessage.NOT_VOLUMES);
                            case BackupManifest.HOST_FILES -> BackupsMessage.NOT_HOST_FILES;
                            case BackupManifest.ETCD_SNAPSHOT -> BackupsMessage.NOT_ETCD;
                            // Of a newer version.
                            default -> code;
                        }),
                        p(link(Section.OVERVIEW.address().at(ProtectionTable.ID), BackupsMessage.NOT_IN_IT_HINT)));
    }

    private static Html doneWithIt(LocaleFormat format, BackupDetails details) {
        List<Html> rows = details.evidence().reversed().stream()
                .map(entry -> row(
                        format.time(entry.begun()),
                        entry.kind() == Evidence.Kind.DRILL
                                ? link(Section.drill(entry), did(entry.kind()))
                                : did(entry.kind()),
                        result(entry),
                        format.took(entry.took()),
                        entry.by().toString()))
                .toList();
        Html made = row(
                format.time(details.manifest()
                        .map(BackupManifest::startedAt)
                        .orElse(details.backup().time())),
                BackupsMessage.DID_MAKE,
                details.condition().flaws().stream().allMatch(Flaw::isLaterDamage)
                        ? Mark.OK.with(BackupsMessage.RESULT_COMPLETE)
                        : Mark.PARTIAL.with(BackupsMessage.PARTIAL),
                details.manifest()
                        .map(manifest -> format.took(manifest.duration()))
                        .orElse("?"),
                details.backup().snapshot().user());
        return sheet(
                "proof",
                BackupsMessage.DONE_WITH_IT,
                table(
                        columns(
                                BackupsMessage.HEAD_WHEN,
                                BackupsMessage.HEAD_DONE,
                                BackupsMessage.HEAD_RESULT,
                                column(".num.wide", BackupsMessage.HEAD_TOOK),
                                column(".wide", BackupsMessage.HEAD_BY)),
                        rows,
                        made),
                when(rows.isEmpty(), p(BackupsMessage.DONE_NOTHING)));
    }

    private static Html row(Html when, Object what, Html result, String took, String by) {
        return tr(td(when), td(what), td(result), tag("td.num.wide", took), tag("td.wide", by));
    }

    private static BackupsMessage did(Evidence.Kind kind) {
        return switch (kind) {
            case VERIFY -> BackupsMessage.DID_VERIFY;
            case RESTORE -> BackupsMessage.DID_RESTORE;
            case REHEARSAL -> BackupsMessage.DID_REHEARSE;
            case CHANGES -> BackupsMessage.DID_CHECK_CHANGES;
            case VOLUMES -> BackupsMessage.DID_CHECK_VOLUMES;
            case COPY -> BackupsMessage.DID_COPY;
            case DAMAGE -> BackupsMessage.DID_CHECK_REPOSITORY;
            case PIN -> BackupsMessage.DID_PIN;
            case UNPIN -> BackupsMessage.DID_UNPIN;
            case USE -> throw new IllegalArgumentException("uses are not listed");
            case DRILL -> BackupsMessage.DID_DRILL;
        };
    }

    private static Html result(EvidenceEntry entry) {
        return switch (entry.verdict()) {
            case OK ->
                Mark.OK.with(entry.kind() == Evidence.Kind.VERIFY ? BackupsMessage.VERIFIED : BackupsMessage.RESULT_OK);
            case INCOMPLETE ->
                entry.kind() == Evidence.Kind.DRILL
                        ? Mark.UNKNOWN.with(BackupsMessage.RESULT_NOT_RUN)
                        : Mark.PARTIAL.with(BackupsMessage.RESULT_INCOMPLETE);
            case FAILED ->
                Mark.BAD.with(
                        entry.kind() == Evidence.Kind.VERIFY ? BackupsMessage.DAMAGED : BackupsMessage.RESULT_FAILED);
        };
    }

    private static Html kinds(LocaleFormat format, Backup backup, BackupManifest manifest) {
        Address objects = Section.OBJECTS.address().with("from", backup.sourceName());
        Html header = columns(
                BackupsMessage.HEAD_KIND,
                column(".num", BackupsMessage.HEAD_OBJECTS),
                column(".num", BackupsMessage.HEAD_SIZE));
        Stream<Html> rows = manifest.kinds().stream()
                .filter(kind -> kind.objects() > 0)
                .map(kind -> {
                    String name = kind.kind().resourceName();
                    return tr(
                            rowHead(link(objects.with("kind", name), name)),
                            tag("td.num", format.number(kind.objects())),
                            tag("td.num", format.size(kind.bytes())));
                });
        return sheet("kinds", BackupsMessage.KINDS, table(header, rows));
    }
}
