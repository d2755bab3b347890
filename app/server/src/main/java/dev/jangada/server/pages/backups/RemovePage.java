package dev.jangada.server.pages.backups;

import static dev.jangada.server.frame.Forms.*;
import static dev.jangada.server.frame.Forms.buttonForm;
import static dev.jangada.server.frame.Forms.hidden;
import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.breadcrumb;
import static dev.jangada.server.frame.PageParts.bullets;
import static dev.jangada.server.frame.PageParts.code;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.commandBox;
import static dev.jangada.server.frame.PageParts.h1;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.mainAction;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.frame.Tables.*;
import static dev.jangada.server.frame.Tables.columns;
import static dev.jangada.server.frame.Tables.rowHead;
import static dev.jangada.server.frame.Tables.table;
import static dev.jangada.server.frame.Tables.td;
import static dev.jangada.server.frame.Tables.tr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.backup.retention.RetentionCandidate;
import dev.jangada.backup.retention.RetentionPlan;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.operations.access.ConfiguredRetention;
import dev.jangada.operations.repository.contents.BackupListing;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.server.data.BackupDetails;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.FormAnswer;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.MissingRight;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.http.Form;
import dev.jangada.server.login.AuditLog;
import dev.jangada.server.login.Role;
import dev.jangada.volumes.maintenance.VolumeRemoval;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes backups as {@code jangada backup forget} does: one that a person names, or those that the rules of retention do not keep. Shows the plan
 * first, and executes it only if it is still the same.
 *
 * @param data the cluster
 * @param log records who has removed what
 */
record RemovePage(ClusterData data, AuditLog log) {

    private static final String PLAN = "plan";
    private static final int CONFLICT = 409;
    private static final int SHORT_ID_LENGTH = 8;

    /** Why a backup must stay; empty if it may be removed. */
    Optional<Problem> refusal(Backup backup) {
        try {
            var _ = plan(Optional.of(backup));
            return Optional.empty();
        } catch (Problem problem) {
            return Optional.of(problem);
        }
    }

    private ForgetBackups plan(Optional<Backup> one) {
        return ForgetBackups.plan(
                data.cluster().withName(Optional.of(data.name())),
                data.repository().get(),
                one.map(backup ->
                                ForgetBackups.Request.byIds(List.of(backup.id().toString())))
                        .orElseGet(() -> ForgetBackups.Request.byPolicy(policy())));
    }

    private RetentionPolicy policy() {
        RetentionPolicy policy = ConfiguredRetention.of(data.cluster().retention());
        if (policy.isEmpty()) {
            throw new Problem(ExitCode.USAGE, BackupsMessage.NO_RULES);
        }
        return policy;
    }

    /**
     * The page with the plan.
     *
     * @param one the backup that is named; empty for the rules of retention
     */
    Page page(PageContext context, Optional<Backup> one) {
        return page(context, one, plan(one), false);
    }

    private Page page(PageContext context, Optional<Backup> one, ForgetBackups forget, boolean hasChanged) {
        RetentionPlan plan = forget.backups();
        LocaleFormat format = context.format();
        int number = plan.removed().size();
        BackupListing listing = data.listing();
        VolumeRemoval volumes = forget.volumes();
        Html title = text(BackupsMessage.REMOVE_TITLE, number);
        String same = one.map(backup ->
                        data.commandLine("backup", "forget", backup.id().brief()))
                .orElseGet(() -> data.commandLine("backup", "forget"));
        Page page = Page.of(
                title,
                Section.BACKUPS,
                head(
                        breadcrumb(Section.BACKUPS.address(), BackupsMessage.TITLE),
                        h1(title),
                        p(one.isPresent() ? BackupsMessage.REMOVE_ONE_HINT : BackupsMessage.REMOVE_RULES_HINT)),
                hasChanged ? Note.BAD.alert(BackupsMessage.PLAN_CHANGED) : Html.NONE,
                number == 0
                        ? Html.NONE
                        : sheet(
                                "removed",
                                text(BackupsMessage.ARE_REMOVED, number),
                                bullets(
                                        plan.removed(),
                                        backup -> Html.all(backup(format, backup), labels(format, listing, backup)))),
                each(plan.changes(), log -> each(log.describe(), line -> p(line))),
                Html.when(
                        number > 0 && !volumes.removed().isEmpty(),
                        p(text(BackupsMessage.VOLUMES_REMOVED, volumes.removed().size()))),
                number == 0 ? Html.NONE : confirm(context, one, plan, digest(plan, volumes), same),
                kept(format, plan),
                keptVolumes(format, forget),
                context.may(Role.ADMIN) ? command(same) : Html.NONE);
        return hasChanged ? page.withStatus(CONFLICT) : page;
    }

    private Html confirm(PageContext context, Optional<Backup> one, RetentionPlan plan, String digest, String same) {
        return context.may(Role.ADMIN)
                ? buttonForm(
                        context,
                        address(one),
                        hidden(PLAN, digest),
                        tag(
                                "button.danger",
                                text(BackupsMessage.REMOVE_NOW, plan.removed().size(), data.name())),
                        " ",
                        link(Section.BACKUPS.address(), BackupsMessage.REMOVE_NOT))
                : MissingRight.note(context, Role.ADMIN, same);
    }

    /** Where the page of a removal is, and where its form goes. */
    static Address address(Optional<Backup> one) {
        return one.map(backup -> Section.backup(backup, BackupPages.REMOVE))
                .orElseGet(() -> Address.of("backups", BackupPages.REMOVE));
    }

    private static Html backup(LocaleFormat format, RetentionCandidate backup) {
        return Html.all(
                format.time(backup.time().toInstant()), ", ", code(backup.id().substring(0, SHORT_ID_LENGTH)));
    }

    /** The tags and the pin, which say that somebody wanted to keep a backup. */
    private static Optional<Html> labels(LocaleFormat format, BackupListing listing, RetentionCandidate removed) {
        return BackupDetails.backup(listing, removed.id())
                .map(backup -> Html.all(
                        each(backup.tags(), name -> Html.all(", ", tag("b.tags", name))),
                        listing.pin(backup).map(pin -> Html.all(", ", BackupLabels.pin(format, pin)))));
    }

    private static Html kept(LocaleFormat format, RetentionPlan plan) {
        List<RetentionPlan.Kept> kept = plan.kept().stream()
                .filter(one -> !one.reasons().equals(List.of(KeepReason.Safety.NOT_NAMED)))
                .toList();
        return kept.isEmpty()
                ? Html.NONE
                : sheet(
                        "kept",
                        text(BackupsMessage.ARE_KEPT, kept.size()),
                        table(
                                columns(BackupsMessage.HEAD_WHEN, BackupsMessage.HEAD_WHY),
                                each(
                                        kept,
                                        one -> tr(
                                                rowHead(backup(format, one.backup())),
                                                td(KeepReason.join(one.reasons(), format.locale()))))));
    }

    /** The volume data that stays although its backup is named; for the rules, all that stays. */
    private static Html keptVolumes(LocaleFormat format, ForgetBackups forget) {
        VolumeRemoval plan = forget.volumes();
        var rows = new ArrayList<Html>();
        if (forget.isByIds()) {
            forget.sparedVolumes()
                    .forEach(volume -> rows.add(tr(
                            rowHead(volume.name().toString()),
                            td(KeepReason.join(plan.reasons(volume), format.locale())))));
        } else {
            plan.keptByVolume()
                    .forEach((name, kept) -> rows.add(tr(
                            rowHead(text(BackupsMessage.BACKUPS_OF_VOLUME, name.toString(), kept.backups())),
                            td(kept.reasonsIn(format.locale())))));
        }
        return rows.isEmpty()
                ? Html.NONE
                : sheet(
                        "kept-volumes",
                        BackupsMessage.VOLUMES_KEPT,
                        table(columns(BackupsMessage.HEAD_VOLUME, BackupsMessage.HEAD_WHY), rows));
    }

    /** A hash of the plan, to detect that it changed after the user saw it. */
    private static String digest(RetentionPlan plan, VolumeRemoval volumes) {
        return Id.of(snapshots(plan, volumes).getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static String snapshots(RetentionPlan plan, VolumeRemoval volumes) {
        return Stream.concat(
                        plan.snapshotsToRemove().stream(),
                        volumes.removed().stream().map(volume -> volume.id().toString()))
                .collect(Collectors.joining(" "));
    }

    /** Removes the backups only if the plan is still the one that the user saw. */
    FormAnswer answer(PageContext context, Optional<Backup> one, Form form) {
        if (!context.may(Role.ADMIN)) {
            return MissingRight.refused(context, Section.BACKUPS, Role.ADMIN);
        }
        ForgetBackups forget = plan(one);
        RetentionPlan plan = forget.backups();
        VolumeRemoval volumes = forget.volumes();
        if (!digest(plan, volumes).equals(form.field(PLAN))) {
            return new FormAnswer.Show(page(context, one, forget, true));
        }
        log.add(context.user(), "backups-removed", Map.of("backups", snapshots(plan, volumes)));
        List<Problem> warnings = forget.run().warnings();
        data.changed();
        Html title = text(BackupsMessage.REMOVED_TITLE, plan.removed().size());
        return new FormAnswer.Show(Page.of(
                title,
                Section.BACKUPS,
                head(
                        h1(title),
                        p(BackupsMessage.REMOVED_HINT),
                        warnings.stream().findFirst().map(Note.WARN::paragraph),
                        mainAction(Section.BACKUPS.address(), BackupsMessage.ALL_NIGHTS)),
                commandBox(data.commandLine("backup", "prune"))));
    }
}
