package dev.jangada.bench;

import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Options;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Wait;
import dev.jangada.lab.workload.BulkLoader;
import dev.jangada.lab.workload.Workload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A cluster for a benchmark: no controllers, so that nothing but the measured works, and many objects. */
final class Loading {

    private static final long SEED = 1;
    private static final int WRITERS = 8;
    private static final Duration CACHE_TIMEOUT = Duration.ofMinutes(5);

    private Loading() {}

    /** Starts a filled control plane. Filling takes up to a quarter of an hour, so the result is kept among the {@link Fillings}. */
    static ControlPlane cluster(int objects) {
        Path snapshot = Fillings.folder().resolve("cluster-1." + Parts.kubernetesMinor() + "-" + objects + ".db");
        if (!Files.exists(snapshot)) {
            try (ControlPlane filled = ControlPlane.start(Options::withoutControllerManager)) {
                BulkLoader.load(filled, new Workload(SEED, objects), WRITERS);
                filled.etcd().save(snapshot);
            }
        }
        ControlPlane cluster =
                ControlPlane.start(options -> options.withoutControllerManager().restoredFrom(snapshot));
        try {
            awaitWatchCaches(cluster);
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** A ready API server may still be reading objects. Until it has finished a kind, it rejects or delays filtered lists of it. */
    private static void awaitWatchCaches(ControlPlane cluster) {
        for (ResourceKind kind : cluster.api().resources().all()) {
            String path = ResourcePath.collection(kind, "") + "?resourceVersion=0&labelSelector=no-such-label";
            Wait.until(
                    CACHE_TIMEOUT,
                    () -> !kind.verbs().contains("watch") || cluster.api().answers(path),
                    () -> new LabException("the API server does not list " + kind.resourceName()));
        }
    }
}
