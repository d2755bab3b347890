package dev.jangada.volumes.backup;

import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.filetree.capture.TreeCapture;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.database.DumpStream;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Membership;
import dev.jangada.volumes.store.StoredDump;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeRun.Stored;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Backs up one database dump.
 *
 * @param file the name of its file
 * @param database the product, for a built-in dump
 */
public record DumpCopy(VolumeName name, String file, Optional<String> database) {

    /** What was stored, and the name of the Pod that it is from. */
    public record Result(Stored stored, String pod) {}

    /**
     * Runs the command and stores its output.
     *
     * @throws Problem if no dump was stored
     */
    Result store(RunContext run, Supplier<DumpStream> command) {
        Optional<VolumeBackup> previous = run.catalog().previous(name);
        try (VolumeWriter writer = run.writers().write(run.origin(), previous)) {
            return store(writer, previous, run.transferOf(name), run.clock(), command);
        }
    }

    /**
     * The same outside of a run.
     *
     * @param previous the dump whose size it is compared with
     */
    public Result store(
            VolumeWriter writer,
            Optional<VolumeBackup> previous,
            Transfer transfer,
            Clock clock,
            Supplier<DumpStream> command) {
        Instant started = clock.instant();
        try (DumpStream output = command.get()) {
            CapturedTree captured = new TreeCapture(writer.snapshot(), transfer).stream(output, file);
            writer.dumps(started).entry(captured.node());
            OptionalLong previousBytes = previous.stream()
                    .mapToLong(backup -> backup.summary().bytes())
                    .findFirst();
            var summary = new VolumeSummary(
                    name,
                    VolumeMethod.DUMP,
                    Consistency.DUMP,
                    /* withHooks= */ false,
                    started,
                    clock.instant(),
                    /* files= */ 1,
                    output.bytes(),
                    Duration.ZERO,
                    database,
                    /* isUnprotected= */ false,
                    Membership.NONE);
            var storedDump = new StoredDump(
                    file, output.container().pod(), output.container().name(), output.bytes(), output.confirmsEnd());
            List<Remark> warnings =
                    output.warnings(previousBytes).stream().map(Remark::of).toList();
            Stored stored =
                    writer.finish(VolumeRecord.withoutClaim(summary, /* node= */ "", List.of(storedDump), warnings));
            return new Result(stored, output.container().pod());
        } catch (IOException e) {
            throw new UncheckedIOException("a dump reports its failures as problems", e);
        }
    }
}
