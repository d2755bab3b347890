package dev.jangada.operations.repository.contents;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.UidTag;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.incident.LastGoodMoment;
import dev.jangada.backup.read.DeletedObjects;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The newest stored state of a cluster and of each namespace, whether a full backup, a backup of some namespaces or the recorded changes
 * have it. Backups that are damaged, misdated or of another cluster never count.
 */
public final class NewestStates {

    /** Each costs several requests. */
    private static final int MAX_PARTS_READ = 50;

    private static final GroupKind NAMESPACE = new GroupKind("", "Namespace");
    private static final System.Logger LOGGER = System.getLogger(NewestStates.class.getName());

    /** A backup, or a recorded moment as {@code backup:ID@REVISION}. */
    public record Stored(String source, Instant time) {
        public static final Comparator<Stored> BY_TIME = Comparator.comparing(Stored::time);

        static Stored of(Backup backup) {
            return new Stored(backup.sourceName(), backup.time());
        }
    }

    /**
     * What is stored of the namespaces.
     *
     * @param latest the newest backup that is not limited to some namespaces
     * @param recorded the last recorded moment, if it is newer
     * @param covered the objects that these two would have
     * @param newest by namespace; of a deleted one, the last state that has it
     * @param current the namespaces whose deletion is not stored
     * @param held by namespace, the backup from before a deletion
     */
    public record Namespaces(
            Optional<Stored> latest,
            Optional<Stored> recorded,
            Selection covered,
            Map<String, Stored> newest,
            Set<String> current,
            Map<String, Stored> held) {}

    private final BrowseRepository repository;
    private final BackupListing listing;
    private final String cluster;

    /** Oldest first. */
    private final List<Backup> usable;

    private final Set<Id> bases;
    private final Optional<ChangeLog> log;

    /** Lists the backups and the recorded changes of a cluster. */
    public NewestStates(BrowseRepository repository, String cluster) {
        this.repository = repository;
        this.cluster = cluster;
        this.listing = repository.list(Optional.of(cluster));
        this.usable = usable(listing);
        this.bases =
                usable.stream().filter(Backup::hasAllObjects).map(Backup::id).collect(Collectors.toSet());
        this.log = ifReadable(() -> repository.changes(cluster));
    }

    /** A backup that has failed its drill is still better than none. */
    private static List<Backup> usable(BackupListing listing) {
        List<Backup> intact = UidTag.withoutOtherClusters(listing.time().correctlyDated(listing.backups())).stream()
                .filter(backup -> backup.complete() && !listing.evidence().isDamaged(backup))
                .toList();
        DrillHistory drills = DrillHistory.of(listing.evidence());
        List<Backup> passed = intact.stream()
                .filter(backup -> drills.failureOf(backup).isEmpty())
                .toList();
        return passed.stream().anyMatch(Backup::hasAllObjects) ? passed : intact;
    }

    /** The last recorded moment, if a usable backup leads to it. */
    public Optional<Stored> recorded() {
        return log.flatMap(ChangeLog::storedUpTo)
                .flatMap(end -> sourceOf(end.revision()).map(source -> new Stored(source, end.time())));
    }

    /** The name of a revision in the live timeline; empty if no usable backup leads to it. */
    Optional<String> sourceOf(long revision) {
        return log.flatMap(changes -> changes.storedUpTo()
                        .flatMap(end -> changes.base(
                                new Point(end.timeline(), revision, end.time()),
                                backup -> bases.contains(backup.id()))))
                .map(base -> base.backup().sourceName() + (revision > base.revision() ? "@" + revision : ""));
    }

    /**
     * Finds the newest state of each namespace.
     *
     * @param openMoment opens a recorded moment by its name
     * @throws Problem if the newest full backup cannot be read
     */
    public Namespaces namespaces(Function<String, ObjectSource> openMoment) {
        Optional<Backup> latest = Backup.latest(usable).filter(Backup::hasAllObjects);
        Instant since = latest.map(Backup::time).orElse(Instant.EPOCH);
        var newest = new HashMap<String, Stored>();
        var current = new HashSet<String>();
        Selection covered =
                latest.map(backup -> repository.manifest(backup).selection()).orElse(Selection.ALL);
        latest.ifPresent(backup -> {
            current.addAll(namesIn(backup));
            current.forEach(name -> newest.put(name, Stored.of(backup)));
        });
        Optional<Stored> recorded = ifReadable(this::recorded)
                .flatMap(found -> found)
                .filter(end -> end.time().isAfter(since))
                .flatMap(end -> ifReadable(() -> {
                    Set<String> names = names(() -> openMoment.apply(end.source()));
                    current.clear();
                    current.addAll(names);
                    names.forEach(name -> newest.put(name, end));
                    return end;
                }));
        Instant end = recorded.map(Stored::time).orElse(since);
        ofParts(since, covered, newest.keySet()).forEach((name, part) -> {
            keepNewer(newest, name, part);
            if (part.time().isAfter(end) || !covered.wantsNamespace(name)) {
                current.add(name);
            }
        });
        Map<String, Stored> held = held();
        held.forEach((name, copy) -> keepNewer(newest, name, copy));
        // Without the last recorded moment, any namespace may have been deleted since its backup.
        useLastGoodMoments(newest, recorded.isPresent() ? current : Set.of());
        return new Namespaces(latest.map(Stored::of), recorded, covered, newest, current, held);
    }

    /** What backups of some namespaces have that the newest full backup lacks: later states, and namespaces outside its selection. */
    private Map<String, Stored> ofParts(Instant since, Selection covered, Set<String> known) {
        var found = new HashMap<String, Stored>();
        var settled = new HashSet<String>();
        int read = 0;
        for (Backup part : usable.reversed()) {
            boolean isNewer = part.time().isAfter(since);
            if (part.holds() != Backup.Holds.PART || (!isNewer && covered.isAll()) || settled.contains(part.part())) {
                continue;
            }
            if (++read > MAX_PARTS_READ) {
                break;
            }
            ifReadable(() -> repository.manifest(part).selection()).ifPresent(has -> {
                boolean isWhole = hasWholeNamespaces(has, covered);
                Set<String> names = isWhole ? ifReadable(() -> namesIn(part)).orElse(Set.of()) : Set.of();
                names.stream()
                        .filter(name -> isNewer || !covered.wantsNamespace(name))
                        .forEach(name -> found.putIfAbsent(name, Stored.of(part)));
                // An older backup with the same selection only matters for a namespace that this one lacks.
                if (!isWhole
                        || (!names.isEmpty()
                                && known.stream().filter(has::wantsNamespace).allMatch(found::containsKey))) {
                    settled.add(part.part());
                }
            });
        }
        return found;
    }

    /** Whether a selection leaves out no more of its namespaces than the full backups do. */
    private static boolean hasWholeNamespaces(Selection part, Selection covered) {
        Selection inside = part.withNamespaces(List.of(), List.of()).withClusterScoped(true);
        return inside.isAll()
                || inside.equals(covered.withNamespaces(List.of(), List.of()).withClusterScoped(true));
    }

    /** If the held backup is damaged, the one before it takes its place. */
    private Map<String, Stored> held() {
        var held = new HashMap<String, Stored>();
        for (Hold hold : listing.holds(cluster)) {
            hold.namespace()
                    .ifPresent(name -> hold.copy()
                            .flatMap(copy -> usable.reversed().stream()
                                    .filter(backup -> backup.hasAllObjects()
                                            && !backup.time().isAfter(copy.time()))
                                    .findFirst()
                                    .filter(backup -> backup.time().equals(copy.time())
                                            || ifReadable(() -> namesIn(backup).contains(name))
                                                    .orElse(false)))
                            .ifPresent(backup -> held.putIfAbsent(name, Stored.of(backup))));
        }
        return held;
    }

    /** A deleted namespace has its last writes in the moment before its deletion. */
    private void useLastGoodMoments(Map<String, Stored> newest, Set<String> current) {
        newest.entrySet().stream()
                .filter(state -> !current.contains(state.getKey()))
                .map(state -> state.getValue().time())
                .min(Comparator.naturalOrder())
                .flatMap(since -> log.flatMap(changes -> ifReadable(() -> LastGoodMoment.ofNamespaces(changes, since))))
                .orElse(Map.of())
                .forEach((name, moment) -> {
                    if (newest.containsKey(name) && !current.contains(name)) {
                        keepNewer(newest, name, new Stored(moment.source(), moment.time()));
                    }
                });
    }

    private static void keepNewer(Map<String, Stored> states, String name, Stored other) {
        states.merge(name, other, BinaryOperator.maxBy(Stored.BY_TIME));
    }

    private Set<String> namesIn(Backup backup) {
        return names(() -> repository.objects(backup));
    }

    /** One that is being deleted has lost objects already. */
    private static Set<String> names(Supplier<ObjectSource> open) {
        try (ObjectSource source = open.get()) {
            return names(source, namespace -> !DeletedObjects.isBeingDeleted(namespace));
        }
    }

    static Set<String> names(ObjectSource source, Predicate<KubeObject> wanted) {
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

    /** Damage must not hide an older state that can be restored. The status and verifications report it. */
    private static <T> Optional<T> ifReadable(Supplier<T> reader) {
        try {
            return Optional.of(reader.get());
        } catch (Problem unreadable) {
            LOGGER.log(System.Logger.Level.DEBUG, "an older state is used", unreadable);
            return Optional.empty();
        }
    }
}
