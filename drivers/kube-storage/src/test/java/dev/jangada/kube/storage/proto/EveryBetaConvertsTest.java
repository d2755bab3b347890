package dev.jangada.kube.storage.proto;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.jangada.kube.dump.convert.Conversion;
import dev.jangada.kube.dump.convert.VersionConverter;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.problem.LocalizedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The first release that has a kind as stable stores it as beta, which it does not serve; so does every cluster that was
 * upgraded, until somebody writes the object. Every beta of a stable kind can be brought to the stable version, whole.
 *
 * <p>Source: {@code emulatedStorageVersion} in apiserver/pkg/server/storage/resource_encoding_config.go.
 */
@Tag("gate")
@Tag("etcd")
final class EveryBetaConvertsTest {

    /** They are asked, and not stored. */
    private static final Set<String> NOT_STORED = Set.of(
            "APIGroupDiscovery",
            "Eviction",
            "LocalSubjectAccessReview",
            "SelfSubjectAccessReview",
            "SelfSubjectReview",
            "SelfSubjectRulesReview",
            "SubjectAccessReview",
            "TokenReview");

    /** Fields that say whether an object can be converted, and what they are in one that can. */
    private static final Map<String, JsonNode> CONVERTIBLE = Map.of(
            "sideEffects", TextNode.valueOf("None"),
            "strategy", TextNode.valueOf("Webhook"),
            "preserveUnknownFields", BooleanNode.FALSE);

    private final WireSchema schema = WireSchema.published();

    /** The versions of each kind that has a stable one. */
    private Map<GroupKind, Set<String>> stableKinds() {
        var versions = new TreeMap<GroupKind, Set<String>>();
        for (String type : schema.kinds()) {
            String apiVersion = type.substring(0, type.indexOf(' '));
            int slash = apiVersion.indexOf('/');
            var kind =
                    new GroupKind(apiVersion.substring(0, Math.max(slash, 0)), type.substring(type.indexOf(' ') + 1));
            versions.computeIfAbsent(kind, first -> new TreeSet<>()).add(apiVersion.substring(slash + 1));
        }
        versions.keySet().removeIf(kind -> NOT_STORED.contains(kind.kind()));
        versions.values().removeIf(all -> all.stream().noneMatch(EveryBetaConvertsTest::isStable));
        return versions;
    }

    private static boolean isStable(String version) {
        return version.matches("v\\d+");
    }

    @Test
    void everyBetaOfAStableKindConvertsWithAllItsFields() {
        var wrong = new ArrayList<String>();
        int converted = 0;
        for (Map.Entry<GroupKind, Set<String>> kind : stableKinds().entrySet()) {
            String group = kind.getKey().group();
            for (String version : kind.getValue()) {
                KubeObject object = full(
                        group.isEmpty() ? version : group + "/" + version,
                        kind.getKey().kind());
                if (isStable(version) || travelsNever(object)) {
                    continue;
                }
                String type = object.apiVersion() + " " + object.kind();
                switch (new VersionConverter().toCurrent(object)) {
                    case Conversion.Converted(KubeObject _, KubeObject after, List<LocalizedMessage> _) -> {
                        converted++;
                        ObjectNode tree = after.tree();
                        tree.remove(List.of("apiVersion", "kind"));
                        unknown(type, tree, message(after.apiVersion(), after.kind()), wrong);
                    }
                    case Conversion.Unchanged _ -> {
                        if (version.contains("beta")) {
                            wrong.add(type + ": no conversion");
                        }
                    }
                    case Conversion.NotConvertible impossible -> wrong.add(type + ": " + impossible.why());
                }
            }
        }
        assertThat(wrong).isEmpty();
        assertThat(converted).isGreaterThan(40);
    }

    private MessageSchema message(String apiVersion, String kind) {
        return Objects.requireNonNull(schema.object(apiVersion, kind), apiVersion);
    }

    /** An object with a value in every field. */
    private KubeObject full(String apiVersion, String kind) {
        ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        fill(object, message(apiVersion, kind), List.of());
        return KubeObject.of(object);
    }

    private static boolean travelsNever(KubeObject object) {
        return new Sanitizer(SanitizeOptions.GUIDE, _ -> false)
                .derivedReason(object)
                .filter(Sanitizer.Reason.TRANSIENT::equals)
                .isPresent();
    }

    /**
     * Gives an object a value in every field.
     *
     * @param around the messages that this one is in; one that is in itself is left empty
     */
    private void fill(ObjectNode to, MessageSchema message, List<String> around) {
        if (around.contains(message.name())) {
            return;
        }
        List<String> here =
                Stream.concat(around.stream(), Stream.of(message.name())).toList();
        for (int number = 1; number <= message.highest(); number++) {
            FieldSchema field = message.field(number);
            if (field == null) {
                continue;
            }
            if (field.inline) {
                fill(to, field.message(schema), here);
                continue;
            }
            JsonNode value = field.kind == FieldType.MESSAGE
                    ? value(field, here)
                    : CONVERTIBLE.getOrDefault(field.jsonName(), value(field, here));
            to.set(
                    field.jsonName(),
                    switch (field.shape) {
                        case ONE -> value;
                        case LIST -> Json.mapper().createArrayNode().add(value);
                        case MAP -> Json.object().set("k", value);
                        case MAP_OF_LISTS ->
                            Json.object()
                                    .set("k", Json.mapper().createArrayNode().add(value));
                    });
        }
    }

    private JsonNode value(FieldSchema field, List<String> around) {
        var nodes = Json.mapper().getNodeFactory();
        return switch (field.kind) {
            case BOOL, SCHEMA_OR_BOOL -> nodes.booleanNode(true);
            case INT, DOUBLE, INT_OR_STRING -> nodes.numberNode(1);
            case RAW -> Json.object();
            case MESSAGE -> {
                ObjectNode inner = Json.object();
                fill(inner, field.message(schema), around);
                yield inner;
            }
            case STRING, BYTES, QUANTITY, TIME, MICRO_TIME, DURATION, RESOURCE_VERSION -> nodes.textNode("1");
            case SCHEMA_OR_LIST -> Json.mapper().createArrayNode();
        };
    }

    /** Names fields that the message does not have. */
    private void unknown(String path, JsonNode node, MessageSchema message, List<String> found) {
        Map<String, FieldSchema> fields = fields(message);
        for (Map.Entry<String, JsonNode> each : node.properties()) {
            FieldSchema field = fields.get(each.getKey());
            String inside = path + "." + each.getKey();
            if (field == null) {
                found.add(inside + ": unknown");
            } else if (field.kind == FieldType.MESSAGE) {
                if (field.shape == FieldSchema.Shape.ONE) {
                    unknown(inside, each.getValue(), field.message(schema), found);
                } else {
                    each.getValue().forEach(item -> unknown(inside, item, field.message(schema), found));
                }
            }
        }
    }

    private Map<String, FieldSchema> fields(MessageSchema message) {
        var fields = new TreeMap<String, FieldSchema>();
        for (int number = 1; number <= message.highest(); number++) {
            FieldSchema field = message.field(number);
            if (field != null && field.inline) {
                fields.putAll(fields(field.message(schema)));
            } else if (field != null) {
                fields.put(field.jsonName(), field);
            }
        }
        return fields;
    }
}
