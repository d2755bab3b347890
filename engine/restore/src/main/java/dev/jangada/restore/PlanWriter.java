package dev.jangada.restore;

import dev.jangada.files.AtomicFile;
import dev.jangada.files.TemporaryFile;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes a plan whose kinds are planned in parallel. Each kind has a {@link Block}, and an earlier block can still grow while later ones are
 * written. The file gets its name when it is complete and on the disk.
 */
public final class PlanWriter implements AutoCloseable {

    private final Path file;
    private final List<Block> blocks = new ArrayList<>();

    /** A writer without blocks. The file's directory exists, and only the user can read it. */
    public PlanWriter(Path file) {
        this.file = file;
    }

    /** The entries of one kind. Not for several threads at a time. */
    public static final class Block {

        private final Path folder;
        private final Map<Action, Long> counts = new EnumMap<>(Action.class);
        private @Nullable TemporaryFile file;
        private @Nullable Writer lines;

        private Block(Path folder) {
            this.folder = folder;
        }

        /**
         * Adds an entry after the others.
         *
         * @throws UncheckedIOException if it cannot be written
         */
        public void add(PlanEntry entry) {
            try {
                lines().write(PlanJson.of(entry) + "\n");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            counts.merge(entry.action(), 1L, Long::sum);
        }

        /** Most kinds have no entries and need no file. */
        private Writer lines() throws IOException {
            Writer open = lines;
            if (open == null) {
                TemporaryFile made = TemporaryFile.in(folder);
                file = made;
                open = new BufferedWriter(Channels.newWriter(made.channel(), StandardCharsets.UTF_8));
                lines = open;
            }
            return open;
        }

        private void copyTo(OutputStream plan) throws IOException {
            if (file != null && lines != null) {
                lines.flush();
                Channels.newInputStream(file.channel().position(0)).transferTo(plan);
            }
        }
    }

    /** Adds a block after the others. */
    public Block block() {
        var block = new Block(Objects.requireNonNull(file.getParent()));
        blocks.add(block);
        return block;
    }

    /** The number of entries with each action. */
    public Map<Action, Long> counts() {
        var counts = new EnumMap<Action, Long>(Action.class);
        blocks.forEach(block -> block.counts.forEach((action, count) -> counts.merge(action, count, Long::sum)));
        return counts;
    }

    /** Writes the file: the header, then all blocks. */
    public Plan finish(PlanHeader header) throws IOException {
        try (AtomicFile plan = AtomicFile.of(file)) {
            OutputStream out = plan.output();
            out.write((PlanJson.of(header) + "\n").getBytes(StandardCharsets.UTF_8));
            for (Block block : blocks) {
                block.copyTo(out);
            }
            plan.replace();
        }
        return new Plan(file, header);
    }

    /** Deletes the temporary files of the blocks. */
    @Override
    public void close() throws IOException {
        for (Block block : blocks) {
            if (block.file != null) {
                block.file.close();
            }
        }
    }
}
