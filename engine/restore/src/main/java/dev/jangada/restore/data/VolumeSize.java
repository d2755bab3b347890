package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.compare.Quantity;
import dev.jangada.restore.StoredData;
import java.math.BigDecimal;

/**
 * The size of a new volume. Only the PVC for which it is provisioned asks for that size. The real one keeps its request, which a chart
 * could not make smaller again.
 */
final class VolumeSize {

    private static final long MEBIBYTE = 1 << 20;

    /** For the file system's own structures and its reserved blocks. */
    private static final BigDecimal OVERHEAD = new BigDecimal("1.1");

    private VolumeSize() {}

    /**
     * Raises the request of a PVC to the capacity of its former volume. For another class, it also makes room for the files, because the
     * former one may not have enforced any size. A request that the user has changed for this restore stays.
     *
     * @return whether it has changed the PVC
     */
    static boolean enlarge(ObjectNode pvc, VolumeFiller.Claim claim) {
        JsonNode original = claim.original().tree();
        BigDecimal request = request(pvc);
        BigDecimal size = request.max(bytes(original.at("/status/capacity/storage")));
        BigDecimal files =
                BigDecimal.valueOf(claim.data().files().map(StoredData::bytes).orElse(0L));
        if (files.compareTo(size) > 0
                && !pvc.at("/spec/storageClassName").equals(original.at("/spec/storageClassName"))) {
            size = files.multiply(OVERHEAD);
        }
        if (size.compareTo(request) == 0 || request.compareTo(request(original)) != 0) {
            return false;
        }
        pvc.withObject("/spec/resources/requests").put("storage", Math.ceilDiv(size.longValue(), MEBIBYTE) + "Mi");
        return true;
    }

    private static BigDecimal request(JsonNode pvc) {
        return bytes(pvc.at("/spec/resources/requests/storage"));
    }

    private static BigDecimal bytes(JsonNode quantity) {
        return Quantity.parse(quantity.asText("")).orElse(BigDecimal.ZERO);
    }
}
