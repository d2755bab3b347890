package dev.jangada.cli.restore;

import dev.jangada.cli.common.ByteProgress;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.order.Wave;
import dev.jangada.operations.restore.RestoreHeadings;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreListener;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Shows the progress of a restore in the last line of the terminal. */
final class RestoreProgressLine implements RestoreListener {

    private final Terminal terminal;
    private final Progress progress;
    private final Map<RestoreCommandMessage, ByteProgress> flows = new ConcurrentHashMap<>();

    RestoreProgressLine(Terminal terminal, Progress progress) {
        this.terminal = terminal;
        this.progress = progress;
    }

    @Override
    public void onDataSaved(long bytes, long total) {
        flow(RestoreCommandMessage.RESTORE_SAVING_DATA).at(bytes, total);
    }

    @Override
    public void onDataWritten(long bytes, long total) {
        flow(RestoreCommandMessage.RESTORE_WRITING_DATA).at(bytes, total);
    }

    private ByteProgress flow(RestoreCommandMessage title) {
        return flows.computeIfAbsent(title, _ -> progress.flow(terminal.text(title)));
    }

    @Override
    public void onWave(Wave wave) {
        progress.stage(terminal.text(RestoreHeadings.of(wave)));
    }

    @Override
    public void onWait(Reason what) {
        if (!terminal.isQuiet()) {
            progress.waiting(Terminal.printable(what.in(terminal.locale())));
        }
    }

    @Override
    public void onResult(Outcome outcome) {
        progress.step();
    }
}
