package dev.jangada.volumes.space;

import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.PackHeader;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.read.BlobReader;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.plan.PathExclusions;
import dev.jangada.volumes.space.VolumeSpace.Growth;
import dev.jangada.volumes.space.VolumeSpace.Namespace;
import dev.jangada.volumes.space.VolumeSpace.Usage;
import dev.jangada.volumes.space.VolumeSpace.Volume;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Walks the backups of each volume from the oldest, so that a blob counts for the backup and the path that have added it. */
final class SpaceCount {

    /** Retention keeps every day for about this long, so the growth is complete. */
    private static final Duration GROWTH_PERIOD = Duration.ofDays(7);

    /** Deeper paths count for the directory above them. */
    private static final int MAX_GROWTH_DEPTH = 3;

    private static final int MAX_GROWTH_PATHS = 100_000;

    /** A path is named if it has this share of the growth, unless a single path in it has {@link #DOMINANT_SHARE} of that. */
    private static final double NAMED_SHARE = 0.1;

    private static final double DOMINANT_SHARE = 0.8;
    private static final String FILES = "/" + VolumeContent.DATA + "/";
    private static final long EMPTY_PACK_BYTES = PackHeader.packLength(List.of());

    private final VolumeStore store;
    private final BlobReader blobs;
    private final MasterIndex index;
    private final Ledger volumes;
    private final Ledger namespaces;
    private final Map<String, Long> added = new HashMap<>();
    private boolean isGrowth;

    SpaceCount(VolumeStore store, Repository repository) {
        this.store = store;
        this.index = repository.reloadIndex();
        this.blobs = repository.blobs();
        this.volumes = new Ledger(index.size());
        this.namespaces = new Ledger(index.size());
    }

    List<Namespace> of(List<VolumeBackup> own) {
        var grouped = new TreeMap<String, Map<VolumeName, List<VolumeBackup>>>();
        own.forEach(backup -> grouped.computeIfAbsent(backup.name().namespace(), _ -> new TreeMap<>())
                .computeIfAbsent(backup.name(), _ -> new ArrayList<>())
                .add(backup));
        // What is exclusive is known only at the end.
        var results = new ArrayList<Supplier<Namespace>>();
        grouped.forEach((name, its) -> {
            Ledger.Account account = namespaces.open();
            List<Supplier<Volume>> counted =
                    its.values().stream().map(this::count).toList();
            results.add(() -> {
                List<Volume> all = counted.stream().map(Supplier::get).toList();
                long daily = all.stream()
                        .mapToLong(volume -> volume.usage().dailyBytes())
                        .sum();
                return new Namespace(name, new Usage(account.bytes, daily, account.exclusiveBytes), all);
            });
        });
        var _ = namespaces.open();
        var _ = volumes.open();
        Set<Id> counted = own.stream().map(VolumeBackup::id).collect(Collectors.toSet());
        store.catalog(Optional.empty()).all().stream()
                .filter(other -> !counted.contains(other.id()))
                .forEach(other -> walk(other.tree(), "", 0));
        return results.stream().map(Supplier::get).toList();
    }

    private Supplier<Volume> count(List<VolumeBackup> all) {
        Ledger.Account account = volumes.open();
        List<VolumeBackup> history =
                all.stream().filter(backup -> !backup.isUndoCopy()).toList();
        Instant weekAgo = store.clock().instant().minus(GROWTH_PERIOD);
        Instant since = all.getFirst().time();
        long grown = 0;
        added.clear();
        for (VolumeBackup backup : history) {
            isGrowth = backup.time().isAfter(weekAgo) && !backup.equals(history.getFirst());
            long bytes = walk(backup.tree(), "", 0);
            grown += isGrowth ? bytes : 0;
            since = isGrowth ? since : backup.time();
        }
        isGrowth = false;
        all.stream().filter(VolumeBackup::isUndoCopy).forEach(copy -> walk(copy.tree(), "", 0));
        // Backups that are minutes apart say nothing about a day.
        double days = grown == 0
                ? 1
                : Math.max(1, Duration.between(since, history.getLast().time()).toMinutes() / (24 * 60.0));
        long daily = Math.round(grown / days);
        List<Growth> growth = causes(grown).entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(cause -> new Growth(
                        cause.getKey(),
                        Math.round(cause.getValue() / days),
                        exclusion(history.getLast(), cause.getKey())))
                .toList();
        return () -> new Volume(
                all.getFirst().name(), all.size(), new Usage(account.bytes, daily, account.exclusiveBytes), growth);
    }

    /** Returns the bytes below a directory that the volume did not have. */
    private long walk(Id tree, String path, int depth) {
        long own = add(Blob.tree(tree));
        if (own == 0) {
            return 0;
        }
        var bytes = new AtomicLong(own);
        blobs.forEachNode(tree, node -> {
            long below = node.subtree()
                    .map(id -> walk(id, path + "/" + node.name(), depth + 1))
                    .orElseGet(() -> node.content().stream()
                            .mapToLong(id -> add(Blob.data(id)))
                            .sum());
            bytes.addAndGet(below);
            boolean isNamed = node.subtree().isPresent() ? depth <= MAX_GROWTH_DEPTH : depth == 1;
            if (isGrowth && below > 0 && isNamed && (path + "/").startsWith(FILES)) {
                String name = (path + "/" + node.name()).substring(FILES.length());
                if (added.size() < MAX_GROWTH_PATHS
                        || added.containsKey(name)
                        || (depth == 1 && node.subtree().isPresent())) {
                    added.merge(name, below, Long::sum);
                }
            }
        });
        return bytes.get();
    }

    /** Returns what a blob and its entry in the header take of a pack; 0 if the volume has it already. */
    private long add(Blob blob) {
        int number = index.ordinal(blob);
        if (volumes.has(number)) {
            return 0;
        }
        long bytes = PackHeader.packLength(List.of(index.find(blob).getFirst().packed())) - EMPTY_PACK_BYTES;
        volumes.add(number, bytes);
        namespaces.add(number, bytes);
        return bytes;
    }

    private Map<String, Long> causes(long grown) {
        added.values().removeIf(bytes -> bytes < NAMED_SHARE * grown);
        var causes = new TreeMap<String, Long>();
        new TreeMap<>(added).forEach((path, bytes) -> {
            if (causes.keySet().stream().noneMatch(above -> path.startsWith(above + "/"))
                    && added.entrySet().stream()
                            .noneMatch(inner -> inner.getKey().startsWith(path + "/")
                                    && inner.getValue() >= DOMINANT_SHARE * bytes)) {
                causes.put(path, bytes);
            }
        });
        return causes;
    }

    private Optional<String> exclusion(VolumeBackup newest, String path) {
        if (newest.summary().database().isPresent() || !path.matches("(?U)\\w[\\w ./@+-]*(?<! )|\\.[\\w./@+-]+")) {
            return Optional.empty();
        }
        // The only directory of a volume, such as its subPath, is all its data.
        var top = new HashSet<String>();
        store.content(newest).files().list("", node -> {
            if (top.size() < 2 && !node.name().equals("lost+found")) {
                top.add(node.name());
            }
        });
        if (top.equals(Set.of(path))) {
            return Optional.empty();
        }
        String current = store.record(newest)
                .claim()
                .map(pvc -> VolumeApi.annotation(pvc.tree(), PathExclusions.ANNOTATION))
                .orElse("");
        return Optional.of(PathExclusions.ANNOTATION + "="
                + (current.isBlank() ? "" : current.strip().replace('\n', ',') + ",") + path);
    }
}
