package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.transform.MappingType;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.kube.model.transform.TextFields;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.source.HelmRevision;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** Names the fields whose text a mapping has changed. Never shows their values. Thread-safe. */
final class MappingRules {
    private final boolean changesValues;
    private final boolean changesText;

    MappingRules(RestoreOptions options) {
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
        if (changesText && write.after() instanceof ObjectNode written) {
            Map<String, String> before = TextFields.of(write.kind(), original.tree());
            String fields = fields(
                    TextFields.of(write.kind(), written),
                    (path, text) -> text.contains(".")
                            && !before.getOrDefault(path, text).equals(text));
            if (!fields.isEmpty()) {
                write.add(ConsequenceType.TEXT_MAPPED, fields);
            }
        }
    }

    /** The paths of the texts that meet a condition. */
    static String fields(Map<String, String> texts, BiPredicate<String, String> applies) {
        return texts.entrySet().stream()
                .filter(text -> applies.test(text.getKey(), text.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
    }
}
