package dev.jangada.operations.setup;

import dev.jangada.files.AtomicFile;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.settings.SettingsEditor;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.VolumeSettings;
import dev.jangada.settings.table.Setting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Switches pauses and database commands on in settings that may have switched them off, and does nothing else of a setup.
 *
 * @param text the settings file with them
 */
public record DatabaseSetup(Path file, String text, VolumeSettings volumes) {
    /** Empty if the settings back up no volumes yet. The whole setup then proposes both. */
    public static Optional<DatabaseSetup> plan(Cluster shell, SetupRequest request) {
        SetupTarget target = new SetupTargetFinder(request, shell.user()).find();
        if (!target.existing().volumes().enabled()) {
            return Optional.empty();
        }
        var editor = new SettingsEditor(SettingsFile.text(target.file()));
        editor.section(Setting.VOLUMES)
                .put(Setting.VOLUMES_PAUSE.word(), true)
                .put(Setting.VOLUMES_PAUSE_TOGETHER.word(), true)
                .put(Setting.VOLUMES_DATABASE_COMMANDS.word(), true);
        String text = editor.text();
        return Optional.of(new DatabaseSetup(
                target.file(),
                text,
                SettingsFile.parse(target.file(), text, shell.user().folders().home())
                        .settings()
                        .volumes()));
    }

    /** What the user agrees to. */
    public List<LocalizedMessage> notes() {
        return notes(volumes);
    }

    /** What volume backups with some settings do to the Pods of databases. */
    static List<LocalizedMessage> notes(VolumeSettings volumes) {
        var notes = new ArrayList<LocalizedMessage>();
        volumes.maxPause().ifPresent(limit -> notes.add(LocalizedMessage.of(SetupMessage.PAUSE, limit.toSeconds())));
        if (volumes.pauseTogether()) {
            notes.add(LocalizedMessage.of(SetupMessage.PAUSE_TOGETHER));
        }
        if (volumes.databaseCommands()) {
            notes.add(LocalizedMessage.of(SetupMessage.DATABASE_COMMANDS));
        }
        return notes;
    }

    /** Replaces the settings file. */
    public void write() {
        try {
            AtomicFile.rewrite(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw SetupPlan.cannotWrite(file, e);
        }
    }
}
