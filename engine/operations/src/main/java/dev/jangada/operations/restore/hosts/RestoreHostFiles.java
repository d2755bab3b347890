package dev.jangada.operations.restore.hosts;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.restore.FileDifference;
import dev.jangada.hosts.restore.HostRestore;
import dev.jangada.hosts.restore.LocalCopy;
import dev.jangada.hosts.restore.ReplacedFile;
import dev.jangada.hosts.restore.ServiceRestarts;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.operations.access.HostFinder;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Restores files on a host from a backup. The host stays connected from the comparison to the replacement. */
public final class RestoreHostFiles {

    private RestoreHostFiles() {}

    /**
     * What a restore changes.
     *
     * @param paths the selected paths that differ; each is replaced as a whole
     * @param differences the files that differ, in the order of their paths
     */
    public record Plan(Host host, List<String> paths, List<FileDifference> differences) {}

    /**
     * What a restore has done.
     *
     * @param plan what differed
     * @param replaced the replaced paths; empty if nothing differed, or the plan was not applied
     * @param restarts the commands that make services use the restored files; they were not run
     */
    public record Result(Plan plan, List<ReplacedFile> replaced, List<String> restarts) {}

    /** Receives the plan and decides about it. */
    public interface Listener {

        /** The host has been compared with the backup. */
        void planned(Plan plan);

        /** Returns whether to apply a plan that changes something. */
        boolean confirm(Plan plan);
    }

    /**
     * Compares the files, and replaces those that differ once the listener confirms.
     *
     * @param paths absolute paths on the host; empty for the default selection
     * @param isForced whether files of another host, or expired certificates, are restored too
     * @throws Problem if the host cannot be reached, or not everything is restored
     */
    public static Result run(
            HostFilesBackup backup, String hostName, List<String> paths, boolean isForced, Listener listener) {
        LocalCopy.Part selected = backup.select(hostName, paths);
        Optional<ServerFileGuard> guard = backup.summary().servers().stream()
                .filter(server -> server.host().equals(hostName))
                .findFirst()
                .map(server -> new ServerFileGuard(server.installation(), selected.saved()));
        List<String> allowed = guard.map(it ->
                        it.allowed(selected.paths(), paths, backup.cluster().notices()))
                .orElse(selected.paths());
        HostFinder finder = backup.cluster().hosts();
        ClusterHosts hosts = HostsOfPlatform.require(backup.cluster());
        Host host = hosts.named(hostName);
        try (SshConnector ssh = finder.connector(hosts, SshConnector.USUAL_LIMIT);
                ConnectedHost connected = ssh.connect(host)) {
            ConnectedHost root = connected.asRoot();
            var restore = new HostRestore(root, selected.saved());
            SequencedMap<String, List<FileDifference>> differences = restore.differences(allowed);
            var plan = new Plan(
                    host,
                    List.copyOf(differences.keySet()),
                    differences.values().stream().flatMap(List::stream).toList());
            guard.ifPresent(it -> it.requireCurrentToken(root, plan.differences()));
            listener.planned(plan);
            if (!plan.paths().isEmpty()) {
                List<Problem> dangers = restore.warnings(plan.differences(), Instant.now());
                dangers.forEach(backup.cluster().notices()::warn);
                if (!dangers.isEmpty() && !isForced) {
                    throw new Problem(ExitCode.REFUSED, HostFilesMessage.RESTORE_HELD_BACK, hostName);
                }
                if (listener.confirm(plan)) {
                    List<ReplacedFile> replaced = restore.replace(plan.paths(), Instant.now());
                    List<String> changed = plan.differences().stream()
                            .map(FileDifference::path)
                            .toList();
                    return new Result(plan, replaced, ServiceRestarts.after(root, changed));
                }
            }
            return new Result(plan, List.of(), List.of());
        }
    }
}
