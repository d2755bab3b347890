package dev.jangada.kube.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.cluster.client.Environment;
import dev.jangada.kube.cluster.client.Kubeconfig;
import dev.jangada.kube.cluster.client.RetryMode;
import dev.jangada.kube.cluster.client.Timeouts;
import dev.jangada.kube.model.Provenance;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Connects to running clusters. */
public final class LiveCluster {

    /** How long a server that fails or does not answer is retried, unless the caller chooses. */
    public static final Duration DEFAULT_TIMEOUT = Timeouts.DEFAULT.total();

    private LiveCluster() {}

    /**
     * The name of the context. Reads the kubeconfig, but does not connect to the cluster.
     *
     * @throws Problem if there is no such context
     */
    public static String contextName(KubeconfigContext access) {
        return Kubeconfig.load(access.kubeconfig(), access.context(), Environment.ofProcess())
                .contextName();
    }

    /**
     * Connects to a cluster and discovers its kinds.
     *
     * @throws Problem if there is no such context, the server cannot be reached or trusted, or it refuses the user
     */
    public static LiveSource open(KubeconfigContext access) {
        return open(access, waiting -> {});
    }

    /**
     * Connects to a cluster, and reports when it has to wait for it.
     *
     * @param waiting receives a message when a server that fails or does not answer is waited for. It is called from any thread, at most once
     *     while the source is opened, and once while it is read
     */
    public static LiveSource open(KubeconfigContext access, Consumer<Problem> waiting) {
        return open(access, Environment.ofProcess(), Timeouts.DEFAULT, waiting);
    }

    /**
     * Connects to a cluster with another timeout than 90 s.
     *
     * @param timeout how long to retry a server that fails or does not answer, before a kind becomes a gap
     */
    public static LiveSource open(KubeconfigContext access, Duration timeout) {
        return open(access, Environment.ofProcess(), Timeouts.DEFAULT.withTotal(timeout));
    }

    /**
     * Connects to the API server of the kubeconfig or, if it is down, to the first one that answers on a control plane node. See {@link
     * LiveSource#replacedServer}.
     *
     * @param addresses IP addresses or host names of the control plane nodes
     * @param headStart how long only the server of the kubeconfig is tried; the others then have twice as long
     * @param timeout how long to retry a server that fails or does not answer
     * @param waiting as for {@link #open(KubeconfigContext, Consumer)}
     * @throws Problem that of the kubeconfig's server, if no server answers
     */
    public static LiveSource openAny(
            KubeconfigContext access,
            List<String> addresses,
            Duration headStart,
            Duration timeout,
            Consumer<Problem> waiting) {
        return new ApiServerFailover(access, Environment.ofProcess(), Timeouts.DEFAULT.withTotal(timeout))
                .open(addresses, headStart, waiting);
    }

    /**
     * Connects to the API server on one control plane node, with the credentials and the CA of the kubeconfig.
     *
     * @param addresses IP addresses or host names of that node
     * @return empty if the kubeconfig names another server and has no CA to verify this one
     * @throws Problem if the server does not answer
     */
    public static Optional<LiveSource> openOnNode(KubeconfigContext access, List<String> addresses, Duration timeout) {
        return new ApiServerFailover(access, Environment.ofProcess(), Timeouts.DEFAULT.withTotal(timeout))
                .openOnNode(addresses);
    }

    static LiveSource open(KubeconfigContext access, Environment environment, Timeouts timeouts) {
        return open(access, environment, timeouts, waiting -> {});
    }

    static LiveSource open(
            KubeconfigContext access, Environment environment, Timeouts timeouts, Consumer<Problem> waiting) {
        Kubeconfig kubeconfig = Kubeconfig.load(access.kubeconfig(), access.context(), environment);
        return open(access, kubeconfig, Optional.empty(), environment, timeouts, waiting);
    }

    static LiveSource open(
            KubeconfigContext access,
            Kubeconfig kubeconfig,
            Optional<String> replacedServer,
            Environment environment,
            Timeouts timeouts,
            Consumer<Problem> waiting) {
        ApiClient api = ApiClient.of(kubeconfig, environment, timeouts, waiting);
        try {
            Instant now = Instant.now();
            ServedKinds discovered = Discovery.run(api);
            Optional<String> version = one(api, "/version").map(tree -> text(tree, "gitVersion"));
            Optional<String> uid =
                    one(api, "/api/v1/namespaces/kube-system").map(tree -> text(tree.path("metadata"), "uid"));
            var provenance = new Provenance(
                    access.sourceName(),
                    Optional.of(kubeconfig.contextName()),
                    Optional.of(api.server()),
                    uid.filter(text -> !text.isEmpty()),
                    version.filter(text -> !text.isEmpty()),
                    now);
            List<Problem> warnings = new ArrayList<>();
            if (!api.isPrivate()) {
                warnings.add(new Problem(ExitCode.DONE, ClusterMessage.UNENCRYPTED, api.server()));
            } else if (kubeconfig.insecure()) {
                warnings.add(
                        new Problem(ExitCode.DONE, ClusterMessage.INSECURE, kubeconfig.contextName(), api.server()));
            }
            version.flatMap(text -> SupportedKubernetes.warning(api.server(), text))
                    .ifPresent(warnings::add);
            // What a credential plugin gives is renewed by the plugin, and short-lived on purpose.
            Optional<Instant> certificateEnds =
                    kubeconfig.hasClientCertificate() ? api.problems().clientCertificateEnds() : Optional.empty();
            return new LiveSource(
                    api, provenance, discovered, warnings, certificateEnds, replacedServer, Optional.empty());
        } catch (Throwable e) {
            api.close();
            throw e;
        }
    }

    /** A document that is optional: empty if the user may not read it, an old server does not have it, or the server fails. */
    private static Optional<JsonNode> one(ApiClient api, String path) {
        try {
            return Optional.of(api.fetchTree(path, ApiClient.JSON, RetryMode.OPENING));
        } catch (ApiStatusException e) {
            if (e.status() == 403 || e.status() == 404 || e.isTransient()) {
                return Optional.empty();
            }
            throw api.problems().of(e, path);
        }
    }

    private static String text(JsonNode tree, String field) {
        return tree.path(field).asText("");
    }
}
