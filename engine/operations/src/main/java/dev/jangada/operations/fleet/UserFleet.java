package dev.jangada.operations.fleet;

import dev.jangada.files.Directories;
import dev.jangada.files.UserFolders;
import dev.jangada.kube.cluster.ApiErrors;
import dev.jangada.kube.cluster.ClusterEndpoint;
import dev.jangada.operations.access.AccessMessage;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.access.Locations;
import dev.jangada.operations.access.RepositoryChoice;
import dev.jangada.operations.setup.workstation.AwaitedCluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.restore.Restores;
import dev.jangada.settings.ClusterSettings;
import dev.jangada.settings.CopySettings;
import dev.jangada.settings.ParsedSettings;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.TrustedWriters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The fleet in {@code $XDG_CONFIG_HOME/jangada/clusters}: the clusters that this user has set up. Commands find their settings here from
 * any directory. The directory need not exist.
 */
public record UserFleet(UserFolders folders) {

    public Path directory() {
        return folders.config().resolve("jangada").resolve("clusters");
    }

    /**
     * The settings file of a cluster, which need not exist.
     *
     * @throws Problem if the name is invalid
     */
    public Path file(String name) {
        Fleet.requireValidName(name);
        return directory().resolve(name).resolve(SettingsFile.DEFAULT_NAME);
    }

    /** The names of the clusters, in order; also of those with broken settings. */
    public List<String> names() {
        return Files.isDirectory(directory()) && Files.isReadable(directory())
                ? Fleet.in(directory()).list().stream().map(FleetMember::name).toList()
                : List.of();
    }

    /**
     * The cluster with a name, or else the only one.
     *
     * @throws Problem if there is no such cluster, there are several, or other users can write its settings
     */
    public FleetMember member(Optional<String> name) {
        Fleet fleet = Fleet.in(directory());
        List<String> names = names();
        FleetMember member = fleet.member(name.orElseGet(() -> {
            if (names.size() != 1) {
                throw new Problem(ExitCode.USAGE, FleetMessage.WHICH_USER_CLUSTER, Fleet.names(names));
            }
            return names.getFirst();
        }));
        // Settings name programs, and the user has not named this file.
        if (Files.exists(member.settingsFile())) {
            TrustedWriters.ofThisUser(folders.environment())
                    .untrusted(member.settingsFile())
                    .ifPresent(why -> {
                        throw new Problem(
                                ExitCode.REFUSED, FleetMessage.USER_CLUSTER_UNTRUSTED, member.settingsFile(), why);
                    });
        }
        return member;
    }

    /**
     * Checks that a cluster may be used although the user has not named it: kubectl would use it too, or knows no cluster.
     *
     * @return the default namespace of kubectl; empty if it knows no cluster
     * @throws Problem if kubectl would use another cluster, or that cannot be told
     */
    public Optional<String> requireCurrent(FleetMember member) {
        ClusterEndpoint current;
        try {
            current = ClusterEndpoint.of(Optional.empty(), Optional.empty(), folders.environment());
        } catch (Problem problem) {
            if (ApiErrors.isWithoutContexts(problem)
                    && folders.environment().getOrDefault("KUBECONFIG", "").isBlank()) {
                return Optional.empty();
            }
            throw new Problem(problem, ExitCode.USAGE, FleetMessage.USER_CLUSTER_UNCERTAIN, member.name(), problem);
        }
        ClusterEndpoint own;
        try {
            own = endpoint(member);
        } catch (Problem problem) {
            throw new Problem(problem, ExitCode.USAGE, FleetMessage.USER_CLUSTER_UNCERTAIN, member.name(), problem);
        }
        // Until the recovery, kubectl may have the CA of the new installation.
        boolean isReinstalled =
                own.server().equals(current.server()) && Files.exists(AwaitedCluster.fileBeside(member.settingsFile()));
        if (!own.isSameCluster(current) && !isReinstalled) {
            throw new Problem(ExitCode.USAGE, FleetMessage.USER_CLUSTER_NOT_CURRENT, member.name(), current.server());
        }
        return Optional.of(current.namespace());
    }

    /** The name under which a cluster was set up. Settings that cannot be read belong to no cluster. */
    public Optional<String> nameOf(ClusterEndpoint cluster) {
        return matching(member -> endpoint(member).isSameCluster(cluster)).stream()
                .findFirst();
    }

    /** The name of the only cluster that was set up with an inventory. */
    public Optional<String> nameOfInventory(Path inventory) {
        Path real = Directories.resolveLinks(inventory);
        List<String> found = matching(member -> member.readSettings(folders)
                .cluster()
                .inventory()
                .map(Directories::resolveLinks)
                .equals(Optional.of(real)));
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** The name of the only cluster whose repository is at a location. */
    public Optional<String> nameOfRepository(RepositoryLocation location) {
        List<String> found = matching(
                member -> RepositoryChoice.location(member.readSettings(folders).repository())
                        .filter(location::isSamePlace)
                        .isPresent());
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** The names of the clusters that have a copy of a name. */
    public List<String> namesWithCopy(String copy) {
        return matching(member -> member.readSettings(folders).copy(copy).isPresent());
    }

    /** The names of the clusters whose repository or copy is at a location. */
    public List<String> namesWithLocation(String url) {
        return matching(member -> {
            Settings settings = member.readSettings(folders);
            return Stream.concat(
                            settings.repository().url().stream(),
                            settings.copies().stream().map(CopySettings::url))
                    .anyMatch(own -> Locations.isSamePlace(own, url));
        });
    }

    /** The names of the clusters that have a restore with an ID. IDs are times, so that is nearly always one or none. */
    public List<String> namesWithRestore(String id) {
        return matching(member -> new Restores(member.stateFolder(folders)).has(id));
    }

    /** The restores of each cluster, and the {@link #otherRestores}. */
    public List<Restores> allRestores() {
        return Stream.concat(
                        names().stream()
                                .map(name -> new Restores(
                                        Fleet.in(directory()).planned(name).stateFolder(folders))),
                        Stream.of(otherRestores()))
                .toList();
    }

    /** The restores that were planned without the settings of a fleet, for example with {@code --context}. */
    public Restores otherRestores() {
        return new Restores(folders.state().resolve("jangada"));
    }

    private List<String> matching(Predicate<FleetMember> wanted) {
        return names().stream()
                .filter(name -> {
                    try {
                        return wanted.test(Fleet.in(directory()).member(name));
                    } catch (Problem unknown) {
                        return false;
                    }
                })
                .toList();
    }

    private ClusterEndpoint endpoint(FleetMember member) {
        ParsedSettings parsed = SettingsFile.read(member.settingsFile(), folders.home());
        ClusterSettings cluster = parsed.validPart().cluster();
        if (cluster.kubeconfig().isEmpty() && cluster.context().isEmpty()) {
            // A mistake is the more likely reason.
            var _ = parsed.settings();
            throw new Problem(ExitCode.USAGE, AccessMessage.MEMBER_WITHOUT_KUBECONFIG, member.settingsFile());
        }
        Path kubeconfig =
                cluster.kubeconfig().orElse(folders.home().resolve(".kube").resolve("config"));
        return ClusterEndpoint.of(Optional.of(kubeconfig), cluster.context(), folders.environment());
    }
}
