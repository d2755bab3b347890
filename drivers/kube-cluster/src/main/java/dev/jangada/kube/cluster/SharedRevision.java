package dev.jangada.kube.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Workers;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.cluster.client.RetryMode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A revision at which several kinds can be listed. See "One revision" in {@code docs/design/capture.md}.
 *
 * @param served the kinds that existed at the revision
 * @param kinds those whose resource versions count the same revisions
 */
record SharedRevision(long revision, ServedKinds served, Set<GroupKind> kinds) {

    /** A probe mostly waits for the server's cache, up to 100 ms, so many run at a time. */
    private static final int PARALLEL_PROBES = 16;

    private static final String NAMES =
            "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1," + ApiClient.JSON;

    /** Kinds that nobody moves to a separate etcd; the second is for users with permissions in some namespaces only. */
    private static final List<GroupKind> PREFERRED_REFERENCES =
            List.of(new GroupKind("", "Namespace"), new GroupKind("", "ConfigMap"));

    private static final GroupKind DEFINITION = new GroupKind("apiextensions.k8s.io", "CustomResourceDefinition");

    /** The revision to request for a kind; empty for the newest. */
    String of(ResourceKind kind) {
        return kinds.contains(kind.groupKind()) ? Long.toString(revision) : "";
    }

    /**
     * Chooses the revision, and finds the kinds that have it.
     *
     * @param asked the revision of an etcd snapshot, which has its own definitions; empty for the newest
     * @return empty if the server reports no revision, or has not reached the one that was asked for
     */
    static Optional<SharedRevision> find(
            ApiClient api, ServedKinds known, OptionalLong asked, Selection selection, Predicate<ResourceKind> wanted) {
        try {
            for (ResourceKind reference : references(known)) {
                OptionalLong first = newest(api, reference, selection);
                if (first.isEmpty()) {
                    continue;
                }
                long revision = asked.orElse(first.getAsLong());
                if (revision > first.getAsLong()) {
                    return Optional.empty();
                }
                ServedKinds served = asked.isPresent() ? known : servedAt(api, known, revision);
                Map<GroupKind, Long> probed =
                        probe(api, served.kinds().stream().filter(wanted).toList(), selection);
                long last = newest(api, reference, selection).orElse(first.getAsLong());
                // Another store would accept the number too, if it has counted further, and answer with a state of long
                // ago.
                probed.values().removeIf(own -> own < first.getAsLong() || own > last);
                return Optional.of(new SharedRevision(revision, served, Set.copyOf(probed.keySet())));
            }
            return Optional.empty();
        } catch (Problem reportedByTheReading) {
            return Optional.empty();
        }
    }

    private static List<ResourceKind> references(ServedKinds known) {
        Stream<ResourceKind> preferred = PREFERRED_REFERENCES.stream()
                .flatMap(name ->
                        known.kinds().stream().filter(kind -> kind.groupKind().equals(name)));
        Stream<ResourceKind> others = known.kinds().stream()
                .filter(kind -> List.of("", "apps").contains(kind.group())
                        && !kind.plural().equals("events"));
        return Stream.concat(preferred, others).distinct().toList();
    }

    private static Map<GroupKind, Long> probe(ApiClient api, List<ResourceKind> kinds, Selection selection) {
        Map<GroupKind, Long> revisions = new ConcurrentHashMap<>();
        Workers.forEach(kinds, PARALLEL_PROBES, kind -> {
            try {
                newest(api, kind, selection).ifPresent(revision -> revisions.put(kind.groupKind(), revision));
            } catch (Problem reportedByTheReading) {
                revisions.remove(kind.groupKind());
            }
        });
        return revisions;
    }

    /** The current revision of the store of a kind; empty if the server refuses, or reports no number. */
    private static OptionalLong newest(ApiClient api, ResourceKind kind, Selection selection) {
        List<ListQuery> lists = ListQuery.of(kind, selection);
        if (lists.isEmpty()) {
            return OptionalLong.empty();
        }
        try {
            return number(api.fetchTree(lists.getFirst().path() + "?limit=1", NAMES, RetryMode.OPENING)
                    .at("/metadata/resourceVersion")
                    .asText());
        } catch (ApiStatusException reportedByTheReading) {
            return OptionalLong.empty();
        }
    }

    /** A resource version as a revision; empty if it is no positive number. */
    static OptionalLong number(String resourceVersion) {
        return resourceVersion.matches("[1-9]\\d{0,17}")
                ? OptionalLong.of(Long.parseLong(resourceVersion))
                : OptionalLong.empty();
    }

    /**
     * The kinds at a revision that has just passed. Discovery only knows the present, and omits definitions that are being deleted, so the
     * definitions at the revision decide. A kind that has gone since then stays in the result, and becomes a gap when it is read.
     */
    private static ServedKinds servedAt(ApiClient api, ServedKinds before, long revision) {
        ServedKinds now = Discovery.run(api);
        var kinds = new LinkedHashMap<GroupKind, ResourceKind>();
        var versions = new HashMap<>(now.versions());
        now.kinds().forEach(kind -> kinds.put(kind.groupKind(), kind));
        Consumer<ResourceKind> add = kind -> {
            if (now.gaps().stream().noneMatch(gap -> gap.name().equals(kind.apiVersion()))) {
                kinds.putIfAbsent(kind.groupKind(), kind);
                versions.putIfAbsent(kind.groupKind(), List.of(kind.version()));
            }
        };
        Optional.ofNullable(kinds.get(DEFINITION))
                .flatMap(definitions -> undiscovered(api, definitions, now, revision))
                .orElse(before.kinds())
                .forEach(add);
        return new ServedKinds(List.copyOf(kinds.values()), versions, now.gaps());
    }

    /** The kinds that were defined at the revision and that discovery lacks; empty if the definitions cannot be listed. */
    private static Optional<List<ResourceKind>> undiscovered(
            ApiClient api, ResourceKind definitions, ServedKinds discovered, long revision) {
        Set<String> known =
                discovered.kinds().stream().map(ResourceKind::resourceName).collect(Collectors.toSet());
        String path = ResourcePath.collection(definitions, "");
        var kinds = new ArrayList<ResourceKind>();
        try {
            for (JsonNode item : items(api, new ListQuery(path, "", ""), revision, NAMES)) {
                String name = item.at("/metadata/name").asText();
                if (known.contains(name)) {
                    continue;
                }
                items(api, new ListQuery(path, "", "metadata.name=" + name), revision, ApiClient.JSON)
                        .valueStream()
                        .filter(SharedRevision::isEstablished)
                        .map(json -> KubeObject.of(definitions.apiVersion(), definitions.kind(), Json.bytes(json)))
                        .flatMap(definition -> CustomResourceDefinitions.kind(definition).stream())
                        .forEach(kinds::add);
            }
            return Optional.of(kinds);
        } catch (ApiStatusException forbiddenOrCompacted) {
            return Optional.empty();
        }
    }

    private static JsonNode items(ApiClient api, ListQuery list, long revision, String accept)
            throws ApiStatusException {
        String url = ListPosition.beginningOf(list)
                .atRevision(Long.toString(revision))
                .url(PageSize.NO_LIMIT);
        return api.fetchTree(url, accept, RetryMode.OPENING).path("items");
    }

    /** Before a definition is established, it can have no objects. */
    private static boolean isEstablished(JsonNode definition) {
        return definition
                .at("/status/conditions")
                .valueStream()
                .anyMatch(condition -> condition.path("type").asText().equals("Established")
                        && condition.path("status").asText().equals("True"));
    }
}
