package dev.jangada.backup.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the keys of encryption at rest are, in what people start API servers with. */
@Tag("gate")
@Tag("hosts")
final class ApiServerFlagsTest {

    private static ApiServerFlags of(String text) {
        return ApiServerFlags.of(text.getBytes(UTF_8));
    }

    /** Kubespray mounts directories at the same path; with kubeadm's {@code extraVolumes} it can be another one. */
    @ParameterizedTest
    @CsvSource({
        "/etc/kubernetes/ssl/keys.yaml,     /etc/kubernetes/ssl/keys.yaml",
        "/enc/keys.yaml,                    /srv/enc/keys.yaml",
        "/enc//deeper/keys.yaml,            /srv/deeper/keys.yaml",
        "/enclave/keys.yaml,                /enclave/keys.yaml",
    })
    void theConfigurationIsWhereTheHostHasIt(String flag, String place) {
        assertThat(of("""
                        spec:
                          containers:
                          - command: [kube-apiserver, "--encryption-provider-config=%s"]
                            volumeMounts:
                            - {name: certs, mountPath: /etc/kubernetes/ssl}
                            - {name: enc, mountPath: /enc}
                            - {name: deeper, mountPath: /enc//deeper}
                          volumes:
                          - {name: certs, hostPath: {path: /etc/kubernetes/ssl}}
                          - {name: enc, hostPath: {path: /srv/enc}}
                          - {name: deeper, hostPath: {path: /srv/deeper}}
                        """.formatted(flag)).encryptionConfiguration()).hasValue(place);
    }

    @Test
    void aUnitHasNoContainer() {
        ApiServerFlags flags = of("""
                [Service]
                ExecStart=/usr/local/bin/kube-apiserver \\
                  --encryption-provider-config /var/lib/kubernetes/keys.yaml \\
                  --etcd-servers-overrides=/pods#https://a:1,/events#https://b:2;https://c:2 \\
                  --v=2
                """);
        assertThat(flags.encryptionConfiguration()).hasValue("/var/lib/kubernetes/keys.yaml");
        assertThat(flags.eventsEtcd()).containsExactly("https://b:2", "https://c:2");
    }

    @Test
    void mostHaveNeither() {
        var none = new ApiServerFlags(Optional.empty(), List.of());
        assertThat(of("kind: Pod\nspec: {containers: [{command: [kube-apiserver]}]}"))
                .isEqualTo(none);
        assertThat(of("no {yaml: at all")).isEqualTo(none);
    }
}
