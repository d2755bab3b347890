package dev.jangada.repair.webhooks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Workers;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Sends the requests that a starting cluster needs as dry runs, and finds the webhooks in whose name they fail. Nothing is stored. */
final class WebhookTrial {
    private static final String SYSTEM = "kube-system";
    private static final int MAX_PARALLEL_REQUESTS = 8;

    /** The controller manager and the scheduler wait this long for the renewal of their Lease, by default. */
    private static final int LEASE_TIMEOUT_SECONDS = 5;

    /** The API server names a webhook that does not respond only after that webhook's timeout, which is at most 30 s. */
    private static final String REQUEST_TIMEOUT = "--request-timeout=35s";

    /** Go's HTTP client begins connection errors with the method. A backend that denies a request or returns an error is alive. */
    private static final Pattern CALL_FAILED = Pattern.compile(
            "failed calling webhook \"([^\"]+)\": (failed to call webhook: )?(Post |context deadline exceeded)");

    /** Passes the restricted Pod Security Standard, which is checked before validating webhooks. */
    private static final String POD = """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"generateName": "jangada-dry-run-", "labels": LABELS},
             "spec": {"securityContext": {"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}},
              "containers": [{"name": "pause", "image": "registry.k8s.io/pause:3.10",
               "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}]}}
            """;

    /** How kubectl and SSH report that a request got no answer. An error that names a webhook is an answer. */
    private static final Pattern NO_ANSWER = Pattern.compile(
            "(?is)(?!.*webhook \").*(timeout|timed out|deadline exceeded|unable to connect|was refused|did not finish|was lost).*");

    private final Kubectl kubectl;

    private final List<Problem> unanswered = new CopyOnWriteArrayList<>();

    /** Those with the failure policy {@code Fail}. */
    private final List<Webhook> webhooks = new ArrayList<>();

    private final List<Webhook> ignored = new ArrayList<>();

    private record Webhook(Extension extension, JsonNode definition) {
        boolean intercepts(String resource) {
            return definition
                    .path("rules")
                    .valueStream()
                    .flatMap(rule -> rule.path("resources").valueStream())
                    .anyMatch(pattern -> pattern.asText().matches("(\\*|" + resource + ")(/.*)?"));
        }
    }

    /**
     * A dry run.
     *
     * @param backend if set, it concerns only the webhooks of this backend
     */
    private record Request(String resource, LocalizedMessage purpose, Optional<String> backend, Runnable send) {}

    private WebhookTrial(Kubectl kubectl) {
        this.kubectl = kubectl;
    }

    /**
     * Finds the webhooks that block such a request.
     *
     * @throws Problem if the webhooks cannot be listed, or none was found and a request got no answer
     */
    static List<Blockade> run(Kubectl kubectl) {
        var trial = new WebhookTrial(kubectl);
        Extension.CONFIGURATIONS.forEach(trial::read);
        var found = new LinkedHashMap<Extension, Blockade>();
        Workers.<Request, Optional<Blockade>>inOrder(
                trial.requests(),
                MAX_PARALLEL_REQUESTS,
                trial::send,
                result -> result.ifPresent(blockade -> found.putIfAbsent(blockade.extension(), blockade)));
        List<Blockade> blockades = found.isEmpty() ? trial.hanging() : List.copyOf(found.values());
        if (blockades.isEmpty() && !trial.unanswered.isEmpty()) {
            throw trial.unanswered.getFirst();
        }
        return blockades;
    }

    /** A webhook whose failures are ignored still blocks the renewal of a Lease if it hangs for longer than the controllers wait. */
    private List<Blockade> hanging() {
        List<Extension> slow = ignored.stream()
                .filter(hook -> hook.intercepts("leases"))
                .map(Webhook::extension)
                .filter(hook -> hook.timeoutSeconds() >= LEASE_TIMEOUT_SECONDS)
                .toList();
        if (slow.isEmpty()) {
            return List.of();
        }
        var before = WebhookMetrics.read(kubectl);
        var _ = send(renewControllerLease());
        var after = WebhookMetrics.read(kubectl);
        return slow.stream()
                .filter(hook -> after.hasTimedOutSince(before, hook.webhook()))
                .map(hook -> new Blockade(
                        hook, WebhookMessage.HANGS.of(hook.timeoutSeconds(), LEASE_TIMEOUT_SECONDS), true, List.of()))
                .toList();
    }

    private Request renewControllerLease() {
        return new Request(
                "leases",
                WebhookMessage.RENEW_LEASE.of(SYSTEM),
                Optional.empty(),
                () -> update("leases/kube-controller-manager", "--namespace=" + SYSTEM));
    }

    private void read(String resource) {
        for (JsonNode configuration :
                kubectl.raw("/apis/admissionregistration.k8s.io/v1/" + resource).path("items")) {
            for (JsonNode hook : configuration.path("webhooks")) {
                JsonNode service = hook.at("/clientConfig/service");
                String backend = service.isObject()
                        ? service.path("namespace").asText() + "/"
                                + service.path("name").asText()
                        : hook.at("/clientConfig/url").asText().replaceFirst("^https://([^/]*).*", "$1");
                String policy = hook.path("failurePolicy").asText();
                (policy.equals("Fail") ? webhooks : ignored)
                        .add(new Webhook(
                                new Extension(
                                        resource,
                                        configuration.at("/metadata/name").asText(),
                                        hook.path("name").asText(),
                                        backend,
                                        policy,
                                        hook.path("timeoutSeconds").asInt()),
                                hook));
            }
        }
    }

    private List<Request> requests() {
        var requests = new ArrayList<Request>();
        requests.add(new Request(
                "pods",
                WebhookMessage.CREATE_POD.of(SYSTEM),
                Optional.empty(),
                () -> createPod(SYSTEM, Json.object())));
        requests.add(renewControllerLease());
        requests.add(new Request(
                "leases",
                WebhookMessage.RENEW_LEASE.of("kube-node-lease"),
                Optional.empty(),
                () -> update("leases/" + firstNode(), "--namespace=kube-node-lease")));
        requests.add(new Request(
                "nodes", WebhookMessage.UPDATE_NODE.of(), Optional.empty(), () -> update("nodes/" + firstNode())));
        webhooks.stream()
                .filter(hook -> hook.intercepts("pods"))
                .map(hook -> hook.extension().backend())
                .filter(backend -> backend.matches("[a-z0-9-]+/[a-z0-9-]+"))
                .distinct()
                .forEach(backend -> requests.add(new Request(
                        "pods",
                        WebhookMessage.CREATE_BACKEND.of(backend),
                        Optional.of(backend),
                        () -> createBackendPod(backend))));
        requests.removeIf(request -> webhooks.stream().noneMatch(hook -> hook.intercepts(request.resource())));
        return requests;
    }

    private String firstNode() {
        return kubectl.raw("/api/v1/nodes?limit=1").at("/items/0/metadata/name").asText();
    }

    private void update(String object, String... options) {
        dryRun(
                Kubectl.NO_INPUT,
                Stream.concat(Stream.of("patch", object, "--type=merge", "--patch={}"), Stream.of(options)));
    }

    /** The Pod has the labels of the backend, because a webhook may exempt its own Pods by them. */
    private void createBackendPod(String backend) {
        String namespace = backend.substring(0, backend.indexOf('/'));
        JsonNode selector = kubectl.get(
                        "services/" + backend.substring(namespace.length() + 1), "--namespace=" + namespace)
                .at("/spec/selector");
        if (selector instanceof ObjectNode labels) {
            createPod(namespace, labels);
        }
    }

    private void createPod(String namespace, ObjectNode labels) {
        dryRun(
                POD.replace("LABELS", labels.toString()).getBytes(StandardCharsets.UTF_8),
                Stream.of("create", "--namespace=" + namespace, "--validate=false", "--filename=-"));
    }

    private void dryRun(byte[] input, Stream<String> arguments) {
        var _ = kubectl.run(
                input,
                Stream.concat(arguments, Stream.of("--dry-run=server", REQUEST_TIMEOUT))
                        .toArray(String[]::new));
    }

    /** Any error but that of a failed call proves nothing. */
    private Optional<Blockade> send(Request request) {
        try {
            request.send().run();
            return Optional.empty();
        } catch (Problem refused) {
            if (NO_ANSWER.matcher(refused.toString()).matches()) {
                unanswered.add(refused);
            }
            return blockade(
                    request, String.valueOf(refused.localized().arguments().getLast()));
        }
    }

    private Optional<Blockade> blockade(Request request, String error) {
        Matcher failed = CALL_FAILED.matcher(error);
        if (!failed.find()) {
            return Optional.empty();
        }
        LocalizedMessage evidence =
                WebhookMessage.DRY_RUN_FAILED.of(request.purpose(), error.substring(failed.start()));
        return webhooks.stream()
                .filter(hook -> hook.intercepts(request.resource()))
                .map(Webhook::extension)
                .filter(hook -> hook.webhook().equals(failed.group(1)))
                .filter(hook -> request.backend().stream().allMatch(hook.backend()::equals))
                .findFirst()
                .map(hook -> new Blockade(hook, evidence, /* isOutage= */ true, sameBackend(hook)));
    }

    private List<Extension> sameBackend(Extension failed) {
        return webhooks.stream()
                .filter(hook -> Stream.of("pods", "leases", "nodes").anyMatch(hook::intercepts))
                .map(Webhook::extension)
                .filter(hook -> hook.backend().equals(failed.backend()) && !hook.equals(failed))
                .toList();
    }
}
