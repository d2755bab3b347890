package dev.jangada.filetree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.filetree.capture.PreviousCapture;
import dev.jangada.filetree.capture.TreeCapture;
import dev.jangada.filetree.restore.RestoredTree;
import dev.jangada.filetree.restore.TreeRestore;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.hosts.ssh.SshPrompt;
import dev.jangada.hosts.ssh.SshUser;
import dev.jangada.lab.NfsHost;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.SystemdHost;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A real sshd on this machine, and a repository. What a test mounts through the host is in the server's own mount namespace. */
final class TreeLab implements AutoCloseable {

    /** Treats the files that a test has just written as old ones. */
    static final Transfer SETTLED = Transfer.DEFAULT.withSettleTime(Duration.ZERO);

    private static final String PASSPHRASE = "for tests";

    /** Prints everything that a backup keeps, one line for each entry. */
    private static final String DESCRIBE = """
            import hashlib, os, stat, sys
            os.chdir(sys.argv[1])
            names = {}
            def show(path):
                s = os.lstat(path)
                data = os.readlink(path) if stat.S_ISLNK(s.st_mode) else ''
                if stat.S_ISREG(s.st_mode):
                    data = s.st_size, hashlib.file_digest(open(path, 'rb'), 'sha256').hexdigest(), names.setdefault(s.st_ino, path)
                attributes = sorted((n, os.getxattr(path, n, follow_symlinks=False)) for n in os.listxattr(path, follow_symlinks=False))
                print(path, oct(s.st_mode), s.st_uid, s.st_gid, s.st_mtime_ns, data, ascii(attributes))
                for name in sorted(os.listdir(path)) if stat.S_ISDIR(s.st_mode) else []:
                    show(path + b'/' + name)
            show(b'.')
            """;

    final Repository repository;
    ConnectedHost host;
    private final Path directory;
    private final SshConnector connector;
    private int directories;
    private final Runnable stopServer;
    private final String address;
    private final int port;
    private final String volumes;

    TreeLab(Path directory) throws IOException {
        this(directory, false);
    }

    /** @param isNfs whether the host is an {@link NfsHost}, with the directories in its export */
    TreeLab(Path directory, boolean isNfs) throws IOException {
        this(directory, key -> {
            if (isNfs) {
                NfsHost server = NfsHost.start(key);
                return new Server(
                        "127.0.0.1",
                        server.port(),
                        Files.readString(server.publicHostKey()),
                        NfsHost.EXPORT,
                        server::close);
            }
            SshServer server = SshServer.start();
            server.authorize(key);
            return new Server(
                    "127.0.0.1",
                    server.port(),
                    Files.readString(server.publicHostKeys().getFirst()),
                    directory.toString(),
                    server::close);
        });
    }

    /** A lab host with control groups of its own, which the caller closes. */
    TreeLab(Path directory, SystemdHost host) throws IOException {
        this(directory, key -> {
            host.write("/root/.ssh/authorized_keys", Files.readString(key));
            return new Server(host.address(), 22, host.read("/etc/ssh/ssh_host_ed25519_key.pub"), "/srv", () -> {});
        });
    }

    /** @param volumes where it has the directories */
    private record Server(String address, int port, String hostKey, String volumes, Runnable stop) {}

    private interface Starter {
        Server start(Path publicKey) throws IOException;
    }

    private TreeLab(Path directory, Starter starter) throws IOException {
        this.directory = directory;
        Path key = Files.createDirectories(directory.resolve(".ssh")).resolve("id_ed25519");
        SshServer.newKey(key, "ed25519", "");
        Server server = starter.start(Path.of(key + ".pub"));
        stopServer = server.stop();
        address = server.address();
        port = server.port();
        volumes = server.volumes();
        Files.writeString(
                key.resolveSibling("known_hosts"),
                (port == 22 ? address : "[" + address + "]:" + port) + " " + server.hostKey());
        connector = new SshConnector(
                new SshUser("root", directory, Map.of()),
                SshPrompt.nobody(_ -> {}),
                Map.of(),
                Optional.empty(),
                Duration.ofMinutes(1));
        host = connect();
        RepositoryOptions options = RepositoryOptions.defaults().withLockRegistry(directory.resolve("locks"));
        repository = Repository.init(
                        new LocalBackend(directory.resolve("repository")), PASSPHRASE.toCharArray(), options)
                .repository();
    }

    /** Replaces a connection that a test has broken. */
    void reconnect() {
        host.close();
        host = connect();
    }

    ConnectedHost connect() {
        return connector.connect(new Host(
                "node1",
                address,
                Optional.of(port),
                Optional.empty(),
                Optional.empty(),
                HostValue.NONE,
                Become.ROOT,
                List.of(),
                Set.of(),
                HostValue.NONE,
                HostValue.NONE,
                HostValue.NONE));
    }

    /** Creates a directory, and runs a script in it. */
    String newDirectory(String script) {
        String path = volumes + "/volume " + ++directories;
        host.output("mkdir", path);
        sh(path, script);
        return path;
    }

    /** Creates a directory with a file system of its own. */
    String newMount(String options) {
        return newDirectory("mount -t tmpfs -o " + options + " volume \"$PWD\"");
    }

    String sh(String path, String script) {
        return host.output("sh", "-ec", "cd \"$0\"\n" + script, path);
    }

    List<String> describe(String path) {
        return host.output("/usr/bin/python3", "-c", DESCRIBE, path).lines().toList();
    }

    HostDirectory at(String path) {
        return HostDirectory.of(host, path);
    }

    /** A capture and the snapshot that has it as {@code data}. */
    record Backup(CapturedTree result, StoredTree tree, WrittenSnapshot snapshot) {

        Optional<PreviousCapture> asPrevious() {
            return Optional.of(new PreviousCapture(tree, result.fingerprint()));
        }

        TreeRestore restore(String... paths) {
            return new TreeRestore(tree, List.of(paths), Transfer.DEFAULT);
        }
    }

    Backup backup(String path) {
        return backup(at(path), Optional.empty());
    }

    Backup backup(HostDirectory source, Optional<PreviousCapture> previous) {
        return backup(SETTLED, capture -> capture.directory(source, "data", previous));
    }

    Backup backup(Transfer transfer, Function<TreeCapture, CapturedTree> work) {
        try (SnapshotWriter writer = repository.write()) {
            CapturedTree result = work.apply(new TreeCapture(writer, transfer));
            writer.root().entry(result.node());
            WrittenSnapshot snapshot = writer.finish(TreeLab::snapshot);
            return new Backup(result, new StoredTree(repository, result.node()), snapshot);
        }
    }

    static Snapshot snapshot(Id tree) {
        return new Snapshot(
                Instant.now(), tree, Optional.empty(), List.of("/data"), "node1", "root", List.of(), "test");
    }

    /** Restores into a new directory, and checks that it is the same as the original. */
    String assertRestoresAs(Backup backup, String original) {
        String target = newDirectory("");
        RestoredTree restored = backup.restore().toDirectory(at(target), TreeRestore.Existing.REPLACE);
        assertThat(describe(target)).containsExactlyElementsOf(describe(original));
        assertThat(restored.inexact()).isEqualTo(PathSample.NONE);
        return target;
    }

    String restic(String... arguments) {
        var words = new ArrayList<>(List.of(
                "env",
                "RESTIC_PASSWORD=" + PASSPHRASE,
                Parts.path("restic").toString(),
                "--no-cache",
                "-r",
                directory.resolve("repository").toString()));
        words.addAll(List.of(arguments));
        return host.output(Command.of(words.toArray(String[]::new)).within(Duration.ofMinutes(5)));
    }

    @Override
    public void close() {
        repository.close();
        connector.close();
        try {
            // JUnit cannot delete names that are not valid in the encoding of the locale.
            new ProcessBuilder("sh", "-c", "rm -rf \"$0\"/volume*", directory.toString())
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            stopServer.run();
        }
    }
}
