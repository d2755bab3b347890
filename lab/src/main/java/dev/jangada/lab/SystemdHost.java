package dev.jangada.lab;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A real host: Debian with systemd as its first process, root's commands, a disk of its own, up in about two seconds. It can be
 * rebooted, and its power can be cut. Needs root; its folder, with its disk, is deleted when it is closed, and it ends with this JVM.
 *
 * <p>It shares the network with this machine, so that what listens on loopback can be reached from it, and has no address of its own;
 * unless it is connected with a {@link HostNetwork}, where people reach it with SSH.
 */
public final class SystemdHost implements LabHost, AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    static final String PART = "systemd-host";
    /** A host that runs, whether or not all of its services do. Source: systemctl(1), is-system-running. */
    private static final Set<String> UP = Set.of("running", "degraded");

    private static final String FILLING = "/var/tmp/full-disk";
    private static final int SSH = 22;
    private static final int ANSWER_MILLIS = 1_000;

    private final Path folder;
    private final HostOptions options;
    private final boolean detached;
    private Part part;
    private long leader;

    private SystemdHost(Path folder, HostOptions options, boolean detached) {
        this.folder = folder;
        this.options = options;
        this.detached = detached;
        this.part = launch();
        awaitUp();
    }

    /**
     * Starts a host and waits until it is up.
     *
     * @throws LabException with the reason, if it does not start
     */
    public static SystemdHost start() {
        return start(options -> {});
    }

    /** Starts a host that differs from the usual one. */
    public static SystemdHost start(Consumer<HostOptions> choices) {
        return start(Run.newFolder("host-"), choices, false);
    }

    /** Starts a host in a folder; a detached one outlives this JVM. */
    public static SystemdHost start(Path folder, Consumer<HostOptions> choices, boolean detached) {
        var options = new HostOptions();
        choices.accept(options);
        try {
            return new SystemdHost(folder, options, detached);
        } catch (RuntimeException e) {
            Run.close(folder);
            throw e;
        }
    }

    private Part launch() {
        // Killed, unshare takes its child with it, which is the first process of a name space: with it go all others.
        var words = new ArrayList<>(options.connection());
        words.addAll(List.of("unshare", "--mount", "--propagation=private", "--pid", "--fork", "--kill-child"));
        words.addAll(List.of("--mount-proc", "sh", "-c", Part.script("own.sh") + Part.script("host.sh"), "host"));
        words.addAll(List.of(folder.toString(), Parts.path(PART).toString(), options.programs, options.megabytes));
        words.addAll(List.of(machine(), "--hostname=" + name()));
        words.addAll(options.nspawn);
        return Part.run(folder, PART, words, detached);
    }

    private void awaitUp() {
        Wait.until(
                TIMEOUT,
                () -> !part.alive() || findLeader() && isUp(),
                () -> part.failure("is not up in " + TIMEOUT.toSeconds() + " s; it is " + state()));
        if (!part.alive()) {
            throw part.failure("has ended");
        }
    }

    /** A connected host is up when people can log in; of its services some may wait for those of other hosts. */
    private boolean isUp() {
        return options.address.isEmpty() ? UP.contains(state()) : answers(SSH);
    }

    /** Whether a server on it, at its address, takes connections. */
    private boolean answers(int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address(), port), ANSWER_MILLIS);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private String state() {
        return leader == 0
                ? "not there"
                : run("systemctl", "is-system-running").stdout().strip();
    }

    /** Finds the process that is the host's first one, as this machine counts. */
    private boolean findLeader() {
        leader = part.processes()
                .mapToLong(ProcessHandle::pid)
                .filter(SystemdHost::isFirst)
                .findFirst()
                .orElse(0);
        return leader != 0;
    }

    /** Whether a process is the first one of a name space inside that of {@code host.sh}, and is systemd already. */
    private static boolean isFirst(long pid) {
        try {
            // Source: proc(5), NSpid: the pid in each name space, the innermost last.
            Optional<String> pids = Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
                    .filter(line -> line.startsWith("NSpid:"))
                    .findFirst();
            return pids.isPresent()
                    && pids.get().split("\t", -1).length == 4
                    && pids.get().endsWith("\t1")
                    && Files.readString(Path.of("/proc", Long.toString(pid), "comm"))
                            .equals("systemd\n");
        } catch (IOException goneAlready) {
            return false;
        }
    }

    @Override
    public String name() {
        return options.name.isEmpty() ? machine() : options.name;
    }

    /** Its name on this machine, where several networks may have hosts with the same host name. */
    private String machine() {
        return "jangada-" + (options.address.isEmpty() ? folder.getFileName() : options.address);
    }

    /** Its address, if it is connected with a network. */
    public String address() {
        if (options.address.isEmpty()) {
            throw new LabException(name() + " has no address of its own");
        }
        return options.address;
    }

    @Override
    public CommandResult run(byte[] input, String... words) {
        var command = new ArrayList<>(
                List.of("nsenter", "--target=" + leader, "--all", "--wd=/proc/" + leader + "/root/root"));
        command.addAll(List.of("env", "-i", "HOME=/root", "USER=root", "LANG=C.UTF-8"));
        command.add("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        command.addAll(Arrays.asList(words));
        return CommandResult.of(command, input);
    }

    /** The words that make a program of this machine use the network of the host. */
    List<String> inItsNetwork() {
        return List.of("nsenter", "--target=" + leader, "--net");
    }

    /**
     * A file on its disk, as this machine sees it, if the host has written it itself and shares this machine's disk. While the host runs,
     * it must not be changed here.
     *
     * @param file its path on the host
     */
    public Path onDisk(String file) {
        return folder.resolve("disk").resolve(file.substring(1));
    }

    /** A file as the running host sees it. Unlike {@link #onDisk}, this machine may change it. */
    public Path whileRunning(String file) {
        return Path.of("/proc/" + leader + "/root" + file);
    }

    /** Fills its disk to the last block; it needs one of its own. */
    public void fillDisk() {
        // The second file takes what the first one, which is made at once, has left.
        var _ = run(
                "sh",
                "-c",
                "fallocate -l \"$(df --output=avail -B1 / | tail -1)\" \"$1\"; cat /dev/zero >>\"$1.rest\"",
                "fill",
                FILLING);
    }

    /** Deletes what {@link #fillDisk} wrote. */
    public void freeDisk() {
        var _ = run("rm", "-f", FILLING, FILLING + ".rest").orFail();
    }

    /**
     * Lets {@code date} show another time than the host has, which is this machine's: a stand-in, {@code fake-date}, takes its place.
     *
     * @param ahead how far the shown clock is ahead; behind, if it is negative
     */
    public void showClock(Duration ahead) {
        write("/usr/local/bin/fake-date", """
                #!/bin/sh
                exec /usr/bin/date --date='%d seconds' "$@"
                """.formatted(ahead.toSeconds()));
        var _ = run("chmod", "755", "/usr/local/bin/fake-date").orFail();
        var _ = run("ln", "-sf", "fake-date", "/usr/local/bin/date").orFail();
    }

    /** Cuts its power: all of its processes are killed. What is on its disk stays. */
    public void cutPower() {
        options.disconnect();
        part.kill();
        leader = 0;
        removeGroups();
    }

    /** Whether it has power. */
    public boolean isOn() {
        return part.alive();
    }

    /** Shuts it down in order. */
    public void shutDown() {
        // The answer may be lost, as the host goes down while it is given.
        var _ = run("systemctl", "poweroff");
        if (part.exit((int) TIMEOUT.toSeconds()).isEmpty()) {
            throw part.failure("does not shut down in " + TIMEOUT.toSeconds() + " s");
        }
        options.disconnect();
        leader = 0;
        removeGroups();
    }

    /** Starts it again after its power was cut or it was shut down, and waits until it is up. */
    public void boot() {
        part = launch();
        awaitUp();
    }

    /** Like {@link #boot}, with another address of its network, which no running host may have. */
    public void bootAt(String address) {
        options.address = address;
        boot();
    }

    /** Reboots it in order, and waits until it is up again. */
    public void reboot() {
        long before = leader;
        var _ = run("systemctl", "reboot");
        Wait.until(
                TIMEOUT,
                () -> ProcessHandle.of(before).isEmpty(),
                () -> part.failure("does not go down in " + TIMEOUT.toSeconds() + " s"));
        awaitUp();
    }

    private void removeGroups() {
        try {
            ControlGroups.remove(folder);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** Cuts its power and deletes its disk. */
    @Override
    public void close() {
        part.kill();
        Run.close(folder);
    }
}
