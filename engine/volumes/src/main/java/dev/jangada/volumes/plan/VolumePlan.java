package dev.jangada.volumes.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.database.DatabaseDump;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.mount.VolumeSource;
import dev.jangada.volumes.pause.PauseRules;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun.Missing;
import java.util.List;
import java.util.Optional;

/**
 * What a volume backup does with every PVC. All lists are sorted by name.
 *
 * @param gaps data that is selected or asked for, and cannot be stored
 * @param notCovered PVCs that are excluded or have no data yet, and dumps that do not run although their PVCs are copied
 * @param claims the PVCs that should be backed up, whether or not they can be
 */
public record VolumePlan(
        List<Copy> copies, List<Dump> dumps, List<Missing> gaps, List<Missing> notCovered, List<KubeObject> claims) {

    /** A part of a plan. */
    public VolumePlan(List<Copy> copies, List<Dump> dumps, List<Missing> gaps, List<Missing> notCovered) {
        this(copies, dumps, gaps, notCovered, List.of());
    }
    /**
     * A PVC whose data is copied.
     *
     * @param users the Pods that use it, or wait for it
     * @param node where it is read; empty if the scheduler chooses a node for a helper Pod
     * @param snapshotClass the VolumeSnapshotClass, if it is read from a snapshot
     * @param excludedPaths patterns for the paths in the volume that are not stored
     * @param hooks a line for each hook
     * @param hookWarnings why other hooks do not run
     * @param warnings about the method
     * @param pauseObstacle why its Pod would not be paused
     */
    public record Copy(
            KubeObject claim,
            KubeObject volume,
            List<KubeObject> users,
            Optional<String> node,
            Optional<String> snapshotClass,
            List<String> excludedPaths,
            List<LocalizedMessage> hooks,
            List<LocalizedMessage> hookWarnings,
            List<LocalizedMessage> warnings,
            Optional<LocalizedMessage> pauseObstacle) {

        /** The same for all PVCs to which one Pod alone writes, because they are copied together. */
        public String group() {
            List<ObjectNode> writers = writers();
            return writers.size() == 1 ? VolumeApi.uid(writers.getFirst()) : name().toString();
        }

        /** The Pods that can write to the PVC. */
        public List<ObjectNode> writers() {
            return PauseRules.writers(
                    claim.tree(), users.stream().map(KubeObject::tree).toList());
        }

        /** The database that the image of a container reveals, if that can write to the PVC. */
        public Optional<Database> databaseByImage() {
            return users.stream()
                    .map(KubeObject::tree)
                    .flatMap(pod -> pod.at("/spec/containers")
                            .valueStream()
                            .filter(container -> Pods.mayWrite(pod, container, claim.name())))
                    .flatMap(container -> Database.ofImage(Pods.imageName(container)).stream())
                    .findFirst();
        }

        public VolumeName name() {
            return VolumeName.of(claim);
        }

        public VolumeSource source() {
            return VolumeSource.of(volume.tree());
        }

        public VolumeMethod method() {
            return snapshotClass.isPresent() ? VolumeMethod.SNAPSHOT : VolumeMethod.FILES;
        }

        /** What to expect. A volume in use turns out {@link Consistency#UNCHANGED} if nothing writes to it during the backup. */
        public Consistency consistency() {
            if (snapshotClass.isPresent()) {
                return Consistency.SNAPSHOT;
            }
            if (users.isEmpty()) {
                return Consistency.UNCHANGED;
            }
            return pauseObstacle.isEmpty() ? Consistency.PAUSED : Consistency.LIVE;
        }
    }

    /** A database dump. It is stored under the name of its workload, separately from the files of the workload's PVCs. */
    public record Dump(DatabaseDump command) {
        public VolumeName name() {
            return new VolumeName(command.namespace(), command.workload());
        }
    }
}
