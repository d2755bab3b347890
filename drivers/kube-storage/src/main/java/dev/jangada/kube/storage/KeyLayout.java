package dev.jangada.kube.storage;

import dev.jangada.kube.model.BuiltinKinds;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The layout of the API server's keys in etcd: {@code PREFIX/RESOURCE/[NAMESPACE/]NAME}, with the API group before the
 * resource for custom resources, and some exceptions. Source: the storage of each resource in kubernetes/pkg/registry.
 */
public final class KeyLayout {

    /** The default of {@code --etcd-prefix}. */
    public static final String DEFAULT_PREFIX = "/registry";

    /** The default and those of OpenShift's two API servers. */
    static final List<String> KNOWN_PREFIXES = List.of(DEFAULT_PREFIX, "/kubernetes.io", "/openshift.io");

    /** The end of the key of a namespace that every cluster has, used to find the prefix. */
    static final String KUBE_SYSTEM = "/namespaces/kube-system";

    /** Exceptions by resource name and group; for all others the path is the plural. */
    private static final Map<String, String> ODD_PATHS = Map.of(
            "nodes", "minions",
            "services", "services/specs",
            "endpoints", "services/endpoints",
            "replicationcontrollers", "controllers",
            "ingresses.networking.k8s.io", "ingress",
            "podsecuritypolicies.policy", "podsecuritypolicy",
            "apiservices.apiregistration.k8s.io", "apiregistration.k8s.io/apiservices",
            "customresourcedefinitions.apiextensions.k8s.io", "apiextensions.k8s.io/customresourcedefinitions");

    /** Internal data of API servers, and the key that kine writes for its health check. */
    private static final Set<String> INTERNAL = Set.of("masterleases", "peerserverleases", "ranges", "health");

    private static final Map<String, Resource> BUILTIN = builtin();

    private final List<String> prefixes;

    KeyLayout(List<String> prefixes) {
        this.prefixes = List.copyOf(prefixes);
    }

    /**
     * A resource with its path in etcd.
     *
     * @param group the API group; empty for the core group, and for unknown resources without a group in their path
     * @param plural the resource's name (plural)
     * @param path the path between the prefix and the namespace or name
     * @param builtin whether it is built into Kubernetes
     * @param internal whether it is internal data of API servers, which no client can read
     */
    public record Resource(String group, String plural, String path, boolean builtin, boolean internal) {
        /** The plural with its group, as kubectl accepts it: {@code deployments.apps}. */
        public String name() {
            return group.isEmpty() ? plural : plural + "." + group;
        }
    }

    /**
     * The resource, namespace and name of an object, from its key.
     *
     * @param namespace the namespace, empty if there is none
     * @param name the object's name
     */
    public record ObjectLocation(Resource resource, String namespace, String name) {}

    private static Map<String, Resource> builtin() {
        var byPath = new HashMap<String, Resource>();
        for (ResourceKind kind : BuiltinKinds.all()) {
            String path = path(kind);
            byPath.putIfAbsent(path, new Resource(kind.groupKind().group(), kind.plural(), path, true, false));
        }
        INTERNAL.forEach(path -> byPath.put(path, new Resource("", path, path, true, true)));
        return Map.copyOf(byPath);
    }

    private static String path(ResourceKind kind) {
        String group = kind.groupKind().group();
        String resource = group.isEmpty() ? kind.plural() : kind.plural() + "." + group;
        return isBuiltin(kind) ? ODD_PATHS.getOrDefault(resource, kind.plural()) : kind.group() + "/" + kind.plural();
    }

    private static boolean isBuiltin(ResourceKind kind) {
        return BuiltinKinds.all().stream().anyMatch(each -> each.groupKind().equals(kind.groupKind()));
    }

    /** Returns the layout with all known prefixes, for keys that are seen one at a time. */
    public static KeyLayout usual() {
        return new KeyLayout(KNOWN_PREFIXES);
    }

    /** Returns the layout of an API server if this is the key of its address, which it rewrites every ten seconds. */
    public static Optional<KeyLayout> revealedBy(String key) {
        int end = key.indexOf("/masterleases/");
        return end < 0 ? Optional.empty() : Optional.of(new KeyLayout(List.of(key.substring(0, end))));
    }

    /**
     * Detects the layout of keys.
     *
     * @param source the name of their source for messages
     * @param prefix the API server's {@code --etcd-prefix}; if empty, it is detected
     * @throws Problem if there are no keys with the prefix, or none can be detected
     */
    public static KeyLayout of(StoredKeys keys, String source, Optional<String> prefix) {
        if (prefix.isPresent()) {
            String given = normal(prefix.get());
            if (!holds(keys, given)) {
                throw new Problem(ExitCode.USAGE, KubeStorageMessage.NO_SUCH_PREFIX, source, given);
            }
            return new KeyLayout(List.of(given));
        }
        List<String> known =
                KNOWN_PREFIXES.stream().filter(each -> holds(keys, each)).toList();
        return new KeyLayout(known.isEmpty() ? List.of(found(keys, source)) : known);
    }

    /** Returns the layout of an API server's {@code --etcd-prefix}. */
    public static KeyLayout withPrefix(String prefix) {
        return new KeyLayout(List.of(normal(prefix)));
    }

    /** Whether a prefix is one of the known ones, which are detected automatically. */
    public static boolean isKnownPrefix(String prefix) {
        return KNOWN_PREFIXES.contains(prefix);
    }

    /** Normalises a prefix: with a leading slash and without a trailing one. */
    static String normal(String prefix) {
        return "/" + prefix.replaceAll("^/+|/+$", "");
    }

    private static boolean holds(StoredKeys keys, String prefix) {
        return keys.lowerBound(bytes(prefix + "/")) < keys.lowerBound(bytes(prefix + "0"));
    }

    private static String found(StoredKeys keys, String source) {
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i).keyText();
            if (key.startsWith("/") && key.endsWith(KUBE_SYSTEM)) {
                return key.substring(0, key.length() - KUBE_SYSTEM.length());
            }
        }
        throw new Problem(ExitCode.FAILED, KubeStorageMessage.NOT_KUBERNETES, source, keys.size());
    }

    /** Returns the prefixes, without trailing slashes. */
    public List<String> prefixes() {
        return prefixes;
    }

    /**
     * Returns the object that a key belongs to; empty if it does not belong to Kubernetes (for example
     * {@code compact_rev_key}).
     */
    public Optional<ObjectLocation> locate(String key) {
        return prefixes.stream()
                .filter(prefix -> key.startsWith(prefix + "/"))
                .findFirst()
                .map(prefix -> placeUnder(key.substring(prefix.length() + 1)));
    }

    private static ObjectLocation placeUnder(String rest) {
        Resource resource = resource(rest);
        return place(resource, resource.path, rest);
    }

    /** Reads namespace and name from a key that begins with the path of its resource. */
    private static ObjectLocation place(Resource resource, String path, String key) {
        String behind = key.length() <= path.length() ? "" : key.substring(path.length() + 1);
        int slash = behind.indexOf('/');
        return slash < 0
                ? new ObjectLocation(resource, "", behind)
                : new ObjectLocation(resource, behind.substring(0, slash), behind.substring(slash + 1));
    }

    private static Resource resource(String rest) {
        int slash = rest.indexOf('/');
        int second = slash < 0 ? -1 : rest.indexOf('/', slash + 1);
        String one = slash < 0 ? rest : rest.substring(0, slash);
        String two = second < 0 ? rest : rest.substring(0, second);
        Resource known = BUILTIN.getOrDefault(two, BUILTIN.get(one));
        if (known != null) {
            return known;
        }
        return one.indexOf('.') >= 0 && slash >= 0
                ? new Resource(one, two.substring(slash + 1), two, false, false)
                : new Resource("", one, one, false, false);
    }

    /**
     * Returns the possible keys of an object. For an unknown kind there are two for each prefix: it may be a custom
     * resource, or a built-in one that this version does not know.
     *
     * @param kind its kind; only group, kind and plural are used
     * @param namespace its namespace, empty for a cluster-scoped kind
     */
    public List<byte[]> keys(ResourceKind kind, String namespace, String name) {
        String behind = "/" + (namespace.isEmpty() ? "" : namespace + "/") + name;
        // Calico's networkpolicies must not be found under the keys of Kubernetes' own.
        boolean mayBeNewer = !isBuiltin(kind) && !BUILTIN.containsKey(kind.plural());
        return prefixes.stream()
                .flatMap(prefix -> Stream.of(path(kind), mayBeNewer ? kind.plural() : path(kind))
                        .distinct()
                        .map(path -> prefix + "/" + path))
                .map(path -> bytes(path + behind))
                .toList();
    }

    /** Returns all resources that have keys, with the range of their keys. */
    Stream<Directory> directories(StoredKeys keys) {
        return prefixes.stream().flatMap(prefix -> directories(keys, prefix));
    }

    private static Stream<Directory> directories(StoredKeys keys, String prefix) {
        var found = Stream.<Directory>builder();
        int end = keys.lowerBound(bytes(prefix + "0"));
        for (int at = keys.lowerBound(bytes(prefix + "/")); at < end; ) {
            Resource resource = resource(keys.get(at).keyText().substring(prefix.length() + 1));
            String path = prefix + "/" + resource.path;
            int to = Math.max(at + 1, keys.lowerBound(bytes(path + "0")));
            found.add(new Directory(resource, path, at, to));
            at = to;
        }
        return found.build();
    }

    /**
     * The range of keys of one resource.
     *
     * @param path the path including the prefix, without a trailing slash
     * @param from the number of the first key
     * @param to the end of the range, exclusive
     */
    record Directory(Resource resource, String path, int from, int to) {

        /** The object that one of these keys belongs to. */
        ObjectLocation locate(String key) {
            return place(resource, path, key);
        }

        /** A part of the keys. */
        Directory between(int first, int end) {
            return new Directory(resource, path, first, end);
        }
    }

    static byte[] bytes(String key) {
        return key.getBytes(StandardCharsets.UTF_8);
    }
}
