package dev.jangada.kube.cluster.storage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.KubeObject;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The CSI drivers that keep their volumes on the disks of the cluster's own nodes, and so lose them with the hosts. */
public enum ClusterStorage {
    LONGHORN("driver[.]longhorn[.]io"),
    /** Rook puts its namespace before the name of the driver. It does so for an external Ceph too. */
    ROOK(".+[.](rbd|cephfs)[.]csi[.]ceph[.]com"),
    OTHER(
            "(local|zfs|cstor|jiva)[.]csi[.]openebs[.]io|io[.]openebs[.]csi-mayastor|topolvm[.](io|cybozu[.]com)|linstor[.]csi[.]linbit[.]com");

    /** Longhorn's other kinds describe its disks and volumes. */
    private static final Set<String> LONGHORN_CONFIGURATION =
            Set.of("Setting", "RecurringJob", "BackupTarget", "BackingImage");

    private static final Set<String> CREATED_BY_ROOK =
            Set.of("Secret", "ConfigMap", "Service", "Deployment", "Job", "PersistentVolumeClaim");

    private final String drivers;

    ClusterStorage(String drivers) {
        this.drivers = drivers;
    }

    public static Optional<ClusterStorage> of(String driver) {
        return Stream.of(values())
                .filter(system -> driver.matches(system.drivers))
                .findFirst();
    }

    /** Whether a PersistentVolume has such a driver, or another one that ties it to a node. */
    public static boolean hasVolume(JsonNode volume) {
        return of(volume.at("/spec/csi/driver").asText()).isPresent()
                || (volume.path("spec").has("csi")
                        && volume.at("/spec/nodeAffinity").findValuesAsText("key").stream()
                                .anyMatch(label -> label.matches(".*/(hostname|node|nodename)")));
    }

    /** Whether an object is the state of Longhorn or Rook, which is wrong in any other installation. */
    public static boolean isInternal(KubeObject object) {
        if (object.groupKind().group().equals("longhorn.io")) {
            return !LONGHORN_CONFIGURATION.contains(object.kind());
        }
        return CREATED_BY_ROOK.contains(object.kind())
                && object.tree()
                        .at("/metadata/ownerReferences")
                        .findValuesAsText("kind")
                        .contains("CephCluster");
    }
}
