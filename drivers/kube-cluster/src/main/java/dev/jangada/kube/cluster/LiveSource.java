package dev.jangada.kube.cluster;

import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.cluster.client.RetryMode;
import dev.jangada.kube.model.Coverage;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KindCatalog;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ObjectSink;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Provenance;
import dev.jangada.kube.model.ReadResult;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the objects of a running cluster through its API. {@link LiveCluster#open} creates it. */
public final class LiveSource implements ObjectSource {

    private static final GroupKind NAMESPACE = new GroupKind("", "Namespace");

    private final ApiClient api;
    private final Provenance provenance;
    private final ServedKinds discovered;
    private final KindCatalog catalog;
    private final Coverage coverage;
    private final List<Problem> warnings;
    private final Optional<Instant> clientCertificateEnds;
    private final Optional<String> replacedServer;
    private final Optional<SharedRevision> shared;

    LiveSource(
            ApiClient api,
            Provenance provenance,
            ServedKinds discovered,
            List<Problem> warnings,
            Optional<Instant> clientCertificateEnds,
            Optional<String> replacedServer,
            Optional<SharedRevision> shared) {
        this.shared = shared;
        this.api = api;
        this.provenance = provenance;
        this.discovered = discovered;
        this.catalog = new KindCatalog(provenance.source(), discovered.kinds());
        this.coverage = new Coverage(
                discovered.kinds().stream().map(ResourceKind::groupKind).collect(Collectors.toSet()),
                Selection.ALL,
                SanitizeOptions.NONE,
                discovered.gaps(),
                discovered.gaps().isEmpty());
        this.warnings = List.copyOf(warnings);
        this.clientCertificateEnds = clientCertificateEnds;
        this.replacedServer = replacedServer;
    }

    @Override
    public Provenance provenance() {
        return provenance;
    }

    /** Every kind that can be listed, read and created. Whether the user may list it shows only when it is read. */
    @Override
    public Coverage coverage() {
        return coverage;
    }

    @Override
    public KindCatalog kinds() {
        return catalog;
    }

    /** The client for other requests to this cluster, for the packages of this module. */
    public ApiClient client() {
        return api;
    }

    /**
     * Requests the current kinds of a group version, which may have changed since the source was opened.
     *
     * @return empty if the server does not serve the group version
     * @throws Problem if the server does not answer
     */
    public List<ResourceKind> discover(String group, String version) {
        return Discovery.of(api, group, version);
    }

    /**
     * Whether the server forbids listing a kind. Other failures are left to the reading, which reports them.
     *
     * @param namespace empty for the whole cluster
     */
    public boolean isForbidden(ResourceKind kind, String namespace) {
        try {
            var _ = api.fetch(ResourcePath.collection(kind, namespace) + "?limit=1", ApiClient.JSON, RetryMode.ONCE);
            return false;
        } catch (ApiStatusException e) {
            return e.status() == 403;
        } catch (Problem reportedByTheReading) {
            return false;
        }
    }

    /** When the client certificate of the kubeconfig expires; empty for other credentials, and for a certificate that a plugin renews. */
    public Optional<Instant> clientCertificateEnds() {
        return clientCertificateEnds;
    }

    /** The server in the kubeconfig, if this source is connected to another one; {@link #provenance} names that one. */
    public Optional<String> replacedServer() {
        return replacedServer;
    }

    /** Warnings about the connection, for example that the server's certificate is not verified. */
    public List<Problem> warnings() {
        return warnings;
    }

    @Override
    public ObjectSource atOneRevision(OptionalLong revision, Selection selection, Predicate<ResourceKind> wanted) {
        Optional<SharedRevision> found = SharedRevision.find(api, discovered, revision, selection, wanted);
        ServedKinds served = found.map(SharedRevision::served).orElse(discovered);
        return new LiveSource(api, provenance, served, warnings, clientCertificateEnds, replacedServer, found);
    }

    /**
     * {@inheritDoc} The order is that of the server. If the server cannot convert the objects, they are read in the version in which they
     * are stored, which the result names.
     */
    @Override
    public ReadResult read(ResourceKind kind, Selection selection, ObjectSink sink) {
        return read(kind, selection, null, sink);
    }

    /**
     * {@inheritDoc} It costs the server and the network no more than the objects that are read, because the server begins after the name.
     *
     * <p>An extension API server that ignores this lists everything each time. If its lists are neither paged nor sorted, one list is held
     * in memory to sort it.
     */
    @Override
    public ReadResult readInOrder(ResourceKind kind, Selection selection, NamespacedName after, ObjectSink sink) {
        return read(kind, selection, after, sink);
    }

    private ReadResult read(ResourceKind kind, Selection selection, @Nullable NamespacedName after, ObjectSink sink) {
        PageSize pageSize = PageSize.of(provenance.kubernetesVersion(), kind);
        try {
            return new KindReader(api, pageSize, kind, versions(kind.groupKind()), selection, after, sink)
                    .readAt(shared.map(one -> one.of(kind)).orElse(""));
        } catch (Problem refused) {
            boolean mayGet = kind.groupKind().equals(NAMESPACE)
                    && refused.getCause() instanceof ApiStatusException failure
                    && failure.status() == 403
                    && !selection.namespaces().isEmpty()
                    && selection.namespaces().stream().allMatch(Glob::isLiteral);
            if (!mayGet) {
                throw refused;
            }
            return readNamed(kind, selection, after == null ? NamespacedName.START : after, sink);
        }
    }

    /** Reads Namespaces one by one: a user with rights in a namespace only may get the Namespace itself, but not list it. */
    private ReadResult readNamed(ResourceKind namespaces, Selection selection, NamespacedName after, ObjectSink sink) {
        List<KubeObject> found = selection.namespaces().stream()
                .map(name -> new NamespacedName("", name.toString()))
                .distinct()
                .sorted()
                .filter(name -> name.compareTo(after) > 0)
                .flatMap(name -> get(namespaces, "", name.name()).stream())
                .filter(selection::matches)
                .takeWhile(_ -> sink.remaining() > 0)
                .peek(sink::accept)
                .toList();
        long bytes = found.stream().mapToLong(object -> object.json().length).sum();
        // An object that has not changed since a revision was the same then.
        List<String> revisions = shared.map(SharedRevision::revision)
                .filter(revision -> found.stream()
                        .allMatch(object -> SharedRevision.number(object.tree()
                                                .at("/metadata/resourceVersion")
                                                .asText())
                                        .orElse(Long.MAX_VALUE)
                                <= revision))
                .map(revision -> List.of(revision.toString()))
                .orElse(List.of());
        return new ReadResult(namespaces, found.size(), bytes, revisions, false);
    }

    /** {@inheritDoc} If the server cannot convert the object, it comes in the version in which it is stored. */
    @Override
    public Optional<KubeObject> get(ResourceKind kind, String namespace, String name) {
        if (!ResourcePath.canBeName(name) || !(namespace.isEmpty() || ResourcePath.canBeName(namespace))) {
            return Optional.empty();
        }
        try {
            return one(kind, namespace, name);
        } catch (ApiStatusException e) {
            // A role cannot allow "get" on all kinds without allowing commands in Pods.
            if (e.status() == 403 && kind.namespaced() != namespace.isEmpty()) {
                try {
                    return getByList(kind, namespace, name);
                } catch (Problem again) {
                    e.addSuppressed(again);
                }
            }
            Optional<String> stored = e.storedVersion().filter(versions(kind.groupKind())::contains);
            if (stored.isPresent()) {
                try {
                    return one(kind.atVersion(stored.get()), namespace, name);
                } catch (ApiStatusException again) {
                    e.addSuppressed(again);
                }
            }
            throw api.problems().of(e, kind.resourceName());
        }
    }

    /**
     * Reads one object through a list. A proxy can answer any request with "not found", but a list that succeeds states that the object
     * does not exist. Use it where the absence of an object permits a deletion.
     */
    public Optional<KubeObject> getByList(ResourceKind kind, String namespace, String name) {
        Selection named = Selection.ALL
                .withNamespaces(namespace.isEmpty() ? List.of() : List.of(Glob.of(namespace)), List.of())
                .withSelectors(LabelSelector.ALL, FieldSelector.of("metadata.name=" + name));
        return findAny(kind, named, _ -> true);
    }

    private Optional<KubeObject> one(ResourceKind kind, String namespace, String name) throws ApiStatusException {
        try {
            String path = ResourcePath.object(kind, namespace, name);
            return Optional.of(KubeObject.of(api.fetch(path, ApiClient.JSON, RetryMode.READING)));
        } catch (ApiStatusException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public List<String> versions(GroupKind kind) {
        return discovered.versions().getOrDefault(kind.canonical(), List.of());
    }

    @Override
    public void close() {
        api.close();
    }
}
