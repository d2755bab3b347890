package dev.jangada.operations.model;

import dev.jangada.etcd.storage.bolt.BoltFile;
import dev.jangada.etcd.storage.bolt.BoltWriter;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.etcd.storage.mvcc.Mvcc;
import dev.jangada.etcd.storage.mvcc.RecordEncoder;
import dev.jangada.protobuf.ProtoWriter;
import dev.jangada.repository.format.Id;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Supplier;
import org.apache.hc.core5.http2.hpack.HPackDecoder;
import org.apache.hc.core5.http2.hpack.HPackException;
import org.jspecify.annotations.Nullable;

/** Serves the status and snapshots of a {@link FakeKeys} over gRPC, as a single member that is compacted at its newest revision. */
final class FakeEtcd implements FakeServer.Protocol {
    private static final int PREFACE_BYTES = 24;
    private static final int MAX_FRAME_BYTES = 16_384;
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final long MEMBER = 7;

    private final FakeCluster cluster;
    private final Path temporary;
    private final Supplier<String> url;
    private @Nullable Database written;

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Database(long clusterId, long revision, byte[] snapshot, long hash) {}

    FakeEtcd(FakeCluster cluster, Path temporary, Supplier<String> url) {
        this.url = url;
        this.cluster = cluster;
        this.temporary = temporary;
    }

    /** Source: RFC 9113. The client sends one request at a time, in one frame of headers and one of data. */
    @Override
    public void serve(DataInputStream in, OutputStream out) throws IOException {
        var decoder = new HPackDecoder(4096, StandardCharsets.US_ASCII);
        in.skipNBytes(PREFACE_BYTES);
        String method = "";
        while (true) {
            int lengthAndType = in.readInt();
            in.skipNBytes(1);
            int stream = in.readInt();
            byte[] payload = in.readNBytes(lengthAndType >>> 8);
            if ((lengthAndType & 0xff) == HEADERS) {
                method = method(decoder, payload);
            } else if ((lengthAndType & 0xff) == DATA) {
                respond(out, stream, method);
            }
        }
    }

    private static String method(HPackDecoder decoder, byte[] block) throws IOException {
        try {
            return decoder.decodeHeaders(ByteBuffer.wrap(block)).stream()
                    .filter(header -> header.getName().equals(":path"))
                    .map(header -> header.getValue().substring(header.getValue().lastIndexOf('/') + 1))
                    .findFirst()
                    .orElseThrow();
        } catch (HPackException e) {
            throw new IOException(e);
        }
    }

    private void respond(OutputStream out, int stream, String method) throws IOException {
        frame(out, HEADERS, END_HEADERS, stream, header(":status", "200"));
        boolean isRefused = cluster.isEtcdRefusing;
        if (!isRefused) {
            byte[] message = answer(method).toBytes();
            byte[] body = ByteBuffer.allocate(5 + message.length)
                    .put((byte) 0)
                    .putInt(message.length)
                    .put(message)
                    .array();
            for (int at = 0; at < body.length; at += MAX_FRAME_BYTES) {
                frame(out, DATA, 0, stream, Arrays.copyOfRange(body, at, Math.min(body.length, at + MAX_FRAME_BYTES)));
            }
        }
        // 7 is PERMISSION_DENIED, which is not retried after pauses in real time.
        frame(out, HEADERS, END_HEADERS | END_STREAM, stream, header("grpc-status", isRefused ? "7" : "0"));
        out.flush();
    }

    /** A literal field without indexing. Source: RFC 7541, 6.2.2. */
    private static byte[] header(String name, String value) {
        return ("\0" + (char) name.length() + name + (char) value.length() + value).getBytes(StandardCharsets.US_ASCII);
    }

    private static void frame(OutputStream out, int type, int flags, int stream, byte[] payload) throws IOException {
        out.write(ByteBuffer.allocate(9)
                .putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .array());
        out.write(payload);
    }

    /** Source: etcd's rpc.proto. */
    private ProtoWriter answer(String method) {
        FakeKeys keys = cluster.keys();
        long revision = keys.revision();
        var response = new ProtoWriter()
                .message(
                        1,
                        new ProtoWriter()
                                .number(1, keys.clusterId())
                                .number(2, MEMBER)
                                .number(3, revision)
                                .number(4, 2));
        return switch (method) {
            case "Status" ->
                response.text(2, "3.5.21")
                        .number(3, 1 << 20)
                        .number(4, MEMBER)
                        .number(5, revision)
                        .number(6, 2)
                        .number(7, revision)
                        .number(9, 1 << 20);
            case "MemberList" ->
                response.message(
                        2, new ProtoWriter().number(1, MEMBER).text(2, "etcd").text(4, url.get()));
            case "Snapshot" -> response.bytes(3, database(keys).snapshot());
            case "HashKV" -> response.number(2, database(keys).hash()).number(3, revision);
            default -> response;
        };
    }

    private synchronized Database database(FakeKeys keys) {
        if (written == null || written.clusterId() != keys.clusterId() || written.revision() != keys.revision()) {
            written = write(keys);
        }
        return written;
    }

    private Database write(FakeKeys keys) {
        try (BoltWriter writer = BoltWriter.unnamed(temporary, "fake")) {
            writer.bucket("key");
            keys.live().values().stream()
                    .sorted(Change.ORDER)
                    .forEach(change -> writer.put(change.recordKey(), change.kv()));
            writer.bucket("meta");
            byte[] compacted = RecordEncoder.revision(keys.revision(), 0, false);
            writer.put("consistent_index".getBytes(StandardCharsets.US_ASCII), RecordEncoder.number(keys.revision()));
            writer.put("finishedCompactRev".getBytes(StandardCharsets.US_ASCII), compacted);
            writer.put("scheduledCompactRev".getBytes(StandardCharsets.US_ASCII), compacted);
            try (BoltFile file = writer.read()) {
                return new Database(
                        keys.clusterId(),
                        keys.revision(),
                        snapshot(file),
                        Mvcc.of(file).hashKv(keys.revision()).hash());
            }
        }
    }

    private static byte[] snapshot(BoltFile file) {
        byte[] database = file.bytes().toArray(ValueLayout.JAVA_BYTE);
        byte[] sum = Id.sha256().digest(database);
        return ByteBuffer.allocate(database.length + sum.length)
                .put(database)
                .put(sum)
                .array();
    }
}
