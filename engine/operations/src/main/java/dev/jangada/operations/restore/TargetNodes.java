package dev.jangada.operations.restore;

import dev.jangada.concurrent.Interruption;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.jobs.JobNodes;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.restore.NodeVolumes;
import java.util.Optional;

/** The nodes of a restore's target, over SSH or through Jobs. Connects to a node when it is first needed. */
public final class TargetNodes implements AutoCloseable {

    private final Optional<SshConnector> ssh;
    private final NodeHosts hosts;

    /**
     * Lists the nodes.
     *
     * @param repository where the data comes from; empty while planning
     * @throws Problem if SSH is used and no hosts are configured, or the nodes cannot be listed
     */
    public TargetNodes(Cluster cluster, LiveSource target, Optional<Repository> repository) {
        var api = new VolumeApi(target);
        Optional<JobNodes> jobs = JobNodes.of(cluster);
        if (jobs.isPresent()) {
            this.hosts = jobs.get().open(api, repository, NodeVolumes.HELPER_DEADLINE);
            this.ssh = Optional.empty();
            return;
        }
        ClusterHosts configured =
                cluster.hosts().find().orElseThrow(() -> new Problem(ExitCode.FAILED, ApplyMessage.NO_HOSTS_FOR_DATA));
        this.hosts = new NodeHosts(api, configured.hosts(), this::connect);
        this.ssh = Optional.of(cluster.hosts().connector(configured, SshConnector.USUAL_LIMIT));
    }

    private ConnectedHost connect(Host host) {
        return ssh.orElseThrow().connect(host);
    }

    public NodeHosts hosts() {
        return hosts;
    }

    /**
     * Why no volume data can be written to a cluster; empty if a configured host has proved to be one of its nodes. Jobs run in the target
     * itself, and planning must not create one: see {@link #requireJobs}.
     */
    public static Optional<Reason> obstacle(Cluster cluster, LiveSource target) {
        if (JobNodes.of(cluster).isPresent()) {
            return Optional.empty();
        }
        try (var nodes = new TargetNodes(cluster, target, Optional.empty())) {
            nodes.probe();
            return Optional.empty();
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            return Optional.of(Reason.of(RestoreMessage.DATA_NO_HOSTS, problem.localized()));
        }
    }

    /**
     * Starts a Job if Jobs are used, so that a missing image or permission stops a restore before it changes anything.
     *
     * @throws Problem if none starts; this object is closed then
     */
    void requireJobs() {
        try {
            if (ssh.isEmpty()) {
                probe();
            }
        } catch (RuntimeException e) {
            close();
            throw e instanceof Problem problem && !Interruption.caused(problem)
                    ? new Problem(problem, ExitCode.REFUSED, ApplyMessage.NO_JOBS_FOR_DATA, problem)
                    : e;
        }
    }

    private void probe() {
        hosts.probe(ssh.isPresent() ? ApplyMessage.NO_NODE_WITH_HOST : ApplyMessage.NO_READY_NODE);
    }

    @Override
    public void close() {
        hosts.close();
        ssh.ifPresent(SshConnector::close);
    }
}
