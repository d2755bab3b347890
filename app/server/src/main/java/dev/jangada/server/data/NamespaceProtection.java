package dev.jangada.server.data;

import dev.jangada.backup.holds.Hold;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.browse.VolumeInventory;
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
 */
public record NamespaceProtection(
        String name, State objects, List<VolumeInventory.Volume> volumes, Optional<Hold> deletion) {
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

    /**
     * The namespaces of a cluster and of its newest complete backup, worst first.
     *
     * @param live empty if the cluster cannot be reached
     */
    public static List<NamespaceProtection> of(
            Optional<ObjectSource> live, Optional<ObjectSource> backup, VolumeInventory inventory, List<Hold> holds) {
        Set<String> stored = backup.map(NamespaceProtection::names).orElse(Set.of());
        Set<String> existing = live.map(NamespaceProtection::names).orElse(stored);
        Map<String, Hold> deletions = new HashMap<>();
        holds.forEach(hold -> hold.namespace().ifPresent(name -> deletions.putIfAbsent(name, hold)));
        Map<String, List<VolumeInventory.Volume>> volumes = inventory.volumes().stream()
                .collect(Collectors.groupingBy(volume -> volume.name().namespace()));
        return Stream.of(stored, existing, deletions.keySet())
                .flatMap(Set::stream)
                .distinct()
                .map(name -> new NamespaceProtection(
                        name,
                        existing.contains(name) ? objects(name, stored, backup) : State.DELETED,
                        volumes.getOrDefault(name, List.of()),
                        Optional.ofNullable(deletions.get(name))))
                .sorted(Comparator.comparing(NamespaceProtection::isProtected).thenComparing(NamespaceProtection::name))
                .toList();
    }

    private static State objects(String name, Set<String> stored, Optional<ObjectSource> backup) {
        if (backup.filter(source -> !source.coverage().selection().wantsNamespace(name))
                .isPresent()) {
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
