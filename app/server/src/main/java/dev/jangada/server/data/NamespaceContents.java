package dev.jangada.server.data;

import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.restore.source.HelmRevision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * The parts of the applications in a namespace.
 *
 * @param releases the newest revision of each Helm release
 * @param workloads without Jobs and ReplicaSets, which come and go
 */
public record NamespaceContents(List<HelmRevision> releases, List<Workload> workloads, List<String> pvcs) {

    public static final NamespaceContents NONE = new NamespaceContents(List.of(), List.of(), List.of());

    private static final GroupKind PVC = new GroupKind("", "PersistentVolumeClaim");

    /** A workload with the PVCs that its Pods mount. */
    public record Workload(ObjectKey key, List<String> pvcs) {}

    /**
     * Reads a namespace.
     *
     * @throws dev.jangada.problem.Problem if the source cannot be read
     */
    public static NamespaceContents read(ObjectSource source, String namespace) {
        List<String> pvcs =
                objects(source, PVC, namespace).stream().map(KubeObject::name).toList();
        List<KubeObject> workloads = PodTemplates.WORKLOADS.stream()
                .filter(kind -> !kind.kind().matches("Job|ReplicaSet"))
                .flatMap(kind -> objects(source, kind, namespace).stream())
                .toList();
        var releases = new TreeMap<>(HelmRevision.newest(source, List.of(Glob.of(namespace))));
        workloads.stream()
                .flatMap(workload -> HelmRevision.releaseOf(workload).stream())
                .filter(release -> release.startsWith(namespace + "/"))
                .distinct()
                .forEach(release -> releases.computeIfAbsent(
                        release,
                        _ -> HelmRevision.storedElsewhere(source, namespace, release.substring(namespace.length() + 1))
                                .orElse(null)));
        return new NamespaceContents(
                List.copyOf(releases.values()),
                workloads.stream()
                        .map(workload -> {
                            var tree = workload.tree();
                            return new Workload(
                                    workload.key(),
                                    pvcs.stream()
                                            .filter(pvc -> PodTemplates.mounts(tree, pvc))
                                            .toList());
                        })
                        .toList(),
                pvcs);
    }

    private static List<KubeObject> objects(ObjectSource source, GroupKind kind, String namespace) {
        var objects = new ArrayList<KubeObject>();
        source.kinds().find(kind).filter(_ -> source.coverage().covers(kind)).ifPresent(found -> {
            var _ = source.read(
                    found, Selection.ALL.withNamespaces(List.of(Glob.of(namespace)), List.of()), objects::add);
        });
        objects.sort(Comparator.comparing(KubeObject::name));
        return objects;
    }
}
