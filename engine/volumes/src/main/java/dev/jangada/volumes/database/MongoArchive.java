package dev.jangada.volumes.database;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * An archive of mongodump with only its users and roles, or without them. mongorestore cannot leave out anything if it replays the oplog, and
 * its session ends when it replaces its own user.
 *
 * <p>An archive has a magic number, a header, a document for each collection, and a terminator. Then come blocks: a document that names a
 * collection, documents of that collection, and a terminator.
 */
final class MongoArchive extends InputStream {

    private static final int TERMINATOR = -1;

    /** Four times MongoDB's own limit. */
    private static final int MAX_DOCUMENT_BYTES = 64 << 20;

    /** What mongorestore reads from an archive (common/archive/parser.go of mongo-tools). An entry of the oplog can be larger. */
    private static final int MAX_RESTORED_BYTES = 16 << 20;

    private static final Pattern USERS =
            Pattern.compile("(?s).{4}\2db\0.{4}admin\0\2collection\0.{4}system\\.(users|roles|version)\0");

    /** The archive is intact, but mongorestore would fail after it has dropped the collections. */
    static final class DocumentTooLargeException extends IOException {
        private static final long serialVersionUID = 1;
    }

    private enum Position {
        MAGIC,
        HEADER,
        COLLECTIONS,
        BETWEEN_BLOCKS,
        IN_BLOCK
    }

    private final InputStream archive;
    private final boolean wantsUsers;
    private Position position = Position.MAGIC;
    private boolean isWanted = true;
    private ByteBuffer pending = ByteBuffer.allocate(0);

    MongoArchive(InputStream archive, boolean wantsUsers) {
        this.archive = archive;
        this.wantsUsers = wantsUsers;
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(pending.get()) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int done = 0;
        while (done < length && fill()) {
            int count = Math.min(length - done, pending.remaining());
            pending.get(target, offset + done, count);
            done += count;
        }
        return done == 0 && length > 0 ? -1 : done;
    }

    private boolean fill() throws IOException {
        while (!pending.hasRemaining()) {
            byte[] start = archive.readNBytes(Integer.BYTES);
            if (start.length == 0 && position == Position.BETWEEN_BLOCKS) {
                return false;
            }
            if (start.length < Integer.BYTES) {
                throw new EOFException("the archive is truncated");
            }
            int length = ByteBuffer.wrap(start).order(ByteOrder.LITTLE_ENDIAN).getInt();
            byte[] next = position == Position.MAGIC || length == TERMINATOR ? start : document(start, length);
            advance(next, length == TERMINATOR);
            if (isWanted) {
                pending = ByteBuffer.wrap(next);
            }
        }
        return true;
    }

    private void advance(byte[] next, boolean isTerminator) {
        if (position == Position.COLLECTIONS || position == Position.BETWEEN_BLOCKS) {
            isWanted = isTerminator
                    || USERS.matcher(new String(next, StandardCharsets.ISO_8859_1))
                                    .lookingAt()
                            == wantsUsers;
        }
        position = switch (position) {
            case MAGIC -> Position.HEADER;
            case HEADER, COLLECTIONS -> isTerminator ? Position.BETWEEN_BLOCKS : Position.COLLECTIONS;
            case BETWEEN_BLOCKS, IN_BLOCK -> isTerminator ? Position.BETWEEN_BLOCKS : Position.IN_BLOCK;
        };
    }

    private byte[] document(byte[] start, int length) throws IOException {
        if (length <= start.length || length > MAX_DOCUMENT_BYTES) {
            throw new IOException("the archive has a document of " + length + " bytes");
        }
        if (length > MAX_RESTORED_BYTES) {
            throw new DocumentTooLargeException();
        }
        byte[] document = Arrays.copyOf(start, length);
        if (archive.readNBytes(document, start.length, length - start.length) < length - start.length) {
            throw new EOFException("the archive is truncated");
        }
        return document;
    }
}
