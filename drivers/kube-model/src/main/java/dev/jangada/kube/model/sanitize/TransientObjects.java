package dev.jangada.kube.model.sanitize;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.GroupKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Recognizes objects that only describe a temporary state, such as events and leader elections. */
final class TransientObjects {

    /** Kinds of which every object is transient. */
    static final Set<GroupKind> KINDS = Set.of(
            new GroupKind("", "Event"),
            new GroupKind("coordination.k8s.io", "Lease"),
            new GroupKind("coordination.k8s.io", "LeaseCandidate"),
            new GroupKind("certificates.k8s.io", "CertificateSigningRequest"),
            new GroupKind("certificates.k8s.io", "PodCertificateRequest"),
            new GroupKind("networking.k8s.io", "IPAddress"),
            new GroupKind("storage.k8s.io", "VolumeAttachment"),
            new GroupKind("storage.k8s.io", "CSINode"),
            new GroupKind("storage.k8s.io", "CSIStorageCapacity"),
            new GroupKind("resource.k8s.io", "ResourceSlice"),
            new GroupKind("resource.k8s.io", "ResourcePoolStatusRequest"),
            new GroupKind("internal.apiserver.k8s.io", "StorageVersion"),
            new GroupKind("storagemigration.k8s.io", "StorageVersionMigration"),
            // Requests to Velero and their records. Without its status, Velero would run each of them again.
            new GroupKind("velero.io", "Backup"),
            new GroupKind("velero.io", "Restore"),
            new GroupKind("velero.io", "BackupRepository"),
            new GroupKind("velero.io", "DeleteBackupRequest"),
            new GroupKind("velero.io", "DownloadRequest"),
            new GroupKind("velero.io", "ServerStatusRequest"),
            new GroupKind("velero.io", "PodVolumeBackup"),
            new GroupKind("velero.io", "PodVolumeRestore"),
            new GroupKind("velero.io", "DataUpload"),
            new GroupKind("velero.io", "DataDownload"),
            new GroupKind("metrics.k8s.io", "NodeMetrics"),
            new GroupKind("metrics.k8s.io", "PodMetrics"));

    /** The annotation that older client libraries use for leader elections. */
    private static final String LEADER = "control-plane.alpha.kubernetes.io/leader";

    /** The annotations that Patroni uses to elect the leader of a PostgreSQL cluster. */
    private static final List<String> PATRONI_LEADER = List.of("leader", "acquireTime", "renewTime", "ttl");

    /** The end of the names of the Pods, PVCs and VolumeSnapshots that exist only while Jangada copies volume data. */
    private static final Predicate<String> IS_HELPER_NAME =
            Pattern.compile("-jangada-\\p{XDigit}{8}$").asPredicate();

    /** The kinds of those objects and of what they are bound to, with the field that has such a name. */
    private static final Map<GroupKind, String> HELPER_NAMES = Map.of(
            SanitizedKinds.POD, "/metadata/name",
            SanitizedKinds.PERSISTENT_VOLUME_CLAIM, "/metadata/name",
            SanitizedKinds.PERSISTENT_VOLUME, "/spec/claimRef/name",
            VolumeSnapshots.SNAPSHOT, "/metadata/name",
            VolumeSnapshots.CONTENT, "/spec/volumeSnapshotRef/name");

    private TransientObjects() {}

    /** Whether some objects of a kind are transient and others are not, so that one has to look. */
    static boolean maybe(GroupKind kind, String namespace) {
        if (kind.equals(SanitizedKinds.NAMESPACE) || DrillNamespaces.includes(namespace)) {
            return true;
        }
        return kind.equals(SanitizedKinds.SECRET)
                ? namespace.equals("kube-system")
                : kind.equals(SanitizedKinds.CONFIG_MAP)
                        || kind.equals(SanitizedKinds.ENDPOINTS)
                        || HELPER_NAMES.containsKey(kind);
    }

    static boolean isTransient(GroupKind kind, JsonNode tree) {
        if (DrillNamespaces.includes(tree.path("metadata")
                        .path(kind.equals(SanitizedKinds.NAMESPACE) ? "name" : "namespace")
                        .asText())
                || (kind.equals(SanitizedKinds.PERSISTENT_VOLUME)
                        && DrillNamespaces.includes(
                                tree.at("/spec/claimRef/namespace").asText()))) {
            return true;
        }
        if (kind.equals(SanitizedKinds.SECRET)) {
            // Bootstrap tokens, with which nodes join this cluster; valid for a day by default.
            return tree.path("type").asText().equals("bootstrap.kubernetes.io/token")
                    && tree.path("metadata").path("namespace").asText().equals("kube-system");
        }
        String helperName = HELPER_NAMES.get(kind);
        if (helperName != null) {
            // A restore retains the PV that it fills, and hands it over to the real PVC afterwards.
            return IS_HELPER_NAME.test(tree.at(helperName).asText())
                    && !tree.at("/spec/persistentVolumeReclaimPolicy").asText().equals("Retain");
        }
        boolean canElect = kind.equals(SanitizedKinds.CONFIG_MAP) || kind.equals(SanitizedKinds.ENDPOINTS);
        JsonNode annotations = tree.path("metadata").path("annotations");
        return canElect
                && (annotations.has(LEADER) || PATRONI_LEADER.stream().allMatch(annotations::has))
                && tree.path("data").isEmpty()
                && tree.path("binaryData").isEmpty()
                && tree.path("subsets").isEmpty();
    }
}
