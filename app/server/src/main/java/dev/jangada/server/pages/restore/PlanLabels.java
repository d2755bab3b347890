package dev.jangada.server.pages.restore;

import static dev.jangada.server.html.Html.*;

import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.source.SourceName.StoredBackup;
import dev.jangada.restore.Action;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.PageParts;
import dev.jangada.server.html.Html;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What a plan does, in words that several pages use. */
final class PlanLabels {

    private static final Duration CACHE_TTL = Duration.ofDays(1);
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    private PlanLabels() {}

    /** A summary of a plan for a list: {@code shop, 14 objects}. */
    static String what(LocaleFormat format, PlanHeader header) {
        return format.text(RestorePageMessage.WHAT, where(format, header), header.writes());
    }

    /** Whether the plan undoes an earlier restore, or starts its stopped workloads. */
    static boolean isFollowUp(PlanHeader header) {
        return header.options().has(RestoreFlag.VERBATIM);
    }

    /** The scope, the cluster and the source of a plan, as sentences. */
    static String about(LocaleFormat format, ClusterData data, PlanHeader header) {
        String about = format.text(
                RestorePageMessage.PLAN_ABOUT,
                where(format, header),
                cluster(data, header),
                source(format, data, header));
        return header.sameCluster() && !isFollowUp(header) && !header.overwritesData()
                ? about + " " + format.text(RestorePageMessage.SAME_CLUSTER)
                : about;
    }

    /** The scope of a plan: its namespaces, the whole cluster, or an earlier restore. */
    static String where(LocaleFormat format, PlanHeader header) {
        List<Glob> namespaces = header.options().selection().namespaces();
        for (Reason note : header.notes()) {
            if (note.message() == RestoreMessage.UNDOES || note.message() == RestoreMessage.STARTS) {
                return format.text(
                        note.message() == RestoreMessage.UNDOES
                                ? RestorePageMessage.UNDO_OF
                                : RestorePageMessage.START_OF,
                        note.arguments().toArray());
            }
        }
        if (header.overwritesData()) {
            return format.text(RestorePageMessage.ONLY_VOLUME_DATA);
        }
        Map<String, String> mapping = header.options().namespaceMapping();
        return namespaces.isEmpty()
                ? format.text(RestorePageMessage.WHOLE_CLUSTER)
                : format.text(
                        RestorePageMessage.SOME_NAMESPACES,
                        namespaces.size(),
                        namespaces.stream()
                                .map(Glob::toString)
                                .map(name -> mapping.containsKey(name) ? name + " \u2192 " + mapping.get(name) : name)
                                .collect(Collectors.joining(", ")));
    }

    /** The number of writes of each action, deletions first: {@code delete 3, change 2, create 9}. */
    static String deeds(LocaleFormat format, PlanHeader header) {
        var deeds = new ArrayList<String>();
        add(deeds, format, RestorePageMessage.DELETE_N, header.count(Action.DELETE));
        add(deeds, format, RestorePageMessage.CHANGE_N, header.count(Action.CHANGE));
        add(deeds, format, RestorePageMessage.CREATE_N, header.count(Action.CREATE));
        return deeds.isEmpty() ? format.text(RestorePageMessage.GIVE_UP) : String.join(", ", deeds);
    }

    private static void add(List<String> deeds, LocaleFormat format, RestorePageMessage deed, long number) {
        if (number > 0) {
            deeds.add(format.text(deed, number));
        }
    }

    /**
     * The cluster that a restore is for. A person's restores are in one place for all clusters, so another one than that of the pages is named
     * by its context and address.
     */
    static String cluster(ClusterData data, PlanHeader header) {
        if (data.server().isEmpty()) {
            // The first page after a start may be this one.
            var _ = data.status().since(data.recently(CACHE_TTL), STATUS_TIMEOUT);
        }
        PlanHeader.ClusterIdentity target = header.target();
        return data.server().filter(target.server()::equals).isPresent()
                ? data.name()
                : target.context() + " (" + target.server() + ")";
    }

    /** Where the objects come from, by its date if it is a backup, and how old they are. */
    static String source(LocaleFormat format, ClusterData data, PlanHeader header) {
        if (isFollowUp(header)) {
            return format.text(
                    header.hasNote(RestoreMessage.STARTS)
                            ? RestorePageMessage.STOPPED_OBJECTS
                            : RestorePageMessage.SAVED_OBJECTS);
        }
        String source = header.origin();
        String name = data.backups().since(data.recently(CACHE_TTL), Duration.ZERO).value().stream()
                .flatMap(list -> list.backups().stream())
                .map(one -> one.backup())
                .filter(backup -> source.startsWith(backup.sourceName()))
                .findFirst()
                .map(backup -> data.changes()
                                .timeOf(source, backup)
                                .map(time -> format.text(RestorePageMessage.STATE_OF, format.exactMoment(time)))
                                .orElseGet(
                                        () -> format.text(RestorePageMessage.BACKUP_OF, format.moment(backup.time())))
                        + revision(format, source))
                .orElse(source);
        return header.sourceTime()
                .filter(_ -> !header.overwritesData())
                .map(time -> format.text(RestorePageMessage.SOURCE_AGE, name, format.age(time)))
                .orElse(name);
    }

    /** The revision of etcd that a source names after its backup, to be added to that; empty if it names none. */
    static String revision(LocaleFormat format, String source) {
        return StoredBackup.from(source)
                .flatMap(StoredBackup::at)
                .map(at -> format.text(RestorePageMessage.REVISION, at.toString()))
                .orElse("");
    }

    /** The sign of what is done with an object; a word for it stands nearby. */
    static Html sign(Action action) {
        return switch (action) {
            case CREATE -> PageParts.sign("add", "+");
            case CHANGE -> PageParts.sign("change", "~");
            case DELETE -> PageParts.sign("delete", "\u2212");
            case CANNOT -> PageParts.sign("delete", "!");
            case SAME, SKIP -> PageParts.sign("quiet", "=");
        };
    }

    static Html object(ObjectKey key) {
        return Html.all(
                key.groupKind().kind(),
                " ",
                key.namespace().isEmpty() ? "" : key.namespace() + "/",
                tag("b", key.name()));
    }
}
