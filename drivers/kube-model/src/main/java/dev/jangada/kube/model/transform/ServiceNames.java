package dev.jangada.kube.model.transform;

import dev.jangada.kube.model.ObjectSource;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds the DNS names of the Services in some namespaces, and replaces their namespace. Thread-safe. */
public final class ServiceNames {

    /** The end of a variable's name, of a field or of a key in a file. */
    private static final Pattern ADDRESS_KEY = Pattern.compile(
            "(?i)(host(name)?|addr(ess)?|server|endpoint|broker|ur[il]|externalName)(e?s)?[\\]\"' =:]*(\\.value)?$");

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

    /** Whether a text may have such a name. */
    public boolean mayOccurIn(String text) {
        return !replace(text, _ -> true).equals(text);
    }

    /** Replaces the names that surely are addresses. {@code app.prod} could also be a database, a topic or a password. */
    String replace(String path, String text) {
        return replace(
                text,
                found -> found.isInUrl()
                        || found.hasPort()
                        || ADDRESS_KEY
                                .matcher(found.start() == 0 ? path : found.before())
                                .find());
    }

    /** @param isAddress decides on a name without {@code .svc}, whose Service must also exist */
    private String replace(String text, Predicate<DnsNames.Found> isAddress) {
        return namespaces.names().isEmpty()
                ? text
                : DnsNames.replace(text, found -> {
                    String[] labels = found.name().toLowerCase(Locale.ROOT).split("\\.", -1);
                    for (int i = 0; i < labels.length; i++) {
                        if (namespaces.names().containsKey(labels[i])
                                && (i + 1 < labels.length
                                        ? labels[i + 1].equals("svc")
                                        : isAddress.test(found) && exists(labels[i], labels[i - 1]))) {
                            labels[i] = namespaces.map(labels[i]);
                            return String.join(".", labels);
                        }
                    }
                    return found.name();
                });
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
