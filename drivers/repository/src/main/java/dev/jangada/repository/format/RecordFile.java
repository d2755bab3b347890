package dev.jangada.repository.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.damage.DamageMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One file of the record of snapshots; see {@code docs/design/record-of-snapshots.md}. The snapshot documents stay compressed and encrypted
 * until they are needed. Immutable.
 */
public final class RecordFile {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int FORMAT_VERSION = 1;
    private static final int DOCUMENTS_PER_BLOCK = 1000;

    private record Block(int offset, int length, List<Id> snapshots) {}

    private final byte[] bytes;
    private final EncryptionKey key;
    private final Id name;
    private final boolean isCheckpoint;
    private final boolean isIncomplete;
    private final boolean isFromOutside;
    private final Optional<String> formerLocation;
    private final long generation;
    private final List<Block> blocks = new ArrayList<>();
    private final List<Id> removed;
    private final Map<String, Long> replaces = new HashMap<>();

    private RecordFile(byte[] bytes, EncryptionKey key, JsonNode header) {
        this.bytes = bytes;
        this.key = key;
        this.name = Id.of(bytes);
        this.isCheckpoint = header.path("checkpoint").asBoolean();
        this.isIncomplete = header.path("incomplete").asBoolean();
        this.isFromOutside = header.path("witness").asBoolean();
        this.formerLocation = header.optional("formerLocation").map(JsonNode::asText);
        this.generation = header.path("generation").asLong();
        this.removed = ids(header.path("removed"));
        header.path("replaces")
                .properties()
                .forEach(file -> replaces.put(file.getKey(), file.getValue().asLong()));
        int offset = 0;
        for (JsonNode block : header.path("blocks")) {
            blocks.add(new Block(offset, block.path("length").asInt(), ids(block.path("snapshots"))));
            offset += blocks.getLast().length();
        }
    }

    private static List<Id> ids(JsonNode array) {
        return array.valueStream().map(id -> Id.parse(id.asText())).toList();
    }

    /** Reads a file, and compares it with its name. */
    public static RecordFile parse(Id name, byte[] bytes, EncryptionKey key) throws MalformedException {
        try {
            int end = bytes.length - Integer.BYTES;
            // A damaged length must not decide how much is allocated.
            int length = Objects.checkIndex(ByteBuffer.wrap(bytes).getInt(end), end + 1);
            byte[] encrypted = Arrays.copyOfRange(bytes, end - length, end);
            JsonNode header = JSON.readTree(EncryptedDocument.decrypt(encrypted, key));
            var file = new RecordFile(bytes, key, header);
            if (header.path("formatVersion").asInt() == FORMAT_VERSION && file.name.equals(name)) {
                return file;
            }
            throw new MalformedException(DamageMessage.OTHER_CONTENT);
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new MalformedException(e, DamageMessage.UNKNOWN_ENCODING);
        }
    }

    public Id name() {
        return name;
    }

    /** The stored form, which must not be changed. */
    public byte[] bytes() {
        return bytes;
    }

    /** Whether it has all snapshots, and not only the changes since a checkpoint. */
    public boolean isCheckpoint() {
        return isCheckpoint;
    }

    /** Whether it says that the storage has lost files of the record. */
    public boolean isIncomplete() {
        return isIncomplete;
    }

    /** Whether a copy or a machine has added its snapshots, because the storage lacked them. */
    public boolean isFromOutside() {
        return isFromOutside;
    }

    /** The repository in which its snapshots stayed behind, if they did; an empty text if its location is unknown. */
    public Optional<String> formerLocation() {
        return formerLocation;
    }

    /** The number of this checkpoint, or of the one that this update follows. */
    public long generation() {
        return generation;
    }

    /** The snapshots that must exist. */
    public Stream<Id> stored() {
        return blocks.stream().flatMap(block -> block.snapshots().stream());
    }

    /** The snapshots that were removed on purpose. */
    public List<Id> removed() {
        return removed;
    }

    /** The beginnings of the names of obsolete files, each with the generation that has replaced it. */
    public Map<String, Long> replaces() {
        return Collections.unmodifiableMap(replaces);
    }

    /** Passes the JSON of some of the stored snapshots to a consumer. */
    public void forEachDocument(Predicate<Id> wanted, BiConsumer<Id, byte[]> consumer) throws MalformedException {
        for (Block block : blocks) {
            if (block.snapshots().stream().noneMatch(wanted)) {
                continue;
            }
            byte[] lines = EncryptedDocument.decrypt(
                    Arrays.copyOfRange(bytes, block.offset(), block.offset() + block.length()), key);
            int start = 0;
            for (Id id : block.snapshots()) {
                int end = start;
                while (lines[end] != '\n') {
                    end++;
                }
                if (wanted.test(id)) {
                    consumer.accept(id, Arrays.copyOfRange(lines, start, end));
                }
                start = end + 1;
            }
        }
    }

    /** Collects the snapshots for one file. Thread-safe. */
    public static final class Builder {

        private final EncryptionKey key;
        private final ObjectNode header = JSON.createObjectNode().put("formatVersion", FORMAT_VERSION);
        private final ByteArrayOutputStream file = new ByteArrayOutputStream();
        private final ByteArrayOutputStream lines = new ByteArrayOutputStream();
        private final List<Id> inBlock = new ArrayList<>();

        public Builder(EncryptionKey key) {
            this.key = key;
        }

        /** Adds the JSON of a snapshot. */
        public synchronized void add(Id id, byte[] document) {
            byte[] line = Arrays.copyOf(document, document.length + 1);
            for (int i = 0; i < document.length; i++) {
                // In JSON, a line break can only be white space.
                line[i] = line[i] == '\n' ? (byte) ' ' : line[i];
            }
            line[document.length] = '\n';
            lines.writeBytes(line);
            inBlock.add(id);
            if (inBlock.size() == DOCUMENTS_PER_BLOCK) {
                endBlock();
            }
        }

        /** See {@link RecordFile#isFromOutside}. */
        public synchronized Builder fromOutside() {
            header.put("witness", true);
            return this;
        }

        /** See {@link RecordFile#formerLocation}. */
        public synchronized Builder leftBehindIn(String location) {
            header.put("formerLocation", location);
            return fromOutside();
        }

        private void endBlock() {
            if (inBlock.isEmpty()) {
                return;
            }
            byte[] block = EncryptedDocument.encrypt(lines.toByteArray(), key);
            file.writeBytes(block);
            ArrayNode ids = header.withArrayProperty("blocks")
                    .addObject()
                    .put("length", block.length)
                    .putArray("snapshots");
            inBlock.forEach(id -> ids.add(id.toString()));
            inBlock.clear();
            lines.reset();
        }

        /** Ends the file as an update of the checkpoint with a generation. */
        public synchronized RecordFile update(long generation, Collection<Id> removed) {
            removed.stream().map(Id::toString).forEach(header.putArray("removed")::add);
            return build(false, generation);
        }

        /** Ends the file as an update which says that the storage has lost files of the record. */
        public synchronized RecordFile incomplete(long generation) {
            header.put("incomplete", true);
            return build(false, generation);
        }

        /** Ends the file as a checkpoint. */
        public synchronized RecordFile checkpoint(long generation, Map<String, Long> replaces) {
            replaces.forEach(header.putObject("replaces")::put);
            return build(true, generation);
        }

        private RecordFile build(boolean isCheckpoint, long generation) {
            endBlock();
            header.put("checkpoint", isCheckpoint).put("generation", generation);
            byte[] encrypted = EncryptedDocument.encrypt(header.toString().getBytes(StandardCharsets.UTF_8), key);
            file.writeBytes(encrypted);
            file.writeBytes(
                    ByteBuffer.allocate(Integer.BYTES).putInt(encrypted.length).array());
            return new RecordFile(file.toByteArray(), key, header);
        }
    }
}
