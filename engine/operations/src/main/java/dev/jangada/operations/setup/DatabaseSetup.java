package dev.jangada.operations.setup;

import dev.jangada.files.AtomicFile;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.settings.SettingsEditor;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.table.Setting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Adds pauses and database commands to settings that already back up volumes, and does nothing else of a setup.
 *
 * @param text the settings file with them
 */
public record DatabaseSetup(Path file, String text, Duration maxPause) {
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
                        .volumes()
                        .maxPause()
                        .orElseThrow()));
    }

    /** What the user agrees to. */
    public List<LocalizedMessage> notes() {
        return List.of(
                LocalizedMessage.of(SetupMessage.PAUSE, maxPause.toSeconds()),
                LocalizedMessage.of(SetupMessage.PAUSE_TOGETHER),
                LocalizedMessage.of(SetupMessage.DATABASE_COMMANDS));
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
