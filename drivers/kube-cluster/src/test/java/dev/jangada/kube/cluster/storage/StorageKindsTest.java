package dev.jangada.kube.cluster.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.Parts;
import dev.jangada.lab.volume.ProvisionedVolume;
import dev.jangada.lab.volume.StorageKind;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the product's rules and the stand-in provisioner against the table of real provisioners. */
@Tag("gate")
@Tag("volumes")
class StorageKindsTest {

    @ParameterizedTest
    @EnumSource(StorageKind.class)
    void theRulesAndTheStandInAgreeWithTheTable(StorageKind kind) {
        ObjectNode storageClass = kind.storageClass("Delete");
        ObjectNode volume = ProvisionedVolume.of(kind.claim("1"), storageClass, "node1");
        var facts = StorageClassFacts.of(storageClass);

        assertThat(StorageLocation.of(volume.path("spec")).map(StorageLocation::toString))
                .contains(kind.location);
        assertThat(facts.refersToPvcName()).isEqualTo(kind.needsRealPvc);
        assertThat(ProvisionedVolume.remains(storageClass)).isEqualTo(kind.remains);
        assertThat(facts.deletionOf(volume))
                .isEqualTo(
                        switch (kind.remains) {
                            case NOTHING -> StorageClassFacts.Deletion.DELETES;
                            case DIRECTORY -> StorageClassFacts.Deletion.RETAINS;
                            case ARCHIVE -> StorageClassFacts.Deletion.ARCHIVES;
                        });
        String label = kind.provisioner.nodeLabel;
        assertThat(NodeAffinity.allows(volume, "node1", Json.object().put(label, "node1")))
                .isTrue();
        assertThat(NodeAffinity.allows(volume, "node2", Json.object().put(label, "node2")))
                .isEqualTo(label.isEmpty());
        assertThat(StorageSystem.of(kind.provisioner.id).hasReadOnlySnapshots()).isEqualTo(kind == StorageKind.CEPHFS);
    }

    @ParameterizedTest
    @CsvSource({
        "NFS_SUBDIR, nfs.test:/export/archived-shop-data-pvc-1",
        "NFS_SUBDIR_BY_NAME_WITH_ARCHIVE, nfs.test:/export/archived-data",
        "CSI_NFS_WITH_ARCHIVE, nfs.test:/export/archived-shop/pvc-1"
    })
    void archivesAreInTheRootOfTheShare(StorageKind kind, String archive) {
        ObjectNode storageClass = kind.storageClass("Delete");
        ObjectNode volume = ProvisionedVolume.of(kind.claim("1"), storageClass, "");

        assertThat(StorageClassFacts.of(storageClass).archiveOf(volume).map(StorageLocation::toString))
                .contains(archive);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "${.PVC.name} | true",
                "apps/${.PVC.labels.app} | true",
                "${pvc.metadata.name} | true",
                "{{ .PVC.Name }} | true",
                "${.PVC.namespace}/${.PVC.name} | false",
                "${pvc.metadata.name}-${pv.metadata.name} | false",
                "{{ .PVC.Name }}/{{ .PVName }} | false",
                "${.PVC.labels.stage} | false",
                "shared | false"
            })
    void aCopyInAnotherNamespaceCanGetTheSameDirectory(String pattern, boolean isSame) {
        ObjectNode original = StorageKind.NFS_SUBDIR.claim("1");
        ObjectNode copy = original.deepCopy();
        copy.withObjectProperty("metadata")
                .put("namespace", "test")
                .withObjectProperty("labels")
                .put("stage", "test");

        assertThat(new StorageClassFacts("nfs", Map.of("pathpattern", pattern)).givesSameDirectory(original, copy))
                .isEqualTo(isSame);
    }

    @Test
    void theHandleShowsTheDefaultOfTheNfsDriver() {
        ObjectNode storageClass = StorageKind.CSI_NFS.storageClass("Delete");
        ObjectNode volume = ProvisionedVolume.of(StorageKind.CSI_NFS.claim("1"), storageClass, "");
        volume.withObject("/spec/csi").put("volumeHandle", "nfs.test#export#pvc-1##retain");

        assertThat(StorageClassFacts.of(storageClass).deletionOf(volume)).isEqualTo(StorageClassFacts.Deletion.RETAINS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "pt-BR"})
    void theManualHasARowForEachProvisioner(String language) throws IOException {
        List<String> lines = Files.readAllLines(Parts.root().resolve("docs/" + language + "/storage-systems.md"));

        for (StorageKind.Provisioner provisioner : StorageKind.Provisioner.values()) {
            assertThat(lines)
                    .filteredOn(line -> line.startsWith("| " + provisioner.title + " |"))
                    .singleElement()
                    .satisfies(row -> {
                        List<StorageKind> kinds = Stream.of(StorageKind.values())
                                .filter(kind -> kind.provisioner == provisioner)
                                .toList();
                        assertThat(row.contains("`archived-"))
                                .isEqualTo(
                                        kinds.stream().anyMatch(kind -> kind.remains == StorageKind.Remains.ARCHIVE));
                        assertThat(row.contains("`onDelete: retain`"))
                                .isEqualTo(
                                        kinds.stream().anyMatch(kind -> kind.remains == StorageKind.Remains.DIRECTORY));
                    });
        }
    }
}
