package dev.jangada.operations.restore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.storage.StorageLocation;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.restore.NodeDirectories;
import dev.jangada.restore.Plan;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.volumes.mount.FoundDirectory;
import dev.jangada.volumes.mount.NodeHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The directories on the nodes of a restore's target. Over SSH, they are checked for the plan. Planning must not create a Job, so with Jobs
 * the plan names them as {@code NODE:PATH}, and they are checked before the first change.
 */
final class TargetDirectories implements NodeDirectories, AutoCloseable {
    private final Cluster cluster;
    private final LiveSource target;
    private final RestoreOptions options;
    private @Nullable TargetNodes nodes;

    TargetDirectories(Cluster cluster, LiveSource target, RestoreOptions options) {
        this.options = options;
        this.cluster = cluster;
        this.target = target;
    }

    @Override
    public synchronized Optional<Consequence> check(ObjectKey pvc, JsonNode volume) {
        String path = StorageLocation.of(volume.path("spec")).orElseThrow().toString();
        try {
            NodeHosts hosts = hosts();
            List<String> names = hosts.canMount(volume);
            if (names.isEmpty() || !names.stream().allMatch(hosts::isUsable)) {
                return Optional.empty();
            }
            if (hosts.usesJobs()) {
                return Optional.of(new Consequence(
                                ConsequenceType.VOLUME_CHECKED_BY_JOB, pvc, names.getFirst() + ":" + path))
                        .filter(_ -> names.size() == 1 && options.holdsBack() && !options.stopsWorkloads());
            }
            return Optional.of(new Consequence(ConsequenceType.VOLUME_DIRECTORY_LOST, pvc, path))
                    .filter(_ -> names.stream()
                            .noneMatch(name -> lost(name, List.of(path)).isEmpty()));
        } catch (Problem unreachable) {
            if (Interruption.caused(unreachable)) {
                throw unreachable;
            }
            // The plan says that the storage was not checked. A refusal would stop the recovery of a damaged cluster.
            return Optional.empty();
        }
    }

    /**
     * Checks the directories that a plan has left to Jobs.
     *
     * @param resume the arguments of {@code jangada restore resume} that continue the restore, for messages
     * @throws Problem if one is lost, or cannot be checked ({@link ExitCode#REFUSED})
     */
    synchronized void requireNoneLost(Plan plan, String resume) {
        var byNode = new TreeMap<String, List<String>>();
        plan.entries((entry, _) -> entry.consequences().stream()
                .filter(consequence -> consequence.type() == ConsequenceType.VOLUME_CHECKED_BY_JOB)
                .map(consequence -> consequence.detail().split(":", 2))
                .forEach(place ->
                        byNode.computeIfAbsent(place[0], _ -> new ArrayList<>()).add(place[1])));
        var lost = new ArrayList<String>();
        byNode.forEach((node, paths) -> {
            try {
                lost(node, paths).forEach(directory -> lost.add(node + ":" + directory.path()));
                hosts().release(node);
            } catch (Problem problem) {
                throw Interruption.caused(problem)
                        ? problem
                        : new Problem(
                                problem, ExitCode.REFUSED, ApplyWarning.DIRECTORIES_NOT_CHECKED, node, problem, resume);
            }
        });
        if (!lost.isEmpty()) {
            throw new Problem(ExitCode.REFUSED, ApplyWarning.DIRECTORIES_LOST, NameList.of(lost), resume);
        }
    }

    private List<FoundDirectory> lost(String node, List<String> paths) {
        return FoundDirectory.survey(hosts().connect(node), paths).stream()
                .filter(FoundDirectory::isLost)
                .toList();
    }

    private NodeHosts hosts() {
        if (nodes == null) {
            nodes = new TargetNodes(cluster, target, Optional.empty());
        }
        return nodes.hosts();
    }

    @Override
    public synchronized void close() {
        if (nodes != null) {
            nodes.close();
        }
    }
}
