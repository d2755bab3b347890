package dev.jangada.operations.repository.contents;

import dev.jangada.backup.NewestBackups;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.incident.Incident;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.MissingObjects;
import dev.jangada.backup.status.NextStep;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.repository.contents.NewestStates.Stored;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What protects one namespace, and what the status has against it.
 *
 * @param volumes its PVCs and dumps
 * @param deletion the hold for what was deleted in it, or with it
 * @param newest its newest stored state; empty if nothing has it
 * @param beforeLoss the newest state that has what the cluster lacks of it; empty if it lacks nothing
 * @param incident the newest open mass deletion in it
 * @param findings those of the status that concern it
 * @param off the layers that it needs and that are off
 * @param isChecked whether the status has checked the cluster and the repository
 */
public record NamespaceProtection(
        String name,
        Presence objects,
        List<VolumeInventory.Volume> volumes,
        Optional<Hold> deletion,
        Optional<Stored> newest,
        Optional<Stored> beforeLoss,
        Optional<Incident> incident,
        List<StatusFinding> findings,
        List<Layer> off,
        boolean isChecked) {

    /** Their failure costs no namespace its objects or data. */
    private static final Set<Layer> OF_THE_CLUSTER =
            Set.of(Layer.ETCD, Layer.HOST_FILES, Layer.IMAGES, Layer.NOTIFICATIONS);

    /** Where the objects of a namespace are. */
    public enum Presence {
        /** The selection in the settings leaves it out. */
        EXCLUDED,
        /** It is newer than everything that is stored. */
        NOT_BACKED_UP,
        /** Only the repository has it. */
        DELETED,
        BACKED_UP
    }

    /**
     * What is known of a cluster.
     *
     * @param live the names of its namespaces; empty if it does not respond
     * @param status empty if the check has not ended
     */
    public record Known(
            NewestStates.Namespaces stored,
            Optional<Set<String>> live,
            List<VolumeInventory.Volume> volumes,
            List<Hold> holds,
            Optional<ClusterStatus> status,
            Optional<OpenIncidents> incidents) {}

    /** The names of the namespaces in a running cluster; empty if they cannot be listed, which the status reports. */
    public static Optional<Set<String>> namesIn(Supplier<ObjectSource> cluster) {
        try (ObjectSource live = cluster.get()) {
            return Optional.of(NewestBackups.namespacesIn(live, _ -> true));
        } catch (Problem down) {
            return Optional.empty();
        }
    }

    /** The namespaces of a cluster and of its repository, worst first. */
    public static List<NamespaceProtection> of(Known known) {
        Set<String> existing = known.live().orElse(known.stored().current());
        Map<String, List<VolumeInventory.Volume>> volumes = known.volumes().stream()
                .collect(Collectors.groupingBy(volume -> volume.name().namespace()));
        return Stream.of(
                        existing.stream(),
                        known.stored().newest().keySet().stream(),
                        known.holds().stream().flatMap(hold -> hold.namespace().stream()))
                .flatMap(names -> names)
                .distinct()
                .map(name -> of(name, existing.contains(name), volumes.getOrDefault(name, List.of()), known))
                .sorted(Comparator.comparing(
                                (NamespaceProtection one) -> one.objects == Presence.BACKED_UP && !one.needsAttention())
                        .thenComparing(NamespaceProtection::name))
                .toList();
    }

    private static NamespaceProtection of(
            String name, boolean exists, List<VolumeInventory.Volume> volumes, Known known) {
        NewestStates.Namespaces stored = known.stored();
        Optional<Stored> newest = Optional.ofNullable(stored.newest().get(name));
        Optional<Stored> held = Optional.ofNullable(stored.held().get(name));
        Optional<MissingObjects> missing = known.status().flatMap(ClusterStatus::missing);
        // A later backup without a hold means that the deletion was dismissed.
        Instant since = held.or(stored::latest).map(Stored::time).orElse(Instant.EPOCH);
        Optional<Incident> incident = known.incidents().stream()
                .flatMap(open -> open.all().stream())
                .filter(one -> one.started().isAfter(since)
                        && (one.namespaces().contains(name)
                                || one.deletedNamespaces().contains(name)))
                .findFirst();
        Optional<Stored> beforeLoss = !exists
                ? newest
                : incident.flatMap(one -> known.incidents()
                                .flatMap(open -> open.summary().source(one.lastGood()))
                                .map(source -> new Stored(source, one.started())))
                        .or(() -> missing.filter(found -> found.byNamespace().containsKey(name))
                                .map(found -> Stored.of(found.backupOf(name))))
                        .or(() -> held.filter(_ -> missing.filter(found -> isWholeAgain(name, found))
                                .isEmpty()));
        return new NamespaceProtection(
                name,
                exists ? presence(name, stored) : Presence.DELETED,
                volumes,
                known.holds().stream()
                        .filter(hold -> hold.namespace().equals(Optional.of(name)))
                        .findFirst(),
                newest,
                beforeLoss,
                incident,
                known.status().stream()
                        .flatMap(status -> status.findings().stream())
                        .filter(finding -> concerns(finding, name, volumes, missing))
                        .toList(),
                known.status().stream()
                        .flatMap(status -> status.protection().layers(State.OFF).stream())
                        .filter(layer -> layer == Layer.SCHEDULE || (layer == Layer.VOLUMES && !volumes.isEmpty()))
                        .toList(),
                known.live().isPresent() && missing.isPresent());
    }

    /** The status compares only some of the held backups. */
    private static boolean isWholeAgain(String name, MissingObjects missing) {
        return missing.earlier().stream()
                .anyMatch(earlier -> !OpenIncidents.lacks(earlier.missing(), name)
                        && earlier.holds().stream()
                                .anyMatch(hold -> hold.subject().equals(Hold.ofNamespace(name))));
    }

    private static Presence presence(String name, NewestStates.Namespaces stored) {
        if (!stored.covered().wantsNamespace(name)) {
            return Presence.EXCLUDED;
        }
        return stored.current().contains(name) ? Presence.BACKED_UP : Presence.NOT_BACKED_UP;
    }

    /** A finding about the backups concerns every namespace, unless it is known to be about something else. */
    private static boolean concerns(
            StatusFinding finding,
            String name,
            List<VolumeInventory.Volume> volumes,
            Optional<MissingObjects> missing) {
        FindingType type = finding.type();
        if (finding.next().orElse(null) instanceof NextStep.RestoreNamespaces(String _, List<String> names)) {
            return names.contains(name);
        }
        if (finding.area() == StatusFinding.Area.OBJECTS) {
            return finding.isUnknown()
                    || missing.filter(found -> type == FindingType.NAMESPACES_TERMINATING
                                    ? found.terminatingNamespaces().contains(name)
                                    : found.byNamespace().containsKey(name))
                            .isPresent();
        }
        if (finding.area() != StatusFinding.Area.BACKUPS
                || type.layer().filter(OF_THE_CLUSTER::contains).isPresent()) {
            return false;
        }
        // The inventory has the result of each PVC.
        if (type.layer().equals(Optional.of(Layer.VOLUMES))
                && volumes.stream()
                        .noneMatch(volume -> volume.state().needsAttention() || type == FindingType.VOLUMES_DAMAGED)) {
            return false;
        }
        return finding.severity() != Severity.NOTE
                || finding.isIncident()
                || type.layer().equals(Optional.of(Layer.SCHEDULE));
    }

    /** What a restore into the namespace itself uses. Its newest state lacks whatever was deleted before it. */
    public Optional<Stored> toRestore() {
        return beforeLoss.or(() -> newest);
    }

    /** Its volumes that exist now. */
    public List<VolumeInventory.Volume> existingVolumes() {
        return volumes.stream()
                .filter(volume -> volume.state() != VolumeInventory.State.DELETED)
                .toList();
    }

    /** Whether it has lost something, or its backups cannot be relied on. */
    public boolean needsAttention() {
        return objects != Presence.EXCLUDED
                && (objects != Presence.BACKED_UP
                        || incident.isPresent()
                        || findings.stream().anyMatch(finding -> !finding.isUnknown())
                        || volumes.stream().anyMatch(volume -> volume.state().needsAttention()));
    }

    /** Whether it is backed up, will stay so, and the status has nothing against it. */
    public boolean isProtected() {
        return objects == Presence.BACKED_UP && !needsAttention() && isChecked && findings.isEmpty() && off.isEmpty();
    }
}
