package dev.jangada.restore;

import dev.jangada.files.journal.LineReader;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/**
 * A plan in a file with one JSON document a line: first the {@link PlanHeader}, then a {@link PlanEntry} for each object, in the order in
 * which they are restored. Entries are read when they are needed, so the plan of a large cluster takes no memory. An entry's number is its
 * place among the entries, from 0.
 *
 * @param header its first line
 */
public record Plan(Path file, PlanHeader header) {

    /**
     * Opens a plan.
     *
     * @throws Problem if the file does not exist, is damaged, or has another version
     */
    public static Plan open(Path file) {
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            String first = lines.readLine();
            return new Plan(file, PlanJson.header(Json.mapper().readTree(first == null ? "" : first)));
        } catch (NoSuchFileException e) {
            throw new Problem(e, ExitCode.FAILED, RestoreMessage.NO_PLAN, file);
        } catch (IOException | RuntimeException e) {
            throw new Problem(e, ExitCode.CORRUPT, RestoreMessage.BAD_PLAN, file, 1);
        }
    }

    /**
     * Reads the whole file before anything in its header is shown as true: the plan may come from someone else.
     *
     * @throws Problem if the file is damaged, or the header's totals are not those of the entries
     */
    public void verify() {
        entries((_, _) -> {});
    }

    /**
     * Reads every entry with its number.
     *
     * @throws Problem if the file is damaged; some entries may have been read by then
     */
    public void entries(ObjIntConsumer<PlanEntry> consumer) {
        lines((entry, number, _, _) -> consumer.accept(entry, number));
    }

    @FunctionalInterface
    private interface LineConsumer {
        void accept(PlanEntry entry, int number, long begin, long end);
    }

    private void lines(LineConsumer consumer) {
        int number = 0;
        var counts = new EnumMap<Action, Long>(Action.class);
        try (var lines = new LineReader(file)) {
            var _ = lines.next();
            long begin = lines.position();
            for (var line = lines.next(); line.isPresent(); line = lines.next()) {
                PlanEntry entry = entry(line.get());
                counts.merge(entry.action(), 1L, Long::sum);
                consumer.accept(entry, number++, begin, lines.position());
                begin = lines.position();
            }
        } catch (IOException e) {
            throw new Problem(e, ExitCode.CORRUPT, RestoreMessage.BAD_PLAN, file, number + 2);
        }
        if (number != header.entries()) {
            throw new Problem(ExitCode.CORRUPT, RestoreMessage.SHORT_PLAN, file, number, header.entries());
        }
        if (!counts.equals(header.counts())) {
            throw new Problem(ExitCode.CORRUPT, RestoreMessage.CONTRADICTORY_PLAN, file);
        }
    }

    static PlanEntry entry(byte[] line) throws IOException {
        try {
            return PlanJson.entry(Json.mapper().readTree(line));
        } catch (IllegalArgumentException e) {
            throw new IOException(e);
        }
    }

    /** An entry with its number in the plan. */
    public record Numbered(int number, PlanEntry entry) {}

    /**
     * Reads the entries kind by kind, in order. The next kind is read when the consumer returns.
     *
     * @throws Problem if the file is damaged
     */
    public void blocks(Consumer<PlanBlock> consumer) {
        var block = new PlanBlock[1];
        lines((entry, number, begin, end) -> {
            if (block[0] == null || !block[0].kind().equals(entry.kind())) {
                if (block[0] != null) {
                    consumer.accept(block[0]);
                }
                block[0] = new PlanBlock(this, entry.kind(), number);
            }
            block[0].add(begin, end);
        });
        if (block[0] != null) {
            consumer.accept(block[0]);
        }
    }
}
