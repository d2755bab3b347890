package dev.jangada.server.data;

import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.incident.LastGoodMoment;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.repository.contents.VolumeInventory;
import dev.jangada.problem.Problem;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What protects one namespace.
 *
 * @param volumes its PVCs and dumps
 * @param deletion the hold for what was deleted in it, or with it
 * @param newest what a restore would use; empty if nothing has the namespace
 */
public record NamespaceProtection(
        String name,
        State objects,
        List<VolumeInventory.Volume> volumes,
        Optional<Hold> deletion,
        Optional<NewestState> newest) {
    private static final GroupKind NAMESPACE = new GroupKind("", "Namespace");

    /** Where the objects of a namespace are. */
    public enum State {
        /** The selection in the settings leaves it out. */
        EXCLUDED,
        /** The newest complete backup lacks it, or there is none. */
        NOT_BACKED_UP,
        /** Only a backup has it. */
        DELETED,
        BACKED_UP
    }

    /** The newest stored state of a namespace: a backup, or the recorded moment before its deletion. */
    public record NewestState(String source, Instant time) {}

    /**
     * The namespaces of a cluster and of its newest complete backup, worst first.
     *
     * @throws Problem if the repository cannot be read; a cluster that does not respond only lacks its newer namespaces
     */
    public static List<NamespaceProtection> of(ClusterData data, BackupList list, VolumeInventory inventory) {
        Set<String> stored;
        Set<String> existing;
        Selection covered;
        try (ObjectSource live = inventory.clusterUnknown().isEmpty() ? data.openCluster() : null;
                ObjectSource backup = list.latest().map(data.browse()::objects).orElse(null)) {
            stored = backup == null ? Set.of() : names(backup);
            existing = live == null ? stored : names(live);
            covered = backup == null ? Selection.ALL : backup.coverage().selection();
        }
        Map<String, Hold> deletions = new HashMap<>();
        list.holds().forEach(hold -> hold.namespace().ifPresent(name -> deletions.putIfAbsent(name, hold)));
        Map<String, NewestState> states = new HashMap<>();
        list.latest()
                .ifPresent(backup ->
                        stored.forEach(name -> states.put(name, new NewestState(backup.sourceName(), backup.time()))));
        deletions.forEach((name, hold) -> hold.copy()
                .filter(_ -> !existing.contains(name) || !stored.contains(name))
                .ifPresent(copy -> states.put(name, new NewestState(copy.source(), copy.time()))));
        useRecordedMoments(data, states, existing);
        Map<String, List<VolumeInventory.Volume>> volumes = inventory.volumes().stream()
                .collect(Collectors.groupingBy(volume -> volume.name().namespace()));
        return Stream.of(stored, existing, deletions.keySet())
                .flatMap(Set::stream)
                .distinct()
                .map(name -> new NamespaceProtection(
                        name,
                        existing.contains(name) ? objects(name, stored, covered) : State.DELETED,
                        volumes.getOrDefault(name, List.of()),
                        Optional.ofNullable(deletions.get(name)),
                        Optional.ofNullable(states.get(name))))
                .sorted(Comparator.comparing(NamespaceProtection::isProtected).thenComparing(NamespaceProtection::name))
                .toList();
    }

    /** A deleted namespace comes back from the moment before its deletion, as {@code jangada status} proposes. */
    private static void useRecordedMoments(ClusterData data, Map<String, NewestState> states, Set<String> existing) {
        Optional<Instant> since = states.entrySet().stream()
                .filter(state -> !existing.contains(state.getKey()))
                .map(state -> state.getValue().time())
                .min(Comparator.naturalOrder());
        try {
            since.map(time -> LastGoodMoment.ofNamespaces(data.browse().changes(data.name()), time))
                    .orElse(Map.of())
                    .forEach((name, moment) -> states.computeIfPresent(
                            name,
                            (_, backup) ->
                                    !existing.contains(name) && moment.time().isAfter(backup.time())
                                            ? new NewestState(moment.source(), moment.time())
                                            : backup));
        } catch (Problem unreadable) {
            // The overview reports a damaged change log, and the backup can still be restored.
            System.getLogger(NamespaceProtection.class.getName()).log(System.Logger.Level.DEBUG, "changes", unreadable);
        }
    }

    private static State objects(String name, Set<String> stored, Selection covered) {
        if (!covered.wantsNamespace(name)) {
            return State.EXCLUDED;
        }
        return stored.contains(name) ? State.BACKED_UP : State.NOT_BACKED_UP;
    }

    private static Set<String> names(ObjectSource source) {
        Set<String> names = ConcurrentHashMap.newKeySet();
        source.kinds().find(NAMESPACE).ifPresent(kind -> {
            var _ = source.read(kind, Selection.ALL, namespace -> names.add(namespace.name()));
        });
        return names;
    }

    /** Its volumes that exist now. */
    public List<VolumeInventory.Volume> existingVolumes() {
        return volumes.stream()
                .filter(volume -> volume.state() != VolumeInventory.State.DELETED)
                .toList();
    }

    /** Whether a backup has its objects, and none of its volumes needs attention. */
    public boolean isProtected() {
        return objects == State.BACKED_UP
                && volumes.stream().noneMatch(volume -> volume.state().needsAttention());
    }
}
