package dev.jangada.cli.repository;

import dev.jangada.backup.protection.LockRecord;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.repository.ProtectRepository;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.versions.Renewal;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada repository protect}: sets and renews object locks, as scheduled runs do. */
@Command(name = "protect")
final class RepositoryProtectCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private RepositoryAccessOptions access;

    @Mixin
    private OutputOption output;

    /** For {@code jangada setup}, which has shown the consequence and asked already. */
    @Option(names = "--confirmed", hidden = true)
    private boolean isConfirmed;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    RepositoryProtectCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Terminal terminal = jangada.terminal();
        try (Repository repository = access.open(jangada)) {
            var protect = new ProtectRepository(repository);
            Instant until = protect.plan();
            protect.firstConsequence().filter(_ -> !isConfirmed).ifPresent(consequence -> {
                terminal.note(
                        consequence.message(),
                        consequence.localized().arguments().toArray());
                Confirmation.require(jangada, RepositoryCommandMessage.PROTECT_ASK, until);
            });
            Renewal renewal;
            try (var progress = Progress.start(terminal)) {
                progress.stage(terminal.text(RepositoryCommandMessage.PROTECT_PROGRESS));
                renewal = protect.run(true);
            }
            if (output.isJson()) {
                JsonOutput.print(terminal, new LockRecord(Optional.of(renewal), Optional.empty()).json());
            } else {
                terminal.say(RepositoryCommandMessage.PROTECTED, renewal.until(), renewal.files(), renewal.renewed());
            }
            terminal.out().flush();
            Optional<Problem> loss = protect.loss(renewal);
            loss.ifPresent(terminal::warn);
            return loss.map(Problem::exitCode).orElse(ExitCode.DONE).code();
        }
    }
}
