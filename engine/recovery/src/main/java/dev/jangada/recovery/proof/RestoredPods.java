package dev.jangada.recovery.proof;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.Content;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.proof.PodSummary.Phase;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The Pods in the data with which a recovered cluster began.
 *
 * @param running how many Pods of each workload ran
 * @param notRunning the names of the other Pods
 * @param containerIds the containers that the restored statuses name
 */
record RestoredPods(Map<String, Integer> running, Set<String> notRunning, Set<String> containerIds) {

    private static final int FILE_MODE = 0600;
    private static final Pattern COMPACTED = Pattern.compile("\\((Expired|Gone)\\)");

    /**
     * Lists them at the first revision. etcd is compacted some minutes later, so they are saved for a resumed recovery.
     *
     * @param host keeps the file, so that any workstation finds it
     * @return empty if the revision was compacted before they were saved
     */
    static Optional<RestoredPods> read(ApiServer server, long revision, ConnectedHost host, String file) {
        Optional<byte[]> saved = host.files().read(file);
        if (saved.isPresent()) {
            return Optional.of(fromJson(server.parse(new String(saved.get(), StandardCharsets.UTF_8))));
        }
        List<PodSummary> pods;
        try {
            pods = PodSummary.list(server, "&resourceVersionMatch=Exact&resourceVersion=" + revision);
        } catch (Problem problem) {
            if (COMPACTED.matcher(String.valueOf(problem.getMessage())).find()) {
                return Optional.empty();
            }
            throw problem;
        }
        RestoredPods restored = of(pods, pod -> pod.phase() == Phase.RUNNING);
        host.files().write(file, FILE_MODE, Content.of(restored.toJson()));
        return Optional.of(restored);
    }

    /** The substitute if it is unknown which Pods ran: all that have not ended. */
    static RestoredPods assumedFrom(List<PodSummary> pods) {
        return of(pods, pod -> pod.phase() != Phase.ENDED && pod.phase() != Phase.COMPLETED);
    }

    private static RestoredPods of(List<PodSummary> pods, Predicate<PodSummary> ran) {
        var restored = new RestoredPods(new TreeMap<>(), new HashSet<>(), new HashSet<>());
        for (PodSummary pod : pods) {
            if (ran.test(pod)) {
                restored.running.merge(pod.workload(), 1, Integer::sum);
            } else {
                restored.notRunning.add(pod.name());
            }
            restored.containerIds.addAll(pod.containers().values());
        }
        return restored;
    }

    private byte[] toJson() {
        ObjectNode root = Json.object();
        ObjectNode counts = root.putObject("running");
        running.forEach(counts::put);
        notRunning.forEach(root.putArray("notRunning")::add);
        containerIds.forEach(root.putArray("containerIds")::add);
        return Json.bytes(root);
    }

    private static RestoredPods fromJson(JsonNode root) {
        var running = new TreeMap<String, Integer>();
        root.path("running").forEachEntry((workload, count) -> running.put(workload, count.asInt()));
        return new RestoredPods(running, texts(root.path("notRunning")), texts(root.path("containerIds")));
    }

    private static Set<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).collect(Collectors.toSet());
    }
}
