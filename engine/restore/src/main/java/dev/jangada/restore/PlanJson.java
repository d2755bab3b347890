package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SelectionJson;
import dev.jangada.kube.model.compare.Fingerprint;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.restore.PlanEntry.Live;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The lines of a plan as JSON: a header, then an entry for each object. Fields without a value are left out. */
final class PlanJson {

    /** Plans of another version are refused. */
    private static final int FORMAT_VERSION = 1;

    private PlanJson() {}

    static ObjectNode of(PlanHeader header) {
        ObjectNode json = Json.object().put("formatVersion", FORMAT_VERSION).put("kind", "RestorePlan");
        json.put("created", header.created().toString()).put("source", header.source());
        header.sourceCluster().ifPresent(uid -> json.put("sourceCluster", uid));
        header.sourceTime().ifPresent(time -> json.put("sourceTime", time.toString()));
        header.digest().ifPresent(digest -> json.put("sourceDigest", digest));
        json.putObject("target")
                .put("context", header.target().context())
                .put("server", header.target().server())
                .put("uid", header.target().uid());
        json.set("options", options(header.options()));
        json.put("entries", header.entries());
        ObjectNode counts = json.putObject("counts");
        for (Action action : Action.values()) {
            counts.put(action.storedCode(), header.count(action));
        }
        ObjectNode leftOut = json.putObject("leftOut");
        header.leftOut().forEach((reason, count) -> leftOut.put(code(reason), count));
        ArrayNode owners = json.putArray("owners");
        header.ownerKinds().stream().sorted().forEach(kind -> owners.add(kind.toString()));
        ArrayNode late = json.putArray("late");
        header.webhookConvertedKinds().stream().sorted().forEach(kind -> late.add(kind.toString()));
        reasons(json.putArray("notes"), header.notes());
        reasons(json.putArray("obstacles"), header.obstacles());
        header.incomplete().forEach(json.putArray("incomplete")::add);
        return json;
    }

    /**
     * Reads a header.
     *
     * @throws IllegalArgumentException if the line is none, or of another version
     */
    static PlanHeader header(JsonNode json) {
        if (!json.path("kind").asText().equals("RestorePlan")
                || json.path("formatVersion").asInt() != FORMAT_VERSION) {
            throw new IllegalArgumentException("not a plan of format " + FORMAT_VERSION);
        }
        JsonNode target = json.path("target");
        var counts = new EnumMap<Action, Long>(Action.class);
        for (Action action : Action.values()) {
            counts.put(action, json.path("counts").path(action.storedCode()).asLong());
        }
        var leftOut = new EnumMap<Sanitizer.Reason, Long>(Sanitizer.Reason.class);
        // Releases up to 1.2.0 stored one of the counts in the second field.
        for (String field : List.of("leftOut", "alsoLeftOut")) {
            json.path(field)
                    .properties()
                    .forEach(reason -> leftOut.put(
                            reason(reason.getKey()), reason.getValue().asLong()));
        }
        return new PlanHeader(
                Instant.parse(json.path("created").asText()),
                json.path("source").asText(),
                text(json, "sourceCluster"),
                text(json, "sourceDigest"),
                new PlanHeader.ClusterIdentity(
                        target.path("context").asText(),
                        target.path("server").asText(),
                        target.path("uid").asText()),
                options(json.path("options")),
                json.path("entries").asLong(),
                counts,
                leftOut,
                groupKinds(json.path("owners")),
                groupKinds(json.path("late")),
                reasons(json.path("notes")),
                reasons(json.path("obstacles")),
                words(json.path("incomplete")),
                text(json, "sourceTime").map(Instant::parse));
    }

    private static String code(Sanitizer.Reason reason) {
        return switch (reason) {
            case SYSTEM_NAMESPACE -> "system_namespace";
            case MADE_BY_SYSTEM -> "made_by_system";
            case MADE_BY_CONTROLLER -> "made_by_controller";
            case FINISHED_JOB -> "finished_job";
            case BEING_DELETED -> "being_deleted";
            case SERVICE_ACCOUNT_TOKEN -> "service_account_token";
            case TRANSIENT -> "transient";
        };
    }

    private static Sanitizer.Reason reason(String code) {
        return Arrays.stream(Sanitizer.Reason.values())
                .filter(reason -> code(reason).equals(code))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no reason " + code));
    }

    private static void reasons(ArrayNode json, List<Reason> reasons) {
        reasons.forEach(reason -> json.add(reason.toJson()));
    }

    private static List<Reason> reasons(JsonNode json) {
        var reasons = new ArrayList<Reason>();
        json.forEach(reason -> reasons.add(Reason.of(reason)));
        return reasons;
    }

    private static Set<GroupKind> groupKinds(JsonNode json) {
        return words(json).stream().map(PlanJson::groupKind).collect(Collectors.toSet());
    }

    private static GroupKind groupKind(String text) {
        int dot = text.indexOf('.');
        return dot < 0 ? new GroupKind("", text) : new GroupKind(text.substring(dot + 1), text.substring(0, dot));
    }

    private static ObjectNode options(RestoreOptions options) {
        ObjectNode json = Json.object()
                .put("existing", options.existing().storedCode())
                .put("volumes", options.volumes().storedCode());
        ArrayNode choices = json.putArray("choices");
        options.flags().stream().sorted().map(Coded::storedCode).forEach(choices::add);
        options.statusKinds().forEach(json.putArray("statusKinds")::add);
        map(json.putObject("namespaceMapping"), options.namespaceMapping());
        map(json.putObject("nodeMapping"), options.nodeMapping());
        json.put("modifiers", options.modifiers());
        json.put("sourceNamespace", options.sourceNamespace());
        if (!options.release().isEmpty()) {
            json.put("release", options.release());
        }
        options.mappings()
                .words()
                .forEach(word -> json.withArrayProperty("mappings").add(word));
        json.set("selection", SelectionJson.of(options.selection()));
        return json;
    }

    private static RestoreOptions options(JsonNode json) {
        return new RestoreOptions(
                SelectionJson.read(json.path("selection")),
                Coded.parse(ExistingPolicy.class, json.path("existing").asText()),
                Coded.parse(VolumePolicy.class, json.path("volumes").asText()),
                words(json.path("choices")).stream()
                        .map(word -> Coded.parse(RestoreFlag.class, word))
                        .collect(Collectors.toSet()),
                words(json.path("statusKinds")),
                map(json.path("namespaceMapping")),
                map(json.path("nodeMapping")),
                json.path("modifiers").asText(),
                // Plans of the first release have none; their sources always name the namespace.
                json.path("sourceNamespace").asText("default"),
                json.path("release").asText(""),
                Mappings.parse(words(json.path("mappings"))));
    }

    private static void map(ObjectNode json, Map<String, String> map) {
        map.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(entry -> json.put(entry.getKey(), entry.getValue()));
    }

    private static Map<String, String> map(JsonNode json) {
        var map = new LinkedHashMap<String, String>();
        json.properties()
                .forEach(field -> map.put(field.getKey(), field.getValue().asText()));
        return map;
    }

    private static List<String> words(JsonNode json) {
        var words = new ArrayList<String>();
        json.forEach(word -> words.add(word.asText()));
        return words;
    }

    private static Optional<String> text(JsonNode json, String field) {
        return json.has(field) ? Optional.of(json.path(field).asText()) : Optional.empty();
    }

    static ObjectNode of(PlanEntry entry) {
        ObjectNode json = Json.object().put("action", entry.action().storedCode());
        entry.updateStrategy().ifPresent(how -> json.put("how", how.storedCode()));
        json.put("apiVersion", entry.kind().apiVersion())
                .put("kind", entry.kind().kind())
                .put("plural", entry.kind().plural());
        if (!entry.namespace().isEmpty()) {
            json.put("namespace", entry.namespace());
        }
        json.put("name", entry.name());
        if (!entry.source().equals(entry.target())) {
            put(json.putObject("source"), entry.source());
        }
        if (entry.kind().namespaced()) {
            json.put("namespaced", true);
        }
        entry.live()
                .ifPresent(live -> json.putObject("live")
                        .put("uid", live.uid())
                        .put("resourceVersion", live.resourceVersion())
                        .put("fingerprint", live.fingerprint().toString()));
        entry.desired().ifPresent(desired -> json.put("fingerprint", desired.toString()));
        if (entry.ownersLater()) {
            json.put("ownersLater", true);
        }
        entry.reason().ifPresent(why -> json.set("why", why.toJson()));
        entry.grant()
                .ifPresent(grant -> json.putObject("grant")
                        .put("broad", grant.broad())
                        .set("what", grant.what().toJson()));
        for (Consequence consequence : entry.consequences()) {
            ObjectNode stored = json.withArrayProperty("consequences")
                    .addObject()
                    .put("code", consequence.type().code());
            if (!consequence.object().equals(entry.target())) {
                put(stored.putObject("object"), consequence.object());
            }
            if (!consequence.detail().isEmpty()) {
                stored.put("detail", consequence.detail());
            }
        }
        entry.data().ifPresent(data -> json.set("data", data.toJson()));
        if (!entry.changes().isEmpty()) {
            ArrayNode changes = json.putArray("changes");
            for (PlannedChange change : entry.changes()) {
                ObjectNode field = changes.addObject().put("path", change.path());
                change.before().ifPresent(value -> field.put("before", value));
                change.after().ifPresent(value -> field.put("after", value));
                change.lines().forEach(line -> field.withArrayProperty("lines").add(line));
            }
        }
        return json;
    }

    /**
     * Reads an entry.
     *
     * @throws IllegalArgumentException if the line is none
     */
    static PlanEntry entry(JsonNode json) {
        ResourceKind kind = kind(json);
        String namespace = json.path("namespace").asText("");
        String name = json.path("name").asText("");
        var target = new ObjectKey(kind.groupKind(), namespace, name);
        ObjectKey from = key(json.path("source"), target);
        JsonNode live = json.path("live");
        return new PlanEntry(
                Coded.parse(Action.class, json.path("action").asText()),
                text(json, "how").map(how -> Coded.parse(UpdateStrategy.class, how)),
                kind,
                from,
                namespace,
                name,
                live.isMissingNode()
                        ? Optional.empty()
                        : Optional.of(new Live(
                                live.path("uid").asText(),
                                live.path("resourceVersion").asText(),
                                Fingerprint.parse(live.path("fingerprint").asText()))),
                text(json, "fingerprint").map(Fingerprint::parse),
                json.path("ownersLater").asBoolean(),
                json.has("why") ? Optional.of(Reason.of(json.path("why"))) : Optional.empty(),
                changes(json.path("changes")),
                json.has("grant")
                        ? Optional.of(new Grant(
                                json.path("grant").path("broad").asBoolean(),
                                Reason.of(json.path("grant").path("what"))))
                        : Optional.empty(),
                json.path("consequences")
                        .valueStream()
                        .map(stored -> new Consequence(
                                ConsequenceType.parse(stored.path("code").asText()),
                                key(stored.path("object"), target),
                                stored.path("detail").asText("")))
                        .toList(),
                Optional.of(json.path("data")).filter(JsonNode::isObject).map(PlannedData::parse));
    }

    private static void put(ObjectNode json, ObjectKey key) {
        json.put("group", key.groupKind().group())
                .put("kind", key.groupKind().kind())
                .put("namespace", key.namespace())
                .put("name", key.name());
    }

    private static ObjectKey key(JsonNode json, ObjectKey ifMissing) {
        return json.isMissingNode()
                ? ifMissing
                : new ObjectKey(
                        new GroupKind(
                                json.path("group").asText(), json.path("kind").asText()),
                        json.path("namespace").asText(),
                        json.path("name").asText());
    }

    private static ResourceKind kind(JsonNode json) {
        String apiVersion = json.path("apiVersion").asText();
        int slash = apiVersion.indexOf('/');
        return new ResourceKind(
                slash < 0 ? "" : apiVersion.substring(0, slash),
                apiVersion.substring(slash + 1),
                json.path("kind").asText(),
                json.path("plural").asText(),
                "",
                List.of(),
                List.of(),
                json.path("namespaced").asBoolean(),
                List.of());
    }

    private static List<PlannedChange> changes(JsonNode json) {
        var changes = new ArrayList<PlannedChange>();
        json.forEach(field -> changes.add(new PlannedChange(
                field.path("path").asText(), text(field, "before"), text(field, "after"), words(field.path("lines")))));
        return changes;
    }
}
