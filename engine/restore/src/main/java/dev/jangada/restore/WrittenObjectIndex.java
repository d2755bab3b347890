package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.journal.Journal;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.Problem;
import dev.jangada.restore.EntryResult.Written;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** Finds in a journal the object that was written for an entry. The lines stay in the file; 12 bytes an entry are kept. */
public final class WrittenObjectIndex implements AutoCloseable {

    private final Path journal;
    private final Optional<FileChannel> channel;
    private long[] positions = new long[1 << 10];
    private int[] lengths = new int[1 << 10];

    private WrittenObjectIndex(Path journal, Optional<FileChannel> channel) {
        this.journal = journal;
        this.channel = channel;
    }

    /**
     * Reads a journal; without one no object was written.
     *
     * @throws Problem if it cannot be read
     */
    public static WrittenObjectIndex of(Path journal) {
        Optional<FileChannel> channel;
        try {
            channel = Optional.of(FileChannel.open(journal));
        } catch (NoSuchFileException notBegun) {
            channel = Optional.empty();
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(journal, e);
        }
        var index = new WrittenObjectIndex(journal, channel);
        Journal.read(journal, line -> {
            JsonNode document = line.document();
            if (document.has("entry") && Written.of(document).isPresent()) {
                index.put(document.path("entry").asInt(), line.position(), line.length());
            }
        });
        return index;
    }

    private void put(int entry, long position, int length) {
        if (entry >= positions.length) {
            int capacity = Math.max(entry + 1, positions.length + (positions.length >> 1));
            positions = Arrays.copyOf(positions, capacity);
            lengths = Arrays.copyOf(lengths, capacity);
        }
        positions[entry] = position;
        lengths[entry] = length;
    }

    /**
     * The last version that was written for an entry; empty if there is none.
     *
     * @throws Problem if the journal cannot be read
     */
    public Optional<Written> find(int entry) {
        if (channel.isEmpty() || entry >= lengths.length || lengths[entry] == 0) {
            return Optional.empty();
        }
        try {
            var line = ByteBuffer.allocate(lengths[entry]);
            while (line.hasRemaining() && channel.get().read(line, positions[entry] + line.position()) >= 0) {
                // As much as comes at once.
            }
            return Written.of(Json.mapper().readTree(line.array()));
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(journal, e);
        }
    }

    @Override
    public void close() {
        channel.ifPresent(open -> {
            try {
                open.close();
            } catch (IOException e) {
                throw JournalFolder.cannotWrite(journal, e);
            }
        });
    }
}
