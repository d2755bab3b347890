package dev.jangada.kube.model.transform;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KindCatalog;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Map;

/** Moves volumes and pods that are tied to a node to another node. Several nodes can map to the same one. */
public final class NodeMapping implements Transform {

    private static final String NODE_USER = "system:node:";
    private static final String TERMS = " nodeSelectorTerms *";

    private static final List<String> ADDRESSES =
            List.of("subsets * addresses * nodeName", "subsets * notReadyAddresses * nodeName");

    /** Annotations with the node of a volume, set by the scheduler and Rancher's local path provisioner. */
    private static final List<String> NOTES = List.of(
            "metadata annotations volume.kubernetes.io/selected-node",
            "metadata annotations local.path.provisioner/selected-node");

    /** Node affinity terms within a pod's spec. */
    private static final List<String> AFFINITY_TERMS = List.of(
            "affinity nodeAffinity requiredDuringSchedulingIgnoredDuringExecution" + TERMS,
            "affinity nodeAffinity preferredDuringSchedulingIgnoredDuringExecution * preference");

    private final NameMapping mapping;

    private NodeMapping(NameMapping mapping) {
        this.mapping = mapping;
    }

    /**
     * Creates a mapping.
     *
     * @param names the new name of each node that gets one
     * @throws Problem if a name is not valid, or is mapped to itself
     */
    public static NodeMapping of(Map<String, String> names) {
        return new NodeMapping(
                new NameMapping(names).checked(NameMapping.DNS_SUBDOMAIN, TransformMessage.BAD_NODE_NAME));
    }

    /**
     * Parses the values of the command-line option.
     *
     * @param words {@code OLD=NEW} each
     * @throws Problem as {@link #of}, and if a value has another form or an old name occurs twice
     */
    public static NodeMapping parse(List<String> words) {
        return of(NameMapping.parse(words));
    }

    public boolean isEmpty() {
        return mapping.names().isEmpty();
    }

    /** The new name of a node; the same if it is not mapped. */
    public String map(String node) {
        return mapping.map(node);
    }

    @Override
    public List<Problem> unused(KindCatalog source) {
        return mapping.unused(TransformMessage.NODE_NOT_THERE);
    }

    @Override
    public void apply(ObjectKey original, ObjectNode tree) {
        if (isEmpty()) {
            return;
        }
        apply(original.groupKind(), tree);
        HelmRelease.edit(tree, this::apply, this::anyPods);
    }

    /** Custom resources and the values of charts have the fields of a Pod at any depth. */
    private void anyPods(JsonNode value) {
        if (value instanceof ObjectNode map) {
            pods(map);
        }
        value.forEach(this::anyPods);
    }

    private void apply(GroupKind kind, ObjectNode tree) {
        if (TransformedKinds.POD_SPECS.containsKey(kind)) {
            FieldPaths.maps(tree, TransformedKinds.POD_SPECS.get(kind), this::pods);
        } else if (TransformedKinds.isCustom(kind)) {
            anyPods(tree.path("spec"));
        } else if (kind.equals(TransformedKinds.PERSISTENT_VOLUME)) {
            FieldPaths.maps(tree, "metadata labels", this::hostLabels);
            NOTES.forEach(path -> FieldPaths.replace(tree, path, this::map));
            FieldPaths.maps(tree, "spec nodeAffinity required" + TERMS, this::term);
        } else if (kind.equals(TransformedKinds.PERSISTENT_VOLUME_CLAIM)) {
            NOTES.forEach(path -> FieldPaths.replace(tree, path, this::map));
        } else if (kind.equals(TransformedKinds.NODE)) {
            FieldPaths.replace(tree, "metadata name", this::map);
            FieldPaths.maps(tree, "metadata labels", this::hostLabels);
        } else if (kind.equals(TransformedKinds.STORAGE_CLASS)) {
            FieldPaths.maps(tree, "allowedTopologies * matchLabelExpressions *", this::hostValues);
        } else if (kind.equals(TransformedKinds.ENDPOINTS)) {
            ADDRESSES.forEach(path -> FieldPaths.replace(tree, path, this::map));
        } else if (kind.equals(TransformedKinds.ENDPOINT_SLICE)) {
            FieldPaths.replace(tree, "endpoints * nodeName", this::map);
        } else if (kind.equals(TransformedKinds.ROLE_BINDING) || kind.equals(TransformedKinds.CLUSTER_ROLE_BINDING)) {
            FieldPaths.maps(tree, "subjects *", this::subject);
        }
    }

    private void pods(ObjectNode spec) {
        FieldPaths.replace(spec, "nodeName", this::map);
        FieldPaths.maps(spec, "nodeSelector", this::hostLabels);
        AFFINITY_TERMS.forEach(path -> FieldPaths.maps(spec, path, this::term));
    }

    private void term(ObjectNode term) {
        FieldPaths.maps(term, "matchExpressions *", this::hostValues);
        FieldPaths.maps(term, "matchFields *", field -> {
            if (field.path("key").asText().equals("metadata.name")) {
                FieldPaths.replace(field, "values *", this::map);
            }
        });
    }

    private void hostValues(ObjectNode expression) {
        if (isHost(expression.path("key").asText())) {
            FieldPaths.replace(expression, "values *", this::map);
        }
    }

    private void hostLabels(ObjectNode labels) {
        List<String> hosts = labels.propertyStream()
                .map(Map.Entry::getKey)
                .filter(NodeMapping::isHost)
                .toList();
        hosts.forEach(label -> FieldPaths.replace(labels, label, this::map));
    }

    /** Whether the value of a label is the name of a node. */
    private static boolean isHost(String label) {
        return label.endsWith("/hostname") || label.endsWith("/node") || label.endsWith("/nodename");
    }

    private void subject(ObjectNode subject) {
        if (subject.path("kind").asText().equals("User")) {
            FieldPaths.replace(
                    subject,
                    "name",
                    name -> name.startsWith(NODE_USER) ? NODE_USER + map(name.substring(NODE_USER.length())) : name);
        }
    }
}
