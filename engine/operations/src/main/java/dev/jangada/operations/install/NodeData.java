package dev.jangada.operations.install;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.kube.model.Json;
import dev.jangada.kubespray.run.RunningObjects;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.VolumeSource;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The PVCs whose data is on the disks of the nodes that a change affects.
 *
 * @param unknown why the PVs could not be listed; then there may be others
 * @param isDestroyed whether the nodes leave the cluster, which loses that data
 */
record NodeData(NavigableSet<VolumeName> claims, Optional<Problem> unknown, boolean isDestroyed) {
    private static final int MAX_NAMED = 20;

    /** Asks the control plane. */
    static NodeData read(TargetCluster target, Collection<String> nodes, boolean isDestroyed) {
        try {
            return of(
                    nodes.isEmpty()
                            ? Json.object()
                            : new ObjectMapper().readTree(target.onControlPlane(RunningObjects::persistentVolumes)),
                    nodes,
                    isDestroyed);
        } catch (Problem noAnswer) {
            return new NodeData(new TreeSet<>(), Optional.of(noAnswer), isDestroyed);
        } catch (JsonProcessingException e) {
            return new NodeData(
                    new TreeSet<>(),
                    Optional.of(new Problem(e, ExitCode.FAILED, ChangeMessage.VOLUMES_NOT_JSON)),
                    isDestroyed);
        }
    }

    /** Finds the claims in a list of PVs. */
    static NodeData of(JsonNode list, Collection<String> nodes, boolean isDestroyed) {
        var claims = new TreeSet<VolumeName>();
        for (JsonNode volume : list.path("items")) {
            JsonNode claim = volume.at("/spec/claimRef");
            if (claim.isObject() && volume.at("/status/phase").asText().equals("Bound") && isOn(volume, nodes)) {
                claims.add(new VolumeName(
                        claim.path("namespace").asText(), claim.path("name").asText()));
            }
        }
        return new NodeData(claims, Optional.empty(), isDestroyed);
    }

    /** CSI drivers for local disks name the node under keys of their own. A directory that names no node can be on any. */
    private static boolean isOn(JsonNode volume, Collection<String> nodes) {
        List<JsonNode> rules = volume.at("/spec/nodeAffinity").findParents("values");
        boolean namesOne = rules.stream()
                .filter(rule -> rule.path("operator").asText().equals("In"))
                .flatMap(rule -> rule.path("values").valueStream())
                .anyMatch(value -> nodes.contains(value.asText()));
        boolean namesAny = rules.stream()
                .anyMatch(rule -> rule.path("key").asText().matches("kubernetes\\.io/hostname|metadata\\.name"));
        return namesOne || (!namesAny && VolumeSource.of(volume).nodePath().isPresent());
    }

    /** Whether the change destroys data, or may. */
    boolean mayBeLost() {
        return isDestroyed && (!claims.isEmpty() || unknown.isPresent());
    }

    /** Whether a new backup could cover no more than a run of volume backups does. */
    boolean isUpToDate(VolumeRun run) {
        return run.isComplete() && run.names().toList().containsAll(claims);
    }

    /**
     * Checks a change of a cluster whose volumes are not backed up.
     *
     * @throws Problem if it destroys the data of a PVC
     */
    void requireNoneDestroyed() {
        if (isDestroyed && !claims.isEmpty()) {
            throw new Problem(
                    ExitCode.REFUSED, ChangeMessage.NODE_DATA_WITHOUT_BACKUPS, NameList.of(claims, MAX_NAMED));
        }
    }

    /** The warnings for a change that has no volume backups. */
    List<Problem> withoutBackup() {
        var warnings = new ArrayList<Problem>();
        unknown.filter(_ -> isDestroyed)
                .ifPresent(why -> warnings.add(new Problem(ExitCode.DONE, ChangeWarning.NODE_DATA_UNKNOWN, why)));
        if (!claims.isEmpty()) {
            warnings.add(new Problem(
                    ExitCode.DONE,
                    ChangeWarning.NODE_DATA_NOT_BACKED_UP,
                    NameList.of(claims, MAX_NAMED),
                    isDestroyed ? 1 : 0));
        }
        return warnings;
    }

    /**
     * The warnings for a change that relies on a run of volume backups.
     *
     * @param plan the command that explains why a PVC is not backed up
     * @throws Problem if the change destroys data that the run lacks
     */
    List<Problem> require(VolumeRun run, String plan) {
        var lacking = new TreeSet<>(claims);
        run.stored().stream()
                .map(VolumeRun.Stored::summary)
                .filter(volume -> volume.method() != VolumeMethod.DUMP)
                .forEach(volume -> lacking.remove(volume.name()));
        // A volume with unreadable files is stored, and is also a gap.
        var failed =
                new TreeSet<>(run.gaps().stream().map(VolumeRun.Missing::name).toList());
        failed.stream().filter(claims::contains).forEach(lacking::add);
        if (isDestroyed && unknown.isPresent()) {
            lacking.addAll(failed);
            if (run.failure().isPresent()) {
                throw new Problem(
                        ExitCode.REFUSED,
                        ChangeMessage.NODE_DATA_UNKNOWN_REFUSED,
                        run.failure().get().localized());
            }
        }
        if (isDestroyed && !lacking.isEmpty()) {
            throw new Problem(ExitCode.REFUSED, ChangeMessage.NODE_DATA_AT_RISK, NameList.of(lacking, MAX_NAMED), plan);
        }
        var warnings = new ArrayList<>(new NodeData(lacking, unknown, isDestroyed).withoutBackup());
        failed.removeAll(lacking);
        if (!failed.isEmpty()) {
            warnings.add(
                    new Problem(ExitCode.DONE, ChangeWarning.VOLUMES_NOT_IN_BACKUP, NameList.of(failed, MAX_NAMED)));
        }
        return warnings;
    }
}
