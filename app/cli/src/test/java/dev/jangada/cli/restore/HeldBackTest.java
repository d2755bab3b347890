package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With default options, a restore starts nothing in a state that is known to be wrong. Real API servers, without kubelets. */
@Tag("release")
@Tag("restore")
@Standalone
@Timeout(600)
class HeldBackTest {
    private static final String SHOP = """
            {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {kustomize.toolkit.fluxcd.io/name: apps}}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: db, namespace: shop}, spec: {ports: [{port: 5432}]}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: shop}, data: {URL: "postgres://db.shop.svc/shop"}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: cleaner, namespace: shop}, data: {NAMESPACE: shop}}
            ---
            {apiVersion: apps/v1, kind: Deployment,
             metadata: {name: web, namespace: shop, labels: {app.kubernetes.io/instance: shop},
               annotations: {argocd.argoproj.io/tracking-id: "shop:apps/Deployment:shop/web"}},
             spec: {replicas: 2, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
               spec: {containers: [{name: c, image: web, envFrom: [{configMapRef: {name: settings}}]}]}}}}
            ---
            {apiVersion: batch/v1, kind: CronJob, metadata: {name: clean, namespace: shop},
             spec: {schedule: "0 0 1 1 *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never,
               containers: [{name: c, image: web, envFrom: [{configMapRef: {name: cleaner, optional: true}}]}]}}}}}}
            ---
            {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web, namespace: shop},
             spec: {rules: [{host: shop.example.org}]}}
            """;
    private static final String DATABASE = """
            {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks}, provisioner: disks.example.org}
            ---
            {apiVersion: v1, kind: PersistentVolume,
             metadata: {name: disk, annotations: {pv.kubernetes.io/provisioned-by: disks.example.org}},
             spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: disks,
               persistentVolumeReclaimPolicy: Delete, csi: {driver: disks.example.org, volumeHandle: production},
               claimRef: {namespace: shop, name: data-db-0}}}
            ---
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-0, namespace: shop},
             spec: {storageClassName: disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: disk}}
            ---
            {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: shop},
             spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}},
                 spec: {containers: [{name: c, image: postgres}]}},
               volumeClaimTemplates: [{metadata: {name: data},
                 spec: {storageClassName: disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}
            """;
    private static final String RESTORE = "restore --from backup:latest -n shop --yes ";
    private static final String REPLICAS = "get deploy/web sts/db -n shop -o=jsonpath={.items[*].spec.replicas}";
    private static final String POLICY = "get pv/disk -o=jsonpath={.spec.persistentVolumeReclaimPolicy}";

    @TempDir
    Path home;

    @AutoClose
    private final ControlPlane production = ControlPlane.start(options -> options.withoutControllerManager());

    @BeforeEach
    void setUp() throws IOException {
        create(SHOP);
        Files.copy(
                production.kubeconfig(),
                Files.createDirectories(home.resolve(".kube")).resolve("config"));
        exits(
                0,
                "config init %s --cluster prod -r %s --password-file %s"
                        .formatted(home.resolve("jangada.yaml"), home.resolve("backups"), home.resolve("key")));
    }

    @Test
    void aCopyNeverReachesItsOriginal() {
        exits(0, "backup create");
        String copy = RESTORE + "--namespace-mapping shop=staging";
        String state =
                "get cm/settings deploy/web cronjob/clean -n staging -o=jsonpath={..URL},{..spec.replicas},{..suspend}";

        String id = idToForce(exits(3, copy));

        assertThat(kubectl(production, state)).isEqualTo("postgres://db.staging.svc/shop,2,true");
        assertThat(kubectl(production, "get ingress -n staging -o=name")).isEmpty();
        assertThat(kubectl(production, "get ns/staging deploy/web -n staging -o=json"))
                .contains("app.kubernetes.io/instance")
                .doesNotContain("tracking-id", "fluxcd");
        assertThat(exits(3, copy)).contains("--force");
        exits(3, copy + " --existing replace");
        exits(5, "restore start --yes " + id);
        assertThat(kubectl(production, state)).endsWith(",true");

        assertThat(exits(0, "restore report " + id)).contains("restore start " + id);

        exits(0, "restore start --force --yes " + id);

        assertThat(kubectl(production, state)).endsWith(",2,false");
        assertThat(exits(0, "restore report " + id)).doesNotContain("restore start " + id);
        assertThat(kubectl(production, "get ingress/web -n staging -o=jsonpath={..host}"))
                .isEqualTo("shop.example.org");
        assertThat(exits(0, "diff backup:latest live -n shop")).contains("No differences");
    }

    @Test
    void aRepeatedRestoreSuggestsTheOptionsThatItNeeds() {
        exits(0, "backup create");
        String copy = RESTORE + "--namespace-mapping shop=staging ";
        exits(3, copy);

        assertThat(exits(3, copy)).containsIgnoringWhitespaces("add: --existing replace --force");
        exits(0, copy + "--existing replace --force");
        assertThat(kubectl(production, "get cronjob/clean -n staging -o=jsonpath={.spec.suspend}"))
                .isEqualTo("false");

        kubectl(production, "delete ingress/web -n staging");
        assertThat(exits(3, copy + "ingress/web")).containsIgnoringWhitespaces("add: --force");
        exits(0, copy + "ingress/web --force");
        assertThat(kubectl(production, "get ingress -n staging -o=name")).isNotEmpty();
    }

    @Test
    void aRefreshKeepsTheHostOfTheCopy() {
        kubectl(production, "delete cm/cleaner -n shop");
        exits(0, "backup create");
        String copy = RESTORE + "--namespace-mapping shop=staging";
        exits(0, copy + " --map host:example.org=example.net,service:shop=shop");

        exits(3, copy + " --existing replace --map service:shop=shop");

        assertThat(kubectl(production, "get ingress/web cm/settings -n staging -o=jsonpath={..host},{..URL}"))
                .isEqualTo("shop.example.net,postgres://db.shop.svc/shop");
    }

    @Test
    void anotherClusterNeitherWritesToNorOwnsTheDisk() throws IOException {
        create(DATABASE);
        exits(0, "backup create");
        try (ControlPlane other = ControlPlane.start()) {
            TwoClusterKubeconfig.write(home.resolve(".kube/config"), production, other);

            String id = idToForce(exits(3, RESTORE + "--to live:target"));

            assertThat(kubectl(other, REPLICAS)).isEqualTo("2 0");
            assertThat(kubectl(other, POLICY)).isEqualTo("Retain");
            exits(3, RESTORE + "--to live:target --existing replace");
            assertThat(kubectl(other, REPLICAS)).isEqualTo("2 0");

            exits(0, "restore start --force --yes " + id);
            exits(0, RESTORE + "--to live:target --existing replace");

            assertThat(kubectl(other, REPLICAS)).isEqualTo("2 1");
            assertThat(kubectl(other, POLICY)).isEqualTo("Retain");
        }
    }

    @Test
    void aRehearsalGetsNoDiskAndNoHostOfProduction() throws IOException {
        create(DATABASE);
        exits(0, "backup create");
        try (ControlPlane other = ControlPlane.start(options -> options.withoutControllerManager())) {
            TwoClusterKubeconfig.write(home.resolve(".kube/config"), production, other);

            String report = exits(0, RESTORE + "--rehearsal --to live:target");

            assertThat(report).doesNotContain("Data at risk");
            assertThat(kubectl(other, REPLICAS)).isEqualTo("0 0");
            exits(3, "restore start --yes " + report.replaceFirst("(?s).*restore start (\\S+).*", "$1"));
            assertThat(kubectl(other, REPLICAS)).isEqualTo("2 1");
            assertThat(kubectl(other, "get pv,ingress -A -o=name")).isEmpty();
        }
    }

    @Test
    void aRehearsalFindsAContextThatTheKubeconfigOfTheSettingsLacks() throws IOException {
        Path settings = home.resolve("jangada.yaml");
        Files.writeString(
                settings,
                "{cluster: {name: prod, kubeconfig: '%s'}, repository: {url: backups, passwordFile: key}}"
                        .formatted(production.kubeconfig()));
        exits(0, "backup create");
        try (ControlPlane other = ControlPlane.start(options -> options.withoutControllerManager())) {
            TwoClusterKubeconfig.write(home.resolve(".kube/config"), production, other);

            assertThat(exits(1, RESTORE + "--rehearsal --to live:typo")).contains("nor your own kubeconfig");
            exits(0, RESTORE + "--rehearsal --to live:target");

            assertThat(kubectl(other, "get deploy/web -n shop -o=jsonpath={.spec.replicas}"))
                    .isEqualTo("0");
        }
    }

    @Test
    void nothingStartsOnAVolumeWhoseDataIsGone() throws IOException {
        create(DATABASE);
        exits(0, "backup create");
        for (String object : new String[] {"pvc/data-db-0", "pv/disk"}) {
            kubectl(production, "delete -n shop --wait=false " + object);
            kubectl(production, "patch -n shop -p={\"metadata\":{\"finalizers\":null}} " + object);
        }

        assertThat(exits(3, RESTORE)).containsIgnoringWhitespaces("StatefulSet.apps shop/db runs");
        assertThat(kubectl(production, "get pvc -n shop -o=name")).isEmpty();

        kubectl(production, "delete sts/db deploy/web -n shop");
        String id = idToForce(exits(3, RESTORE));
        assertThat(kubectl(production, REPLICAS)).isEqualTo("2 0");
        exits(3, RESTORE + "--existing replace");
        assertThat(kubectl(production, REPLICAS)).isEqualTo("2 0");

        exits(0, "restore start --force --yes " + id);
        assertThat(kubectl(production, REPLICAS)).isEqualTo("2 1");
    }

    @Test
    void aVolumeThatWasSetToRetainKeepsThat() throws IOException {
        create(DATABASE);
        exits(0, "backup create");
        kubectl(production, "patch pv/disk -p={\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}");

        exits(0, RESTORE + "--existing replace");

        assertThat(kubectl(production, POLICY)).isEqualTo("Retain");
    }

    @Test
    void aNamedObjectThatStillDiffersIsNoSuccess() {
        exits(0, "backup create");
        String restore = RESTORE + "configmap/settings";
        exits(0, restore);
        kubectl(production, "patch cm/settings -n shop -p={\"data\":{\"URL\":\"mistake\"}}");

        assertThat(exits(3, restore)).containsIgnoringWhitespaces("--existing replace");
        exits(0, RESTORE);
        exits(0, restore + " --existing replace");
    }

    @Test
    void aWriteThatArgoCdWouldRevertIsRefused() throws IOException {
        exits(0, "backup create");
        create("""
                {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: applications.argoproj.io},
                 spec: {group: argoproj.io, scope: Namespaced, names: {kind: Application, plural: applications},
                   versions: [{name: v1alpha1, served: true, storage: true,
                     schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}""");
        kubectl(production, "wait crd/applications.argoproj.io --for=condition=Established");
        create("""
                {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: shop, namespace: default},
                 spec: {syncPolicy: {automated: {selfHeal: true}}}}""");
        kubectl(production, "scale deploy/web -n shop --replicas=5");
        String replicas = "get deploy/web -n shop -o=jsonpath={.spec.replicas}";

        assertThat(exits(5, RESTORE + "--existing replace"))
                .containsIgnoringWhitespaces("argocd app set shop", "--force");
        assertThat(kubectl(production, replicas)).isEqualTo("5");

        exits(0, RESTORE + "--existing replace --force");
        assertThat(kubectl(production, replicas)).isEqualTo("2");
    }

    @Test
    void aStartDoesNotFinishAStuckRollout() throws IOException {
        String uid = kubectl(production, "get deploy/web -n shop -o=jsonpath={.metadata.uid}");
        create("""
                {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web-old, namespace: shop, labels: {app: web},
                   ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: "%s", controller: true}]},
                 spec: {replicas: 2, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
                   spec: {containers: [{name: c, image: "web:old"}]}}}}""".formatted(uid));
        kubectl(production, "patch deploy/web -n shop --subresource=status -p={\"status\":{\"replicas\":2}}");
        exits(0, "backup create");
        kubectl(production, "delete deploy/web rs/web-old -n shop");
        String replicas = "get deploy/web -n shop -o=jsonpath={.spec.replicas}";
        String start = exits(0, RESTORE + "--stopped").replaceFirst("(?s).*jangada (restore start \\d\\S+).*", "$1");

        exits(5, start + " --yes");

        assertThat(kubectl(production, replicas)).isEqualTo("0");
        exits(0, start + " --force --dry-run");
        kubectl(production, "set image deploy/web -n shop c=web:old");
        exits(0, start + " --yes");
        assertThat(kubectl(production, replicas)).isEqualTo("2");
    }

    @Test
    void aPausedDeploymentWithoutItsPodsIsNoSuccess() {
        kubectl(production, "rollout pause deploy/web -n shop");
        exits(0, "backup create");
        kubectl(production, "delete deploy/web -n shop");
        exits(0, RESTORE);
        kubectl(production, "patch deploy/web -n shop --subresource=status -p={\"status\":{\"replicas\":2}}");
        exits(0, "backup create");
        kubectl(production, "delete deploy/web -n shop");

        assertThat(exits(3, RESTORE)).containsIgnoringWhitespaces("kubectl rollout resume");
    }

    @ParameterizedTest
    @CsvSource({"new, new, 3, 2 0", "new, old, 0, 2 1", "old, new, 0, 2 1"})
    void aNodeOfTheSameNameMayLackTheDirectory(String machine, String system, int code, String replicas)
            throws IOException {
        String node = """
                {apiVersion: v1, kind: Node, metadata: {name: node1}, status: {nodeInfo: {machineID: %s, systemUUID: %s}}}""";
        create(node.formatted("old", "old"));
        create(DATABASE.replace(
                "csi: {driver: disks.example.org, volumeHandle: production}",
                "hostPath: {path: /data/db, type: DirectoryOrCreate}"));
        exits(0, "backup create");
        try (ControlPlane other = ControlPlane.start()) {
            TwoClusterKubeconfig.write(home.resolve(".kube/config"), production, other);
            kubectl(
                    other,
                    "create -f "
                            + Files.writeString(home.resolve("node.yaml"), "---\n" + node.formatted(machine, system)));

            exits(code, RESTORE + "--to live:target");

            assertThat(kubectl(other, REPLICAS)).isEqualTo(replicas);
        }
    }

    @Test
    void anEmptyNamespaceIsNoSuccess() throws IOException {
        exits(0, "backup create");
        String restore = "restore namespace/shop --from backup:latest --yes";
        assertThat(exits(0, restore)).containsIgnoringWhitespaces("use -n NAME");
        try (ControlPlane other = ControlPlane.start(options -> options.withoutControllerManager())) {
            TwoClusterKubeconfig.write(home.resolve(".kube/config"), production, other);

            assertThat(exits(3, restore + " --to live:target")).containsIgnoringWhitespaces("use -n NAME");
        }
    }

    @Test
    void aSourceClusterThatCanStillDeleteTheDiskIsNoSuccess() throws IOException {
        create(DATABASE);
        exits(0, "backup create");
        create("""
                {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: frozen},
                 spec: {validations: [{expression: "false"}], matchConstraints: {resourceRules: [
                   {apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [persistentvolumes]}]}}}
                ---
                {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: frozen},
                 spec: {policyName: frozen, validationActions: [Deny]}}""");
        Wait.until(
                Duration.ofMinutes(1),
                () -> production
                        .kubectl("label", "pv/disk", "a=b", "--dry-run=server")
                        .stderr()
                        .contains("frozen"),
                () -> new IllegalStateException("the policy is not in force"));
        try (ControlPlane other = ControlPlane.start()) {
            TwoClusterKubeconfig.write(home.resolve(".kube/config"), production, other);

            assertThat(exits(3, RESTORE + "--to live:target --force --context source"))
                    .containsIgnoringWhitespaces("can still delete the disks");

            assertThat(kubectl(other, REPLICAS)).isEqualTo("2 1");
        }
    }

    private static String idToForce(String report) {
        assertThat(report).containsPattern("jangada restore start \\S+ .*--force");
        return report.replaceFirst("(?s).*jangada restore start (\\S+) .*--force.*", "$1");
    }

    private String exits(int code, String line) {
        String settings = line.startsWith("config init") ? "" : " --config " + home.resolve("jangada.yaml");
        CliResult result = CliResult.withEnvironment(
                Map.of(
                        "HOME",
                        home.toString(),
                        "XDG_STATE_HOME",
                        home.resolve("state").toString()),
                false,
                (line.strip() + settings).split(" ", -1));
        assertThat(result.code())
                .as("%s\n%s%s", line, result.out(), result.err())
                .isEqualTo(code);
        return result.out() + result.err();
    }

    private void create(String manifests) throws IOException {
        kubectl(production, "create -f " + Files.writeString(home.resolve("manifests.yaml"), "---\n" + manifests));
    }

    private static String kubectl(ControlPlane cluster, String line) {
        return cluster.kubectl(line.split(" ", -1)).orFail();
    }
}
