package dev.jangada.filetree.remote;

import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.entry.Cuts;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;

/** A large file or a block device on a host, which is read in pieces. */
public final class RemoteFile {

    private final RemoteScript script;
    private final String actionPrefix;
    private final String name;
    private final long size;

    RemoteFile(RemoteScript script, String actionPrefix, String name, long size) {
        this.script = script;
        this.actionPrefix = actionPrefix;
        this.name = name;
        this.size = size;
    }

    /**
     * Opens a block device.
     *
     * @throws Problem if the path is something else
     */
    public static RemoteFile device(ConnectedHost host, String path, Transfer transfer) {
        var script = new RemoteScript(host, path, "", transfer);
        CommandResult result = script.run(Command.Input.NONE, "device-size");
        if (result.exit() != 0 || !result.text().matches("\\d{1,18}\n")) {
            throw script.readFailure(result);
        }
        return new RemoteFile(
                script,
                "device-",
                RemoteDirectory.escaped(script.path().getBytes(StandardCharsets.UTF_8)),
                Long.parseLong(result.text().strip()));
    }

    public RemoteScript script() {
        return script;
    }

    public long size() {
        return size;
    }

    /** Lets the host hash some pieces, and passes on the ID and the number of those that it could read. */
    public void hash(Cuts cuts, BitSet pieces, ObjIntConsumer<Id> each) {
        var hashes = new PieceHashes(cuts, pieces);
        byte[] request = hashes.request(name);
        try (RemoteCommand command = script.start(() -> new ByteArrayInputStream(request), actionPrefix + "hashes")) {
            hashes.read(command.output(), each);
            command.finish();
        } catch (IOException e) {
            throw script.problem(ExitCode.FAILED, TreeMessage.INCOMPLETE_OUTPUT);
        }
    }

    /** Starts to read some pieces, which arrive without anything between them. */
    public RemoteCommand read(Cuts cuts, BitSet pieces) {
        byte[] input = cuts.runs(pieces, Long.MAX_VALUE).stream()
                .map(run -> cuts.range(run) + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.US_ASCII);
        return script.start(() -> new ByteArrayInputStream(input), actionPrefix + "ranges", name);
    }

    /** Starts a tar archive of the file that is cut soon after its header. */
    public RemoteCommand header() {
        return script.start(Command.Input.NONE, "header", name);
    }

    /**
     * Overwrites parts of a device, and flushes it.
     *
     * @param changes as {@code patch} in {@code tree.sh} takes them
     * @throws Problem unless all were written
     */
    public void patch(RemoteScript.Producer changes) {
        var _ = script.write("device-patch", true, changes);
    }
}
