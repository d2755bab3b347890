package dev.jangada.restore.analysis;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.Action;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.consequence.ConsequenceType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the Argo CD Application or the Flux object that manages a written object, and will revert the write. Thread-safe. */
final class GitOpsRules {
    private static final GroupKind APPLICATION = new GroupKind("argoproj.io", "Application");
    private static final List<GroupKind> FLUX_KINDS = List.of(
            new GroupKind("kustomize.toolkit.fluxcd.io", "Kustomization"),
            new GroupKind("helm.toolkit.fluxcd.io", "HelmRelease"));

    private static final String TRACKING_ID = "argocd.argoproj.io/tracking-id";
    private static final String ARGO_INSTANCE = "argocd.argoproj.io/instance";
    private static final String INSTANCE = "app.kubernetes.io/instance";
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
    private static final Pattern MANAGER = Pattern.compile("argocd-.*|(kustomize|helm)-controller");
    private static final Pattern REPLICAS_POINTER = Pattern.compile("/spec(/replicas)?");
    private static final Pattern REPLICAS_JQ = Pattern.compile("(.*[|])?\\s*[.]spec[?]?([\\s|]*[.]replicas[?]?)?\\s*");
    private static final Pattern TRACKING_KEY = Pattern.compile(
            "argocd[.]argoproj[.]io/(tracking-id|installation-id|instance)|(kustomize|helm)[.]toolkit[.]fluxcd[.]io/name(space)?");
    /** Names appear in commands that users copy, so other text is not taken for a name. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][-a-z0-9._/]*");

    private final TargetState state;
    private final ConsequenceAnalyzer.Origin origin;
    private final boolean restoresObjects;
    private final boolean stopsForData;
    private final NamespaceIndex<Application> applications;
    private final Map<String, Optional<Application>> applicationsByName = new ConcurrentHashMap<>();
    private final Map<ObjectKey, JsonNode> fluxObjects = new ConcurrentHashMap<>();

    private record Application(ObjectKey key, boolean automated, boolean selfHeals, List<JsonNode> replicaExceptions) {
        /** An Application outside Argo CD's own namespace is tracked as NAMESPACE_NAME or NAMESPACE/NAME. */
        boolean isNamed(String name) {
            return key.name().equals(name) || key.path().equals(name);
        }

        /** Whether an entry of {@code ignoreDifferences} leaves the replicas of a workload alone. */
        boolean ignoresReplicasOf(ObjectKey workload) {
            return replicaExceptions.stream()
                    .anyMatch(entry -> matches(
                                    entry.path("group"), workload.groupKind().group())
                            && matches(entry.path("kind"), workload.groupKind().kind())
                            && isAnyOr(entry.path("namespace"), workload.namespace())
                            && isAnyOr(entry.path("name"), workload.name()));
        }

        private static boolean matches(JsonNode pattern, String value) {
            return !pattern.asText().isEmpty() && Glob.of(pattern.asText()).matches(value);
        }

        private static boolean isAnyOr(JsonNode field, String value) {
            return field.asText().isEmpty() || field.asText().equals(value);
        }
    }

    GitOpsRules(TargetState state, ConsequenceAnalyzer.Origin origin, RestoreOptions options) {
        this.state = state;
        this.restoresObjects = !options.has(RestoreFlag.VERBATIM) && !options.has(RestoreFlag.VOLUME_DATA);
        this.stopsForData = options.has(RestoreFlag.VOLUME_DATA);
        this.origin = origin;
        this.applications = new NamespaceIndex<>(state.target(), APPLICATION, object -> {
            JsonNode spec = object.tree().path("spec");
            JsonNode automated = spec.at("/syncPolicy/automated");
            return Optional.of(new Application(
                    object.key(),
                    automated.isObject() && automated.path("enabled").asBoolean(true),
                    automated.path("selfHeal").asBoolean(),
                    spec.path("ignoreDifferences")
                            .valueStream()
                            .filter(GitOpsRules::coversReplicas)
                            .toList()));
        });
    }

    private static boolean coversReplicas(JsonNode ignored) {
        return ignored.path("jsonPointers")
                        .valueStream()
                        .map(JsonNode::asText)
                        .anyMatch(REPLICAS_POINTER.asMatchPredicate())
                || ignored.path("jqPathExpressions")
                        .valueStream()
                        .map(JsonNode::asText)
                        .anyMatch(REPLICAS_JQ.asMatchPredicate());
    }

    /** Analyzes a write of any kind. */
    void analyze(Write write) {
        JsonNode metadata = (write.isCreate() ? write.after() : write.before()).path("metadata");
        argoCd(write, metadata);
        for (GroupKind kind : FLUX_KINDS) {
            flux(write, kind, metadata.path("labels"));
        }
    }

    /** The labels and annotations by which an object is tracked. */
    List<String> trackingKeys(JsonNode metadata) {
        // Helm sets the default tracking label of Argo CD 2 as well, and selectors use it, so it goes only if it must.
        boolean isTrackedByInstance = trackedName(metadata).isEmpty()
                && applicationName(metadata)
                        .filter(name -> isMarked(metadata) || application(name).isPresent())
                        .isPresent();
        return Stream.of("labels", "annotations")
                .flatMap(field -> metadata.path(field).propertyStream())
                .map(Map.Entry::getKey)
                .filter(key -> key.equals(INSTANCE)
                        ? isTrackedByInstance
                        : TRACKING_KEY.matcher(key).matches())
                .toList();
    }

    private void argoCd(Write write, JsonNode metadata) {
        applicationName(metadata).ifPresent(name -> {
            Optional<Application> application = application(name);
            if (application.map(Application::automated).orElse(isMarked(metadata) && mayBeManagedRemotely(write))) {
                boolean isCertain = application
                                .filter(found -> found.selfHeals
                                        && !(stopsForData
                                                && found.ignoresReplicasOf(
                                                        write.entry().target())))
                                .isPresent()
                        && overwrites(write);
                write.add(isCertain ? ConsequenceType.ARGO_CD_SELF_HEALS : ConsequenceType.ARGO_CD_REVERTS, name);
            }
        });
    }

    private static String trackedName(JsonNode metadata) {
        String trackingId = metadata.path("annotations").path(TRACKING_ID).asText("");
        return trackingId.isEmpty()
                ? metadata.path("labels").path(ARGO_INSTANCE).asText("")
                : trackingId.substring(0, Math.max(0, trackingId.indexOf(':')));
    }

    private static Optional<String> applicationName(JsonNode metadata) {
        String tracked = trackedName(metadata);
        String instance =
                tracked.isEmpty() ? metadata.path("labels").path(INSTANCE).asText("") : tracked;
        return Optional.of(instance.replace('_', '/')).filter(NAME.asMatchPredicate());
    }

    /** The label {@link #INSTANCE} alone proves nothing. */
    private static boolean isMarked(JsonNode metadata) {
        return !trackedName(metadata).isEmpty()
                || metadata.path("managedFields")
                        .valueStream()
                        .anyMatch(entry -> entry.path("manager").asText().startsWith("argocd-"));
    }

    private Optional<Application> application(String name) {
        return applicationsByName.computeIfAbsent(
                name,
                _ -> applications.all().stream()
                        .filter(each -> each.isNamed(name))
                        .findFirst());
    }

    private void flux(Write write, GroupKind kind, JsonNode labels) {
        var key = new ObjectKey(
                kind,
                labels.path(kind.group() + "/namespace").asText(""),
                labels.path(kind.group() + "/name").asText(""));
        if (!NAME.matcher(key.name()).matches()
                || !NAME.matcher(key.namespace()).matches()) {
            return;
        }
        String detail = kind.kind().toLowerCase(Locale.ROOT) + " " + key.name() + " -n " + key.namespace();
        if (state.target().kind(kind).isEmpty()) {
            if (mayBeManagedRemotely(write)) {
                write.add(ConsequenceType.FLUX_REVERTS, detail);
            }
            return;
        }
        JsonNode live = fluxObjects.computeIfAbsent(key, state::live);
        if (!live.isMissingNode() && !live.at("/spec/suspend").asBoolean()) {
            boolean correctsDrift = kind.kind().equals("Kustomization")
                    || live.at("/spec/driftDetection/mode").asText().equals("enabled");
            write.add(
                    correctsDrift && overwrites(write) ? ConsequenceType.FLUX_RECONCILES : ConsequenceType.FLUX_REVERTS,
                    detail);
        }
    }

    /** Whether the purpose of a write is to replace what the controller maintains. */
    private boolean overwrites(Write write) {
        return (stopsForData ? hasReplicasInGit(write.before()) : restoresObjects)
                && write.entry().action() == Action.CHANGE
                && !write.entry().writesData();
    }

    /** A workload whose manifest leaves the replicas to an autoscaler stays stopped. */
    private static boolean hasReplicasInGit(JsonNode workload) {
        JsonNode applied = workload.at("/metadata/annotations").path(LAST_APPLIED);
        // With a client-side apply, the manager also owns the defaults.
        return workload.path("spec").has("replicas")
                && (applied.isTextual()
                        ? setsReplicas(applied.asText())
                        : workload.at("/metadata/managedFields")
                                .valueStream()
                                .anyMatch(entry ->
                                        MANAGER.matcher(entry.path("manager").asText())
                                                        .matches()
                                                && entry.at("/fieldsV1/f:spec").has("f:replicas")));
    }

    private static boolean setsReplicas(String manifest) {
        try {
            return Json.mapper().readTree(manifest).path("spec").hasNonNull("replicas");
        } catch (JsonProcessingException notWrittenByApply) {
            return false;
        }
    }

    /** Argo CD and Flux can run in another cluster. Their marks then count if they were set in the target. */
    private boolean mayBeManagedRemotely(Write write) {
        return !write.isCreate() || origin == ConsequenceAnalyzer.Origin.SAME_CLUSTER;
    }
}
