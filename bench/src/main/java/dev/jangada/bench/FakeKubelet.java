package dev.jangada.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.Api;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import dev.jangada.lab.pki.Authority;
import dev.jangada.volumes.worker.WorkerProtocol;
import dev.jangada.volumes.worker.WorkerProtocol.Request;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A stand-in for the {@code exec} endpoint of simulated nodes, on loopback. It runs no program: it gives the answers of a node on which every
 * directory exists, and hands the requests for a worker to a {@link FakeWorker}.
 */
final class FakeKubelet implements AutoCloseable {
    /** With these, an API server passes WebSockets on unchanged, and does not look up the names of nodes. */
    static final List<String> API_SERVER_FLAGS = List.of(
            "--feature-gates=TranslateStreamCloseWebsocketRequests=false",
            "--kubelet-preferred-address-types=InternalIP");

    private static final Pattern TOKEN = Pattern.compile("command=([0-9a-f-]{36})[& ]");
    private static final Pattern PATHS = Pattern.compile(" node\\.sh paths '[^']*' (.+)$");

    private final ServerSocket server;
    private final FakeWorker worker;

    FakeKubelet(Authority authority, FakeWorker worker) throws IOException {
        this.worker = worker;
        this.server = authority
                .context(authority.server("kubelet", "127.0.0.1"))
                .getServerSocketFactory()
                .createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(this::accept);
    }

    /** Becomes the kubelet of a node, after kwok has written its status. */
    void serve(Api api, String node) {
        String path = "/api/v1/nodes/" + node;
        Wait.until(
                Duration.ofMinutes(1),
                () -> api.get(path).at("/status/conditions").has(0),
                () -> new LabException(node + " is not ready"));
        ObjectNode patch = Json.object();
        patch.withArray("/status/addresses")
                .addObject()
                .put("type", "InternalIP")
                .put("address", "127.0.0.1");
        patch.withObject("/status/daemonEndpoints/kubeletEndpoint").put("Port", server.getLocalPort());
        var _ = api.patch(path + "/status", patch);
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                Thread.startVirtualThread(() -> answer(socket));
            }
        } catch (IOException closed) {
            // The benchmark has ended.
        }
    }

    private void answer(Socket socket) {
        try (socket) {
            socket.setTcpNoDelay(true);
            var exec = new ExecStreams(socket);
            Matcher token = TOKEN.matcher(exec.request());
            if (!token.find()) {
                // Only a heartbeat runs without command.sh.
                exec.succeed();
                return;
            }
            String command = new String(block(exec.input()), StandardCharsets.UTF_8);
            if (command.contains(WorkerProtocol.LAUNCHER_OPTION)) {
                while (true) {
                    Request request = WorkerProtocol.read(new ByteArrayInputStream(block(exec.input())), Request.class)
                            .orElseThrow();
                    exec.write(WorkerProtocol.line(worker.answer(request)));
                }
            }
            exec.write((output(command) + "end-" + token.group(1) + "-000\0").getBytes(StandardCharsets.UTF_8));
            exec.input().transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // That is how the coordinator ends every command.
        }
    }

    private static String output(String command) {
        Matcher paths = PATHS.matcher(command);
        return paths.find() ? paths.group(1).replace(" ", "\0\0\0") + "\0\0\0" : "";
    }

    /** Reads a line with a length, and so many bytes, as {@code command.sh} does. */
    private static byte[] block(InputStream input) throws IOException {
        return input.readNBytes(Integer.parseInt(ExecStreams.line(input)));
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
