package dev.jangada.restore;

import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Plan.Numbered;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * The entries of one kind, which are consecutive lines of a plan. They stay in the file; only their positions are kept, 8 bytes an entry.
 */
public final class PlanBlock {

    private final Plan plan;
    private final ResourceKind kind;
    private final int first;
    /** Where each line begins, and after them the end of the last one. */
    private long[] positions = new long[16];

    private int size;

    /**
     * A block without entries.
     *
     * @param first the number of its first entry in the plan
     */
    PlanBlock(Plan plan, ResourceKind kind, int first) {
        this.plan = plan;
        this.kind = kind;
        this.first = first;
    }

    void add(long begin, long end) {
        if (size + 1 == positions.length) {
            positions = Arrays.copyOf(positions, positions.length + (positions.length >> 1));
        }
        positions[size++] = begin;
        positions[size] = end;
    }

    /** The kind, at the version that is written. */
    public ResourceKind kind() {
        return kind;
    }

    /** The number of entries. */
    public int size() {
        return size;
    }

    /**
     * Reads every entry.
     *
     * @throws Problem if the file is damaged
     */
    public void entries(Consumer<Numbered> consumer) {
        try (Reader reader = open()) {
            for (int i = 0; i < size; i++) {
                consumer.accept(reader.entry(i));
            }
        }
    }

    /**
     * Opens the file to read entries in any order.
     *
     * @throws Problem if it cannot be read
     */
    public Reader open() {
        try {
            return new Reader(FileChannel.open(plan.file()));
        } catch (IOException e) {
            throw damaged(e, 0);
        }
    }

    private Problem damaged(IOException e, int i) {
        return new Problem(e, ExitCode.CORRUPT, RestoreMessage.BAD_PLAN, plan.file(), first + i + 2);
    }

    /** Reads single entries. Not for several threads at a time. */
    public final class Reader implements AutoCloseable {

        private final FileChannel channel;

        private Reader(FileChannel channel) {
            this.channel = channel;
        }

        /**
         * Reads an entry.
         *
         * @param i its place in the block, from 0
         * @throws Problem if the file is damaged
         */
        public Numbered entry(int i) {
            try {
                var line = ByteBuffer.allocate((int) (positions[i + 1] - positions[i]));
                while (line.hasRemaining() && channel.read(line, positions[i] + line.position()) >= 0) {
                    // As much as comes at once.
                }
                return new Numbered(first + i, Plan.entry(line.array()));
            } catch (IOException e) {
                throw damaged(e, i);
            }
        }

        @Override
        public void close() {
            try {
                channel.close();
            } catch (IOException e) {
                throw damaged(e, 0);
            }
        }
    }
}
