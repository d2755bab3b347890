package dev.jangada.kube.model.transform;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces host names and their suffixes. A domain also has servers outside the cluster, such as a mail server. So applications get a new
 * name only for a host that the restored objects serve, or that a mapping names in full. Thread-safe.
 */
public final class HostNames {

    private static final Set<String> ROUTING_GROUPS = Set.of(
            "gateway.networking.k8s.io",
            "traefik.io",
            "traefik.containo.us",
            "networking.istio.io",
            "projectcontour.io",
            "route.openshift.io");
    private static final GroupKind CERTIFICATE = new GroupKind("cert-manager.io", "Certificate");
    private static final Pattern HOST_ANNOTATIONS =
            Pattern.compile("metadata[.]annotations[.](external-dns.alpha.kubernetes.io/hostname|.*/server-alias)");

    private static final Pattern ROUTED_FIELD = Pattern.compile(
            "(?!.*(destination|route\\[|redirect|Rewrite)).*(host(name)?s?|fqdn|match|server-alias)(\\[\\d+])?");
    /** Buckets and trust domains are often called after a domain, and keep their names. */
    private static final Pattern SCHEME_WITHOUT_HOST = Pattern.compile("\\b(s3|gs|spiffe)://$");

    private final NameMapping suffixes;
    private final Set<String> served = new HashSet<>();

    /** Reads the selected routes of a source. */
    HostNames(Map<String, String> suffixes, ObjectSource source, Selection selection) {
        this.suffixes = new NameMapping(suffixes);
        served.addAll(suffixes.keySet());
        Selection namespaces = Selection.ALL.withNamespaces(selection.namespaces(), selection.exceptNamespaces());
        source.kinds().all().stream()
                .filter(kind -> !suffixes.isEmpty()
                        && isRoute(kind.groupKind())
                        && source.coverage().covers(kind.groupKind()))
                .forEach(kind -> {
                    var _ = source.read(
                            kind,
                            namespaces,
                            route -> TextFields.edit(kind.groupKind(), route.tree(), (path, text) -> {
                                return isServed(kind.groupKind(), path) ? DnsNames.replace(text, this::serve) : text;
                            }));
                });
    }

    private String serve(DnsNames.Found found) {
        served.add(found.name().toLowerCase(Locale.ROOT));
        return found.name();
    }

    NameMapping mapping() {
        return suffixes;
    }

    private static boolean isRoute(GroupKind kind) {
        return kind.equals(TransformedKinds.INGRESS)
                || kind.equals(CERTIFICATE)
                || (ROUTING_GROUPS.contains(kind.group())
                        && kind.kind().matches(".*(Route(TCP)?|Gateway)|VirtualService|HTTPProxy"));
    }

    /** Whether a field has names under which the object is reached. */
    static boolean isServed(GroupKind kind, String path) {
        return (isRoute(kind) && path.startsWith("spec."))
                || HOST_ANNOTATIONS.matcher(path).matches();
    }

    /** The host names for which an object receives traffic, or for which it has DNS records created. */
    public static Stream<String> routed(GroupKind kind, ObjectNode object) {
        var names = new ArrayList<String>();
        TextFields.of(kind, object).forEach((path, text) -> {
            if (!kind.equals(CERTIFICATE)
                    && isServed(kind, path)
                    && ROUTED_FIELD.matcher(path).matches()) {
                var _ = DnsNames.replace(text, found -> {
                    names.add(found.name());
                    return found.name();
                });
            }
        });
        return names.stream();
    }

    /** @param isServed whether every name below a suffix is replaced */
    String replace(String text, boolean isServed) {
        return suffixes.names().isEmpty()
                ? text
                : DnsNames.replace(text, found -> {
                    String name = found.name().toLowerCase(Locale.ROOT);
                    return suffixOf(name)
                            .filter(_ -> isServed || served.contains(name))
                            .filter(suffix -> !(found.isPrefix() && name.equals(suffix))
                                    && !SCHEME_WITHOUT_HOST
                                            .matcher(found.before())
                                            .find())
                            .map(suffix -> name.substring(0, name.length() - suffix.length()) + suffixes.map(suffix))
                            .orElse(found.name());
                });
    }

    private Optional<String> suffixOf(String name) {
        return suffixes.names().keySet().stream()
                .filter(suffix -> name.equals(suffix) || name.endsWith("." + suffix))
                .max(Comparator.comparingInt(String::length));
    }
}
