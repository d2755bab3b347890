package dev.jangada.filetree.restore;

import dev.jangada.filetree.HostDirectory;
import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.remote.Listing;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.repository.format.NodeAttributes;
import java.time.Instant;

/**
 * What an earlier restore has left in a directory. The next one need not write again what both backups have in common.
 *
 * @param newestChange the {@link #newestChange(HostDirectory, Transfer)} after that restore; an entry with a later change time was touched since
 */
public record WrittenTree(StoredTree tree, Instant newestChange) {

    /**
     * The latest change time in a directory. It comes from the clock of the storage, as those of later writes do.
     *
     * @throws Problem if the directory cannot be listed
     */
    public static Instant newestChange(HostDirectory directory, Transfer transfer) {
        Instant newest = Instant.EPOCH;
        try (Listing listing = RemoteDirectory.open(directory, transfer).list()) {
            Entries entries = listing.unsorted();
            for (Entry entry = entries.next(); entry != null; entry = entries.next()) {
                Instant changed = entry.node().attributes().changed();
                newest = changed.isAfter(newest) ? changed : newest;
            }
        }
        return newest;
    }

    /**
     * The files that were written after such a time; if there are none, the directories, as after a deletion. A new owner or mode, as the
     * kubelet sets them for an {@code fsGroup}, does not count.
     *
     * @throws Problem if the directory cannot be listed
     */
    public static PathSample writtenAfter(Instant time, HostDirectory directory, Transfer transfer) {
        PathSample files = PathSample.NONE;
        PathSample directories = PathSample.NONE;
        try (Listing listing = RemoteDirectory.open(directory, transfer).list()) {
            Entries entries = listing.unsorted();
            for (Entry entry = entries.next(); entry != null; entry = entries.next()) {
                NodeAttributes times = entry.node().attributes();
                if (!times.changed().isAfter(time) || !times.modified().isAfter(time)) {
                    continue;
                }
                if (entry.isDirectory()) {
                    directories = directories.plus(entry.path());
                } else {
                    files = files.plus(entry.path());
                }
            }
        }
        return files.isEmpty() ? directories : files;
    }
}
