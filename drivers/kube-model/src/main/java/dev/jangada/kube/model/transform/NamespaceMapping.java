package dev.jangada.kube.model.transform;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KindCatalog;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Restores objects to another namespace, and updates references to it in built-in kinds. References in texts (host
 * names of Services, arguments, CEL) and in custom resources are not changed.
 */
public final class NamespaceMapping implements Transform {

    private final NameMapping mapping;

    private NamespaceMapping(NameMapping mapping) {
        this.mapping = mapping;
    }

    /**
     * Creates a mapping.
     *
     * @param names the new name of each namespace that gets one
     * @throws Problem if a name is not valid or mapped to itself, a target is a system namespace, or two have the same
     *     target
     */
    public static NamespaceMapping of(Map<String, String> names) {
        NameMapping mapping =
                new NameMapping(names).checked(NameMapping.DNS_LABEL, TransformMessage.BAD_NAMESPACE_NAME);
        Map<String, String> sources = new HashMap<>();
        mapping.names().forEach((from, to) -> {
            if (Sanitizer.SYSTEM_NAMESPACES.contains(to)) {
                throw new Problem(ExitCode.USAGE, TransformMessage.SYSTEM_TARGET, to);
            }
            String other = sources.put(to, from);
            if (other != null) {
                throw new Problem(ExitCode.USAGE, TransformMessage.TWO_INTO_ONE, other, from, to);
            }
        });
        return new NamespaceMapping(mapping);
    }

    /**
     * Parses the values of the command-line option.
     *
     * @param words {@code OLD=NEW} each
     * @throws Problem as {@link #of}, and if a value has another form or an old name occurs twice
     */
    public static NamespaceMapping parse(List<String> words) {
        return of(NameMapping.parse(words));
    }

    /**
     * Checks that no restored namespace already has the new name of another.
     *
     * @param namespaces the restored namespaces
     * @throws Problem if two namespaces would be merged
     */
    public void requireDistinct(Collection<String> namespaces) {
        Set<String> staying = Set.copyOf(
                namespaces.stream().filter(name -> map(name).equals(name)).toList());
        mapping.names().forEach((from, to) -> {
            if (namespaces.contains(from) && staying.contains(to)) {
                throw new Problem(ExitCode.USAGE, TransformMessage.INTO_EXISTING, from, to);
            }
        });
    }

    /**
     * Requires a name that a namespace can have.
     *
     * @throws Problem if no namespace can have it
     */
    public static void requireName(String name) {
        if (!NameMapping.DNS_LABEL.matcher(name).matches()) {
            throw new Problem(ExitCode.USAGE, TransformMessage.BAD_NAMESPACE_NAME, name);
        }
    }

    public boolean isEmpty() {
        return mapping.names().isEmpty();
    }

    /** The new names by the old ones, in the order in which they were given. */
    public Map<String, String> names() {
        return mapping.names();
    }

    /** The new name of a namespace; the same if it is not mapped. */
    public String map(String namespace) {
        return mapping.map(namespace);
    }

    @Override
    public List<Problem> unused(KindCatalog source) {
        return mapping.unused(TransformMessage.NAMESPACE_NOT_THERE);
    }

    @Override
    public void apply(ObjectKey original, ObjectNode tree) {
        if (!isEmpty()) {
            NamespaceReferences.replace(original.groupKind(), tree, this::map);
        }
    }
}
