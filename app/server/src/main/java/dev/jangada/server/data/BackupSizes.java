package dev.jangada.server.data;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.concurrent.Workers;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.repository.contents.BrowseRepository;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The sizes and selections of backups, which never change. Each manifest is read once. */
final class BackupSizes {

    /** Older ones are seldom looked at, and each costs two requests. */
    private static final int MOST = 200;

    private static final int AT_A_TIME = 8;

    private static final System.Logger LOGGER = System.getLogger(BackupSizes.class.getName());

    private final Map<Id, Summary> read = new ConcurrentHashMap<>();

    record Summary(long bytes, Selection selection) {}

    /** Summaries by backup. */
    record Known(Map<Id, Summary> summaries) {
        OptionalLong bytes(Backup backup) {
            Summary known = summaries.get(backup.id());
            return known == null ? OptionalLong.empty() : OptionalLong.of(known.bytes());
        }

        Optional<Selection> selection(Backup backup) {
            return Optional.ofNullable(summaries.get(backup.id())).map(Summary::selection);
        }
    }

    /**
     * The sizes of the newest backups.
     *
     * @param newestFirst all backups
     */
    Known of(BrowseRepository backups, List<Backup> newestFirst) {
        List<Backup> wanted = newestFirst.subList(0, Math.min(MOST, newestFirst.size()));
        Workers.forEach(
                wanted.stream().filter(backup -> !read.containsKey(backup.id())).toList(),
                AT_A_TIME,
                backup -> read(backups, backup));
        Set<Id> ids = wanted.stream().map(Backup::id).collect(Collectors.toSet());
        read.keySet().retainAll(ids);
        return new Known(Map.copyOf(read));
    }

    /** A manifest that cannot be read hides no backup; the page of the backup says why. The next list tries it again. */
    private void read(BrowseRepository backups, Backup backup) {
        try {
            BackupManifest manifest = backups.manifest(backup);
            read.put(backup.id(), new Summary(bytes(manifest), manifest.selection()));
        } catch (Problem unreadable) {
            LOGGER.log(System.Logger.Level.DEBUG, backup.sourceName(), unreadable);
        }
    }

    /** The size of the objects and the snapshot of etcd. */
    static long bytes(BackupManifest manifest) {
        return manifest.bytes() + manifest.etcd().map(etcd -> etcd.size()).orElse(0L);
    }
}
