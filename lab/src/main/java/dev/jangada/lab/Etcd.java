package dev.jangada.lab;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One etcd member on loopback, without TLS; it does not sync to disk, for speed. */
public final class Etcd {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int ATTEMPTS = 5;

    private final Path folder;
    private final List<String> flags;
    private final boolean detached;
    private final boolean isKine;
    private final int port;
    private final int peerPort;
    private final EtcdGateway gateway;
    private Path data;
    private Part part;

    private Etcd(Path folder, Options options, boolean detached) {
        this.folder = folder;
        this.flags = List.copyOf(options.etcdFlags);
        this.detached = detached;
        this.isKine = options.kine;
        this.port = Ports.free();
        this.peerPort = Ports.free();
        this.gateway = new EtcdGateway(endpoint(), Optional.empty());
        this.data = options.snapshot.map(this::restore).orElse(folder.resolve("etcd"));
        this.part = launch();
    }

    /** The data contains the peer URL, so an attempt with other ports needs its own directory. */
    private Path restore(Path snapshot) {
        Path restored = folder.resolve("etcd-" + peerPort);
        run(
                "etcdutl",
                "snapshot",
                "restore",
                snapshot.toString(),
                "--name=" + name(),
                "--data-dir=" + restored,
                "--initial-advertise-peer-urls=" + peerUrl(),
                "--initial-cluster=" + initialCluster());
        return restored;
    }

    /** Saves a snapshot. The file gets its name when it is complete. */
    public void save(Path snapshot) {
        run("etcdctl", "--endpoints=" + endpoint(), "snapshot", "save", snapshot.toString());
    }

    private static void run(String program, String... arguments) {
        var command = new ArrayList<>(List.of(Parts.path(program).toString()));
        command.addAll(List.of(arguments));
        var _ = CommandResult.of(command, new byte[0]).orFail();
    }

    static Etcd start(Path folder, Options options, boolean detached) {
        for (int attempt = 1; ; attempt++) {
            var etcd = new Etcd(folder, options, detached);
            etcd.awaitHealthy();
            if (etcd.part.alive()) {
                return etcd;
            }
            if (attempt == ATTEMPTS || !etcd.part.lostItsPort()) {
                throw etcd.part.failure("has ended");
            }
        }
    }

    private Part launch() {
        if (isKine) {
            // Both of its listeners are public by default. The database is db/state.db in the folder.
            return Part.start(
                    folder,
                    "kine",
                    List.of("--listen-address=127.0.0.1:" + port, "--metrics-bind-address=0"),
                    detached);
        }
        var command = new ArrayList<>(List.of(
                "--name=" + name(),
                "--data-dir=" + data,
                "--listen-client-urls=" + endpoint(),
                "--advertise-client-urls=" + endpoint(),
                "--listen-peer-urls=" + peerUrl(),
                "--initial-advertise-peer-urls=" + peerUrl(),
                "--initial-cluster=" + initialCluster(),
                "--unsafe-no-fsync",
                "--quota-backend-bytes=8589934592",
                "--log-level=warn"));
        command.addAll(flags);
        return Part.start(folder, "etcd", command, detached);
    }

    private void awaitHealthy() {
        Part launched = part;
        Wait.until(TIMEOUT, () -> !launched.alive() || healthy(), () -> launched.failure("is not healthy in a minute"));
    }

    /** {@code http://127.0.0.1:PORT}, for clients. */
    public String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    /** The member's name, which a restored data directory has to be of. */
    public String name() {
        return folder.getFileName().toString();
    }

    /** What {@code --initial-advertise-peer-urls} is for a restore. */
    public String peerUrl() {
        return "http://127.0.0.1:" + peerPort;
    }

    /** What {@code --initial-cluster} is for a restore: {@code NAME=URL}. */
    public String initialCluster() {
        return name() + "=" + peerUrl();
    }

    /** The data directory. */
    public Path dataDirectory() {
        return data;
    }

    /** Kills the member with SIGKILL, and waits until it is gone. */
    public void kill() {
        part.kill();
    }

    /** Asks the member to end and waits until it has; its clients try again until it is back. */
    public void stop() {
        part.stop();
    }

    /**
     * Starts the member at the same addresses on another data directory, for example a restored one, and waits until it
     * serves. The one that it had stays as it is.
     *
     * @throws LabException with the end of its log, if it does not take the data
     */
    public void restartOn(Path dataDirectory) {
        part.kill();
        data = dataDirectory;
        part = launch();
        awaitHealthy();
        if (!part.alive()) {
            throw part.failure("has ended");
        }
    }

    /** Forgets every revision before the current one, as far as readers can tell when this returns. */
    public void compact() {
        gateway.compact(revision());
    }

    /** Rewrites the database without its free pages, which hold what was compacted. */
    public void defragment() {
        gateway.defragment();
    }

    /** The current revision. */
    public long revision() {
        return gateway.revision();
    }

    /** How many keys there are under a prefix. */
    public long count(String prefix) {
        return gateway.count(prefix);
    }

    /**
     * Puts keys in one transaction.
     *
     * @param values at most 128 keys and 1.5 MiB, as etcd's limits are
     */
    public void put(Map<String, byte[]> values) {
        var _ = gateway.put(values);
    }

    /** All else that etcd can be asked. */
    public EtcdGateway gateway() {
        return gateway;
    }

    /** Whether the member that answers is this one: another lab's may have been given the port just before. */
    private boolean healthy() {
        if (isKine) {
            try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return true;
            } catch (IOException notYet) {
                return false;
            }
        }
        try {
            return gateway.memberList()
                    .path("members")
                    .path(0)
                    .path("name")
                    .asText()
                    .equals(name());
        } catch (LabException notYet) {
            return false;
        }
    }

    void close() {
        part.kill();
        gateway.close();
    }
}
