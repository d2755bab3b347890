package dev.jangada.kubespray.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("installation")
class AddressRangeTest {

    @ParameterizedTest
    @CsvSource({
        "10.233.64.0/18, 10.233.64.0, 10.233.127.255, 10.233.64.0/18, true",
        "10.233.64.1/18, 10.233.64.0, 10.233.127.255, 10.233.64.0/18, false",
        "0.0.0.0/0, 0.0.0.0, 255.255.255.255, 0.0.0.0/0, true",
        "10.0.0.11/32, 10.0.0.11, 10.0.0.11, 10.0.0.11, true",
        "fd85:ee78:d8a6:8607::1:0/112, fd85:ee78:d8a6:8607::1:0, fd85:ee78:d8a6:8607::1:ffff, fd85:ee78:d8a6:8607::1:0/112, true",
    })
    void aNetworkHasItsEndsAndItsOwnAddress(String text, String first, String last, String shown, boolean isNetwork) {
        AddressRange network = AddressRange.network(text).orElseThrow();
        assertThat(network.firstAddress()).isEqualTo(first);
        assertThat(network.lastAddress()).isEqualTo(last);
        assertThat(network).hasToString(shown);
        assertThat(AddressRange.isNetwork(text)).isEqualTo(isNetwork);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "10.0.0.0", "10.0.0/8", "10.0.0.0/33", "10.0.0.256/8", "node1/24", "10.0.0.0/-1", "::/129"})
    void otherTextsAreNoNetworks(String text) {
        assertThat(AddressRange.network(text)).isEmpty();
    }

    @Test
    void overlapsAreFoundFromBothSidesAndNotBetweenVersionsOfIp() {
        AddressRange wide = AddressRange.network("10.233.0.0/16").orElseThrow();
        AddressRange narrow = AddressRange.network("10.233.64.0/18").orElseThrow();
        assertThat(wide.overlaps(narrow) && narrow.overlaps(wide)).isTrue();
        assertThat(wide.overlaps(AddressRange.network("10.234.0.0/16").orElseThrow()))
                .isFalse();
        assertThat(AddressRange.network("0.0.0.0/0")
                        .orElseThrow()
                        .overlaps(AddressRange.network("::/0").orElseThrow()))
                .isFalse();
    }
}
