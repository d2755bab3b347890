package dev.jangada.backup.parts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.JsonCursor;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.Tree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The object files of one kind and namespace in the parent backup, by their numbers in the order of names. Most directories are unchanged,
 * so only the fields that decide on reuse are read, from the exact form in which {@link Tree} writes them.
 * A file in any other form has no fingerprint here, and is decoded again. Not thread-safe.
 */
final class ParentDirectory {
    private static final byte[] START = JsonCursor.literal("{'nodes':[");
    private static final byte[] NAME = JsonCursor.literal("{'name':'");
    private static final byte[] INODE = JsonCursor.literal(",'inode':");
    private static final byte[] SIZE = JsonCursor.literal(",'size':");
    private static final byte[] CONTENT = JsonCursor.literal(",'content':['");
    private static final byte[] ONE_BLOB = JsonCursor.literal("']}");
    private static final byte[] END = JsonCursor.literal("]}\n");

    /** What is between the name and the inode of an object's file. */
    private static final int ATTRIBUTES_LENGTH = ("','type':'file','mode':384,'mtime':'2026-01-02T03:04:05Z',"
                    + "'atime':'2026-01-02T03:04:05Z','ctime':'2026-01-02T03:04:05Z','uid':0,'gid':0")
            .length();

    /** The places of a file's name and blob ID in the JSON; the inode is 0 if the file cannot be reused. */
    private record File(int nameStart, int nameEnd, long inode, long size, int content) {}

    private final Id id;
    private final byte[] json;
    private final List<File> files = new ArrayList<>();
    private int lastFound = -1;

    private ParentDirectory(Id id, byte[] json) {
        this.id = id;
        this.json = json;
    }

    /** Reads a tree blob; empty if it is not in the usual form. */
    static Optional<ParentDirectory> of(Id id, byte[] json) {
        var directory = new ParentDirectory(id, json);
        return directory.scan() ? Optional.of(directory) : Optional.empty();
    }

    private boolean scan() {
        var cursor = new JsonCursor(json);
        for (boolean hasMore = cursor.skip(START); hasMore && cursor.skip(NAME); hasMore = cursor.skip(',')) {
            files.add(file(cursor));
        }
        return !files.isEmpty() && cursor.skip(END) && cursor.isAtEnd();
    }

    private static File file(JsonCursor cursor) {
        int nameStart = cursor.position();
        int nameEnd = cursor.find('"');
        cursor.moveTo(nameEnd + ATTRIBUTES_LENGTH);
        long inode = cursor.numberAfter(INODE);
        long size = cursor.numberAfter(SIZE);
        int content = cursor.idAfter(CONTENT);
        if (inode > 0 && size > 0 && content >= 0 && cursor.skip(ONE_BLOB)) {
            return new File(nameStart, nameEnd, inode, size, content);
        }
        cursor.moveTo(nameEnd);
        cursor.moveTo(cursor.find('}') + 1);
        return new File(nameStart, nameEnd, 0, 0, 0);
    }

    /** The ID of its tree. */
    Id id() {
        return id;
    }

    int count() {
        return files.size();
    }

    /** Returns the number of a file; -1 if there is none of this name. Fastest in the order of the names. */
    int find(String name) {
        byte[] wanted = name.getBytes(ISO_8859_1);
        int low = 0;
        int high = files.size() - 1;
        for (int next = Math.min(lastFound + 1, high); low <= high; next = (low + high) >>> 1) {
            File file = files.get(next);
            int order = Arrays.compare(json, file.nameStart, file.nameEnd, wanted, 0, wanted.length);
            if (order == 0) {
                lastFound = next;
                return next;
            } else if (order < 0) {
                low = next + 1;
            } else {
                high = next - 1;
            }
        }
        return -1;
    }

    String name(int number) {
        File file = files.get(number);
        return new String(json, file.nameStart, file.nameEnd - file.nameStart, ISO_8859_1);
    }

    /** The fingerprint of a file that is a single blob; 0 for all others, which have no {@link #size} and {@link #content} either. */
    long inode(int number) {
        return files.get(number).inode;
    }

    long size(int number) {
        return files.get(number).size;
    }

    Id content(int number) {
        return Id.parse(json, files.get(number).content);
    }

    /** Parses all nodes. */
    Tree tree() {
        try {
            return Tree.parse(json);
        } catch (MalformedException e) {
            throw new IllegalStateException("a tree with fingerprints was written by Jangada", e);
        }
    }
}
