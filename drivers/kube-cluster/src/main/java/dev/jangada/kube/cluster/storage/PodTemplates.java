package dev.jangada.kube.cluster.storage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the Pod template of a workload, and the PVCs that its Pods mount. */
public final class PodTemplates {
    public static final GroupKind POD = new GroupKind("", "Pod");

    /** The kinds that create Pods, each before those that it creates. */
    public static final List<GroupKind> WORKLOADS = List.of(
            new GroupKind("apps", "StatefulSet"),
            new GroupKind("apps", "Deployment"),
            new GroupKind("apps", "DaemonSet"),
            new GroupKind("batch", "CronJob"),
            new GroupKind("batch", "Job"),
            new GroupKind("apps", "ReplicaSet"),
            new GroupKind("", "ReplicationController"));

    private static final Pattern ORDINAL = Pattern.compile("0|[1-9][0-9]*");

    private PodTemplates() {}

    /** The metadata and spec of a workload's Pods. A Pod is its own template. */
    public static JsonNode of(JsonNode workload) {
        JsonNode spec = workload.path("spec");
        if (spec.has("jobTemplate")) {
            return spec.at("/jobTemplate/spec/template");
        }
        if (spec.has("jobTargetRef")) {
            // A ScaledJob of KEDA.
            return spec.at("/jobTargetRef/template");
        }
        return spec.has("template") ? spec.path("template") : workload;
    }

    /** The PVCs that the template names, and those of a Pod's generic ephemeral volumes, by the name of the Pod's volume. */
    public static Map<String, String> claims(JsonNode workload) {
        var claims = new LinkedHashMap<String, String>();
        for (JsonNode volume : of(workload).at("/spec/volumes")) {
            String name = volume.path("name").asText();
            if (volume.has("persistentVolumeClaim")) {
                claims.put(name, volume.at("/persistentVolumeClaim/claimName").asText());
            } else if (volume.has("ephemeral") && isPod(workload)) {
                claims.put(name, workload.at("/metadata/name").asText() + "-" + name);
            }
        }
        return claims;
    }

    private static boolean isPod(JsonNode workload) {
        return Stream.of("template", "jobTemplate", "jobTargetRef").noneMatch(workload.path("spec")::has);
    }

    /** The images of its containers, separated by commas. */
    public static String images(JsonNode workload) {
        return of(workload)
                .at("/spec/containers")
                .valueStream()
                .map(container -> container.path("image").asText())
                .collect(Collectors.joining(", "));
    }

    /** The names of the {@link #claims}. */
    public static List<String> namedPvcs(JsonNode workload) {
        return List.copyOf(claims(workload).values());
    }

    /** Whether a PVC belongs to a generic ephemeral volume of a Pod, and is deleted with it. */
    public static boolean isEphemeral(JsonNode pod, String pvc) {
        Map<String, String> claims = claims(pod);
        return pod.at("/spec/volumes")
                .valueStream()
                .anyMatch(volume -> volume.has("ephemeral")
                        && pvc.equals(claims.get(volume.path("name").asText())));
    }

    /** The names of the volumes whose files are deleted with each Pod, apart from those in memory. */
    public static List<String> ephemeralVolumes(JsonNode workload) {
        return of(workload)
                .at("/spec/volumes")
                .valueStream()
                .filter(volume -> volume.has("ephemeral")
                        || (volume.has("emptyDir")
                                && volume.at("/emptyDir/medium").asText("").isEmpty()))
                .map(volume -> volume.path("name").asText())
                .toList();
    }

    /** The ordinal of the StatefulSet's Pod that gets a PVC from a claim template; empty if none does. */
    public static Optional<String> ordinal(JsonNode workload, String pvc) {
        return workload.at("/spec/volumeClaimTemplates")
                .valueStream()
                .map(template -> template.at("/metadata/name").asText() + "-"
                        + workload.at("/metadata/name").asText() + "-")
                .filter(pvc::startsWith)
                .map(prefix -> pvc.substring(prefix.length()))
                .filter(ORDINAL.asMatchPredicate())
                .findFirst();
    }

    /** Whether a PVC comes from a claim template, for one of the replicas that a StatefulSet wants. */
    public static boolean belongsToReplica(JsonNode set, String pvc) {
        long first = set.at("/spec/ordinals/start").asLong(0);
        long end = first + set.at("/spec/replicas").asLong(1);
        return ordinal(set, pvc)
                .map(Double::parseDouble)
                .filter(ordinal -> ordinal >= first && ordinal < end)
                .isPresent();
    }

    /** Whether a Pod, or the Pods of a workload, mount a PVC of their namespace. */
    public static boolean mounts(JsonNode workload, String pvc) {
        return namedPvcs(workload).contains(pvc) || ordinal(workload, pvc).isPresent();
    }

    /** The names that the volumes of a Pod or template have for a PVC. Annotations refer to these. */
    public static List<String> volumeNames(JsonNode workload, String pvc) {
        Stream<String> named = claims(workload).entrySet().stream()
                .filter(volume -> volume.getValue().equals(pvc))
                .map(Map.Entry::getKey);
        Stream<String> fromTemplates = ordinal(workload, pvc).stream()
                .map(ordinal -> "-" + workload.at("/metadata/name").asText() + "-" + ordinal)
                .map(suffix -> pvc.substring(0, pvc.length() - suffix.length()));
        return Stream.concat(named, fromTemplates).toList();
    }

    /** The object that controls another one in its namespace. */
    public static Optional<ObjectKey> controller(KubeObject object) {
        return object.tree()
                .at("/metadata/ownerReferences")
                .valueStream()
                .filter(owner -> owner.path("controller").asBoolean())
                .findFirst()
                .map(owner -> new ObjectKey(
                        kindOf(owner), object.namespace(), owner.path("name").asText()));
    }

    /** The kind that an owner reference names. */
    public static GroupKind kindOf(JsonNode owner) {
        String apiVersion = owner.path("apiVersion").asText();
        return new GroupKind(
                apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/'))),
                owner.path("kind").asText());
    }

    /** Whether a Pod's containers have ended for good. */
    public static boolean hasEnded(JsonNode pod) {
        String phase = pod.at("/status/phase").asText();
        return phase.equals("Succeeded") || phase.equals("Failed");
    }

    /** Whether a Job has completed or failed. */
    public static boolean hasFinished(JsonNode job) {
        return job.at("/status/conditions")
                .valueStream()
                .anyMatch(condition -> condition.path("type").asText().matches("Complete|Failed")
                        && condition.path("status").asText().equals("True"));
    }
}
