package dev.jangada.recovery.proof;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Interruption;
import dev.jangada.concurrent.Workers;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.proof.PodSummary.Phase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Finds out what Pods really do after a recovery, when a status or an event may be as old as the restored data. */
final class PodObserver {

    /** Below the ten sessions that sshd allows by default. */
    private static final int MAX_PARALLEL_NODES = 6;

    /** Source: pkg/kubelet/events/event.go of Kubernetes. */
    private static final Set<String> MOUNT_ERRORS = Set.of("FailedMount", "FailedAttachVolume", "FailedMapVolume");

    private static final Set<String> EVENT_SOURCES = Set.of("kubelet", "attachdetach-controller");

    enum State {
        RUNNING,
        COMPLETED,
        /** It may still start, or its kubelet has not confirmed that it runs. */
        PENDING,
        ON_SILENT_NODE,
        CANNOT_MOUNT,
        CANNOT_PULL
    }

    /** @param error the words of Kubernetes; empty if it reports none */
    record Observation(PodSummary pod, State state, String error) {}

    private record Event(long revision, String reason, String message) {}

    private final ApiServer server;
    private final long startRevision;
    private final List<String> silentNodes;
    private final RestoredPods restored;

    /** The UIDs of the Pods whose containers a kubelet has listed as running. */
    private final Set<String> confirmed = ConcurrentHashMap.newKeySet();

    PodObserver(ApiServer server, long startRevision, List<String> silentNodes, RestoredPods restored) {
        this.server = server;
        this.startRevision = startRevision;
        this.silentNodes = silentNodes;
        this.restored = restored;
    }

    /** The Pods of the workloads that ran in the restored data, without those that have ended. */
    List<Observation> observe() {
        List<PodSummary> pods = PodSummary.list(server, "").stream()
                .filter(pod -> pod.phase() != Phase.ENDED && restored.running().containsKey(pod.workload()))
                .toList();
        // A kubelet does not write a status that has not changed, so only asking it tells a survivor from a lost Pod.
        Workers.forEach(
                pods.stream()
                        .filter(pod -> pod.phase() == Phase.RUNNING && !runs(pod) && !silentNodes.contains(pod.node()))
                        .collect(Collectors.groupingBy(PodSummary::node))
                        .values(),
                MAX_PARALLEL_NODES,
                this::askKubelet);
        Map<String, Event> events =
                pods.stream().anyMatch(pod -> pod.phase() == Phase.CREATING) ? lastEvents() : Map.of();
        return pods.stream()
                .map(pod -> observe(pod, Optional.ofNullable(events.get(pod.uid()))))
                .toList();
    }

    private Observation observe(PodSummary pod, Optional<Event> last) {
        if (runs(pod)) {
            return new Observation(pod, State.RUNNING, "");
        }
        if (pod.phase() == Phase.COMPLETED) {
            return new Observation(pod, State.COMPLETED, "");
        }
        if (pod.pullError().isPresent()) {
            return new Observation(pod, State.CANNOT_PULL, pod.pullError().get());
        }
        if (pod.phase() == Phase.CREATING
                && last.isPresent()
                && MOUNT_ERRORS.contains(last.get().reason())) {
            return new Observation(pod, State.CANNOT_MOUNT, last.get().message());
        }
        return new Observation(pod, silentNodes.contains(pod.node()) ? State.ON_SILENT_NODE : State.PENDING, "");
    }

    /** Only a kubelet can have written the ID of a new container. */
    private boolean runs(PodSummary pod) {
        return pod.phase() == Phase.RUNNING
                && (confirmed.contains(pod.uid())
                        || !restored.containerIds().containsAll(pod.containers().values()));
    }

    private void askKubelet(List<PodSummary> podsOfNode) {
        JsonNode answer;
        try {
            answer = server.parse(
                    server.get("--raw=/api/v1/nodes/" + podsOfNode.getFirst().node() + "/proxy/runningpods/"));
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            // Its Pods are reported as not confirmed.
            return;
        }
        var running = new HashSet<String>();
        for (JsonNode pod : answer.path("items")) {
            pod.at("/spec/containers")
                    .forEach(container -> running.add(pod.at("/metadata/uid").asText() + "/"
                            + container.path("name").asText()));
        }
        podsOfNode.stream()
                .filter(pod -> pod.containers().keySet().stream()
                        .allMatch(container -> running.contains(pod.uid() + "/" + container)))
                .forEach(pod -> confirmed.add(pod.uid()));
    }

    /** The last event since the recovery for each Pod's UID. Mounts often fail at first, and any later event shows that the kubelet got further. */
    private Map<String, Event> lastEvents() {
        var last = new HashMap<String, Event>();
        server.forEachPage(
                "/api/v1/events?fieldSelector=involvedObject.kind%3DPod&",
                "", page -> {
                    // A separate etcd for events has lower revisions, and was not restored.
                    long restoredUpTo = revision(page) < startRevision ? 0 : startRevision;
                    for (JsonNode event : page.path("items")) {
                        if (revision(event) > restoredUpTo
                                && EVENT_SOURCES.contains(
                                        event.at("/source/component").asText())) {
                            last.merge(
                                    event.at("/involvedObject/uid").asText(),
                                    new Event(
                                            revision(event),
                                            event.path("reason").asText(),
                                            event.path("message").asText()),
                                    (one, other) -> one.revision() > other.revision() ? one : other);
                        }
                    }
                });
        return last;
    }

    private static long revision(JsonNode object) {
        return object.at("/metadata/resourceVersion").asLong();
    }
}
