package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.cluster.storage.StorageLocation;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.transform.FixedAddresses;
import dev.jangada.kube.model.transform.HostNames;
import dev.jangada.kube.model.transform.MappingType;
import dev.jangada.kube.model.transform.ServiceNames;
import dev.jangada.kube.model.transform.TextFields;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what an object that is restored to another namespace or cluster still shares with its original: Services, host names, storage and
 * external resources. Never shows the values of fields. Thread-safe.
 */
public final class SharedWithOriginal {
    private static final Pattern NAMESPACE_FIELD =
            Pattern.compile("(?i).*(namespaces?|matchNames|[\\[._]ns)(\\[\\d+]|]\\.value)?");

    private final RestoreOptions options;
    private final boolean isOtherCluster;
    private final Predicate<String> namespaceExists;
    private final Map<String, String> originals;
    private final ServiceNames services;

    /** @param namespaceExists whether the target has a namespace */
    public SharedWithOriginal(
            ObjectSource source,
            RestoreOptions options,
            ConsequenceAnalyzer.Origin origin,
            Predicate<String> namespaceExists) {
        this.options = options;
        this.isOtherCluster = origin == ConsequenceAnalyzer.Origin.OTHER_CLUSTER;
        this.namespaceExists = namespaceExists;
        this.originals = new HashMap<>(options.namespaceMapping());
        // After a swap, the old name is that of another copy.
        originals.keySet().removeAll(options.namespaceMapping().values());
        var unwanted = new HashMap<>(originals);
        // With service:shop=shop, the user asks for the Services of the original.
        unwanted.keySet()
                .removeIf(name ->
                        name.equals(options.mappings().of(MappingType.SERVICE).get(name)));
        this.services = new ServiceNames(unwanted, source);
    }

    /**
     * What an object shares, besides the volume of a PVC.
     *
     * @param original the object as the source has it
     * @param desired the object as the target is to have it
     */
    public List<Consequence> of(KubeObject original, KubeObject desired) {
        var found = new ArrayList<Consequence>(0);
        BiConsumer<ConsequenceType, String> addUnlessEmpty = (type, detail) -> {
            if (!detail.isEmpty()) {
                found.add(new Consequence(type, desired.key(), detail));
            }
        };
        GroupKind kind = desired.groupKind();
        boolean originalRuns = options.has(RestoreFlag.REHEARSAL)
                || (options.namespaceMapping().containsKey(original.namespace())
                        && namespaceExists.test(original.namespace()));
        if (originals.containsKey(original.namespace())) {
            references(kind, desired.tree(), addUnlessEmpty);
        }
        if (originalRuns) {
            Set<String> taken = addresses(kind, original.tree()).collect(Collectors.toSet());
            addUnlessEmpty.accept(
                    ConsequenceType.SHARED_HOST,
                    list(addresses(kind, desired.tree()).filter(taken::contains)));
        }
        if (!originalRuns && !isOtherCluster) {
            return found;
        }
        if (Kinds.isThirdParty(kind)) {
            JsonNode metadata = desired.tree().path("metadata");
            JsonNode externalName = metadata.path("annotations").path("crossplane.io/external-name");
            if (externalName.isTextual() || !metadata.path("finalizers").isEmpty()) {
                // A rebuilt cluster needs its operators' resources, and most finalizers guard nothing outside it.
                ConsequenceType type = originalRuns || externalName.isTextual()
                        ? ConsequenceType.SHARED_EXTERNAL_RESOURCE
                        : ConsequenceType.FINALIZER_RESTORED;
                found.add(new Consequence(type, desired.key(), externalName.asText("")));
            }
        } else if (PodTemplates.WORKLOADS.contains(kind) || kind.equals(Kinds.POD)) {
            Set<String> written = writtenShares(original.tree()).collect(Collectors.toSet());
            addUnlessEmpty.accept(
                    ConsequenceType.SHARED_VOLUME,
                    list(writtenShares(desired.tree()).filter(written::contains)));
        }
        return found;
    }

    private static String list(Stream<String> names) {
        return names.distinct().collect(Collectors.joining(", "));
    }

    private void references(GroupKind kind, ObjectNode copy, BiConsumer<ConsequenceType, String> add) {
        Map<String, String> texts = TextFields.of(kind, copy);
        add.accept(
                ConsequenceType.COPY_USES_ORIGINAL, MappingRules.fields(texts, (_, text) -> services.mayOccurIn(text)));
        // No mapping changes the name of a Secret, so these are not among the texts.
        copy.at("/metadata/annotations").forEachEntry((key, value) -> {
            if (key.endsWith("secret")) {
                texts.put("metadata.annotations." + key, value.asText());
            }
        });
        add.accept(ConsequenceType.COPY_NAMES_ORIGINAL, MappingRules.fields(texts, this::namesOriginal));
    }

    /** Annotations of ingress controllers and cert-manager name objects as {@code NAMESPACE/NAME}. */
    private boolean namesOriginal(String path, String text) {
        return originals.containsKey(text)
                ? NAMESPACE_FIELD.matcher(path).matches()
                : path.startsWith("metadata.annotations.") && originals.containsKey(text.split("/", 2)[0]);
    }

    /** The host names and IP addresses for which an object receives traffic. An Ingress without a host receives that of any. */
    private static Stream<String> addresses(GroupKind kind, ObjectNode object) {
        JsonNode spec = object.path("spec");
        Stream<String> others = Stream.empty();
        if (kind.equals(RestoredKinds.SERVICE)) {
            others = Stream.concat(spec.path("externalIPs").valueStream(), FixedAddresses.requested(object))
                    .map(JsonNode::asText);
        } else if (kind.kind().equals("Ingress") && !Kinds.isThirdParty(kind)) {
            boolean catchesAll = spec.path("rules").isEmpty()
                    || spec.path("rules").valueStream().anyMatch(rule -> !rule.has("host"));
            others = catchesAll ? Stream.of("*") : others;
        } else if (spec.path("hostnames").isEmpty()) {
            // A route of the Gateway API then receives all traffic of its Gateway.
            others = spec.path("parentRefs")
                    .valueStream()
                    .filter(parent -> parent.has("namespace"))
                    .map(parent -> parent.path("namespace").asText() + "/"
                            + parent.path("name").asText());
        }
        return Stream.concat(HostNames.routed(kind, object), others);
    }

    /** The NFS shares and iSCSI disks that the Pods of a workload mount for writing, without a PVC. */
    private static Stream<String> writtenShares(JsonNode workload) {
        JsonNode pod = PodTemplates.of(workload).path("spec");
        Set<String> written = pod.findValues("volumeMounts").stream()
                .flatMap(JsonNode::valueStream)
                .filter(mount -> !mount.path("readOnly").asBoolean())
                .map(mount -> mount.path("name").asText())
                .collect(Collectors.toSet());
        return pod.path("volumes")
                .valueStream()
                .filter(volume -> written.contains(volume.path("name").asText())
                        && !volume.findPath("readOnly").asBoolean())
                .flatMap(volume -> StorageLocation.of(volume).stream())
                .filter(location -> !location.isOnNode())
                .map(StorageLocation::toString);
    }
}
