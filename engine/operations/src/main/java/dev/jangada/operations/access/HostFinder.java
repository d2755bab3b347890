package dev.jangada.operations.access;

import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.KubesprayInventory;
import dev.jangada.hosts.inventory.SettingsHosts;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.hosts.ssh.SshUser;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.settings.HostSettings;
import dev.jangada.settings.TrustedWriters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Finds the hosts of a user's cluster, and connects to them: the inventory that the caller passes, then {@code cluster.inventory} or
 * {@code hosts} of {@code jangada.yaml}.
 *
 * @param overrides what the caller passes
 */
public record HostFinder(UserSetup user, HostOverrides overrides) {

    /**
     * The hosts of the cluster.
     *
     * @return empty if none are configured
     * @throws Problem if the inventory cannot be read, or another user can write one that was not passed by the caller
     */
    public Optional<ClusterHosts> find() {
        if (overrides.inventory().isPresent()) {
            return overrides.inventory().map(this::read);
        }
        return user.settings().inventory().map(this::read).or(this::inSettings);
    }

    /**
     * The hosts of the cluster, for a command that cannot do without.
     *
     * @throws Problem also if none are configured
     */
    public ClusterHosts require() {
        return find().orElseThrow(() -> new Problem(ExitCode.USAGE, AccessMessage.NO_HOSTS));
    }

    private Optional<ClusterHosts> inSettings() {
        List<HostSettings> hosts = user.settings().get().hosts();
        return hosts.isEmpty()
                ? Optional.empty()
                : Optional.of(new ClusterHosts(SettingsHosts.of(hosts), Optional.empty(), Optional.empty()));
    }

    /**
     * The inventory itself, with all its variables; not the hosts that the settings list.
     *
     * @return empty if none is configured
     * @throws Problem as {@link #find}
     */
    public Optional<KubesprayInventory> inventory() {
        return overrides.inventory().or(() -> user.settings().inventory()).map(this::readInventory);
    }

    private KubesprayInventory readInventory(Path place) {
        return KubesprayInventory.read(
                place,
                user.folders().home(),
                TrustedWriters.ofThisUser(user.environment()),
                overrides.vault().hasPassword()
                        ? overrides.vault()
                        : user.settings().vault(),
                this::warn);
    }

    private ClusterHosts read(Path place) {
        KubesprayInventory inventory = readInventory(place);
        return new ClusterHosts(inventory.hosts(), inventory.bastion(), Optional.of(place));
    }

    private void warn(Problem warning) {
        boolean isPassed = overrides.inventory().isPresent();
        if (warning.exitCode() == ExitCode.REFUSED
                && !isPassed
                && user.settings().isFound()) {
            throw warning;
        }
        user.notices().warn(warning);
    }

    /**
     * Connects to these hosts with the user's SSH keys and configuration. The caller closes the connector.
     *
     * @param limit how long each connection may take, and how long a host may then give no sign of life
     */
    public SshConnector connector(ClusterHosts hosts, Duration limit) {
        return new SshConnector(
                SshUser.current(user.environment()),
                new SshQuestions(user, overrides.sudoPassword()),
                overrides.hostKeys(),
                hosts.bastion(),
                limit,
                user.surroundings().hosts());
    }
}
