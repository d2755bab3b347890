package dev.jangada.bench;

import dev.jangada.filetree.HostDirectory;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.filetree.capture.PreviousCapture;
import dev.jangada.filetree.capture.TreeCapture;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.hosts.ssh.SshPrompt;
import dev.jangada.hosts.ssh.SshUser;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.lock.RepositoryLock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One backup of a directory over SSH on loopback, in a JVM of its own. It prints the seconds that it took once the repository was locked, the index loaded and the connection
 * open, the CPU seconds of the process, the files, and the transferred bytes. The passphrase is in the environment.
 */
public final class VolumeOnce {

    private VolumeOnce() {}

    /** Arguments: the launcher's {@code backup create}, the repository, the directory, the home directory with SSH keys, the port. */
    public static void main(String[] arguments) {
        Path home = Path.of(arguments[4]);
        var host = new Host(
                "node",
                "127.0.0.1",
                Optional.of(Integer.parseInt(arguments[5])),
                Optional.empty(),
                Optional.empty(),
                HostValue.NONE,
                Become.ROOT,
                List.of(),
                Set.of(),
                HostValue.NONE,
                HostValue.NONE,
                HostValue.NONE);
        var user = new SshUser(System.getProperty("user.name"), home, Map.of());
        char[] passphrase = System.getenv("RESTIC_PASSWORD").toCharArray();
        try (var repository = Repository.open(
                        new LocalBackend(Path.of(arguments[2])), passphrase, RepositoryOptions.defaults());
                var connector = new SshConnector(
                        user, SshPrompt.nobody(_ -> {}), Map.of(), Optional.empty(), SshConnector.USUAL_LIMIT)) {
            HostDirectory source = HostDirectory.of(connector.connect(host), arguments[3]);
            // A run loads the index and waits for a lock once for all its volumes.
            RepositoryLock runLock = repository.locks().lockShared();
            repository.writeWithMediumBuffers(runLock).close();
            long began = System.nanoTime();
            CapturedTree result = backUp(repository, runLock, source);
            double cpu = ProcessHandle.current()
                            .info()
                            .totalCpuDuration()
                            .orElseThrow()
                            .toMillis()
                    / 1e3;
            System.out.println((System.nanoTime() - began) / 1e9 + " " + cpu + " " + result.files() + " "
                    + result.transferredBytes());
            runLock.close();
        }
    }

    private static Optional<PreviousCapture> last(Repository repository) {
        return repository.snapshots().all().values().stream()
                .max(Comparator.comparing(Snapshot::time))
                .map(last -> new PreviousCapture(
                        new StoredTree(
                                repository,
                                repository.tree(last.tree()).find("data").orElseThrow()),
                        last.tags().getFirst()));
    }

    private static CapturedTree backUp(Repository repository, RepositoryLock runLock, HostDirectory source) {
        try (var writer = repository.writeWithMediumBuffers(runLock)) {
            // The files were written just now, but stand for old ones.
            CapturedTree result = new TreeCapture(writer, Transfer.DEFAULT.withSettleTime(Duration.ZERO))
                    .directory(source, "data", last(repository));
            writer.root().entry(result.node());
            writer.finish(tree -> new Snapshot(
                    Instant.now(),
                    tree,
                    Optional.empty(),
                    List.of("/data"),
                    "bench",
                    "bench",
                    List.of(result.fingerprint()),
                    "jangada bench"));
            return result;
        }
    }
}
