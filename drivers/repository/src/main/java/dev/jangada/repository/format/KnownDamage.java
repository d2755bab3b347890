package dev.jangada.repository.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.repository.damage.DamageMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the last check has found in a part of a repository.
 *
 * @param packs the packs that are corrupt or missing. They stay here until they are removed or intact again, even if all
 *     their data was stored again
 * @param losses what cannot be read completely
 */
public record KnownDamage(Set<Id> packs, Set<Loss> losses) {
    public static final KnownDamage NONE = new KnownDamage(Set.of(), Set.of());

    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * A snapshot or file that cannot be read completely.
     *
     * @param kind what it holds, in a word that the caller chooses
     * @param id the ID of the snapshot, or the path of the file
     * @param cluster whose it is; empty if that is unknown
     * @param name what users call it
     */
    public record Loss(String kind, String id, String cluster, String name) {}

    /**
     * The content of a file with known damage.
     *
     * @param replaces the names of the files that it makes obsolete
     */
    public record Stored(KnownDamage damage, Set<String> replaces) {}

    public KnownDamage {
        packs = Set.copyOf(packs);
        losses = Set.copyOf(losses);
    }

    public boolean isEmpty() {
        return packs.isEmpty() && losses.isEmpty();
    }

    /** Returns the damage of both. */
    public KnownDamage and(KnownDamage other) {
        var allPacks = new HashSet<>(packs);
        allPacks.addAll(other.packs);
        var allLosses = new HashSet<>(losses);
        allLosses.addAll(other.losses);
        return new KnownDamage(allPacks, allLosses);
    }

    /** Returns the JSON of a file that replaces others. */
    public byte[] bytes(Collection<String> replaces) {
        ObjectNode json = JSON.createObjectNode().put("formatVersion", 1);
        replaces.forEach(json.putArray("replaces")::add);
        packs.stream().map(Id::toString).forEach(json.putArray("packs")::add);
        ArrayNode all = json.putArray("losses");
        losses.forEach(loss -> all.addObject()
                .put("kind", loss.kind())
                .put("id", loss.id())
                .put("cluster", loss.cluster())
                .put("name", loss.name()));
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    public static Stored parse(byte[] bytes) throws MalformedException {
        try {
            JsonNode json = JSON.readTree(bytes);
            return new Stored(
                    new KnownDamage(
                            json.required("packs")
                                    .valueStream()
                                    .map(pack -> Id.parse(pack.asText()))
                                    .collect(Collectors.toSet()),
                            json.required("losses")
                                    .valueStream()
                                    .map(loss -> new Loss(
                                            loss.path("kind").asText(),
                                            loss.path("id").asText(),
                                            loss.path("cluster").asText(),
                                            loss.path("name").asText()))
                                    .collect(Collectors.toSet())),
                    json.path("replaces").valueStream().map(JsonNode::asText).collect(Collectors.toSet()));
        } catch (IOException | IllegalArgumentException e) {
            throw new MalformedException(e, DamageMessage.UNKNOWN_ENCODING);
        }
    }
}
