package dev.jangada.repair.webhooks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.Shell;
import dev.jangada.hosts.Distribution;
import dev.jangada.kube.model.Json;
import java.util.List;

/**
 * An admission webhook or an APIService, with what is needed to suspend it and to put it back.
 *
 * @param resource the resource of its object, for kubectl
 * @param name the name of that object
 * @param webhook the name of the webhook in its configuration; empty for an APIService
 * @param backend its Service as {@code NAMESPACE/NAME}, or the host of its URL
 * @param failurePolicy the failure policy of the webhook before it is suspended
 * @param timeoutSeconds the timeout of the webhook before it is suspended
 */
record Extension(
        String resource, String name, String webhook, String backend, String failurePolicy, int timeoutSeconds) {
    static final String API_SERVICES = "apiservices";
    static final List<String> CONFIGURATIONS =
            List.of("mutatingwebhookconfigurations", "validatingwebhookconfigurations");

    /** With its usual timeout, a backend that drops packets would still delay each request for too long to renew a lease. */
    private static final int SUSPENDED_TIMEOUT_SECONDS = 1;

    static Extension ofApiService(String name, String backend) {
        return new Extension(
                API_SERVICES, name, /* webhook= */ "", backend, /* failurePolicy= */ "", /* timeoutSeconds= */ 0);
    }

    boolean isWebhook() {
        return !webhook.isEmpty();
    }

    /** The name under which errors mention it. */
    String title() {
        return isWebhook() ? webhook : name;
    }

    /** Its object as kubectl takes it. */
    String object() {
        return resource + "/" + name;
    }

    /** Its object without the fields that the API server sets, so that it can be created again; empty if it is gone. */
    String copy(Kubectl kubectl) {
        JsonNode found = kubectl.get(object());
        if (!(found instanceof ObjectNode object)) {
            return "";
        }
        object.remove("status");
        object.withObject("/metadata")
                .remove(List.of("uid", "resourceVersion", "generation", "creationTimestamp", "managedFields"));
        return object.toPrettyString() + "\n";
    }

    /** A webhook stays in place, and so works again as soon as its backend does. An APIService has no such switch, and is deleted. */
    void suspend(Kubectl kubectl) {
        if (isWebhook()) {
            setPolicy(kubectl, "Ignore", SUSPENDED_TIMEOUT_SECONDS);
        } else {
            var _ = kubectl.run(Kubectl.NO_INPUT, "delete", object(), "--ignore-not-found", "--wait=false");
        }
    }

    /** Undoes {@link #suspend}. What an operator has written or removed in the meantime stays as it is. */
    void putBack(Kubectl kubectl, byte[] copy) {
        if (isWebhook()) {
            setPolicy(kubectl, failurePolicy, timeoutSeconds);
        } else if (kubectl.get(object()).isMissingNode()) {
            var _ = kubectl.run(copy, "create", "--validate=false", "--filename=-");
        }
    }

    private void setPolicy(Kubectl kubectl, String policy, int timeout) {
        if (kubectl.get(object())
                .path("webhooks")
                .valueStream()
                .anyMatch(hook -> hook.path("name").asText().equals(webhook))) {
            var _ = kubectl.run(Kubectl.NO_INPUT, "patch", object(), "--patch", patch(policy, timeout));
        }
    }

    /** A strategic merge patch, which finds the webhook by its name and keeps a renewed {@code caBundle}. */
    private String patch(String policy, int timeout) {
        ObjectNode patch = Json.object();
        patch.putArray("webhooks")
                .addObject()
                .put("name", webhook)
                .put("failurePolicy", policy)
                .put("timeoutSeconds", timeout);
        return patch.toString();
    }

    /** The command for root on the node that puts it back. */
    String putBackCommand(String copyFile) {
        List<String> action = isWebhook()
                ? List.of("patch", object(), "--patch", patch(failurePolicy, timeoutSeconds))
                : List.of("create", "--filename", copyFile);
        return "kubectl --kubeconfig " + Distribution.ADMIN_KUBECONFIG + " " + Shell.line(action);
    }
}
