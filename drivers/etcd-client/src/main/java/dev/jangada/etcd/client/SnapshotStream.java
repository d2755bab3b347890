package dev.jangada.etcd.client;

import dev.jangada.etcd.client.grpc.AnswerTimeout;
import dev.jangada.etcd.client.grpc.GrpcException;
import dev.jangada.etcd.client.grpc.GrpcStream;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.protobuf.ProtoReader;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * Downloads a snapshot from a member to a channel and verifies its SHA-256. The last 32 bytes are the hash; the length
 * of the rest is a multiple of 512. Source: etcd's {@code snapshot.Save}. Memory: one message and a write buffer.
 */
final class SnapshotStream {

    private static final int SHA256 = 32;
    private static final int SECTOR = 512;

    /** etcd sends 32 KiB at a time. Larger writes are cheaper, and so is mapping what they have written. */
    private static final int WRITE_BYTES = 256 << 10;

    /**
     * After this many consecutive empty messages, the download is aborted: a member that cannot read its database file
     * sends them forever. Source: etcd, v3rpc/maintenance.go, Snapshot.
     */
    private static final int MOST_EMPTY = 1_000;

    private final EtcdAccess access;
    private final Endpoint endpoint;
    private final WritableByteChannel to;
    private final SnapshotProgress progress;
    private final MessageDigest digest;
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer unwritten = ByteBuffer.allocateDirect(WRITE_BYTES);
    /** The last 32 bytes so far. They may be the hash, so they are only hashed after more bytes have arrived. */
    private final byte[] tail = new byte[SHA256];

    private int tailLength;
    private long received;
    private int empty;

    SnapshotStream(EtcdAccess access, Endpoint endpoint, WritableByteChannel to, SnapshotProgress progress) {
        this.access = access;
        this.endpoint = endpoint;
        this.to = to;
        this.progress = progress;
        try {
            this.digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    ReceivedSnapshot receive(AuthenticatedCalls caller, AnswerTimeout timeout) throws IOException {
        try (GrpcStream stream = open(caller, timeout)) {
            for (byte[] message = next(stream); message != null; message = next(stream)) {
                take(message);
            }
        }
        flush();
        if (received % SECTOR != SHA256 || received == SHA256 || !Arrays.equals(digest.digest(), tail)) {
            throw new Problem(ExitCode.FAILED, EtcdClientMessage.STREAM_DAMAGED, endpoint, received);
        }
        return new ReceivedSnapshot(received, HexFormat.of().formatHex(tail), (int) crc.getValue());
    }

    private GrpcStream open(AuthenticatedCalls caller, AnswerTimeout timeout) {
        try {
            return caller.stream(endpoint, EtcdMethod.SNAPSHOT, new byte[0], timeout);
        } catch (IOException e) {
            // The member has just returned its status, so the address uses the correct scheme.
            boolean hungUp = e instanceof EOFException || e.getClass() == SocketException.class;
            throw hungUp ? broke(e) : EtcdClientProblems.of(access, endpoint, e);
        }
    }

    private byte @org.jspecify.annotations.Nullable [] next(GrpcStream stream) {
        try {
            return stream.next();
        } catch (IOException e) {
            throw e instanceof GrpcException ? EtcdClientProblems.of(access, endpoint, e) : broke(e);
        }
    }

    private Problem broke(IOException e) {
        EtcdClientProblems.stopIfInterrupted(e);
        return new Problem(
                e, ExitCode.FAILED, EtcdClientMessage.STREAM_BROKE, endpoint, received, EtcdClientProblems.reason(e));
    }

    /** Source: etcdserverpb.SnapshotResponse. */
    private void take(byte[] message) throws IOException {
        long remaining = 0;
        ByteBuffer blob = ByteBuffer.allocate(0);
        try {
            var in = new ProtoReader(message);
            while (in.next()) {
                switch (in.field()) {
                    case 2 -> remaining = in.number();
                    case 3 -> blob = in.bytes();
                    default -> {}
                }
            }
        } catch (IOException e) {
            throw broke(e);
        }
        if (blob.hasRemaining()) {
            empty = 0;
        } else if (++empty > MOST_EMPTY) {
            throw new Problem(ExitCode.FAILED, EtcdClientMessage.NOTHING_MORE, endpoint, received);
        }
        received += blob.remaining();
        hash(blob.duplicate());
        crc.update(blob.duplicate());
        while (blob.hasRemaining()) {
            int length = Math.min(blob.remaining(), unwritten.remaining());
            unwritten.put(blob.slice(blob.position(), length));
            blob.position(blob.position() + length);
            if (!unwritten.hasRemaining()) {
                flush();
            }
        }
        progress.advanced(received, received + remaining);
    }

    private void flush() throws IOException {
        for (unwritten.flip(); unwritten.hasRemaining(); ) {
            to.write(unwritten);
        }
        unwritten.clear();
    }

    private void hash(ByteBuffer blob) {
        int length = blob.remaining();
        if (length >= SHA256) {
            digest.update(tail, 0, tailLength);
            digest.update(blob.slice(blob.position(), length - SHA256));
            blob.position(blob.position() + length - SHA256).get(tail);
            tailLength = SHA256;
            return;
        }
        int old = Math.max(0, tailLength + length - SHA256);
        digest.update(tail, 0, old);
        System.arraycopy(tail, old, tail, 0, tailLength - old);
        blob.get(tail, tailLength - old, length);
        tailLength += length - old;
    }
}
