package dev.jangada.recovery.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.HashMap;
import java.util.List;

/**
 * A directory of a node that a recovery did not find in place.
 *
 * @param pvc {@code NAMESPACE/NAME}
 * @param host empty if its node is unknown, or has no host
 * @param dataOf names later volume data than that of the source, which is restored instead; empty for none
 */
public record PlannedVolume(String pvc, String host, VolumeAction action, String dataOf) {

    /** A volume that gets the data of the source. */
    public PlannedVolume(String pvc, String host, VolumeAction action) {
        this(pvc, host, action, "");
    }

    /** The {@code dataOf} that the volumes of a plan share. */
    public static String dataOf(List<PlannedVolume> volumes) {
        return volumes.isEmpty() ? "" : volumes.getFirst().dataOf;
    }

    /** The same volume with another action. */
    public PlannedVolume with(VolumeAction other) {
        return new PlannedVolume(pvc, host, other, dataOf);
    }

    /** Adds volumes to a plan, grouped by host and action, because the whole plan is one argument of a command. */
    public static void addTo(ArrayNode array, List<PlannedVolume> volumes) {
        var groups = new HashMap<PlannedVolume, ArrayNode>();
        for (PlannedVolume volume : volumes) {
            groups.computeIfAbsent(
                            new PlannedVolume("", volume.host, volume.action),
                            _ -> array.addObject()
                                    .put("host", volume.host)
                                    .put("action", volume.action.code())
                                    .put("dataOf", volume.dataOf)
                                    .putArray("pvcs"))
                    .add(volume.pvc);
        }
    }

    /**
     * Reads what {@link #addTo} wrote.
     *
     * @throws IllegalArgumentException for an unknown action
     */
    public static List<PlannedVolume> read(JsonNode array) {
        return array.valueStream()
                .flatMap(group -> group.path("pvcs")
                        .valueStream()
                        .map(pvc -> new PlannedVolume(
                                pvc.asText(),
                                group.path("host").asText(),
                                VolumeAction.of(group.path("action").asText()),
                                group.path("dataOf").asText())))
                .toList();
    }
}
