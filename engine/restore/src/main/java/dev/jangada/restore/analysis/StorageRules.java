package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.compare.Quantity;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.data.VolumeUsers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** What happens to PVCs, volumes and stored custom resources. */
final class StorageRules {
    private static final Pattern ORDINAL = Pattern.compile("0|[1-9][0-9]{0,8}");

    private final TargetState state;

    StorageRules(TargetState state) {
        this.state = state;
    }

    /**
     * Names the PVCs that a StatefulSet with {@code whenScaled: Delete} loses. The controller makes each Pod outside the ordinal range the
     * owner of its PVCs, and deletes the Pod (updateClaimOwnerRefForSetAndPod in pkg/controller/statefulset).
     */
    void scaleDown(Write write, ObjectKey set, Workload before, Workload after) {
        for (String template : after.pvcsDeletedWhenScaled()) {
            String prefix = template + "-" + set.name() + "-";
            try {
                for (TargetState.Pvc pvc : state.pvcs(set.namespace())) {
                    String name = pvc.key().name();
                    String suffix = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
                    if (ORDINAL.matcher(suffix).matches()
                            && isCondemned(set, Integer.parseInt(suffix), before, after)) {
                        write.add(ConsequenceType.PVC_DELETED_BY_SCALE_DOWN, pvc.key(), pvc.volume());
                    }
                }
            } catch (Problem cannotList) {
                // The names follow from the ordinals. Naming them makes the write fail unless their volumes can be
                // retained.
                nameByOrdinal(write, set, prefix, before, after);
            }
        }
    }

    /** Names the PVCs that are lost when an autoscaler lowers the replicas after the write, also those that the restore creates first. */
    void scaleDownByAutoscaler(Write write, ObjectKey set, Workload before, Workload after) {
        scaleDown(write, set, before, after);
        after.pvcsDeletedWhenScaled()
                .forEach(template -> nameByOrdinal(write, set, template + "-" + set.name() + "-", before, after));
    }

    private static void nameByOrdinal(Write write, ObjectKey set, String prefix, Workload before, Workload after) {
        IntStream.range(before.firstOrdinal(), before.firstOrdinal() + before.replicas())
                .filter(ordinal -> !after.hasOrdinal(ordinal))
                .mapToObj(ordinal -> new ObjectKey(RestoredKinds.PVC, set.namespace(), prefix + ordinal))
                .filter(pvc -> !write.has(ConsequenceType.PVC_DELETED_BY_SCALE_DOWN, pvc))
                .forEach(pvc -> write.add(ConsequenceType.PVC_DELETED_BY_SCALE_DOWN, pvc, ""));
    }

    /** A Pod outside the old range counts too: an earlier scale-down may be in progress, or the Pod may be an orphan. */
    private boolean isCondemned(ObjectKey set, int ordinal, Workload before, Workload after) {
        return !after.hasOrdinal(ordinal)
                && (before.hasOrdinal(ordinal)
                        || state.pods(set.namespace()).stream()
                                .anyMatch(pod -> pod.name().equals(set.name() + "-" + ordinal)));
    }

    /** Why a write must not be made: it would start Pods on a PVC that another restore has partly overwritten, or unmark that PVC. */
    Optional<Reason> incompleteData(Write write) {
        if (write.kind().equals(RestoredKinds.PVC) && !write.isCreate() && !write.isDelete()) {
            return Optional.of(DataMarks.incompleteSince(write.before()))
                    .filter(restore -> !restore.isEmpty())
                    .map(restore -> Reason.of(RestoreMessage.DATA_INCOMPLETE, restore));
        }
        if (write.isDelete() || !VolumeUsers.startsPodsWithPvcs(write.kind(), write.after())) {
            return Optional.empty();
        }
        try {
            return state.pvcs(write.namespace()).stream()
                    .filter(pvc -> !pvc.incompleteSince().isEmpty()
                            && PodTemplates.mounts(write.after(), pvc.key().name()))
                    .findFirst()
                    .map(pvc -> Reason.of(
                            RestoreMessage.MOUNTS_INCOMPLETE_DATA, pvc.key().path(), pvc.incompleteSince()));
        } catch (Problem cannotList) {
            // A user who may restore only workloads must still be able to.
            System.getLogger(StorageRules.class.getName())
                    .log(System.Logger.Level.DEBUG, "PVCs in " + write.namespace(), cannotList);
            return Optional.empty();
        }
    }

    void pvc(Write write) {
        String size = "/spec/resources/requests/storage";
        if (write.isDelete()) {
            write.add(
                    ConsequenceType.PVC_DELETED,
                    write.before().at("/spec/volumeName").asText(""));
        } else if (write.entry().writesData()) {
            // The plan has a section of its own for volumes that get their data.
            return;
        } else if (write.isCreate()) {
            String volume = write.after().at("/spec/volumeName").asText("");
            write.add(volume.isEmpty() ? ConsequenceType.VOLUME_EMPTY : ConsequenceType.VOLUME_REATTACHED, volume);
        } else if (quantity(write.after().at(size))
                        .compareTo(quantity(write.before().at(size)))
                > 0) {
            write.add(
                    ConsequenceType.VOLUME_EXPANDED,
                    Write.transition(
                            write.before().at(size).asText(),
                            write.after().at(size).asText()));
        }
    }

    private static BigDecimal quantity(JsonNode value) {
        return Quantity.parse(value.asText()).orElse(BigDecimal.ZERO);
    }

    void volume(Write write) {
        String policy = "/spec/persistentVolumeReclaimPolicy";
        if (write.isDelete()) {
            write.add(ConsequenceType.VOLUME_DELETED);
        } else if (write.uses(UpdateStrategy.REBIND_VOLUME)) {
            JsonNode claim = write.after().at("/spec/claimRef");
            write.add(
                    ConsequenceType.VOLUME_REATTACHED,
                    new ObjectKey(
                            RestoredKinds.PVC,
                            claim.path("namespace").asText(),
                            claim.path("name").asText()),
                    write.key().name());
        } else if (write.changes(policy) && write.after().at(policy).asText().equals("Delete")) {
            write.add(ConsequenceType.RECLAIM_POLICY_DELETE);
        }
    }

    /** Names the versions and fields that a CustomResourceDefinition loses. The API server prunes fields that the schema does not have. */
    static void definition(Write write) {
        if (!write.isUpdate()) {
            return;
        }
        var lost = new ArrayList<String>();
        String schema = "/schema/openAPIV3Schema";
        for (JsonNode version : write.before().at("/spec/versions")) {
            write.after()
                    .at("/spec/versions")
                    .valueStream()
                    .filter(other -> other.path("name").equals(version.path("name")))
                    .findFirst()
                    .ifPresentOrElse(
                            other -> lostFields(
                                    version.path("name").asText(), version.at(schema), other.at(schema), lost),
                            () -> lost.add(version.path("name").asText()));
        }
        if (!lost.isEmpty()) {
            write.add(
                    ConsequenceType.SCHEMA_FIELDS_REMOVED,
                    lost.getFirst() + (lost.size() > 1 ? ", +" + (lost.size() - 1) : ""));
        }
    }

    private static void lostFields(String path, JsonNode before, JsonNode after, List<String> lost) {
        String preserves = "x-kubernetes-preserve-unknown-fields";
        if (after.path(preserves).asBoolean()) {
            return;
        }
        if (before.path(preserves).asBoolean()) {
            lost.add(path + ".*");
        }
        for (var field : before.path("properties").properties()) {
            JsonNode kept = after.path("properties").path(field.getKey());
            if (kept.isMissingNode()) {
                lost.add(path + "." + field.getKey());
            } else {
                lostFields(path + "." + field.getKey(), field.getValue(), kept, lost);
            }
        }
        for (String nested : List.of("items", "additionalProperties")) {
            if (before.path(nested).isObject()) {
                lostFields(path, before.path(nested), after.path(nested), lost);
            }
        }
    }
}
