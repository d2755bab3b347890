package dev.jangada.operations.model;

import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.volumes.store.VolumeName;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the cluster held at one time, and what a backup could read of it. Subjects are named as {@code --accept} names them.
 *
 * @param time the true time
 * @param keys the last put of each key in etcd
 * @param hosts the keys of each host that is configured and can be reached
 * @param volumes the files that each PVC shows, without the excluded ones
 * @param readableVolumes the PVCs on the nodes of {@code hosts}
 * @param suspect the subjects whose data is not what the user wants to keep
 */
record Truth(
        Instant time,
        SortedMap<String, Change> keys,
        boolean hasEtcd,
        Map<String, Map<String, String>> hosts,
        Map<String, Map<String, String>> volumes,
        Set<String> readableVolumes,
        Set<String> suspect) {

    static Truth of(FakeCluster cluster, UserChoices choices, Instant time, Set<String> suspect) {
        var hosts = new TreeMap<String, Map<String, String>>();
        choices.hosts.stream()
                .filter(host -> !cluster.unreachableHosts.contains(host))
                .forEach(host -> hosts.put(host, cluster.hostKeys(host).content()));
        var volumes = new TreeMap<String, Map<String, String>>();
        var readable = new TreeSet<String>();
        for (FakeVolume volume : cluster.volumes()) {
            Map<String, String> files = volume.visible().content();
            files.keySet().removeIf(choices::excludes);
            volumes.put(volume.name, files);
            if (hosts.containsKey(volume.node)) {
                readable.add(volume.name);
            }
        }
        if (choices.hasImages) {
            volumes.put(VolumeName.IMAGES.toString(), cluster.images.blobs());
            readable.add(VolumeName.IMAGES.toString());
        }
        return new Truth(
                time,
                cluster.keys().live(),
                choices.hasEtcd && !cluster.isEtcdRefusing,
                hosts,
                volumes,
                readable,
                Set.copyOf(suspect));
    }

    /** Whether a copy of a subject from this time is a good one. Nothing is, with a wrong clock or from another cluster. */
    boolean isGood(String subject) {
        return !suspect.contains(subject) && !suspect.contains("clock") && !suspect.contains("cluster");
    }
}
