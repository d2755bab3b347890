package dev.jangada.server.data;

import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.operations.repository.contents.NamespaceProtection;
import dev.jangada.operations.repository.contents.OpenIncidents;
import dev.jangada.operations.repository.contents.VolumeInventory;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The namespaces of a cluster, as every page shows them.
 *
 * @param all worst first
 */
public record NamespaceList(NamespaceProtection.Known known, List<NamespaceProtection> all) {

    /**
     * Reads all parts at the same time.
     *
     * @param earliest older data is read again
     * @param timeout how long to wait for the status and the mass deletions
     * @param status changes the status to what the user may see
     * @throws Problem if the repository cannot be read
     */
    public static NamespaceList read(
            ClusterData data,
            Instant earliest,
            Duration timeout,
            UnaryOperator<ClusterStatus> status,
            Supplier<List<VolumeInventory.Volume>> volumes) {
        Stream.of(data.status(), data.changes().recent(), data.namespaces(), data.backups())
                .forEach(part -> {
                    var _ = part.since(earliest, Duration.ZERO);
                });
        Optional<Set<String>> live = NamespaceProtection.namesIn(data::openCluster);
        BackupList list = data.backups().require(earliest);
        CachedValue.Known<ClusterStatus> checked = data.status().since(earliest, timeout);
        Optional<ClusterStatus> whole =
                checked.value().filter(_ -> checked.isWhole()).map(status);
        var known = new NamespaceProtection.Known(
                data.namespaces().require(earliest),
                live,
                volumes.get(),
                list.holds(),
                whole,
                data.changes()
                        .recent()
                        .since(earliest, timeout)
                        .value()
                        .map(summary ->
                                OpenIncidents.of(summary, list.restores(), whole.flatMap(ClusterStatus::missing))));
        return new NamespaceList(known, NamespaceProtection.of(known));
    }

    public Optional<NamespaceProtection> find(String name) {
        return all.stream().filter(one -> one.name().equals(name)).findFirst();
    }

    /** The namespaces that have lost something, the latest loss first. */
    public List<NamespaceProtection> withLosses() {
        return all.stream()
                .filter(one -> one.beforeLoss().isPresent())
                .sorted(Comparator.comparing((NamespaceProtection one) ->
                                one.beforeLoss().orElseThrow().time())
                        .reversed())
                .toList();
    }
}
