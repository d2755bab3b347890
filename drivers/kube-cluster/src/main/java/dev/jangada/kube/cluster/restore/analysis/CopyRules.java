package dev.jangada.kube.cluster.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.restore.RestoreOptions;
import dev.jangada.kube.cluster.restore.consequence.ConsequenceType;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.transform.ServiceNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the fields through which an object in a renamed namespace still reaches the original one. Never shows their values. Thread-safe. */
final class CopyRules {
    private final Map<String, String> originals;
    private final ServiceNames services;

    CopyRules(ObjectSource source, RestoreOptions options) {
        this.originals = new HashMap<>(options.namespaceMapping());
        // After a swap, the old name is that of another copy.
        originals.keySet().removeAll(options.namespaceMapping().values());
        this.services = new ServiceNames(originals, source);
    }

    void analyze(Write write) {
        if (!originals.containsKey(write.entry().source().namespace()) || !(write.after() instanceof ObjectNode copy)) {
            return;
        }
        add(write, ConsequenceType.COPY_USES_ORIGINAL, services.fieldsIn(write.kind(), copy));
        if (Kinds.isThirdParty(write.kind())) {
            var fields = new ArrayList<String>();
            findNamespaces("spec", copy.path("spec"), fields);
            add(write, ConsequenceType.COPY_NAMES_ORIGINAL, fields);
        }
    }

    private void findNamespaces(String path, JsonNode value, List<String> fields) {
        if (value.isArray()) {
            value.forEach(item -> findNamespaces(path, item, fields));
        } else if (value.isObject()) {
            value.forEachEntry((name, field) -> findNamespaces(path + "." + name, field, fields));
        } else if (originals.containsKey(value.asText()) && path.matches("(?i).*(namespaces?|matchNames)")) {
            fields.add(path);
        }
    }

    private static void add(Write write, ConsequenceType type, List<String> fields) {
        if (!fields.isEmpty()) {
            write.add(type, String.join(", ", fields.stream().distinct().toList()));
        }
    }
}
