package dev.jangada.restore.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.compare.Quantity;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * Whether a PersistentVolume can be bound to the PersistentVolumeClaim that it names, by the rules of Kubernetes' volume controller. If the
 * claim names the volume too, the controller compares nothing else (syncUnboundClaim).
 */
public final class ClaimMatch {

    private ClaimMatch() {}

    /** Why the claim cannot be bound to the volume; empty if it can. */
    public static Optional<Reason> obstacle(KubeObject volume, KubeObject claim) {
        String other = claim.tree().path("spec").path("volumeName").asText("");
        if (!other.isEmpty() && !other.equals(volume.name())) {
            return Optional.of(
                    Reason.of(RestoreMessage.CLAIM_HAS_OTHER, claim.key().path(), other));
        }
        return other.isEmpty() ? mismatch(volume, claim) : Optional.empty();
    }

    /** What the volume does not have as the claim requests it; empty if everything matches. */
    public static Optional<Reason> mismatch(KubeObject volume, KubeObject claim) {
        JsonNode offered = volume.tree().path("spec");
        JsonNode requested = claim.tree().path("spec");
        String offeredClass = offered.path("storageClassName").asText("");
        String requestedClass = requested.path("storageClassName").asText("");
        if (!offeredClass.equals(requestedClass)) {
            return Optional.of(Reason.of(RestoreMessage.CLAIM_CLASS, claim.key().path(), requestedClass, offeredClass));
        }
        String offeredSize = offered.path("capacity").path("storage").asText("0");
        String requestedSize =
                requested.path("resources").path("requests").path("storage").asText("0");
        if (quantity(offeredSize).compareTo(quantity(requestedSize)) < 0) {
            return Optional.of(Reason.of(RestoreMessage.CLAIM_SIZE, claim.key().path(), requestedSize, offeredSize));
        }
        for (JsonNode mode : requested.path("accessModes")) {
            if (offered.path("accessModes").valueStream().noneMatch(mode::equals)) {
                return Optional.of(
                        Reason.of(RestoreMessage.CLAIM_MODE, claim.key().path(), mode.asText()));
            }
        }
        String volumeMode = requested.path("volumeMode").asText("Filesystem");
        return volumeMode.equals(offered.path("volumeMode").asText("Filesystem"))
                ? Optional.empty()
                : Optional.of(Reason.of(RestoreMessage.CLAIM_MODE, claim.key().path(), volumeMode));
    }

    private static BigDecimal quantity(String text) {
        return Quantity.parse(text).orElse(BigDecimal.ZERO);
    }
}
