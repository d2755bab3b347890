package dev.jangada.lab;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;

/**
 * A network that hosts share with this machine and with nothing else: a bridge in a network name space of its own. It has private
 * addresses which this machine uses for nothing else, {@code 10.x.y.0/24}, and no way out. It ends when its folder is closed, or this JVM ends.
 */
public final class HostNetwork {

    private static final String PART = "network";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int ATTEMPTS = 5;
    /** Kubernetes, Kubespray and other distributions use the private networks around these for pods and services. */
    private static final int FIRST = 160;

    private static final int LAST = 223;
    private static final int MACHINE = 1;
    private static final String CABLE = "lab-";
    private static final String CABLE_FILE = "network.card";

    private final Path folder;
    private final String prefix;
    private final Part part;
    /** The end of each host's cable that is in the switch, by the host's address. */
    private final Map<String, String> plugs = new ConcurrentHashMap<>();

    private HostNetwork(Path folder, String prefix, boolean detached) {
        this.folder = folder;
        this.prefix = prefix;
        // The shell keeps the machine's network open for the script, which runs in a new one.
        var words = new ArrayList<>(List.of("sh", "-c", "exec 9</proc/self/ns/net; exec \"$@\"", PART));
        words.addAll(List.of("unshare", "--net", "sh", "-c", Part.script("own.sh") + Part.script("network.sh"), PART));
        words.addAll(List.of(Parts.path(SystemdHost.PART).toString(), cable(), prefix + MACHINE + "/24"));
        try {
            Files.writeString(folder.resolve(CABLE_FILE), cable());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.part = Part.run(folder, PART, words, detached);
        Wait.until(TIMEOUT, () -> !part.alive() || connected(), () -> part.failure("is not up"));
    }

    /** Makes a network in a folder; a detached one outlives this JVM. */
    public static HostNetwork create(Path folder, boolean detached) {
        for (int attempt = 1; ; attempt++) {
            var network = new HostNetwork(folder, freePrefix(), detached);
            if (network.part.alive()) {
                InotifyLimit.ofMachine().raise();
                return network;
            }
            // Another run may have taken the same addresses at the same moment.
            if (attempt == ATTEMPTS) {
                throw network.part.failure("has ended");
            }
        }
    }

    /**
     * Makes a network with given addresses.
     *
     * @param subnet {@code address(0)} of an earlier network; it must be {@link #isFree free}
     */
    public static HostNetwork create(Path folder, String subnet, boolean detached) {
        var network = new HostNetwork(folder, subnet.substring(0, subnet.lastIndexOf('.') + 1), detached);
        if (!network.part.alive()) {
            throw network.part.failure("has ended");
        }
        InotifyLimit.ofMachine().raise();
        return network;
    }

    /** Whether this machine has no route to a /24 subnet, for example {@code 10.160.7.0}. */
    public static boolean isFree(String subnet) {
        int number =
                ByteBuffer.wrap(Inet4Address.ofLiteral(subnet).getAddress()).getInt();
        return Route.all().stream().noneMatch(route -> route.overlaps(number));
    }

    private static String freePrefix() {
        var random = ThreadLocalRandom.current();
        while (true) {
            String prefix = "10." + random.nextInt(FIRST, LAST + 1) + "." + random.nextInt(256) + ".";
            if (isFree(prefix + 0)) {
                return prefix;
            }
        }
    }

    /** The machine's end of the cable, as {@code ip link} names it. */
    private String cable() {
        return CABLE + prefix.substring(0, prefix.length() - 1);
    }

    /** Whether this machine has any network of hosts. */
    static boolean anyThere() {
        return Objects.requireNonNull(new File("/sys/class/net").list((cards, name) -> name.startsWith(CABLE))).length
                > 0;
    }

    /**
     * Waits until the kernel has taken the network away whose process a folder recorded; it does so a moment after the process has ended.
     * Then the machine is as it was.
     */
    static void awaitEnd(Path folder) throws IOException {
        Path name = folder.resolve(CABLE_FILE);
        if (Files.exists(name)) {
            Path card = Path.of("/sys/class/net", Files.readString(name));
            Wait.until(TIMEOUT, () -> !Files.exists(card), () -> new LabException(card + " does not go away"));
            InotifyLimit.ofMachine().putBack();
        }
    }

    private boolean connected() {
        try {
            NetworkInterface cable = NetworkInterface.getByName(cable());
            return cable != null && cable.isUp() && cable.getInetAddresses().hasMoreElements();
        } catch (SocketException gone) {
            return false;
        }
    }

    /** The address of a host by its number, from 2 to 254. */
    public String address(int number) {
        return prefix + number;
    }

    /** The address under which hosts reach this machine. */
    public String machine() {
        return address(MACHINE);
    }

    /** Limits the links of this machine and of some hosts, each to so many bytes per second in each direction. */
    public void limit(List<SystemdHost> hosts, long bytesPerSecond) {
        shape(hosts, "replace", "tbf rate " + bytesPerSecond + "bps burst 128kb latency 20ms");
    }

    /** Undoes {@link #limit}. */
    public void unlimit(List<SystemdHost> hosts) {
        shape(hosts, "delete", "");
    }

    /** A queue only delays what is sent, so both ends of each cable get one. */
    private void shape(List<SystemdHost> hosts, String action, String queue) {
        String tc = "tc qdisc " + action + " dev %s root " + queue;
        String script = Part.script("own.sh") + "base=$1 at=$2; own usr/sbin/$3";
        BiConsumer<String, String> run = (at, card) -> CommandResult.of(
                        List.of(
                                "sh",
                                "-c",
                                script,
                                "shape",
                                Parts.path(SystemdHost.PART).toString(),
                                at,
                                tc.formatted(card)),
                        new byte[0])
                .orFail();
        run.accept("", cable());
        run.accept(nameSpace(), "machine");
        for (SystemdHost host : hosts) {
            var _ = host.shell(tc.formatted("host0"));
            run.accept(nameSpace(), Objects.requireNonNull(plugs.get(host.address())));
        }
    }

    /** The bytes that this machine has sent and received in this network, with their headers. */
    public long machineBytes() throws IOException {
        Path counters = Path.of("/sys/class/net", cable(), "statistics");
        return Long.parseLong(Files.readString(counters.resolve("rx_bytes")).strip())
                + Long.parseLong(Files.readString(counters.resolve("tx_bytes")).strip());
    }

    /** The words of a command that runs another one in a new network name space with one card, connected with this network. */
    List<String> connect(String address) {
        var words = new ArrayList<>(List.of("sh", "-c", "exec 9<\"$0\"; exec \"$@\"", nameSpace()));
        words.addAll(List.of("unshare", "--net", "sh", "-c", Part.script("own.sh") + Part.script("card.sh"), "card"));
        String plug = "plug" + Long.toString(ThreadLocalRandom.current().nextInt(1 << 30), 36);
        plugs.put(address, plug);
        int number = Integer.parseInt(address.substring(prefix.length()));
        words.addAll(List.of(Parts.path(SystemdHost.PART).toString(), plug, address + "/24"));
        // It stays over a reboot, as others remember it.
        words.add("02:00:00:00:00:%02x".formatted(number));
        return words;
    }

    /**
     * Pulls a host's cable, if it is connected. A host without power says nothing, while the kernel would end its connections politely; and
     * for those that are not answered, it would keep the card for minutes and take what is sent to the host after its next boot.
     */
    void disconnect(String address) {
        String plug = plugs.remove(address);
        if (plug != null) {
            String script = Part.script("own.sh") + "base=$1 at=$2; ip link delete \"$3\"";
            String base = Parts.path(SystemdHost.PART).toString();
            var _ = CommandResult.of(List.of("sh", "-c", script, "pull", base, nameSpace(), plug), new byte[0]);
        }
    }

    /** The switch's network name space, as a file. */
    private String nameSpace() {
        try {
            return "/proc/" + Files.readString(folder.resolve(PART + ".pid")).split(" ", -1)[0] + "/ns/net";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A network that this machine knows the way to; {@code mask} has a bit for each that counts. */
    private record Route(int network, int mask) {

        /** Source: proc(5), /proc/net/route: addresses in hexadecimal digits, the last byte first. */
        static List<Route> all() {
            try (var lines = Files.lines(Path.of("/proc/net/route"))) {
                return lines.skip(1)
                        .map(line -> line.split("\t", -1))
                        .map(fields -> new Route(number(fields[1]), number(fields[7])))
                        .filter(route -> route.mask != 0)
                        .toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static int number(String digits) {
            return Integer.reverseBytes(Integer.parseUnsignedInt(digits.strip(), 16));
        }

        boolean overlaps(int other) {
            int common = mask & 0xffffff00;
            return (network & common) == (other & common);
        }
    }
}
