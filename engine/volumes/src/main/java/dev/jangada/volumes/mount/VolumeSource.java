package dev.jangada.volumes.mount;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.ResourceQuantity;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The storage behind a PV.
 *
 * @param type the field of the PV's spec that describes it: {@code hostPath}, {@code local}, {@code nfs}, {@code csi} …
 * @param driver the name of the CSI driver
 * @param nodePath where the data is on its node even if no Pod uses it; empty if only the kubelet can mount it
 * @param isBlock whether the PV has {@code volumeMode: Block}
 */
public record VolumeSource(String type, Optional<String> driver, Optional<String> nodePath, boolean isBlock) {
    private static final Set<String> OTHER_FIELDS = Set.of("capacity", "claimRef", "nodeAffinity");

    public static VolumeSource of(JsonNode volume) {
        JsonNode spec = volume.path("spec");
        String type = spec.propertyStream()
                .filter(field -> field.getValue().isObject() && !OTHER_FIELDS.contains(field.getKey()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("unknown");
        boolean isBlock = spec.path("volumeMode").asText().equals("Block");
        String path = spec.path(type).path("path").asText("");
        boolean isDirect = type.equals("hostPath") || type.equals("local");
        return new VolumeSource(
                type,
                Optional.ofNullable(spec.at("/csi/driver").textValue()),
                isDirect ? Optional.of(path) : Optional.empty(),
                isBlock);
    }

    /** Whether it is an NFS share, directly or through a CSI driver. Its server may map root to nobody ({@code root_squash}). */
    public boolean isNfs() {
        return driver.orElse(type).contains("nfs");
    }

    /** The size of a PV in bytes; 0 if it has none. */
    public static long capacity(JsonNode volume) {
        return ResourceQuantity.parse(volume.at("/spec/capacity/storage").asText())
                .map(BigDecimal::longValue)
                .orElse(0L);
    }
}
