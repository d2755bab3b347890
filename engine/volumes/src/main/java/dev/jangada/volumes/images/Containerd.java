package dev.jangada.volumes.images;

import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.remote.RemoteCommand;
import dev.jangada.filetree.remote.RemoteScript;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.HostScript;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.Node;
import dev.jangada.volumes.mount.NodeHost;
import dev.jangada.volumes.mount.NodeHosts;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The containerd of one node, through {@code images.sh}. Methods throw a {@link Problem} if the node fails. */
final class Containerd {

    /** The compressed layers stay beside the unpacked ones, which are about three times as large. */
    private static final int SIZE_ON_NODE = 4;

    /** With less free space, the kubelet deletes images and evicts Pods by default. */
    private static final int RESERVE_PERCENT = 15;

    private static final Duration FETCH_TIMEOUT = Duration.ofMinutes(30);
    private static final int MAX_SIZE_DIGITS = 15;

    private final NodeHost host;
    private final Transfer transfer;
    private final String store;
    private final Map<String, Descriptor> images;

    private Containerd(NodeHost host, Transfer transfer, String listing) {
        this.host = host;
        this.transfer = transfer;
        this.store = listing.lines().findFirst().orElse("");
        this.images = parse(listing);
    }

    /** Lists the images of a node. */
    static Containerd open(NodeHosts hosts, Node node, Transfer transfer) {
        if (!node.hasStorableImages()) {
            throw new Problem(
                    ExitCode.FAILED,
                    ImageMessage.RUNTIME_NOT_COVERED,
                    node.name(),
                    CommandResult.printable(node.runtime()));
        }
        NodeHost host = hosts.connect(node.name());
        return new Containerd(host, transfer, output(host, script("list").within(Command.USUAL_LIMIT)));
    }

    private static Map<String, Descriptor> parse(String listing) {
        var found = new HashMap<String, Descriptor>();
        listing.lines()
                .map(line -> line.split(" +", 4))
                .filter(words -> words.length > 2 && words[1].matches("[\\w.+/-]{1,100}"))
                .forEach(words -> Descriptor.of(words[1], words[2]).ifPresent(root -> found.put(words[0], root)));
        return found;
    }

    /** What the node had when it was listed, by name. */
    Map<String, Descriptor> images() {
        return images;
    }

    /** The image of the Pods' sandboxes. */
    Optional<String> sandbox() {
        return host.pauseImage().flatMap(ImageName::of);
    }

    /** Receives one file of the node's store. */
    @FunctionalInterface
    interface BlobReader {
        /** Reads exactly so many bytes, or throws. */
        void read(String file, long size, InputStream content) throws IOException;
    }

    /** Reads those of some blobs that the node has. */
    void read(List<String> files, BlobReader reader) {
        byte[] input = (String.join("\n", files) + "\n").getBytes(StandardCharsets.US_ASCII);
        try (RemoteCommand command = remote().read(script("read", store).withInput(input))) {
            try {
                for (String file : files) {
                    String size = line(command.output());
                    if (!size.equals("-")) {
                        reader.read(file, Long.parseUnsignedLong(size), command.output());
                    }
                }
            } catch (IOException | NumberFormatException cutShort) {
                throw command.readFailure();
            }
        }
    }

    private static String line(InputStream in) throws IOException {
        var text = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0 || text.length() == MAX_SIZE_DIGITS) {
                throw new EOFException();
            }
            text.append((char) c);
        }
        return text.toString();
    }

    /**
     * Downloads an image for the time of some work. The kubelet does not see it, and no name that it has is changed.
     *
     * @param bytes its size as far as that is known
     */
    void withDownload(String name, long bytes, Consumer<Descriptor> work) {
        requireRoom(bytes);
        try {
            parse(output(host, script("fetch", name).within(FETCH_TIMEOUT)))
                    .values()
                    .forEach(work);
        } finally {
            var _ = host.root().run(script("release").within(Command.USUAL_LIMIT));
        }
    }

    /**
     * Imports an archive.
     *
     * @param platform the only one whose blobs it has
     * @param bytes its size
     */
    void load(String platform, long bytes, RemoteScript.Producer archive) {
        requireRoom(SIZE_ON_NODE * bytes);
        remote().write(script("import", platform), archive);
    }

    private void requireRoom(long bytes) {
        String[] kibibytes =
                output(host, script("space", store).within(Command.USUAL_LIMIT)).split(" ", -1);
        if (kibibytes.length != 2 || !Stream.of(kibibytes).allMatch(number -> number.matches("\\d{1,15}"))) {
            throw new Problem(ExitCode.FAILED, ImageMessage.CONTAINERD_FAILED, host.node(), "stat");
        }
        long lacking =
                bytes + (Long.parseLong(kibibytes[0]) * RESERVE_PERCENT / 100 - Long.parseLong(kibibytes[1])) * 1024;
        if (lacking > 0) {
            throw new Problem(
                    ExitCode.FAILED,
                    ImageMessage.NO_ROOM_FOR_IMAGE,
                    host.node(),
                    new ByteSize.Argument(lacking),
                    RESERVE_PERCENT,
                    CommandResult.printable(store));
        }
    }

    private RemoteScript remote() {
        return RemoteScript.of(host.root(), store, transfer);
    }

    private static String output(NodeHost host, Command command) {
        CommandResult result = host.root().run(command);
        if (result.exit() != 0) {
            throw new Problem(ExitCode.FAILED, ImageMessage.CONTAINERD_FAILED, host.node(), result.lastError());
        }
        return result.text().strip();
    }

    private static Command script(String... arguments) {
        return HostScript.of(Containerd.class, "images.sh", arguments);
    }
}
