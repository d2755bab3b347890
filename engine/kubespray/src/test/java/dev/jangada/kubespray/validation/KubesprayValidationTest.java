package dev.jangada.kubespray.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kubespray.playbook.Playbook;
import dev.jangada.kubespray.release.KubesprayReleases;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expectations come from {@code ansible-playbook --list-tasks} with the real releases. */
@Tag("gate")
@Tag("installation")
class KubesprayValidationTest {

    @ParameterizedTest
    @CsvSource({
        "2.23.3, playbooks/legacy_groups.yml, true, true",
        "2.24.0, playbooks/boilerplate.yml, false, true",
        "2.27.1, playbooks/boilerplate.yml, false, true",
        "2.31.0, playbooks/boilerplate.yml, false, false"
    })
    void noReleaseInstallsPackagesOrAsksTheContainerRuntime(
            String version, String inventoryPlaybook, boolean skipsBootstrap, boolean skipsPing) {
        var release = KubesprayReleases.of(version);
        assertThat(KubesprayValidation.ofInventory(release).file()).isEqualTo(inventoryPlaybook);
        Playbook hosts = KubesprayValidation.ofHosts(release);
        assertThat(hosts.skippedTags()).contains("node", "container-engine").doesNotContain("preinstall");
        assertThat(hosts.skippedTags().contains("bootstrap-os")).isEqualTo(skipsBootstrap);
        assertThat(hosts.variables().containsKey("ping_access_ip")).isEqualTo(skipsPing);
    }
}
