package dev.jangada.operations.schedule;

import dev.jangada.backup.status.VolumeStatus;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ConfiguredRules;
import dev.jangada.operations.backup.selection.VolumeSelection;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.schedule.Timetable;
import dev.jangada.volumes.schedule.VolumeRules;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the PVCs that have a shorter interval than the calendar, and which of them are due. Methods throw a {@link dev.jangada.problem.Problem} if they fail. */
final class DueVolumes {

    private final Cluster cluster;
    private final String name;
    private final VolumeRules rules;
    private @Nullable SortedMap<VolumeName, Duration> intervals;

    DueVolumes(Cluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        this.rules = ConfiguredRules.of(cluster.settings());
    }

    /** Lists only namespaces and PVCs, so it includes those that something else excludes. */
    private SortedMap<VolumeName, Duration> intervals() {
        if (intervals == null) {
            intervals = connected(live -> {
                var api = new VolumeApi(live);
                List<KubeObject> claims = Collections.synchronizedList(new ArrayList<>());
                var _ = live.read(
                        VolumeApi.PVC, new VolumeSelection(cluster).options(api).backup(), claims::add);
                claims.removeIf(
                        claim -> claim.tree().at("/status/phase").asText().equals("Pending"));
                var found = new TreeMap<VolumeName, Duration>();
                rules.of(api, claims)
                        .forEach((volume, rule) ->
                                rule.every().filter(rules::isFrequent).ifPresent(every -> found.put(volume, every)));
                return found;
            });
        }
        return intervals;
    }

    private <T> T connected(Function<LiveSource, T> work) {
        try (LiveSource live = cluster.api()
                .openAny(cluster.hosts().find().map(ClusterHosts::hosts).orElse(List.of()))) {
            return work.apply(live);
        }
    }

    /** Changes with the volumes and their intervals. */
    long fingerprint() {
        return intervals().toString().hashCode();
    }

    /** Whether the volumes are those of a run that has backed up all that were due, and no interval has begun since. */
    boolean areAsAt(Instant run, @Nullable Long fingerprint) {
        Instant now = cluster.clock().instant();
        return Long.valueOf(fingerprint()).equals(fingerprint)
                && intervals().values().stream().noneMatch(every -> Timetable.isDue(every, Optional.of(run), now));
    }

    /** The namespaces that have a volume to back up, that with the shortest interval first. */
    List<String> dueNamespaces(Repository repository) {
        Instant now = cluster.clock().instant();
        Map<VolumeName, VolumeSummary> newest =
                Timetable.newest(new VolumeStore(repository).catalog(Optional.of(name)), now);
        List<VolumeName> due = intervals().entrySet().stream()
                .filter(each -> Timetable.isDue(
                        each.getValue(),
                        Optional.ofNullable(newest.get(each.getKey())).map(VolumeSummary::started),
                        now))
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
        List<String> namespaces =
                due.stream().map(VolumeName::namespace).distinct().toList();
        if (namespaces.isEmpty()) {
            return namespaces;
        }
        List<String> wanted = connected(new VolumeSelection(cluster.withNamespaces(namespaces))::wanted);
        return due.stream()
                .filter(volume -> wanted.contains(volume.toString()))
                .map(VolumeName::namespace)
                .distinct()
                .toList();
    }

    /** The namespaces that have no frequent volume, although the records of the runs name one. */
    List<String> formerNamespaces(List<VolumeStatus.Interval> recorded) {
        return recorded.stream()
                .filter(interval -> rules.isFrequent(interval.every()))
                .flatMap(interval -> VolumeName.parse(interval.volume()).stream())
                .map(VolumeName::namespace)
                .distinct()
                .filter(namespace -> intervals().keySet().stream()
                        .noneMatch(volume -> volume.namespace().equals(namespace)))
                .toList();
    }
}
