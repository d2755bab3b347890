package dev.jangada.volumes.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Workers;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.mount.DirectoryContent;
import dev.jangada.volumes.mount.NodeHost;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.NodePath;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.mount.VolumeSource;
import dev.jangada.volumes.plan.VolumePlan.Copy;
import dev.jangada.volumes.plan.VolumeSurvey.Content;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun.Missing;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Makes a {@link VolumeSurvey} with one visit to each node, and with few commands however many volumes it has. */
final class SurveyOnNodes {
    /** The time for looking into volumes; the others are only found. Starting Jobs does not count. */
    private static final Duration CONTENTS_TIMEOUT = Duration.ofSeconds(30);

    /** How many commands run on a node at the same time. */
    private static final int PARALLEL_COMMANDS = 4;

    private final VolumePlan plan;
    private final NodeHosts hosts;
    private final SystemDirectories system;
    private final boolean withSizes;
    private final AtomicLong nanosLeft = new AtomicLong(CONTENTS_TIMEOUT.toNanos());
    private final Map<VolumeName, Missing> failed = new ConcurrentHashMap<>();
    private final Map<VolumeName, Content> seen = new ConcurrentHashMap<>();

    private record Found(Copy copy, VolumePath path) {}

    SurveyOnNodes(VolumePlan plan, NodeHosts hosts, SystemDirectories system, boolean withSizes) {
        this.plan = plan;
        this.hosts = hosts;
        this.system = system;
        this.withSizes = withSizes;
    }

    VolumeSurvey run() {
        hosts.visit(
                plan.copies().stream()
                        .filter(copy -> copy.node().isPresent() || isWanted(copy))
                        .toList(),
                copy -> copy.node().or(() -> runningPod(copy).map(Pods::node)),
                this::visit);
        List<Copy> readable = plan.copies().stream()
                .filter(copy -> !failed.containsKey(copy.name()))
                .toList();
        List<Missing> gaps = Stream.concat(plan.gaps().stream(), failed.values().stream())
                .sorted(Comparator.comparing(Missing::name))
                .toList();
        return new VolumeSurvey(
                new VolumePlan(readable, plan.dumps(), gaps, plan.notCovered(), plan.claims()),
                readable.stream()
                        .map(copy -> seen.getOrDefault(copy.name(), VolumeSurvey.unseen(copy)))
                        .toList());
    }

    private void visit(String node, List<Copy> copies) {
        NodeHost host;
        try {
            host = hosts.connect(node);
        } catch (Problem problem) {
            copies.forEach(copy -> fail(copy, problem));
            return;
        }
        Function<String, NodePath> paths = lookUp(host, copies);
        var onDisk = new ConcurrentHashMap<VolumeName, VolumePath>();
        Workers.forEach(copies.stream().filter(copy -> copy.node().isPresent()).toList(), PARALLEL_COMMANDS, copy -> {
            try {
                VolumePath.onNode(host, copy.volume().tree(), system, paths)
                        .ifPresent(path -> onDisk.put(copy.name(), path));
            } catch (Problem problem) {
                fail(copy, problem);
            }
        });

        long begun = System.nanoTime();
        long deadline = begun + nanosLeft.get();
        List<Copy> wanted = copies.stream()
                .filter(copy -> isWanted(copy) && !failed.containsKey(copy.name()))
                .toList();
        int perCommand = Math.clamp(Math.ceilDiv(wanted.size(), PARALLEL_COMMANDS), 1, NodePath.MAX_PER_COMMAND);
        Workers.forEach(
                wanted.stream().gather(Gatherers.windowFixed(perCommand)).toList(),
                PARALLEL_COMMANDS,
                some -> lookInto(host, some, onDisk, deadline));
        nanosLeft.addAndGet((begun - System.nanoTime()) / hosts.parallel());
    }

    /** One path that hangs must not fail the others, so they are then asked for one by one. */
    private static Function<String, NodePath> lookUp(NodeHost host, List<Copy> copies) {
        try {
            Map<String, NodePath> all = NodePath.all(
                    host,
                    copies.stream()
                            .flatMap(copy -> VolumeSource.of(copy.volume().tree()).nodePath().stream())
                            .toList());
            return path -> Objects.requireNonNull(all.get(path));
        } catch (Problem foundAgainForItsVolume) {
            return path -> NodePath.of(host, path);
        }
    }

    private void lookInto(NodeHost host, List<Copy> copies, Map<VolumeName, VolumePath> onDisk, long deadline) {
        List<Found> found = copies.stream()
                .takeWhile(_ -> System.nanoTime() - deadline < 0)
                .flatMap(copy -> Optional.ofNullable(onDisk.get(copy.name()))
                        .or(() -> mounted(copy))
                        .filter(path -> !path.isBlock())
                        .map(path -> new Found(copy, path))
                        .stream())
                .toList();
        if (found.isEmpty()) {
            return;
        }
        try {
            List<DirectoryContent> contents = DirectoryContent.of(
                    host,
                    found.stream()
                            .map(each -> new DirectoryContent.Question(
                                    each.path.path(), withSizes, VolumeSurvey.mayBeLive(plan, each.copy)))
                            .toList(),
                    Duration.ofNanos(deadline - System.nanoTime()));
            for (int i = 0; i < Math.min(found.size(), contents.size()); i++) {
                Copy copy = found.get(i).copy;
                Optional<Long> used = contents.get(i).usedBytes();
                seen.put(
                        copy.name(),
                        new Content(
                                copy,
                                used.orElseGet(() -> VolumeSurvey.unseen(copy).bytes()),
                                used.isPresent(),
                                contents.get(i).database().map(Database::of)));
            }
        } catch (Problem reportedByTheBackup) {
            // These volumes count with their capacities.
        }
    }

    private Optional<VolumePath> mounted(Copy copy) {
        try {
            return runningPod(copy)
                    .filter(pod -> copy.node().stream().allMatch(Pods.node(pod)::equals))
                    .map(pod -> VolumePath.ofPod(hosts, pod, copy.volume().tree(), system));
        } catch (Problem reportedByTheBackup) {
            return Optional.empty();
        }
    }

    private boolean isWanted(Copy copy) {
        return withSizes || VolumeSurvey.mayBeLive(plan, copy);
    }

    /** A volume that a snapshot or a helper Pod provides does not depend on this node. */
    private void fail(Copy copy, Problem problem) {
        copy.node().ifPresent(_ -> failed.put(copy.name(), new Missing(copy.name(), Remark.of(problem))));
    }

    private static Optional<ObjectNode> runningPod(Copy copy) {
        return copy.users().stream()
                .map(KubeObject::tree)
                .filter(Pods::isRunning)
                .findFirst();
    }
}
