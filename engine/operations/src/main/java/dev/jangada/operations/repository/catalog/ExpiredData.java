package dev.jangada.operations.repository.catalog;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.format.Backup;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.maintenance.VolumeRemoval;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeRuns;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the retention rules have removed from a copy. The source may keep it for longer, and it would otherwise be copied and removed
 * again every night. Losing this list costs only one such round, so it is a status file, and has only the newest entries.
 */
public final class ExpiredData {
    /** Nothing has expired. */
    public static final ExpiredData NONE = new ExpiredData(new LinkedHashSet<>());

    private static final String FILE = "expired.json";
    private static final int KEY_DIGITS = 16;

    /** Each key has two quotes and a comma; the rest is for the signature. */
    private static final int MAX_KEYS = (FileKind.MAX_STATUS_BYTES - 1024) / (KEY_DIGITS + 3);

    /** Oldest first. */
    private final SequencedSet<String> keys;

    private ExpiredData(SequencedSet<String> keys) {
        this.keys = keys;
    }

    /** Reads the list of a repository. */
    public static ExpiredData in(Repository copy) {
        var keys = new LinkedHashSet<String>();
        try {
            Json.mapper()
                    .readTree(copy.status().load(FILE).orElse("{}"))
                    .path("keys")
                    .forEach(key -> keys.add(key.asText()));
        } catch (IOException | Problem copiedOnceMore) {
            return NONE;
        }
        return new ExpiredData(keys);
    }

    /**
     * Adds what was removed from a repository, if that holds copies.
     *
     * @param before the repository before the removal
     */
    public static void add(RepositoryCatalog before, Set<Id> backups, VolumeRemoval volumes) {
        List<Backup> copies = before.backups(Optional.empty()).stream()
                .filter(backup -> !backup.original().equals(backup.id()))
                .toList();
        if (copies.isEmpty()) {
            return;
        }
        ExpiredData expired = new ExpiredData(new LinkedHashSet<>(in(before.repository()).keys));
        int known = expired.keys.size();
        copies.stream()
                .filter(backup -> backups.contains(backup.id()))
                .forEach(backup -> expired.keys.add(key(backup.original())));
        volumes.removed().stream()
                .filter(volume -> !expired.has(volume))
                .forEach(volume -> expired.keys.add(key(volume)));
        Stream.concat(
                        volumes.removedRuns().stream(),
                        before.runs(Optional.empty()).stream()
                                .filter(run -> volumes.shortenedRuns().stream()
                                        .anyMatch(shortened -> shortened.id().equals(run.id()))))
                .filter(run -> !expired.has(run))
                .forEach(run -> expired.keys.add(key(run.tree())));
        if (expired.keys.size() > known) {
            expired.save(before.repository());
        }
    }

    private void save(Repository copy) {
        ObjectNode json = Json.object().put("formatVersion", 1);
        keys.stream().skip(Math.max(0, keys.size() - MAX_KEYS)).forEach(json.putArray("keys")::add);
        try {
            copy.status().save(FILE, json.toString());
        } catch (Problem copiedOnceMore) {
            // Freeing space must work on a full disk, and on servers without status files.
            return;
        }
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    public boolean has(Backup backup) {
        return keys.contains(key(backup.original()));
    }

    public boolean has(Evidence.Subject backup) {
        return backup.original().length() >= KEY_DIGITS
                && keys.contains(backup.original().substring(0, KEY_DIGITS));
    }

    public boolean has(VolumeBackup volume) {
        return has(volume.origin()) || keys.contains(key(volume));
    }

    public boolean has(VolumeRuns.Entry run) {
        return has(run.origin()) || keys.contains(key(run.tree()));
    }

    private boolean has(Origin origin) {
        return origin.backup().map(ExpiredData::key).filter(keys::contains).isPresent();
    }

    /** Snapshots have other IDs in each repository, but the same tree, which includes the record with the volume's name and time. */
    private static String key(VolumeBackup volume) {
        return key(volume.tree());
    }

    private static String key(Id id) {
        return id.toString().substring(0, KEY_DIGITS);
    }
}
