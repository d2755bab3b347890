package dev.jangada.operations.recover.installation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Interruption;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.Directories;
import dev.jangada.files.PrivateFiles;
import dev.jangada.files.Shell;
import dev.jangada.files.UnfinishedDirectory;
import dev.jangada.hosts.HostFile;
import dev.jangada.hosts.HostScript;
import dev.jangada.hosts.SshCommand;
import dev.jangada.hosts.facts.ControlPlaneSettings;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.restore.SavedFiles;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.kube.model.print.YamlPrinter;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.installation.SavedControlPlane;
import dev.jangada.volumes.images.StoredImages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What installs new hosts as the cluster of a backup was installed, so that a recovery can restore it on them.
 *
 * @param instruction what the user does next
 * @param notes what must be true before that
 * @param endpoint the name or address of a load balancer in front of the control plane, if there was one
 */
public record Installation(LocalizedMessage instruction, List<LocalizedMessage> notes, Optional<String> endpoint) {

    private static final String SCRIPT = "install.sh";
    private static final String CONFIGURATION = "/etc/kubernetes/kubeadm-installation.yaml";
    private static final String VARIABLES = "zz-from-backup.yml";

    /**
     * Where the files go, and what the user has said about the new hosts.
     *
     * @param directory is replaced if it exists
     * @param addresses former addresses with the present ones, beyond those of the hosts in the settings
     * @param command makes the command line of Jangada for some words
     */
    public record Request(
            Path directory, Map<String, String> addresses, Function<List<String>, String> command, Locale locale) {}

    /** Whether {@link #write} has failed because neither kubeadm nor Kubespray installed the cluster, as far as the backup shows. */
    public static boolean isUnknown(Problem problem) {
        return problem.is(InstallerMessage.NO_CONTROL_PLANE);
    }

    /** The installation of a cluster whose Kubespray inventory exists, and so needs no other files. */
    public static Installation withInventory(Function<List<String>, String> command) {
        return new Installation(
                LocalizedMessage.of(
                        InstallerMessage.INSTALL_WITH_INVENTORY, command.apply(List.of("cluster", "install"))),
                List.of(),
                Optional.empty());
    }

    /**
     * Writes the files for the hosts in the settings. Only the user can read them, because they have the keys of encrypted Secrets.
     *
     * @throws Problem if the backup does not show its installation, or the files cannot be written
     */
    public static Installation write(Cluster cluster, SavedInstallation saved, Request request) {
        SavedControlPlane controlPlane = saved.controlPlane();
        var unknown = new Problem(
                ExitCode.USAGE,
                InstallerMessage.NO_CONTROL_PLANE,
                saved.backup().sourceName());
        ControlPlaneSettings any = controlPlane.of("").orElseThrow(() -> unknown);
        Path directory = request.directory();
        try (var unfinished = UnfinishedDirectory.in(
                PrivateFiles.createDirectories(directory.toAbsolutePath().resolveSibling("")))) {
            Path draft = PrivateFiles.createDirectory(unfinished.path().resolve("installation"));
            Installation written;
            if (saved.isOfKubespray()) {
                AtomicFile.create(
                        draft.resolve(VARIABLES), yaml(List.of(KubesprayVariables.of(any, saved.systemDaemonSets()))));
                written = new Installation(
                        LocalizedMessage.of(InstallerMessage.INSTALL_WITH_VARIABLES, directory.resolve(VARIABLES)),
                        List.of(),
                        Optional.empty());
            } else {
                NewHosts hosts = NewHosts.of(
                        cluster.hosts().require().hosts(), controlPlane, saved.sshAddresses(), request.addresses());
                if (hosts.hosts().stream().noneMatch(NewHosts::isControlPlane)) {
                    throw new Problem(ExitCode.USAGE, InstallerMessage.NO_CONTROL_PLANE_HOST);
                }
                var configuration =
                        new KubeadmConfiguration(saved.clusterConfiguration().orElseThrow(() -> unknown), hosts);
                AtomicFile.create(
                        draft.resolve(SCRIPT),
                        script(cluster, saved, hosts, configuration, request).getBytes(StandardCharsets.UTF_8));
                written = writeHosts(draft.resolve("hosts"), saved, hosts, configuration, directory.resolve(SCRIPT))
                        .with(writeRuntime(draft, saved, hosts, directory));
            }
            if (Files.exists(directory)) {
                Directories.delete(directory);
            }
            Files.move(draft, directory);
            return written;
        } catch (IOException e) {
            throw new Problem(
                    e, ExitCode.FAILED, InstallerMessage.CANNOT_WRITE_INSTALLATION, directory, FileFailure.reason(e));
        }
    }

    private static Installation writeHosts(
            Path directory, SavedInstallation saved, NewHosts hosts, KubeadmConfiguration configuration, Path script)
            throws IOException {
        var missing = new TreeSet<String>();
        for (Host host : hosts.hosts()) {
            Path root = directory.resolve(host.name());
            create(root, CONFIGURATION, yaml(configuration.of(host)), 0600);
            boolean isFirst = host.equals(hosts.hosts().getFirst());
            if (!isFirst) {
                create(
                        root,
                        KubeadmConfiguration.DISCOVERY_FILE,
                        configuration.discoveryLogin().getBytes(StandardCharsets.UTF_8),
                        0600);
            }
            if (NewHosts.isControlPlane(host)) {
                SavedFiles files = saved.files(host.name());
                MountedFiles mounted = MountedFiles.of(hosts.settings(host), files);
                missing.addAll(mounted.missing());
                for (HostFile file : mounted.files().values()) {
                    // This character set keeps every byte.
                    String content = hosts.update(
                            new String(files.read(file.path()).orElseThrow(), StandardCharsets.ISO_8859_1));
                    String initial = isFirst && file.path().startsWith(ControlPlaneSettings.MANIFESTS)
                            ? configuration.duringInit(content)
                            : content;
                    create(root, file.path(), initial.getBytes(StandardCharsets.ISO_8859_1), file.mode());
                    if (!initial.equals(content)) {
                        create(
                                directory.resolveSibling("after-init"),
                                file.path(),
                                content.getBytes(StandardCharsets.ISO_8859_1),
                                file.mode());
                    }
                }
            }
        }
        var notes = new ArrayList<LocalizedMessage>();
        if (!configuration.externalEtcd().isEmpty()) {
            notes.add(LocalizedMessage.of(
                    InstallerMessage.EXTERNAL_ETCD, String.join(", ", configuration.externalEtcd())));
        }
        if (!missing.isEmpty()) {
            notes.add(LocalizedMessage.of(InstallerMessage.FILES_MISSING, String.join(", ", missing)));
        }
        return new Installation(
                LocalizedMessage.of(
                        InstallerMessage.INSTALL_WITH_KUBEADM,
                        configuration.version(),
                        Shell.line(List.of("sh", script.toString()))),
                notes,
                configuration.endpoint().filter(address -> !hosts.isOfHost(address)));
    }

    /** Returns the notes about these files. The installation may not need the images, so it is written without them if they are damaged. */
    private static List<LocalizedMessage> writeRuntime(
            Path draft, SavedInstallation saved, NewHosts hosts, Path directory) throws IOException {
        var notes = new LinkedHashSet<LocalizedMessage>();
        Path example = Path.of("containerd-config.toml");
        for (Host host : hosts.hosts()) {
            SavedFiles files = saved.files(host.name());
            for (HostFile file : RuntimeFiles.registries(files)) {
                create(
                        draft.resolve("hosts").resolve(host.name()),
                        file.path(),
                        files.read(file.path()).orElseThrow(),
                        file.mode());
                if (notes.add(LocalizedMessage.of(
                        InstallerMessage.REGISTRY_FILES, RuntimeFiles.REGISTRIES, directory.resolve(example)))) {
                    AtomicFile.create(
                            draft.resolve(example),
                            files.read(RuntimeFiles.CONFIGURATION).orElse(new byte[0]));
                }
            }
        }
        try {
            Optional<StoredImages> images = saved.images();
            if (images.isPresent()) {
                RuntimeFiles.writeImages(draft.resolve(RuntimeFiles.IMAGES), images.get(), hosts);
            }
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            Directories.delete(draft.resolve(RuntimeFiles.IMAGES));
            notes.add(LocalizedMessage.of(InstallerMessage.WITHOUT_IMAGES, problem));
        }
        return List.copyOf(notes);
    }

    private Installation with(List<LocalizedMessage> more) {
        return new Installation(
                instruction, Stream.concat(notes.stream(), more.stream()).toList(), endpoint);
    }

    /** The directories are private, so a file can keep the mode that its Pod needs. */
    private static void create(Path root, String path, byte[] content, int mode) throws IOException {
        Path file = root.resolve(path.substring(1));
        PrivateFiles.createDirectories(file.resolveSibling(""));
        AtomicFile.create(file, content);
        Files.setAttribute(file, "unix:mode", (mode & 0755) | 0600);
    }

    private static byte[] yaml(List<ObjectNode> documents) throws IOException {
        var text = new StringJoiner("---\n");
        for (ObjectNode document : documents) {
            text.add(YamlPrinter.text(document));
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String script(
            Cluster cluster,
            SavedInstallation saved,
            NewHosts hosts,
            KubeadmConfiguration configuration,
            Request request) {
        Locale locale = request.locale();
        String source = saved.backup().sourceName();
        String logins;
        try (SshConnector ssh = cluster.hosts().connector(cluster.hosts().require(), SshConnector.USUAL_LIMIT)) {
            logins = hosts.hosts().stream()
                    .map(host -> {
                        SshCommand command = ssh.command(host);
                        var words = new ArrayList<>(command.words());
                        // The settings may come from a backup, so a login must not pass for an option.
                        words.add(words.size() - 1, "--");
                        return Shell.line(List.of(host.name())) + ") " + Shell.line(words)
                                + (command.isRoot() ? "" : " sudo") + " \"$@\"";
                    })
                    .collect(Collectors.joining(" ;;\n    "));
        }
        List<String> names = hosts.hosts().stream().map(Host::name).toList();
        Map<String, String> values = Map.of(
                "@HEADER@",
                        InstallerMessage.SCRIPT_HEADER
                                .in(locale, configuration.version(), source)
                                .replaceAll("\\R", " ")
                                .replace(". ", ".\n# "),
                "@FIRST@", Shell.line(names.subList(0, 1)),
                "@DISCOVERY@", KubeadmConfiguration.DISCOVERY_FILE,
                "@LOGINS@)", logins,
                "@SKIPPED@", Shell.line(List.of(InstallerMessage.SCRIPT_SKIPPED.in(locale))),
                "@UNREACHABLE@", Shell.line(List.of(InstallerMessage.SCRIPT_UNREACHABLE.in(locale))),
                "@HOSTS@", Shell.line(names),
                "@DONE@",
                        Shell.line(List.of(
                                InstallerMessage.SCRIPT_DONE.in(locale),
                                request.command().apply(List.of("recover", "run", "--from", source)))));
        // In one pass, so that no value is taken for a placeholder.
        return Pattern.compile("@[A-Z]+@\\)?")
                .matcher(HostScript.text(Installation.class, SCRIPT))
                .replaceAll(found -> Matcher.quoteReplacement(Objects.requireNonNull(values.get(found.group()))));
    }

    /**
     * All that must be true before the installation.
     *
     * @param changeEndpoint makes the command that changes the address of the load balancer; empty if the user edits the files
     */
    public List<LocalizedMessage> notes(Optional<UnaryOperator<String>> changeEndpoint) {
        return Stream.concat(
                        endpoint.stream()
                                .map(address -> changeEndpoint
                                        .map(command -> LocalizedMessage.of(
                                                InstallerMessage.ENDPOINT, address, command.apply(address)))
                                        .orElseGet(() ->
                                                LocalizedMessage.of(InstallerMessage.ENDPOINT_IN_FILES, address))),
                        notes.stream())
                .toList();
    }
}
