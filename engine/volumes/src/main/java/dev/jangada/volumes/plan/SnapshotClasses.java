package dev.jangada.volumes.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.StorageClassFacts;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.volumes.mount.VolumeApi;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Chooses the VolumeSnapshotClass for a CSI driver. */
final class SnapshotClasses {
    /** Its snapshot is a tar archive of the files in use, which is not one point in time. */
    private static final String NFS_DRIVER = "nfs.csi.k8s.io";

    /** Without the parameter {@code type: snap}, it uploads a backup to Longhorn's own backup target. */
    private static final String LONGHORN_DRIVER = "driver.longhorn.io";

    private static final Comparator<JsonNode> PREFERRED_FIRST = Comparator.<JsonNode, Boolean>comparing(each ->
                    !VolumeApi.label(each, "velero.io/csi-volumesnapshot-class").equals("true"))
            .thenComparing(each -> !VolumeApi.annotation(each, "snapshot.storage.kubernetes.io/is-default-class")
                    .equals("true"))
            .thenComparing(VolumeApi::name);

    private final List<JsonNode> classes = new ArrayList<>();
    private final Set<String> needingRealClaims = new HashSet<>();

    SnapshotClasses(VolumeApi api, boolean isAllowed) {
        if (isAllowed && api.serves(VolumeApi.SNAPSHOT_CLASS)) {
            api.list(VolumeApi.SNAPSHOT_CLASS, Selection.ALL, classes::add);
        }
        classes.sort(PREFERRED_FIRST);
        if (!classes.isEmpty()) {
            // Without the permission, the snapshot is tried, and the files are copied if it cannot be mounted.
            var _ = api.listIfAllowed(StorageClassFacts.KIND, Selection.ALL, storageClass -> {
                if (StorageClassFacts.of(storageClass.tree()).refersToPvcName()) {
                    needingRealClaims.add(storageClass.name());
                }
            });
        }
    }

    /** Whether a storage class depends on the name, labels or annotations of a PVC, which the temporary PVC of a snapshot lacks. */
    boolean needsRealClaim(String storageClass) {
        return needingRealClaims.contains(storageClass);
    }

    /**
     * The class for a driver; empty if none is suitable.
     *
     * @param warnings gets one if the driver has classes, but only unsuitable ones
     */
    Optional<String> of(String driver, Consumer<LocalizedMessage> warnings) {
        List<JsonNode> matching = classes.stream()
                .filter(each -> each.path("driver").asText().equals(driver) && !driver.equals(NFS_DRIVER))
                .toList();
        boolean isLonghorn = driver.equals(LONGHORN_DRIVER);
        // With the policy Retain, every backup would leave a snapshot in the storage.
        Optional<String> chosen = matching.stream()
                .filter(each -> each.path("deletionPolicy").asText().equals("Delete"))
                .filter(each ->
                        !isLonghorn || each.at("/parameters/type").asText().equals("snap"))
                .map(VolumeApi::name)
                .findFirst();
        if (chosen.isEmpty() && !matching.isEmpty()) {
            warnings.accept(LocalizedMessage.of(
                    isLonghorn ? PlanWarning.SNAPSHOT_CLASS_OF_LONGHORN : PlanWarning.SNAPSHOT_CLASS_RETAINS, driver));
        }
        return chosen;
    }
}
