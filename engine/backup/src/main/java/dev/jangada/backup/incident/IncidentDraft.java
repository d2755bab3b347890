package dev.jangada.backup.incident;

import dev.jangada.kube.model.sanitize.Sanitizer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An incident that can still grow. Once it is reported, it takes only deletions that the reported command reverts, so that it never hides
 * another accident.
 */
final class IncidentDraft {

    /** An incident is reported after this long without a deletion. */
    static final Duration SETTLE_TIME = Duration.ofSeconds(3);

    /** An incident ends after this long without a deletion. */
    static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    /** The namespace controller waits 5 s before it deletes anything. */
    static final Duration MAX_REPORT_DELAY = Duration.ofSeconds(10);

    /** A finalizer can block a namespace for ever. */
    static final Duration MAX_DURATION = Duration.ofMinutes(15);

    private static final int MAX_SAMPLE = 200;

    private static final String VOLUMES = "persistentvolumes";
    private static final String CLAIMS = "persistentvolumeclaims";

    private final String timeline;
    private final Instant detected;
    private final SortedSet<String> deletedNamespaces = new TreeSet<>();
    private final SortedSet<String> deletedCrds = new TreeSet<>();
    private final Set<ObjectName> terminating = new HashSet<>();
    private final SortedMap<String, Long> counts = new TreeMap<>();
    private final SortedSet<String> namespaces = new TreeSet<>();
    private final SortedSet<String> clusterResources = new TreeSet<>();
    /** Those of the first deleted objects that were not created again. */
    private final Set<ObjectName> absent = new HashSet<>();

    private int sampled;
    private Optional<Instant> restored = Optional.empty();
    private Stamp first;
    private Instant last;

    /** Whether deletions can occur outside of deleted namespaces. */
    private boolean canSpread;

    private boolean hasObjects;
    private boolean isReported;
    private boolean wasReportedForWholeCluster;

    IncidentDraft(String timeline, Deletion cause) {
        this.timeline = timeline;
        this.detected = cause.time();
        this.first = cause.stamp();
        this.last = cause.time();
    }

    boolean isReported() {
        return isReported;
    }

    /** Moves the last good moment to before a revision, if that is earlier. */
    void beginAt(Stamp earlier) {
        if (!isReported && earlier.revision() < first.revision()) {
            first = earlier;
        }
    }

    /** Adds a namespace or CRD that is being deleted. */
    void addContainer(Deletion deletion) {
        ObjectName container = deletion.object();
        terminating.add(container);
        sample(container);
        if (container.isNamespace()) {
            deletedNamespaces.add(container.name());
            namespaces.add(container.name());
        } else {
            deletedCrds.add(container.name());
            clusterResources.add(container.resource());
            // The garbage collector follows the owner references of its objects.
            canSpread = true;
        }
        extendTo(deletion);
    }

    /** Whether a namespace or CRD of this incident is still being deleted. */
    boolean waitsFor(ObjectName container) {
        return terminating.contains(container);
    }

    void removeContainer(ObjectName container) {
        terminating.remove(container);
    }

    void addMassDeletion(List<Deletion> deletions) {
        canSpread = true;
        deletions.forEach(this::add);
    }

    void add(Deletion deletion) {
        ObjectName object = deletion.object();
        if (!object.namespace().isEmpty()) {
            namespaces.add(object.namespace());
        } else if (!isVolumeOfClaim(object)) {
            clusterResources.add(object.resource());
        }
        hasObjects = true;
        // A restored PVC may get a volume with another name.
        if (!RoutineObjects.isRoutine(object) && !isVolumeOfClaim(object)) {
            sample(object);
        }
        if (!RoutineObjects.isManaged(object) || terminating.contains(object.itsDefinition())) {
            counts.merge(object.resource(), 1L, Long::sum);
        }
        extendTo(deletion);
    }

    private void sample(ObjectName object) {
        if (sampled < MAX_SAMPLE && absent.add(object)) {
            sampled++;
            restored = Optional.empty();
        }
    }

    /** Notes that an object was created. Three quarters are enough, because operators give some objects new names. */
    void created(ObjectName object, Instant time) {
        if (absent.remove(object)
                && absent.size() * 4 <= sampled
                && absent.stream().noneMatch(ObjectName::isContainer)) {
            restored = Optional.of(time);
        }
    }

    /** When the deleted objects existed again. */
    Optional<Instant> restored() {
        return restored;
    }

    private void extendTo(Deletion deletion) {
        beginAt(deletion.stamp());
        last = deletion.time().isAfter(last) ? deletion.time() : last;
    }

    /** Whether the object is deleted because its namespace or CRD is. */
    boolean contains(ObjectName object) {
        return terminating.contains(object.itsNamespace()) || terminating.contains(object.itsDefinition());
    }

    /** Whether a deletion that is not routine continues this incident. */
    boolean continuesWith(Deletion deletion) {
        ObjectName object = deletion.object();
        boolean isCovered = !isReported
                || (wasReportedForWholeCluster && !Sanitizer.SYSTEM_NAMESPACES.contains(object.namespace()))
                || namespaces.contains(object.namespace())
                || clusterResources.contains(object.resource());
        return deletion.existedBefore(first.revision()) && (isVolumeOfClaim(object) || (canSpread && isCovered));
    }

    /** A restore of a namespace includes the volumes of its PVCs. */
    private boolean isVolumeOfClaim(ObjectName object) {
        return object.resource().equals(VOLUMES) && counts.containsKey(CLAIMS);
    }

    /** Whether only namespaces or CRDs without objects were deleted. */
    boolean isEmpty() {
        return !hasObjects && terminating.isEmpty();
    }

    boolean isDue(Instant now) {
        return isQuiet(now, SETTLE_TIME) || !now.isBefore(detected.plus(MAX_REPORT_DELAY));
    }

    boolean hasEnded(Instant now) {
        return isQuiet(now, MAX_PAUSE) || !now.isBefore(detected.plus(MAX_DURATION));
    }

    private boolean isQuiet(Instant now, Duration pause) {
        return terminating.isEmpty() && !now.isBefore(last.plus(pause));
    }

    /** Fixes the last good moment. The result does not depend on how late this is called, so the stored log gives the same. */
    Incident report() {
        Incident incident = asOf(detected.plus(MAX_REPORT_DELAY));
        isReported = true;
        wasReportedForWholeCluster = incident.needsWholeCluster();
        return incident;
    }

    /** The incident, if the changes are known up to a time. */
    Incident asOf(Instant now) {
        return incident(!isQuiet(now, SETTLE_TIME));
    }

    /** The incident with its final counts. */
    Incident end() {
        return incident(false);
    }

    private Incident incident(boolean isOngoing) {
        return new Incident(
                timeline,
                first.revision() - 1,
                first.time(),
                first.error(),
                last,
                List.copyOf(deletedNamespaces),
                List.copyOf(deletedCrds),
                counts,
                List.copyOf(namespaces),
                List.copyOf(clusterResources),
                isOngoing,
                isOngoing && canSpread);
    }
}
