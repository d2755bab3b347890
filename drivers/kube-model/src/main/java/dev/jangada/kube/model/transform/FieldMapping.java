package dev.jangada.kube.model.transform;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KindCatalog;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Replaces classes, images, hosts and the names of Services, in objects and in Helm's records of them. Classes and images are found by the
 * names of their fields, which custom resources and charts share with the built-in kinds.
 */
public final class FieldMapping implements Transform {

    private static final Map<String, MappingType> CLASS_FIELDS = Map.of(
            "storageClassName", MappingType.STORAGE_CLASS,
            "storageClass", MappingType.STORAGE_CLASS,
            "defaultStorageClass", MappingType.STORAGE_CLASS,
            "volume.beta.kubernetes.io/storage-class", MappingType.STORAGE_CLASS,
            "ingressClassName", MappingType.INGRESS_CLASS,
            "ingressClass", MappingType.INGRESS_CLASS,
            "kubernetes.io/ingress.class", MappingType.INGRESS_CLASS,
            "priorityClassName", MappingType.PRIORITY_CLASS,
            "runtimeClassName", MappingType.RUNTIME_CLASS);

    /** The fields of a Pod that the API server derives from a class, and rejects if they are those of another one. */
    private static final Map<String, List<String>> DERIVED = Map.of(
            "priorityClassName", List.of("priority", "preemptionPolicy"), "runtimeClassName", List.of("overhead"));

    private static final Set<String> IMAGE_FIELDS = Set.of("image", "imageName", "dockerImage");

    /** The "image" of these volumes is a disk. */
    private static final Set<String> VOLUME_SOURCES = Set.of("rbd", "csi", "flexVolume");

    /** Maps whose keys the user chooses. */
    private static final Set<String> FREE_FORM =
            Set.of("data", "stringData", "labels", "matchLabels", "selector", "nodeSelector", "parameters");

    private static final String CLASS_QUOTA = ".storageclass.storage.k8s.io/";

    private final Map<MappingType, NameMapping> mappings = new EnumMap<>(MappingType.class);
    private final ImageNames images;
    private final HostNames hosts;
    private final ServiceNames services;

    /**
     * The mapping of one restore.
     *
     * @throws Problem if hosts are mapped, and the routes of the source cannot be read
     */
    public FieldMapping(Mappings given, ObjectSource source, Selection selection) {
        this.images = new ImageNames(given.of(MappingType.IMAGE), given.of(MappingType.IMAGE_TEXT));
        this.hosts = new HostNames(given.of(MappingType.HOST), source, selection);
        this.services = new ServiceNames(given.of(MappingType.SERVICE), source);
        CLASS_FIELDS.values().forEach(type -> mappings.put(type, new NameMapping(given.of(type))));
        mappings.put(MappingType.IMAGE, images.prefixes());
        mappings.put(MappingType.IMAGE_TEXT, images.texts());
        mappings.put(MappingType.HOST, hosts.mapping());
        mappings.put(MappingType.SERVICE, services.mapping());
    }

    /** Does not report the Service names of some namespaces as unused, because they are mapped by default. */
    public FieldMapping implying(Set<String> namespaces) {
        namespaces.forEach(services.mapping()::map);
        return this;
    }

    @Override
    public void apply(ObjectKey original, ObjectNode tree) {
        apply(original.groupKind(), tree);
        HelmRelease.edit(tree, this::apply, values -> {
            replaceFields("", values);
            var _ = TextFields.edit(values, "", (path, text) -> services.replace(path, hosts.replace(text, false)));
        });
    }

    private void apply(GroupKind kind, ObjectNode tree) {
        if (!kind.equals(TransformedKinds.DEFINITION)) {
            replaceFields("", tree);
        }
        if (kind.equals(TransformedKinds.RESOURCE_QUOTA)) {
            FieldPaths.maps(tree, "spec hard", this::replaceQuotas);
            FieldPaths.replace(
                    tree,
                    "spec scopeSelector matchExpressions * values *",
                    name -> map(MappingType.PRIORITY_CLASS, name));
        }
        TextFields.edit(
                kind,
                tree,
                (path, text) -> services.replace(path, hosts.replace(text, HostNames.isServed(kind, path))));
    }

    /** @param name the field that has the value, or the list in which it is */
    private void replaceFields(String name, JsonNode value) {
        if (!(value instanceof ObjectNode map)) {
            value.forEach(item -> replaceFields(name, item));
            return;
        }
        if (VOLUME_SOURCES.contains(name) && map.has(name.equals("rbd") ? "monitors" : "driver")) {
            return;
        }
        if (name.matches("(?i).*image") && map.path("repository").isTextual()) {
            images.replaceParts(map);
        }
        for (String field : map.propertyStream().map(Map.Entry::getKey).toList()) {
            if (map.path(field) instanceof TextNode text) {
                String replaced = mappingOf(name, field).apply(text.textValue());
                if (!replaced.equals(text.textValue())) {
                    map.put(field, replaced).remove(DERIVED.getOrDefault(field, List.of()));
                }
            } else if (!FREE_FORM.contains(field)
                    || map.path(field).valueStream().anyMatch(JsonNode::isContainerNode)) {
                replaceFields(field, map.path(field));
            }
        }
    }

    private UnaryOperator<String> mappingOf(String parent, String field) {
        if (IMAGE_FIELDS.contains(field) || (parent.equals("image") && field.equals("reference"))) {
            // Outside a container, a single word could be anything.
            boolean isContainer = parent.matches("(?i).*containers?");
            return image -> isContainer || image.matches(".*[/:@].*") ? images.replace(image) : image;
        }
        MappingType type = parent.equals("ingress") && field.matches("class(Name)?")
                ? MappingType.INGRESS_CLASS
                : CLASS_FIELDS.get(field);
        return type == null ? UnaryOperator.identity() : name -> map(type, name);
    }

    private String map(MappingType type, String name) {
        NameMapping mapping = mappings.get(type);
        return mapping == null ? name : mapping.map(name);
    }

    private void replaceQuotas(ObjectNode limits) {
        ObjectNode before = limits.deepCopy();
        limits.removeAll();
        before.properties().forEach(limit -> {
            String key = limit.getKey();
            int end = key.indexOf(CLASS_QUOTA);
            limits.set(
                    end < 0 ? key : map(MappingType.STORAGE_CLASS, key.substring(0, end)) + key.substring(end),
                    limit.getValue());
        });
    }

    @Override
    public List<Problem> unused(KindCatalog source) {
        return mappings.entrySet().stream()
                .flatMap(mapping -> mapping.getValue().unusedNames().stream()
                        .map(name -> new Problem(
                                ExitCode.USAGE,
                                TransformMessage.MAPPING_UNUSED,
                                mapping.getKey().code(),
                                name)))
                .toList();
    }
}
