package dev.jangada.hosts.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.facts.RancherInstallation.Store;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files as the installers of k3s and Rancher write them. {@code RancherTest} runs the script that prints them. */
@Tag("gate")
@Tag("hosts")
final class RancherSettingsTest {

    private static final String UNIT = "/etc/systemd/system/k3s.service";
    private static final String CONFIG = "/etc/rancher/k3s/config.yaml";
    private static final String DATA = "/var/lib/rancher/k3s";

    private final StringBuilder parts = new StringBuilder();
    private String unit = UNIT;

    private RancherSettingsTest with(String type, String path, String text) {
        parts.append("M rancher-%s %s\n%s\n".formatted(type, path, text));
        return this;
    }

    private RancherSettingsTest started(String arguments) {
        return with(
                "unit",
                UNIT,
                "[Service]\nExecStartPre=/bin/sh -c 'mkdir -d /other'\nExecStart=/usr/local/bin/k3s \\\n    server \\\n\t"
                        + arguments + " \\\n");
    }

    private RancherSettings read() {
        return new RancherSettings(new FactsReport(
                "M",
                "M rancher\nNAME=k3s\nUNIT=%s\nCONFIG=%s\nDATA=%s\nHAS=db/state.db\n%s"
                        .formatted(unit, CONFIG, DATA, parts)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\n  \"cni\": \"calico\",\n  \"data-dir\": \"/srv/my data\",\n  \"node-name\": \"a\"\n}",
                "\ufeffdata-dir: '/srv/my data/' # moved\r\ntls-san:\r\n  - a\r\n",
                "data-dir: /srv/old\ndata-dir: >-\n  /srv/my data\nnode-label: [\"data-dir: /other\"]"
            })
    void settingsAreYamlOrJson(String text) {
        RancherSettings settings = started("")
                .with("settings", CONFIG, "data-dir: /srv/first")
                .with("settings", CONFIG + ".d/50-rancher.yaml", text)
                .with("settings", CONFIG + ".d/60-old.yaml.bak", "data-dir: /srv/ignored")
                .read();

        assertThat(settings.otherPlaces()).contains(List.of(CONFIG, "/srv/my data"));
    }

    @Test
    void flagsWinOverSettingsAndSettingsOverTheEnvironment() {
        assertThat(started("").read().otherPlaces()).isEmpty();
        assertThat(with("environment", UNIT + ".env", "K3S_DATA_DIR='/a'\nMORE=-d /c")
                        .read()
                        .dataDirectory())
                .isEqualTo("/a");
        assertThat(with("settings", CONFIG, "data-dir: /b").read().dataDirectory())
                .isEqualTo("/b");
        assertThat(with("unit", UNIT + ".d/own.conf", "[Service]\nExecStart=\nExecStart=/bin/k3s server $MORE")
                        .read()
                        .dataDirectory())
                .isEqualTo("/c");
        assertThat(read().files()).containsExactly(UNIT, UNIT + ".d/own.conf", UNIT + ".env", CONFIG);
    }

    @Test
    void theConfigurationFileCanBeElsewhere() {
        assertThat(started("'--config' \\\n\t'/opt/k3s.yaml'").read().otherPlaces())
                .contains(List.of("/opt/k3s.yaml", DATA));
        assertThat(with("environment", UNIT + ".env", "K3S_CONFIG_FILE=/opt/other")
                        .read()
                        .otherPlaces())
                .contains(List.of("/opt/other", DATA));
    }

    @Test
    void openRcHasTheFlagsInAVariable() {
        unit = "/etc/init.d/k3s";
        assertThat(with(
                                "unit",
                                unit,
                                "command=\"/bin/k3s\"\ncommand_args=\"server \\\n\t'--data-dir=/srv/k3s' \\\n\n    >>/var/log/k3s.log 2>&1\"")
                        .read()
                        .dataDirectory())
                .isEqualTo("/srv/k3s");
    }

    @ParameterizedTest
    @CsvSource({"'', SQLITE", "postgres://db/k3s, EXTERNAL", "https://etcd:2379, NONE"})
    void onlyAnEndpointWithAValueIsAnExternalDatabase(String endpoint, Store store) {
        assertThat(started("")
                        .with("environment", UNIT + ".env", "K3S_DATASTORE_ENDPOINT=" + endpoint)
                        .read()
                        .store())
                .contains(store);
    }

    @Test
    void aDamagedFileHidesNoOther() {
        assertThat(started("")
                        .with("settings", CONFIG, "data-dir: /a")
                        .with("settings", CONFIG + ".d/a.yaml", "token: [")
                        .read()
                        .dataDirectory())
                .isEqualTo("/a");
    }
}
