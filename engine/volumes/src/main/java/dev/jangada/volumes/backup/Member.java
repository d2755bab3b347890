package dev.jangada.volumes.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.UserText;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.mount.VolumeSource;
import dev.jangada.volumes.pause.PauseMessage;
import dev.jangada.volumes.pause.PauseRules;
import dev.jangada.volumes.plan.VolumePlan.Copy;
import dev.jangada.volumes.store.VolumeName;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Volumes that are copied as one: those to which one Pod writes, those of Pods that are paused for a shared volume, or a single other one.
 *
 * @param group the part of its namespace that an annotation names; empty for the rest
 * @param writers the node of each Pod that writes to them, by the name of the Pod
 * @param isShared whether several Pods may be paused for them
 * @param obstacle why it cannot be paused with others
 */
record Member(
        List<Copy> copies,
        String group,
        Map<String, String> writers,
        boolean isShared,
        Optional<LocalizedMessage> obstacle,
        Role role) {

    private static final int MAX_GROUP_LENGTH = 63;

    /** In the order in which separate copies fit together best. */
    enum Role {
        /** It can catch up with its primary, but cannot go back. */
        STANDBY,
        DATABASE,
        /** A file without its row is harmless, and a row without its file is not. */
        FILES
    }

    /** The members of a plan, in the order of their last volumes, and without their roles. */
    static List<Member> of(List<Copy> copies) {
        Map<VolumeName, String> shared = shared(copies);
        Map<String, List<Copy>> parts = copies.reversed().stream()
                .collect(Collectors.groupingBy(
                        copy -> shared.getOrDefault(copy.name(), copy.group()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return List.copyOf(parts.values()).reversed().stream()
                .map(part ->
                        of(part.reversed(), shared.containsKey(part.getFirst().name())))
                .toList();
    }

    private static Member of(List<Copy> copies, boolean isShared) {
        Map<String, String> writers = writersOf(copies);
        Optional<LocalizedMessage> obstacle = copies.stream()
                .flatMap(copy -> copy.pauseObstacle().stream())
                .findFirst()
                .or(() -> Optional.of(LocalizedMessage.of(
                                PauseMessage.PAUSE_SEVERAL_WRITERS,
                                String.join(", ", writers.keySet()),
                                PauseRules.MAX_PODS))
                        .filter(_ -> writers.size() > 1 && !isShared));
        String group = copies.stream()
                .flatMap(copy -> Stream.concat(Stream.of(copy.claim().tree()), copy.writers().stream()))
                .map(object -> UserText.trimmed(VolumeApi.annotation(object, PauseRules.GROUP_ANNOTATION)))
                .filter(value -> !value.isEmpty())
                // It is stored in a tag.
                .map(value -> value.substring(0, Math.min(value.length(), MAX_GROUP_LENGTH))
                        .replaceAll("[^\\p{L}\\p{N}.-]", "_"))
                .min(Comparator.naturalOrder())
                .orElse("");
        return new Member(copies, group, writers, isShared, obstacle, Role.FILES);
    }

    private static Map<String, String> writersOf(List<Copy> copies) {
        var writers = new TreeMap<String, String>();
        copies.forEach(copy -> copy.writers().forEach(pod -> writers.put(VolumeApi.name(pod), Pods.node(pod))));
        return writers;
    }

    /** Gives one key to all volumes of Pods that shared volumes connect, unless that would take the pause from one of them. */
    private static Map<VolumeName, String> shared(List<Copy> copies) {
        List<Copy> links = copies.stream()
                .filter(copy -> copy.pauseObstacle().isEmpty() && copy.writers().size() > 1)
                .toList();
        var connected = new HashMap<String, SortedSet<String>>();
        for (Copy link : links) {
            var keys = new TreeSet<>(Set.of(link.group()));
            for (ObjectNode pod : link.writers()) {
                keys.add(VolumeApi.uid(pod));
                keys.addAll(connected.getOrDefault(VolumeApi.uid(pod), Collections.emptySortedSet()));
            }
            keys.forEach(key -> connected.put(key, keys));
        }
        var shared = new HashMap<VolumeName, String>();
        copies.stream()
                .filter(copy -> connected.containsKey(copy.group()))
                .collect(Collectors.groupingBy(copy ->
                        Objects.requireNonNull(connected.get(copy.group())).first()))
                .forEach((key, part) -> {
                    if (part.stream().allMatch(copy -> copy.pauseObstacle().isEmpty())
                            && writersOf(part).size() <= PauseRules.MAX_PODS) {
                        part.forEach(copy -> shared.put(copy.name(), key));
                    }
                });
        return shared;
    }

    /** Its first volume, by which messages name it. */
    VolumeName name() {
        return copies.getFirst().name();
    }

    /** The same for all members that are paused together if they can be. A volume to which no Pod writes belongs to none. */
    String application() {
        return writers.isEmpty() ? name().toString() : name().namespace() + " " + group;
    }

    /** The same for all members that keep the safe order among them. Groups divide the pauses of a namespace, but not that order. */
    String chain() {
        return writers.isEmpty() ? name().toString() : name().namespace();
    }

    /** Where its files are read; empty if the scheduler chooses. */
    Optional<String> node() {
        return copies.stream().flatMap(copy -> copy.node().stream()).findFirst();
    }

    /** Where it is paused, if it has no obstacle. */
    String nodeOfPods() {
        return writers.values().iterator().next();
    }

    long capacity() {
        return copies.stream()
                .mapToLong(copy -> VolumeSource.capacity(copy.volume().tree()))
                .sum();
    }

    /** Whether the safe order puts it before another. */
    boolean precedes(Member other) {
        return role.compareTo(other.role) < 0 && chain().equals(other.chain());
    }

    Member with(Role found) {
        return new Member(copies, group, writers, isShared, obstacle, found);
    }
}
