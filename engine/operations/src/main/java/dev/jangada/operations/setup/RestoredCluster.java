package dev.jangada.operations.setup;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.Shell;
import dev.jangada.files.UnfinishedDirectory;
import dev.jangada.hosts.AddressText;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.hosts.procedure.ProcedureProgress;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.PortableKubeconfig;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.access.HostOverrides;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.fleet.UserFleet;
import dev.jangada.operations.recover.installation.Installation;
import dev.jangada.operations.recover.installation.SavedInstallation;
import dev.jangada.operations.recover.procedure.ProcedureFinder;
import dev.jangada.operations.setup.workstation.AwaitedCluster;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.table.PathResolver;
import dev.jangada.settings.table.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster whose settings were restored from a backup, and that no setup has seen running since. */
public final class RestoredCluster {

    /** How long an API server is tried. It is often down, and the user is waiting to recover it. */
    private static final Duration API_TIMEOUT = Duration.ofSeconds(3);

    private static final int MAX_TRIED_HOSTS = 3;

    /** What answers at the cluster's address. */
    public enum State {
        /** Nothing, or another cluster. */
        AWAY,
        /** The cluster, but its recovery has not ended. */
        RECOVERING,
        /** Nothing, although a recovery from this machine has succeeded. */
        RECOVERED,
        BACK
    }

    private final Cluster shell;
    private final SetupRequest request;
    private final FleetMember member;
    private AwaitedCluster awaited;

    private RestoredCluster(Cluster shell, SetupRequest request, FleetMember member, AwaitedCluster awaited) {
        this.shell = shell;
        this.request = request;
        this.member = member;
        this.awaited = awaited;
    }

    /** The restored cluster that a request means: by its name, by its repository, or because it is the only one. */
    public static Optional<RestoredCluster> find(Cluster shell, SetupRequest request) {
        var fleet = new UserFleet(shell.user().folders());
        if (request.file().isPresent() || Files.exists(SettingsFile.DEFAULT_NAME)) {
            return Optional.empty();
        }
        Optional<String> ofRepository = request.storage()
                .repository()
                .flatMap(url ->
                        fleet.nameOfRepository(RepositoryLocation.parse(SetupPlanner.absolute(url, shell.user()))));
        List<String> names = fleet.names();
        String name = request.name().or(() -> ofRepository).orElse(names.size() == 1 ? names.getFirst() : "");
        boolean namesOtherRepository =
                request.storage().repository().isPresent() && !ofRepository.equals(Optional.of(name));
        if (!names.contains(name) || namesOtherRepository) {
            return Optional.empty();
        }
        return AwaitedCluster.beside(fleet.file(name))
                .map(awaited -> new RestoredCluster(shell, request, fleet.member(Optional.of(name)), awaited));
    }

    public AwaitedCluster awaited() {
        return awaited;
    }

    /** The settings file. */
    public Path file() {
        return member.settingsFile();
    }

    /** The restored kubeconfig. */
    private Path kubeconfig() {
        return member.settingsFile().resolveSibling(FittedSettings.KUBECONFIG);
    }

    /** The options with which other commands find the cluster. */
    private List<String> selection() {
        var fleet = new UserFleet(shell.user().folders());
        try {
            var _ = fleet.requireCurrent(fleet.member(Optional.empty()));
            return List.of();
        } catch (Problem ambiguous) {
            return List.of("--cluster", member.name());
        }
    }

    /** The request for the rest of the setup. What the options said about the cluster and the repository is in the settings now. */
    public SetupRequest request() {
        return request.forRestored(member.name());
    }

    Cluster cluster() {
        UserSetup user = shell.user();
        return new Cluster(
                        member.setup(user.environment(), user.notices(), user.prompt()),
                        shell.version(),
                        shell.api().overrides(),
                        shell.hints())
                .withHosts(new HostOverrides(Optional.empty(), request.ssh().hostKeys()));
    }

    /**
     * Stores the SSH user and key of the request for all hosts.
     *
     * @throws Problem if the settings or the inventory cannot be read or written
     */
    public void storeLogin() {
        if (request.ssh().user().isPresent() || request.ssh().key().isPresent()) {
            new RestoredHosts(cluster(), file())
                    .storeLogin(request.ssh().user(), request.ssh().key());
        }
    }

    /**
     * Stores new addresses in the settings, the inventory and the kubeconfig.
     *
     * @param given by the name or the former address of a host, or by the former address of a load balancer
     * @throws Problem if one of them is no address, or belongs to nothing
     */
    public void storeAddresses(Map<String, String> given) {
        if (given.isEmpty()) {
            return;
        }
        Optional<PortableKubeconfig> restored = restoredKubeconfig();
        Optional<String> server = restored.map(found -> AddressText.host(found.server()));
        // A second correction names the address of the backup again.
        var current = new LinkedHashMap<String, String>();
        given.forEach((key, address) -> current.put(awaited.addresses().getOrDefault(key, key), address));
        Map<String, String> changes = new RestoredHosts(cluster(), file()).storeAddresses(current, server);
        awaited = awaited.withAddresses(changes);
        try {
            AtomicFile.replace(AwaitedCluster.fileBeside(file()), awaited.bytes());
            if (server.filter(changes::containsKey).isPresent()) {
                AtomicFile.replace(
                        kubeconfig(),
                        restored.orElseThrow()
                                .at(Objects.requireNonNull(changes.get(server.get())))
                                .bytes());
            }
        } catch (IOException e) {
            throw SetupPlan.cannotWrite(file(), e);
        }
    }

    /** The IP address of the API server in the kubeconfig, if it is that of no host and has not been changed. */
    public Optional<String> loadBalancer() {
        List<Host> hosts = cluster().hosts().require().hosts();
        return restoredKubeconfig()
                .map(found -> AddressText.host(found.server()))
                .filter(server -> AddressText.parse(server).isPresent() && !AddressText.isLoopback(server))
                .filter(server -> !awaited.addresses().containsValue(server))
                .filter(server -> hosts.stream().map(Host::address).noneMatch(server::equals));
    }

    private Optional<PortableKubeconfig> restoredKubeconfig() {
        try {
            return PortableKubeconfig.parse(Files.readAllBytes(kubeconfig()));
        } catch (IOException | Problem none) {
            return Optional.empty();
        }
    }

    /**
     * Writes what installs new hosts, unless the inventory does that.
     *
     * @throws Problem if the backup does not show how its cluster was installed
     */
    public Installation installation(Locale locale) {
        Cluster cluster = cluster();
        if (cluster.settings().cluster().inventory().isPresent()) {
            return Installation.withInventory(this::command);
        }
        try (Repository repository = cluster.repository().open()) {
            var source = (SourceName.StoredBackup) SourceName.parse(awaited.source());
            Backup backup = cluster.backups().findToRead(new Backups(repository), source.id());
            return Installation.write(
                    cluster,
                    new SavedInstallation(cluster, repository, backup),
                    new Installation.Request(
                            file().resolveSibling("installation"), awaited.addresses(), this::command, locale));
        }
    }

    /** The command line of Jangada that runs some words for this cluster. */
    public String command(List<String> words) {
        return Shell.line(Stream.of(List.of("jangada"), words, selection())
                .flatMap(List::stream)
                .toList());
    }

    /**
     * Looks for the cluster with the restored kubeconfig, whose certificate may have expired or whose address may be gone. Another way that
     * reaches it replaces that file: the same credentials at a control plane node, what a recovery has written, or the user's own kubeconfig.
     *
     * @param mayWrite whether it may be replaced
     */
    public State look(boolean mayWrite) {
        Optional<ProcedureProgress<ProcedurePlan>> last = new ProcedureFinder(cluster()).newestLocal();
        if (request.additions().isNewCluster() || !reaches(kubeconfig(), Optional.empty())) {
            Optional<PortableKubeconfig> other =
                    ofUser().or(() -> request.additions().isNewCluster() ? Optional.empty() : ofHosts(last));
            if (other.isEmpty() && request.additions().isNewCluster()) {
                throw new Problem(ExitCode.USAGE, SetupMessage.NO_NEW_CLUSTER);
            }
            if (other.isEmpty()) {
                if (last.filter(procedure -> AwaitedCluster.isSinceRestore(cluster(), procedure)
                                && procedure.phase().isUnfinished())
                        .isPresent()) {
                    return State.RECOVERING;
                }
                return AwaitedCluster.isRecovered(cluster()) ? State.RECOVERED : State.AWAY;
            }
            if (mayWrite) {
                adopt(other.get());
            }
        }
        return last.filter(procedure -> procedure.phase().isUnfinished()).isPresent() ? State.RECOVERING : State.BACK;
    }

    private Optional<PortableKubeconfig> ofUser() {
        Map<Setting, String> current = new DetectedSettings(
                        Path.of("/"), shell.user().folders().home())
                .detectKubeconfig(
                        request.access()
                                .kubeconfig()
                                .map(Path::toString)
                                .or(() -> shell.user().variable("KUBECONFIG")),
                        request.access().context());
        Optional<String> context = Optional.ofNullable(current.get(Setting.CLUSTER_CONTEXT));
        return Optional.ofNullable(current.get(Setting.CLUSTER_KUBECONFIG))
                .map(new PathResolver(Path.of(""), shell.user().folders().home())::resolve)
                // Without a UID, any cluster would pass for it.
                .filter(_ -> awaited.uid().isPresent() || request.additions().isNewCluster())
                .filter(found -> reaches(found, context))
                .map(found -> read(found, context));
    }

    private Optional<PortableKubeconfig> ofHosts(Optional<ProcedureProgress<ProcedurePlan>> last) {
        Cluster cluster = cluster();
        Stream<PortableKubeconfig> atHosts = restoredKubeconfig().stream()
                .flatMap(restored -> controlPlaneAddresses(cluster).stream()
                        .filter(address -> !address.equals(AddressText.host(restored.server())))
                        .map(restored::at));
        Optional<Path> written = last.map(procedure ->
                cluster.recoveriesFolder().resolve(procedure.plan().id()).resolve("admin.conf"));
        return atHosts.filter(this::reaches)
                .findFirst()
                .or(() -> written.filter(file -> Files.exists(file) && reaches(file, Optional.empty()))
                        .map(file -> read(file, Optional.empty())));
    }

    private List<String> controlPlaneAddresses(Cluster cluster) {
        try {
            return cluster.hosts().find().stream()
                    .flatMap(hosts -> hosts.with(HostRole.CONTROL_PLANE).stream())
                    .map(Host::address)
                    .limit(MAX_TRIED_HOSTS)
                    .toList();
        } catch (Problem reportedByTheTestOfTheHosts) {
            return List.of();
        }
    }

    private boolean reaches(PortableKubeconfig candidate) {
        try (var temporary = UnfinishedDirectory.in(file().resolveSibling(""))) {
            Path copy = temporary.path().resolve(FittedSettings.KUBECONFIG);
            AtomicFile.create(copy, candidate.bytes());
            return reaches(copy, Optional.empty());
        } catch (IOException e) {
            throw SetupPlan.cannotWrite(file(), e);
        }
    }

    private boolean reaches(Path kubeconfig, Optional<String> context) {
        try (LiveSource live =
                LiveCluster.open(new KubeconfigContext(Optional.of(kubeconfig), context, "live"), API_TIMEOUT)) {
            return request.additions().isNewCluster() || awaited.is(live.provenance());
        } catch (Problem unreachable) {
            shell.notices().detail(unreachable);
            return false;
        }
    }

    private PortableKubeconfig read(Path file, Optional<String> context) {
        try {
            return PortableKubeconfig.read(
                    Optional.of(file), context, shell.user().environment());
        } catch (IOException e) {
            throw SetupPlan.cannotWrite(kubeconfig(), e);
        }
    }

    private void adopt(PortableKubeconfig found) {
        String name = cluster().settings().cluster().context().orElse(found.name());
        try {
            AtomicFile.replace(kubeconfig(), new PortableKubeconfig(name, found.fields()).bytes());
        } catch (IOException e) {
            throw SetupPlan.cannotWrite(kubeconfig(), e);
        }
    }

    /** Whether the settings name any hosts. */
    public boolean hasHosts() {
        Settings settings = cluster().settings();
        return !settings.hosts().isEmpty() || settings.cluster().inventory().isPresent();
    }

    /**
     * A host that cannot be used.
     *
     * @param host empty if the inventory cannot be read
     */
    public record Unusable(Optional<Host> host, Problem why) {}

    /** Tests SSH and sudo on the hosts, has their keys confirmed, and returns those that cannot be used. */
    public List<Unusable> testHosts(SetupDialog dialog) {
        Cluster cluster = cluster();
        dialog.onProgress(LocalizedMessage.of(SetupMessage.TESTING_SSH));
        try {
            return new HostProbe(cluster.user(), request.ssh().hostKeys(), dialog, Optional.empty())
                    .run(cluster.hosts().require()).stream()
                            .flatMap(result ->
                                    result.failure().stream().map(why -> new Unusable(Optional.of(result.host()), why)))
                            .toList();
        } catch (Problem unreadableInventory) {
            return List.of(new Unusable(Optional.empty(), unreadableInventory));
        }
    }

    /** What is left to do about the repositories and the settings, once the cluster is back. */
    public List<LocalizedMessage> advice() {
        Settings settings = cluster().settings();
        var advice = new ArrayList<LocalizedMessage>();
        advice.add(LocalizedMessage.of(SetupMessage.USE_KUBECONFIG, kubeconfig()));
        awaited.formerRepository().ifPresent(former -> {
            advice.add(LocalizedMessage.of(
                    SetupMessage.FORMER_REPOSITORY, settings.repository().url().orElse(""), former));
            if (settings.copies().isEmpty()) {
                advice.add(LocalizedMessage.of(SetupMessage.ADD_COPY, command(List.of("setup", "--copy", "URL"))));
            }
        });
        awaited.copies().stream()
                .filter(url ->
                        settings.copies().stream().noneMatch(copy -> copy.url().equals(url)))
                .forEach(url -> advice.add(LocalizedMessage.of(
                        SetupMessage.COPY_OFF, url, member.settingsFile(), command(List.of("setup")))));
        Set<String> present =
                SettingsFile.read(member.settingsFile(), shell.user().folders().home()).given().keySet().stream()
                        .flatMap(setting -> Stream.of(setting.key(), setting.section()))
                        .collect(Collectors.toSet());
        List<String> off =
                awaited.keys().stream().filter(key -> !present.contains(key)).toList();
        if (!off.isEmpty()) {
            advice.add(LocalizedMessage.of(SetupMessage.KEYS_STILL_OFF, String.join(", ", off), member.settingsFile()));
        }
        return advice;
    }
}
