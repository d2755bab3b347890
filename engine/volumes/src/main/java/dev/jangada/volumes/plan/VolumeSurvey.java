package dev.jangada.volumes.plan;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.database.LiveCopies;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.VolumeSource;
import dev.jangada.volumes.plan.VolumePlan.Copy;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.VolumeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the volumes of a plan hold, from a short look on their nodes.
 *
 * @param contents one for each PVC that the plan copies, in its order
 */
public record VolumeSurvey(VolumePlan plan, List<Content> contents) {

    /**
     * What one volume holds.
     *
     * @param bytes the space that it uses if it was measured, else its capacity
     * @param database what its files reveal
     */
    public record Content(Copy copy, long bytes, boolean isMeasured, Optional<Database> database) {

        /** Only the files of a volume that cannot be paused are searched, so its image counts too. */
        public Optional<Database> anyDatabase() {
            return database.or(copy::databaseByImage);
        }
    }

    /**
     * Looks at the volumes that are mounted or on a node's disk, and turns those that cannot be read there into gaps. Changes nothing.
     *
     * @param withSizes whether to add up their files, which can take long
     */
    public static VolumeSurvey of(VolumePlan plan, NodeHosts hosts, SystemDirectories system, boolean withSizes) {
        return new SurveyOnNodes(plan, hosts, system, withSizes).run();
    }

    /** The volumes of a plan with their capacities, without a look at the nodes. */
    public static VolumeSurvey unseen(VolumePlan plan) {
        return new VolumeSurvey(
                plan, plan.copies().stream().map(VolumeSurvey::unseen).toList());
    }

    static Content unseen(Copy copy) {
        return new Content(copy, VolumeSource.capacity(copy.volume().tree()), false, Optional.empty());
    }

    static boolean mayBeLive(VolumePlan plan, Copy copy) {
        return !copy.users().isEmpty()
                && copy.pauseObstacle().isPresent()
                && !LiveCopies.areAccepted(copy.claim(), copy.users())
                && plan.dumps().stream()
                        .filter(dump ->
                                dump.name().namespace().equals(copy.name().namespace()))
                        .noneMatch(dump -> dump.command()
                                .claimsCoveredBy(dump.command().pod())
                                .contains(copy.name().name()));
    }

    /**
     * The volumes with a running database that nothing would protect, each with the reason and advice.
     *
     * @param hasCommands whether built-in commands may run in the Pods
     * @param hasHooks whether those of the user may
     */
    public SortedMap<VolumeName, List<LocalizedMessage>> unprotected(boolean hasCommands, boolean hasHooks) {
        Map<String, Long> parts = contents.stream()
                .filter(content ->
                        content.database().filter(Database::hasOwnMethod).isPresent())
                .collect(Collectors.groupingBy(content -> content.copy().group(), Collectors.counting()));
        var found = new TreeMap<VolumeName, List<LocalizedMessage>>();
        for (Content content : contents) {
            Copy copy = content.copy();
            // Snapshots of two volumes are from two times.
            if (mayBeLive(plan, copy)
                    && (copy.consistency() == Consistency.LIVE || parts.getOrDefault(copy.group(), 0L) > 1)) {
                content.anyDatabase()
                        .filter(database -> !(hasCommands && database.hasOwnMethod()))
                        .ifPresent(database -> found.put(
                                copy.name(),
                                LiveDatabase.warnings(
                                        database,
                                        copy.claim(),
                                        copy.users(),
                                        copy.pauseObstacle().orElseThrow(),
                                        hasHooks)));
            }
        }
        return found;
    }

    /** The size of all volumes together. */
    public long bytes() {
        return contents.stream().mapToLong(Content::bytes).sum();
    }

    /** Whether {@link #bytes} counts no capacity. */
    public boolean isMeasured() {
        return contents.stream().allMatch(Content::isMeasured);
    }
}
