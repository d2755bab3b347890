package dev.jangada.operations.restore;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.data.PvcSets;
import dev.jangada.restore.source.HelmRevision;
import dev.jangada.volumes.exec.WorkloadName;
import dev.jangada.volumes.restore.VolumeRestoreMessage;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The PVCs of a namespace that a user wants to restore together. */
public sealed interface VolumeSet {

    /**
     * Their names; never empty.
     *
     * @throws Problem if there are none
     */
    List<String> in(PvcSets pvcs, String namespace);

    /** PVCs by their names. Each must have a backup. */
    record Named(List<String> names) implements VolumeSet {
        @Override
        public List<String> in(PvcSets pvcs, String namespace) {
            return names.stream().distinct().toList();
        }
    }

    /** @param name {@code NAME}, {@code KIND/NAME} as for kubectl, or {@code NAME.KIND} as Jangada prints it */
    record OfWorkload(String name) implements VolumeSet {
        private static final Map<String, String> SHORT_NAMES = Map.of(
                "StatefulSet", "sts", "Deployment", "deploy", "DaemonSet", "ds", "CronJob", "cj", "ReplicaSet", "rs");

        @Override
        public List<String> in(PvcSets pvcs, String namespace) {
            List<KubeObject> found =
                    pvcs.workloads().stream().filter(this::isMeant).toList();
            if (found.size() > 1) {
                throw new Problem(ExitCode.USAGE, VolumeRestoreMessage.SEVERAL_WORKLOADS, name, names(found));
            }
            return pvcs.of(found.stream().findFirst().orElseThrow(() -> unknown(pvcs, namespace, name)));
        }

        private boolean isMeant(KubeObject workload) {
            String kind = workload.kind();
            return name.equals(WorkloadName.of(workload))
                    || name.matches("(?i:(%ss?([.][a-z]+)?|%s)/)?%s"
                            .formatted(kind, SHORT_NAMES.getOrDefault(kind, kind), Pattern.quote(workload.name())));
        }
    }

    /** The PVCs of a Helm release. */
    record OfRelease(String name) implements VolumeSet {
        @Override
        public List<String> in(PvcSets pvcs, String namespace) {
            List<String> found = pvcs.ofApplication(
                    object -> HelmRevision.releaseOf(object).equals(Optional.of(namespace + "/" + name)));
            if (found.isEmpty()) {
                throw unknown(pvcs, namespace, name);
            }
            return found;
        }
    }

    /** All PVCs. */
    record OfNamespace() implements VolumeSet {
        @Override
        public List<String> in(PvcSets pvcs, String namespace) {
            if (pvcs.all().isEmpty()) {
                throw new Problem(ExitCode.USAGE, VolumeRestoreMessage.NO_PVCS, namespace);
            }
            return pvcs.all();
        }
    }

    private static Problem unknown(PvcSets pvcs, String namespace, String name) {
        List<KubeObject> known = pvcs.workloads();
        return new Problem(
                ExitCode.USAGE, VolumeRestoreMessage.NO_SUCH_SET, namespace, name, known.size(), names(known));
    }

    private static String names(List<KubeObject> workloads) {
        return workloads.stream()
                .map(workload -> workload.kind().toLowerCase(Locale.ROOT) + "/" + workload.name())
                .collect(Collectors.joining(", "));
    }
}
