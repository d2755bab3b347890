package dev.jangada.recovery.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("recovery")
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

    @Test
    void anAttemptThatNoLongerFindsTheOldEndpointDoesNotUndoASwap() {
        Map<String, String> swapped = Map.of("10.0.0.1", "10.0.0.2", "10.0.0.2", "10.0.0.1");
        ObjectNode before = Json.object();
        before.putObject("data").put("kubeconfig", "server: https://10.0.0.1:6443");

        ObjectNode after = NewAddresses.configMaps(Map.of("10.0.0.1:6443", "10.0.0.2:6443"), swapped)
                .patch(before)
                .orElseThrow();

        assertThat(after.at("/data/kubeconfig").asText()).isEqualTo("server: https://10.0.0.2:6443");
        assertThat(NewAddresses.configMaps(Map.of(), swapped).patch(after)).isEmpty();
    }
}
