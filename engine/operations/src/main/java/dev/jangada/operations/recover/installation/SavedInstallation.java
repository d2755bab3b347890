package dev.jangada.operations.recover.installation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.format.BackedUpHost;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.hosts.BackedUpFiles;
import dev.jangada.hosts.facts.ControlPlaneSettings;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.restore.SavedFiles;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.installation.SavedControlPlane;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.images.StoredImages;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** How the cluster of a backup was installed. The repository must stay open. */
public final class SavedInstallation {

    /** Only Kubespray writes this file. */
    private static final String OF_KUBESPRAY = "/etc/kubernetes/kubelet.env";

    private final Cluster cluster;
    private final Backups backups;
    private final Backup backup;
    private final Map<String, SavedFiles> files = new LinkedHashMap<>();
    private final Map<String, ControlPlaneSettings> hosts = new LinkedHashMap<>();

    /** @throws Problem if the backup is damaged */
    public SavedInstallation(Cluster cluster, Repository repository, Backup backup) {
        this.cluster = cluster;
        this.backups = new Backups(repository);
        this.backup = backup;
        for (String host : BackedUpFiles.hosts(repository, backup)) {
            SavedFiles saved = BackedUpFiles.of(repository, backup, host);
            var settings = new ControlPlaneSettings(saved::read);
            if (settings.component(StaticPod.API_SERVER).isPresent()) {
                files.put(host, saved);
                hosts.put(host, settings);
            }
        }
    }

    Backup backup() {
        return backup;
    }

    /** The control plane nodes, and the names of all Nodes. */
    public SavedControlPlane controlPlane() {
        Set<String> nodes = ConcurrentHashMap.newKeySet();
        if (!hosts.isEmpty()) {
            try (ObjectSource objects = backups.open(backup)) {
                objects.kinds().find(new GroupKind("", "Node")).ifPresent(kind -> {
                    var _ = objects.read(kind, Selection.ALL, node -> nodes.add(node.name()));
                });
            } catch (Problem damaged) {
                // etcd can be recovered from a backup whose objects cannot be read.
                cluster.notices().detail(damaged);
            }
        }
        return new SavedControlPlane(hosts, nodes);
    }

    /** The files of a control plane node, or else those of another one. */
    SavedFiles files(String host) {
        return files.getOrDefault(host, files.values().iterator().next());
    }

    /** @throws Problem if they cannot be read */
    Optional<StoredImages> images() {
        var store = new VolumeStore(backups.repository());
        return StoredImages.newest(
                store,
                store.catalog(Optional.of(backup.cluster())).history(VolumeName.IMAGES).stream()
                        .filter(new AsOf.OfBackup(backup)::admits)
                        .toList(),
                cluster.notices()::warn);
    }

    boolean isOfKubespray() {
        return files.values().stream()
                .anyMatch(saved -> saved.stat(OF_KUBESPRAY).isPresent());
    }

    /** The names of the DaemonSets in {@code kube-system}. */
    Set<String> systemDaemonSets() {
        Set<String> names = ConcurrentHashMap.newKeySet();
        try (ObjectSource objects = backups.open(backup)) {
            objects.kinds().find(new GroupKind("apps", "DaemonSet")).ifPresent(kind -> {
                var _ = objects.read(
                        kind,
                        Selection.ALL.withNamespaces(List.of(Glob.of("kube-system")), List.of()),
                        set -> names.add(set.name()));
            });
        } catch (Problem damaged) {
            cluster.notices().detail(damaged);
        }
        return names;
    }

    /** The addresses at which Jangada reached the hosts then. */
    Map<String, String> sshAddresses() {
        return backups.manifest(backup).hostFiles().hosts().stream()
                .collect(Collectors.toMap(BackedUpHost::name, BackedUpHost::address, (one, _) -> one));
    }

    /** kubeadm's ClusterConfiguration. The settings may have left it out of the objects, but not out of etcd. */
    Optional<ObjectNode> clusterConfiguration() {
        try (ObjectSource objects = backups.open(backup)) {
            Optional<ObjectNode> found = clusterConfiguration(objects);
            if (found.isPresent() || !backup.withEtcd()) {
                return found;
            }
        }
        try (ObjectSource etcd =
                backups.openEtcd(backup, OptionalLong.empty(), cluster.api().etcdReadOptions())) {
            return clusterConfiguration(etcd);
        }
    }

    private static Optional<ObjectNode> clusterConfiguration(ObjectSource objects) {
        return objects.kinds()
                .find(new GroupKind("", "ConfigMap"))
                .flatMap(kind -> objects.get(kind, "kube-system", "kubeadm-config"))
                .map(map -> KubeYaml.read(
                        map.tree().at("/data/ClusterConfiguration").asText("{}")))
                .filter(document -> document.has("apiVersion"))
                .map(ObjectNode.class::cast);
    }
}
