package dev.jangada.drill.sandbox;

import dev.jangada.drill.sandbox.Supervisor.Response;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostPort;
import dev.jangada.hosts.HostScript;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A place where programs run without a network, privileges or the machine's files. It is removed when it is closed, when Jangada or the
 * connection is gone, and at its time limit. Several threads can use it at a time.
 *
 * <p>Paths are those that the programs see. Every method throws a {@link Problem} if the sandbox is gone or out of memory or space.
 */
public final class Sandbox implements AutoCloseable {

    /** The directory for keys and configuration, which is always in memory. */
    public static final String FILES = "/files";

    /** The directory for etcd data, which is in memory if that fits. */
    public static final String DATA = "/data";

    /** The only writable directory whose files can be executed. */
    public static final String PROGRAMS = "/programs";

    static final int EXIT_NOT_REMOVED = 96;
    private static final int EXIT_SILENT = 97;
    private static final int EXIT_TIME_LIMIT = 98;
    private static final int EXIT_OUT_OF_MEMORY = 99;
    private static final int EXIT_KILLED = 128 + 9;
    private static final int EXIT_SEGMENTATION_FAULT = 128 + 11;
    private static final int EXIT_TERMINATED = 128 + 15;

    /** How a Go program or the loader fails at its own memory limit. */
    private static final Pattern NO_MEMORY = Pattern.compile(
            "(?m)^fatal error: .*(out of memory|cannot allocate memory|failed to reserve)|pthread_create failed");

    private static final Pattern NO_SPACE = Pattern.compile("(?i)no space left on device|disk quota exceeded");

    private final ConnectedHost host;
    private final SandboxRequest request;
    private final Capacity capacity;
    private final Capacity.Share share;
    private final Supervisor supervisor;
    private final SandboxLimits limits;
    private final SandboxNetwork network;
    private final long startNanos = System.nanoTime();
    private final Map<Integer, HostPort> endpoints = new ConcurrentHashMap<>();
    private final AtomicInteger started = new AtomicInteger();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private volatile boolean isReady;

    Sandbox(ConnectedHost host, SandboxRequest request) {
        this.host = host;
        this.request = request;
        this.capacity = Capacity.of(host);
        this.share = capacity.share(request);
        String id = UUID.randomUUID().toString().substring(0, 13).replace("-", "");
        this.supervisor = new Supervisor(host, launch(id), this::exitReason);
        try {
            String report = supervisor.awaitReady();
            if (!report.matches("\\d{1,10} \\d{1,18} (root|user) (total|each) (quota|none)")) {
                throw noIsolation(host, CommandResult.printable(report));
            }
            String[] fields = report.split(" ", -1);
            this.network = new SandboxNetwork(host, fields[0], id, report.contains("user"));
            this.limits = new SandboxLimits(
                    Long.parseLong(fields[1]),
                    report.contains("total"),
                    report.contains("quota") ? OptionalInt.of(share.cpuPercent()) : OptionalInt.empty(),
                    share.isDataInMemory(),
                    request.time());
        } catch (RuntimeException e) {
            supervisor.close();
            throw e;
        }
        this.isReady = true;
    }

    /**
     * Opens a sandbox on a host, as a transient systemd unit.
     *
     * @param host stays open when the sandbox is closed; root's permissions are requested here
     * @throws Problem if the host cannot isolate the programs, or cannot spare the memory or space
     */
    public static Sandbox onHost(ConnectedHost host, SandboxRequest request) {
        return new Sandbox(host.asRoot(), request);
    }

    /**
     * Opens a sandbox on this machine, with or without root's permissions and systemd. {@link #limits()} says which limits apply.
     *
     * @throws Problem if the machine cannot isolate the programs, or cannot spare the memory or space
     */
    public static Sandbox local(SandboxRequest request) {
        return new Sandbox(new ThisMachine(), request);
    }

    private Command launch(String id) {
        List<String> words = List.of(
                "env",
                "LC_ALL=C",
                "bash",
                "--norc",
                "-c",
                HostScript.text(Sandbox.class, "launch.sh"),
                "launch.sh",
                id,
                Long.toString(request.time().toSeconds()),
                Long.toString(share.memoryBytes()),
                Integer.toString(share.cpuPercent()),
                Long.toString(share.dataBytes()),
                share.isDataInMemory() ? "memory" : "disk",
                isLocal() ? "local" : "host",
                capacity.isShared() ? "low" : "normal",
                "Jangada drill started by " + HostScript.WHO,
                HostScript.text(Sandbox.class, "supervisor.sh"));
        return new Command(words, Command.Input.NONE, request.time().plus(Command.USUAL_LIMIT));
    }

    /** The name of the host or of this machine. */
    public String place() {
        return host.name();
    }

    /** Whether it is on this machine. */
    public boolean isLocal() {
        return host instanceof ThisMachine;
    }

    /** The architecture of the machine, as {@code uname -m} prints it. */
    public String architecture() {
        return capacity.architecture();
    }

    /** The limits that apply. */
    public SandboxLimits limits() {
        return limits;
    }

    /** Creates or replaces a file and its parent directories. The file is complete when the stream is closed. */
    public OutputStream create(String path) {
        return new SandboxFile(this, path);
    }

    /** Creates or replaces a file and its parent directories. */
    public void write(String path, byte[] content) {
        try (var file = new SandboxFile(this, path)) {
            file.write(content, 0, content.length);
        }
    }

    /** Copies a file or directory from this machine to a path in the sandbox. */
    public void upload(Path local, String path) {
        try {
            if (Files.isDirectory(local)) {
                require("run", "mkdir", "-p", "--", path);
                try (Stream<Path> entries = Files.list(local)) {
                    entries.forEach(entry -> upload(entry, path + "/" + entry.getFileName()));
                }
            } else {
                try (OutputStream file = create(path)) {
                    Files.copy(local, file);
                }
            }
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, SandboxMessage.UNREADABLE_FILE, local, FileFailure.reason(e));
        }
    }

    /**
     * Stores the output of a command as a file. If the command's host is that of the sandbox, the data does not leave it.
     *
     * @param from where the command runs, with root's permissions and access to that host's files
     * @return the last line of the command's errors if it failed
     */
    public Optional<String> fetch(ConnectedHost from, Command command, String path) {
        if (!isLocal() && from.name().equals(host.name()) && from.address().equals(host.address())) {
            Response response = supervisor.request(words(List.of("fetch", path), command.words()));
            if (response.exit() == 0) {
                return Optional.empty();
            }
            requireOwnFailure(response.exit(), response.text());
            return Optional.of(response.lastLine());
        }
        try (OutputStream file = create(path)) {
            CommandResult result = from.asRoot().run(command, file);
            return result.exit() == 0 ? Optional.empty() : Optional.of(result.lastError());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Allows a file in {@link #PROGRAMS} to be started. */
    public void makeExecutable(String path) {
        require("run", "chmod", "700", "--", path);
    }

    /** Copies a file or directory to a path that does not exist yet. */
    public void copy(String from, String to) {
        require("run", "cp", "-RT", "--", from, to);
    }

    /** Deletes a file or directory, if it exists. */
    public void delete(String path) {
        require("run", "rm", "-rf", "--", path);
    }

    /** Starts a program, with an environment that has nothing from the machine. */
    public SandboxProcess start(String program, List<String> arguments) {
        String number = Integer.toString(started.incrementAndGet());
        String pid = require(words(List.of("start", number, program), arguments), new byte[0]);
        return new SandboxProcess(this, program.substring(program.lastIndexOf('/') + 1), number, pid);
    }

    /**
     * An address on this machine's loopback that leads to a port on 127.0.0.1 in the sandbox, for this user only. On a host, all endpoints
     * together carry eight connections at a time, and further ones wait.
     */
    public InetSocketAddress endpoint(int port) {
        return endpoints
                .computeIfAbsent(port, _ -> HostPort.open(network, "127.0.0.1", port))
                .local();
    }

    /** Throws a {@link Problem} with the reason if the sandbox is gone. */
    public void check() {
        require("ping");
    }

    private static List<String> words(List<String> first, List<String> rest) {
        var words = new ArrayList<>(first);
        words.addAll(rest);
        return words;
    }

    String require(String... words) {
        return require(List.of(words), new byte[0]);
    }

    /** Sends a request that must succeed, and returns its output. */
    String require(List<String> words, byte[] content) {
        Response response = supervisor.request(words, content);
        if (response.exit() != 0) {
            requireOwnFailure(response.exit(), response.text());
            throw failure(SandboxMessage.OPERATION_FAILED, response.lastLine());
        }
        return response.text();
    }

    /** Throws a {@link Problem} if a process has failed because of the sandbox or the machine. */
    void requireOwnFailure(int exit, String log) {
        if (exit == EXIT_KILLED) {
            throw supervisor.request(List.of("oom_kills")).text().equals("0")
                    ? failure(SandboxMessage.KILLED)
                    : outOfMemory();
        }
        if (exit == EXIT_TERMINATED) {
            throw failure(SandboxMessage.KILLED);
        }
        // The kernel reports a segmentation fault if it cannot load a program within that program's own limit.
        boolean isNotLoaded = exit == EXIT_SEGMENTATION_FAULT && log.isEmpty() && !limits.isMemoryTotal();
        if (isNotLoaded || NO_MEMORY.matcher(log).find()) {
            throw outOfMemory();
        }
        if (NO_SPACE.matcher(log).find()) {
            throw failure(SandboxMessage.DISK_FULL);
        }
    }

    private Problem exitReason(CommandResult result) {
        Duration time = request.time();
        if (result.exit() == EXIT_TIME_LIMIT || System.nanoTime() - startNanos >= time.toNanos()) {
            return failure(SandboxMessage.TIME_LIMIT, Math.max(1, time.toMinutes()));
        }
        return switch (result.exit()) {
            case EXIT_OUT_OF_MEMORY -> outOfMemory();
            case EXIT_SILENT -> failure(SandboxMessage.CONNECTION_SILENT);
            default -> isReady ? failure(SandboxMessage.KILLED) : noIsolation(host, result.lastError());
        };
    }

    private Problem outOfMemory() {
        long limit = isReady ? limits.memoryBytes() : share.memoryBytes();
        return failure(SandboxMessage.OUT_OF_MEMORY, Capacity.megabytes(limit));
    }

    private Problem failure(SandboxMessage message, Object... details) {
        return new Problem(
                ExitCode.FAILED,
                message,
                Stream.concat(Stream.of(place()), Stream.of(details)).toArray());
    }

    static Problem noIsolation(ConnectedHost host, String reason) {
        return new Problem(
                ExitCode.REFUSED,
                host instanceof ThisMachine ? SandboxMessage.NO_LOCAL_ISOLATION : SandboxMessage.NO_ISOLATION,
                host.name(),
                reason.replaceFirst("\\.$", ""));
    }

    /**
     * Kills the programs and removes all files, and waits until that is done. After a lost connection, the host does this by itself.
     *
     * @throws Problem if the machine is connected but does not confirm it
     */
    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        boolean isRemoved = supervisor.close();
        endpoints.values().forEach(HostPort::close);
        if (!isRemoved) {
            throw failure(SandboxMessage.NOT_REMOVED);
        }
    }
}
