package dev.jangada.operations.maintenance;

import dev.jangada.operations.Cluster;
import dev.jangada.repository.Repository;
import dev.jangada.repository.repair.IndexRepair;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Rebuilds the indexes of the outer repository and of the one for volumes. The caller closes the repository. */
public final class RepairRepository {
    private RepairRepository() {}

    /** The outer repository, and then the one for volumes if it exists, for commands that treat them alike. */
    public static List<Repository> parts(Repository repository) {
        return Stream.concat(Stream.of(repository), repository.nested().stream())
                .toList();
    }

    /**
     * Repairs both indexes, and updates what is known of damage.
     *
     * @param readsEveryPack whether the header of every pack is read
     * @param each called with the location and the result of each of the {@link #parts}
     * @return whether no pack is missing or unreadable
     */
    public static boolean run(
            Cluster cluster, Repository repository, boolean readsEveryPack, BiConsumer<String, IndexRepair> each) {
        boolean isWhole = true;
        for (Repository part : parts(repository)) {
            IndexRepair repair = part.repairIndex(readsEveryPack);
            each.accept(part.location(), repair);
            isWhole &=
                    repair.missingPacks().isEmpty() && repair.unreadablePacks().isEmpty();
        }
        new CheckRepository(cluster, repository).reassess(!isWhole, !isWhole).forEach(cluster.notices()::warn);
        return isWhole;
    }
}
