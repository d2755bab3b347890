package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.restore.Grant;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.apply.RequestBodies;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds access to nodes that the Pod Security Standard "baseline" forbids, in anything that describes Pods. */
final class HostAccess {

    private static final List<String> NAMESPACES = List.of("hostPID", "hostIPC", "hostNetwork");

    /** Source: https://kubernetes.io/docs/concepts/security/pod-security-standards/#baseline. */
    private static final Set<String> HARMLESS_CAPABILITIES = Set.of(
            "AUDIT_WRITE",
            "CHOWN",
            "DAC_OVERRIDE",
            "FOWNER",
            "FSETID",
            "KILL",
            "MKNOD",
            "NET_BIND_SERVICE",
            "SETFCAP",
            "SETGID",
            "SETPCAP",
            "SETUID",
            "SYS_CHROOT");

    /** Directories that give control of the node. */
    private static final List<String> OWNING_PATHS = List.of("/etc", "/root", "/var/lib/kubelet", "/var/run", "/run");

    private final Set<String> ways = new LinkedHashSet<>();
    private boolean broad;

    private HostAccess() {}

    /** The access that an object's Pods have; empty if there is none. */
    static Optional<Grant> of(KubeObject object) {
        boolean may = Stream.of("\"host", "\"privileged\"", "\"capabilities\"")
                .anyMatch(text -> RequestBodies.containsText(object, text));
        if (!may) {
            return Optional.empty();
        }
        var access = new HostAccess();
        if (object.groupKind().equals(RestoredKinds.PV)) {
            access.volume(object.tree().path("spec"));
        } else {
            access.look(object.tree());
        }
        return access.ways.isEmpty()
                ? Optional.empty()
                : Optional.of(new Grant(
                        access.broad, Reason.of(RestoreMessage.REACHES_HOST, String.join(", ", access.ways))));
    }

    /** Looks for pod specs anywhere, because custom resources have them in any place. */
    private void look(JsonNode node) {
        if (node.path("containers").isArray()) {
            pod(node);
        } else {
            node.forEach(this::look);
        }
    }

    private void pod(JsonNode pod) {
        NAMESPACES.stream().filter(field -> pod.path(field).asBoolean()).forEach(ways::add);
        broad |= pod.path("hostPID").asBoolean();
        context(pod.path("securityContext"));
        for (String list : List.of("containers", "initContainers")) {
            pod.path(list).forEach(container -> context(container.path("securityContext")));
        }
        pod.path("volumes").forEach(volume -> path(volume.path("hostPath")));
    }

    private void context(JsonNode context) {
        if (context.path("privileged").asBoolean()
                || context.path("windowsOptions").path("hostProcess").asBoolean()) {
            ways.add("privileged");
            broad = true;
        }
        for (JsonNode capability : context.path("capabilities").path("add")) {
            if (!HARMLESS_CAPABILITIES.contains(capability.asText())) {
                ways.add(capability.asText());
                broad |= Set.of("ALL", "SYS_ADMIN", "SYS_MODULE").contains(capability.asText());
            }
        }
    }

    /** Local directories are ordinary volumes in clusters without a provisioner, so only some of them count. */
    private void volume(JsonNode spec) {
        if (isOwning(spec.path("hostPath").path("path").asText())) {
            path(spec.path("hostPath"));
        }
    }

    private void path(JsonNode hostPath) {
        String path = hostPath.path("path").asText("");
        if (!path.isEmpty()) {
            ways.add("hostPath " + path);
            broad |= isOwning(path);
        }
    }

    private static boolean isOwning(String path) {
        return path.equals("/") || OWNING_PATHS.stream().anyMatch(owning -> (path + "/").startsWith(owning + "/"));
    }
}
