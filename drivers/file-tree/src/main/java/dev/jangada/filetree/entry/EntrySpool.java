package dev.jangada.filetree.entry;

import dev.jangada.repository.format.ExtendedAttribute;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.NodeName;
import dev.jangada.repository.format.NodeType;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Entries that are appended and then read any number of times, without being kept in memory. */
public final class EntrySpool implements AutoCloseable {

    private static final NodeType[] TYPES = NodeType.values();
    private static final Entry.State[] STATES = Entry.State.values();

    private final Spool bytes;
    private final DataOutputStream out;

    public EntrySpool(Path directory) {
        bytes = new Spool(directory);
        out = new DataOutputStream(bytes);
    }

    /** Appends an entry, without its access time, owner names and subtree. */
    @SuppressWarnings("EnumOrdinal") // Only this process reads the spool.
    public void add(Entry entry) {
        Node node = entry.node();
        NodeAttributes attributes = node.attributes();
        try {
            out.writeByte(entry.state().ordinal());
            write(entry.path().key().getBytes(StandardCharsets.ISO_8859_1));
            out.writeByte(node.type().ordinal());
            write(attributes.modified());
            write(attributes.changed());
            out.writeInt(attributes.permissions());
            out.writeInt(attributes.uid());
            out.writeInt(attributes.gid());
            out.writeLong(node.inode());
            out.writeLong(node.links());
            out.writeLong(node.size());
            write(NodeName.bytes(node.linkTarget()));
            write(node.content());
            out.writeLong(node.deviceId());
            out.writeInt(node.extendedAttributes().size());
            for (ExtendedAttribute attribute : node.extendedAttributes()) {
                write(NodeName.bytes(attribute.name()));
                write(attribute.value());
            }
            out.writeLong(entry.allocatedBytes());
            write(entry.earlier());
        } catch (IOException e) {
            throw bytes.failure(e);
        }
    }

    private void write(byte[] value) throws IOException {
        out.writeInt(value.length);
        out.write(value);
    }

    private void write(List<Id> blobs) throws IOException {
        byte[] ids = new byte[blobs.size() * Id.BYTES];
        for (int i = 0; i < blobs.size(); i++) {
            blobs.get(i).toBytes(ids, i * Id.BYTES);
        }
        write(ids);
    }

    private void write(Instant time) throws IOException {
        out.writeLong(time.getEpochSecond());
        out.writeInt(time.getNano());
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
        var in = new DataInputStream(bytes.open(from, to));
        return () -> {
            try {
                int state = in.read();
                return state < 0 ? null : read(STATES[state], in);
            } catch (IOException e) {
                throw bytes.failure(e);
            }
        };
    }

    private static Entry read(Entry.State state, DataInputStream in) throws IOException {
        var path = new TreePath(new String(array(in), StandardCharsets.ISO_8859_1));
        NodeType type = TYPES[in.readByte()];
        Instant modified = Instant.ofEpochSecond(in.readLong(), in.readInt());
        Instant changed = Instant.ofEpochSecond(in.readLong(), in.readInt());
        var attributes =
                new NodeAttributes(in.readInt(), modified, modified, changed, in.readInt(), in.readInt(), "", "");
        var node = new Node(
                path.nodeName(),
                type,
                attributes,
                in.readLong(),
                in.readLong(),
                in.readLong(),
                NodeName.of(array(in)),
                ids(array(in)),
                Optional.empty(),
                in.readLong(),
                extendedAttributes(in));
        return new Entry(path, node, state, in.readLong(), ids(array(in)));
    }

    private static byte[] array(DataInputStream in) throws IOException {
        byte[] value = new byte[in.readInt()];
        in.readFully(value);
        return value;
    }

    private static List<Id> ids(byte[] bytes) {
        var ids = new Id[bytes.length / Id.BYTES];
        Arrays.setAll(ids, i -> Id.fromBytes(bytes, i * Id.BYTES));
        return List.of(ids);
    }

    private static List<ExtendedAttribute> extendedAttributes(DataInputStream in) throws IOException {
        var all = new ExtendedAttribute[in.readInt()];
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
