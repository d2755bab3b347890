package dev.jangada.volumes.restore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.volumes.database.DatabaseMessage;
import dev.jangada.volumes.database.LoadableDump;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives a restored PostgreSQL server the rows of its unlogged tables back. It empties them when it starts on a copy of its files. */
public record UnloggedTables(LiveSource cluster, VolumeStore store, VolumeCatalog catalog) {

    /** The server may have to pull its image, and replays its log. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

    private static final Backoff POLLING =
            Backoff.doubling(Duration.ofMillis(500), Duration.ofSeconds(5)).withLimit(START_TIMEOUT);

    /**
     * Loads the dumps that belong to restored volumes, except where the workload is stopped.
     *
     * @param restored what each PVC has got
     * @return the failures
     */
    public List<LocalizedMessage> load(Map<ObjectKey, StoredData> restored) {
        var failures = new ArrayList<LocalizedMessage>();
        var loaded = new HashSet<VolumeBackup>();
        restored.forEach((pvc, files) -> {
            try {
                new NeededDumps(store, catalog)
                        .ofUnloggedTables(NodeVolumes.require(catalog, files))
                        .filter(dump -> willRun(pvc) && loaded.add(dump))
                        .ifPresent(dump -> load(LoadableDump.of(store, dump).orElseThrow(), pvc));
            } catch (Problem problem) {
                if (Interruption.caused(problem)) {
                    throw problem;
                }
                failures.add(problem.localized());
            }
        });
        return failures;
    }

    /** An operator creates its Pods later. */
    private boolean willRun(ObjectKey pvc) {
        VolumeUsers users = VolumeUsers.of(cluster, pvc);
        return !users.running().isEmpty()
                || (users.workloads().isEmpty() && owner(cluster, pvc).isPresent());
    }

    /** The controller of a PVC, such as the custom resource of an operator. */
    public static Optional<ObjectKey> owner(ObjectSource cluster, ObjectKey pvc) {
        return cluster.find(pvc).flatMap(PodTemplates::controller);
    }

    private void load(LoadableDump dump, ObjectKey pvc) {
        PodExec exec = PodExec.of(cluster);
        Backoff.Pauses pauses = POLLING.start();
        while (true) {
            Optional<Container> server = VolumeUsers.of(cluster, pvc).pods().stream()
                    .map(KubeObject::tree)
                    .filter(pod -> Pods.mayWrite(pod, pvc.name()))
                    .flatMap(pod -> Stream.of(dump.containerIn(pod)).filter(container -> isRunning(pod, container)))
                    .findFirst();
            if (server.isPresent() && (pauses.isOver() || !dump.mustWait(exec, server.get()))) {
                dump.check(exec, server.get());
                dump.load(exec, server.get(), (_, _) -> {});
                return;
            }
            if (pauses.isOver()) {
                throw new Problem(
                        ExitCode.FAILED,
                        DatabaseMessage.LOAD_SERVER_NOT_STARTED,
                        pvc.namespace(),
                        pvc.name(),
                        START_TIMEOUT.toMinutes());
            }
            pauses.sleep();
        }
    }

    private static boolean isRunning(JsonNode pod, Container container) {
        return pod.at("/status/containerStatuses")
                .valueStream()
                .anyMatch(status -> status.path("name").asText().equals(container.name())
                        && status.path("state").has("running"));
    }
}
