package dev.jangada.kube.model.transform;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the DNS names of the Services in some namespaces, and replaces their namespace. Thread-safe. */
public final class ServiceNames {

    private final NameMapping namespaces;
    private final ObjectSource source;
    private final Map<List<String>, Boolean> services = new ConcurrentHashMap<>();

    /**
     * The names of one source.
     *
     * @param namespaces the new name of each namespace
     */
    public ServiceNames(Map<String, String> namespaces, ObjectSource source) {
        this.namespaces = new NameMapping(namespaces);
        this.source = source;
    }

    NameMapping mapping() {
        return namespaces;
    }

    /** The fields of an object that have such a name. */
    public List<String> fieldsIn(GroupKind kind, ObjectNode object) {
        var fields = new ArrayList<String>();
        TextFields.edit(kind, object, (path, text) -> {
            if (!replace(text).equals(text)) {
                fields.add(path);
            }
            return text;
        });
        return fields;
    }

    String replace(String text) {
        return namespaces.names().keySet().stream().anyMatch(text::contains)
                ? DnsNames.replace(text, this::replaceName)
                : text;
    }

    /** Without {@code .svc}, a name could be any host or file, so its Service must exist. */
    private String replaceName(String name) {
        String[] labels = name.split("\\.", -1);
        for (int i = 0; i < labels.length; i++) {
            if (namespaces.names().containsKey(labels[i])
                    && (i + 1 < labels.length ? labels[i + 1].equals("svc") : exists(labels[i], labels[i - 1]))) {
                labels[i] = namespaces.map(labels[i]);
                return String.join(".", labels);
            }
        }
        return name;
    }

    private boolean exists(String namespace, String name) {
        return NameMapping.DNS_LABEL.matcher(name).matches()
                && services.computeIfAbsent(List.of(namespace, name), _ -> {
                    try {
                        return source.kinds()
                                .find(TransformedKinds.SERVICE)
                                .filter(kind -> source.has(kind, namespace, name))
                                .isPresent();
                    } catch (Problem mayExist) {
                        return true;
                    }
                });
    }
}
