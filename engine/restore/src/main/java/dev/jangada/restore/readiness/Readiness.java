package dev.jangada.restore.readiness;

import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.Reason;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Whether the workloads and PVCs of a restore work, at one moment.
 *
 * @param readyPods the Pods that are ready, of the revision that their workload rolls out
 * @param wantedPods the Pods that the workloads want
 * @param boundPvcs the PVCs that are bound
 * @param pvcs all PVCs
 * @param notReady the workloads that lack ready Pods, and the PVCs that are not bound
 * @param unpulled the images that Pods in the namespaces of those workloads cannot pull
 */
public record Readiness(
        long readyPods, long wantedPods, long boundPvcs, long pvcs, List<NotReady> notReady, List<String> unpulled) {
    public Readiness {
        notReady = List.copyOf(notReady);
    }

    /**
     * An object that does not work yet.
     *
     * @param state ready and wanted Pods as kubectl shows them, such as {@code 1/3}, {@code NotFound}, or empty for a PVC that is not bound
     */
    public record NotReady(ObjectKey object, String state, Optional<Reason> reason) {

        public NotReady(ObjectKey object, String state) {
            this(object, state, Optional.empty());
        }

        /** Why a PVC has not claimed its reserved volume, or else the state. */
        public String detail(Locale locale) {
            return reason.map(why -> why.in(locale)).orElse(state);
        }
    }

    /** Whether all wanted Pods are ready and all PVCs are bound. */
    public boolean isReady() {
        return notReady.isEmpty();
    }
}
