package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.GroupKind;
import java.util.List;

/** The kinds that several rules refer to, in addition to {@link RestoredKinds}. */
public final class Kinds {
    static final GroupKind POD = new GroupKind("", "Pod");
    public static final GroupKind SECRET = new GroupKind("", "Secret");
    public static final GroupKind CONFIG_MAP = new GroupKind("", "ConfigMap");
    static final GroupKind DEPLOYMENT = new GroupKind("apps", "Deployment");
    static final GroupKind STATEFUL_SET = new GroupKind("apps", "StatefulSet");
    static final GroupKind DAEMON_SET = new GroupKind("apps", "DaemonSet");
    static final GroupKind JOB = new GroupKind("batch", "Job");
    static final GroupKind CRON_JOB = new GroupKind("batch", "CronJob");

    /** The kinds that make the API server call a Service. */
    static final List<GroupKind> API_EXTENSIONS = List.of(
            new GroupKind("apiregistration.k8s.io", "APIService"),
            new GroupKind("admissionregistration.k8s.io", "MutatingWebhookConfiguration"),
            new GroupKind("admissionregistration.k8s.io", "ValidatingWebhookConfiguration"));

    private Kinds() {}

    /** Whether a kind belongs to a third party rather than to the Kubernetes project. */
    public static boolean isThirdParty(GroupKind kind) {
        return kind.group().contains(".") && !kind.group().endsWith(".k8s.io");
    }

    /** The kind in an owner reference or a scale target. */
    static GroupKind of(JsonNode reference) {
        String apiVersion = reference.path("apiVersion").asText();
        String group = apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
        return new GroupKind(group, reference.path("kind").asText()).canonical();
    }
}
