package dev.jangada.kube.velero;

import static dev.jangada.kube.velero.Archives.configMap;
import static dev.jangada.kube.velero.Archives.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.compare.Converter;
import dev.jangada.kube.model.compare.DiffListener;
import dev.jangada.kube.model.compare.DiffOptions;
import dev.jangada.kube.model.compare.ObjectDiff;
import dev.jangada.kube.model.compare.SourceDiff;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.lab.source.MemorySpool;
import dev.jangada.problem.LocalizedMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An object that is not in a backup is a difference only if Velero would have stored it. */
@Tag("gate")
@Tag("objects")
class BackupCoverageTest {

    private static final String RBAC = "rbac.authorization.k8s.io/v1";

    @TempDir
    private Path folder;

    private VeleroSource open(String spec, String phase, List<ObjectNode> objects) throws IOException {
        return VeleroBackups.open(Archives.backup(folder, "b", spec, phase, objects), "velero:b");
    }

    private static ObjectNode labelled(ObjectNode object, String key, String value) {
        object.withObject("/metadata/labels").put(key, value);
        return object;
    }

    private static List<String> differences(ObjectSource before, ObjectSource after) {
        var names = new ArrayList<String>();
        var _ = new SourceDiff(before, after, DiffOptions.DEFAULT, Converter.NONE, MemorySpool::new)
                .run(new DiffListener() {
                    @Override
                    public void onAdded(KubeObject object) {
                        names.add(object.name());
                    }

                    @Override
                    public void onRemoved(KubeObject object) {
                        names.add(object.name());
                    }

                    @Override
                    public void onChanged(ObjectDiff diff) {
                        names.add(diff.key().name());
                    }
                });
        return names.stream().sorted().toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        Completed       | ""                                                      | elsewhere new old secret
        Completed       | 'includedNamespaces':['shop']                           | new old secret
        Completed       | 'includedNamespaces':['*'],'excludedNamespaces':['sh*'] | elsewhere
        Completed       | 'includedNamespaces':['[so]*']                          | new old secret
        Completed       | 'includedNamespaces':['shop'],'includeClusterResources':true | new old role secret
        Completed       | 'includedResources':['cm','ClusterRole']                | elsewhere new old role
        Completed       | 'includedResources':['*'],'excludedResources':['configmap','*.k8s.io'] | secret
        Completed       | 'excludedResources':['{secrets,pods}']                  | ""
        Completed       | 'includedNamespaceScopedResources':['secrets']          | secret
        Completed       | 'excludedNamespaceScopedResources':['*'],'includedClusterScopedResources':['*'] | role
        Completed       | 'labelSelector':{'matchLabels':{'app':'web'}}           | new
        Completed       | 'labelSelector':{'matchExpressions':[{'key':'app','operator':'NotIn','values':['web']}]} | ""
        Completed       | 'orLabelSelectors':[{'matchLabels':{'a':'b'}},{'matchExpressions':[{'key':'app','operator':'Exists'}]}] | new
        Completed       | 'resourcePolicy':{'kind':'configmap','name':'policy'}   | ""
        PartiallyFailed | ""                                                      | ""
        """)
    void onlyCoveredObjectsDiffer(String phase, String spec, String expected) throws IOException {
        // Velero adds objects that others need, whatever the selection is.
        List<ObjectNode> stored = List.of(configMap("shop", "stored"), object(RBAC, "ClusterRole", "", "needed"));
        ObjectNode created = labelled(configMap("shop", "new"), "app", "web");
        created.withObject("/metadata").put("creationTimestamp", "2026-07-01T00:00:00Z");
        FakeSource cluster = FakeSource.of(
                created,
                labelled(configMap("shop", "old"), "app", "web"),
                labelled(configMap("shop", "excluded"), "velero.io/exclude-from-backup", "true"),
                configMap("other", "elsewhere"),
                object("v1", "Secret", "shop", "secret"),
                object(RBAC, "ClusterRole", "", "role"));
        stored.forEach(cluster::add);

        try (VeleroSource backup = open(spec, phase, stored)) {
            assertThat(String.join(" ", differences(backup, cluster))).isEqualTo(expected);
            assertThat(String.join(" ", differences(cluster, backup))).isEqualTo(expected);
            assertThat(backup.coverage().complete()).isEqualTo(phase.equals("Completed"));
        }
    }

    @Test
    void storedObjectsAreComparedEvenIfTheyDoNotMatch() throws IOException {
        List<ObjectNode> stored = List.of(configMap("shop", "changed"), configMap("shop", "deleted"));
        FakeSource cluster = FakeSource.of(labelled(configMap("shop", "changed"), "app", "db"));

        try (VeleroSource backup = open("'labelSelector':{'matchLabels':{'app':'web'}}", "Completed", stored)) {
            assertThat(differences(backup, cluster)).containsExactly("changed", "deleted");
            assertThat(backup.selectionNote())
                    .contains(LocalizedMessage.of(VeleroMessage.LIMITED, "--selector='app=web'", 1));
        }
    }

    @ParameterizedTest
    @CsvSource({"v2, 2, removed", "v1-preferredversion, 1, ''"})
    void objectsRemovedFromAnArchiveAreNotCovered(String version, int items, String expected) throws IOException {
        ObjectNode kept = configMap("shop", "kept");
        Path directory = Archives.backup(folder, "b", "", "Completed", List.of());
        Files.write(
                directory.resolve("b.tar.gz"),
                Archives.tar(List.of(
                        Archives.entry(kept),
                        Archives.entry("resources/configmaps/" + version + "/namespaces/shop/kept.json", "{}"))));
        Path description = directory.resolve("velero-backup.json");
        Files.writeString(
                description,
                Files.readString(description).replace("\"phase\"", "\"progress\":{\"itemsBackedUp\":2},\"phase\""));

        try (VeleroSource backup = VeleroBackups.open(directory, "velero:b")) {
            assertThat(String.join(" ", differences(backup, FakeSource.of(kept, configMap("other", "removed")))))
                    .isEqualTo(expected);
            assertThat(backup.warning())
                    .isEqualTo(Optional.of(LocalizedMessage.of(VeleroMessage.FEWER_OBJECTS, "velero:b", items, 2))
                            .filter(_ -> items < 2));
        }
    }

    @Test
    void clusterScopedKindsAreCoveredIfVeleroListedThem() throws IOException {
        ObjectNode api = object("apiregistration.k8s.io/v1", "APIService", "", "v1.");

        try (VeleroSource backup = open("", "Completed", List.of(api))) {
            assertThat(differences(backup, FakeSource.of(api, object(RBAC, "ClusterRole", "", "role"))))
                    .containsExactly("role");
        }
    }

    @Test
    void anOmittedOwnerDoesNotMakeItsObjectsDiffer() throws IOException {
        ObjectNode deployment = object("apps/v1", "Deployment", "shop", "web");
        ObjectNode replicaSet = ownedBy(deployment, object("apps/v1", "ReplicaSet", "shop", "web-1"));
        ObjectNode pod = ownedBy(replicaSet, object("v1", "Pod", "shop", "web-1-a"));

        try (VeleroSource backup = open("'excludedResources':['rs']", "Completed", List.of(deployment, pod))) {
            assertThat(differences(backup, FakeSource.of(deployment, replicaSet, pod)))
                    .isEmpty();
        }
    }

    private static ObjectNode ownedBy(ObjectNode owner, ObjectNode object) {
        object.withArray("/metadata/ownerReferences")
                .addObject()
                .put("apiVersion", "apps/v1")
                .put("kind", owner.path("kind").asText())
                .put("name", owner.at("/metadata/name").asText())
                .put("controller", true);
        return object;
    }
}
