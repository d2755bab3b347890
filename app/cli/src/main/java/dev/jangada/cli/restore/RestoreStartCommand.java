package dev.jangada.cli.restore;

import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.restore.ApplyMessage;
import dev.jangada.problem.ExitCode;
import dev.jangada.restore.RestoreFolder;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada restore start}: starts what a restore has left stopped or held back, with a plan of its own. */
@Command(name = "start")
final class RestoreStartCommand extends EarlierRestoreCommand {

    /** Only needed to load the unlogged tables of PostgreSQL. */
    @Mixin
    private RepositoryAccessOptions repository = new RepositoryAccessOptions();

    RestoreStartCommand(Jangada jangada, RestoreCommand restore) {
        super(jangada, restore);
    }

    @Override
    public Integer call() throws IOException {
        RestoreFolder done = earlier("start", repository.cluster(jangada));
        done.repositoryCopy().ifPresent(copy -> repository.preferCopy(jangada, copy));
        Optional<RestoreRun> planned = RestoreRun.start(jangada, done, apply, repository);
        if (planned.isEmpty()) {
            jangada.terminal().note(ApplyMessage.NOTHING_TO_START, id);
            try (RestoreOutput _ = apply.output.open(jangada, FollowUpCommand.withoutRepository(jangada))) {
                return ExitCode.DONE.code();
            }
        }
        try (RestoreRun start = planned.get()) {
            return finish(start);
        }
    }
}
