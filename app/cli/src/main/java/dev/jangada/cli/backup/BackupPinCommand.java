package dev.jangada.cli.backup;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.Pin;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.retention.PinBackup;
import dev.jangada.problem.Durations;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada backup pin}: keeps a backup whatever the retention rules say. */
@Command(name = "pin")
final class BackupPinCommand implements Callable<Integer> {
    private final Jangada jangada;

    @Parameters(paramLabel = "ID", descriptionKey = "backup.pin.id")
    private String id;

    @Option(names = "--keep-for", paramLabel = "DURATION", descriptionKey = "backup.pin.keep-for")
    private @Nullable String keepFor;

    @Mixin
    private BackupAccessOptions use;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    BackupPinCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        Optional<Duration> period = Optional.ofNullable(keepFor).map(BackupPinCommand::period);
        try (Repository repository = use.open(jangada)) {
            Backup backup = use.browse(jangada, repository).find(id, false);
            Pin pin = new PinBackup(use.cluster(jangada), repository).pin(backup, period);
            jangada.terminal()
                    .say(
                            BackupCommandMessage.PINNED,
                            backup.id().brief(),
                            backup.time(),
                            kept(jangada.terminal(), pin));
        }
        return ExitCode.DONE.code();
    }

    /** Parses {@code --keep-for}. It has no minutes, because "3m" means three months in the retention rules. */
    static Duration period(String text) {
        return Durations.parse(text)
                .filter(_ -> !text.toLowerCase(Locale.ROOT).contains("m"))
                .orElseThrow(() -> new Problem(ExitCode.USAGE, BackupCommandMessage.BAD_KEEP_FOR, text));
    }

    /** For how long a pin keeps its backup. */
    static String kept(Terminal terminal, Pin pin) {
        return pin.until()
                .map(end -> terminal.text(BackupCommandMessage.KEPT_UNTIL, end))
                .orElseGet(() -> terminal.text(BackupCommandMessage.KEPT_UNTIL_UNPINNED));
    }
}
