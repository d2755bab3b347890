package dev.jangada.backup.incident;

import dev.jangada.backup.incident.WrittenObjects.Known;
import dev.jangada.etcd.storage.mvcc.Change;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds mass deletions in the changes of one timeline, in bounded memory. It decides from the changes, their times and the {@link ObjectCounts} alone, so the live
 * stream and the stored log give the same incidents. The rules are in {@code docs/design/incidents.md}. Not thread-safe.
 */
final class IncidentDetector {

    private static final int MAX_FOLLOWED = 100;

    private final String timeline;
    private final Exclusions exclusions;
    private final Consumer<Incident> reported;
    private final Consumer<Incident> ended;
    private final ObjectLocator names = new ObjectLocator();
    private final WrittenObjects written = new WrittenObjects();
    private final OwnDeletions own = new OwnDeletions();
    private final RecentDeletions recent = new RecentDeletions();
    private final ObjectCounts counts = new ObjectCounts();
    private final NamespaceLosses losses = new NamespaceLosses(counts);

    /** Oldest first. Only the last one can be unreported. */
    private final List<IncidentDraft> open = new ArrayList<>();

    /** The last incidents that have ended, whose objects may be created again. */
    private final Deque<IncidentDraft> past = new ArrayDeque<>();

    /**
     * Creates a detector.
     *
     * @param reported gets each incident once, at most ten seconds after it was detected
     * @param ended gets it again with its final counts
     */
    IncidentDetector(String timeline, Exclusions exclusions, Consumer<Incident> reported, Consumer<Incident> ended) {
        this.timeline = timeline;
        this.exclusions = exclusions;
        this.reported = reported;
        this.ended = ended;
    }

    /** States how many objects the namespaces had at a revision, which may be a little before or after the last change. */
    void counted(ObjectCounts.Counted counted) {
        counted.counts()
                .keySet()
                .removeIf(group -> exclusions.excludesKindOf(new ObjectName(group.resource(), group.namespace(), "")));
        counts.reset(counted);
    }

    /** Reads the next change, and returns its object unless that is an Event, a Lease or the like. */
    Optional<ObjectName> accept(Change change) {
        advanceTo(change.time());
        Optional<ObjectName> object = names.of(change);
        if (object.isEmpty()) {
            own.accept(change);
        }
        object.filter(name -> !exclusions.excludesNamespaceOf(name)).ifPresent(name -> accept(name, change));
        return object;
    }

    private void accept(ObjectName object, Change change) {
        if (change.version() == 1) {
            written.created(object);
            own.created(object);
            losses.created(object, change.time());
            open.forEach(draft -> draft.created(object, change.time()));
            past.forEach(draft -> draft.created(object, change.time()));
        }
        if (RoutineObjects.isInEveryNamespace(object)) {
            // This confirms that an encrypted update of the namespace has marked it.
            if (change.deleted()
                    && written.suspect(object.itsNamespace(), change.time()).isPresent()
                    && containing(object).isEmpty()) {
                Deletion namespace = deletion(object.itsNamespace(), change, Known.NOTHING);
                if (!own.includes(namespace)) {
                    containerMarked(namespace);
                }
            }
        } else if (RoutineObjects.isRoutine(object) || exclusions.excludesKindOf(object)) {
            if (change.deleted()) {
                containing(object).ifPresent(draft -> draft.add(deletion(object, change, Known.NOTHING)));
            }
        } else if (change.deleted()) {
            removed(object, change);
        } else {
            if (change.version() == 1) {
                counts.add(object, change.revision(), 1);
            }
            written.put(object, change).ifPresent(known -> deleted(deletion(object, change, known), known));
        }
    }

    private static Deletion deletion(ObjectName object, Change change, Known known) {
        return new Deletion(object, Stamp.of(change), known.createRevision());
    }

    private void removed(ObjectName object, Change change) {
        Known known = written.remove(object);
        if (!known.isMarked() && open.stream().noneMatch(draft -> draft.waitsFor(object))) {
            deleted(deletion(object, change, known), known);
        }
        open.forEach(draft -> draft.removeContainer(object));
    }

    private void deleted(Deletion deletion, Known known) {
        counts.add(deletion.object(), deletion.revision(), -1);
        if (own.includes(deletion) && containing(deletion.object()).isEmpty()) {
            return;
        }
        if (deletion.object().isContainer()) {
            containerMarked(deletion);
            return;
        }
        Optional<IncidentDraft> draft = containing(deletion.object())
                .or(() -> open.reversed().stream()
                        .filter(each -> each.continuesWith(deletion))
                        .findFirst());
        if (draft.isPresent()) {
            draft.get().add(deletion);
        } else if (!known.hasOwner()) {
            List<Deletion> mass = recent.add(deletion);
            if (mass.isEmpty()) {
                losses.add(deletion);
            } else {
                losses.removeAll(mass);
                IncidentDraft unreported = unreported(deletion);
                unreported.addMassDeletion(mass);
                beginAtSuspect(unreported, deletion.object().itsNamespace(), deletion.time());
                beginAtSuspect(unreported, deletion.object().itsDefinition(), deletion.time());
            }
        }
    }

    private void containerMarked(Deletion deletion) {
        IncidentDraft draft = unreported(deletion);
        draft.addContainer(deletion);
        List<Deletion> leading = recent.takeLeadingTo(deletion);
        losses.removeAll(leading);
        leading.forEach(draft::add);
        beginAtSuspect(draft, deletion.object(), deletion.time());
    }

    private void beginAtSuspect(IncidentDraft draft, ObjectName container, Instant now) {
        written.takeSuspect(container, now).ifPresent(draft::beginAt);
    }

    private Optional<IncidentDraft> containing(ObjectName object) {
        return open.reversed().stream().filter(draft -> draft.contains(object)).findFirst();
    }

    private IncidentDraft unreported(Deletion cause) {
        if (open.isEmpty() || open.getLast().isReported()) {
            open.add(new IncidentDraft(timeline, cause));
        }
        return open.getLast();
    }

    /** States that all changes before a time were read. */
    void advanceTo(Instant now) {
        List<Deletion> lost = losses.take(now);
        if (!lost.isEmpty()) {
            recent.removeAll(lost);
            // They have settled already, so nothing joins them before the report.
            var draft = new IncidentDraft(timeline, lost.getLast());
            draft.addMassDeletion(lost);
            reported.accept(draft.report());
            open.addFirst(draft);
        }
        for (var drafts = open.iterator(); drafts.hasNext(); ) {
            IncidentDraft draft = drafts.next();
            if (!draft.isReported() && draft.isDue(now)) {
                if (draft.isEmpty()) {
                    drafts.remove();
                    continue;
                }
                reported.accept(draft.report());
            }
            if (draft.hasEnded(now)) {
                drafts.remove();
                ended.accept(draft.end());
                past.add(draft);
                if (past.size() > MAX_FOLLOWED) {
                    past.remove();
                }
            }
        }
    }

    /** The incidents that have not ended, as far as they are known at a time. */
    List<Incident> open(Instant now) {
        return open.stream()
                .filter(draft -> draft.isReported() || !draft.isEmpty())
                .map(draft -> draft.asOf(now))
                .toList();
    }

    /** When most objects of an incident existed again, by its ID. */
    Map<String, Instant> restored() {
        var times = new HashMap<String, Instant>();
        Stream.concat(past.stream(), open.stream())
                .forEach(draft ->
                        draft.restored().ifPresent(time -> times.put(draft.end().id(), time)));
        return times;
    }
}
