package dev.jangada.operations.repository.contents;

import static dev.jangada.backup.NewestBackups.ifReadable;

import dev.jangada.backup.Backups;
import dev.jangada.backup.NewestBackups;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.incident.LastGoodMoment;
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
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The newest stored state of a cluster and of each namespace, whether a full backup, a backup of some namespaces or the recorded changes
 * have it. {@link NewestBackups} decides which backups count.
 */
public final class NewestStates {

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

    private final NewestBackups backups;

    /** Oldest first. */
    private final List<Backup> usable;

    private final Set<Id> bases;
    private final Optional<ChangeLog> log;

    /** Lists the backups and the recorded changes of a cluster. */
    public NewestStates(BrowseRepository repository, String cluster) {
        this.repository = repository;
        this.cluster = cluster;
        this.listing = repository.list(Optional.of(cluster));
        this.backups = NewestBackups.of(
                listing.time().correctlyDated(listing.backups()), listing.evidence(), listing.damage());
        this.usable = backups.usable();
        this.bases =
                usable.stream().filter(Backup::hasAllObjects).map(Backup::id).collect(Collectors.toSet());
        this.log = ifReadable(() -> repository.changes(cluster));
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
        Optional<Backup> latest = backups.latest().filter(Backup::hasAllObjects);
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
        backups.byNamespace(new Backups(repository.repository()), newest.keySet())
                .forEach((name, part) -> {
                    keepNewer(newest, name, Stored.of(part));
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

    private static Set<String> names(Supplier<ObjectSource> open) {
        try (ObjectSource source = open.get()) {
            return NewestBackups.namespacesIn(source);
        }
    }
}
