package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A release of the real Helm goes to a cluster with other classes, or to a second namespace. Jangada has the settings of its setup. */
@Tag("release")
@Tag("restore")
@Standalone
@Timeout(600)
class OtherClusterTest {
    private static final String CLASSES = """
            {apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: %1$s.example.org,
             metadata: {name: %1$s-disks, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}}
            ---
            {apiVersion: networking.k8s.io/v1, kind: IngressClass, spec: {controller: example.org/%1$s},
             metadata: {name: %1$s-proxy, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}}
            ---
            {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: sandbox}, handler: %1$s}
            ---
            {apiVersion: v1, kind: Node, metadata: {name: %1$s, labels: {disk: %1$s}}}
            """;

    private static final String CLAIM =
            "spec: {accessModes: [ReadWriteOnce], storageClassName: {{ .Values.storageClass }}, resources: {requests: {storage: 1Gi}}}";

    private static final String CHART = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec:
                  nodeSelector: {{ toJson .Values.nodeSelector }}
                  runtimeClassName: sandbox
                  containers:
                  - name: db
                    image: {{ .Values.image.registry }}/{{ .Values.image.repository }}:17
                    env: [{name: URL, value: "https://{{ .Values.host }}"}]
                    envFrom: [{secretRef: {name: issued}}]
              volumeClaimTemplates: [{metadata: {name: data}, %1$s}]
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: files}
            %1$s
            ---
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: {name: web, annotations: {cert-manager.io/issuer: letsencrypt, example.com/auth-secret: shop/login}}
            spec: {ingressClassName: {{ .Values.ingress.className }}, rules: [{host: {{ .Values.host }}}], tls: [{secretName: issued}]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: db}
            spec: {type: NodePort, ports: [{port: 5432, nodePort: 30432}]}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: login}
            stringData: {url: "postgres://app:hidden@db.{{ .Release.Namespace }}/app"}
            ---
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: web}
            """.formatted(CLAIM);

    @TempDir
    Path home;

    @AutoClose
    private final ControlPlane old = ControlPlane.start(options -> options.withoutControllerManager());

    @BeforeEach
    void setUp() throws IOException {
        apply(old, CLASSES.formatted("old"));
        Files.writeString(
                Files.createDirectories(home.resolve("chart/templates")).resolve("all.yaml"), CHART);
        Files.writeString(home.resolve("chart/Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
        Files.writeString(home.resolve("chart/values.yaml"), "nodeSelector: {disk: old, kubernetes.io/hostname: old}");
        helm(
                old,
                "install --create-namespace --set storageClass=old-disks,ingress.className=old-proxy,host=www.example.org"
                        + ",image.registry=docker.io,image.repository=bitnami/postgresql");
        kubectl(old, "label namespace shop team=sales");
        kubectl(old, "create clusterrole nodes --verb=list --resource=nodes");
        kubectl(old, "create clusterrolebinding own --clusterrole=nodes --serviceaccount=shop:web");
        kubectl(old, "create clusterrolebinding shared --clusterrole=view --serviceaccount=shop:web --user=ana");
        // The setup gets a kubeconfig that does not have the other cluster.
        Files.createDirectories(home.resolve(".kube"));
        CliResult setup = run("setup --cluster old --no-schedule --yes --kubeconfig %s -r %s"
                .formatted(old.kubeconfig(), home.resolve("backups")));
        assertThat(setup.code()).as(setup.out() + setup.err()).isIn(0, 3);
    }

    @Test
    void thePlanSaysWhatTheTargetLacksAndItsMappingsWork() throws IOException {
        try (ControlPlane target = ControlPlane.start(options -> options.withoutControllerManager())) {
            apply(target, CLASSES.formatted("new"));
            TwoClusterKubeconfig.write(home.resolve(".kube/config"), old, target);
            String move = "restore --from backup:latest --to live:target --namespace-selector team=sales --yes";

            String plan = must(move + " --dry-run");
            assertThat(plan)
                    .containsIgnoringWhitespaces(
                            "nothing shows that the target runs old.example.org",
                            "it has new instead of old",
                            "Issuer.cert-manager.io shop/letsencrypt (Ingress.networking.k8s.io shop/web)",
                            "The nodes have: disk=new",
                            "gave them: shared.")
                    .doesNotContain("Secret shop/issued");
            assertThat(run(move.replace("live:target", "live:new")).err()).contains("rename-context");
            String proposed = Pattern.compile("--map\\s+(\\S+-class:\\S+)")
                    .matcher(plan)
                    .results()
                    .map(match -> match.group(1))
                    .collect(Collectors.joining(","));
            assertThat(proposed).isEqualTo("ingress-class:old-proxy=new-proxy,storage-class:old-disks=new-disks");
            assertThat(must(move + " --dry-run --map storage-class:old-disks=typo"))
                    .containsIgnoringWhitespaces("typo, which the target lacks", "storage-class:old-disks=new-disks");

            String mapped = move + " --map " + proposed
                    + " --map node:old=new,host:example.org=example.net,image:docker.io/bitnami=mirror.test/old";
            CliResult lacking = run(mapped);
            assertThat(lacking.code()).as(lacking.out() + lacking.err()).isEqualTo(3);
            assertThat(lacking.out()).containsIgnoringWhitespaces("gave them: shared.");

            String fields =
                    "get sts/db pvc/files ingress/web -n shop -o=jsonpath={..storageClassName},{..ingressClassName},{..host},{..image},{..value},{..nodeSelector.disk},{..nodeSelector.kubernetes\\.io/hostname}";
            String expected =
                    "new-disks new-disks,new-proxy,www.example.net,mirror.test/old/postgresql:17,https://www.example.net,old,new";
            assertThat(kubectl(target, fields)).isEqualTo(expected);
            assertThat(kubectl(target, "get storageclasses,ingressclasses -o=name"))
                    .doesNotContain("old");
            assertThat(kubectl(target, "get clusterrolebindings,clusterroles -o=name"))
                    .contains("/own\n", "/nodes\n")
                    .doesNotContain("/shared\n");
            for (String command : List.of("upgrade --reuse-values", "rollback")) {
                helm(target, command);
                assertThat(kubectl(target, fields)).as(command).isEqualTo(expected);
            }

            // Even the whole cluster leaves the defaults to the other tenants.
            String whole = "restore --from backup:latest --to live:target --yes";
            assertThat(must(whole)).containsIgnoringWhitespaces("old-disks (new-disks)", "old-proxy (new-proxy)");
            assertThat(must(whole + " --include-kinds storageclasses,ingressclasses --existing replace --dry-run"))
                    .contains("0 changed");
            kubectl(target, "create ingress other -n default --rule=other.test/*=web:80");
            apply(target, """
                    {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: other, namespace: default},
                     spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}""");
            assertThat(kubectl(
                            target, "get pvc,ingress -n default -o=jsonpath={..storageClassName},{..ingressClassName}"))
                    .isEqualTo("new-disks,new-proxy");
        }
    }

    @Test
    void aCopyIsNamedWhereItReachesItsOriginalAndCanBeRefreshed() {
        String copy =
                "restore --from backup:latest -n shop --map namespace:shop=staging --volumes provision --wait-for-volumes 1s --yes";
        assertThat(must(copy + " --dry-run"))
                .containsIgnoringWhitespaces(
                        "Secret staging/login (data.url)", "www.example.org", "gave them: own, shared.")
                .doesNotContain("hidden");

        assertThat(run(copy.replace("1s --yes", "10m")).err())
                .containsPattern("jangada restore resume \\S+ --wait-for-volumes=600s ");

        copy += " --map host:example.org=staging.example.org";
        CliResult copied = run(copy);
        assertThat(copied.code()).as(copied.out() + copied.err()).isEqualTo(3);
        assertThat(kubectl(old, "get ingress -n staging -o=name")).isEmpty();
        must("restore start --force --yes " + copied.out().replaceFirst("(?s).*restore start (\\S+).*", "$1"));
        assertThat(copied.out())
                .containsIgnoringWhitespaces(
                        "staging/web (metadata.annotations.example.com/auth-secret)",
                        "replaced in these fields",
                        "Secret staging/login (data.url)")
                .doesNotContain("still name Services", "same host names");
        assertThat(kubectl(old, "get secret/login -n staging -o=go-template={{.data.url|base64decode}}"))
                .isEqualTo("postgres://app:hidden@db.staging/app");

        kubectl(old, "patch pvc/files -n staging -p={\"spec\":{\"volumeName\":\"provisioned\"}}");
        kubectl(old, "set env sts/db -n staging URL=changed");
        assertThat(must(copy + " --existing replace")).contains("1 changed");
        assertThat(kubectl(old, "get sts/db pvc/files -n staging -o=jsonpath={..value},{..volumeName}"))
                .isEqualTo("https://www.staging.example.org,provisioned");

        helm(old, "rollback -n staging --force-conflicts", "1");
        helm(old, "uninstall -n staging");
        assertThat(must("diff backup:latest live --exclude-namespaces staging")).contains("No differences");
    }

    @Test
    void anIdFindsItsRestoreWithAndWithoutTheSettings() {
        String stop = "restore --from live -n shop --existing replace --stopped --yes";
        String replicas = "get sts/db -n shop -o=jsonpath={.spec.replicas}";
        String kubeconfig = " --kubeconfig " + old.kubeconfig();
        for (boolean withSettings : List.of(true, false)) {
            String id =
                    must(stop + (withSettings ? "" : kubeconfig)).replaceFirst("(?s).*restore start (\\S+).*", "$1");
            assertThat(kubectl(old, replicas)).isEqualTo("0");
            assertThat(must("restore list")).contains(id);
            assertThat(must("restore list" + kubeconfig)).contains(id);

            must("restore start --yes " + id + kubeconfig);

            assertThat(kubectl(old, replicas)).isEqualTo("1");
        }
    }

    private CliResult run(String line) {
        return CliResult.withEnvironment(
                Map.of(
                        "HOME",
                        home.toString(),
                        "XDG_STATE_HOME",
                        home.resolve("state").toString()),
                false,
                line.split(" ", -1));
    }

    private String must(String line) {
        CliResult result = run(line);
        assertThat(result.code())
                .as("%s\n%s%s", line, result.out(), result.err())
                .isZero();
        return result.out();
    }

    private void apply(ControlPlane cluster, String manifests) throws IOException {
        kubectl(cluster, "create -f " + Files.writeString(home.resolve("manifests.yaml"), "---\n" + manifests));
    }

    private static String kubectl(ControlPlane cluster, String line) {
        return cluster.kubectl(line.split(" ", -1)).orFail();
    }

    private void helm(ControlPlane cluster, String line, String... last) {
        Stream<String> program = Stream.of(
                "env",
                "HOME=" + home,
                Parts.path("helm").toString(),
                "--kubeconfig=" + cluster.kubeconfig(),
                "-n=shop");
        String arguments = line + " shop" + (line.matches("(install|upgrade).*") ? " " + home.resolve("chart") : "");
        CommandResult.of(
                        Stream.of(program, Stream.of(arguments.split(" ", -1)), Stream.of(last))
                                .flatMap(words -> words)
                                .toList(),
                        new byte[0])
                .orFail();
    }
}
