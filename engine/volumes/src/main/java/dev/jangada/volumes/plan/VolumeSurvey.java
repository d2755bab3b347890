package dev.jangada.volumes.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.compare.Quantity;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.exec.Database;
import dev.jangada.volumes.exec.DatabaseDump;
import dev.jangada.volumes.mount.NodeHost;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.plan.VolumePlan.Copy;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.VolumeName;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the volumes of a plan hold, from a short look on their nodes.
 *
 * @param contents one for each PVC that the plan copies, in its order
 */
public record VolumeSurvey(VolumePlan plan, List<Content> contents) {

    /** Volumes whose turn comes later are not looked at. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(30);

    /**
     * What one volume holds.
     *
     * @param bytes the space that it uses if it was measured, else its capacity
     * @param undumped a database in it whose Pods are running and ask for no dump
     */
    public record Content(Copy copy, long bytes, boolean isMeasured, Optional<Database> undumped) {}

    /** Looks at the volumes that are mounted or on a node's disk. Changes nothing. */
    public static VolumeSurvey of(VolumePlan plan, NodeHosts hosts, SystemDirectories system) {
        long deadline = System.nanoTime() + TIME_LIMIT.toNanos();
        var seen = new ConcurrentHashMap<VolumeName, Content>();
        hosts.visit(plan.copies(), VolumeSurvey::node, copy -> {
            if (System.nanoTime() - deadline < 0) {
                seen.put(copy.name(), look(copy, hosts, system));
            }
        });
        return new VolumeSurvey(
                plan,
                plan.copies().stream()
                        .map(copy -> seen.getOrDefault(copy.name(), unseen(copy)))
                        .toList());
    }

    private static Optional<String> node(Copy copy) {
        return copy.node().or(() -> runningPod(copy).map(Pods::node));
    }

    private static Optional<ObjectNode> runningPod(Copy copy) {
        return copy.users().stream()
                .map(KubeObject::tree)
                .filter(Pods::isRunning)
                .findFirst();
    }

    /** The volumes of a plan with their capacities, without a look at the nodes. */
    public static VolumeSurvey unseen(VolumePlan plan) {
        return new VolumeSurvey(
                plan, plan.copies().stream().map(VolumeSurvey::unseen).toList());
    }

    private static Content look(Copy copy, NodeHosts hosts, SystemDirectories system) {
        try {
            Optional<VolumePath> found = directory(copy, hosts, system);
            if (found.isEmpty() || found.get().isBlock()) {
                return unseen(copy);
            }
            VolumePath path = found.get();
            Optional<Long> used = path.host().usedBytes(path.path());
            boolean needsDump = copy.consistency() == Consistency.LIVE
                    && copy.users().stream().noneMatch(DatabaseDump::isIn);
            Optional<Database> undumped =
                    needsDump ? path.host().databaseFile(path.path()).flatMap(Database::of) : Optional.empty();
            return new Content(copy, used.orElseGet(() -> capacity(copy)), used.isPresent(), undumped);
        } catch (Problem reportedByTheBackup) {
            return unseen(copy);
        }
    }

    private static Optional<VolumePath> directory(Copy copy, NodeHosts hosts, SystemDirectories system) {
        JsonNode volume = copy.volume().tree();
        if (copy.node().isPresent()) {
            NodeHost host = hosts.connect(copy.node().get());
            if (!VolumePath.needsPod(host, volume)) {
                return Optional.of(VolumePath.onNode(host, volume, system));
            }
        }
        return runningPod(copy).map(pod -> VolumePath.ofPod(hosts, pod, volume, system));
    }

    private static Content unseen(Copy copy) {
        return new Content(copy, capacity(copy), false, Optional.empty());
    }

    private static long capacity(Copy copy) {
        return Quantity.parse(copy.volume().tree().at("/spec/capacity/storage").asText())
                .map(BigDecimal::longValue)
                .orElse(0L);
    }

    /** The size of all volumes together. */
    public long bytes() {
        return contents.stream().mapToLong(Content::bytes).sum();
    }

    /** Whether {@link #bytes} counts no capacity. */
    public boolean isMeasured() {
        return contents.stream().allMatch(Content::isMeasured);
    }
}
