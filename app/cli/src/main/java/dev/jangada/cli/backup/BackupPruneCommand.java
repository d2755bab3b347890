package dev.jangada.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.volumes.data.VolumeDataMessage;
import dev.jangada.operations.repository.PruneRepository;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.prune.PrunePlan;
import dev.jangada.repository.prune.PruneResult;
import dev.jangada.repository.versions.OldVersionSpace;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada backup prune}: frees the space that no backup needs any more. */
@Command(name = "prune")
final class BackupPruneCommand implements Callable<Integer> {

    private final Jangada jangada;
    private boolean keepsVersions;

    @Mixin
    private RepositoryAccessOptions access;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    BackupPruneCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        try (Repository repository = access.open(jangada)) {
            ObjectNode json = BackupJson.document();
            new PruneRepository(access.cluster(jangada), repository).run(PruneOptions.DEFAULT, new Rendering(json));
            if (output.isJson()) {
                JsonOutput.print(jangada.terminal(), json);
            }
        }
        return ExitCode.DONE.code();
    }

    /** Prints the plan and the result of each repository, or adds them to the JSON. */
    private final class Rendering implements PruneRepository.Listener {
        private final Set<String> warned = new HashSet<>();
        private ObjectNode json;

        Rendering(ObjectNode json) {
            this.json = json;
        }

        @Override
        public boolean confirm(PrunePlan plan) {
            boolean isWanted = wanted(plan, json);
            json.put("done", false);
            return isWanted;
        }

        @Override
        public boolean isDryRun() {
            return dryRun.isOn();
        }

        @Override
        public void keepsVersions() {
            keepsVersions = true;
            json.put("keepsVersions", true);
        }

        @Override
        public void oldVersions(OldVersionSpace space) {
            ObjectNode old = json.put("freedBytes", space.freedBytes()).putObject("oldVersions");
            space.remainingBytes().ifPresent(bytes -> old.put("bytes", bytes));
            space.keptFor().ifPresent(time -> old.put("keptForDays", time.toDays()));
            Terminal terminal = jangada.terminal();
            if (!output.isJson()) {
                if (space.freedBytes() > 0) {
                    terminal.say(BackupCommandMessage.VERSIONS_EXPIRED, terminal.size(space.freedBytes()));
                }
                space.remainingBytes()
                        .ifPresent(bytes -> terminal.say(
                                space.keptFor().isPresent()
                                        ? BackupCommandMessage.VERSIONS_KEPT_FOR
                                        : BackupCommandMessage.VERSIONS_KEPT,
                                terminal.size(bytes),
                                space.keptFor().map(Duration::toDays).orElse(0L)));
            }
            terminal.out().flush();
            space.warning().filter(warning -> warned.add(warning.code())).ifPresent(terminal::warn);
        }

        @Override
        public void volumes(String location) {
            json = json.putObject("volumes");
            if (!output.isJson()) {
                jangada.terminal().say(VolumeDataMessage.VOLUME_REPOSITORY, location);
            }
        }

        @Override
        public void pruned(PruneResult done) {
            json.put("done", true)
                    .put("removedPacks", done.removedPacks())
                    .put("repackedPacks", done.repackedPacks())
                    .put("freedBytes", done.freedBytes())
                    .put("retained", done.retained());
            if (!output.isJson()) {
                text(done);
            }
            done.lockProblem().ifPresent(jangada.terminal()::warn);
        }
    }

    private boolean wanted(PrunePlan plan, ObjectNode json) {
        Terminal terminal = jangada.terminal();
        json.putObject("plan")
                .put("removedPacks", plan.unused().size() + plan.unindexed().size())
                .put("repackedPacks", plan.repack().size())
                .put("freedBytes", keepsVersions ? 0 : plan.freedBytes())
                .put("deletedBytes", plan.freedBytes());
        if (!output.isJson()) {
            if (plan.isEmpty()) {
                terminal.say(BackupCommandMessage.NOTHING_TO_PRUNE);
            } else {
                terminal.say(
                        keepsVersions ? BackupCommandMessage.PRUNE_PLAN_VERSIONED : BackupCommandMessage.PRUNE_PLAN,
                        plan.unused().size() + plan.unindexed().size(),
                        plan.repack().size(),
                        terminal.size(plan.freedBytes()));
            }
        }
        if (dryRun.isOn() || plan.isEmpty()) {
            return false;
        }
        Confirmation.require(
                jangada,
                keepsVersions ? BackupCommandMessage.PRUNE_ASK_VERSIONED : BackupCommandMessage.PRUNE_ASK,
                terminal.size(plan.freedBytes()));
        return true;
    }

    private void text(PruneResult result) {
        Terminal terminal = jangada.terminal();
        terminal.say(
                keepsVersions ? BackupCommandMessage.PRUNED_VERSIONED : BackupCommandMessage.PRUNED,
                result.removedPacks(),
                terminal.size(result.freedBytes()));
        if (result.retained() > 0) {
            terminal.note(BackupCommandMessage.PRUNE_RETAINED, result.retained());
        }
    }
}
