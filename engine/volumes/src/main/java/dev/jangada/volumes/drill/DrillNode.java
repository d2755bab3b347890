package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.HostScript;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.NodeHost;
import dev.jangada.volumes.mount.VolumePath;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a drill does as root on the node of its Pod. See {@code drill.sh}.
 *
 * @param gate the ID of the container that holds back the application
 */
record DrillNode(NodeHost host, String gate) {

    /** The kubelet's highest default threshold for evictions. */
    private static final double RESERVED_SHARE = 0.15;

    /** A file system that is not much larger than the PVC belongs to it alone. */
    private static final double OWN_SIZE_FACTOR = 1.1;

    /** The exit code if the node lacks a program. */
    private static final int NOT_FOUND = 127;

    /** The ID in the status of a container; empty text if it has none that could be searched for. */
    static String containerId(JsonNode status) {
        String id = status.path("containerID").asText().replaceFirst(".*://", "");
        return id.matches("\\p{XDigit}{64}") ? id : "";
    }

    /**
     * Switches off every network interface of the Pod except loopback, proves that, and only then ends the gate.
     *
     * @throws Problem if the Pod is not isolated. The application has not started then
     */
    void isolateAndStart() {
        CommandResult result = host.root().run(script("start", gate));
        if (result.exit() != 0) {
            throw new Problem(ExitCode.FAILED, WorkloadMessage.NETWORK_NOT_CUT, host.node(), result.lastError());
        }
    }

    /**
     * Refuses data that would fill a file system which others use too.
     *
     * @param capacity the size of the PVC in bytes
     */
    void requireSpace(VolumePath volume, long capacity, long bytes) {
        long[] blocks = Stream.of(host.root()
                        .output("stat", "-f", "-c", "%a %b %S", "--", volume.path())
                        .strip()
                        .split(" ", -1))
                .mapToLong(Long::parseLong)
                .toArray();
        long size = blocks[1] * blocks[2];
        long spare = blocks[0] * blocks[2] - (long) (size * RESERVED_SHARE);
        if ((!volume.isMountPoint() || size > capacity * OWN_SIZE_FACTOR) && bytes > spare) {
            throw new Problem(
                    ExitCode.FAILED,
                    WorkloadMessage.NO_SPACE,
                    host.node(),
                    new ByteSize.Argument(bytes),
                    new ByteSize.Argument(Math.max(0, spare)));
        }
    }

    /**
     * Connects to a port from inside the Pod's network.
     *
     * @param request sent if it is not empty; it may contain credentials
     * @return the beginning of the response; empty if the port is closed
     */
    Optional<String> connect(String container, String address, int port, String request) {
        CommandResult result = host.root()
                .run(script("connect", container, address, Integer.toString(port), request.isEmpty() ? "" : "exchange")
                        .withInput(request.getBytes(StandardCharsets.UTF_8)));
        if (result.exit() == NOT_FOUND) {
            throw new Problem(ExitCode.FAILED, WorkloadMessage.PROBE_NOT_RUN, host.node(), result.lastError());
        }
        return Optional.of(result.text()).filter(_ -> result.exit() == 0);
    }

    private static Command script(String... arguments) {
        return HostScript.of(DrillNode.class, "drill.sh", arguments).within(Command.USUAL_LIMIT);
    }
}
