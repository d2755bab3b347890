package dev.jangada.repository.index;

import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An index that can read index files added by other clients. If a blob is missing, {@link #refresh} lists the index
 * files once and reads only the new ones. Thread-safe.
 */
public final class ReloadableIndex {

    private final EncryptedFiles files;
    private final MasterIndex index;
    private final Set<Id> read;
    /** Counts the listings of index files, so that threads that waited for one do not list them again. */
    private final AtomicLong lists = new AtomicLong();

    private ReloadableIndex(EncryptedFiles files, MasterIndex known, Set<Id> read) {
        this.files = files;
        this.index = known;
        this.read = read;
    }

    /** Loads all index files. If one is damaged, the headers of the packs are read instead. */
    public static ReloadableIndex load(EncryptedFiles files) {
        List<Id> ids = files.list(FileKind.INDEX);
        var known = new MasterIndex();
        IndexLoader.readInto(known, files, ids, (_, _) -> {});
        return new ReloadableIndex(files, known, new HashSet<>(ids));
    }

    /** Returns the current index, which grows with each refresh. */
    public MasterIndex index() {
        return index;
    }

    /** Returns a number for {@link #refresh}, to be taken before a lookup. */
    public long generation() {
        return lists.get();
    }

    /**
     * Reads index files that were added since. Removed ones are not noticed.
     *
     * @param generation the generation before the failed lookup; if another thread has refreshed since, nothing is done
     */
    public void refresh(long generation) {
        synchronized (read) {
            if (lists.get() == generation) {
                readNew(list());
            }
        }
    }

    /**
     * Returns this index with newly added index files, or a new index if index files were removed: packs may then have
     * been deleted too.
     */
    public ReloadableIndex reload() {
        synchronized (read) {
            List<Id> ids = list();
            var listed = new HashSet<>(ids);
            if (listed.containsAll(read) && listed.containsAll(index.savedFiles())) {
                readNew(ids);
                return this;
            }
        }
        return load(files);
    }

    /** Reads some index files, without a listing. Those that do not exist are ignored. */
    public void read(Collection<Id> ids) {
        synchronized (read) {
            readNew(ids);
        }
    }

    /** Counted before listing, so that a thread that takes a generation meanwhile does not rely on this listing. */
    private List<Id> list() {
        lists.incrementAndGet();
        return files.list(FileKind.INDEX);
    }

    private void readNew(Collection<Id> listed) {
        List<Id> fresh = listed.stream().filter(id -> !read.contains(id)).toList();
        IndexLoader.readInto(index, files, fresh, (_, _) -> {});
        read.addAll(fresh);
    }
}
