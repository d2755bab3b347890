package dev.jangada.kube.model.sanitize;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.BuiltinKinds;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.ResourceQuantity;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Recognizes the objects whose status decides how they are restored. Sanitized dumps keep their status. */
public final class NeededStatus {

    public static final GroupKind QUOTA = new GroupKind("", "ResourceQuota");

    /** The condition with which a HorizontalPodAutoscaler scales up from zero. */
    public static final String SCALED_TO_ZERO = "ScaledToZero";

    private static final GroupKind HPA = new GroupKind("autoscaling", "HorizontalPodAutoscaler");

    private static final Set<String> BUILTIN_GROUPS =
            BuiltinKinds.all().stream().map(ResourceKind::group).collect(Collectors.toUnmodifiableSet());

    private static final Set<String> SUCCESS_PHASES = Set.of("succeeded", "completed", "complete");
    private static final Set<String> FAILURE_PHASES = Set.of("failed", "partiallyfailed", "error");

    /** As Tekton, Kubeflow, Velero, Argo Workflows and CloudNativePG name the end of a run. */
    private static final List<String> COMPLETION_TIMES =
            List.of("completionTime", "completionTimestamp", "finishedAt", "completedAt", "stoppedAt");

    /** In OLM's group, the phase Succeeded means an installed operator. */
    private static final String OLM = "operators.coreos.com";

    /** Resources of a quota that count objects which are restored before the quota. */
    private static final Pattern RESTORED_BEFORE_QUOTA =
            Pattern.compile("(count/)?(services.*|secrets|configmaps)|.*requests\\.storage|.*persistentvolumeclaims");

    private NeededStatus() {}

    static boolean isNeeded(GroupKind kind, JsonNode tree) {
        return hasEnded(kind, tree) || isQuotaExceededByWorkloads(kind, tree) || hasScaledToZero(kind, tree);
    }

    /** Whether a HorizontalPodAutoscaler has scaled its workload to zero. Without that condition, it takes it for switched off. */
    public static boolean hasScaledToZero(GroupKind kind, JsonNode tree) {
        return kind.equals(HPA)
                && tree.at("/status/conditions")
                        .valueStream()
                        .anyMatch(condition -> condition.path("type").asText().equals(SCALED_TO_ZERO)
                                && condition.path("status").asText().equals("True"));
    }

    /** Whether a kind is not one of Kubernetes itself. */
    public static boolean isCustom(GroupKind kind) {
        return kind.group().contains(".") && !BUILTIN_GROUPS.contains(kind.group());
    }

    /** Whether a custom resource describes work that is over. Without its status, its operator would do the work again. */
    public static boolean isFinished(GroupKind kind, JsonNode tree) {
        JsonNode status = tree.path("status");
        return isCustom(kind)
                && !kind.group().equals(OLM)
                && (SUCCESS_PHASES.contains(phase(tree))
                        || COMPLETION_TIMES.stream()
                                .anyMatch(
                                        field -> !status.path(field).asText("").isEmpty()));
    }

    /** Whether a custom resource is finished or has failed. A failed one may be a long-lived object in trouble, such as a database. */
    public static boolean hasEnded(GroupKind kind, JsonNode tree) {
        return isFinished(kind, tree) || (isCustom(kind) && FAILURE_PHASES.contains(phase(tree)));
    }

    private static String phase(JsonNode tree) {
        return tree.path("status").path("phase").asText().toLowerCase(Locale.ROOT);
    }

    /** Whether a ResourceQuota was lowered below what workloads or custom resources use. It tolerates them, but rejects new ones. */
    public static boolean isQuotaExceededByWorkloads(GroupKind kind, JsonNode tree) {
        return kind.equals(QUOTA)
                && tree.at("/status/used")
                        .propertyStream()
                        .filter(used ->
                                !RESTORED_BEFORE_QUOTA.matcher(used.getKey()).matches())
                        .anyMatch(used ->
                                exceeds(used.getValue(), tree.at("/spec/hard").path(used.getKey())));
    }

    private static boolean exceeds(JsonNode used, JsonNode hard) {
        return ResourceQuantity.parse(used.asText())
                .flatMap(amount -> ResourceQuantity.parse(hard.asText()).map(limit -> amount.compareTo(limit) > 0))
                .orElse(false);
    }
}
