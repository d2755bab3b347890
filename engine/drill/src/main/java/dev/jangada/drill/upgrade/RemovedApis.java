package dev.jangada.drill.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.transform.HelmRelease;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The API versions that the next server does not serve, and the Helm releases, field managers and clients that still use them. */
final class RemovedApis {

    /** Field managers that are upgraded with the control plane. */
    private static final Pattern CONTROL_PLANE = Pattern.compile(
            "kube-(apiserver|controller-manager|scheduler)|kubelet|kubeadm|api-priority-and-fairness-config-.*");

    private static final Pattern DOCUMENT_START = Pattern.compile("(?m)^---.*$");

    /** A revision of a Helm release, and the removed APIs in its manifest; empty if it cannot be read. */
    private record Revision(int number, String status, Optional<List<ResourceKind>> uses) {

        /** {@code helm upgrade} begins with the deployed revision, or else with the newest. Source: Helm, pkg/action/upgrade.go. */
        static final Comparator<Revision> RELEVANCE = Comparator.<Revision, Boolean>comparing(
                        revision -> revision.status().equals("deployed"))
                .thenComparingInt(Revision::number);
    }

    private record Writer(String manager, ResourceKind kind) {}

    private final ServedApis current;
    private final ServedApis next;
    private final List<ResourceKind> removed;
    private final Map<String, Revision> releases = new TreeMap<>();
    private final Map<Writer, Affected> written = new LinkedHashMap<>();
    private final Map<Writer, String> lastWritten = new HashMap<>();

    RemovedApis(ServedApis current, ServedApis next) {
        this.current = current;
        this.next = next;
        this.removed = current.missingIn(next);
    }

    /** Looks at an object of the cluster. */
    void read(JsonNode object) {
        if (removed.isEmpty()) {
            return;
        }
        NamespacedName name = KindScan.name(object);
        var writers = new HashMap<Writer, String>();
        for (JsonNode entry : object.at("/metadata/managedFields")) {
            String manager = entry.path("manager").asText();
            find(entry.path("apiVersion").asText(), object.path("kind").asText())
                    .filter(_ -> !CONTROL_PLANE.matcher(manager).matches() && !isSuperseded(entry, object))
                    .ifPresent(kind -> writers.merge(
                            new Writer(manager, kind), entry.path("time").asText("?"), RemovedApis::later));
        }
        writers.forEach((writer, time) -> {
            written.computeIfAbsent(writer, _ -> new Affected()).add(name);
            lastWritten.merge(writer, time, RemovedApis::later);
        });
        if (HelmRelease.isRecord(object)) {
            JsonNode labels = object.at("/metadata/labels");
            var revision = new Revision(
                    labels.path("version").asInt(),
                    labels.path("status").asText(),
                    HelmRelease.manifestOf(object).map(this::usedBy));
            releases.merge(
                    name.namespace() + "/" + labels.path("name").asText(),
                    revision,
                    (one, other) -> Revision.RELEVANCE.compare(one, other) >= 0 ? one : other);
        }
    }

    /** An update in another version leaves the manager's old entry for the fields that it did not change. Times have whole seconds. */
    private boolean isSuperseded(JsonNode entry, JsonNode object) {
        return object.at("/metadata/managedFields")
                .valueStream()
                .filter(other -> other.path("manager").equals(entry.path("manager"))
                        && other.path("subresource").equals(entry.path("subresource"))
                        && other.path("time")
                                        .asText()
                                        .compareTo(entry.path("time").asText())
                                >= 0)
                .anyMatch(other -> next.kinds().stream()
                        .anyMatch(kind -> kind.apiVersion()
                                        .equals(other.path("apiVersion").asText())
                                && kind.kind().equals(object.path("kind").asText())));
    }

    /** The server writes times in UTC, so they sort as text. */
    private static String later(String one, String other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    private List<ResourceKind> usedBy(String manifest) {
        return DOCUMENT_START
                .splitAsStream(manifest)
                .flatMap(document -> typeOf(document).stream())
                .distinct()
                .toList();
    }

    private Optional<ResourceKind> typeOf(String document) {
        // Parsing takes far longer than this search, and almost no document has a removed version.
        if (removed.stream().noneMatch(kind -> document.contains(kind.apiVersion()))) {
            return Optional.empty();
        }
        try {
            JsonNode object = KubeYaml.readLastOfFields(document);
            return find(object.path("apiVersion").asText(), object.path("kind").asText());
        } catch (Problem notYaml) {
            // Helm has applied the manifest, so this can only be a text that the split cut out of a valid document.
            return Optional.empty();
        }
    }

    private Optional<ResourceKind> find(String apiVersion, String kind) {
        return removed.stream()
                .filter(each ->
                        each.apiVersion().equals(apiVersion) && each.kind().equals(kind))
                .findFirst();
    }

    boolean isEmpty() {
        return removed.isEmpty();
    }

    /** Reports the removed versions, and their users among the objects that were read. */
    void report(Differences found) {
        removed.stream()
                .collect(Collectors.groupingBy(
                        ResourceKind::apiVersion,
                        TreeMap::new,
                        Collectors.mapping(ResourceKind::kind, Collectors.joining(", "))))
                .forEach((version, kinds) ->
                        found.add(Difference.of(Severity.NOTE, version, UpgradeMessage.API_REMOVED, version, kinds)));
        releases.forEach((release, revision) -> {
            if (revision.uses().isEmpty()) {
                found.skip(UpgradeMessage.RELEASE_UNREADABLE, release);
            } else if (!revision.status().equals("uninstalled")) {
                revision.uses()
                        .get()
                        .forEach(kind -> found.add(Difference.of(
                                Severity.WARNING,
                                release,
                                UpgradeMessage.HELM_USES_REMOVED_API,
                                release,
                                revision.number(),
                                kind.apiVersion(),
                                kind.kind(),
                                replacement(kind))));
            }
        });
        written.forEach((writer, objects) -> found.add(Difference.of(
                        Severity.NOTE,
                        writer.manager(),
                        UpgradeMessage.WRITTEN_WITH_REMOVED_API,
                        writer.manager(),
                        writer.kind().apiVersion(),
                        writer.kind().kind(),
                        lastWritten.getOrDefault(writer, "?"),
                        replacement(writer.kind()))
                .affecting(objects)));
    }

    /**
     * Reports what clients requested from the real API servers. A kind's preferred version proves nothing: the garbage collector and every
     * backup list it.
     */
    void reportRequests(DeprecatedRequests requests, Differences found) {
        for (ResourceKind kind : removed) {
            String servers = String.join(", ", requests.servers(kind));
            if (!servers.isEmpty() && !current.preferred(kind.groupKind()).equals(Optional.of(kind))) {
                found.add(Difference.of(
                        Severity.WARNING,
                        kind.apiVersion(),
                        UpgradeMessage.REMOVED_API_REQUESTED,
                        kind.apiVersion(),
                        kind.kind(),
                        servers,
                        replacement(kind)));
            }
        }
    }

    private LocalizedMessage replacement(ResourceKind kind) {
        return next.preferred(kind.groupKind())
                .map(other -> LocalizedMessage.of(UpgradeMessage.USE_VERSION, other.apiVersion()))
                .orElseGet(() -> LocalizedMessage.of(UpgradeMessage.NO_OTHER_VERSION));
    }
}
