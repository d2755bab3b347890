package dev.jangada.lab;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Options for a {@link SystemdHost}. */
public final class HostOptions {

    final List<String> nspawn = new ArrayList<>();
    String name = "";
    String address = "";
    String programs = "";
    String megabytes = "0";
    private @Nullable HostNetwork network;

    HostOptions() {}

    /** Shows the host a file or folder of this machine, which it cannot change. */
    public HostOptions shown(Path outside, String inside) {
        nspawn.add("--bind-ro=" + escaped(outside) + ":" + escaped(Path.of(inside)));
        return this;
    }

    /** Keeps a folder of the host in one of this machine, and not on its own disk. */
    public HostOptions kept(Path outside, String inside) {
        nspawn.add("--bind=" + escaped(outside) + ":" + escaped(Path.of(inside)));
        return this;
    }

    /** Source: systemd-nspawn(1), --bind. */
    private static String escaped(Path path) {
        return path.toAbsolutePath().toString().replace("\\", "\\\\").replace(":", "\\:");
    }

    /**
     * Gives the host a network card in a network, and sshd. The host's files need a host key and authorized keys for it.
     *
     * @param hostName its name there
     * @param at its address, one of the network's
     */
    public HostOptions connected(HostNetwork to, String hostName, String at) {
        network = to;
        name = hostName;
        address = at;
        // It has no way to a name server.
        nspawn.addAll(List.of("--resolv-conf=off", "--capability=CAP_NET_ADMIN"));
        return this;
    }

    List<String> connection() {
        return network == null ? List.of() : network.connect(address);
    }

    /** Lets the host run containers, which needs rights that a host usually has not. */
    public HostOptions containers() {
        // Source: runc makes a keyring for each container, and programs for its devices. MongoDB locks its keys in
        // memory.
        nspawn.add("--system-call-filter=@keyring @memlock bpf");
        return this;
    }

    void disconnect() {
        if (network != null) {
            network.disconnect(address);
        }
    }

    /** Gives the host a disk of this size, which can be full; otherwise it has all the space of this machine. */
    public HostOptions disk(int size) {
        megabytes = Integer.toString(size);
        return this;
    }

    /** Lets the host see the files in a folder of this machine as its own, without copying them; it can change or delete them there. */
    public HostOptions programs(Path folder) {
        programs = folder.toString();
        return this;
    }
}
