package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.volumes.images.StoredImages;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import java.util.List;

/** Plays a story in a cluster that stores its images. To the model, they are one more volume, whose files are the blobs. */
final class KeptImages {

    private KeptImages() {}

    static void play(Simulation life, Episode episode) {
        life.choices.hasImages = true;
        for (int version = 0; version < 2; version++) {
            life.cluster.releaseImage();
            life.night();
        }
        life.afterRun = result -> {
            if (!life.faults.isEmpty()
                    || life.cluster.images.blobs().isEmpty()
                    || !life.choices.hasVolumes
                    || !life.choices.hosts.equals(FakeCluster.HOSTS)) {
                return;
            }
            result.ifPresent(_ -> checkConfirmed(life));
            if (result.isPresent() && life.oneIn(2)) {
                life.cluster.releaseImage();
            }
        };
        episode.play(life);
    }

    /** The kubelets delete the image, and the user switches images off much later. */
    static void outliveNodesAndExpire(Simulation life) {
        life.afterRun = _ -> checkConfirmed(life);
        life.hasKills = false;
        life.night();
        life.cluster.images.isCollected = true;
        life.longNights(7);
        assertThat(life.alarms.status().protection().row(Layer.IMAGES).count()).contains(new Protection.Count(1, 1));
        Action.COPY.run(life);
        checkConfirmed(life, life.model.second);

        life.afterRun = _ -> {};
        life.choices.hasImages = false;
        life.longNights(8);
        try (Restorer restorer = life.model.first.open(life.machine)) {
            assertThat(restorer.volumes().history(VolumeName.IMAGES))
                    .as("guarantee 2: old images expire")
                    .isEmpty();
        }
    }

    private static void checkConfirmed(Simulation life) {
        checkConfirmed(life, life.model.first);
    }

    private static void checkConfirmed(Simulation life, Ledger ledger) {
        try (Restorer restorer = ledger.open(life.machine)) {
            List<VolumeBackup> all = restorer.volumes().history(VolumeName.IMAGES).stream()
                    .sorted(VolumeBackup.WRITING_ORDER)
                    .toList();
            StoredImages images = StoredImages.newest(new VolumeStore(restorer.repository), all, _ -> {})
                    .orElseThrow();
            assertThat(images.backup())
                    .as("guarantee 1: a run record confirms the newest images")
                    .isEqualTo(all.getLast());
            assertThat(restorer.files(images.backup())).isEqualTo(life.cluster.images.blobs());
        }
    }
}
