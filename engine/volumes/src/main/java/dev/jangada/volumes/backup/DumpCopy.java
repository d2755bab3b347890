package dev.jangada.volumes.backup;

import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.filetree.capture.TreeCapture;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.exec.DumpStream;
import dev.jangada.volumes.plan.VolumePlan.Dump;
import dev.jangada.volumes.store.Consistency;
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
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Backs up the database dump of one workload. */
record DumpCopy(RunContext run, Dump dump) {
    /** What was stored, and the PVCs whose data is in it. */
    record Result(Stored stored, List<VolumeName> claims) {}

    /**
     * Runs the command and stores its output.
     *
     * @throws Problem if no dump was stored
     */
    Result store() {
        Instant started = run.clock().instant();
        String file = dump.command().fileName();
        Optional<VolumeBackup> previous = run.catalog().previous(dump.name());
        try (VolumeWriter writer = run.writers().write(run.origin(), previous);
                DumpStream output = dump.command().start(run.api().live())) {
            CapturedTree captured =
                    new TreeCapture(writer.snapshot(), run.transferOf(dump.name())).stream(output, file);
            writer.dumps(started).entry(captured.node());
            OptionalLong previousBytes = previous.stream()
                    .mapToLong(backup -> backup.summary().bytes())
                    .findFirst();
            var summary = new VolumeSummary(
                    dump.name(),
                    VolumeMethod.DUMP,
                    Consistency.DUMP,
                    /* withHooks= */ false,
                    started,
                    run.clock().instant(),
                    /* files= */ 1,
                    output.bytes());
            var storedDump = new StoredDump(
                    file, output.container().pod(), output.container().name(), output.bytes(), output.confirmsEnd());
            List<Remark> warnings =
                    output.warnings(previousBytes).stream().map(Remark::of).toList();
            Stored stored =
                    writer.finish(VolumeRecord.withoutClaim(summary, /* node= */ "", List.of(storedDump), warnings));
            return new Result(
                    stored,
                    dump.command().claimsCoveredBy(output.container().pod()).stream()
                            .map(claim -> new VolumeName(dump.name().namespace(), claim))
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException("a dump reports its failures as problems", e);
        }
    }
}
