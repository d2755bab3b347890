package dev.jangada.recovery.installation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.facts.ControlPlaneSettings;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which differences stop a recovery. {@code NewHostsTest} has those of a real installation, with certificates. */
@Tag("gate")
@Tag("recovery")
final class InstallationComparisonTest {
    private static final String VERSION = "v1.34.3";

    /** A control plane node whose API server has these flags, and mounts {@code /etc/keys}. */
    private static ControlPlaneSettings node(String version, String flags) {
        String manifest = """
                apiVersion: v1
                kind: Pod
                metadata: {name: kube-apiserver, namespace: kube-system}
                spec:
                  containers:
                  - image: registry.k8s.io/kube-apiserver:%s
                    command: [kube-apiserver, "%s"]
                    volumeMounts: [{name: keys, mountPath: /keys}]
                  volumes: [{name: keys, hostPath: {path: /etc/keys}}]
                """.formatted(version, flags.replace(" ", "\", \""));
        Map<String, String> files = Map.of(
                ControlPlaneSettings.MANIFESTS + "kube-apiserver.yaml",
                manifest,
                "/etc/keys/a.yaml",
                "",
                "/etc/keys/b.yaml",
                "");
        return new ControlPlaneSettings(
                path -> Optional.ofNullable(files.get(path)).map(text -> text.getBytes(StandardCharsets.UTF_8)));
    }

    private static InstallationComparison compare(
            ControlPlaneSettings before, ControlPlaneSettings now, boolean areNew) {
        return InstallationComparison.of(
                new SavedControlPlane(Map.of("node1", before), Set.of("node1")), Map.of("node1", now), areNew);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --service-cluster-ip-range=10.233.0.0/18 | --service-cluster-ip-range=10.96.0.0/12 | Services keep their old addresses
            --service-cluster-ip-range=10.233.0.0/18,fd00::/112 | --service-cluster-ip-range=10.233.0.0/18 | Services keep their old addresses
            --service-cluster-ip-range=10.233.0.0/18 | --service-cluster-ip-range=fd00::/112,10.233.0.0/18 | Services keep their old addresses
            --encryption-provider-config=/keys/a.yaml | --v=1 | could not read the Secrets
            --encryption-provider-config=/keys/a.yaml | --encryption-provider-config=/keys/b.yaml | could not read the Secrets
            --etcd-prefix=/shop | --v=1 | would not find the restored objects
            """)
    void theseBreakTheDataOnAnyHost(String before, String now, String reason) {
        assertThat(compare(node(VERSION, before), node(VERSION, now), false).obstacles())
                .singleElement()
                .asString()
                .contains("node1", reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --service-cluster-ip-range=10.233.0.0/18 | --service-cluster-ip-range=10.233.0.0/18,fd00::/112
            --v=1 | --encryption-provider-config=/keys/a.yaml
            --v=1 | --etcd-prefix=/registry/
            --service-account-issuer=https://a | --service-account-issuer=https://b --service-account-issuer=https://a
            --flag-of-the-future=1 | --flag-of-the-future=2
            """)
    void theseAreOnlyNamed(String before, String now) {
        InstallationComparison comparison = compare(node(VERSION, before), node(VERSION, now), true);

        assertThat(comparison.obstacles()).isEmpty();
        assertThat(comparison.warnings().getFirst())
                .asString()
                .contains("Check that you want the new values", now.replaceFirst("=.*", ""));
    }

    @Test
    void anotherIssuerStopsOnlyTheRecoveryOfNewHosts() {
        ControlPlaneSettings before = node(VERSION, "--service-account-issuer=https://a");
        ControlPlaneSettings now = node(VERSION, "--service-account-issuer=https://b");

        assertThat(compare(before, now, true).obstacles())
                .singleElement()
                .asString()
                .contains("ServiceAccount tokens");
        assertThat(compare(before, now, false).obstacles()).isEmpty();
    }

    @Test
    void onlyAnOlderMinorVersionStopsARecovery() {
        ControlPlaneSettings before = node(VERSION, "--v=1");

        assertThat(compare(before, node("v1.33.9", "--v=1"), true).obstacles())
                .singleElement()
                .asString()
                .contains("older Kubernetes");
        assertThat(compare(before, node("v1.35.0", "--v=1"), true).warnings())
                .singleElement()
                .asString()
                .contains("v1.34.3 → v1.35.0");
        assertThat(compare(before, node("v1.34.1", "--v=1"), true).warnings())
                .singleElement()
                .asString()
                .contains("do no harm");
    }

    @Test
    void aNewAddressIsHarmlessAndTheSameInstallationHasNoFinding() {
        ControlPlaneSettings before = node(VERSION, "--advertise-address=10.0.0.1");
        InstallationComparison moved = compare(before, node(VERSION, "--advertise-address=10.9.0.1"), true);
        InstallationComparison same = compare(before, before, true);

        assertThat(moved.hasMoved()).isTrue();
        assertThat(moved.warnings()).singleElement().asString().contains("do no harm", "--advertise-address");
        assertThat(same.hasMoved()).isFalse();
        assertThat(same.warnings()).isEmpty();
    }
}
