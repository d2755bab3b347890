package dev.jangada.filetree.restore;

import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.EntrySpool;
import dev.jangada.filetree.entry.Spool;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.RemoteDirectory;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Changes a directory in which root may do everything: one deletion and one archive. */
final class ChangesAsRoot implements DirectoryChanges {

    private final RemoteDirectory remote;
    private final Spool deleted;
    private final Spool replaced;
    private final EntrySpool written;
    private @Nullable TreePath lastDeleted;

    ChangesAsRoot(RemoteDirectory remote, Path scratch) {
        this.remote = remote;
        this.deleted = new Spool(scratch);
        this.replaced = new Spool(scratch);
        this.written = new EntrySpool(scratch);
    }

    @Override
    public boolean canSetOwner(Entry wanted, Entry found) {
        return true;
    }

    @Override
    public void keep(Entry found) {
        // Root needs no permission for it.
    }

    @Override
    public void delete(Entry found) {
        if (lastDeleted == null || !found.path().isBelow(lastDeleted)) {
            lastDeleted = found.path();
            deleted.writeName(found.path());
        }
    }

    @Override
    public void replace(Entry found) {
        replaced.writeName(found.path());
    }

    @Override
    public void write(Entry wanted, Optional<Entry> found) {
        written.add(wanted);
    }

    @Override
    public RemoteDirectory.Extraction apply(ArchiveWriter archive, boolean deletesReplaced) {
        remote.delete(deleted);
        if (deletesReplaced) {
            remote.delete(replaced);
        }
        return remote.extract(out -> archive.write(written::open, out));
    }

    @Override
    public void close() {
        deleted.close();
        replaced.close();
        written.close();
    }
}
