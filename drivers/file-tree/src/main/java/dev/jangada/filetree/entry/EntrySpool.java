package dev.jangada.filetree.entry;

import dev.jangada.repository.format.ExtendedAttribute;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.NodeName;
import dev.jangada.repository.format.NodeType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Entries that are appended and then read any number of times, without being kept in memory. */
public final class EntrySpool implements AutoCloseable {

    private static final NodeType[] TYPES = NodeType.values();
    private static final Entry.State[] STATES = Entry.State.values();

    /** More than the numbers that an entry has between two of its arrays. */
    private static final int FIXED_BYTES = 128;

    private final Spool bytes;

    /** An entry is written and read as a whole, because a call of a stream for each field slows down a backup of many files. */
    private ByteBuffer out = ByteBuffer.allocate(0);

    public EntrySpool(Path directory) {
        bytes = new Spool(directory);
    }

    /** Appends an entry, without its access time, owner names and subtree. */
    @SuppressWarnings("EnumOrdinal") // Only this process reads the spool.
    public void add(Entry entry) {
        Node node = entry.node();
        NodeAttributes attributes = node.attributes();
        out.clear();
        // The length comes first, and is known last.
        reserve(0).putInt(0);
        out.put((byte) entry.state().ordinal());
        out.put((byte) node.type().ordinal());
        write(entry.path().key().getBytes(StandardCharsets.ISO_8859_1));
        write(attributes.modified());
        write(attributes.changed());
        out.putInt(attributes.permissions()).putInt(attributes.uid()).putInt(attributes.gid());
        out.putLong(node.inode()).putLong(node.links()).putLong(node.size());
        write(NodeName.bytes(node.linkTarget()));
        write(node.content());
        out.putLong(node.deviceId()).putInt(node.extendedAttributes().size());
        for (ExtendedAttribute attribute : node.extendedAttributes()) {
            write(NodeName.bytes(attribute.name()));
            write(attribute.value());
        }
        out.putLong(entry.allocatedBytes());
        write(entry.earlier());
        out.putInt(0, out.position() - Integer.BYTES);
        bytes.write(out.array(), 0, out.position());
    }

    /** Makes room for some bytes, and for the numbers that follow them. */
    private ByteBuffer reserve(int count) {
        if (out.remaining() < count + FIXED_BYTES) {
            out = ByteBuffer.allocate(out.position() + count + 2 * FIXED_BYTES).put(out.flip());
        }
        return out;
    }

    private void write(byte[] value) {
        reserve(value.length).putInt(value.length).put(value);
    }

    private void write(List<Id> blobs) {
        reserve(blobs.size() * Id.BYTES).putInt(blobs.size());
        for (Id blob : blobs) {
            blob.toBytes(out.array(), out.position());
            out.position(out.position() + Id.BYTES);
        }
    }

    private void write(Instant time) {
        out.putLong(time.getEpochSecond()).putInt(time.getNano());
    }

    /** Returns the position after the last entry. */
    long end() {
        return bytes.length();
    }

    /** Opens all entries, in the order in which they were added. */
    public Entries open() {
        return open(0, end());
    }

    Entries open(long from, long to) {
        InputStream in = bytes.open(from, to);
        var length = ByteBuffer.allocate(Integer.BYTES);
        return () -> {
            try {
                if (in.readNBytes(length.array(), 0, Integer.BYTES) == 0) {
                    return null;
                }
                byte[] record = new byte[length.getInt(0)];
                var _ = in.readNBytes(record, 0, record.length);
                return read(ByteBuffer.wrap(record));
            } catch (IOException e) {
                throw bytes.failure(e);
            }
        };
    }

    private static Entry read(ByteBuffer in) {
        Entry.State state = STATES[in.get()];
        NodeType type = TYPES[in.get()];
        var path = new TreePath(new String(array(in), StandardCharsets.ISO_8859_1));
        Instant modified = Instant.ofEpochSecond(in.getLong(), in.getInt());
        Instant changed = Instant.ofEpochSecond(in.getLong(), in.getInt());
        var attributes = new NodeAttributes(in.getInt(), modified, modified, changed, in.getInt(), in.getInt(), "", "");
        var node = new Node(
                path.nodeName(),
                type,
                attributes,
                in.getLong(),
                in.getLong(),
                in.getLong(),
                NodeName.of(array(in)),
                ids(in),
                Optional.empty(),
                in.getLong(),
                extendedAttributes(in));
        return new Entry(path, node, state, in.getLong(), ids(in));
    }

    private static byte[] array(ByteBuffer in) {
        byte[] value = new byte[in.getInt()];
        in.get(value);
        return value;
    }

    private static List<Id> ids(ByteBuffer in) {
        var ids = new Id[in.getInt()];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = Id.fromBytes(in.array(), in.arrayOffset() + in.position());
            in.position(in.position() + Id.BYTES);
        }
        return List.of(ids);
    }

    private static List<ExtendedAttribute> extendedAttributes(ByteBuffer in) {
        var all = new ExtendedAttribute[in.getInt()];
        for (int i = 0; i < all.length; i++) {
            all[i] = ExtendedAttribute.of(NodeName.of(array(in)), array(in));
        }
        return List.of(all);
    }

    @Override
    public void close() {
        bytes.close();
    }
}
