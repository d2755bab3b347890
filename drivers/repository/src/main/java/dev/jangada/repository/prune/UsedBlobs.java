package dev.jangada.repository.prune;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.check.PackChecker;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.PackedBlob;
import dev.jangada.repository.index.BlobLocation;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.read.BlobReader;
import dev.jangada.repository.read.BoundedTreeReader;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The blobs that snapshots need, with one bit for each. During the search, every tree takes another 100 bytes. */
final class UsedBlobs {

    private final Backend backend;
    private final MasterIndex index;
    private final Set<Id> damaged;
    private final BoundedTreeReader trees;
    private final PackChecker checker;
    private final BitSet used = new BitSet();
    private final Map<Id, Set<Blob>> lost = new ConcurrentHashMap<>();
    private final Map<Id, PackQuality> worths = new ConcurrentHashMap<>();
    private final Comparator<BlobLocation> bestFirst = Comparator.comparing(
                    (BlobLocation place) -> knownAsDamaged(place.pack()))
            .thenComparing(place -> worth(place.pack()))
            .thenComparing(BlobLocation::pack)
            .thenComparingLong(place -> place.packed().offset());

    UsedBlobs(Backend backend, MasterIndex index, BlobReader blobs, PackChecker checker) {
        this.checker = checker;
        this.backend = backend;
        this.index = index;
        this.damaged = index.distrusted();
        this.trees = new BoundedTreeReader(blobs);
    }

    /**
     * Adds all blobs that some trees and everything below them need.
     *
     * @throws Problem if one of them is missing
     */
    void addBelow(Collection<Id> roots) {
        Set<Id> level = new HashSet<>(roots);
        Set<Id> seen = ConcurrentHashMap.newKeySet();
        while (!level.isEmpty()) {
            seen.addAll(level);
            Set<Id> next = ConcurrentHashMap.newKeySet();
            Workers.forEach(level, backend.connections(), id -> {
                add(Blob.tree(id));
                trees.forEachNode(id, node -> {
                    node.content().forEach(content -> add(Blob.data(content)));
                    node.subtree().filter(tree -> !seen.contains(tree)).ifPresent(next::add);
                });
            });
            level = next;
        }
    }

    private void add(Blob blob) {
        int ordinal = index.ordinal(blob);
        if (ordinal < 0) {
            throw damaged(blob.id().brief());
        }
        synchronized (used) {
            used.set(ordinal);
        }
    }

    /**
     * Returns the blobs that are needed from a pack. Of a blob that is in several packs, only the intact copy in the best pack counts (see {@link PackQuality}), independent of the order of index files. So packs that an earlier prune has
     * rewritten are not rewritten again because the originals are under retention.
     *
     * <p>Once a blob has been copied to a new, indexed pack, it is no longer needed from the old one.
     */
    List<PackedBlob> neededFrom(Id pack, List<PackedBlob> all) {
        return all.stream()
                .filter(packed ->
                        isUsed(packed.blob()) && places(packed.blob()).contains(new BlobLocation(pack, packed)))
                .toList();
    }

    private boolean isUsed(Blob blob) {
        return used.get(index.ordinal(blob));
    }

    private List<BlobLocation> places(Blob blob) {
        List<BlobLocation> places = index.find(blob);
        if (places.size() == 1) {
            return places;
        }
        // The other copies are deleted, so the chosen one must be intact, whatever is known about its pack.
        // If none can be read, all stay: one that is archived or on a failing disk may come back.
        return places.stream()
                .sorted(bestFirst)
                .filter(place ->
                        !index.isArchived(place.pack()) && !lostIn(place.pack()).contains(blob))
                .findFirst()
                .map(List::of)
                .orElse(places);
    }

    /** Whether a pack was known to be corrupt or missing before the prune. */
    boolean knownAsDamaged(Id pack) {
        return damaged.contains(pack);
    }

    /** Returns the blobs that cannot be read from a pack. Reads it once, and not from the cache. */
    Set<Blob> lostIn(Id pack) {
        Set<Blob> known = lost.get(pack);
        if (known == null) {
            known = checker.lostBlobs(pack, index.blobs(pack));
            lost.put(pack, known);
        }
        return known;
    }

    /** Computed for all packs with needed blobs during planning, and constant afterwards. */
    private PackQuality worth(Id pack) {
        return worths.computeIfAbsent(pack, this::weigh);
    }

    private PackQuality weigh(Id pack) {
        List<PackedBlob> all = index.blobs(pack);
        long bytes = all.stream().mapToLong(PackedBlob::length).sum();
        long needed = all.stream()
                .filter(packed -> isUsed(packed.blob()))
                .mapToLong(PackedBlob::length)
                .sum();
        boolean mixed =
                all.stream().map(packed -> packed.blob().type()).distinct().count() > 1;
        return new PackQuality(mixed, (double) needed / bytes, bytes);
    }

    Problem damaged(String what) {
        return new Problem(ExitCode.CORRUPT, RepositoryMessage.PRUNE_UNSOUND, backend.location(), what);
    }
}
