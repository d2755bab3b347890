package dev.jangada.repair.hostfiles;

import static dev.jangada.repair.hostfiles.FakeFiles.CA;
import static dev.jangada.repair.hostfiles.FakeFiles.ENCRYPTION;
import static dev.jangada.repair.hostfiles.FakeFiles.KUBELET_CONFIG;
import static dev.jangada.repair.hostfiles.FakeFiles.MANIFESTS;
import static dev.jangada.repair.hostfiles.FakeFiles.PKI;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.restore.SavedPaths;
import dev.jangada.lab.pki.Authority;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.repair.Repairs;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.FakeCluster;
import dev.jangada.repair.diagnosis.FakeNode;
import dev.jangada.repair.diagnosis.HostBackup;
import dev.jangada.repair.diagnosis.Remedy;
import dev.jangada.repair.procedure.FakeAccess;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which files are blamed for a failure, when the backup must not be used, and what the repair plans. */
@Tag("gate")
@Tag("repair")
class BrokenFilesTest {
    private static final String API = "kube-apiserver";
    private static final String API_MANIFEST = MANIFESTS + "kube-apiserver.yaml";
    private static final String ETCD_MANIFEST = MANIFESTS + "etcd.yaml";

    private final FakeCluster cluster = FakeCluster.kubeadm(3);
    private final FakeNode node = cluster.node(1);
    private final List<FakeFiles> onHosts = new ArrayList<>();
    private final FakeFiles files;

    BrokenFilesTest() {
        for (FakeNode one : cluster.nodes) {
            FakeFiles saved = FakeFiles.kubeadm(one.name, one.address);
            onHosts.add(saved.copy());
            backUp(one, saved);
            cluster.with(new EtcdSettings.HasLog(one.name, "/var/lib/etcd/member/wal"), true);
        }
        files = onHosts.getFirst();
    }

    private void backUp(FakeNode one, FakeFiles saved) {
        cluster.backups.put(
                one.name, new HostBackup("backup:1", FakeCluster.NOW, new SavedPaths(saved, FakeFiles.PLACES)));
        cluster.with(new FileTree.InBackup(one.name), saved.read());
    }

    private Diagnosis diagnose() {
        for (FakeNode one : cluster.nodes) {
            FileTree tree = onHosts.get(cluster.nodes.indexOf(one)).read();
            cluster.with(new FileTree.OnHost(one.name, FakeFiles.PLACES), tree);
            one.pods.values().forEach(pod -> cluster.with(new FileTree.OnHost(one.name, pod.manifests()), tree));
        }
        return Diagnosis.of(cluster.observe(), List.of(new StrayManifests(), new BrokenFiles()));
    }

    private Cause cause() {
        List<Cause> causes = diagnose().causes();
        assertThat(causes).hasSize(1);
        return causes.getFirst();
    }

    private static RepairDraft emptyDraft() {
        return new RepairDraft(new FakeAccess(HostConnections.connect(List.of(), List.of(), _ -> {
            throw new AssertionError("no host is contacted");
        })));
    }

    private RepairDraft plan() {
        Diagnosis diagnosis = diagnose();
        assertThat(diagnosis.causes())
                .isNotEmpty()
                .allMatch(cause -> cause.repair().isPresent());
        RepairDraft draft = emptyDraft();
        new RestoreFiles().plan(diagnosis.causes(), diagnosis.observation(), draft);
        return draft;
    }

    /** Each step with its hosts and the paths or components of its parameters. */
    private List<String> steps() {
        return plan().steps().stream()
                .map(planned -> {
                    var step = (RepairStep) planned.type();
                    return step.type().code() + " " + planned.hosts() + " "
                            + Stream.of("paths", "components")
                                    .flatMap(field ->
                                            step.parameters().path(field).valueStream())
                                    .map(JsonNode::asText)
                                    .toList();
                })
                .toList();
    }

    private static String restores(String... paths) {
        return "restore-files [node1] " + List.of(paths);
    }

    private Message whyOutdated() {
        Remedy remedy = cause().remedy();
        assertThat(remedy).isInstanceOf(Remedy.Manual.class);
        assertThat(remedy.text().message()).isEqualTo(FilesMessage.OUTDATED);
        return ((LocalizedMessage)
                        Objects.requireNonNull(remedy.text().arguments().getFirst()))
                .message();
    }

    private void delete(String path, String program) {
        files.texts.remove(path);
        node.exits(program, "open " + path + ": no such file or directory");
    }

    private void deleteManifest(String program) {
        files.texts.remove(MANIFESTS + program + ".yaml");
        node.pods.remove(program);
    }

    private void reset() {
        files.texts.keySet().removeIf(path -> path.matches("/etc/kubernetes/(?!enc).*|/var/lib/kubelet/.*"));
        node.stop("kubelet").pods.clear();
        node.certificates.clear();
        cluster.with(new EtcdSettings.HasLog("node1", "/var/lib/etcd/member/wal"), false);
    }

    @Test
    void changesOnAHealthyOrOnlyStoppedNodeAreNoCause() {
        files.edit(API_MANIFEST, "2379", "2378");
        files.texts.remove(PKI + "apiserver.key");
        assertThat(diagnose().causes()).isEmpty();

        node.stop("kubelet", "etcd", API);
        assertThat(diagnose().causes()).isEmpty();
        assertThat(cluster.asked).isEmpty();
    }

    @Test
    void restoresOnlyTheFileThatTheErrorQuotes() {
        files.edit(API_MANIFEST, "--etcd-servers", "--etcd-server");
        files.edit(MANIFESTS + "kube-scheduler.yaml", "true", "false");
        files.texts.put(ENCRYPTION, FakeFiles.encryption("B"));
        files.pair(PKI + "apiserver", CA.server("renewed"));
        node.exits(API, "Error: unknown flag: --etcd-server");

        assertThat(cause().headline()).isEqualTo(FilesMessage.BROKEN_FILE.of("node1", API, API_MANIFEST, 2));
        assertThat(steps()).containsExactly(restores(API_MANIFEST), "restart [node1] [kube-apiserver]");
    }

    @Test
    void anEditIsNotBlamedForAnUnrelatedFailure() {
        files.edit(API_MANIFEST, "    - --etcd-servers", "    - --profiling=false\n    - --etcd-servers");
        files.edit(ETCD_MANIFEST, "10000", "20000\n    - --initial-cluster-state=existing");
        files.edit(KUBELET_CONFIG, "110", "200");
        node.exits(API, "error creating leases: context deadline exceeded")
                .exits("etcd", "failed to open database of existing member: invalid database")
                .exits(
                        "kubelet",
                        "running with swap on is not supported, please disable swap or set --fail-swap-on flag to false");

        assertThat(diagnose().causes()).isEmpty();
    }

    @Test
    void anEditIsNotBlamedOnceTheProgramRunsAgain() {
        files.edit(API_MANIFEST, "2379", "2378");
        node.exits(API, "error creating leases: context deadline exceeded")
                .pods
                .computeIfPresent(
                        API,
                        (_, pod) -> new StaticPod(
                                API,
                                pod.manifests(),
                                pod.flags(),
                                StaticPod.State.RUNNING,
                                1,
                                pod.lastError(),
                                false,
                                List.of()));

        assertThat(diagnose().causes()).isEmpty();
    }

    @Test
    void aWrongEtcdAddressOrImageIsBlamedWithoutBeingQuoted() {
        files.edit(API_MANIFEST, "2379", "2378");
        node.exits(API, "error creating leases: context deadline exceeded");
        files.edit(MANIFESTS + "kube-scheduler.yaml", "registry.k8s.io", "registry.k8s.oi");
        node.stop("kube-scheduler");

        assertThat(steps()).startsWith(restores(API_MANIFEST, MANIFESTS + "kube-scheduler.yaml"));
    }

    @Test
    void showsTheDiffOfAManifestButNeverOfAKey() {
        files.edit(API_MANIFEST, "--etcd-servers", "--etcd-server");
        files.texts.put(PKI + "apiserver.key", "overwritten");
        files.edit(ENCRYPTION, "kind:", "kind");
        node.exits(API, "Error: unknown flag: --etcd-server");

        RepairDraft draft = plan();

        assertThat(draft.warnings()).extracting(LocalizedMessage::message).containsExactly(FilesWarning.OLDER_KEYS);
        assertThat(Repairs.plan("id", diagnose(), draft.access()).toString())
                .contains("--etcd-server=", "apiserver.key")
                .doesNotContain("overwritten", "PRIVATE", "AAAA");
    }

    @Test
    void aKeyIsRestoredWithItsCertificateOnlyIfARenewalHasReplacedBoth() {
        delete(PKI + "apiserver.key", API);
        files.edit(PKI + "apiserver.crt", "-----END CERTIFICATE-----", "-----END CERTIFICATE-----\n");
        assertThat(steps()).startsWith(restores(PKI + "apiserver.key"));

        files.texts.put(PKI + "apiserver.crt", CA.server("renewed").certificatePem());
        assertThat(steps()).startsWith(restores(PKI + "apiserver.crt", PKI + "apiserver.key"));
        assertThat(plan().warnings())
                .extracting(LocalizedMessage::message)
                .containsExactly(FilesWarning.OLDER_CERTIFICATE);
    }

    @Test
    void theKeyOfAnotherCertificateIsBroken() {
        files.texts.put(PKI + "apiserver.key", CA.server("other").keyPem());
        node.exits(API, "tls: private key does not match public key");

        assertThat(steps()).startsWith(restores(PKI + "apiserver.key"));
    }

    @Test
    void aRotatedKubeletCertificateStays() {
        files.texts.put("/var/lib/kubelet/pki/current.pem", "->second.pem");
        files.texts.put("/var/lib/kubelet/pki/second.pem", CA.client("node1").keyPem());
        files.texts.remove("/var/lib/kubelet/pki/first.pem");
        delete(KUBELET_CONFIG, "kubelet");

        assertThat(steps()).containsExactly(restores(KUBELET_CONFIG), "restart [node1] [kubelet]");
    }

    @Test
    void whatTheRunningKubeletNeedsForItsRestartIsRestoredToo() {
        files.texts.remove(KUBELET_CONFIG);
        deleteManifest("kube-scheduler");

        assertThat(steps()).startsWith(restores(KUBELET_CONFIG, MANIFESTS + "kube-scheduler.yaml"));
    }

    @Test
    void whatAPodNeedsIsRestoredAlthoughTheKubeletCannotStartItYet() {
        files.texts.remove(PKI + "apiserver.key");
        node.stop(API);
        delete(KUBELET_CONFIG, "kubelet");

        assertThat(steps()).startsWith(restores(PKI + "apiserver.key", KUBELET_CONFIG));
    }

    @Test
    void etcdMembersThatAreDownStartTogether() {
        for (int number : List.of(1, 2)) {
            onHosts.get(number - 1).edit(ETCD_MANIFEST, "--snapshot-count", "--snapshots");
            cluster.node(number).exits("etcd", "flag provided but not defined: -snapshots");
        }

        assertThat(steps()).hasSize(3).endsWith("restart [node1, node2] [etcd]");
    }

    @Test
    void anUpgradeIsNotUndone() {
        deleteManifest(API);
        files.edit(MANIFESTS + "kube-scheduler.yaml", "v1.34.3", "v1.35.0");

        assertThat(whyOutdated()).isEqualTo(FilesMessage.UPGRADED);
    }

    @Test
    void anUpgradeOfAnotherNodeMattersOnlyAfterAReset() {
        onHosts.get(1).edit(API_MANIFEST, "v1.34.3", "v1.35.0");
        deleteManifest(API);
        assertThat(steps()).startsWith(restores(API_MANIFEST));

        reset();
        assertThat(whyOutdated()).isEqualTo(FilesMessage.UPGRADED);
    }

    @Test
    void aNewEncryptionKeyIsNotLost() {
        files.texts.put(ENCRYPTION, FakeFiles.encryption("B") + "broken: [");
        node.exits(API, "error while parsing file " + ENCRYPTION);
        assertThat(whyOutdated()).isEqualTo(FilesMessage.NEW_ENCRYPTION);

        delete(ENCRYPTION, API);
        assertThat(cause().repair()).isPresent();

        onHosts.get(2).texts.put(ENCRYPTION, FakeFiles.encryption("B"));
        assertThat(whyOutdated()).isEqualTo(FilesMessage.NEW_ENCRYPTION);
    }

    @Test
    void filesWithAFormerAddressAreNotRestored() {
        node.address = "10.0.1.1";
        delete(PKI + "apiserver.crt", API);

        assertThat(whyOutdated()).isEqualTo(FilesMessage.MOVED);
    }

    @Test
    void certificatesOfAFormerCaAreNotRestored() {
        onHosts.get(1).pair(PKI + "ca", Authority.create("new").self());
        delete(PKI + "apiserver.crt", API);

        assertThat(whyOutdated()).isEqualTo(FilesMessage.NEW_AUTHORITY);
    }

    @Test
    void etcdIsNotSentBackToItsFormerDataDirectory() {
        files.edit(ETCD_MANIFEST, "/var/lib/etcd", "/data/etcd\n    - --typo");
        node.exits("etcd", "flag provided but not defined: -typo");

        assertThat(whyOutdated()).isEqualTo(FilesMessage.DATA_MOVED);
    }

    @Test
    void aForgottenForceNewClusterIsNotRestored() {
        files.edit(ETCD_MANIFEST, "--snapshot-count=10000", "--force-new-cluster");
        backUp(node, files.copy());
        deleteManifest("etcd");

        assertThat(whyOutdated()).isEqualTo(FilesMessage.FORCES_NEW_CLUSTER);
    }

    @Test
    void aHostDoesNotGetTheIdentityOfAnother() {
        reset();
        files.texts.put("/etc/hostname", "database\n");

        assertThat(whyOutdated()).isEqualTo(FilesMessage.OTHER_HOST);
    }

    @Test
    void withoutAWorkingCopyThereIsAdvice() {
        deleteManifest(API);
        backUp(node, files.copy());
        assertThat(cause().remedy())
                .isEqualTo(
                        new Remedy.Manual(FilesMessage.NO_COPY.of("node1", 1, FilesMessage.FIX_BY_HAND.of("node1"))));

        cluster.backups.clear();
        reset();
        assertThat(cause().remedy())
                .isEqualTo(new Remedy.Manual(FilesMessage.NO_COPY.of("node1", 0, FilesMessage.JOIN_AGAIN.of("node1"))));
    }

    @Test
    void aResetHostGetsAllItsFilesButCannotCreateAClusterAndIsNotStarted() {
        reset();

        assertThat(cause().code()).isEqualTo(BrokenFiles.RESET);
        assertThat(steps())
                .singleElement()
                .asString()
                .contains(PKI + "etcd, ", PKI + "ca.key", "current.pem", "first.pem")
                .endsWith("kube-scheduler.yaml]")
                .doesNotContain(ENCRYPTION);
        assertThat(((RepairStep) plan().steps().getFirst().type()).parameters().path("joinOnly"))
                .extracting(JsonNode::asText)
                .containsExactly(ETCD_MANIFEST);
    }

    @Test
    void aMemberWithoutDataIsGuardedBeforeItsKeyReturns() {
        delete(PKI + "etcd/server.key", "etcd");
        cluster.with(new EtcdSettings.HasLog("node1", "/var/lib/etcd/member/wal"), false);

        assertThat(steps())
                .containsExactly(
                        "prevent-new-cluster [node1] [" + ETCD_MANIFEST + "]", restores(PKI + "etcd/server.key"));
    }

    @Test
    void theInitialClusterStateIsSetInEveryForm() {
        assertThat(EtcdSettings.joinOnly("  - \"--data-dir=/d\"\n  - --name=a\n"))
                .contains("  - \"--data-dir=/d\"\n  - --initial-cluster-state=existing\n  - --name=a\n");
        assertThat(EtcdSettings.joinOnly("- '--initial-cluster-state=new'\n"))
                .contains("- '--initial-cluster-state=existing'\n");
        assertThat(EtcdSettings.joinOnly("ETCD_DATA_DIR=/d\n#ETCD_INITIAL_CLUSTER_STATE=new"))
                .contains("ETCD_DATA_DIR=/d\n#ETCD_INITIAL_CLUSTER_STATE=new\nETCD_INITIAL_CLUSTER_STATE=existing\n");
        assertThat(EtcdSettings.joinOnly("ExecStart=/bin/etcd --data-dir=/d")).isEmpty();
    }

    @Test
    void aStrayCopyIsMovedUnlessItWorksAndDiffers() {
        String copy = API_MANIFEST + ".bak";
        List<String> steps = List.of("move-stray-manifests [node1] [" + copy + "]", "restart [node1] [kube-apiserver]");
        cluster.backups.clear();
        node.copyManifest(API, "kube-apiserver.yaml.bak");
        files.texts.put(copy, files.text(API_MANIFEST));
        assertThat(cause().isOutage()).isFalse();
        assertThat(steps()).isEqualTo(steps);

        files.edit(copy, "--etcd-servers", "--etcd-server");
        assertThat(cause().remedy()).isInstanceOf(Remedy.Manual.class);

        node.exits(API, "Error: unknown flag: --etcd-server");
        assertThat(cause().isOutage()).isTrue();
        assertThat(steps()).isEqualTo(steps);
    }

    @Test
    void aMemberWithoutDataIsGuardedWhileItRestarts() {
        node.exits("etcd", "no space left on device").isEtcdRestarting = true;
        cluster.with(new EtcdSettings.HasLog("node1", "/var/lib/etcd/member/wal"), false);
        RepairDraft draft = emptyDraft();
        RestoreFiles.preventNewClusters(cluster.observe(), List.of("node1"), draft);
        assertThat(draft.steps())
                .extracting(step -> ((RepairStep) step.type()).type().code())
                .containsExactly("prevent-new-cluster");
    }
}
