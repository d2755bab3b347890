package dev.jangada.volumes.restore;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.hosts.ssh.SshPrompt;
import dev.jangada.hosts.ssh.SshUser;
import dev.jangada.lab.SshServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** This machine as a node, behind a real sshd. */
record LoopbackNode(SshServer server, SshConnector connector, ConnectedHost host) implements AutoCloseable {

    static LoopbackNode start(Path folder) throws IOException {
        Path key = Files.createDirectories(folder.resolve(".ssh")).resolve("id_ed25519");
        SshServer.newKey(key, "ed25519", "");
        SshServer server = SshServer.start();
        server.authorize(Path.of(key + ".pub"));
        Files.writeString(
                key.resolveSibling("known_hosts"),
                "[127.0.0.1]:" + server.port() + " "
                        + Files.readString(server.publicHostKeys().getFirst()));
        var connector = new SshConnector(
                new SshUser("root", folder, Map.of()),
                SshPrompt.nobody(_ -> {}),
                Map.of(),
                Optional.empty(),
                Duration.ofMinutes(1));
        ConnectedHost host = connector.connect(new Host(
                "node1",
                "127.0.0.1",
                Optional.of(server.port()),
                Optional.empty(),
                Optional.empty(),
                HostValue.NONE,
                Become.ROOT,
                List.of(),
                Set.of(),
                HostValue.NONE,
                HostValue.NONE,
                HostValue.NONE));
        return new LoopbackNode(server, connector, host);
    }

    @Override
    public void close() {
        connector.close();
        server.close();
    }
}
