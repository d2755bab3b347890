package dev.jangada.volumes.database;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.filetree.StoredTree;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.volumes.exec.AnnotatedPod;
import dev.jangada.volumes.exec.WorkloadName;
import dev.jangada.volumes.mount.Pods;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The container in which a database runs, with the programs and the login that Jangada's own commands need. */
public record DatabaseContainer(DatabaseServer database, KubeObject pod, Container container) {

    /** The name of its dump. The Pods of a StatefulSet or an operator may be shards, and keep their names. */
    public String dumpName() {
        String workload = WorkloadName.ofController(pod.tree());
        return workload.endsWith(".deployment") ? workload : WorkloadName.ofPod(pod.name());
    }

    /** Whether this container can write to a PVC. Another one of its Pod may run a second server. */
    public boolean mayWrite(String claim) {
        JsonNode tree = pod.tree();
        return Pods.containers(tree)
                .anyMatch(each ->
                        each.path("name").asText().equals(container.name()) && Pods.mayWrite(tree, each, claim));
    }

    /**
     * A path in a PVC.
     *
     * @param path relative to the root of the volume
     */
    public record ClaimPath(String claim, String path) {

        /** An entry of this directory. */
        public String resolve(String name) {
            return path.isEmpty() ? name : path + "/" + name;
        }
    }

    /** Where the container sees a path of a PVC; empty if it does not mount that part. */
    public Optional<String> pathOf(ClaimPath stored) {
        List<String> names = StoredTree.names(stored.path());
        return AnnotatedPod.of(pod)
                .mounts()
                .filter(mount -> mount.container().equals(container.name())
                        && mount.claim().equals(Optional.of(stored.claim()))
                        && Collections.indexOfSubList(names, StoredTree.names(mount.subPath())) == 0)
                .findFirst()
                .map(mount -> mount.path() + "/"
                        + String.join(
                                "/",
                                names.subList(StoredTree.names(mount.subPath()).size(), names.size())));
    }

    /** Where an absolute path of the container is stored; empty if that is not in a PVC. */
    Optional<ClaimPath> locate(String path) {
        List<String> names = StoredTree.names(path);
        return AnnotatedPod.of(pod)
                .mounts()
                .filter(mount -> mount.container().equals(container.name())
                        && Collections.indexOfSubList(names, StoredTree.names(mount.path())) == 0)
                .max(Comparator.comparingInt(
                        mount -> StoredTree.names(mount.path()).size()))
                .flatMap(mount -> mount.claim()
                        .map(claim -> new ClaimPath(
                                claim,
                                Stream.concat(
                                                StoredTree.names(mount.subPath()).stream(),
                                                names.stream()
                                                        .skip(StoredTree.names(mount.path())
                                                                .size()))
                                        .collect(Collectors.joining("/")))));
    }
}
