package dev.jangada.cli.backup;

import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.volumes.backup.VolumeRunView;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.volumes.backup.VolumeListener;
import java.util.Optional;
import java.util.function.Consumer;

/** Shows the progress of a backup, and then that of its volumes, until it is closed. */
public final class CreateView implements CreateBackup.Listener, AutoCloseable {
    private final Terminal terminal;
    private final Consumer<CreatedBackup> onStored;
    private Optional<Progress> progress = Optional.empty();

    /**
     * Shows nothing yet.
     *
     * @param onStored prints the backup, before the volumes are read
     */
    public CreateView(Terminal terminal, Consumer<CreatedBackup> onStored) {
        this.terminal = terminal;
        this.onStored = onStored;
    }

    @Override
    public CreateProgress backupStarts() {
        return new CreateProgressLine(terminal, start());
    }

    @Override
    public void backupStored(CreatedBackup created, boolean doVolumesFollow) {
        close();
        onStored.accept(created);
    }

    @Override
    public VolumeListener volumesStart() {
        return new VolumeRunView(terminal, start());
    }

    private Progress start() {
        Progress started = Progress.start(terminal);
        progress = Optional.of(started);
        return started;
    }

    @Override
    public void close() {
        progress.ifPresent(Progress::close);
        progress = Optional.empty();
    }
}
