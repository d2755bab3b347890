package dev.jangada.cli.repository;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.ByteProgress;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.repository.MigrateRepository;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.repository.KeyMigration;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.Handle;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada repository migrate}: gives the volume data a key of its own. */
@Command(name = "migrate")
final class RepositoryMigrateCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private RepositoryAccessOptions access;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    RepositoryMigrateCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Terminal terminal = jangada.terminal();
        try (Repository repository = access.open(jangada)) {
            var migration = new MigrateRepository(access.cluster(jangada), repository);
            KeyMigration.Plan plan = migration.plan();
            if (!output.isJson()) {
                show(plan, repository.bucket().isPresent());
            }
            List<Problem> warnings = List.of();
            if (!dryRun.isOn()) {
                if (!plan.hasOwnKey()) {
                    Confirmation.require(jangada, RepositoryCommandMessage.MIGRATE_ASK);
                }
                try (var progress = Progress.start(terminal)) {
                    warnings = migration.run(new ProgressLine(terminal, progress, plan.bytesToCopy()));
                }
            }
            if (output.isJson()) {
                JsonOutput.print(terminal, json(plan));
            } else if (dryRun.isOn()) {
                terminal.say(CommandMessage.DRY_RUN);
            } else {
                terminal.say(RepositoryCommandMessage.MIGRATED, plan.to());
            }
            terminal.out().flush();
            warnings.forEach(terminal::warn);
            return warnings.stream()
                    .mapToInt(warning -> warning.exitCode().code())
                    .max()
                    .orElse(ExitCode.DONE.code());
        }
    }

    private void show(KeyMigration.Plan plan, boolean isInBucket) {
        Terminal terminal = jangada.terminal();
        if (plan.snapshots() > 0) {
            terminal.say(
                    RepositoryCommandMessage.MIGRATE_PLAN,
                    plan.snapshots(),
                    terminal.size(plan.bytesToCopy()),
                    plan.from(),
                    plan.to());
            if (plan.freeBytes().isEmpty()) {
                terminal.say(RepositoryCommandMessage.MIGRATE_SPACE_UNKNOWN);
            }
        }
        if (!plan.hasOwnKey()) {
            terminal.say(RepositoryCommandMessage.MIGRATE_OLDER_VERSIONS);
            if (isInBucket) {
                terminal.say(RepositoryCommandMessage.MIGRATE_POLICY, Handle.OWN_KEY_DIRECTORY + "/locks/*");
            }
        }
        terminal.out().flush();
    }

    private ObjectNode json(KeyMigration.Plan plan) {
        ObjectNode json = Json.object()
                .put("formatVersion", 1)
                .put("dryRun", dryRun.isOn())
                .put("ownKey", plan.hasOwnKey() || !dryRun.isOn())
                .put("from", plan.from())
                .put("to", plan.to())
                .put("volumeBackups", plan.snapshots())
                .put("oldBytes", plan.oldBytes())
                .put("bytesToCopy", plan.bytesToCopy());
        plan.freeBytes().ifPresent(bytes -> json.put("freeBytes", bytes));
        return json;
    }

    private static final class ProgressLine implements KeyMigration.Listener {

        private final Terminal terminal;
        private final Progress progress;
        private final long bytesToCopy;
        private ByteProgress flow;
        private Message stage = RepositoryCommandMessage.MIGRATE_COPYING;
        private long copied;

        ProgressLine(Terminal terminal, Progress progress, long bytesToCopy) {
            this.terminal = terminal;
            this.progress = progress;
            this.bytesToCopy = bytesToCopy;
            this.flow = progress.flow(terminal.text(stage));
        }

        @Override
        public synchronized void copied(long bytes) {
            copied += bytes;
            show(RepositoryCommandMessage.MIGRATE_COPYING, copied, Math.max(copied, bytesToCopy));
        }

        @Override
        public synchronized void verified(long bytes, long allBytes) {
            show(RepositoryCommandMessage.MIGRATE_VERIFYING, bytes, allBytes);
        }

        private void show(Message now, long bytes, long allBytes) {
            if (!now.equals(stage)) {
                stage = now;
                flow = progress.flow(terminal.text(now));
            }
            flow.at(bytes, allBytes);
        }
    }
}
