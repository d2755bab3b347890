package dev.jangada.filetree.restore;

import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.remote.User;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Node;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the files of a {@link WrittenTree} that are right already. It must be asked in the order of their paths. */
final class UntouchedFiles {

    private final Instant newestChange;
    private final Entries entries;
    private @Nullable Entry current;

    UntouchedFiles(Optional<WrittenTree> earlier) {
        this.newestChange = earlier.map(WrittenTree::newestChange).orElse(Instant.MIN);
        this.entries = earlier.map(written -> new Selection(written.tree(), List.of()).entries())
                .orElse(Entries.NONE);
        advance();
    }

    /** Whether there is an earlier restore, after which times are enough to tell that a file is right. */
    boolean isTrusted() {
        return !newestChange.equals(Instant.MIN);
    }

    /** Whether the earlier restore has written exactly the wanted entry, and nothing has touched it since. */
    boolean has(Entry wanted, Entry found) {
        return written(found).filter(earlier -> isSame(earlier, wanted)).isPresent();
    }

    /** What the earlier restore has written at the path of an entry, if nothing has touched it since. */
    Optional<Entry> written(Entry found) {
        while (current != null && current.path().compareTo(found.path()) < 0) {
            advance();
        }
        Node now = found.node();
        return Optional.ofNullable(current)
                .filter(earlier -> earlier.path().equals(found.path())
                        && !now.attributes().changed().isAfter(newestChange)
                        && now.size() == earlier.node().size()
                        && DirectoryRestore.hasSameTime(earlier.node(), now));
    }

    /** The inodes may differ, as in two clones of a snapshot, unless they say which names are hard links. */
    private static boolean isSame(Entry written, Entry wanted) {
        Node one = written.node();
        Node other = wanted.node();
        return one.type() == other.type()
                && one.content().equals(other.content())
                && one.linkTarget().equals(other.linkTarget())
                && one.extendedAttributes().equals(other.extendedAttributes())
                && one.attributes().permissions() == other.attributes().permissions()
                && one.attributes().modified().equals(other.attributes().modified())
                && User.owning(written).equals(User.owning(wanted))
                && written.sharedInode().equals(wanted.sharedInode());
    }

    /** If the earlier backup is damaged, the remaining files are written again. */
    private void advance() {
        try {
            current = entries.next();
        } catch (Problem problem) {
            if (problem.exitCode() != ExitCode.CORRUPT) {
                throw problem;
            }
            current = null;
        }
    }
}
