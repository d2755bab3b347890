package dev.jangada.repository;

import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.documents.DamageLog;
import java.util.Collection;
import java.util.Map;

/**
 * Counts and sizes of what a repository holds.
 *
 * @param location where it is
 * @param id the ID from its config
 * @param version of the format
 * @param keys number of key files
 * @param snapshots number of snapshots
 * @param packs number of pack files
 * @param packBytes total size of the packs, in bytes
 * @param blobs number of blobs in the index
 * @param recentFiles number of files with recorded changes in {@code recent/}
 * @param recentBytes their total size, in bytes
 */
public record RepositoryInfo(
        String location,
        String id,
        int version,
        int keys,
        int snapshots,
        int packs,
        long packBytes,
        int blobs,
        int recentFiles,
        long recentBytes) {

    static RepositoryInfo of(Repository repository, Backend files) {
        int[] snapshots = {0};
        files.list(FileKind.SNAPSHOT, (name, size) -> snapshots[0]++);
        int[] packs = {0};
        long[] bytes = {0};
        files.list(FileKind.PACK, (name, size) -> {
            packs[0]++;
            bytes[0] += size;
        });
        Collection<Long> recent = repository.recent().list().entrySet().stream()
                .filter(file -> !DamageLog.isOwn(file.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        return new RepositoryInfo(
                repository.location(),
                repository.configuration().id(),
                repository.configuration().version(),
                repository.keys().list().size(),
                snapshots[0],
                packs[0],
                bytes[0],
                repository.reloadIndex().size(),
                recent.size(),
                recent.stream().mapToLong(Long::longValue).sum());
    }
}
