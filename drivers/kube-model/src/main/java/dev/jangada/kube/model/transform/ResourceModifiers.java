package dev.jangada.kube.model.transform;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KindCatalog;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies Velero's resource modifier rules, which change objects during a restore. Files for Velero work unchanged,
 * with one difference: if a rule cannot be applied, the object is not restored, while Velero restores it unmodified.
 * The rules are described in {@code docs/design/transform.md}.
 */
public final class ResourceModifiers implements Transform {

    private final String file;
    private final List<ModifierRule> rules;
    private final Function<GroupKind, Optional<ResourceKind>> kinds;
    private final Map<GroupKind, Optional<ResourceKind>> known = new ConcurrentHashMap<>();
    private final Set<Integer> used = ConcurrentHashMap.newKeySet();

    private ResourceModifiers(
            String file, List<ModifierRule> rules, Function<GroupKind, Optional<ResourceKind>> kinds) {
        this.file = file;
        this.rules = rules;
        this.kinds = kinds;
    }

    /**
     * Parses a rules file.
     *
     * @param file the file's name for error messages
     * @param text its content in YAML or JSON: the rules, or a ConfigMap with one entry that holds them
     * @param kinds finds the resource name of a kind; {@link KindCatalog#find(GroupKind)} of the source
     * @throws Problem if it is not valid, with the number of the rule
     */
    public static ResourceModifiers of(String file, String text, Function<GroupKind, Optional<ResourceKind>> kinds) {
        return new ResourceModifiers(file, RulesFile.read(file, text), kinds);
    }

    /**
     * Warnings about rules that match no kind. One file may serve clusters with different kinds.
     *
     * @throws Problem if such a rule evidently means a kind of the source, whose objects would be restored unchanged
     */
    public List<Problem> withoutKind(KindCatalog catalog) {
        Set<String> resources = resources(catalog);
        List<ModifierRule> idle =
                rules.stream().filter(rule -> !isForOneOf(rule, resources)).toList();
        for (ModifierRule rule : idle) {
            for (ResourceKind kind : catalog.all()) {
                if (isForOneOf(rule, otherSpellings(kind))) {
                    throw new Problem(
                            ExitCode.USAGE, TransformMessage.RULE_MISSPELLED, file, rule.number(), kind.resourceName());
                }
            }
        }
        return idle.stream()
                .map(rule -> new Problem(ExitCode.USAGE, TransformMessage.RULE_WITHOUT_KIND, file, rule.number()))
                .toList();
    }

    /** The names that kubectl accepts too. */
    private static Set<String> otherSpellings(ResourceKind kind) {
        return Stream.concat(
                        Stream.of(kind.plural(), kind.kind(), kind.kind().toLowerCase(Locale.ROOT)),
                        kind.shortNames().stream())
                .flatMap(name -> Stream.of(name, name + "." + kind.group()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Warnings about rules that matched no object. */
    @Override
    public List<Problem> unused(KindCatalog source) {
        Set<String> resources = resources(source);
        return rules.stream()
                .filter(rule -> !used.contains(rule.number()) && isForOneOf(rule, resources))
                .map(rule -> new Problem(ExitCode.USAGE, TransformMessage.RULE_WITHOUT_OBJECT, file, rule.number()))
                .toList();
    }

    private static Set<String> resources(KindCatalog catalog) {
        return catalog.all().stream().flatMap(kind -> names(kind).stream()).collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isForOneOf(ModifierRule rule, Set<String> resources) {
        return resources.stream().anyMatch(rule.conditions()::isForResource);
    }

    /**
     * Applies all matching rules in the file's order. Conditions are checked against the original object. A rule with a
     * failed {@code test} does nothing.
     *
     * @throws Problem if a rule cannot be applied, or changes the identity of the object
     */
    @Override
    public void apply(ObjectKey original, ObjectNode tree) {
        ResourceKind kind = known.computeIfAbsent(original.groupKind(), kinds)
                .orElseThrow(() ->
                        new Problem(ExitCode.FAILED, TransformMessage.NO_PLURAL, file, original, original.groupKind()));
        Set<String> resources = names(kind);
        List<ModifierRule> meant = rules.stream()
                .filter(rule -> rule.conditions().matches(original, resources, tree))
                .toList();
        for (ModifierRule rule : meant) {
            used.add(rule.number());
            try {
                ObjectNode changed = tree.deepCopy();
                if (rule.change().apply(original.groupKind(), changed)) {
                    requireItself(original, changed);
                    tree.removeAll();
                    tree.setAll(changed);
                }
            } catch (Problem problem) {
                throw new Problem(
                        problem, ExitCode.FAILED, TransformMessage.RULE_FAILED, file, rule.number(), original, problem);
            }
        }
    }

    /** The resource name with its group, and with its current group if the kind has moved. */
    private static Set<String> names(ResourceKind kind) {
        String group = kind.groupKind().group();
        String today = group.isEmpty() ? kind.plural() : kind.plural() + "." + group;
        return Stream.of(kind.resourceName(), today).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Checks that kind, name and namespace did not change. To change the namespace, use a mapping, which also updates
     * references.
     */
    private static void requireItself(ObjectKey original, ObjectNode changed) {
        JsonNode metadata = changed.path("metadata");
        for (JsonNode text : List.of(changed.path("apiVersion"), changed.path("kind"), metadata.path("name"))) {
            if (!text.isTextual() || text.textValue().isEmpty()) {
                throw new Problem(ExitCode.FAILED, TransformMessage.NAMELESS);
            }
        }
        if (!metadata.path("namespace").asText().equals(original.namespace())) {
            throw new Problem(ExitCode.FAILED, TransformMessage.NAMESPACE_BY_RULE);
        }
    }
}
