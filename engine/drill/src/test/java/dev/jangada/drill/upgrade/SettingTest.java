package dev.jangada.drill.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.Json;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("drills")
final class SettingTest {

    private static final List<String> FLAGS = List.of(
            "--authorization-mode=Node,RBAC,Foo",
            "--cloud_provider=external",
            "--emulated-version=1.30",
            "--enable-admission-plugins=PodSecurity,PodSecurityPolicy",
            "--feature-gates=Foo=true, FooBar=false",
            "--profiling=maybe",
            "--runtime-config=api/all=true,foo/v1=true",
            "--tls-cipher-suites=TLS_A,TLS_A_B");

    /** The errors are those of kube-apiserver 1.25.3 and 1.34.3. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            unknown flag: --cloud_provider | --cloud-provider
            invalid argument "Foo=true, FooBar=false" for "--feature-gates" flag: unrecognized feature gate: FooBar | --feature-gates=FooBar=false
            cannot set feature gate Foo to true, feature is locked to false | --feature-gates=Foo=true
            [enable-admission-plugins plugin "PodSecurityPolicy" is unknown] | --enable-admission-plugins=PodSecurityPolicy
            unknown api groups foo | --runtime-config=foo/v1=true
            Cipher suite TLS_A_B not supported or doesn't exist | --tls-cipher-suites=TLS_A_B
            invalid argument "maybe" for "--profiling" flag: strconv.ParseBool: invalid syntax | --profiling
            [emulation version 1.30 is not between [1.31, 1.34.0]] | --emulated-version
            authorization-mode "Foo" is not a valid mode | --authorization-mode=Foo
            PostStartHook "rbac/bootstrap-roles" failed: Node RBAC api/all Foo timed out |
            unknown flag: --other |
            """)
    void findsTheSettingThatAnErrorNames(String error, String setting) {
        assertThat(Setting.namedBy(error, FLAGS).map(Setting::toString)).isEqualTo(Optional.ofNullable(setting));
    }

    @Test
    void removesOneEntryAndKeepsTheOthers() {
        List<String> flags = List.of("--v=2", "--feature-gates=A=true,B=false", "--feature-gates=A=true");

        assertThat(new Setting("feature-gates", "A=true").removeFrom(flags))
                .containsExactly("--v=2", "--feature-gates=B=false");
        assertThat(new Setting("feature-gates", "").removeFrom(flags)).containsExactly("--v=2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {apiServer: {}} | insecure-port | | kubeadm
            {apiServer: {extraArgs: {insecure-port: "0"}}} | insecure-port | |
            {certificatesDir: /etc/kubernetes/ssl, apiServer: {extraArgs: {insecure-port: "0"}}} | insecure-port | | Kubespray
            {certificatesDir: /etc/kubernetes/ssl, apiServer: {extraArgs: [{name: cloud-provider, value: x}]}} | cloud-provider | |
            {apiServer: {extraArgs: [{name: feature-gates, value: "A=true,B=true"}]}} | feature-gates | B=true |
            {apiServer: {extraArgs: [{name: feature-gates, value: "A=true"}]}} | feature-gates | B=true | kubeadm
            """)
    void knowsWhatTheInstallerDrops(String configuration, String flag, String entry, String installer) {
        var configMap = Json.object();
        configMap.putObject("data").put("ClusterConfiguration", configuration);

        assertThat(InstallerFlags.of(configMap).orElseThrow().droppedBy(new Setting(flag, entry == null ? "" : entry)))
                .isEqualTo(Optional.ofNullable(installer));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {} | --secure-port=6443 --authorization-mode=Node,RBAC --enable-admission-plugins=NodeRestriction |
            {} | --encryption_provider_config=/keys.yaml | not-in-kubeadm-config --encryption-provider-config
            {} | --authorization-mode=Node,RBAC,Webhook | not-in-kubeadm-config --authorization-mode=Webhook
            {} | --oidc-required-claim=a=1 --oidc-required-claim=b=2 | not-in-kubeadm-config --oidc-required-claim
            {certificatesDir: /etc/kubernetes/ssl} | --audit-log-path=/audit.log | not-in-inventory --audit-log-path
            {apiServer: {extraArgs: {profiling: false, runtime-config: ""}}} | --profiling=False --runtime-config= |
            {apiServer: {extraArgs: {feature-gates: A=true}}} | --feature-gates=A=true,B=true | not-in-kubeadm-config --feature-gates=B=true
            {apiServer: {extraArgs: {authorization-mode: RBAC}}} | --authorization-mode=Node,RBAC | not-in-kubeadm-config --authorization-mode=Node
            """)
    void warnsOfSettingsThatOnlyTheManifestHas(String configuration, String manifest, String warning) {
        var configMap = Json.object();
        configMap.putObject("data").put("ClusterConfiguration", configuration);

        assertThat(InstallerFlags.of(configMap).orElseThrow().lostFrom(List.of(manifest.split(" "))))
                .map(each -> each.message().code() + " " + each.subject())
                .isEqualTo(Optional.ofNullable(warning).stream().toList());
    }

    @Test
    void losingTheEncryptionFlagNamesItsConsequence() {
        assertThat(new InstallerFlags(List.of(), false)
                        .lostFrom(List.of("--encryption-provider-config=/keys", "--event-ttl=1h")))
                .map(each -> each.message().toString().contains("cannot read Secrets"))
                .containsExactly(true, false);
    }

    @Test
    void assumesNothingWithoutAKubeadmConfiguration() {
        assertThat(InstallerFlags.of(Json.object())).isEmpty();
    }
}
