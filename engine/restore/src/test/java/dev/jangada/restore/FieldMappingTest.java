package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.transform.FieldMapping;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.kube.model.transform.VeleroMappings;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code --map} replaces, and what only looks alike. */
@Tag("gate")
@Tag("restore")
class FieldMappingTest {
    private static final String INGRESS = """
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: {name: www.example.org, namespace: shop}
            spec: {rules: [{host: www.%1$s}], tls: [{hosts: ["*.%1$s"], secretName: www.example.org}]}
            """;

    private final FakeSource source = FakeSource.of(
            Made.yaml(INGRESS.formatted("example.org")),
            Made.yaml("{apiVersion: v1, kind: Service, metadata: {name: db, namespace: shop}}"));

    private ObjectNode mapped(ObjectNode object, String... words) {
        new FieldMapping(Mappings.parse(List.of(words)), source, Selection.ALL)
                .apply(KubeObject.of(object).key(), object);
        return object;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgres://app:secret@db.shop.svc.cluster.local:5432/shop | postgres://app:secret@db.test.svc.cluster.local:5432/shop
            amqp://guest@db.shop/shop                                 | amqp://guest@db.test/shop
            db-0.db.shop:5432,$(POD).db.shop.svc.                     | db-0.db.test:5432,$(POD).db.test.svc.
            host = "db.shop", DB.SHOP.SVC                             | host = "db.test", db.test.svc
            db.shop password=db.shop /etc/db.shop                     |
            /var/www/www.example.org example.org/team=a               |
            s3://example.org/uploads                                  |
            search shop.svc.cluster.local                             | search test.svc.cluster.local
            https://WWW.example.org/shop                              | https://www.example.net/shop
            domain=.example.org                                       | domain=.example.net
            my.shop db.workshop.svc db.shop.example.com shop          |
            smtp.example.org myexample.org example.org.br             |
            from: admin@example.org, <ana@www.example.org>            |
            """)
    void namesInText(String before, String after) {
        ObjectNode settings = mapped(
                Made.configMap("shop", "a", "").set("data", Made.yaml("{}").put("DB_NAME", before)),
                "service:shop=test",
                "host:*.example.org=example.net");

        assertThat(settings.at("/data/DB_NAME").asText()).isEqualTo(after == null ? before : after);
    }

    @Test
    void aRouteGetsOtherHostsAndKeepsTheNamesOfObjects() {
        assertThat(mapped(Made.yaml(INGRESS.formatted("example.org")), "host:example.org=test.example.org"))
                .isEqualTo(Made.yaml(INGRESS.formatted("test.example.org")));
    }

    @Test
    void ofASecretOnlyTextChanges() {
        String secret = "{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {text: %s, binary: %s}}";
        String binary = encoded("\0\7db.shop:5432");

        assertThat(mapped(Made.yaml(secret, encoded("db.shop:5432"), binary), "service:shop=test"))
                .isEqualTo(Made.yaml(secret, encoded("db.test:5432"), binary));
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nginx:1.29                           | mirror.test/library/nginx:1.29
            bitnami/postgresql@sha256:ab         | old.test/bitnami/postgresql@sha256:ab
            docker.io/bitnamilegacy/redis        | mirror.test/bitnamilegacy/redis
            registry.test/shop/web:2             | new.test:5000/shop/web:2
            registry.test:5000/shop/web:2        |
            quay.io/docker.io/web                |
            """)
    void prefixesOfImages(String before, String after) {
        String job = """
                {apiVersion: batch/v1, kind: CronJob, metadata: {name: a}, spec: {jobTemplate: {spec: {template: {spec: {
                  initContainers: [{image: "%1$s"}], volumes: [{image: {reference: "%1$s"}}]}}}}}}""";

        assertThat(mapped(
                        Made.yaml(job.formatted(before)),
                        "image:docker.io/=mirror.test/",
                        "image:docker.io/bitnami=old.test/bitnami",
                        "image:registry.test=new.test:5000"))
                .isEqualTo(Made.yaml(job.formatted(after == null ? before : after)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{apiVersion: apps/v1, kind: StatefulSet, spec: {volumeClaimTemplates: [{spec: {storageClassName: %s}}]}",
                "{apiVersion: v1, kind: Pod, spec: {volumes: [{ephemeral: {volumeClaimTemplate: {spec: {storageClassName: %s}}}}]}",
                "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, spec: {storage: {storageClass: %s}, description: old}",
                "{apiVersion: v1, kind: ResourceQuota, spec: {hard: {%s.storageclass.storage.k8s.io/requests.storage: 1Gi}}",
                "{apiVersion: v1, kind: ConfigMap, data: {storageClass: old}"
            })
    void classesInEveryPlace(String object) {
        String whole = object + ", metadata: {name: old, labels: {storageClass: old}}}";

        assertThat(mapped(Made.yaml(whole, "old"), "storage-class:old=new")).isEqualTo(Made.yaml(whole, "new"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{apiVersion: v1, kind: PersistentVolume, spec: {rbd: {monitors: [a], image: pool/disk}}",
                "{apiVersion: v1, kind: PersistentVolume, spec: {csi: {driver: example.org, volumeAttributes: {imageName: pool/disk}}}",
                "{apiVersion: v1, kind: Pod, spec: {tolerations: [{key: example.org/gpu}]}",
                "{apiVersion: example.org/v1, kind: Machine, spec: {image: debian}"
            })
    void whatOnlyLooksLikeAnImageOrAHostStays(String object) {
        String whole = object + ", metadata: {name: a, finalizers: [example.org/keep]}}";

        assertThat(mapped(Made.yaml(whole), "image:docker.io=mirror.test", "host:example.org=example.net"))
                .isEqualTo(Made.yaml(whole));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            priority-class:old=new | {apiVersion: v1, kind: ResourceQuota, spec: {scopeSelector: {matchExpressions: [{values: [%s]}]}}
            ingress-class:old=new  | {apiVersion: cert-manager.io/v1, kind: Issuer, spec: {solvers: [{http01: {ingress: {class: %s}}}]}
            host:old.org=new.org   | {apiVersion: cert-manager.io/v1, kind: Issuer, spec: {solvers: [{selector: {dnsZones: [%s.org]}}]}
            """)
    void otherPlaces(String mapping, String object) {
        String whole = object + ", metadata: {name: a}}";

        assertThat(mapped(Made.yaml(whole, "old"), mapping)).isEqualTo(Made.yaml(whole, "new"));
    }

    @Test
    void aMappingWithoutEffectIsReported() {
        var mapping = new FieldMapping(Mappings.parse(List.of("ingress-class:ngnix=traefik")), source, Selection.ALL);

        assertThat(mapping.unused(source.kinds())).singleElement().asString().contains("ingress-class", "ngnix");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "old=new",
                "class:old=new",
                "host",
                "host:a",
                "host:https://a.test=b.test",
                "image:a=a",
                "image:a="
            })
    void mistakesAreRefused(String word) {
        assertThatThrownBy(() -> Mappings.parse(List.of(word))).isInstanceOf(Problem.class);
    }

    @Test
    void theConfigMapsOfVelero() {
        assertThat(VeleroMappings.read("velero.yaml", """
                kind: List
                items:
                - metadata: {name: kube-root-ca.crt}
                  data: {ca.crt: text}
                - metadata: {labels: {velero.io/change-storage-class: RestoreItemAction}}
                  data: {gp2: longhorn}
                ---
                metadata: {labels: {velero.io/change-image-name: RestoreItemAction}}
                data: {case1: "10.0.0.1:5000,registry.test"}
                """))
                .containsExactly("storage-class:gp2=longhorn", "image-text:10.0.0.1:5000=registry.test");
    }
}
