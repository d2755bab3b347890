package dev.jangada.cli.recover;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.recovery.volumes.RecoveredData;
import dev.jangada.recovery.volumes.VolumeAction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** What plan and report of a recovery say about volumes and dumps, and about the age of each kind of data. The lines are Markdown. */
record RecoveredDataText(Terminal terminal, RecoveredData data) {

    /** For each kind of volume; the JSON output has all. */
    private static final int MAX_LINES = 10;

    List<String> plan() {
        if (data.volumes().isEmpty() && data.dumps().isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of(terminal.text(RecoverMessage.DATA_HEADING)));
        lines.add(item(RecoverMessage.DATA_OBJECTS, age(data.objects())));
        add(lines, data.volumes(VolumeAction.RESTORE), volume -> {
            RecoveredData.StoredFiles files = volume.files().orElseThrow();
            return item(
                    RecoverMessage.DATA_VOLUME,
                    volume.pvc(),
                    volume.host(),
                    terminal.size(files.bytes()),
                    age(files.time()),
                    files.consistency());
        });
        add(lines, data.dumps(), dump -> item(RecoverMessage.DATA_DUMP, dump.name(), age(dump.time())));
        add(
                lines,
                data.volumes(VolumeAction.NO_BACKUP),
                volume -> volume.files()
                        .map(later ->
                                item(RecoverMessage.DATA_LATER_BACKUP, volume.pvc(), volume.host(), age(later.time())))
                        .orElseGet(() -> item(RecoverMessage.DATA_NO_BACKUP, volume.pvc(), volume.host())));
        add(
                lines,
                data.volumes(VolumeAction.SKIP),
                volume -> item(RecoverMessage.DATA_SKIPPED, volume.pvc(), volume.host()));
        add(lines, data.volumes(VolumeAction.KEEP), volume -> item(RecoverMessage.DATA_SURVIVED, volume.pvc()));
        add(
                lines,
                data.volumes(VolumeAction.OTHER_STORAGE),
                volume -> item(RecoverMessage.DATA_OTHER_STORAGE, volume.pvc()));
        return lines;
    }

    /** The lines of the plan, and the commands for what is left to the user. */
    List<String> report() {
        var lines = new ArrayList<>(plan());
        commands(
                lines,
                RecoverMessage.DATA_LOAD_DUMPS,
                data.dumps().stream().filter(RecoveredData.Dump::loads).map(RecoveredData.Dump::command));
        commands(
                lines,
                RecoverMessage.DATA_PIPE_DUMPS,
                data.dumps().stream().filter(dump -> !dump.loads()).map(RecoveredData.Dump::command));
        commands(
                lines,
                RecoverMessage.DATA_RESTORE_LATER,
                Stream.of(VolumeAction.SKIP, VolumeAction.NO_BACKUP, VolumeAction.UNCHECKED)
                        .flatMap(action -> data.volumes(action).stream())
                        .flatMap(volume -> volume.files().stream())
                        .map(RecoveredData.StoredFiles::command));
        commands(lines, RecoverMessage.DATA_IF_STORAGE_LOST, data.replaceCommands().stream());
        return lines;
    }

    private void commands(List<String> lines, RecoverMessage purpose, Stream<String> commands) {
        List<String> indented =
                commands.map(command -> ReportLayout.INDENT + command).toList();
        if (!indented.isEmpty()) {
            lines.addAll(List.of("", terminal.text(purpose), ""));
            lines.addAll(indented);
        }
    }

    private <T> void add(List<String> lines, List<T> items, Function<T, String> line) {
        items.stream().limit(MAX_LINES).map(line).forEach(lines::add);
        if (items.size() > MAX_LINES) {
            lines.add(item(RecoverMessage.DATA_MORE, items.size() - MAX_LINES));
        }
    }

    private String item(RecoverMessage message, Object... arguments) {
        return "* " + terminal.text(message, arguments);
    }

    private String age(Instant time) {
        return TimeFormat.text(time) + ", " + TimeFormat.ago(terminal, Duration.between(time, Instant.now()));
    }
}
