package dev.jangada.kube.model.transform;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ObjectKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Helm takes the namespace of an upgrade, and what it has to delete, from its record of the release. */
@Tag("gate")
@Tag("objects")
class HelmRecordTest {

    private static final String UNCHANGED = """
            ---
            # Source: web/templates/empty.yaml
            ---
            apiVersion: v1
            kind: ConfigMap # as it was
            metadata: {name: plain, labels: {namespace: shop}}
            data: {namespace: shop, namespace: shop}
            """;

    private static final String MANIFEST = UNCHANGED + """
            ---
            # Source: web/templates/account.yaml
            apiVersion: v1
            kind: ServiceAccount
            metadata:
                name: shop
                namespace: "shop" # here
            ---
            {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
            ---
            apiVersion: v1
            kind: List
            items:
            - {apiVersion: v1, kind: SecretList, items: [{metadata: &named {name: nested, namespace: shop}}]}
            - {apiVersion: v1, kind: Service, metadata: {<<: *named}}
            - {apiVersion: v1, kind: Service, metadata: {name: third, namespace: other}}
            """;

    private static final String HOOK = "{apiVersion: batch/v1, kind: Job, metadata: {name: hook, namespace: shop}}";

    private static ObjectNode record(String kind, String manifest) {
        ObjectNode release = Json.object().put("namespace", "shop").put("manifest", manifest);
        release.putArray("hooks").addObject().put("manifest", HOOK);
        String encoded = Base64.getEncoder().encodeToString(Json.bytes(release));
        ObjectNode record = Json.object().put("kind", kind);
        record.putObject("metadata").putObject("labels").put("owner", "helm");
        if (kind.equals("Secret")) {
            record.put("type", "helm.sh/release.v1");
            encoded = Base64.getEncoder().encodeToString(Base64.getEncoder().encode(Json.bytes(release)));
        }
        record.putObject("data").put("release", encoded);
        return record;
    }

    private static List<String> objects(JsonNode record) {
        return HelmRelease.objectsOf(record).orElseThrow().stream()
                .map(ObjectKey::toString)
                .toList();
    }

    private static void map(String mapping, ObjectNode record) {
        NamespaceMapping.parse(List.of(mapping))
                .apply(new ObjectKey(new GroupKind("", record.path("kind").asText()), "shop", "record"), record);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Secret", "ConfigMap"})
    void theObjectsMoveInEveryStyle(String kind) {
        ObjectNode record = record(kind, MANIFEST);

        map("shop=store", record);

        assertThat(objects(record))
                .containsExactly(
                        "ConfigMap store/plain",
                        "ServiceAccount store/shop",
                        "Namespace store/store",
                        "Secret store/nested",
                        "Service store/nested",
                        "Service other/third",
                        "Job.batch store/hook");
        assertThat(HelmRelease.manifestOf(record).orElseThrow())
                .startsWith(UNCHANGED + "---\n# Source: web/templates/account.yaml\n");
    }

    @Test
    void aRecordThatNamesNoMappedNamespaceKeepsItsBytes() {
        ObjectNode record = record("Secret", MANIFEST);

        map("blog=news", record);

        assertThat(record).isEqualTo(record("Secret", MANIFEST));
    }

    @Test
    void removedObjectsLeaveNoEmptyListOrHook() throws IOException {
        ObjectNode record = record("ConfigMap", MANIFEST);

        HelmRelease.remove(
                record,
                Set.of(
                        new ObjectKey(new GroupKind("", "Namespace"), "", "shop"),
                        new ObjectKey(new GroupKind("", "Secret"), "shop", "nested"),
                        new ObjectKey(new GroupKind("", "Service"), "other", "third"),
                        new ObjectKey(new GroupKind("batch", "Job"), "shop", "hook")));

        assertThat(objects(record))
                .containsExactly("ConfigMap shop/plain", "ServiceAccount shop/shop", "Service shop/nested");
        byte[] packed = Base64.getDecoder().decode(record.at("/data/release").asText());
        JsonNode release = Json.mapper().readTree(new GZIPInputStream(new ByteArrayInputStream(packed)));
        assertThat(release.path("hooks")).isEmpty();
        assertThat(release.path("manifest").asText()).doesNotContain("SecretList");
    }

    @ParameterizedTest
    @ValueSource(strings = {"metadata: {namespace: shop", "metadata: {namespace: shop}", "[" + HOOK + "]", HOOK + HOOK})
    void theObjectsOfAnInvalidManifestAreUnknown(String manifest) {
        assertThat(HelmRelease.objectsOf(record("Secret", UNCHANGED + "---\n" + manifest)))
                .isEmpty();
    }

    @Test
    void aRecordThatHelmCannotDecodeListsNothing() {
        ObjectNode record = record("ConfigMap", MANIFEST);
        record.putObject("data").put("release", "H4sIAAAAAAAA");

        assertThat(objects(record)).isEmpty();
    }
}
