package dev.jangada.operations.source;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.incident.LastGoodMoment;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.SpellingSuggestion;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.PrintedTime;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Refuses to restore a namespace that the source does not have, and says where to look instead. */
public final class RequiredNamespaces {

    private static final GroupKind NAMESPACE = new GroupKind("", "Namespace");

    private RequiredNamespaces() {}

    /**
     * Checks the namespaces that a restore names in full. With {@code --prune}, one that only the target has is meant to be emptied.
     *
     * @throws Problem if the source has neither such a namespace nor objects in it
     */
    public static void check(RestoreOptions options, ObjectSource source, ObjectSource target) {
        for (Glob selected : options.selection().namespaces()) {
            String name = selected.toString();
            if (selected.isLiteral()
                    && !mayHave(source, name)
                    && !(options.has(RestoreFlag.PRUNE) && target.mayHaveNamespace(name))) {
                throw missing(source, name);
            }
        }
    }

    private static boolean mayHave(ObjectSource source, String namespace) {
        Selection selection = Selection.ALL.withNamespaces(List.of(Glob.of(namespace)), List.of());
        try {
            return find(source, namespace).isPresent()
                    || source.kinds().all().stream()
                            .filter(kind ->
                                    kind.namespaced() && source.coverage().covers(kind.groupKind()))
                            .anyMatch(kind ->
                                    source.findAny(kind, selection, _ -> true).isPresent());
        } catch (Problem unreadable) {
            // The plan reports what cannot be read.
            return true;
        }
    }

    private static Optional<KubeObject> find(ObjectSource source, String namespace) {
        return source.kinds().find(NAMESPACE).flatMap(kind -> source.get(kind, "", namespace));
    }

    private static Problem missing(ObjectSource source, String namespace) {
        Optional<ClusterStateSource.Origin> origin =
                source.as(ClusterStateSource.class).flatMap(ClusterStateSource::origin);
        String name = origin.filter(_ -> ChosenMoment.of(source).isEmpty())
                .map(found -> describe(found.backup()))
                .orElse(source.provenance().source());
        Optional<Backup> other = origin.flatMap(found -> newestWith(found, namespace));
        Optional<LastGoodMoment> recorded = origin.flatMap(found -> beforeDeletion(found, other, namespace));
        if (recorded.isPresent()) {
            return new Problem(
                    ExitCode.USAGE,
                    SourceMessage.NAMESPACE_DELETED,
                    name,
                    namespace,
                    PrintedTime.of(recorded.get().time()),
                    recorded.get().source());
        }
        if (other.isPresent()) {
            return new Problem(
                    ExitCode.USAGE,
                    SourceMessage.NAMESPACE_IN_OTHER_BACKUP,
                    name,
                    namespace,
                    describe(other.get()),
                    other.get().sourceName());
        }
        return SpellingSuggestion.of(namespace, names(source).stream())
                .map(similar -> new Problem(ExitCode.USAGE, SourceMessage.NAMESPACE_MISTYPED, name, namespace, similar))
                .orElseGet(() -> new Problem(
                        ExitCode.USAGE,
                        SourceMessage.NAMESPACE_MISSING,
                        name,
                        namespace,
                        source.provenance().source()));
    }

    /** The recorded moment before the namespace was deleted. Without a backup that has it, the search begins a day before the source's. */
    private static Optional<LastGoodMoment> beforeDeletion(
            ClusterStateSource.Origin origin, Optional<Backup> newestWith, String namespace) {
        Instant since =
                newestWith.map(Backup::time).orElse(origin.backup().time().minus(Duration.ofDays(1)));
        try {
            ChangeLog log = ChangeLog.open(origin.repository(), origin.backup().cluster());
            return Optional.ofNullable(LastGoodMoment.ofNamespaces(log, since).get(namespace));
        } catch (Problem unreadable) {
            return Optional.empty();
        }
    }

    /** The newest backup of the same cluster in which the namespace exists and is not being deleted. */
    private static Optional<Backup> newestWith(ClusterStateSource.Origin origin, String namespace) {
        var backups = new Backups(origin.repository());
        return backups.list(Optional.of(origin.backup().cluster()), (_, _) -> {}).reversed().stream()
                .filter(backup -> {
                    try (ObjectSource objects = backups.open(backup)) {
                        return find(objects, namespace)
                                .filter(found -> !found.tree().path("metadata").hasNonNull("deletionTimestamp"))
                                .isPresent();
                    } catch (Problem damaged) {
                        return false;
                    }
                })
                .findFirst();
    }

    private static List<String> names(ObjectSource source) {
        var names = new ArrayList<String>();
        source.kinds()
                .find(NAMESPACE)
                .filter(_ -> source.coverage().covers(NAMESPACE))
                .ifPresent(kind -> {
                    var _ = source.read(kind, Selection.ALL, namespace -> names.add(namespace.name()));
                });
        return names;
    }

    private static String describe(Backup backup) {
        return backup.sourceName() + " (" + PrintedTime.of(backup.time()) + ")";
    }
}
