package dev.jangada.kube.cluster.restore.analysis;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.restore.RestoreOptions;
import dev.jangada.kube.cluster.restore.consequence.ConsequenceType;
import dev.jangada.kube.cluster.restore.source.HelmRevision;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.transform.MappingType;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.kube.model.transform.ServiceNames;
import dev.jangada.kube.model.transform.TextFields;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Names the fields whose text a mapping has changed, and those through which a copy still reaches its original namespace. Never shows their
 * values. Thread-safe.
 */
final class MappingRules {
    private static final Pattern NAMESPACE_FIELD =
            Pattern.compile("(?i).*(namespaces?|matchNames|[\\[._]ns)(\\[\\d+]|]\\.value)?");

    private final Map<String, String> originals;
    private final ServiceNames services;
    private final boolean changesValues;
    private final boolean changesText;

    MappingRules(ObjectSource source, RestoreOptions options) {
        this.originals = new HashMap<>(options.namespaceMapping());
        // After a swap, the old name is that of another copy.
        originals.keySet().removeAll(options.namespaceMapping().values());
        this.services = new ServiceNames(originals, source);
        Mappings mappings = options.mappings();
        this.changesValues = !mappings.without(MappingType.SERVICE).equals(Mappings.NONE)
                || !options.nodeMapping().isEmpty();
        this.changesText =
                !mappings.without(MappingType.HOST, MappingType.SERVICE).equals(mappings);
    }

    /** @param original the object as the source has it */
    void analyze(Write write, KubeObject original) {
        if (changesValues
                && HelmRevision.of(original).filter(HelmRevision::deployed).isPresent()) {
            write.add(ConsequenceType.HELM_VALUES_MAPPED);
        }
        boolean isCopy = originals.containsKey(original.namespace());
        if (!(isCopy || changesText) || !(write.after() instanceof ObjectNode written)) {
            return;
        }
        Map<String, String> texts = TextFields.of(write.kind(), written);
        if (changesText) {
            Map<String, String> before = TextFields.of(write.kind(), original.tree());
            add(
                    write,
                    ConsequenceType.TEXT_MAPPED,
                    texts,
                    (path, text) -> text.contains(".")
                            && !before.getOrDefault(path, text).equals(text));
        }
        if (isCopy) {
            add(write, ConsequenceType.COPY_USES_ORIGINAL, texts, (_, text) -> services.mayOccurIn(text));
            // No mapping changes the name of a Secret, so these are not among the texts.
            written.at("/metadata/annotations").forEachEntry((key, value) -> {
                if (key.endsWith("secret")) {
                    texts.put("metadata.annotations." + key, value.asText());
                }
            });
            add(write, ConsequenceType.COPY_NAMES_ORIGINAL, texts, this::namesOriginal);
        }
    }

    /** Annotations of ingress controllers and cert-manager name objects as {@code NAMESPACE/NAME}. */
    private boolean namesOriginal(String path, String text) {
        return originals.containsKey(text)
                ? NAMESPACE_FIELD.matcher(path).matches()
                : path.startsWith("metadata.annotations.") && originals.containsKey(text.split("/", 2)[0]);
    }

    private static void add(
            Write write, ConsequenceType type, Map<String, String> texts, BiPredicate<String, String> applies) {
        String fields = texts.entrySet().stream()
                .filter(text -> applies.test(text.getKey(), text.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
        if (!fields.isEmpty()) {
            write.add(type, fields);
        }
    }
}
