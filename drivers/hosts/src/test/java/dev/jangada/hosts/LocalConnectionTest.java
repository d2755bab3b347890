package dev.jangada.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("hosts")
class LocalConnectionTest {

    private static final List<String> SOCKETS = """
          sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
           0: 0100007F:1F90 00000000:0000 0A 00000000:00000000 00:00000000 00000000  1000        0 101 1
           1: 0100007F:1F90 0100007F:C001 01 00000000:00000000 00:00000000 00000000  1000        0 102 1
           2: 0100007F:C001 0100007F:1F90 01 00000000:00000000 00:00000000 00000000  1001        0 103 1
           3: 0100007F:C002 0100007F:1F90 01 00000000:00000000 00:00000000 00000000     0        0 104 1
        """.lines().toList();

    @Test
    void onlyTheUserAndRootAreConnected() {
        assertThat(LocalConnection.isOfOther("1000", SOCKETS, 0xC001, 0x1F90)).isTrue();
        assertThat(LocalConnection.isOfOther("1001", SOCKETS, 0xC001, 0x1F90)).isFalse();
        assertThat(LocalConnection.isOfOther("1000", SOCKETS, 0xC002, 0x1F90)).isFalse();
    }

    @Test
    void theOwnConnectionIsNotRefused() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var client = new Socket(server.getInetAddress(), server.getLocalPort());
                Socket accepted = server.accept()) {
            assertThat(client.isConnected()).isTrue();
            assertThat(LocalConnection.isOfOther(accepted)).isFalse();
        }
    }
}
