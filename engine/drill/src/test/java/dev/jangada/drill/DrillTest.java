package dev.jangada.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.evidence.DrillRecord.State;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.backup.moment.Moment;
import dev.jangada.backup.moment.Moments;
import dev.jangada.backup.moment.UnrecordedChanges;
import dev.jangada.drill.check.CheckMessage;
import dev.jangada.drill.check.WriteCheck;
import dev.jangada.drill.controlplane.DrillControlPlane;
import dev.jangada.drill.programs.Program;
import dev.jangada.drill.programs.ProgramSource;
import dev.jangada.drill.report.DrillReport;
import dev.jangada.drill.report.DrillStep;
import dev.jangada.drill.report.Verdict;
import dev.jangada.drill.sandbox.Sandbox;
import dev.jangada.drill.sandbox.SandboxRequest;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.etcd.storage.mvcc.RecordEncoder;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeControlPlaneNode;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.workload.BulkLoader;
import dev.jangada.lab.workload.Workload;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problems;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.write.SnapshotWriter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drills of one cluster. Its API server is stopped after it was filled, so only a test changes its etcd, and only a drill can call a listener. */
@Tag("release")
@Tag("drills")
@Standalone
final class DrillTest {

    private static final String ENCRYPTION = "/etc/kubernetes/encryption.yaml";
    private static final String AUDIT_POLICY = "/etc/kubernetes/audit.yaml";
    private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=";
    private static final String OTHER_KEY = "ZmVkY2JhOTg3NjU0MzIxMGZlZGNiYTk4NzY1NDMyMTA=";
    private static final String WITH_KEYS = "--encryption-provider-config=" + ENCRYPTION;

    private static ControlPlane cluster;
    private static DrillLab lab;
    private static ServerSocketChannel listener;
    private static String listenerUrl;

    private final List<String> keysOfTest = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        Path keys = Files.writeString(directory.resolve("keys.yaml"), encryption(aesgcm(KEY)));
        cluster = ControlPlane.start(
                options -> options.withoutControllerManager().apiServerFlags("--encryption-provider-config=" + keys));
        lab = new DrillLab(directory, cluster);
        BulkLoader.load(cluster, new Workload(23, 400), 4);
        cluster.api()
                .post(
                        "/api/v1/namespaces/default/secrets",
                        json("{'metadata': {'name': 'encrypted'}, 'stringData': {'a': 'b'}}"));
        cluster.apiServer().kill();
        listener = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        listener.configureBlocking(false);
        listenerUrl = "https://127.0.0.1:" + listener.socket().getLocalPort();
    }

    @AfterAll
    static void stop() throws IOException {
        try (var _ = cluster;
                var _ = lab) {
            listener.close();
        }
    }

    @BeforeEach
    void resetNode() {
        lab.node().write(ENCRYPTION, encryption(aesgcm(KEY)));
        lab.node().writeIdentity("apiserver", cluster.authority().server("kube-apiserver", "kubernetes"));
        lab.node().writeIdentity("apiserver-kubelet-client", cluster.authority().client("kubelet-client"));
        lab.node().writeManifest(WITH_KEYS);
    }

    @AfterEach
    void deleteKeys() {
        keysOfTest.forEach(cluster.etcd().gateway()::delete);
    }

    @Test
    void provesABackupWithoutCallingAnyOtherServer() throws IOException {
        putCallers();
        putWidgets();
        put(
                "podpresets/default/old",
                "{'apiVersion': 'settings.k8s.io/v1alpha1', 'kind': 'PodPreset', 'metadata': {'name': 'old', 'namespace': 'default'}}");
        lab.node().write("/etc/kubernetes/authentication.yaml", """
                apiVersion: apiserver.config.k8s.io/v1beta1
                kind: AuthenticationConfiguration
                anonymous: {enabled: true}
                jwt:
                - issuer: {url: "%s", audiences: [kubernetes]}
                  claimMappings: {username: {claim: sub, prefix: ""}}
                """.formatted(listenerUrl));
        lab.node().write("/etc/kubernetes/authorization.yaml", """
                apiVersion: apiserver.config.k8s.io/v1beta1
                kind: AuthorizationConfiguration
                authorizers:
                - type: Webhook
                  name: policy
                  webhook:
                    timeout: 3s
                    subjectAccessReviewVersion: v1
                    failurePolicy: Deny
                    connectionInfo: {type: KubeConfigFile, kubeConfigFile: /etc/kubernetes/webhook.conf}
                - {type: RBAC, name: rbac}
                """);
        lab.node().write("/etc/kubernetes/webhook.conf", """
                clusters: [{name: a, cluster: {server: "%s", certificate-authority: webhook-ca.crt}}]
                users: [{name: a, user: {client-key: webhook.key}}]
                contexts: [{name: a, context: {cluster: a, user: a}}]
                current-context: a
                """.formatted(listenerUrl));
        lab.node()
                .write(
                        "/etc/kubernetes/webhook-ca.crt",
                        cluster.authority().self().certificatePem());
        lab.node()
                .write(
                        "/etc/kubernetes/webhook.key",
                        cluster.authority().client("webhook").keyPem());
        lab.node().write(AUDIT_POLICY, auditPolicy("v1"));
        lab.node()
                .write(
                        "/etc/kubernetes/tracing.yaml",
                        "apiVersion: apiserver.config.k8s.io/v1beta1\nkind: TracingConfiguration\n");
        lab.node().write("/etc/kubernetes/egress.yaml", """
                apiVersion: apiserver.k8s.io/v1beta1
                kind: EgressSelectorConfiguration
                egressSelections:
                - {name: cluster, connection: {proxyProtocol: GRPC, transport: {uds: {udsName: /nonexistent/proxy.sock}}}}
                - {name: etcd, connection: {proxyProtocol: GRPC, transport: {uds: {udsName: /nonexistent/proxy.sock}}}}
                """);
        lab.node().write("/etc/kubernetes/admission.yaml", """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AdmissionConfiguration
                plugins: [{name: EventRateLimit, path: /etc/kubernetes/limits.yaml}]
                """);
        lab.node().write("/etc/kubernetes/limits.yaml", """
                apiVersion: eventratelimit.admission.k8s.io/v1alpha1
                kind: Configuration
                limits: [{type: Server, qps: 50, burst: 100}]
                """);
        lab.node().write("/opt/auth/tokens.csv", "token,user,1\n");
        lab.node()
                .writeManifest(
                        WITH_KEYS,
                        "--token-auth-file=/opt/auth/tokens.csv",
                        "--etcd-servers=" + cluster.etcd().endpoint(),
                        "--authorization-mode=",
                        "--audit-policy-file=" + AUDIT_POLICY,
                        "--audit-log-path=/var/log/kubernetes/audit.log",
                        "--audit-webhook-config-file=/etc/kubernetes/webhook.conf",
                        "--audit-webhook-mode=blocking-strict",
                        "--authentication-token-webhook-config-file=/etc/kubernetes/webhook.conf",
                        "--tracing-config-file=/etc/kubernetes/tracing.yaml",
                        "--egress-selector-config-file=/etc/kubernetes/egress.yaml",
                        "--authentication-config=/etc/kubernetes/authentication.yaml",
                        "--authorization-config=/etc/kubernetes/authorization.yaml",
                        "--admission-control-config-file=/etc/kubernetes/admission.yaml",
                        "--enable-admission-plugins=EventRateLimit,ValidatingAdmissionWebhook",
                        "--service-cluster-ip-range=10.96.0.0/12");
        Backup backup = lab.backup();
        JsonNode keys = objectKeys();
        JsonNode members = cluster.etcd().gateway().memberList().path("members");

        try (Drill drill = lab.drill(backup)) {
            DrillReport report = drill.report();
            assertThat(report.verdict()).as("%s", report).isEqualTo(Verdict.PASSED);
            assertThat(codes(report, State.PASSED))
                    .containsExactly(
                            "backup-read",
                            "files-present",
                            "hash-equal",
                            "api-server-started",
                            "configuration-loaded",
                            "keys-returned",
                            "objects-equal",
                            "decrypted",
                            "written",
                            "token-key-matches",
                            "token-accepted",
                            "certificates-valid");
            assertThat(codes(report, State.NOT_CHECKED))
                    .containsExactly(
                            "etcd-flags",
                            "flags-changed",
                            "not-served",
                            "needs-webhook",
                            "no-stored-tokens",
                            "workloads");
            assertThat(arguments(report, DrillMessage.FLAGS_CHANGED).getFirst())
                    .asString()
                    .contains("--audit-policy-file", "--authorization-config", "--etcd-servers", "--tls-cert-file")
                    .doesNotContain("--token-auth-file", "--encryption-provider-config");
            assertThat(arguments(report, CheckMessage.NOT_SERVED)).containsExactly(1L, "podpresets.settings.k8s.io");
            assertThat(arguments(report, CheckMessage.NEEDS_WEBHOOK)).containsExactly(1L, "widgets.drill.example.com");
            // All but the PodPreset and the Widget, and none of the objects that the API server wrote at its start.
            long objects = lab.backups().manifest(backup).objects() - 2;
            assertThat(report.counts().objects()).isEqualTo(objects);
            assertThat(report.counts().equal()).isEqualTo(objects);
            assertThat(report.steps())
                    .extracting(DrillReport.StepTime::step)
                    .containsExactlyElementsOf(EnumSet.complementOf(EnumSet.of(DrillStep.RESTORE_OBJECTS)));

            DrillControlPlane plane = drill.controlPlane().orElseThrow();
            Path kubeconfig = Files.writeString(lab.workFolder().resolve("kubeconfig"), plane.kubeconfig());
            try (LiveSource copy =
                    LiveCluster.open(new KubeconfigContext(Optional.of(kubeconfig), Optional.empty(), "drill"))) {
                assertThat(copy.provenance().clusterUid())
                        .isPresent()
                        .isEqualTo(lab.backups().manifest(backup).clusterUid());
            }
            Files.delete(kubeconfig);
        }

        assertThat(listener.accept()).isNull();
        assertThat(objectKeys()).isEqualTo(keys);
        assertThat(cluster.etcd().gateway().memberList().path("members")).isEqualTo(members);
        assertThat(lab.workFolder()).isEmptyDirectory();
    }

    @Test
    void reportsEveryFaultOfABackup() {
        putConfigMap("changed", "old");
        putConfigMap("deleted", "old");
        Backup earlier = lab.backup();
        putConfigMap("changed", "new");
        putConfigMap("added", "new");
        cluster.etcd().gateway().delete("/registry/configmaps/default/deleted");
        put(
                "poddisruptionbudgets/default/alpha",
                "{'apiVersion': 'policy/v1alpha1', 'kind': 'PodDisruptionBudget', 'metadata': {'name': 'alpha', 'namespace': 'default'}}");
        lab.node().write(ENCRYPTION, encryption(aesgcm(OTHER_KEY)));
        Instant expired = Instant.parse("2021-01-01T00:00:00Z");
        lab.node().writeIdentity("apiserver-kubelet-client", cluster.authority().client("old", Instant.EPOCH, expired));
        lab.node().writeManifest(WITH_KEYS, "--token-auth-file=/srv/tokens.csv");

        try (Drill drill = lab.drill(withObjectsOf(earlier, lab.backup()))) {
            DrillReport report = drill.report();
            assertThat(report.obstacle()).isEmpty();
            assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
            assertThat(codes(report, State.FAILED))
                    .as("%s", report)
                    .containsExactly(
                            "file-missing", "unreadable", "objects-differ", "not-decrypted", "certificate-expired");
            assertThat(arguments(report, CheckMessage.FILE_MISSING))
                    .containsExactly("/srv/tokens.csv", DrillLab.NODE, "--token-auth-file");
            assertThat(arguments(report, CheckMessage.UNREADABLE))
                    .startsWith(1L, "poddisruptionbudgets.policy", "default/alpha");
            assertThat(arguments(report, CheckMessage.UNREADABLE).getLast())
                    .asString()
                    .contains("policy/v1alpha1");
            assertThat(arguments(report, CheckMessage.OBJECTS_DIFFER))
                    .startsWith(3L, "configmaps", "default/added, default/changed, default/deleted");
            assertThat(arguments(report, CheckMessage.NOT_DECRYPTED).get(2))
                    .asString()
                    .contains("default/encrypted");
            assertThat(arguments(report, CheckMessage.CERTIFICATE_EXPIRED))
                    .containsExactly(
                            FakeControlPlaneNode.PKI + "/apiserver-kubelet-client.crt", DrillLab.NODE, expired);
            assertThat(report.toString()).doesNotContain(OTHER_KEY);
        }
    }

    @Test
    @Tag("nightly")
    void namesAMissingEncryptionFlag() {
        lab.node().writeManifest();
        try (Drill drill = lab.drill(lab.backup())) {
            assertThat(codes(drill.report(), State.FAILED))
                    .as("%s", drill.report())
                    .containsExactly("no-encryption-flag");
            assertThat(arguments(drill.report(), CheckMessage.NO_ENCRYPTION_FLAG))
                    .contains("secrets")
                    .endsWith("aesgcm:v1:key1", DrillLab.NODE);
        }
    }

    @Test
    void quotesAnApiServerThatRefusesItsFlags() {
        lab.node().writeManifest(WITH_KEYS, "--feature-gates=RemovedLongAgo=true");
        try (Drill drill = lab.drill(lab.backup())) {
            assertThat(codes(drill.report(), State.FAILED)).containsExactly("start-failed");
            assertThat(arguments(drill.report(), DrillMessage.START_FAILED).getLast())
                    .asString()
                    .contains("RemovedLongAgo");
            assertThat(drill.controlPlane()).isEmpty();
        }
    }

    /** A running API server does not notice such an edit; its next start does. */
    @Test
    void failsIfTheApiServerRefusesAConfigurationThatADrillDoesNotUse() {
        lab.node().write(AUDIT_POLICY, auditPolicy("v1beta1"));
        lab.node().writeManifest(WITH_KEYS, "--audit-policy-file=" + AUDIT_POLICY);

        try (Drill drill = lab.drill(lab.backup())) {
            assertThat(codes(drill.report(), State.FAILED))
                    .as("%s", drill.report())
                    .containsExactly("start-failed");
            assertThat(arguments(drill.report(), DrillMessage.START_FAILED).getLast())
                    .asString()
                    .contains("audit.k8s.io/v1beta1");
            assertThat(codes(drill.report(), State.PASSED))
                    .as("the drill continues")
                    .contains("objects-equal");
        }
    }

    @Test
    @Tag("nightly")
    void failsIfTheApiServerDoesNotKnowAFlagThatADrillOmits() {
        lab.node().writeManifest(WITH_KEYS, "--logtostderr=true");

        try (Drill drill = lab.drill(lab.backup())) {
            assertThat(codes(drill.report(), State.FAILED))
                    .as("%s", drill.report())
                    .containsExactly("start-failed");
            assertThat(arguments(drill.report(), DrillMessage.START_FAILED).getLast())
                    .asString()
                    .contains("--logtostderr");
        }
    }

    @Test
    void withoutHostFilesOnlyTheObjectsAreDrilled() {
        assertThat(Drill.isOfObjects(lab.backups(), lab.backup(true, false))).isTrue();
    }

    @Test
    void cannotRunWithTooLittleMemory() {
        DrillPlace usual = DrillLab.place("kube-apiserver");
        var small = new DrillPlace() {
            @Override
            public Sandbox open(long databaseBytes) {
                return Sandbox.local(
                        new SandboxRequest(databaseBytes, Duration.ofMinutes(10), OptionalLong.of(48 << 20)));
            }

            @Override
            public ProgramSource source(Program program) {
                return usual.source(program);
            }
        };
        assertThat(obstacle(lab.backup(), small).code()).isEqualTo("out-of-memory");
    }

    @Test
    void aMissingPackIsAFinding(@TempDir Path directory) throws IOException {
        Backup backup = lab.backup();
        Path copy = directory.resolve("repository");
        try (Repository target = Repository.init(
                        new LocalBackend(copy), DrillLab.PASSPHRASE.toCharArray(), DrillLab.options())
                .repository()) {
            var _ = lab.backups().repository().copyTo(target, List.of(backup.id()), _ -> {}, (_, problem) -> {
                throw problem;
            });
        }
        try (Stream<Path> packs = Files.walk(copy.resolve("data"))) {
            Files.delete(packs.filter(Files::isRegularFile)
                    .max(Comparator.comparingLong(pack -> pack.toFile().length()))
                    .orElseThrow());
        }
        try (Repository damaged =
                        Repository.open(new LocalBackend(copy), DrillLab.PASSPHRASE.toCharArray(), DrillLab.options());
                Drill drill = run(new Backups(damaged), backup, Optional.empty())) {
            assertThat(codes(drill.report(), State.FAILED))
                    .as("%s", drill.report())
                    .containsExactly("backup-damaged");
        }
    }

    @Test
    @Tag("nightly")
    void theSandboxAloneKeepsWebhooksAndIssuersFromBeingCalled() throws IOException {
        putCallers();
        try (Drill drill = lab.drill(lab.backup())) {
            DrillControlPlane plane = drill.controlPlane().orElseThrow();
            List<String> flags = Stream.concat(
                            plane.flags().stream().filter(flag -> !flag.startsWith("--disable-admission-plugins")),
                            Stream.of("--oidc-issuer-url=" + listenerUrl, "--oidc-client-id=kubernetes"))
                    .toList();
            assertThat(plane.restartApiServer(plane.apiServer(), flags)).isEmpty();
            plane.awaitReady();

            assertThatThrownBy(new WriteCheck(plane)::secret)
                    .satisfies(Problems.hasProblem(CheckMessage.REQUEST_FAILED))
                    .hasMessageContainingAll("all.drill.example.com", "connection refused");
        }
        assertThat(listener.accept()).isNull();
    }

    @Test
    @Tag("nightly")
    void valuesOfAKmsPluginAreNotChecked() {
        keysOfTest.add("/registry/secrets/default/by-kms");
        cluster.etcd()
                .gateway()
                .put(keysOfTest.getLast(), "k8s:enc:kms:v2:vault:data".getBytes(StandardCharsets.UTF_8));
        lab.node()
                .write(
                        ENCRYPTION,
                        encryption("{kms: {apiVersion: v2, name: vault, endpoint: 'unix:///nonexistent/kms.sock'}}, "
                                + aesgcm(KEY)));
        try (Drill drill = lab.drill(lab.backup())) {
            assertThat(drill.report().verdict()).as("%s", drill.report()).isEqualTo(Verdict.PASSED);
            assertThat(arguments(drill.report(), CheckMessage.NEEDS_KMS)).containsExactly(1L, "secrets");
            assertThat(codes(drill.report(), State.PASSED))
                    .contains("configuration-loaded", "decrypted", "written", "token-accepted");
        }
    }

    @Test
    @Tag("nightly")
    void whatAnotherVersionRefusesIsNoFinding() {
        lab.node().writeManifest(WITH_KEYS, "--shutdown-watch-termination-grace-period=1s");
        assertThat(obstacle(lab.backup(), DrillLab.place("kube-apiserver-1.17")))
                .isEqualTo(DrillMessage.OTHER_VERSION);
    }

    @Test
    @Tag("nightly")
    void provesASnapshotThatIsCompactedAtItsRevision() {
        putConfigMap("last", "value");
        cluster.etcd().compact();
        try (Drill drill = lab.drill(lab.backup())) {
            assertThat(drill.report().verdict()).as("%s", drill.report()).isEqualTo(Verdict.PASSED);
            assertThat(codes(drill.report(), State.PASSED)).contains("hash-equal");
        }
    }

    @Test
    @Tag("nightly")
    void provesAMoment(@TempDir Path spool) {
        Backup backup = lab.backup();
        BackupManifest manifest = lab.backups().manifest(backup);
        EtcdSnapshotInfo snapshot = manifest.etcd().orElseThrow();
        long revision = snapshot.revision() + 1;
        ChangeWriter writer = ChangeWriter.open(
                lab.backups().repository(), DrillLab.CLUSTER, spool, ChangeWriter.DEFAULT_SPOOL_BYTES);
        writer.begin(snapshot.clusterId(), snapshot.revision(), backup.time());
        writer.base(backup, snapshot.revision());
        byte[] key = "/registry/configmaps/default/later".getBytes(StandardCharsets.UTF_8);
        byte[] record = RecordEncoder.put(key, revision, revision, 1, Json.bytes(json(configMap("later", "value"))), 0);
        writer.append(List.of(Change.put(revision, 0, record, Instant.now())));
        writer.flush();

        try (Moment moment = new Moments(
                                lab.backups(), DrillLab.CLUSTER, Optional.of(backup), UnrecordedChanges.NONE, _ -> {})
                        .at(revision);
                Drill drill = run(lab.backups(), backup, Optional.of(moment))) {
            assertThat(drill.report().verdict()).as("%s", drill.report()).isEqualTo(Verdict.PASSED);
            assertThat(codes(drill.report(), State.PASSED)).contains("hash-equal");
            assertThat(drill.report().revision()).isEqualTo(revision);
            assertThat(drill.report().counts().equal()).isEqualTo(manifest.objects() + 1);
        }
    }

    /** An admission webhook for everything and an aggregated API, both at the listener. */
    private void putCallers() {
        put("validatingwebhookconfigurations/all", """
                {'apiVersion': 'admissionregistration.k8s.io/v1', 'kind': 'ValidatingWebhookConfiguration', 'metadata': {'name': 'all'},
                 'webhooks': [{'name': 'all.drill.example.com', 'clientConfig': {'url': '%s'}, 'failurePolicy': 'Fail', 'sideEffects': 'None',
                  'admissionReviewVersions': ['v1'],
                  'rules': [{'apiGroups': ['*'], 'apiVersions': ['*'], 'operations': ['*'], 'resources': ['*']}]}]}""".formatted(listenerUrl));
        put("services/specs/default/listener", """
                {'apiVersion': 'v1', 'kind': 'Service', 'metadata': {'name': 'listener', 'namespace': 'default'},
                 'spec': {'type': 'ExternalName', 'externalName': '127.0.0.1'}}""");
        put("apiregistration.k8s.io/apiservices/v1.aggregated.example.com", """
                {'apiVersion': 'apiregistration.k8s.io/v1', 'kind': 'APIService', 'metadata': {'name': 'v1.aggregated.example.com'},
                 'spec': {'group': 'aggregated.example.com', 'version': 'v1', 'groupPriorityMinimum': 100, 'versionPriority': 1,
                  'insecureSkipTLSVerify': true, 'service': {'namespace': 'default', 'name': 'listener', 'port': %d}}}""".formatted(
                        listener.socket().getLocalPort()));
    }

    /** A CRD with a conversion webhook, and an object in its storage version, in another served one, and in one that is not served. */
    private void putWidgets() {
        String schema =
                "'schema': {'openAPIV3Schema': {'type': 'object', 'x-kubernetes-preserve-unknown-fields': true}}";
        String names = "{'plural': 'widgets', 'singular': 'widget', 'kind': 'Widget', 'listKind': 'WidgetList'}";
        put("apiextensions.k8s.io/customresourcedefinitions/widgets.drill.example.com", """
                {'apiVersion': 'apiextensions.k8s.io/v1', 'kind': 'CustomResourceDefinition', 'metadata': {'name': 'widgets.drill.example.com', 'uid': 'w'},
                 'spec': {'group': 'drill.example.com', 'scope': 'Cluster', 'names': %1$s,
                  'conversion': {'strategy': 'Webhook', 'webhook': {'clientConfig': {'url': '%3$s'}, 'conversionReviewVersions': ['v1']}},
                  'versions': [{'name': 'v3', 'served': true, 'storage': false, %2$s}, {'name': 'v2', 'served': true, 'storage': true, %2$s},
                   {'name': 'v1', 'served': false, 'storage': false, %2$s}]},
                 'status': {'acceptedNames': %1$s, 'storedVersions': ['v1', 'v2', 'v3'],
                  'conditions': [{'type': 'NamesAccepted', 'status': 'True'}, {'type': 'Established', 'status': 'True'}]}}""".formatted(
                        names, schema, listenerUrl));
        for (String version : List.of("v1", "v2", "v3")) {
            put(
                    "drill.example.com/widgets/" + version,
                    "{'apiVersion': 'drill.example.com/%1$s', 'kind': 'Widget', 'metadata': {'name': '%1$s'}, 'size': 1.50}"
                            .formatted(version));
        }
    }

    private void putConfigMap(String name, String value) {
        put("configmaps/default/" + name, configMap(name, value));
    }

    private static String configMap(String name, String value) {
        return "{'apiVersion': 'v1', 'kind': 'ConfigMap', 'metadata': {'name': '%s', 'namespace': 'default'}, 'data': {'a': '%s'}}"
                .formatted(name, value);
    }

    private void put(String key, String object) {
        keysOfTest.add("/registry/" + key);
        cluster.etcd().gateway().put(keysOfTest.getLast(), Json.bytes(json(object)));
    }

    private static JsonNode json(String text) {
        return KubeYaml.read(text.replace('\'', '"'));
    }

    /** Without the keys that expire by themselves. */
    private static JsonNode objectKeys() {
        return ((ArrayNode) cluster.etcd().gateway().range("/registry/").path("kvs")).removeIf(key -> key.has("lease"));
    }

    private static String encryption(String providers) {
        return """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [secrets], providers: [%s, {identity: {}}]}]
                """.formatted(providers);
    }

    private static String auditPolicy(String version) {
        return "apiVersion: audit.k8s.io/" + version + "\nkind: Policy\nrules: [{level: Metadata}]\n";
    }

    private static String aesgcm(String key) {
        return "{aesgcm: {keys: [{name: key1, secret: '" + key + "'}]}}";
    }

    /** What a wrong reuse of unchanged objects would store: a backup whose objects are those of an earlier one. */
    private static Backup withObjectsOf(Backup earlier, Backup backup) {
        Repository repository = lab.backups().repository();
        try (SnapshotWriter writer = repository.write()) {
            for (Node node : repository.tree(backup.tree()).root().nodes()) {
                boolean isObjects = node.name().equals(BackupLayout.OBJECTS);
                writer.root()
                        .entry(
                                isObjects
                                        ? repository
                                                .tree(earlier.tree())
                                                .find(node.name())
                                                .orElseThrow()
                                        : node);
            }
            Snapshot old = backup.snapshot();
            var written = writer.finish(tree -> new Snapshot(
                    old.time(), tree, old.parent(), old.paths(), old.host(), old.user(), old.tags(), old.program()));
            return lab.backups().find(written.id().toString(), Optional.empty());
        }
    }

    private static Drill run(Backups backups, Backup backup, Optional<Moment> moment) {
        return Drill.run(
                new DrillRequest(
                        backups, backup, moment, DrillLab.place("kube-apiserver"), lab.workFolder(), Instant.now()),
                DrillListener.NONE);
    }

    private static Message obstacle(Backup backup, DrillPlace place) {
        try (Drill drill = lab.drill(backup, place)) {
            assertThat(drill.report().verdict()).as("%s", drill.report()).isEqualTo(Verdict.COULD_NOT_RUN);
            return drill.report().obstacle().orElseThrow().message();
        }
    }

    static List<String> codes(DrillReport report, State state) {
        return report.results(state).stream()
                .map(result -> result.message().code())
                .toList();
    }

    private static List<Object> arguments(DrillReport report, Message message) {
        return report.results().stream()
                .filter(result -> result.message().message().equals(message))
                .flatMap(result -> result.message().arguments().stream())
                .map(Objects::requireNonNull)
                .toList();
    }
}
