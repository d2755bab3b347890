package dev.jangada.operations.model;

import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What each PVC held whenever it was backed up, in the true order. Of Jangada's answers, it uses only which volume backups exist. */
final class VolumeTruth {

    private record Stored(String volume, Map<String, String> files, boolean hadRightClock) {}

    /** By their original IDs, in the order in which they were made. */
    private final SequencedMap<Id, Stored> stored = new LinkedHashMap<>();

    /** Notes the volume backups that a step has added. */
    void add(VolumeCatalog listed, Truth now) {
        for (VolumeBackup backup : listed.all()) {
            String volume = backup.name().toString();
            stored.putIfAbsent(
                    backup.original(),
                    new Stored(
                            volume,
                            now.volumes().getOrDefault(volume, Map.of()),
                            !now.suspect().contains("clock")));
        }
    }

    /** What a new backup or moment must restore. */
    Optional<Map<String, String>> last(String volume, VolumeCatalog listed) {
        return existing(volume, listed).map(Stored::files).reduce((_, later) -> later);
    }

    /** Whether the last backup that was ever made of a volume still exists. */
    boolean isLastListed(String volume, VolumeCatalog listed) {
        return stored.sequencedValues().reversed().stream()
                .filter(one -> one.volume().equals(volume))
                .findFirst()
                .map(Stored::files)
                .equals(last(volume, listed));
    }

    /** Whether the dates of all data of a volume can be compared with the current one. */
    boolean isDatedRight(String volume, VolumeCatalog listed, Truth now) {
        return !now.suspect().contains("clock") && existing(volume, listed).allMatch(Stored::hadRightClock);
    }

    private Stream<Stored> existing(String volume, VolumeCatalog listed) {
        Set<Id> ids = listed.all().stream().map(VolumeBackup::original).collect(Collectors.toSet());
        return stored.entrySet().stream()
                .filter(entry -> ids.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .filter(one -> one.volume().equals(volume));
    }
}
