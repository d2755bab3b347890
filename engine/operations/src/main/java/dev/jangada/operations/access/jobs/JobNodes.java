package dev.jangada.operations.access.jobs;

import dev.jangada.concurrent.Interruption;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.NestedAccess;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.settings.VolumeJobSettings;
import dev.jangada.volumes.jobs.DirectAccess;
import dev.jangada.volumes.jobs.JobMessage;
import dev.jangada.volumes.jobs.JobOptions;
import dev.jangada.volumes.jobs.JobWarning;
import dev.jangada.volumes.jobs.NodeJobs;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.worker.WorkerStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Consumer;

/** The nodes of a cluster, as {@code volumes.transport: jobs} reaches them. */
public final class JobNodes {
    private final Cluster cluster;
    private final VolumeJobSettings settings;

    private JobNodes(Cluster cluster, VolumeJobSettings settings) {
        this.cluster = cluster;
        this.settings = settings;
    }

    /** Empty if volumes are reached over SSH. */
    public static Optional<JobNodes> of(Cluster cluster) {
        return cluster.settings().volumes().jobs().map(settings -> new JobNodes(cluster, settings));
    }

    /** The image of the Jobs. */
    public static String image(Cluster cluster) {
        return cluster.settings()
                .volumes()
                .jobs()
                .flatMap(VolumeJobSettings::image)
                .orElseGet(() -> importedImage(cluster));
    }

    /** The name that the image of this version has on a node that has imported it. */
    public static String importedImage(Cluster cluster) {
        return "localhost/jangada:" + cluster.version();
    }

    /**
     * Lists the nodes. Each Job starts when its node is first needed, and closing the result deletes them.
     *
     * @param repository where volume data is read or written; empty if the volumes are only inspected
     * @param deadline when Kubernetes ends a Job that nobody has deleted
     * @throws Problem if the nodes cannot be listed
     */
    public NodeHosts open(VolumeApi api, Optional<Repository> repository, Duration deadline) {
        var options = new JobOptions(
                settings.namespace(), image(cluster), settings.parallel(), settings.memoryMebibytes(), deadline);
        var fallbacks = new ArrayList<Problem>();
        Optional<DirectAccess> direct = repository.flatMap(target -> directAccess(target, fallbacks::add));
        var jobs = new NodeJobs(api, options, direct, cluster.stateFolder(), cluster.notices()::warn);
        fallbacks.forEach(jobs::fallBack);
        return new NodeHosts(api, jobs);
    }

    /**
     * The credentials of the repository itself are never handed out, because they can delete etcd backups. Whatever prevents direct access
     * only makes the data take the slower way.
     */
    private Optional<DirectAccess> directAccess(Repository repository, Consumer<Problem> fallback) {
        RepositoryOpener opener = cluster.repository();
        // The credentials for Jobs belong to the first repository, and must not be sent to the server of a copy.
        Optional<RepositoryLocation> location = Optional.of(opener.forFirst())
                .filter(RepositoryOpener::isConfigured)
                .map(RepositoryOpener::location)
                .filter(first ->
                        WorkerStorage.supports(first) && first.toString().equals(repository.location()));
        try {
            if (location.isEmpty() && repository.nestedRepository().hasSharedKey()) {
                return Optional.empty();
            }
            // Also without a use for it today, so that a new volume repository never needs a migration.
            NestedAccess access = repository.nestedRepository().access();
            return location.map(first -> new DirectAccess(
                    WorkerStorage.of(first, credentialsFile(), access),
                    repository.nested().orElseThrow()));
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            fallback.accept(new Problem(problem, ExitCode.DONE, JobWarning.JOBS_WITHOUT_ACCESS, problem));
            return Optional.empty();
        }
    }

    private Path credentialsFile() {
        return settings.credentialsFile()
                .orElseThrow(() -> new Problem(ExitCode.FAILED, JobMessage.JOBS_NEED_CREDENTIALS));
    }
}
