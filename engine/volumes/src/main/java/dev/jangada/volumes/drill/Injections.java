package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.volumes.mount.Pods;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Takes out of a Pod what admission webhooks have added. Service meshes and secret agents need the services that a drill cuts off. */
final class Injections {

    /** For Pods without a template. */
    private static final Pattern KNOWN_CONTAINER = Pattern.compile(
            "istio-(init|validation|proxy)|linkerd-(init|network-validator|proxy|debug)|kuma-(init|validation|sidecar)"
                    + "|consul-(connect-inject-init|dataplane)|vault-agent(-init)?|daprd");

    /** Injectors change these fields of the application's containers, so that they use what was added. */
    private static final List<String> CHANGED_FIELDS = List.of("command", "args", "env", "envFrom");

    private Injections() {}

    /** A copy of a Pod of a backup, as the template of its workload has it. */
    static ObjectNode remove(JsonNode pod, ObjectSource objects) {
        return remove(
                pod,
                PodTemplates.controller(KubeObject.of((ObjectNode) pod))
                        .filter(owner -> owner.groupKind().group().equals("apps"))
                        .flatMap(owner -> objects.find(owner))
                        .map(owner -> owner.tree().at("/spec/template")));
    }

    static ObjectNode remove(JsonNode original, Optional<JsonNode> ofOwner) {
        ObjectNode pod = original.deepCopy();
        Set<String> claims = Pods.claims(pod).keySet();
        Predicate<JsonNode> hasData = container ->
                container.path("volumeMounts").findValuesAsText("name").stream().anyMatch(claims::contains);
        // During a rollout, the template may be that of quite another Pod.
        Optional<JsonNode> template = ofOwner.filter(found -> pod.at("/spec/containers")
                .valueStream()
                .anyMatch(container -> (claims.isEmpty() || hasData.test(container))
                        && written(found, container).isPresent()));
        PodEdits.removeContainers(
                pod,
                container -> template.map(found -> written(found, container).isEmpty())
                                .orElseGet(() -> KNOWN_CONTAINER
                                        .matcher(container.path("name").asText())
                                        .matches())
                        && !hasData.test(container));
        template.ifPresent(found -> Pods.containers(pod)
                .forEach(container -> written(found, container)
                        .filter(own -> nameAndTag(own).equals(nameAndTag(container)))
                        .ifPresent(own -> revert((ObjectNode) container, own, claims))));
        PodEdits.removeUnusedVolumes(pod);
        return pod;
    }

    private static Optional<JsonNode> written(JsonNode template, JsonNode container) {
        return Pods.containers(template)
                .filter(own -> own.path("name").equals(container.path("name")))
                .findFirst();
    }

    /** Webhooks replace the registry, and add a digest. */
    private static String nameAndTag(JsonNode container) {
        return container.path("image").asText().replaceFirst("@.*", "").replaceFirst(".*/", "");
    }

    private static void revert(ObjectNode container, JsonNode written, Set<String> claims) {
        container.remove(CHANGED_FIELDS);
        CHANGED_FIELDS.stream()
                .filter(written::has)
                .forEach(field -> container.set(field, written.get(field).deepCopy()));
        List<String> own = written.path("volumeMounts").findValuesAsText("name");
        // Programs read their namespace from the volume of the ServiceAccount.
        PodEdits.removeMounts(
                container,
                name -> !own.contains(name) && !claims.contains(name) && !name.startsWith("kube-api-access-"));
    }
}
