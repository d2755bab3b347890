package dev.jangada.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A real OpenSSH server on loopback, with host keys of its own, at which only the user of this JVM can log in. Its folder is
 * deleted when it is closed; it ends with this JVM.
 */
public final class SshServer implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int ATTEMPTS = 5;

    private final Path folder;
    private final List<String> options;
    private int port;
    private Part part;

    private SshServer(Path folder, List<String> options) {
        this.folder = folder;
        this.options = options;
        newHostKey("ed25519");
        this.port = Ports.free();
        this.part = launch();
    }

    /**
     * Starts a server that accepts no key yet.
     *
     * @param options lines for its {@code sshd_config}; they count before the usual ones
     */
    public static SshServer start(String... options) {
        Path folder = Run.newFolder("ssh-");
        try {
            var server = new SshServer(folder, List.of(options));
            server.awaitReady();
            return server;
        } catch (RuntimeException e) {
            Run.close(folder);
            throw e;
        }
    }

    /**
     * The lines of {@code sshd_config} that limit the key exchange to the property {@code jangada.lab.kex}. Tests connect thousands of times,
     * and OpenSSH's own choice takes most of the processor time of a login. Benchmarks do not set the property.
     */
    public static List<String> keyExchange() {
        String algorithms = System.getProperty("jangada.lab.kex", "");
        return algorithms.isEmpty() ? List.of() : List.of("KexAlgorithms " + algorithms);
    }

    private Part launch() {
        var lines = new ArrayList<>(options);
        lines.addAll(keyExchange());
        lines.add("Port " + port);
        lines.add("ListenAddress 127.0.0.1");
        hostKeys().forEach(key -> lines.add("HostKey " + key));
        lines.add("AuthorizedKeysFile " + folder.resolve("authorized_keys"));
        // For the folder, which is below a directory that others can write.
        lines.add("StrictModes no");
        lines.add("PidFile none");
        lines.add("LogLevel VERBOSE");
        try {
            Files.write(folder.resolve("sshd_config"), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var command = new ArrayList<String>();
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("unshare", "--mount", "--propagation=private"));
            command.addAll(List.of("sh", "-c", Part.script("sshd.sh"), "sshd", folder.toString()));
        }
        Path sshd = Parts.path("sshd");
        command.addAll(List.of("env", "LD_LIBRARY_PATH=" + sshd.resolveSibling("lib"), sshd.toString()));
        command.addAll(List.of("-D", "-e", "-f", folder.resolve("sshd_config").toString()));
        return Part.run(folder, "sshd", command, false);
    }

    private void awaitReady() {
        for (int attempt = 1; ; attempt++) {
            Wait.until(
                    TIMEOUT, () -> !part.alive() || answers(port), () -> part.failure("does not listen in a minute"));
            if (part.alive()) {
                return;
            }
            if (attempt == ATTEMPTS || !log().contains("Address already in use")) {
                throw part.failure("has ended");
            }
            port = Ports.free();
            part = launch();
        }
    }

    static boolean answers(int port) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.getInputStream().read() == 'S';
        } catch (IOException e) {
            return false;
        }
    }

    /** The port on 127.0.0.1. */
    public int port() {
        return port;
    }

    /** The public host keys, as files that end with {@code .pub}. */
    public List<Path> publicHostKeys() {
        return hostKeys().stream().map(key -> Path.of(key + ".pub")).toList();
    }

    private List<Path> hostKeys() {
        try (var files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches("host_[a-z0-9]+"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets whoever has the private key log in. */
    public void authorize(Path publicKey) {
        try {
            Files.write(
                    folder.resolve("authorized_keys"),
                    Files.readAllBytes(publicKey),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes host keys of these types, instead of those that there are, and starts the server again on the same port. */
    public void changeHostKeys(String... types) {
        stop();
        try {
            for (Path key : hostKeys()) {
                Files.delete(key);
                Files.delete(Path.of(key + ".pub"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (String type : types) {
            newHostKey(type);
        }
        part = launch();
        awaitReady();
    }

    private void newHostKey(String type) {
        newKey(folder.resolve("host_" + type), type, "");
    }

    /**
     * Makes a pair of keys with {@code ssh-keygen}.
     *
     * @param file the private key; the public one is beside it
     * @param type {@code ed25519}, {@code ecdsa} or {@code rsa}
     * @param passphrase empty for a key that is not encrypted
     */
    public static void newKey(Path file, String type, String passphrase) {
        // Larger RSA keys take long to make.
        String bits = type.equals("rsa") ? "2048" : "256";
        var _ = tool("ssh-keygen", "-q", "-t", type, "-b", bits, "-N", passphrase, "-C", "lab", "-f", file.toString());
    }

    /** Runs a program of OpenSSH, which must succeed, and returns its output. */
    public static String tool(String name, String... arguments) {
        var words = new ArrayList<>(List.of(Parts.path(name).toString()));
        words.addAll(List.of(arguments));
        return CommandResult.of(words, new byte[0]).orFail();
    }

    /** What the server has written to its log. */
    public String log() {
        try {
            return Files.readString(folder.resolve("sshd.log"));
        } catch (IOException e) {
            return "";
        }
    }

    /** Ends all connections at once, as if the host had lost its power. */
    public void cutConnections() {
        List<ProcessHandle> connections = part.processes()
                .filter(process -> process.parent()
                        .flatMap(parent -> parent.info().command())
                        .filter(Objects.toString(Parts.path("sshd"))::equals)
                        .isPresent())
                .toList();
        connections.forEach(ProcessHandle::destroyForcibly);
    }

    private void stop() {
        List<ProcessHandle> all = part.processes().toList();
        part.kill();
        // A connection is a process of its own, which outlives the server.
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(process -> process.onExit().join());
    }

    /** Ends the server with its connections, and deletes the folder. */
    @Override
    public void close() {
        stop();
        Run.close(folder);
    }
}
