package dev.jangada.kube.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.problem.Problem;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("objects")
class SupportedKubernetesTest {

    @ParameterizedTest
    @CsvSource({
        "v1.16.15,true",
        "v1.17.0,false",
        "v1.31.4+k3s1,false",
        "v1.37.2-eks-1,false",
        "v1.38.0,false",
        "v1.39.0-alpha.1,true",
        "v2.20.0,true",
        "v0.0.0-master,false",
        "'',false"
    })
    void warnsOutsideTheSupportedRange(String version, boolean warns) {
        assertThat(SupportedKubernetes.warning("https://cluster", version).map(Problem::code))
                .isEqualTo(warns ? Optional.of("unsupported-version") : Optional.empty());
    }
}
