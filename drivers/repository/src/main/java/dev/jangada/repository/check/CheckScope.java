package dev.jangada.repository.check;

import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.read.Snapshots;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What a check reads from the storage.
 *
 * @param packs the packs that are read completely
 * @param isThorough whether all trees are read even if nothing else suggests that data is lost
 * @param share if there are many snapshot, index or record files, only these are read, and the cache and the record supply the others; empty
 *     to read all
 */
public record CheckScope(PackSelection packs, boolean isThorough, Optional<PackSelection> share) {

    /** All files and trees, and some packs. */
    public static CheckScope structureAnd(PackSelection packs) {
        return new CheckScope(packs, true, Optional.empty());
    }

    /** Returns a copy that also reads other packs. */
    public CheckScope and(PackSelection more) {
        return new CheckScope(pack -> packs.includes(pack) || more.includes(pack), isThorough, share);
    }

    /**
     * Widens this scope so that a good result never hides a bad one: by the packs of the damage log, and by all other files while damage is
     * known, or if the storage cannot hold that log.
     */
    public CheckScope covering(DamageLog.State known, BooleanSupplier canHoldLog) {
        if (!known.isEmpty()) {
            return structureAnd(packs)
                    .and(pack -> known.damage().packs().contains(pack)
                            || !known.unreadable().isEmpty());
        }
        return share.isEmpty() || canHoldLog.getAsBoolean()
                ? this
                : new CheckScope(packs, isThorough, Optional.empty());
    }

    /** Whether only a share of so many files of a kind is read. */
    boolean readsShareOf(int files) {
        return share.isPresent() && files > Snapshots.FEW_FILES;
    }

    /** Those of all files of a kind that are read. */
    List<Id> choose(Collection<Id> files) {
        return readsShareOf(files.size())
                ? files.stream().filter(share.orElseThrow()::includes).toList()
                : List.copyOf(files);
    }
}
