package dev.jangada.kube.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("objects")
class PlatformTest {

    @ParameterizedTest
    @CsvSource({
        "v1.31.4+k3s1, https://10.0.0.1:6443, k3s",
        "v1.31.4+rke2r1, https://10.0.0.1:6443, rke2",
        "v1.31.4+k0s, https://10.0.0.1:6443, k0s",
        "v1.31.4-eks-2d5f260, https://10.100.0.1:443, eks",
        "v1.31.4-gke.1256000, https://192.0.2.1, gke",
        "v1.31.4, https://shop-1a2b.hcp.westeurope.azmk8s.io:443, aks",
        "v1.31.4, https://1a2b.k8s.ondigitalocean.com, doks",
        "v1.31.4, https://1a2b.eu-west-1.linodelke.net:443, lke",
        "v1.31.4, https://k3s.example:6443/x.azmk8s.io, ''"
    })
    void theVersionOrTheAddressNamesIt(String version, String server, String code) {
        assertThat(Platform.of(Optional.of(version), Optional.of(server))
                        .map(Platform::code)
                        .orElse(""))
                .isEqualTo(code);
    }
}
