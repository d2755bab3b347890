package dev.jangada.backup;

import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.UidTag;
import dev.jangada.backup.read.BackupSource;
import dev.jangada.backup.read.DeletedObjects;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The newest backup of a cluster and of each namespace, for commands, the status and the web UI. A namespace can have a newer one than the
 * cluster: a backup of only some namespaces, or one whose drill has failed only in others.
 *
 * @param intact the complete backups that are not damaged, misdated or of another cluster, oldest first
 */
public record NewestBackups(List<Backup> intact, DrillHistory drills) {

    public static final NewestBackups NONE = new NewestBackups(List.of(), new DrillHistory(List.of()));

    /** Each costs several requests. */
    private static final int MAX_BACKUPS_READ = 50;

    private static final GroupKind NAMESPACE = new GroupKind("", "Namespace");
    private static final System.Logger LOGGER = System.getLogger(NewestBackups.class.getName());

    /**
     * Chooses among backups that are listed already.
     *
     * @param dated the correctly dated backups of one cluster, oldest first
     */
    public static NewestBackups of(List<Backup> dated, EvidenceIndex evidence, OpenDamage damage) {
        return new NewestBackups(
                UidTag.withoutOtherClusters(dated).stream()
                        .filter(backup -> backup.complete()
                                && !evidence.isDamaged(backup)
                                && !damage.has(LossKind.BACKUP, backup.id()))
                        .toList(),
                DrillHistory.of(evidence));
    }

    /** Lists the backups of a cluster. */
    public static NewestBackups read(Backups backups, String cluster) {
        List<Backup> all = backups.list(Optional.of(cluster));
        var time = backups.time(all);
        return of(
                time.correctlyDated(all),
                new EvidenceIndex(new EvidenceStore(backups.repository()).list(Optional.of(cluster)), time),
                OpenDamage.read(backups.repository()));
    }

    /** Those that have not failed a drill, oldest first. One that has is still better than none. */
    public List<Backup> usable() {
        List<Backup> passed = intact.stream()
                .filter(backup -> drills.failureOf(backup).isEmpty())
                .toList();
        return passed.stream().anyMatch(Backup::hasAllObjects) ? passed : intact;
    }

    /** The newest backup of the cluster. It has only some objects if all have. */
    public Optional<Backup> latest() {
        return Backup.latest(usable());
    }

    /**
     * The namespaces whose newest backup is not the newest full one, with that backup.
     *
     * @param known namespaces to look for in older backups too, if the newest with their selection lacks them
     * @throws Problem if the newest full backup cannot be read
     */
    public Map<String, Backup> byNamespace(Backups backups, Set<String> known) {
        var found = new HashMap<String, Backup>();
        var search = new Search(backups, this);
        search.candidates((has, isRepeated) -> !isRepeated
                        || known.stream().anyMatch(name -> has.wantsNamespace(name) && !found.containsKey(name)))
                .forEachOrdered(backup -> search.namespaces(backup).forEach(name -> found.putIfAbsent(name, backup)));
        return found;
    }

    /**
     * The newest backup that has all of some namespaces; empty if none is better than the newest full one.
     *
     * @throws Problem if the newest full backup cannot be read
     */
    public Optional<Backup> having(Backups backups, Collection<String> namespaces) {
        var search = new Search(backups, this);
        return search.candidates((has, _) -> namespaces.stream().allMatch(has::wantsNamespace))
                .filter(backup -> search.namespaces(backup).containsAll(namespaces))
                .findFirst();
    }

    /** The names of the namespaces in a source, without those that are being deleted: they have lost objects already. */
    public static Set<String> namespacesIn(ObjectSource source) {
        return namespacesIn(source, namespace -> !DeletedObjects.isBeingDeleted(namespace));
    }

    /** The names of some namespaces in a source. */
    public static Set<String> namespacesIn(ObjectSource source, Predicate<KubeObject> wanted) {
        Set<String> names = ConcurrentHashMap.newKeySet();
        source.kinds().find(NAMESPACE).ifPresent(kind -> {
            var _ = source.read(kind, Selection.ALL, namespace -> {
                if (wanted.test(namespace)) {
                    names.add(namespace.name());
                }
            });
        });
        return names;
    }

    /** Empty if the reader meets a problem. Damage must not hide an older state that can be restored; verifications report it. */
    public static <T> Optional<T> ifReadable(Supplier<T> reader) {
        try {
            return Optional.of(reader.get());
        } catch (Problem unreadable) {
            LOGGER.log(System.Logger.Level.DEBUG, "an older state is used", unreadable);
            return Optional.empty();
        }
    }

    /** Looks for what the newest full backup lacks: later states, and namespaces outside its selection. */
    private static final class Search {
        private final Backups backups;
        private final NewestBackups all;
        private final Instant since;
        private final Selection covered;

        /** By {@link Backup#part}, which saves reading the manifest of each of hundreds of hourly backups. */
        private final Map<String, Selection> selections = new HashMap<>();

        Search(Backups backups, NewestBackups all) {
            Optional<Backup> full = all.latest().filter(Backup::hasAllObjects);
            this.backups = backups;
            this.all = all;
            this.since = full.map(Backup::time).orElse(Instant.EPOCH);
            this.covered =
                    full.map(backup -> backups.manifest(backup).selection()).orElse(Selection.ALL);
        }

        /**
         * The backups that have their namespaces whole, newest first.
         *
         * @param isWanted gets the selection of each, and whether a newer one had the same
         */
        Stream<Backup> candidates(BiPredicate<Selection, Boolean> isWanted) {
            return all.intact.reversed().stream()
                    .filter(backup -> backup.time().isAfter(since) || (!covered.isAll() && !backup.hasAllObjects()))
                    .filter(backup -> {
                        boolean isRepeated = selections.containsKey(backup.part());
                        Selection has = selections.computeIfAbsent(
                                backup.part(),
                                _ -> ifReadable(() -> backups.manifest(backup).selection())
                                        .orElse(null));
                        return has != null && hasWholeNamespaces(has) && isWanted.test(has, isRepeated);
                    })
                    .limit(MAX_BACKUPS_READ);
        }

        /** Whether a selection leaves out no more of its namespaces than the full backups do. */
        private boolean hasWholeNamespaces(Selection part) {
            Selection inside = part.withNamespaces(List.of(), List.of()).withClusterScoped(true);
            return inside.isAll()
                    || inside.equals(
                            covered.withNamespaces(List.of(), List.of()).withClusterScoped(true));
        }

        /** Those for which a backup is better than the full one. */
        Set<String> namespaces(Backup backup) {
            Optional<EvidenceEntry> failure = all.drills.failureOf(backup);
            return ifReadable(() -> stored(backup)).orElse(Set.of()).stream()
                    .filter(name -> backup.time().isAfter(since) || !covered.wantsNamespace(name))
                    .filter(name -> failure.filter(drill -> DrillHistory.concerns(drill, name::equals))
                            .isEmpty())
                    .collect(Collectors.toSet());
        }

        private Set<String> stored(Backup backup) {
            try (BackupSource source = backups.open(backup)) {
                // A user who may read only some namespaces cannot store their Namespace objects.
                return source.kinds().find(NAMESPACE).isPresent()
                        ? namespacesIn(source)
                        : source.manifest().selection().namespaces().stream()
                                .filter(Glob::isLiteral)
                                .map(Glob::toString)
                                .collect(Collectors.toSet());
            }
        }
    }
}
