package dev.jangada.server.pages.volumes;

import static dev.jangada.server.frame.PageParts.bullets;
import static dev.jangada.server.frame.PageParts.details;
import static dev.jangada.server.frame.PageParts.fact;
import static dev.jangada.server.frame.PageParts.facts;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.frame.Tables.column;
import static dev.jangada.server.frame.Tables.columns;
import static dev.jangada.server.frame.Tables.rowHead;
import static dev.jangada.server.frame.Tables.table;
import static dev.jangada.server.frame.Tables.td;
import static dev.jangada.server.frame.Tables.tr;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.format.Backup;
import dev.jangada.operations.repository.contents.BackupListing;
import dev.jangada.problem.Remark;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.MissingRight;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageParts;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Html;
import dev.jangada.server.login.Role;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeRun;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The part of a backup's page that lists the volume data that a restore from it would use. */
public final class VolumeList {

    private final Backup backup;
    private final BackupListing listing;

    /** The volume repository is not contacted unless the cluster has volume runs. */
    public VolumeList(BackupListing listing, Backup backup) {
        this.backup = backup;
        this.listing = listing;
    }

    /** The volumes that failed, and the warnings about others. */
    public Html problems(PageContext context) {
        return StatePages.part(
                VolumesPageMessage.VOLUMES_UNREADABLE,
                () -> Html.all(listing.volumeRun(backup).map(run -> problems(run, showsReasons(context)))));
    }

    /** Reasons quote annotations, and the commands and output of hooks. */
    private static boolean showsReasons(PageContext context) {
        return context.may(Role.VIEW);
    }

    /** The volumes; nothing for a cluster without volume backups. */
    public Html html(PageContext context, String verifyCommand) {
        LocaleFormat format = context.format();
        boolean showsReasons = showsReasons(context);
        return !listing.hasVolumeRuns()
                ? Html.NONE
                : StatePages.part(VolumesPageMessage.VOLUMES_UNREADABLE, () -> {
                    Optional<VolumeRun> run = listing.volumeRun(backup);
                    Collection<VolumeBackup> volumes = listing.volumes(backup).values();
                    List<VolumeRun.Missing> skipped =
                            run.map(VolumeRun::notCovered).orElse(List.of());
                    return Html.all(when(
                            !volumes.isEmpty() || !skipped.isEmpty(),
                            sheet(
                                    "volumes",
                                    VolumesPageMessage.VOLUMES,
                                    when(
                                            !volumes.isEmpty(),
                                            volumes(format, volumes),
                                            tag(
                                                    "p.small.quiet",
                                                    VolumesPageMessage.VERIFY_SEPARATELY,
                                                    " ",
                                                    PageParts.code(verifyCommand))),
                                    when(
                                            !skipped.isEmpty(),
                                            details(
                                                    false,
                                                    text(VolumesPageMessage.SKIPPED, skipped.size()),
                                                    reasons(skipped, showsReasons))))));
                });
    }

    private Html volumes(LocaleFormat format, Collection<VolumeBackup> volumes) {
        List<Consistency> used = volumes.stream()
                .map(volume -> volume.summary().consistency())
                .distinct()
                .sorted()
                .toList();
        return Html.all(
                table(
                        columns(
                                VolumesPageMessage.HEAD_VOLUME,
                                VolumesPageMessage.HEAD_READ,
                                VolumesPageMessage.HEAD_CONSISTENCY,
                                column(".num.wide", VolumesPageMessage.HEAD_FILES),
                                column(".num.wide", VolumesPageMessage.HEAD_SIZE)),
                        each(
                                volumes,
                                volume -> tr(
                                        rowHead(link(
                                                FilesPage.address(backup, volume.name()),
                                                volume.name().toString())),
                                        td(
                                                format.time(volume.time()),
                                                when(
                                                        !volume.origin().belongsTo(backup),
                                                        tag("p.small.quiet", VolumesPageMessage.EARLIER_BACKUP))),
                                        td(volume.summary().consistencyLabel()),
                                        tag(
                                                "td.num.wide",
                                                format.number(volume.summary().files())),
                                        tag(
                                                "td.num.wide",
                                                format.size(volume.summary().bytes()))))),
                tag(
                        "div.small.quiet",
                        facts(each(used, consistency -> fact(consistency.code(), consistency.meaning())))));
    }

    private static Html problems(VolumeRun run, boolean showsReasons) {
        List<VolumeRun.Missing> warnings = run.stored().stream()
                .flatMap(volume -> volume.warnings().stream()
                        .map(warning -> new VolumeRun.Missing(volume.summary().name(), warning)))
                .toList();
        return Html.all(
                when(
                        !run.isComplete(),
                        Note.BAD.section(
                                "failed-volumes",
                                VolumesPageMessage.FAILED,
                                run.failure().map(why -> p(showsReasons ? why : MissingRight.hiddenDetails())),
                                reasons(run.gaps(), showsReasons))),
                when(
                        !warnings.isEmpty(),
                        Note.WARN.section(
                                "volume-warnings", VolumesPageMessage.WARNINGS, reasons(warnings, showsReasons))));
    }

    private static Html reasons(List<VolumeRun.Missing> volumes, boolean showsReasons) {
        return when(
                !volumes.isEmpty(),
                bullets(
                        volumes,
                        volume -> Html.all(
                                tag("strong", volume.name().toString()),
                                ": ",
                                showsReasons ? remark(volume.reason()) : MissingRight.hiddenDetails())));
    }

    /** A reason, if the user may see it. */
    static Html reason(PageContext context, Remark reason) {
        return showsReasons(context) ? remark(reason) : Html.all(MissingRight.hiddenDetails());
    }

    /** Further lines of a remark are meant to be copied. */
    private static Html remark(Remark remark) {
        return Html.localized(locale -> {
            String[] parts = remark.in(locale).split("\n", 2);
            return Html.all(parts[0], parts.length > 1 ? PageParts.commandBox(parts[1]) : Html.NONE);
        });
    }
}
