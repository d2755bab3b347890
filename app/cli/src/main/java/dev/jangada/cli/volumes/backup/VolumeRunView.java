package dev.jangada.cli.volumes.backup;

import dev.jangada.cli.common.ByteProgress;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.backup.VolumeListener;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRun.Stored;
import dev.jangada.volumes.store.VolumeSummary;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Shows the progress of a volume backup run in the last line of the terminal, and then its result. */
public final class VolumeRunView implements VolumeListener {
    private final Terminal terminal;
    private final Progress progress;
    private final Map<VolumeName, Long> done = new HashMap<>();
    private final Map<VolumeName, Long> total = new HashMap<>();
    private ByteProgress line;
    private long doneBytes;
    private long totalBytes;
    private int volumes;
    private int finished;

    /** Shows the progress until the caller closes {@code progress}. */
    public VolumeRunView(Terminal terminal, Progress progress) {
        this.terminal = terminal;
        this.progress = progress;
        this.line = progress.flow(terminal.text(VolumeTextMessage.PROGRESS_PLANNING));
    }

    @Override
    public synchronized void planned(int count) {
        volumes = count;
        showCount();
    }

    @Override
    public synchronized void progress(VolumeName name, long bytes, long ofBytes) {
        long expected = Math.max(bytes, ofBytes);
        if (expected == 0 && !done.containsKey(name)) {
            return;
        }
        if (done.isEmpty()) {
            restart();
        }
        boolean isNew = !done.containsKey(name);
        doneBytes += bytes - Objects.requireNonNullElse(done.put(name, bytes), 0L);
        if (isNew) {
            showCount();
        }
        totalBytes += expected - Objects.requireNonNullElse(total.put(name, expected), 0L);
        line.at(doneBytes, totalBytes);
    }

    @Override
    public synchronized void finished(VolumeName name) {
        progress(name, done.getOrDefault(name, 0L), 0);
        finished++;
        total.remove(name);
        if (done.remove(name) != null && done.isEmpty()) {
            restart();
        }
        showCount();
    }

    /** Counts from zero whenever no volume is being read, so that waiting for snapshots and Pods does not lower the rate. */
    private void restart() {
        line = progress.flow("");
        doneBytes = 0;
        totalBytes = 0;
        showCount();
    }

    private void showCount() {
        String count = terminal.text(VolumeTextMessage.PROGRESS_VOLUMES, Math.min(finished + 1, volumes), volumes);
        line.name(done.keySet().stream()
                .sorted()
                .findFirst()
                .map(name -> count + " (" + Terminal.printable(name.toString()) + ")")
                .orElse(count));
    }

    @Override
    public void warn(LocalizedMessage warning) {
        progress.warn(new Problem(null, ExitCode.DONE, warning));
    }

    /** Prints the stored volumes, their warnings, and the gaps. */
    public static void print(Terminal terminal, VolumeRun run) {
        if (run.failure().isPresent() && run.stored().isEmpty()) {
            return;
        }
        terminal.line("");
        terminal.say(
                VolumeTextMessage.RUN_SUMMARY,
                run.pvcs(),
                Duration.between(run.started(), run.finished()),
                terminal.size(
                        run.volumes().stream().mapToLong(Stored::addedBytes).sum()),
                run.notCovered().size(),
                run.dumps());
        var table = new TextTable(2);
        table.omitIfTooWide(2);
        table.row(List.of(terminal.text(VolumeTextMessage.RUN_COLUMNS).split(",", -1)));
        for (Stored stored : run.volumes()) {
            VolumeSummary summary = stored.summary();
            table.row(List.of(
                    Terminal.printable(summary.name().toString()),
                    terminal.text(summary.consistencyLabel()),
                    terminal.text(VolumeTextMessage.NUMBER, summary.files()),
                    terminal.size(summary.bytes())));
        }
        if (!run.volumes().isEmpty()) {
            terminal.print(table);
        }
        explain(terminal, run.volumes().stream().map(stored -> stored.summary().consistency()));
        run.images()
                .ifPresent(images -> terminal.say(
                        VolumeTextMessage.IMAGES_SUMMARY,
                        images.summary().files(),
                        images.images().orElseThrow().wanted(),
                        terminal.size(images.summary().bytes()),
                        terminal.size(images.addedBytes())));
        printNotes(terminal, run);
    }

    /** Explains {@code unchanged} if a table has it, because it reads like "the same as in the last backup". */
    public static void explain(Terminal terminal, Stream<Consistency> shown) {
        if (shown.anyMatch(Consistency.UNCHANGED::equals)) {
            terminal.paragraph(terminal.text(Consistency.unchangedNote()));
        }
    }

    /** Prints the warnings and the gaps of a run. */
    public static void printNotes(Terminal terminal, VolumeRun run) {
        var notes = new VolumeNotes(terminal);
        run.stored()
                .forEach(stored -> notes.add(
                        stored.summary().name(),
                        stored.warnings().stream().map(Remark::localized).toList()));
        notes.print(VolumeTextMessage.TITLE_WARNINGS);
        notes.print(VolumeTextMessage.TITLE_GAPS, run.gaps());
    }

    /** Prints the PVCs that a run has skipped, with the reasons. */
    public static void printNotCovered(Terminal terminal, VolumeRun run) {
        new VolumeNotes(terminal).print(VolumeTextMessage.TITLE_NOT_COVERED, run.notCovered());
    }

    /** Says on standard error that volume data is missing, if it is. */
    public static void printFailure(Terminal terminal, VolumeRun run, String backup) {
        terminal.flush();
        if (run.failure().isPresent()) {
            terminal.note(
                    VolumeTextMessage.RUN_FAILED, backup, run.failure().get().localized());
        } else if (!run.gaps().isEmpty()) {
            terminal.note(VolumeTextMessage.RUN_PARTIAL, backup, run.gaps().size());
        }
    }
}
