package dev.jangada.volumes.backup;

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
record DumpCopy(RunContext run, VolumeName name, String file, Optional<String> database) {

    /** What was stored, and the name of the Pod that it is from. */
    record Result(Stored stored, String pod) {}

    /**
     * Runs the command and stores its output.
     *
     * @throws Problem if no dump was stored
     */
    Result store(Supplier<DumpStream> command) {
        Instant started = run.clock().instant();

        Optional<VolumeBackup> previous = run.catalog().previous(name);
        try (VolumeWriter writer = run.writers().write(run.origin(), previous);
                DumpStream output = command.get()) {
            CapturedTree captured = new TreeCapture(writer.snapshot(), run.transferOf(name)).stream(output, file);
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
                    run.clock().instant(),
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
