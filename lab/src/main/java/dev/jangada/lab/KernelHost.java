package dev.jangada.lab;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A host with a kernel of its own: Debian's User-Mode Linux, with systemd and cgroup v2. It has one processor, and its system calls are slow,
 * so it says nothing about speed. Commands reach it over SSH. It ends when the folder of its cluster is closed.
 */
public final class KernelHost implements LabHost {
    private static final Duration BOOT_TIMEOUT = Duration.ofMinutes(10);

    /** Hosts take the processors in turn. Those of two clusters have the same numbers. */
    private static final AtomicInteger TURNS = new AtomicInteger();

    private final Path cluster;
    private final String name;
    private final HostNetwork network;
    private final String address;
    private final List<String> ssh;
    private final boolean detached;
    private final int turn = TURNS.getAndIncrement();
    private Part part;

    /**
     * Boots a host, and waits until root can log in.
     *
     * @param cluster has a directory of the host's name, with {@code disk.img} and the kernel in {@code root}
     * @param detached whether it outlives this JVM
     */
    public KernelHost(
            Path cluster, String name, HostNetwork network, String address, Path sshConfiguration, boolean detached) {
        this.cluster = cluster;
        this.name = name;
        this.network = network;
        this.address = address;
        this.detached = detached;
        // All commands share one connection, because a login takes seconds.
        this.ssh = List.of(
                Parts.path("ssh").toString(),
                "-F" + sshConfiguration,
                "-oBatchMode=yes",
                "-oConnectTimeout=60",
                "-oServerAliveInterval=60",
                "-oControlMaster=auto",
                "-oControlPersist=120",
                "-oControlPath=" + cluster.resolve(name + ".s"));
        this.part = launch();
        awaitLogin();
    }

    private Part launch() {
        var words = new ArrayList<>(network.connect(address));
        words.addAll(List.of("unshare", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"));
        words.addAll(List.of("sh", "-c", Part.script("own.sh") + Part.script("kernel.sh"), "kernel"));
        words.addAll(
                List.of(cluster.resolve(name).toString(), address.replaceFirst(".*\\.", ""), Integer.toString(turn)));
        return Part.run(cluster, name, words, detached);
    }

    private void awaitLogin() {
        Wait.until(BOOT_TIMEOUT, () -> !part.alive() || run("true").exit() == 0, () -> part.failure("does not boot"));
        if (!part.alive()) {
            throw part.failure("has ended");
        }
    }

    @Override
    public String name() {
        return name;
    }

    public String address() {
        return address;
    }

    @Override
    public CommandResult run(byte[] input, String... words) {
        Stream<String> quoted = Stream.of(words).map(word -> "'" + word.replace("'", "'\\''") + "'");
        return ssh(Stream.concat(Stream.of("--", name), quoted), input);
    }

    private CommandResult ssh(Stream<String> arguments, byte[] input) {
        return CommandResult.of(Stream.concat(ssh.stream(), arguments).toList(), input);
    }

    /** Cuts its power. What its kernel has not sent to a disk is lost, but no write is torn or reordered. */
    public void cutPower() {
        List<ProcessHandle> all = part.processes().toList();
        part.kill();
        network.disconnect(address);
        all.forEach(process -> process.onExit().join());
        var _ = ssh(Stream.of("-Oexit", name), new byte[0]);
    }

    /** Starts it again after its power was cut, and waits until root can log in. */
    public void boot() {
        part = launch();
        awaitLogin();
    }
}
