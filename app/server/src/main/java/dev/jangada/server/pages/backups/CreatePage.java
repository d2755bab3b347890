package dev.jangada.server.pages.backups;

import static dev.jangada.server.frame.Forms.*;
import static dev.jangada.server.frame.Forms.buttonForm;
import static dev.jangada.server.frame.Forms.form;
import static dev.jangada.server.frame.Forms.hidden;
import static dev.jangada.server.frame.Forms.textField;
import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.breadcrumb;
import static dev.jangada.server.frame.PageParts.bullets;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.h1;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.mainAction;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.section;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.problem.Problem;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.CheckAgain;
import dev.jangada.server.frame.FindingList;
import dev.jangada.server.frame.FormAnswer;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.MissingRight;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.Sentences;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.http.Form;
import dev.jangada.server.jobs.BackupJobs;
import dev.jangada.server.jobs.BackupJobs.Activity;
import dev.jangada.server.login.Role;
import dev.jangada.volumes.backup.VolumeRemarks;
import dev.jangada.volumes.store.VolumeRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts a backup, and shows its progress and result. */
public record CreatePage(ClusterData data, BackupJobs jobs) {

    static final Address ADDRESS = Address.of("backups", BackupPages.CREATE);

    /** The parameter of the page that shows the result instead of the form. */
    private static final String STARTED = "started";

    private static final String TAG = "tag";
    private static final String ACCEPT = "accept";

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(20);

    Page page(PageContext context) {
        data.requireRepository();
        Optional<Activity> job = jobs.newest()
                .filter(one ->
                        one.isRunning() || !context.request().parameter(STARTED).isEmpty());
        if (job.isEmpty()) {
            return formPage(context);
        }
        return job.get().isRunning() ? progress(context.format(), job.get()) : result(context.format(), job.get());
    }

    FormAnswer answer(PageContext context, Form form) {
        List<String> accepted = Stream.of(form.field(ACCEPT))
                .filter(subject -> !subject.isEmpty())
                .toList();
        // Retention may remove a backup that is no longer held.
        Role needed = accepted.isEmpty() ? Role.RESTORE : Role.ADMIN;
        if (!context.may(needed)) {
            return MissingRight.refused(context, Section.BACKUPS, needed);
        }
        jobs.start(
                context.user(),
                Stream.of(form.field(TAG).split(","))
                        .map(String::strip)
                        .filter(tag -> !tag.isEmpty())
                        .toList(),
                accepted);
        return new FormAnswer.GoTo(ADDRESS.with(STARTED, "1"));
    }

    /** A button that ends a hold with a new backup, as {@code backup create --accept} does. */
    public static Html acceptButton(PageContext context, Hold hold, Object label) {
        return when(
                context.may(Role.ADMIN),
                buttonForm(context, ADDRESS, hidden(ACCEPT, hold.subject()), tag("button", label)));
    }

    private Page formPage(PageContext context) {
        Html title = text(BackupsMessage.CREATE_TITLE);
        return Page.of(
                title,
                Section.BACKUPS,
                head(
                        crumb(),
                        h1(title),
                        p(
                                data.cluster().settings().volumes().enabled()
                                        ? BackupsMessage.CREATE_HINT_VOLUMES
                                        : BackupsMessage.CREATE_HINT)),
                losses(context),
                context.may(Role.RESTORE)
                        ? Html.all(
                                form(
                                        context,
                                        ADDRESS,
                                        tag(
                                                "div.search",
                                                textField(
                                                        TAG,
                                                        text(BackupsMessage.CREATE_TAG, Pin.OF_TAGGED.toDays()),
                                                        "",
                                                        "before-upgrade")),
                                        tag(
                                                "div.actions",
                                                tag("button.main", text(BackupsMessage.CREATE_NOW, data.name())))),
                                command(sameCommand()))
                        : MissingRight.note(context, Role.RESTORE, sameCommand()));
    }

    /** Warns that a new backup becomes the default for restores, and hides what is gone from the overview. */
    private Html losses(PageContext context) {
        List<StatusFinding> gone = data.status().since(CheckAgain.earliest(context), STATUS_TIMEOUT).value().stream()
                .flatMap(status -> status.findings().stream())
                .filter(finding -> finding.isIncident() && finding.area() != StatusFinding.Area.BACKUPS)
                .toList();
        LocaleFormat format = context.format();
        return when(
                !gone.isEmpty(),
                section(
                        "first",
                        BackupsMessage.CREATE_FIRST,
                        p(BackupsMessage.CREATE_FIRST_HINT),
                        FindingList.of(format, gone)));
    }

    private Page progress(LocaleFormat format, Activity job) {
        Html title = text(BackupsMessage.CREATING);
        return Page.of(
                        title,
                        Section.BACKUPS,
                        head(crumb(), Mark.RUN.headline(title), p(attr("data-online"), BackupsMessage.CREATING_HINT)),
                        tag(
                                "div#live.sheet",
                                attr("data-live"),
                                p(text(
                                        BackupsMessage.CREATING_FACT,
                                        job.user(),
                                        format.moment(job.begun()),
                                        job.objects())),
                                job.waiting().map(why -> p(Mark.WAIT.with(why))),
                                job.result()
                                        .flatMap(created -> job.volumes()
                                                .map(volumes -> p(text(
                                                        BackupsMessage.CREATING_VOLUMES,
                                                        created.backup().id().brief(),
                                                        volumes.finished(),
                                                        volumes.planned()))))),
                        StatePages.whenOffline(BackupsMessage.CREATING_OFFLINE, sameCommand()))
                .unfinished();
    }

    private Page result(LocaleFormat format, Activity job) {
        if (job.result().isEmpty()) {
            Html title = text(BackupsMessage.NOT_CREATED);
            return Page.of(
                    title,
                    Section.BACKUPS,
                    head(
                            crumb(),
                            Mark.BAD.headline(title),
                            Sentences.paragraph(job.problem().orElseThrow()),
                            mainAction(ADDRESS, BackupsMessage.CREATE_AGAIN)));
        }
        CreatedBackup created = job.result().get();
        String id = created.backup().id().brief();
        boolean isComplete = created.backup().isWhole();
        Optional<VolumeRun> volumes = job.volumes().flatMap(BackupJobs.Volumes::result);
        boolean lacksVolumes = job.volumes().filter(state -> !state.isWhole()).isPresent();
        BackupsMessage stored = lacksVolumes ? BackupsMessage.CREATED_VOLUMES_PARTIAL : BackupsMessage.CREATED;
        Html title = text(isComplete ? stored : BackupsMessage.CREATED_PARTIAL, id);
        return Page.of(
                title,
                Section.BACKUPS,
                head(
                        crumb(),
                        (isComplete && !lacksVolumes && !created.isOfUnconfirmedCluster() ? Mark.OK : Mark.PARTIAL)
                                .headline(title),
                        p(text(BackupsMessage.CREATED_FACT, created.manifest().objects(), format.took(created.took()))),
                        volumes.map(run -> p(text(BackupsMessage.CREATED_VOLUMES, run.pvcs(), run.dumps()))),
                        Pin.initial(created.backup())
                                .flatMap(Pin::until)
                                .map(end -> p(text(BackupsMessage.PIN_ENDS, format.moment(end)))),
                        mainAction(Address.of("backups", id), BackupsMessage.CREATED_OPEN)),
                BackupPage.gaps(created.manifest()),
                job.volumes().map(state -> volumeProblems(state, job.problem())),
                created.lockLeftBehind().map(Note.WARN::paragraph));
    }

    private static Html volumeProblems(BackupJobs.Volumes volumes, Optional<Problem> failure) {
        var problems = new ArrayList<>(volumes.warnings());
        failure.ifPresent(problem -> problems.add(problem.localized()));
        volumes.result().ifPresent(run -> problems.addAll(VolumeRemarks.of(run)));
        return when(
                !problems.isEmpty(),
                Note.WARN.section("volumes", BackupsMessage.WARNINGS, bullets(problems, problem -> problem)));
    }

    private static Html crumb() {
        return breadcrumb(Section.BACKUPS.address(), BackupsMessage.TITLE);
    }

    private String sameCommand() {
        return data.commandLine("backup", "create");
    }
}
