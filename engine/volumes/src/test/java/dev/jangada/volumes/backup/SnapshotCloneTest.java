package dev.jangada.volumes.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.yaml.KubeYaml;
import java.math.BigDecimal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("volumes")
class SnapshotCloneTest {
    /** Source: ceph-csi, docs/design/proposals/cephfs-snapshot-shallow-ro-vol.md. */
    @ParameterizedTest
    @CsvSource({
        "cephfs.csi.ceph.com, ReadOnlyMany",
        "rook-ceph.cephfs.csi.ceph.com, ReadOnlyMany",
        "rook-ceph.rbd.csi.ceph.com, ReadWriteOnce"
    })
    void onlyCephFsSnapshotsAreMountedWithoutACopy(String driver, String mode) {
        JsonNode claim = KubeYaml.read(
                "{metadata: {namespace: shop, name: data}, spec: {accessModes: [ReadWriteOnce], volumeName: pv}}");
        JsonNode volume = KubeYaml.read("{spec: {csi: {driver: %s}}}".formatted(driver));

        JsonNode spec = SnapshotClone.claimFrom("snapshot", claim, volume, BigDecimal.TEN)
                .path("spec");

        assertThat(spec.path("accessModes")).extracting(JsonNode::asText).containsExactly(mode);
        assertThat(spec.at("/dataSource/name").asText()).isEqualTo("snapshot");
        assertThat(spec.has("volumeName")).isFalse();
    }
}
