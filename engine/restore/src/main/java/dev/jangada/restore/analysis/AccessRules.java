package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.sanitize.AccountToken;
import dev.jangada.kube.model.transform.FixedAddresses;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.source.CopiedServices;
import dev.jangada.restore.source.DefaultMark;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What changes for network clients, for holders of tokens and roles, and for objects that admission checks later. */
final class AccessRules {
    private final TargetState state;
    private final BackendRules backends;
    private final ConsequenceAnalyzer.Origin origin;

    AccessRules(TargetState state, BackendRules backends, ConsequenceAnalyzer.Origin origin) {
        this.state = state;
        this.backends = backends;
        this.origin = origin;
    }

    /**
     * Analyzes a write to a Service.
     *
     * @param keepsClusterIp whether a Service that is created asks for its old cluster IP
     */
    void service(Write write, boolean isCopy, BooleanSupplier keepsClusterIp) {
        state.planService(write.key(), write.after());
        JsonNode spec = write.after().path("spec");
        boolean wasBalanced = write.before().at("/spec/type").asText().equals("LoadBalancer");
        boolean isBalanced = spec.path("type").asText().equals("LoadBalancer");
        if (wasBalanced && (write.removesObject() || !isBalanced)) {
            write.add(
                    ConsequenceType.LOAD_BALANCER_RELEASED,
                    write.before().at("/status/loadBalancer/ingress/0/ip").asText(""));
        }
        if (write.isDelete()
                || Stream.of("selector", "ports", "type", "externalName", "externalIPs")
                        .anyMatch(field -> write.changes("/spec/" + field))) {
            write.add(ConsequenceType.TRAFFIC_CHANGES);
        }
        if (!isCopy && write.addsObject()) {
            boolean hadAddress = !write.isCreate() || origin == ConsequenceAnalyzer.Origin.SAME_CLUSTER;
            if (hadAddress
                    && !spec.has("clusterIP")
                    && !spec.path("type").asText().equals("ExternalName")
                    && !keepsClusterIp.getAsBoolean()) {
                write.add(ConsequenceType.NEW_ADDRESS);
            }
            if (isBalanced
                    && (hadAddress || origin == ConsequenceAnalyzer.Origin.OTHER_CLUSTER)
                    && FixedAddresses.requested(write.after()).findAny().isEmpty()) {
                write.add(ConsequenceType.NEW_EXTERNAL_ADDRESS);
            }
        }
        if (write.isDelete()) {
            backends.serviceDeleted(write);
        }
    }

    /** Names the node ports of a Service that its copy does not get. */
    static void copiedNodePorts(Write write, JsonNode original) {
        var taken = new TreeSet<>(CopiedServices.nodePorts(original));
        taken.removeAll(CopiedServices.nodePorts(write.after()));
        if (!taken.isEmpty()) {
            write.add(
                    ConsequenceType.NEW_NODE_PORTS,
                    taken.stream().map(String::valueOf).collect(Collectors.joining(", ")));
        }
    }

    /** Analyzes a write to an Ingress or a route of the Gateway API. */
    static void route(Write write) {
        if (write.isDelete() || write.changes("/spec")) {
            write.add(ConsequenceType.TRAFFIC_CHANGES);
        }
    }

    void networkPolicy(Write write) {
        if (write.isUpdate() ? write.changes("/spec") : state.hasNamespace(write.namespace())) {
            write.add(ConsequenceType.TRAFFIC_CHANGES);
        }
    }

    /** Analyzes a write to a ConfigMap or Secret. */
    void configuration(Write write, boolean isCopy) {
        JsonNode object = write.isDelete() ? write.before() : write.after();
        if (AccountToken.isAccountToken(object)) {
            if (write.isDelete()) {
                write.add(ConsequenceType.ACCESS_REVOKED);
            } else if (!isCopy && !object.path("data").has("token")) {
                write.add(ConsequenceType.NEW_TOKEN);
            }
        } else if (write.isDelete() || write.changes("/data") || write.changes("/binaryData")) {
            if (state.pods(write.namespace()).stream()
                    .anyMatch(pod -> pod.uses().contains(write.key()))) {
                write.add(write.isDelete() ? ConsequenceType.IN_USE_DELETED : ConsequenceType.CONFIG_IN_USE);
            }
        }
    }

    /** Analyzes a write to a ServiceAccount, a role or a role binding. What they newly allow is in the plan's grants. */
    static void permissions(Write write) {
        boolean shrinks = Stream.of("/rules", "/subjects")
                .filter(write::changes)
                .anyMatch(list -> !write.after()
                        .at(list)
                        .valueStream()
                        .toList()
                        .containsAll(write.before().at(list).valueStream().toList()));
        if (write.isDelete() || shrinks || write.changes("/roleRef")) {
            write.add(ConsequenceType.ACCESS_REVOKED);
        }
    }

    /** Analyzes a write to a quota, a limit range, an admission policy or a webhook configuration. A new namespace gets its own rules back. */
    void admission(Write write) {
        boolean applies = write.isCreate()
                ? write.namespace().isEmpty() || state.hasNamespace(write.namespace())
                : write.changes("/spec") || write.changes("/webhooks");
        if (applies) {
            write.add(ConsequenceType.ADMISSION_CHANGES);
        }
    }

    /** Analyzes a write to a Namespace, whose labels and annotations configure admission plugins. */
    static void namespace(Write write) {
        Stream.of(
                        "labels/pod-security.kubernetes.io~1enforce",
                        "annotations/scheduler.alpha.kubernetes.io~1node-selector",
                        "annotations/scheduler.alpha.kubernetes.io~1tolerationsWhitelist")
                .filter(setting -> write.changes("/metadata/" + setting))
                .forEach(setting -> write.add(
                        ConsequenceType.ADMISSION_CHANGES,
                        setting.substring(setting.indexOf('/') + 1).replace("~1", "/")));
    }

    /** Analyzes a write to a StorageClass, IngressClass or PriorityClass. */
    static void defaultClass(Write write) {
        if (DefaultMark.isSet(write.after()) && !DefaultMark.isSet(write.before())) {
            write.add(ConsequenceType.DEFAULT_CLASS);
        }
    }
}
