package dev.jangada.operations.install;

import dev.jangada.files.UserFolders;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.kubespray.check.Finding;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.download.Download;
import dev.jangada.kubespray.download.DownloadMessage;
import dev.jangada.kubespray.download.Downloads;
import dev.jangada.kubespray.mirror.MirrorCa;
import dev.jangada.kubespray.playbook.Passwords;
import dev.jangada.kubespray.playbook.PlaybookRunner;
import dev.jangada.kubespray.playbook.SecretMask;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.kubespray.toolchain.Toolchain;
import dev.jangada.kubespray.toolchain.ToolchainFolder;
import dev.jangada.kubespray.validation.InventoryComparison;
import dev.jangada.kubespray.variable.KubesprayVariables;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import dev.jangada.settings.MirrorSettings;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The Kubespray inventory of a cluster, with everything that is needed to run playbooks for it.
 *
 * @param cluster the cluster, whose hosts are those of the inventory
 * @param planned what the inventory describes
 * @param checkout a checkout of Kubespray to use instead of the downloaded release
 * @param passwords the passwords for Ansible
 * @param progress receives a message before each step that takes long
 */
public record ClusterInventory(
        Cluster cluster,
        PlannedCluster planned,
        Optional<Path> checkout,
        Passwords passwords,
        Consumer<LocalizedMessage> progress) {

    /**
     * Reads what the inventory of a cluster describes.
     *
     * @param release the release of Kubespray; by default that of the settings, or the newest
     * @throws Problem if the cluster has no inventory, or it cannot be read
     */
    public static PlannedCluster read(Cluster cluster, Optional<String> release) {
        return new PlannedCluster(
                cluster.hosts().inventory().orElseThrow(ClusterInventory::missing),
                release.or(() -> cluster.settings().kubespray().release())
                        .map(KubesprayReleases::of)
                        .orElseGet(KubesprayReleases::newest));
    }

    private static Problem missing() {
        return new Problem(ExitCode.USAGE, ChangeMessage.NO_INVENTORY);
    }

    /** The releases of Kubespray and the Python environments on this machine. */
    public static ToolchainFolder toolchains(Cluster cluster, Consumer<LocalizedMessage> progress) {
        return new ToolchainFolder(
                cluster.user().folders().data().resolve("jangada").resolve("kubespray"),
                cluster.settings().kubespray(),
                progress);
    }

    /** The file or directory of the inventory. */
    public Path path() {
        return cluster.hosts()
                .overrides()
                .inventory()
                .or(() -> cluster.settings().cluster().inventory())
                .orElseThrow(ClusterInventory::missing);
    }

    /**
     * Lists the files and images that Kubespray downloads.
     *
     * @param machine the architecture, as {@code uname -m} prints it
     */
    public List<Download> downloads(String machine) {
        Toolchain toolchain = toolchain();
        return withRunner(
                toolchain, (runner, folder) -> new Downloads(runner, folder, toolchain.kubespray()).list(machine));
    }

    /** Tries every download from some hosts, if the settings or the inventory name a mirror. */
    List<Finding> checkDownloads(List<String> hosts) {
        MirrorSettings mirror = cluster.settings().kubespray().mirror();
        if (hosts.isEmpty() || !Downloads.areRedirected(planned, mirror)) {
            return List.of();
        }
        Optional<MirrorCa> ca = MirrorCa.of(mirror);
        Toolchain toolchain;
        try {
            toolchain = toolchain();
        } catch (Problem unavailable) {
            // The findings about the inventory and the hosts are still worth showing.
            return List.of(new Finding(
                    Severity.WARNING,
                    Optional.empty(),
                    LocalizedMessage.of(DownloadMessage.NO_TOOLCHAIN, unavailable)));
        }
        report(DownloadMessage.CHECKING_DOWNLOADS);
        return withRunner(
                toolchain, (runner, folder) -> new Downloads(runner, folder, toolchain.kubespray()).check(hosts, ca));
    }

    /** Finds where Ansible reads the inventory differently, as far as Jangada relies on it. */
    List<Finding> compareWithAnsible(Toolchain toolchain) {
        return InventoryComparison.of(planned, path(), toolchain, passwords, KubesprayVariables.reliedOn()::contains);
    }

    /** Kubespray and its Ansible, which are downloaded if this machine does not have them yet. */
    Toolchain toolchain() {
        return toolchains(cluster, progress).prepare(planned.release(), checkout);
    }

    PlaybookRunner runner(Toolchain toolchain) {
        UserFolders folders = cluster.user().folders();
        // Hosts have the same names in many clusters, so each inventory has its own cache of Ansible facts.
        byte[] key = path().toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8);
        Path facts = folders.cache()
                .resolve("jangada", "ansible-facts", UUID.nameUUIDFromBytes(key).toString());
        return new PlaybookRunner(toolchain, path(), facts, passwords, SecretMask.of(planned)).withHome(folders.home());
    }

    /**
     * Runs playbooks that change no host and are not recorded as a run.
     *
     * @param work gets the runner, and a private directory that is deleted afterwards
     */
    <R> R withRunner(Toolchain toolchain, BiFunction<PlaybookRunner, Path, R> work) {
        var folders = new JournalFolders(cluster.stateFolder().resolve("cluster-checks"));
        // A folder that a power failure left behind can contain a password.
        folders.list().stream().filter(left -> !left.isRunning()).forEach(folders::remove);
        JournalFolder folder = folders.create();
        try (FileChannel _ = folder.lock()) {
            return work.apply(runner(toolchain), folder.path());
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(folder.path(), e);
        } finally {
            folders.remove(folder);
        }
    }

    void report(Message step, Object... arguments) {
        progress.accept(LocalizedMessage.of(step, arguments));
    }
}
