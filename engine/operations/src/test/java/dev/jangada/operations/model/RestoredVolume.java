package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.volumes.store.VolumeName;
import java.util.Map;

/** The story of a PVC that a restore fills twice. Its application rewrites all files the first time, and loses them the second. */
final class RestoredVolume {

    private static final String NAME = FakeCluster.DATA_VOLUMES.getLast();

    private RestoredVolume() {}

    static void play(Simulation life) {
        life.nights(2);
        Map<String, String> before;
        try (Restorer restorer = life.model.first.open(life.machine)) {
            before = restorer.files(restorer.volumes()
                    .history(VolumeName.parse(NAME).orElseThrow())
                    .getLast());
        }

        life.cluster.fill(replace(life), "file");
        life.nights(5);
        try (Restorer restorer = life.model.first.open(life.machine)) {
            assertThat(restorer.volumes().history(VolumeName.parse(NAME).orElseThrow()).stream()
                            .map(restorer::files))
                    .as("guarantee 1: the copy before a restore is held, although there is no alarm")
                    .contains(before);
        }

        Fault.RECREATED_PVC.prepare(life);
        life.cluster.fill(replace(life), "other");
        life.suspect.add(NAME);
        life.faults.add(Fault.RECREATED_PVC);
        life.nights(4);
    }

    private static FakeVolume replace(Simulation life) {
        return life.cluster.createVolume(NAME, life.cluster.volume(NAME).node, "'jangada.dev/restored-by':'1'");
    }
}
