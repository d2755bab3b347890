package dev.jangada.volumes.pause;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.UserText;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.remote.Pause;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.HostScript;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.OnOff;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether the Pods that write to a PVC may be paused. The rules are in {@code docs/design/pause.md}.
 *
 * @param maxPause empty if the settings do not allow pauses
 * @param together whether several Pods may be paused at once
 */
public record PauseRules(Optional<Duration> maxPause, boolean together) {

    /** On a Pod or its PVCs, names the part of its namespace that it belongs to. */
    public static final String GROUP_ANNOTATION = "jangada.dev/pause-group";

    private static final String PAUSE_ANNOTATION = "jangada.dev/pause";

    /** So many Pods of a namespace are frozen at once, at most. */
    public static final int MAX_PODS = 12;

    private static final int DEFAULT_GRACE_SECONDS = 30;

    /** The down-after-milliseconds of Spotahome's operator, after which Redis Sentinel replaces a master. */
    private static final Duration SENTINEL_TIMEOUT = Duration.ofSeconds(5);

    /** A shorter pause ends before its commands have started. */
    private static final Duration MIN_BUDGET = Duration.ofMillis(250);

    private static final Pattern SYSTEM_NAMESPACE = Pattern.compile(
            "kube-system|rook-ceph|longhorn-system|openebs|piraeus-datastore|portworx|(calico|tigera|cilium|metallb)(-.*)?");

    /** Servers that others depend on, and that can run without privileges. */
    private static final Pattern SYSTEM_IMAGE = Pattern.compile(
            "jangada|kine|kube-apiserver|k3s|k0s|coredns|ceph|minio|seaweedfs|garage|versitygw|rest-server|.*(nfs|ganesha|gluster|samba).*");

    /**
     * The Pods of one node that may be paused.
     *
     * @param budget for how long
     */
    public record Target(List<JsonNode> pods, Pause.Groups groups, Pause.Budget budget) {

        public String node() {
            return Pods.node(pods.getFirst());
        }

        /** Whether its peers elect a new leader if they run for a second without it. */
        public boolean electsQuickly() {
            return pods.stream().anyMatch(PauseRules::runsEtcd);
        }

        /** The Pods of both, with the shorter budget. */
        public Target and(Target other) {
            if (groups.members().containsAll(other.groups.members())) {
                return this;
            }
            return new Target(
                    Stream.concat(pods.stream(), other.pods.stream()).distinct().toList(),
                    new Pause.Groups(
                            groups.parent() + "|" + other.groups.parent(),
                            Stream.concat(groups.members().stream(), other.groups.members().stream())
                                    .distinct()
                                    .toList()),
                    budget.time().compareTo(other.budget.time()) <= 0 ? budget : other.budget);
        }
    }

    /** These rules for one Pod at a time. */
    public PauseRules alone() {
        return new PauseRules(maxPause, false);
    }

    /** The Pods among the users of a PVC that can write to it. */
    public static <T extends JsonNode> List<T> writers(JsonNode claim, List<T> users) {
        return users.stream()
                .filter(pod -> Pods.mayWrite(pod, VolumeApi.name(claim)))
                .toList();
    }

    /** Why the writer of a PVC is not paused; empty if it can be. */
    public Optional<LocalizedMessage> obstacle(JsonNode claim, List<? extends JsonNode> users, boolean hasHooks) {
        try {
            var _ = target(claim, users, hasHooks);
            return Optional.empty();
        } catch (Problem refused) {
            return Optional.of(refused.localized());
        }
    }

    /** Whether an obstacle will probably be gone in a few seconds: a writer is starting or ending, or belongs to a Job. */
    public static boolean passes(LocalizedMessage obstacle, JsonNode claim, List<? extends JsonNode> users) {
        List<? extends JsonNode> writers = writers(claim, users);
        if (obstacle.message() == PauseMessage.PAUSE_POD_STARTING) {
            return writers.stream().noneMatch(PauseRules::isStuck);
        }
        return (obstacle.message() == PauseMessage.PAUSE_SEVERAL_WRITERS
                        || obstacle.message() == PauseMessage.PAUSE_SEVERAL_NODES)
                && writers.stream()
                                .filter(pod -> !VolumeApi.isTerminating(pod) && !isOwnedBy(pod, "Job"))
                                .count()
                        <= 1;
    }

    private static boolean isStuck(JsonNode pod) {
        return pod.path("status").findValues("waiting").stream()
                .anyMatch(waiting -> !waiting.path("reason").asText().matches("ContainerCreating|PodInitializing"));
    }

    private static boolean isOwnedBy(JsonNode pod, String kind) {
        return pod.at("/metadata/ownerReferences").findValuesAsText("kind").contains(kind);
    }

    /**
     * The Pods to pause for a PVC.
     *
     * @param hasHooks whether hooks run around the read. What a pre hook has prepared would be gone during the pause
     * @throws Problem if there is none, or one may not be paused
     */
    public Target target(JsonNode claim, List<? extends JsonNode> users, boolean hasHooks) {
        Duration limit = maxPause.orElseThrow(() -> refusal(PauseMessage.PAUSE_OFF));
        List<? extends JsonNode> writers = writers(claim, users);
        String names = writers.stream().limit(3).map(VolumeApi::name).collect(Collectors.joining(", "));
        // One node does not see at once what another has written to network storage.
        if (writers.stream().map(Pods::node).distinct().count() > 1) {
            throw refusal(PauseMessage.PAUSE_SEVERAL_NODES, names);
        }
        if (writers.size() > (together ? MAX_PODS : 1)) {
            throw refusal(PauseMessage.PAUSE_SEVERAL_WRITERS, names, MAX_PODS);
        }
        return writers.stream()
                .map(pod -> targetOf(pod, claim, hasHooks, limit))
                .reduce(Target::and)
                .orElseThrow(() -> refusal(PauseMessage.PAUSE_WITHOUT_WRITER));
    }

    private static Target targetOf(JsonNode pod, JsonNode claim, boolean hasHooks, Duration limit) {
        String name = VolumeApi.name(pod);
        boolean claimConsents = consents("PVC", claim);
        boolean hasConsent = consents("Pod", pod) || claimConsents;
        if (isSystem(pod)) {
            throw refusal(PauseMessage.PAUSE_SYSTEM_POD, name);
        }
        if (!hasConsent && needsConsent(pod)) {
            throw refusal(
                    runsEtcd(pod) ? PauseMessage.PAUSE_ETCD_NEEDS_CONSENT : PauseMessage.PAUSE_NEEDS_CONSENT,
                    name,
                    "kubectl annotate pvc -n %s %s %s=true"
                            .formatted(
                                    VolumeApi.namespace(claim),
                                    String.join(" ", Pods.claims(pod).values()),
                                    PAUSE_ANNOTATION));
        }
        if (hasHooks) {
            throw refusal(PauseMessage.PAUSE_HAS_HOOKS, name);
        }
        List<JsonNode> running = Stream.of("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses")
                .flatMap(field -> pod.path("status").path(field).valueStream())
                .filter(status -> status.path("state").has("running"))
                .toList();
        List<String> ids = running.stream()
                .map(status -> status.path("containerID").asText().replaceFirst(".*://", ""))
                .toList();
        if (!Pods.isRunning(pod)
                || ids.isEmpty()
                || !ids.stream().allMatch(id -> id.matches("[0-9a-f]{12,}"))
                || running.stream().anyMatch(status -> !status.path("started").asBoolean(true))) {
            throw refusal(PauseMessage.PAUSE_POD_STARTING, name);
        }
        Pause.Budget budget = budget(pod, limit);
        if (budget.time().compareTo(MIN_BUDGET) < 0) {
            throw refusal(PauseMessage.PAUSE_STRICT_PROBE, name);
        }
        // The cgroupfs driver names the group podUID, and systemd kubepods-QOS-podUID.slice with underscores in the
        // UID.
        String uid = VolumeApi.uid(pod).replaceAll("[^0-9a-f]", "[-_]");
        return new Target(List.of(pod), new Pause.Groups("[a-z-]*pod" + uid + "([.]slice)?", ids), budget);
    }

    /** The shortest of the setting, and of the times that the probes, Redis Sentinel and the grace period allow. */
    private static Pause.Budget budget(JsonNode pod, Duration setting) {
        String name = VolumeApi.name(pod);
        var limits = new ArrayList<>(List.of(Pause.Budget.configured(setting)));
        Pods.containers(pod)
                .flatMap(container -> Stream.of(container.path("livenessProbe"), container.path("readinessProbe")))
                .filter(JsonNode::isObject)
                .forEach(probe -> limits.add(
                        new Pause.Budget(toleratedBy(probe), LocalizedMessage.of(PauseMessage.LIMIT_OF_PROBE, name))));
        // Its Sentinels run in other Pods, so nothing here shows whether it has any.
        if (Pods.containers(pod)
                .map(Pods::imageName)
                .flatMap(image -> Database.ofImage(image).stream())
                .anyMatch(database -> database.kind() == DatabaseKind.REDIS)) {
            limits.add(new Pause.Budget(
                    SENTINEL_TIMEOUT.dividedBy(2), LocalizedMessage.of(PauseMessage.LIMIT_OF_SENTINEL, name)));
        }
        // SIGTERM waits for the thaw, but SIGKILL does not. Without a grace period, there is no shutdown to protect.
        Duration grace =
                Duration.ofSeconds(pod.at("/spec/terminationGracePeriodSeconds").asLong(DEFAULT_GRACE_SECONDS));
        if (grace.isPositive()) {
            limits.add(new Pause.Budget(
                    grace.dividedBy(2), LocalizedMessage.of(PauseMessage.LIMIT_OF_GRACE_PERIOD, name)));
        }
        return Collections.min(limits, Comparator.comparing(Pause.Budget::time));
    }

    /** Half of the time in which a probe would reach its threshold. A command may fail at once in a frozen container, without a timeout. */
    private static Duration toleratedBy(JsonNode probe) {
        long between = (probe.path("failureThreshold").asLong(3) - 1)
                * probe.path("periodSeconds").asLong(10);
        return Duration.ofSeconds(between
                        + (probe.has("exec") ? 0 : probe.path("timeoutSeconds").asLong(1)))
                .dividedBy(2);
    }

    /** Whether the annotation is "true". Any other value refuses the pause, so that a misspelled one does no harm. */
    private static boolean consents(String kind, JsonNode object) {
        String value = UserText.trimmed(VolumeApi.annotation(object, PAUSE_ANNOTATION));
        if (!value.isEmpty() && !OnOff.parse(value).orElse(false)) {
            throw refusal(
                    PauseMessage.PAUSE_OPTED_OUT,
                    kind,
                    VolumeApi.name(object),
                    PAUSE_ANNOTATION + "=" + CommandResult.printable(value));
        }
        return !value.isEmpty();
    }

    /** Whether the cluster or the backup may depend on it. */
    private static boolean isSystem(JsonNode pod) {
        JsonNode spec = pod.path("spec");
        return SYSTEM_NAMESPACE.matcher(VolumeApi.namespace(pod)).matches()
                || spec.path("priorityClassName").asText().startsWith("system-")
                // It mounts volumes for other Pods.
                || spec.findValuesAsText("mountPropagation").contains("Bidirectional")
                || !VolumeApi.annotation(pod, "kubernetes.io/config.mirror").isEmpty()
                || VolumeApi.label(pod, "app.kubernetes.io/name").equals("jangada")
                || VolumeApi.name(pod).equals(HostScript.MACHINE)
                || Pods.containers(pod).map(Pods::imageName).anyMatch(SYSTEM_IMAGE.asMatchPredicate());
    }

    /** Whether it looks like a system Pod, as some applications do. */
    private static boolean needsConsent(JsonNode pod) {
        JsonNode spec = pod.path("spec");
        return spec.path("hostNetwork").asBoolean()
                || spec.path("hostPID").asBoolean()
                || isOwnedBy(pod, "DaemonSet")
                || runsEtcd(pod)
                // An init container that has set a sysctl, as Elasticsearch has one, no longer runs.
                || Stream.concat(
                                spec.path("containers").valueStream(),
                                spec.path("initContainers").valueStream().filter(init -> init.has("restartPolicy")))
                        .anyMatch(container ->
                                container.at("/securityContext/privileged").asBoolean());
    }

    /** By default, it elects a new leader after one second. */
    private static boolean runsEtcd(JsonNode pod) {
        return Pods.containers(pod).map(Pods::imageName).anyMatch("etcd"::equals);
    }

    private static Problem refusal(PauseMessage message, Object... arguments) {
        return new Problem(ExitCode.REFUSED, message, arguments);
    }
}
