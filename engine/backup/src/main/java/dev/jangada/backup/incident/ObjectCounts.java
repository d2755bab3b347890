package dev.jangada.backup.incident;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.BaseBackup;
import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeStream;
import dev.jangada.backup.changes.Damage;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.changes.Span;
import dev.jangada.backup.changes.Timeline;
import dev.jangada.backup.format.BackedUpKind;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.read.BackupSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.Problem;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How many objects of each resource each namespace has, without the routine ones. A watch does not tell, so they are counted in a backup
 * and then kept up to date. Until then they are unknown.
 */
final class ObjectCounts {

    /** A backup is counted some time after its revision, so the creations and deletions since then must still be known. */
    private static final int MAX_JOURNAL_ENTRIES = 20_000;

    record Group(String resource, String namespace) {
        static Group of(ObjectName object) {
            return new Group(object.resource(), object.namespace());
        }
    }

    /**
     * The counts at a revision.
     *
     * @param unknown the resources with objects that the backup cannot list, such as encrypted ones
     */
    record Counted(long revision, Map<Group, Integer> counts, Set<String> unknown) {}

    private record Entry(long revision, Group group, int difference) {}

    private final Deque<Entry> journal = new ArrayDeque<>();
    private @Nullable Counted known;

    /** Counts the objects of a backup from its directories; empty if it lacks objects or is damaged, which its verification reports. */
    static Optional<Counted> in(Backups backups, BaseBackup base) {
        if (!base.backup().hasAllObjects()) {
            return Optional.empty();
        }
        var counted = new Counted(base.revision(), new HashMap<>(), new HashSet<>());
        try (BackupSource source = backups.open(base.backup())) {
            for (BackedUpKind stored : source.manifest().kinds()) {
                ResourceKind kind = stored.kind();
                var any = new ObjectName(kind.resourceName(), "", "");
                if (source.content(kind).isEmpty()) {
                    counted.unknown().add(any.resource());
                } else if (kind.namespaced() && !RoutineObjects.isManaged(any) && !RoutineObjects.isTransient(any)) {
                    source.hashes(
                            kind,
                            (name, _) -> add(
                                    counted.counts(),
                                    new ObjectName(any.resource(), name.namespace(), name.name()),
                                    1));
                }
            }
            return Optional.of(counted);
        } catch (Problem problem) {
            Damage.require(problem);
            return Optional.empty();
        }
    }

    /**
     * Counts the objects at a revision, from the backup before it and the changes since; or else in the first backup after it.
     *
     * @return empty if the span has no backup yet, or it is damaged
     */
    static Optional<Counted> at(ChangeLog log, Timeline timeline, Span span, long revision) {
        return log.base(new Point(timeline.id(), revision, span.from()), Backup::hasAllObjects)
                .or(() -> log.bases(timeline, span)
                        .filter(base -> base.backup().hasAllObjects())
                        .findFirst())
                .flatMap(base -> in(new Backups(log.repository()), base))
                .flatMap(counted -> counted.revision() < revision
                        ? advance(counted, log, timeline, revision)
                        : Optional.of(counted));
    }

    private static Optional<Counted> advance(Counted counted, ChangeLog log, Timeline timeline, long revision) {
        var names = new ObjectLocator();
        try {
            log.read(timeline.id(), counted.revision(), revision, ChangeFilter.of(ChangeStream.OBJECTS))
                    .forEachRemaining(change -> {
                        if (change.deleted() || change.version() == 1) {
                            names.of(change)
                                    .ifPresent(object -> add(counted.counts(), object, change.deleted() ? -1 : 1));
                        }
                    });
        } catch (Problem problem) {
            Damage.require(problem);
            return Optional.empty();
        }
        return Optional.of(new Counted(revision, counted.counts(), counted.unknown()));
    }

    private static void add(Map<Group, Integer> counts, ObjectName object, int difference) {
        if (!object.namespace().isEmpty()
                && !RoutineObjects.isRoutine(object)
                && !RoutineObjects.isInEveryNamespace(object)) {
            add(counts, Group.of(object), difference);
        }
    }

    private static void add(Map<Group, Integer> counts, Group group, int difference) {
        counts.merge(group, difference, (one, other) -> one + other == 0 ? null : one + other);
    }

    /** Continues from these counts, which it takes over. */
    void reset(Counted counted) {
        journal.stream()
                .filter(entry -> entry.revision() > counted.revision())
                .forEach(entry -> add(counted.counts(), entry.group(), entry.difference()));
        known = counted;
    }

    /** Notes the creation (1) or deletion (-1) of an object that is not routine. */
    void add(ObjectName object, long revision, int difference) {
        if (object.namespace().isEmpty()) {
            return;
        }
        journal.add(new Entry(revision, Group.of(object), difference));
        if (journal.size() > MAX_JOURNAL_ENTRIES) {
            journal.removeFirst();
        }
        if (known != null && revision > known.revision()) {
            add(known.counts(), Group.of(object), difference);
        }
    }

    /** How many objects a namespace has left after the changes up to a revision; empty if that is unknown. */
    OptionalInt remaining(String namespace, Set<String> resources, long revision) {
        if (known == null || revision < known.revision() || !Collections.disjoint(resources, known.unknown())) {
            return OptionalInt.empty();
        }
        int sum = 0;
        for (String resource : resources) {
            sum += Math.max(0, known.counts().getOrDefault(new Group(resource, namespace), 0));
        }
        return OptionalInt.of(sum);
    }
}
