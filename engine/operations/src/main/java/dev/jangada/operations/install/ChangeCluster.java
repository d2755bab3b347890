package dev.jangada.operations.install;

import dev.jangada.backup.format.Backup;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.kubespray.download.DownloadMessage;
import dev.jangada.kubespray.mirror.MirrorCa;
import dev.jangada.kubespray.playbook.PlaybookRunner;
import dev.jangada.kubespray.run.Action;
import dev.jangada.kubespray.run.ClusterRun;
import dev.jangada.kubespray.run.ClusterRuns;
import dev.jangada.kubespray.run.Endpoints;
import dev.jangada.kubespray.run.InstalledHosts;
import dev.jangada.kubespray.run.RunPlan;
import dev.jangada.kubespray.run.RunPlanner;
import dev.jangada.kubespray.run.RunRecorder;
import dev.jangada.kubespray.run.RunReport;
import dev.jangada.kubespray.run.RunState;
import dev.jangada.kubespray.run.RunningObjects;
import dev.jangada.kubespray.toolchain.Toolchain;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.HostFinder;
import dev.jangada.operations.access.Notices;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Installs, scales, upgrades or resets a cluster, or removes nodes, with Kubespray. {@link #plan(ChangeRequest, ChangeChecks)} checks the
 * request and changes nothing; {@link #run} applies the plan. Closing releases the SSH connections.
 */
public final class ChangeCluster implements AutoCloseable {

    private final ChangeRequest request;
    private final ChangeChecks checks;
    private final TargetCluster target;
    private final RunPlan plan;
    private final Sweep sweep;
    private Optional<Backup> backup = Optional.empty();

    private ChangeCluster(ChangeRequest request, ChangeChecks checks, TargetCluster target) {
        this.request = request;
        this.checks = checks;
        this.target = target;
        var planner = new RunPlanner(target.planned(), target.installed());
        this.plan = switch (request.action()) {
            case INSTALL -> planner.install();
            case SCALE -> planner.scale();
            case UPGRADE -> planner.upgrade(request.onlyEtcd());
            case REMOVE_NODE -> planner.removeNode(request.removedHosts());
            case RESET -> planner.reset();
        };
        this.sweep = new Sweep(target, plan);
    }

    /**
     * Checks the inventory, reads the state of all hosts, chooses the playbooks, and checks that they can succeed.
     *
     * @throws Problem if Kubespray would fail or do harm
     */
    public static ChangeCluster plan(ChangeRequest request, ChangeChecks checks) {
        checks.requireValidInventory(request);
        HostFinder finder = checks.inventory().cluster().hosts();
        ClusterHosts hosts = finder.require();
        SshConnector ssh = finder.connector(hosts, SshConnector.USUAL_LIMIT);
        try {
            var change = new ChangeCluster(request, checks, TargetCluster.read(checks.inventory(), hosts, ssh));
            if (!request.isRemoval() && !change.hasNothingToAdd()) {
                checks.requireContinuity(change.target, request.onlyEtcd());
                if (request.action() != Action.UPGRADE) {
                    checks.requirePreflight(change.target);
                }
                checks.requireDownloads(change.plan);
            }
            return change;
        } catch (RuntimeException e) {
            ssh.close();
            throw e;
        }
    }

    /** The playbooks and their hosts. */
    public RunPlan plan() {
        return plan;
    }

    /** The verified backup that the change relies on; empty until {@link #run} asks for confirmation, or if none is required. */
    public Optional<Backup> backup() {
        return backup;
    }

    /** The cluster with the repository of that backup, and the hosts of the inventory. */
    public Optional<Cluster> backedUpCluster() {
        return request.backups()
                .map(cluster -> cluster.withHosts(inventory().cluster().hosts().overrides()));
    }

    /** The name of the cluster, which a user types to confirm a reset. */
    public String clusterName() {
        return target.name();
    }

    public ClusterInventory inventory() {
        return target.inventory();
    }

    /** What was installed on the hosts when the change was planned. */
    public InstalledHosts installed() {
        return target.installed();
    }

    /** The runs of Kubespray on this machine. */
    public ClusterRuns runs() {
        return target.runs();
    }

    /** Whether all hosts of a scale request are in the cluster already. {@link #run} then only checks their endpoints. */
    public boolean hasNothingToAdd() {
        return request.action() == Action.SCALE && plan.playbooks().isEmpty();
    }

    /** Whether the hosts have neither a cluster nor etcd data, which could be the only copy. */
    public boolean isUninstalled() {
        return installed().isEmpty() && !installed().hasEtcdData();
    }

    /** Whether {@link #run} only removes leftovers, and runs no playbook. */
    public boolean isSweepOnly() {
        return request.action() == Action.RESET && request.sweep() && isUninstalled();
    }

    /** The inventory variables that make the run pause at each node until a person confirms. */
    public List<String> pauses() {
        return new RunPlanner(target.planned(), installed()).confirmations(plan);
    }

    /**
     * Counts the objects in the cluster.
     *
     * @throws Problem if the control plane does not answer
     */
    public RunningObjects runningObjects() {
        return target.onControlPlane(RunningObjects::read);
    }

    /** Finds what Kubespray deletes from the hosts besides the cluster; empty if it resets no host. */
    public Optional<Sweep.SideEffects> sideEffects() {
        return request.isRemoval() ? sweep.sideEffects() : Optional.empty();
    }

    /**
     * Requires a backup and a confirmation, runs the playbooks up to the first that fails, and then checks the cluster.
     *
     * @param command the command line that repeats the change, for the journal
     * @param hasSnapshots whether the user has snapshots of the hosts, if that was asked
     * @throws Problem if the change is refused, or another run is changing the cluster
     */
    public ChangeResult run(String command, Optional<Boolean> hasSnapshots, ChangeListener listener) {
        if (hasNothingToAdd()) {
            return ChangeResult.of(false, checkEndpoints(installed(), listener));
        }
        if (isSweepOnly()) {
            // The lock is needed because an install that has just begun has created the same files.
            return ChangeResult.of(false, target.withLock(Action.RESET, () -> sweep.remove(true, listener)));
        }
        Notices notices = inventory().cluster().notices();
        Optional<NodeData> nodeData = nodeData();
        if (request.backups()
                .filter(cluster -> !cluster.settings().volumes().enabled())
                .isPresent()) {
            nodeData.ifPresent(NodeData::requireNoneDestroyed);
        }
        boolean losesVolumes = nodeData.filter(NodeData::mayBeLost).isPresent()
                && request.backups()
                        .filter(cluster -> cluster.settings().volumes().enabled())
                        .isPresent();
        if (nodeData.isPresent() && request.backups().isPresent() && (canLoseData() || losesVolumes)) {
            backup = Optional.of(FreshBackup.require(request.backups().get(), target, nodeData.get(), listener));
        } else {
            nodeData.ifPresent(data -> data.withoutBackup().forEach(notices::warn));
        }
        listener.confirm();
        Toolchain toolchain = inventory().toolchain();
        checks.requireSameForAnsible(toolchain);
        backup.ifPresent(this::pin);
        listener.changing();
        ClusterRun run = target.withLock(plan.action(), () -> runPlaybooks(toolchain, command, hasSnapshots, listener));
        listener.finished(run);
        return switch (RunState.of(run)) {
            case DONE -> {
                boolean isHealthy = plan.action() == Action.RESET || checkHealth(listener);
                boolean isClean = !request.isRemoval()
                        || (request.sweep() ? sweep.remove(false, listener) : sweep.list(listener));
                yield ChangeResult.of(true, isHealthy && isClean);
            }
            case INTERRUPTED -> new ChangeResult(false, ExitCode.INTERRUPTED);
            case FAILED, RUNNING, LOST -> new ChangeResult(false, ExitCode.FAILED);
        };
    }

    private void pin(Backup required) {
        FreshBackup.pin(request.backups().orElseThrow(), required)
                .until()
                .ifPresent(end -> inventory()
                        .report(ChangeMessage.BACKUP_PINNED, required.id().brief(), end));
    }

    /** The volume data on the hosts that are changed; empty if the change only adds. A host that is lost has no data left to lose. */
    private Optional<NodeData> nodeData() {
        if (!canLoseData() && request.action() != Action.REMOVE_NODE) {
            return Optional.empty();
        }
        List<String> nodes = Stream.of(HostRole.values())
                .flatMap(role -> installed().among(plan.hosts(), role).stream())
                .toList();
        return Optional.of(NodeData.read(target, nodes, request.isRemoval()));
    }

    private boolean canLoseData() {
        return switch (request.action()) {
            case INSTALL, SCALE -> false;
            case UPGRADE -> true;
            case RESET -> !isUninstalled();
            // A host that is lost has no data left to lose.
            case REMOVE_NODE ->
                Stream.of(HostRole.ETCD, HostRole.CONTROL_PLANE)
                        .anyMatch(role -> !installed().among(plan.hosts(), role).isEmpty());
        };
    }

    private ClusterRun runPlaybooks(
            Toolchain toolchain, String command, Optional<Boolean> hasSnapshots, ChangeListener listener) {
        if (!request.isRemoval()) {
            MirrorCa.of(inventory().cluster().settings().kubespray().mirror()).ifPresent(this::install);
        }
        PlaybookRunner runner = inventory().runner(toolchain);
        Optional<RunReport> previous =
                target.runs().last(plan.action(), target.name()).map(RunReport::of);
        try (var view = listener.playbooks(previous, runner::stop);
                RunRecorder recorder =
                        target.runs().begin(plan, target.name(), toolchain, command, hasSnapshots, view)) {
            recorder.run(plan.playbooks(), runner);
            return recorder.clusterRun();
        }
    }

    /** Makes all hosts trust the CA of the mirror. */
    private void install(MirrorCa ca) {
        inventory().report(DownloadMessage.INSTALLING_CA);
        for (Host host : target.hosts().hosts()) {
            try (ConnectedHost connected = target.ssh().connect(host)) {
                ca.install(connected.asRoot());
            } catch (Problem problem) {
                // A node that is down must not keep new nodes from being added.
                if (plan.hosts().contains(host.name())) {
                    throw problem;
                }
                inventory().cluster().notices().warn(problem);
            }
        }
    }

    private boolean checkHealth(ChangeListener listener) {
        HealthReport report = HealthReport.read(target, plan);
        listener.health(report);
        // After a removal, the inventory still has the old hosts.
        boolean areEndpointsCurrent = plan.action() == Action.REMOVE_NODE
                || checkEndpoints(
                        TargetCluster.readInstalled(target.planned(), target.hosts(), target.ssh()), listener);
        return report.isHealthy() && areEndpointsCurrent;
    }

    private boolean checkEndpoints(InstalledHosts hosts, ChangeListener listener) {
        List<LocalizedMessage> outdated = new Endpoints(target.planned(), hosts).outdated();
        listener.outdatedEndpoints(outdated);
        return outdated.isEmpty();
    }

    @Override
    public void close() {
        target.ssh().close();
    }
}
