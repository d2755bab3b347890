package dev.jangada.repository.check;

import dev.jangada.repository.format.Id;
import java.util.Map;
import java.util.Set;

/**
 * What a lifecycle rule has moved to an archive class of a bucket. It is not damaged, but cannot be restored or verified until the user gets it back.
 *
 * @param packs the size of each archived pack, in bytes
 * @param classes the names of their storage classes, as far as the listing shows them
 * @param unlisted the packs that only a read has shown to be archived, as in the archive tiers of Intelligent-Tiering
 * @param snapshots those that need data which is only in these packs
 */
public record ArchivedData(Map<Id, Long> packs, Set<String> classes, Set<Id> unlisted, Set<Id> snapshots) {

    public static final ArchivedData NONE = new ArchivedData(Map.of(), Set.of(), Set.of(), Set.of());

    public ArchivedData {
        packs = Map.copyOf(packs);
        classes = Set.copyOf(classes);
        unlisted = Set.copyOf(unlisted);
        snapshots = Set.copyOf(snapshots);
    }

    public long bytes() {
        return packs.values().stream().mapToLong(Long::longValue).sum();
    }
}
