package dev.jangada.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("base")
class LoopbackTest {

    @Test
    void onlyWhatIsSurelyOnThisMachineIs() {
        for (String here :
                new String[] {"http://localhost:9000/x", "http://127.0.0.1", "http://127.1.2.3:1", "http://[::1]:9"}) {
            assertThat(Loopback.is(here)).as(here).isTrue();
        }
        for (String elsewhere :
                new String[] {"http://10.0.0.1", "http://127.example.org", "http://localhost.example.org", "http://s3:9"
                }) {
            assertThat(Loopback.is(elsewhere)).as(elsewhere).isFalse();
        }
    }
}
