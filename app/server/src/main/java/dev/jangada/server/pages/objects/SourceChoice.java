package dev.jangada.server.pages.objects;

import static dev.jangada.server.frame.Forms.*;
import static dev.jangada.server.frame.Forms.labelFor;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Attribute.attrIf;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.tag;

import dev.jangada.backup.format.Backup;
import dev.jangada.operations.repository.contents.BackupState;
import dev.jangada.operations.source.PointInTime;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceName.StoredBackup;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.server.data.BackupList;
import dev.jangada.server.data.CachedValue;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.ListedBackup;
import dev.jangada.server.data.RecordedChanges;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Html;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The sources that a person can choose in the pages: the cluster as it is now, and its backups. */
final class SourceChoice {

    private static final Duration BACKUP_LIST_TTL = Duration.ofSeconds(60);
    private static final Duration BACKUP_LIST_TIMEOUT = Duration.ofMinutes(5);

    /** The option that selects all backups instead of one source. */
    static final String ALL = "backups";

    private final LocaleFormat format;
    private final RecordedChanges changes;
    private final boolean hasRepository;
    private final Optional<Problem> problem;
    private final Optional<BackupList> list;
    private final Map<Instant, Long> backupsPerMinute;
    private final Set<Id> failedDrills;

    SourceChoice(LocaleFormat format, ClusterData data) {
        this.format = format;
        this.changes = data.changes();
        this.hasRepository = data.hasRepository();
        Optional<CachedValue.Known<BackupList>> known = hasRepository
                ? Optional.of(data.backups().since(data.recently(BACKUP_LIST_TTL), BACKUP_LIST_TIMEOUT))
                : Optional.empty();
        this.problem = known.flatMap(CachedValue.Known::problem);
        this.list = known.flatMap(CachedValue.Known::value);
        this.failedDrills = list.stream()
                .flatMap(all -> all.backups().stream())
                .filter(one -> one.failedDrill().isPresent())
                .map(one -> one.backup().id())
                .collect(Collectors.toSet());
        this.backupsPerMinute =
                backups().stream().collect(Collectors.groupingBy(SourceChoice::minute, Collectors.counting()));
    }

    /** Why there are no backups to choose, if the repository cannot be read. */
    Html unread() {
        return problem.map(why -> StatePages.notShown(ObjectsPageMessage.BACKUPS_UNREAD, why))
                .orElse(Html.NONE);
    }

    /** What is searched and compared unless a person chooses something else: the latest backup that is not damaged. */
    Optional<String> newest() {
        return list.flatMap(all -> Backup.latest(all.backups().stream()
                                .filter(one -> one.state() != BackupState.DAMAGED && !one.isMisdated())
                                .map(ListedBackup::backup)
                                .toList())
                        .or(all::latest))
                .map(Backup::sourceName);
    }

    /** All backups, the newest first. */
    List<Backup> backups() {
        return list.stream()
                .flatMap(all -> all.backups().stream())
                .map(ListedBackup::backup)
                .toList();
    }

    /** What a source is called in the pages. */
    String label(String source) {
        if (source.equals(SourceName.LIVE)) {
            return format.text(ObjectsPageMessage.CLUSTER_NOW);
        }
        Optional<PointInTime> at = StoredBackup.from(source).flatMap(StoredBackup::at);
        return backups().stream()
                .filter(backup -> source.startsWith(backup.sourceName()))
                .map(backup -> changes.timeOf(source, backup)
                                .map(time -> format.text(ObjectsPageMessage.CLUSTER_AT, format.exactMoment(time)))
                                .orElseGet(() -> label(backup))
                        + at.map(point -> ", " + format.text(ObjectsPageMessage.REVISION, point.toString()))
                                .orElse(""))
                .findFirst()
                .orElse(source);
    }

    private String label(Backup backup) {
        String label = format.text(ObjectsPageMessage.BACKUP_OF, format.moment(backup.time()));
        var details = new ArrayList<>(backup.tags());
        if (backupsPerMinute.getOrDefault(minute(backup), 0L) > 1) {
            details.add(backup.id().brief());
        }
        if (backup.holds() == Backup.Holds.PART) {
            details.add(format.text(ObjectsPageMessage.SOME_OBJECTS));
        }
        if (failedDrills.contains(backup.id())) {
            details.add(format.text(ObjectsPageMessage.FAILED_ITS_DRILL));
        }
        return details.isEmpty() ? label : label + " (" + String.join(", ", details) + ")";
    }

    private static Instant minute(Backup backup) {
        return backup.time().truncatedTo(ChronoUnit.MINUTES);
    }

    /**
     * A field to choose one.
     *
     * @param id of the field, and its name in the form
     * @param chosen the source that is chosen now
     */
    Html field(String id, ObjectsPageMessage label, String chosen) {
        return field(id, label, chosen, Map.of());
    }

    /** The same field, which also has all backups at once. */
    Html fieldWithAll(String id, ObjectsPageMessage label, String chosen) {
        return field(
                id, label, chosen, hasRepository ? Map.of(ALL, format.text(ObjectsPageMessage.ALL_BACKUPS)) : Map.of());
    }

    private Html field(String id, ObjectsPageMessage label, String chosen, Map<String, String> more) {
        var options = new LinkedHashMap<String, String>();
        options.put(SourceName.LIVE, format.text(ObjectsPageMessage.CLUSTER_NOW));
        options.putAll(more);
        backups().forEach(backup -> options.put(backup.sourceName(), label(backup)));
        // Such as a revision in a backup: without it, the browser would choose the first one, and search there next.
        options.computeIfAbsent(chosen, this::label);
        return tag(
                "p.field.two",
                labelFor(id, label),
                tag(
                        "select#" + id,
                        attr("name", id),
                        each(options.entrySet(), option -> option(option.getKey(), option.getValue(), chosen))));
    }

    private static Html option(String value, String label, String chosen) {
        return tag("option", attr("value", value), attrIf(value.equals(chosen), "selected"), label);
    }
}
