package dev.jangada.operations.move;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.transform.MappingType;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.VolumePolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What is moved, and where to.
 *
 * @param namespaces in order
 * @param target the name of the other cluster; empty if only volumes move, within their cluster
 * @param modifiers the content of a resource modifier file; empty for none
 */
public record MoveRequest(List<String> namespaces, Optional<String> target, Mappings mappings, String modifiers) {

    public MoveRequest {
        namespaces = namespaces.stream().distinct().sorted().toList();
    }

    boolean hasChanges() {
        return !mappings.equals(Mappings.NONE) || !modifiers.isEmpty();
    }

    /** This request, with what the user has not repeated from an earlier one. */
    MoveRequest continuing(MoveRequest earlier) {
        MoveRequest changes = hasChanges() ? this : earlier;
        return new MoveRequest(namespaces, target.or(earlier::target), changes.mappings, changes.modifiers);
    }

    /** @throws Problem if a move cannot do that */
    void requireValid() {
        if (!mappings.of(MappingType.NAMESPACE).isEmpty()) {
            throw new Problem(ExitCode.USAGE, MoveMessage.MOVE_KEEPS_NAMESPACES);
        }
        boolean changesOnlyVolumes = modifiers.isEmpty()
                && mappings.without(MappingType.STORAGE_CLASS, MappingType.NODE).equals(Mappings.NONE);
        if (target.isEmpty() && !(hasChanges() && changesOnlyVolumes)) {
            throw new Problem(ExitCode.USAGE, hasChanges() ? MoveMessage.MOVE_ONLY_VOLUMES : MoveMessage.MOVE_WHERE_TO);
        }
    }

    /** The options of the first restore. */
    RestoreOptions options() {
        return new RestoreOptions(
                Selection.ALL.withNamespaces(namespaces.stream().map(Glob::of).toList(), List.of()),
                ExistingPolicy.SKIP,
                VolumePolicy.PROVISION,
                // A move stops the originals before it starts their copies.
                Set.of(
                        RestoreFlag.MANAGED_FIELDS,
                        RestoreFlag.STOPPED,
                        RestoreFlag.WITHOUT_ADDRESSES,
                        RestoreFlag.FORCE),
                List.of(),
                Map.of(),
                mappings.of(MappingType.NODE),
                modifiers,
                namespaces.getFirst(),
                "",
                mappings.without(MappingType.NODE));
    }

    /** The namespaces as {@code -n} takes them. */
    public String names() {
        return String.join(",", namespaces);
    }

    ObjectNode toJson() {
        ObjectNode json = Json.object().put("modifiers", modifiers);
        namespaces.forEach(json.putArray("namespaces")::add);
        mappings.words().forEach(json.putArray("mappings")::add);
        target.ifPresent(name -> json.put("target", name));
        return json;
    }

    static MoveRequest of(JsonNode json) {
        return new MoveRequest(
                json.path("namespaces").valueStream().map(JsonNode::asText).toList(),
                Optional.ofNullable(json.get("target")).map(JsonNode::asText),
                Mappings.parse(json.path("mappings")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList()),
                json.path("modifiers").asText());
    }
}
