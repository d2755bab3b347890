package dev.jangada.kubespray.variable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kubespray.release.KubesprayReleases;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("installation")
class KubesprayVariablesTest {

    @ParameterizedTest
    @CsvSource({
        "kube_pod_subnet, kube_pods_subnet",
        "container_manger, container_manager",
        "kube_proxymode, kube_proxy_mode",
        "loadbalancer_apisever, loadbalancer_apiserver",
        "metalb_enabled, metallb_enabled",
        "Kube_Network_Plugin, kube_network_plugin",
        "kube-pods-subnet, kube_pods_subnet",
        "helm_enable, helm_enabled"
    })
    void aMisspeltNameGetsTheOneThatIsMeant(String name, String meant) {
        assertThat(KubesprayVariables.suggestion(name, KubesprayReleases.newest()))
                .hasValue(meant);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster_role",
                "app_domain",
                "node_type",
                "registry_url",
                "kernel_version",
                "smtp_host",
                "own_token"
            })
    void aNameOfOnesOwnGetsNone(String name) {
        assertThat(KubesprayVariables.name(name)).isEmpty();
        assertThat(KubesprayVariables.suggestion(name, KubesprayReleases.newest()))
                .isEmpty();
    }

    @Test
    void everyVariableHasAMeaningInBothLanguagesAndAValueThatFitsIt() {
        assertThat(KubesprayVariables.all()).hasSizeGreaterThan(80).allSatisfy(variable -> {
            String english = variable.meaning(Locale.ENGLISH);
            assertThat(english).endsWith(".").hasSizeGreaterThan(8);
            assertThat(variable.meaning(Locale.of("pt", "BR"))).endsWith(".").isNotEqualTo(english);
            KubesprayReleases.all().stream().filter(variable::existsIn).forEach(release -> {
                assertThat(KubesprayVariables.name(variable.name()).filter(name -> name.isReadBy(release)))
                        .as("a role of %s reads %s", release, variable)
                        .isPresent();
                if (variable.type(release) == ValueType.CHOICE) {
                    assertThat(variable.choices(release)).as(variable.name()).isNotEmpty();
                    variable.defaultValue(release)
                            .ifPresent(value ->
                                    assertThat(variable.choices(release)).contains(value.asText()));
                }
            });
        });
    }
}
