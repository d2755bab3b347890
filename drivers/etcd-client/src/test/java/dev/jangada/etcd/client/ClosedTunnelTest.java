package dev.jangada.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("etcd")
class ClosedTunnelTest {
    @Test
    void aStoppedMemberBehindATunnelIsNotTakenForOneWithoutTls() throws IOException, NoSuchAlgorithmException {
        try (var entrance = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(new FutureTask<>(() -> {
                try (Socket accepted = entrance.accept()) {
                    accepted.shutdownOutput();
                    return accepted.getInputStream().transferTo(OutputStream.nullOutputStream());
                }
            }));
            Endpoint member = Endpoint.of("https://127.0.0.1:" + entrance.getLocalPort(), true);
            var tunnel = new EtcdTunnel(
                    SSLContext.getDefault(), _ -> Optional.of((InetSocketAddress) entrance.getLocalSocketAddress()));

            try (EtcdClient client =
                    EtcdClient.open(EtcdAccess.to(List.of(member)).withTunnel(tunnel))) {
                assertThatThrownBy(() -> client.status(member))
                        .isInstanceOfSatisfying(
                                Problem.class,
                                problem -> assertThat(problem.message()).isEqualTo(EtcdClientMessage.NOT_LISTENING));
            }
        }
    }
}
