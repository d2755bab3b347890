package dev.jangada.volumes.images;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.Problem;
import dev.jangada.repository.chunk.Chunking;
import dev.jangada.repository.chunk.Chunks;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.write.SnapshotWriter;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The blobs that a new backup of images has so far: those of the previous one, and those that were read from nodes. Thread-safe. */
final class Blobs {

    /** The limit of containerd for an index or a manifest. */
    private static final int MAX_DOCUMENT_BYTES = 4 << 20;

    private static final int MAX_DEPTH = 4;
    private static final int MAX_BLOBS_OF_IMAGE = 1000;

    private final SnapshotWriter writer;
    private final Optional<StoredImages> previous;
    private final Map<String, Node> files = new ConcurrentHashMap<>();
    private final Map<String, JsonNode> documents = new ConcurrentHashMap<>();

    /** The files that an image needs, as far as its documents are known, and those among them that are missing. */
    record Needs(List<String> all, List<Needed> missing) {}

    /** @param size as its manifest states it; empty for an index or a manifest */
    record Needed(String file, OptionalLong size) {}

    /** Takes over the blobs of the previous backup, except those that the repository has lost or knows to be damaged. */
    Blobs(SnapshotWriter writer, Optional<StoredImages> previous) {
        this.writer = writer;
        this.previous = previous;
        previous.ifPresent(this::takeOver);
    }

    void takeOver(StoredImages earlier) {
        earlier.files().values().stream()
                .filter(file -> file.content().stream().map(Blob::data).allMatch(writer::hasBlob))
                .forEach(file -> files.putIfAbsent(file.name(), file));
    }

    Node get(String file) {
        return Objects.requireNonNull(files.get(file), file);
    }

    /** What one platform of an image consists of. An image that the previous backup has is not read. */
    Needs needs(Descriptor root, String platform) {
        return previous.flatMap(images -> images.find(root, platform))
                .map(StoredImage::blobs)
                .filter(files.keySet()::containsAll)
                .map(blobs -> new Needs(blobs, List.of()))
                .orElseGet(() -> {
                    var needs = new Needs(new ArrayList<>(), new ArrayList<>());
                    walk(root, platform, needs, 0);
                    return needs;
                });
    }

    private void walk(Descriptor at, String platform, Needs needs, int depth) {
        needs.all().add(at.file());
        JsonNode document = depth < MAX_DEPTH ? document(at.file()) : MissingNode.getInstance();
        List<Descriptor> variants = document.path("manifests")
                .valueStream()
                .filter(entry -> !entry.has("platform")
                        || platform.equals(entry.at("/platform/os").asText() + "/"
                                + entry.at("/platform/architecture").asText()))
                .flatMap(entry -> Descriptor.of(entry).stream())
                .limit(MAX_BLOBS_OF_IMAGE)
                .toList();
        List<JsonNode> parts = Stream.concat(
                        Stream.of(document.path("config")),
                        document.path("layers").valueStream())
                .toList();
        if (!variants.isEmpty()) {
            // A node has only the variant that suits its processor.
            variants.stream()
                    .filter(variant -> files.containsKey(variant.file()))
                    .findFirst()
                    .ifPresentOrElse(
                            variant -> walk(variant, platform, needs, depth + 1),
                            () -> variants.forEach(
                                    variant -> needs.missing().add(new Needed(variant.file(), OptionalLong.empty()))));
        } else if (parts.size() <= MAX_BLOBS_OF_IMAGE
                && parts.stream().allMatch(part -> Descriptor.of(part).isPresent())) {
            for (JsonNode part : parts) {
                String file = Descriptor.of(part).orElseThrow().file();
                needs.all().add(file);
                if (!files.containsKey(file)) {
                    needs.missing()
                            .add(new Needed(
                                    file, OptionalLong.of(part.path("size").asLong())));
                }
            }
        } else {
            needs.missing().add(new Needed(at.file(), OptionalLong.empty()));
        }
    }

    /** A missing node if it is not stored, or is no JSON. */
    private JsonNode document(String name) {
        Node file = files.get(name);
        if (file != null && !documents.containsKey(name) && file.size() <= MAX_DOCUMENT_BYTES && previous.isPresent()) {
            try (InputStream content = previous.get().read(file)) {
                documents.put(name, Json.mapper().readTree(content));
            } catch (IOException | Problem readFromANodeAgain) {
                files.remove(name);
            }
        }
        return documents.getOrDefault(name, MissingNode.getInstance());
    }

    /**
     * Stores a blob of a node, unless it differs from its digest.
     *
     * @return whether it was right
     * @throws IOException if the stream ends early, or has more bytes than the image allows
     */
    boolean add(Needed needed, long size, InputStream stream) throws IOException {
        if (size > needed.size().orElse(MAX_DOCUMENT_BYTES)) {
            throw new IOException("too large: " + needed.file());
        }
        MessageDigest sha256 = Id.sha256();
        var ids = new ArrayList<Id>();
        var document = new ByteArrayOutputStream();
        Chunks chunks = writer.chunks(exactly(size, stream), Chunking.CONTENT);
        for (byte[] chunk = chunks.next(); chunk.length > 0; chunk = chunks.next()) {
            sha256.update(chunk);
            ids.add(writer.saveData(chunk));
            if (needed.size().isEmpty()) {
                document.write(chunk);
            }
        }
        if (!HexFormat.of().formatHex(sha256.digest()).equals(needed.file())) {
            return false;
        }
        if (needed.size().isEmpty()) {
            documents.put(needed.file(), parse(document.toByteArray()));
        }
        files.put(needed.file(), Node.file(needed.file(), Layout.FILE, size, ids));
        return true;
    }

    private static JsonNode parse(byte[] document) {
        try {
            return Json.mapper().readTree(document);
        } catch (IOException notAnImage) {
            return MissingNode.getInstance();
        }
    }

    private static InputStream exactly(long size, InputStream stream) {
        return new InputStream() {
            private long left = size;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                if (left == 0) {
                    return -1;
                }
                int count = stream.read(target, offset, (int) Math.min(length, left));
                if (count < 0) {
                    throw new EOFException();
                }
                left -= count;
                return count;
            }
        };
    }
}
