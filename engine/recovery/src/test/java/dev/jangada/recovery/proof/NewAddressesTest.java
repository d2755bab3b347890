package dev.jangada.recovery.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class NewAddressesTest {
    @Test
    void anEndpointChangesWithAndWithoutItsPortAndLongerNamesStay() {
        assertThat(NewAddresses.replace(
                        "server: https://api.test:6443\ncontrolPlaneEndpoint: api.test\ncertSANs: [old-api.test, api.test.org, 10.0.0.1, 10.0.0.11]",
                        Map.of("api.test:6443", "new.test:8443"),
                        Map.of("10.0.0.1", "10.9.0.1")))
                .isEqualTo(
                        "server: https://new.test:8443\ncontrolPlaneEndpoint: new.test\ncertSANs: [old-api.test, api.test.org, 10.9.0.1, 10.0.0.11]");
    }

    @Test
    void hostsThatHaveSwappedTheirAddressesAreSwappedOnce() {
        assertThat(NewAddresses.replace(
                        "server: https://10.0.0.1:6443\ncertSANs: [10.0.0.1, 10.0.0.2]",
                        Map.of("10.0.0.1:6443", "10.0.0.2:6443"),
                        Map.of("10.0.0.1", "10.0.0.2", "10.0.0.2", "10.0.0.1")))
                .isEqualTo("server: https://10.0.0.2:6443\ncertSANs: [10.0.0.2, 10.0.0.1]");
    }
}
