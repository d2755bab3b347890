package dev.jangada.operations.setup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.PortableKubeconfig;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.access.HostOverrides;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.fleet.UserFleet;
import dev.jangada.operations.procedure.ProcedureFinder;
import dev.jangada.operations.workstation.AwaitedCluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsEditor;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.table.PathResolver;
import dev.jangada.settings.table.Setting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster whose settings were restored from a backup, and that no setup has seen running since. */
public final class RestoredCluster {

    /** How long an API server is tried. It is often down, and the user is waiting to recover it. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /** What answers at the cluster's address. */
    public enum State {
        /** Nothing, or another cluster. */
        AWAY,
        /** The cluster, but its recovery has not ended. */
        RECOVERING,
        BACK
    }

    private final Cluster shell;
    private final SetupRequest request;
    private final FleetMember member;
    private final AwaitedCluster awaited;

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
        Optional<String> ofRepository = request.repository()
                .flatMap(url ->
                        fleet.nameOfRepository(RepositoryLocation.parse(SetupPlanner.absolute(url, shell.user()))));
        List<String> names = fleet.names();
        String name = request.name().or(() -> ofRepository).orElse(names.size() == 1 ? names.getFirst() : "");
        boolean namesOtherRepository = request.repository().isPresent() && !ofRepository.equals(Optional.of(name));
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
    public List<String> selection() {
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

    private Cluster cluster() {
        UserSetup user = shell.user();
        return new Cluster(
                        member.setup(user.environment(), user.notices(), user.prompt()),
                        shell.version(),
                        shell.api().overrides(),
                        shell.hints())
                .withHosts(new HostOverrides(Optional.empty(), request.hostKeys()));
    }

    /**
     * Stores the SSH user and key of the request for all hosts.
     *
     * @throws Problem if the settings or the inventory cannot be read or written
     */
    public void storeLogin() {
        if (request.sshUser().isEmpty() && request.sshKey().isEmpty()) {
            return;
        }
        Cluster cluster = cluster();
        Path file = member.settingsFile();
        Optional<Path> inventory = cluster.settings().cluster().inventory();
        try {
            if (inventory.isEmpty()) {
                var editor = new SettingsEditor(SettingsFile.text(file));
                for (JsonNode item : editor.content().path(Setting.HOSTS.key())) {
                    var host = (ObjectNode) item;
                    request.sshUser().ifPresent(user -> host.put(Setting.HOSTS_USER.word(), user));
                    request.sshKey().ifPresent(key -> host.put(Setting.HOSTS_KEY_FILE.word(), key.toString()));
                }
                AtomicFile.rewrite(file, editor.text().getBytes(StandardCharsets.UTF_8));
            } else if (inventory.get().normalize().startsWith(file.resolveSibling(FittedSettings.FILES))) {
                Path variables = Files.isDirectory(inventory.get())
                        ? inventory.get().resolve("host_vars")
                        : inventory.get().resolveSibling("host_vars");
                for (Host host : cluster.hosts().require().hosts()) {
                    storeLogin(variables.resolve(host.name()));
                }
            }
        } catch (IOException e) {
            throw SetupPlan.cannotWrite(file, e);
        }
    }

    /** Ansible reads the files of a host's directory in the order of their names, and then no file beside it. */
    private void storeLogin(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Optional<Path> single = Stream.of("", ".yml", ".yaml", ".json")
                    .map(suffix -> Path.of(directory + suffix))
                    .filter(Files::exists)
                    .findFirst();
            Path draft = PrivateFiles.createDirectories(Path.of(directory + ".new"));
            if (single.isPresent()) {
                Files.move(single.get(), draft.resolve("main.yml"));
            }
            Files.move(draft, directory);
        }
        Map<String, Optional<String>> values = Map.of(
                "user", request.sshUser(), "private_key_file", request.sshKey().map(Path::toString));
        for (Map.Entry<String, Optional<String>> value : values.entrySet()) {
            if (value.getValue().isPresent()) {
                String name = value.getKey();
                TextNode quoted = TextNode.valueOf(value.getValue().get());
                AtomicFile.replace(
                        directory.resolve("zz-jangada-" + name + ".yml"),
                        "ansible_%s: %s\nansible_ssh_%s: %s\n"
                                .formatted(name, quoted, name, quoted)
                                .getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /**
     * Looks for the cluster with the restored kubeconfig, and then with the user's own. If only that reaches it, it replaces the restored
     * one, whose certificate may have expired or whose address may be gone.
     *
     * @param mayWrite whether it may be replaced
     */
    public State look(boolean mayWrite) {
        boolean isReached = !request.isNewCluster() && reaches(kubeconfig(), Optional.empty());
        if (!isReached) {
            Map<Setting, String> current = new DetectedSettings(
                            Path.of("/"), shell.user().folders().home())
                    .detectKubeconfig(
                            request.kubeconfig()
                                    .map(Path::toString)
                                    .or(() -> shell.user().variable("KUBECONFIG")),
                            request.context());
            Optional<String> context = Optional.ofNullable(current.get(Setting.CLUSTER_CONTEXT));
            Optional<Path> file = Optional.ofNullable(current.get(Setting.CLUSTER_KUBECONFIG))
                    .map(new PathResolver(Path.of(""), shell.user().folders().home())::resolve)
                    // Without a UID, any cluster would pass for it.
                    .filter(_ -> awaited.uid().isPresent() || request.isNewCluster())
                    .filter(found -> reaches(found, context));
            if (file.isEmpty()) {
                if (request.isNewCluster()) {
                    throw new Problem(ExitCode.USAGE, SetupMessage.NO_NEW_CLUSTER);
                }
                return State.AWAY;
            }
            if (mayWrite) {
                adopt(file, context);
            }
        }
        boolean isRecovering = new ProcedureFinder(cluster())
                .newestLocal()
                .filter(procedure -> procedure.phase().isUnfinished())
                .isPresent();
        return isRecovering ? State.RECOVERING : State.BACK;
    }

    private boolean reaches(Path kubeconfig, Optional<String> context) {
        try (LiveSource live =
                LiveCluster.open(new KubeconfigContext(Optional.of(kubeconfig), context, "live"), PATIENCE)) {
            return request.isNewCluster() || awaited.is(live.provenance());
        } catch (Problem unreachable) {
            shell.notices().detail(unreachable);
            return false;
        }
    }

    private void adopt(Optional<Path> file, Optional<String> context) {
        try {
            PortableKubeconfig found =
                    PortableKubeconfig.read(file, context, shell.user().environment());
            String name = cluster().settings().cluster().context().orElse(found.name());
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

    /** Tests SSH and sudo on the hosts, has their keys confirmed, and returns why some cannot be used. */
    public List<Problem> testHosts(SetupDialog dialog) {
        Cluster cluster = cluster();
        dialog.onProgress(LocalizedMessage.of(SetupMessage.TESTING_SSH));
        try {
            return new HostProbe(cluster.user(), request.hostKeys(), dialog, Optional.empty())
                    .run(cluster.hosts().require()).stream()
                            .flatMap(result -> result.failure().stream())
                            .toList();
        } catch (Problem unreadableInventory) {
            return List.of(unreadableInventory);
        }
    }

    /** What is left to do about the repositories and the settings, once the cluster is back. */
    public List<LocalizedMessage> advice() {
        Settings settings = cluster().settings();
        var advice = new ArrayList<LocalizedMessage>();
        advice.add(LocalizedMessage.of(SetupMessage.USE_KUBECONFIG, kubeconfig()));
        awaited.formerRepository()
                .ifPresent(former -> advice.add(LocalizedMessage.of(
                        SetupMessage.FORMER_REPOSITORY,
                        settings.repository().url().orElse(""),
                        former,
                        command("--copy", "URL"))));
        awaited.copies().stream()
                .filter(url ->
                        settings.copies().stream().noneMatch(copy -> copy.url().equals(url)))
                .forEach(url ->
                        advice.add(LocalizedMessage.of(SetupMessage.COPY_OFF, url, member.settingsFile(), command())));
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

    private String command(String... options) {
        return shell.hints()
                .command(Stream.of(List.of("jangada", "setup"), List.of(options), selection())
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }
}
