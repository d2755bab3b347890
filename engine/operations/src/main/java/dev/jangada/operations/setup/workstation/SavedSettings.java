package dev.jangada.operations.setup.workstation;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.export.NewFile;
import dev.jangada.backup.format.BackedUpHost;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.StoredSettings;
import dev.jangada.backup.hosts.BackedUpFiles;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.hosts.Distribution;
import dev.jangada.hosts.FileType;
import dev.jangada.hosts.HostFile;
import dev.jangada.hosts.restore.LocalCopy;
import dev.jangada.kube.cluster.PortableKubeconfig;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.NodeType;
import dev.jangada.repository.read.SnapshotTree;
import dev.jangada.settings.SettingsEditor;
import dev.jangada.settings.table.Setting;
import dev.jangada.settings.table.ValueType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a backup has of the workstation: its settings, the files that they name, and its inventory. For a backup without settings, they
 * consist of the cluster's name and hosts. The repository must stay open.
 */
public final class SavedSettings {

    /** The name of the inventory's directory among the files. */
    private static final String INVENTORY = "inventory";

    private static final int MAX_INVENTORY_FILES = 20_000;
    private static final long MAX_INVENTORY_BYTES = 1L << 30;

    /** Keys that name a program, or decide which code {@code cluster install} runs, or who can reach the Jobs for volumes. */
    private static final Set<Setting> PROGRAMS = Set.of(
            Setting.DRILL_ETCD_BINARY,
            Setting.DRILL_API_SERVER_BINARY,
            Setting.VOLUME_JOBS_IMAGE,
            Setting.VOLUME_JOBS_NAMESPACE,
            Setting.KUBESPRAY_DIRECTORY,
            Setting.KUBESPRAY_URL,
            Setting.KUBESPRAY_COMMIT,
            Setting.KUBESPRAY_PACKAGES,
            Setting.KUBESPRAY_MIRROR,
            Setting.KUBESPRAY_MIRROR_REGISTRY);

    /** The usual ways in which an inventory makes Ansible run a program. Templates allow others. */
    private static final Pattern INVENTORY_PROGRAM = Pattern.compile(
            "(?i)(Proxy|Local|KnownHosts)Command|ansible_\\w+_(executable|exe)\\b|(lookup|query|q)\\(\\s*.([\\w.]+\\.)?(pipe|lines)\\b");

    private static final int MAX_SHOWN_LINES = 20;

    private final Repository repository;
    private final Backup backup;
    private final BackupManifest manifest;
    private final Optional<StoredSettings> stored;

    /** @throws Problem if the manifest or the settings are damaged */
    public SavedSettings(Repository repository, Backup backup) {
        this.repository = repository;
        this.backup = backup;
        this.manifest = new Backups(repository).manifest(backup);
        this.stored = StoredSettings.read(repository.tree(backup.tree()));
    }

    public Backup backup() {
        return backup;
    }

    public BackupManifest manifest() {
        return manifest;
    }

    /** Whether the backup has the settings file, and not only a list of hosts. */
    public boolean isComplete() {
        return stored.isPresent();
    }

    /** Whether a value makes Jangada run a program. */
    public static boolean isProgram(Setting setting) {
        return setting.type() == ValueType.COMMAND || PROGRAMS.contains(setting);
    }

    /** The settings as they were. Hosts that the backup has and they lack, because an option named them, are added. */
    public SettingsEditor editor() {
        var editor = new SettingsEditor(stored.map(StoredSettings::text).orElse(""));
        editor.section(Setting.CLUSTER).put(Setting.CLUSTER_NAME.word(), backup.cluster());
        List<BackedUpHost> hosts = manifest.hostFiles().hosts();
        if (!hosts.isEmpty()
                && !hasInventory()
                && editor.content().path(Setting.HOSTS.key()).isEmpty()) {
            editor.section(Setting.CLUSTER).remove(Setting.CLUSTER_INVENTORY.word());
            ArrayNode list = editor.content().putArray(Setting.HOSTS.key());
            hosts.forEach(host -> host.roles()
                    .forEach(list.addObject()
                            .put("name", host.name())
                            .put("address", host.address())
                            .putArray("roles")::add));
        }
        return editor;
    }

    /** The stored files, by the key that names them, without the kubeconfig. */
    public Map<String, byte[]> files() {
        var files = new TreeMap<String, byte[]>();
        Map<String, byte[]> all = stored.map(StoredSettings::files).orElse(Map.of());
        editor().values().stream()
                .filter(value -> SettingsCapture.STORED.contains(value.setting())
                        && value.setting() != Setting.CLUSTER_KUBECONFIG)
                .forEach(value -> Optional.ofNullable(all.get(value.name()))
                        .ifPresent(content -> files.put(value.name(), content)));
        return files;
    }

    /** The context that the settings named. */
    public Optional<PortableKubeconfig> kubeconfig() {
        return stored.flatMap(settings -> Optional.ofNullable(settings.files().get(Setting.CLUSTER_KUBECONFIG.key())))
                .flatMap(PortableKubeconfig::parse);
    }

    /** The {@code admin.conf} of a control plane node, with an address that another machine can reach. */
    public Optional<PortableKubeconfig> adminKubeconfig() {
        SnapshotTree tree = repository.tree(backup.tree());
        for (BackedUpHost host : manifest.hostFiles().hosts()) {
            String path = BackupLayout.hostFile(host.name(), Distribution.ADMIN_KUBECONFIG);
            if (tree.find(path).filter(node -> node.type() == NodeType.FILE).isPresent()) {
                return PortableKubeconfig.parse(read(() -> tree.read(path)))
                        .map(PortableKubeconfig::withoutProgram)
                        .map(admin -> admin.server()
                                        .matches(
                                                "https://(127\\.|localhost|\\[::1]|lb-apiserver\\.kubernetes\\.local).*")
                                ? admin.at(host.address())
                                : admin);
            }
        }
        return Optional.empty();
    }

    public boolean hasInventory() {
        return manifest.hostFiles()
                .inventory()
                .filter(inventory -> inventory.files() > 0)
                .isPresent();
    }

    /** The lines of the inventory that name a program, each after the name of its file. */
    public List<String> inventoryPrograms() {
        if (!hasInventory()) {
            return List.of();
        }
        BackedUpFiles saved = BackedUpFiles.ofInventory(repository, backup);
        return inventoryFiles(saved).stream()
                .filter(file -> file.type() == FileType.FILE)
                .flatMap(file -> new String(read(saved.content(file).input()::open), StandardCharsets.UTF_8)
                        .lines()
                        .map(String::strip)
                        .filter(line -> !line.startsWith("#")
                                && INVENTORY_PROGRAM.matcher(line).find())
                        .map(line ->
                                file.path().substring(1) + ": " + line.replaceAll("(?i)(_pass\\w*=)\\S+", "$1***")))
                .limit(MAX_SHOWN_LINES)
                .toList();
    }

    private List<HostFile> inventoryFiles(BackedUpFiles saved) {
        List<HostFile> files =
                saved.top().stream().flatMap(path -> saved.tree(path).stream()).toList();
        if (files.size() > MAX_INVENTORY_FILES
                || files.stream().mapToDouble(HostFile::size).sum() > MAX_INVENTORY_BYTES
                || files.stream().anyMatch(file -> file.type() != FileType.FILE && file.type() != FileType.DIRECTORY)) {
            throw new Problem(ExitCode.REFUSED, WorkstationMessage.ODD_INVENTORY, backup.sourceName());
        }
        return files;
    }

    private interface Input {
        InputStream open() throws IOException;
    }

    private static byte[] read(Input input) {
        try (InputStream content = input.open()) {
            return content.readNBytes(StoredSettings.MAX_FILE_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException("a blob in memory can be read", e);
        }
    }

    /**
     * Makes the settings name the copies that {@link #writeFiles} writes.
     *
     * @param directory their directory, as the settings file names it
     */
    public void redirect(SettingsEditor editor, String directory) {
        Set<String> names = files().keySet();
        editor.values().stream()
                .filter(value -> names.contains(value.name()))
                .forEach(value -> value.set(directory + "/" + value.name()));
        if (hasInventory()) {
            BackedUpFiles saved = BackedUpFiles.ofInventory(repository, backup);
            String name = manifest.hostFiles().inventory().orElseThrow().path().replaceFirst("(?s).*/", "/");
            boolean isFile = inventoryFiles(saved).stream()
                    .anyMatch(file -> file.path().equals(name) && file.type() == FileType.FILE);
            editor.content().remove(Setting.HOSTS.key());
            editor.section(Setting.CLUSTER)
                    .put(Setting.CLUSTER_INVENTORY.word(), directory + "/" + INVENTORY + (isFile ? name : ""));
        }
    }

    /** Writes the {@link #files} and the inventory into a new directory that only the user can read, if there are any. */
    public void writeFiles(Path directory) throws IOException {
        for (Map.Entry<String, byte[]> file : files().entrySet()) {
            AtomicFile.create(PrivateFiles.createDirectories(directory).resolve(file.getKey()), file.getValue());
        }
        if (hasInventory()) {
            BackedUpFiles saved = BackedUpFiles.ofInventory(repository, backup);
            var _ = inventoryFiles(saved);
            var _ = LocalCopy.write(
                    PrivateFiles.createDirectories(directory).resolve(INVENTORY),
                    List.of(new LocalCopy.Part("", saved, saved.top())));
        }
    }

    /**
     * Writes the settings to a new file, and what they name to {@link #filesOf its directory}. Other values stay as they were.
     *
     * @return what runs a program, for the user to check
     * @throws Problem if the file or the directory exists, or cannot be written
     */
    public List<String> export(Path file) {
        Path directory = filesOf(file);
        NewFile.require(file);
        NewFile.require(directory);
        SettingsEditor editor = editor();
        String relative = String.valueOf(directory.getFileName());
        redirect(editor, relative);
        var programs = new ArrayList<String>();
        editor.values().stream()
                .filter(value -> isProgram(value.setting()))
                .forEach(value -> programs.add(value.name() + ": " + value.text()));
        Optional<PortableKubeconfig> kubeconfig = kubeconfig();
        kubeconfig.flatMap(PortableKubeconfig::program).ifPresent(program -> programs.add("kubeconfig: " + program));
        programs.addAll(inventoryPrograms());
        try {
            writeFiles(directory);
            if (kubeconfig.isPresent()) {
                AtomicFile.create(
                        PrivateFiles.createDirectories(directory).resolve("kubeconfig"),
                        kubeconfig.get().bytes());
                editor.section(Setting.CLUSTER).put(Setting.CLUSTER_KUBECONFIG.word(), relative + "/kubeconfig");
            }
            AtomicFile.create(file, editor.text().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, WorkstationMessage.CANNOT_WRITE, file, FileFailure.reason(e));
        }
        return programs;
    }

    /** The directory for the files of exported settings. */
    public static Path filesOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".files");
    }
}
