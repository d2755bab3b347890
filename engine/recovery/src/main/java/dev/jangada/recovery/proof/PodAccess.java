package dev.jangada.recovery.proof;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.PortableKubeconfig;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.proof.Check.Subject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Calls the API as a Pod does: at the address of the Service {@code kubernetes}, with the CA that Pods get and a ServiceAccount token. Network
 * plugins, DNS and operators depend on that, and {@code admin.conf} proves none of it.
 *
 * @param get runs {@code kubectl get} on an API server, and repeats it while that is starting
 */
record PodAccess(List<ApiServer> servers, Waiting waiting, BiFunction<ApiServer, String[], String> get) {

    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /** For an address to which the node may have no route. */
    private static final Duration ROUTE_TIMEOUT = Duration.ofSeconds(2);

    /** Only an authenticated client may read it. */
    private static final String PATH = "/api";

    private static final String TOKEN_REQUEST = """
            {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": {"expirationSeconds": 600}}""";

    /** @throws Problem if the check cannot run */
    Check check() {
        ApiServer first = servers.getFirst();
        JsonNode objects = first.parse(get.apply(first, new String[] {
                    "service/kubernetes",
                    "configmap/kube-root-ca.crt",
                    "serviceaccount/default",
                    "--namespace=default",
                    "--ignore-not-found",
                    "--output=json"
                }))
                .path("items");
        if (objects.size() < 3) {
            throw new Problem(ExitCode.FAILED, ProofMessage.NO_POD_CREDENTIALS);
        }
        String address = objects.at("/0/spec/clusterIP").asText();
        String token = first.parse(first.kubectl(
                        TOKEN_REQUEST.getBytes(StandardCharsets.UTF_8),
                        "create",
                        "--raw=/api/v1/namespaces/default/serviceaccounts/default/token",
                        "--filename=-"))
                .at("/status/token")
                .asText();
        Function<String, PortableKubeconfig> at = url ->
                kubeconfig(url, address, objects.at("/1/data").path("ca.crt").asText(), token);
        // The Service leads to any of them.
        for (ApiServer server : servers) {
            Optional<Problem> refused = failure(server, at.apply(server.url()), CHECK_TIMEOUT, REQUEST_TIMEOUT);
            if (refused.isPresent()) {
                return Check.failed(
                        Subject.POD_ACCESS,
                        ProofMessage.POD_ACCESS_REFUSED,
                        address,
                        server.root().name(),
                        reason(refused.get()));
            }
        }
        boolean hasProxy = !first.get("daemonset/kube-proxy", "--namespace=kube-system", "--ignore-not-found")
                .isEmpty();
        String service = new ApiServer(
                        first.root(),
                        address,
                        objects.at("/0/spec/ports/0/port").asText())
                .url();
        return failure(first, at.apply(service), hasProxy ? CHECK_TIMEOUT : Duration.ZERO, ROUTE_TIMEOUT)
                .map(problem -> hasProxy
                        ? Check.failed(
                                Subject.POD_ACCESS,
                                ProofMessage.POD_ACCESS_NO_ROUTE,
                                address,
                                first.root().name(),
                                reason(problem))
                        : Check.unknown(
                                Subject.POD_ACCESS,
                                ProofMessage.POD_ACCESS_ROUTE_UNKNOWN,
                                address,
                                first.root().name()))
                .orElseGet(() -> Check.ok(Subject.POD_ACCESS, ProofMessage.POD_ACCESS_WORKS, address));
    }

    /** Repeats the request, unless the certificate is wrong. */
    private Optional<Problem> failure(
            ApiServer server, PortableKubeconfig kubeconfig, Duration timeout, Duration requestTimeout) {
        return waiting.until(
                LocalizedMessage.of(ProofMessage.WAIT_POD_ACCESS),
                timeout,
                () -> {
                    try {
                        server.getAs(kubeconfig, PATH, requestTimeout);
                        return Optional.of(Optional.<Problem>empty());
                    } catch (Problem problem) {
                        if (!reason(problem).contains("x509")) {
                            throw problem;
                        }
                        return Optional.of(Optional.of(problem));
                    }
                },
                last -> last);
    }

    /** What kubectl has printed, without the sentence about {@code admin.conf}. */
    private static String reason(Problem problem) {
        return problem.is(ProofMessage.KUBECTL_FAILED, ProofMessage.KUBECTL_UNUSABLE)
                ? String.valueOf(problem.localized().arguments().getLast())
                : String.valueOf(problem.getMessage());
    }

    private static PortableKubeconfig kubeconfig(String url, String address, String authority, String token) {
        ObjectNode fields = Json.object();
        fields.putObject("context");
        fields.putObject("cluster")
                .put("server", url)
                .put("tls-server-name", address)
                .put(
                        "certificate-authority-data",
                        Base64.getEncoder().encodeToString(authority.getBytes(StandardCharsets.UTF_8)));
        fields.putObject("user").put("token", token);
        return new PortableKubeconfig("pod", fields);
    }
}
