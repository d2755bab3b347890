package dev.jangada.drill.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.drill.programs.Program;
import dev.jangada.hosts.Distribution;
import dev.jangada.lab.pki.Authority;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("drills")
final class DrillFlagsTest {

    private final FakeSavedFiles files = new FakeSavedFiles();

    @Test
    void keepsUnknownFlagsAndOmitsWhatCallsOtherServers() {
        var flags = new DrillFlags(files.file("/etc/kubernetes/future.yaml", "a: b")
                .node(
                        "--future-config",
                        "/etc/kubernetes/future.yaml",
                        "--feature-gates=A=true",
                        "--feature_gates=B=true",
                        "--profiling",
                        "--etcd-prefix=/other",
                        "--oidc-issuer-url=https://issuer.invalid",
                        "--audit-log-path=/var/log/audit.log",
                        "--etcd-servers-overrides=/events#https://events.invalid",
                        "--authorization-mode=Node,Webhook,RBAC",
                        "--enable-admission-plugins=NodeRestriction,ImagePolicyWebhook",
                        "--disable-admission-plugins=Priority"));

        assertThat(flags.flags())
                .contains(
                        "--future-config=/files/host/etc/kubernetes/future.yaml",
                        "--feature-gates=A=true",
                        "--feature-gates=B=true",
                        "--profiling=true",
                        "--etcd-prefix=/other",
                        "--authorization-mode=Node,RBAC",
                        "--enable-admission-plugins=NodeRestriction",
                        "--disable-admission-plugins=Priority,MutatingAdmissionWebhook,ValidatingAdmissionWebhook,ImagePolicyWebhook")
                .noneMatch(flag -> flag.contains(".invalid") || flag.contains("audit"));
        assertThat(flags.changes()).contains("omitted --oidc-issuer-url", "set --authorization-mode=Node,RBAC");
        assertThat(flags.changedFlags())
                .containsExactly(
                        "--audit-log-path",
                        "--authorization-mode",
                        "--disable-admission-plugins",
                        "--enable-admission-plugins",
                        "--etcd-servers-overrides",
                        "--oidc-issuer-url");
    }

    @Test
    void onlyAConfigurationThatDiffersNeedsAStartOfItsOwn() {
        var served = new DrillFlags(files.node("--advertise-address=192.0.2.1", "--authorization-mode=Node,RBAC"));
        assertThat(DrillFlags.toLoad(files.node("--advertise-address=192.0.2.2", "--authorization-mode=Node,RBAC"))
                        .isSameAs(served))
                .isTrue();

        String policy = "--audit-policy-file=/etc/kubernetes/audit.yaml";
        DrillFlags first = DrillFlags.toLoad(
                files.file("/etc/kubernetes/audit.yaml", "rules: []").node(policy));
        assertThat(first.isSameAs(new DrillFlags(files.node(policy)))).isFalse();
        assertThat(first.isSameAs(DrillFlags.toLoad(files.node(policy)))).isTrue();
        assertThat(first.isSameAs(DrillFlags.toLoad(
                        files.file("/etc/kubernetes/audit.yaml", "rules: 1").node(policy))))
                .isFalse();
    }

    @Test
    void webhooksAreLoadedWithoutTheirCredentials() {
        files.file(
                        "/etc/kubernetes/authorization.yaml",
                        "authorizers: [{webhook: {connectionInfo: {kubeConfigFile: webhook.conf}}}]")
                .file("/etc/kubernetes/webhook.conf", "users: [{name: a, user: {token: marked, client-key: key}}]")
                .file("/etc/kubernetes/key", "marked");

        assertThat(DrillFlags.toLoad(files.node("--authorization-config=/etc/kubernetes/authorization.yaml"))
                        .files())
                .containsOnlyKeys(
                        "/files/host/etc/kubernetes/authorization.yaml", "/files/host/etc/kubernetes/webhook.conf")
                .allSatisfy((_, content) ->
                        assertThat(content).asString(StandardCharsets.UTF_8).doesNotContain("marked"));
    }

    @Test
    void noPrivateKeyOfTheClusterEntersTheSandbox() {
        String[] keyFlags = Stream.of(
                        "tls-private-key-file",
                        "etcd-keyfile",
                        "kubelet-client-key",
                        "proxy-client-key-file",
                        "service-account-signing-key-file",
                        "service-account-key-file")
                .map(flag -> "--" + flag + "=/etc/kubernetes/key")
                .toArray(String[]::new);
        files.file("/etc/kubernetes/key", Authority.create("ca").self().keyPem());

        assertThat(new DrillFlags(files.node(keyFlags)).files()).isEmpty();
        assertThat(DrillFlags.toLoad(files.node(keyFlags)).files()).isEmpty();
    }

    @Test
    void findsFilesThroughMountsAndLinksInAManifestFromWindows() {
        String manifest = """
                spec:
                  containers:
                  - command: [kube-apiserver]
                    args: ["--token-auth-file=$(DIRECTORY)/tokens.csv", --tls-cert-file=/etc/loop/a.crt]
                    env: [{name: DIRECTORY, value: /mounted}]
                    volumeMounts: [{name: pki, mountPath: /mounted}]
                  volumes: [{name: pki, hostPath: {path: /etc/kubernetes/pki}}]
                """;
        files.file(
                        Distribution.API_SERVER_MANIFEST,
                        manifest.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_16))
                .link("/etc/kubernetes/pki", "ssl")
                .link("/etc/loop", "loop")
                .file("/etc/kubernetes/ssl/tokens.csv", "");

        assertThat(RequiredFiles.of(BackedUpNode.of("node1", files).orElseThrow()))
                .containsExactly(
                        new RequiredFiles.RequiredFile("--token-auth-file", "/etc/kubernetes/pki/tokens.csv", true),
                        new RequiredFiles.RequiredFile("--tls-cert-file", "/etc/loop/a.crt", false));
    }

    @Test
    void requiresTheFilesThatConfigurationsReferTo() {
        files.file("/etc/kubernetes/admission.yaml", """
                        plugins:
                        - {name: PodSecurity, path: security.yaml}
                        - {name: ValidatingAdmissionWebhook, configuration: {kubeConfigFile: /etc/kubernetes/webhooks.conf}}
                        """)
                .file("/etc/kubernetes/authentication.yaml", "anonymous: {enabled: true, conditions: [{path: /livez}]}")
                .file("/etc/kubernetes/webhooks.conf", "users: [{name: a, user: {client-key: /srv/webhook.key}}]");

        assertThat(RequiredFiles.of(files.node(
                        "--admission-control-config-file=/etc/kubernetes/admission.yaml",
                        "--tls-sni-cert-key=/srv/a.crt,/srv/a.key:a.invalid,b.invalid",
                        "--runtime-config=api/all=true",
                        "--cert-dir=/var/run/kubernetes",
                        "--cors-allowed-origins=//example.invalid$",
                        "--authentication-config=/etc/kubernetes/authentication.yaml",
                        "--audit-policy-file=")))
                .filteredOn(file -> !file.isInBackup())
                .extracting(RequiredFiles.RequiredFile::hostPath)
                .containsExactly("/etc/kubernetes/security.yaml", "/srv/webhook.key", "/srv/a.crt", "/srv/a.key");
    }

    @Test
    void readsASystemdUnitUnlessItsFlagsAreInVariables() {
        String unit = "/etc/systemd/system/kube-apiserver.service";
        files.file(
                unit,
                "[Service]\nExecStart=/usr/bin/kube-apiserver \\\n# old\n  --v=2 \\\n  --runtime-config='api/all=true'\nRestart=always\n");
        assertThat(BackedUpNode.of("node1", files).orElseThrow().flags())
                .containsExactly(new Flag("v", "2"), new Flag("runtime-config", "api/all=true"));

        files.file(unit, "[Service]\nExecStart=/usr/bin/kube-apiserver --v=2 $OPTIONS\n");
        assertThat(BackedUpNode.of("node1", files).orElseThrow().hasFlags()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Error: unknown flag: --request-timeout-limit                                   | false
            Error: error while parsing encryption provider configuration file              | false
            F1226 10:00:00.000000 1 hooks.go:204] PostStartHook "rbac" failed: timed out   | true
            Error: unable to perform initial IP and Port allocation check                  | true
            Error: failed to create listener: bind: address already in use                 | true
            """)
    void tellsFaultsOfTheMachineFromFaultsOfTheBackup(String log, boolean isMachine) {
        assertThat(ServerExit.isCausedByMachine(
                        ServerExit.of(Program.API_SERVER, 1, log).reason()))
                .isEqualTo(isMachine);
    }
}
