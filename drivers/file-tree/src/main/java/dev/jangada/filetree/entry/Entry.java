package dev.jangada.filetree.entry;

import dev.jangada.repository.format.ExtendedAttribute;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A file, directory or link at its path.
 *
 * @param allocatedBytes its disk space on the host; 0 if it is not from a listing
 * @param earlier the blobs of the stored version, if this one must be read and that one can have several
 */
public record Entry(TreePath path, Node node, State state, long allocatedBytes, List<Id> earlier) {

    /** Creates an entry without an earlier version. */
    public Entry(TreePath path, Node node, State state, long allocatedBytes) {
        this(path, node, state, allocatedBytes, List.of());
    }

    /** What is known about an entry. */
    public enum State {
        /** Its content and extended attributes have not been read. */
        LISTED,
        /** As {@link #LISTED}, and an earlier version of the same file is stored. */
        MODIFIED,
        /** As {@link #LISTED}, and another file is stored under its path. */
        REPLACED,
        /** Its node is complete. */
        STORED,
        /** It was requested, but did not arrive. */
        MISSING,
        /** The listing shows that it cannot be read. */
        UNREADABLE,
        /** It is not backed up: a socket, a device, or {@code lost+found}. */
        SKIPPED,
        /** A directory on another device, such as a subvolume, whose entries are not listed. */
        OTHER_DEVICE,
        /** It matches an excluded path; only its name is known. */
        EXCLUDED
    }

    /** Creates an entry for a node of a repository. */
    public static Entry stored(TreePath path, Node node) {
        return new Entry(path, node, State.STORED, 0);
    }

    public Entry with(State other) {
        return new Entry(path, node, other, allocatedBytes);
    }

    /** Returns this entry as one that must be read, after another version was stored. In a clone of a volume, only the size can stay. */
    public Entry after(Entry stored) {
        boolean isSameFile = node.inode() == stored.node.inode() || node.size() == stored.node.size();
        return new Entry(
                path,
                node,
                isSameFile ? State.MODIFIED : State.REPLACED,
                allocatedBytes,
                stored.node.size() > Pieces.SMALL_FILE_BYTES ? stored.node.content() : List.of());
    }

    /** Returns the complete entry. */
    public Entry withContent(long size, List<Id> content, List<ExtendedAttribute> extended) {
        return new Entry(path, node.withContent(size, content, extended), State.STORED, allocatedBytes);
    }

    /** Returns this entry with the content of another version or hard link. */
    public Entry withContentOf(Entry other) {
        return withContent(other.node.size(), other.node.content(), other.node.extendedAttributes());
    }

    public boolean isDirectory() {
        return node.type() == NodeType.DIRECTORY;
    }

    public boolean isFile() {
        return node.type() == NodeType.FILE;
    }

    /** Whether it must be read from the host. */
    public boolean isPending() {
        return state == State.LISTED || state == State.MODIFIED || state == State.REPLACED;
    }

    /** Whether both show the same inode without a change in between. Programs can set the modification time, but not the change time. */
    public boolean isSameVersion(Entry other) {
        return node.type() == other.node.type()
                && node.inode() == other.node.inode()
                && node.size() == other.node.size()
                && node.attributes().changed().equals(other.node.attributes().changed())
                && node.attributes().modified().equals(other.node.attributes().modified());
    }

    /** Whether an entry of a listing has the content of this one, as far as type, size and modification time show. */
    @SuppressWarnings("JavaInstantGetSecondsGetNano") // Only the fraction shows rounding.
    public boolean looksLike(Entry listed) {
        Instant time = listed.node.attributes().modified();
        Duration apart = Duration.between(node.attributes().modified(), time).abs();
        // File systems round times to between 100 ns and two seconds.
        boolean hasSameTime = apart.isZero() || (time.getNano() % 100 == 0 && apart.toSeconds() < 2);
        return node.type() == listed.node.type()
                && node.linkTarget().equals(listed.node.linkTarget())
                && (!isFile() || (node.size() == listed.node.size() && hasSameTime));
    }

    /** Returns what its hard links have in common; empty if it has none. */
    public Optional<Inode> sharedInode() {
        return isFile() && node.links() > 1
                ? Optional.of(new Inode(
                        node.deviceId(), node.inode(), node.attributes().changed(), node.content()))
                : Optional.empty();
    }

    /** One version of an inode. The number alone is not enough: it is reused after a deletion. */
    public record Inode(long device, long number, Instant changed, List<Id> content) {}
}
