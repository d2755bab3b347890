package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.HostWorkers;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.problem.LocalizedMessage;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads and writes the files in the target's volumes, for the applier of a restore. Must be safe for use by several threads. */
public interface VolumeAccess {

    /**
     * The manifest of a helper Pod that mounts PVCs for writing and runs until it is deleted.
     *
     * @param model the spec of the application's Pod, whose node selector, required node affinity and tolerations it takes
     * @throws dev.jangada.problem.Problem if the nodes cannot be listed
     */
    ObjectNode helperPod(List<KubeObject> pvcs, JsonNode model);

    /**
     * Connects to a node, or starts its Job, so that no stopped workload waits for that.
     *
     * @throws dev.jangada.problem.Problem if the node cannot be reached
     */
    void connect(String node);

    /**
     * Opens a volume on the node of the running helper Pod that mounts it.
     *
     * @throws dev.jangada.problem.Problem if the node cannot be reached, or the volume is not there
     */
    OpenVolume open(KubeObject helperPod, KubeObject pvc, KubeObject volume);

    /** How many volumes can be written at the same time. */
    HostWorkers.Limits parallelism();

    /**
     * Loads the dumps that complete the files of restored PVCs, into the servers that start on them.
     *
     * @return the failures
     */
    default List<LocalizedMessage> loadDumps(Map<ObjectKey, StoredData> restored) {
        return List.of();
    }

    /**
     * Runs the post-restore hooks of the Pods that use some PVCs of a namespace, if there are any and they are allowed.
     *
     * @return the failures of required hooks
     */
    List<LocalizedMessage> runHooks(String namespace, Set<String> pvcs);

    /** Receives how many bytes of a volume are done, and how many there are to do; 0 if that is unknown. */
    @FunctionalInterface
    interface Progress {
        void report(long bytes, long total);
    }

    /** The files of one volume. Methods throw a {@link dev.jangada.problem.Problem} if they fail, and end if the thread is interrupted. */
    interface OpenVolume {

        /**
         * Whether the volume has no files, before it is filled. Fails if it has those of a fill that was given up.
         *
         * @param files what it is filled with
         */
        boolean isEmpty(StoredData files);

        /** Whether the volume has a database that was created again in the place of the backed-up one. */
        default boolean hasOtherDatabase(StoredData files) {
            return false;
        }

        /** Fails with {@link dev.jangada.problem.ExitCode#REFUSED} if that {@link #write} would, as far as the files in use show it. */
        void check(StoredData files, List<String> paths);

        /** Stores the files while they are still in use, so that a later {@link #save} of the volume reads only what has changed. */
        void saveAhead(StoredData replacement, Progress progress);

        /** Stores the current files for an undo of the {@link #write} with these arguments. */
        StoredData save(StoredData replacement, List<String> paths, Progress progress);

        /**
         * Makes the volume equal to a backup, and compares the two afterwards. Can be repeated after an interruption. A
         * problem with {@link dev.jangada.problem.ExitCode#REFUSED}, such as too little space, means that nothing was changed.
         *
         * @param paths the only paths that are changed; empty for the whole volume
         */
        void write(StoredData files, List<String> paths, Progress progress);

        /** Stores which files a {@link #putBack} adds, for {@link PlannedData#ofSaved}. */
        StoredData saveMissing(PlannedData data);

        /** Adds the files that the volume lacks, while it is in use. Can be repeated. */
        void putBack(PlannedData data, Progress progress);

        /** Deletes the saved files of a {@link #putBack} that are unchanged, while the volume is in use. Can be repeated. */
        void takeBack(PlannedData data);
    }
}
