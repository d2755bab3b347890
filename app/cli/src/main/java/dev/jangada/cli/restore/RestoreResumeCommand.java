package dev.jangada.cli.restore;

import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreReport;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada restore resume}: continues an interrupted restore, and retries what failed. */
@Command(name = "resume")
final class RestoreResumeCommand implements Callable<Integer> {

    private final Jangada jangada;
    private final RestoreCommand restore;

    @Option(names = "--rehearsal", descriptionKey = "restore.rehearsal")
    private boolean rehearsal;

    @Mixin
    private BackupAccessOptions repository;

    @Parameters(paramLabel = "ID", descriptionKey = "restore.id")
    private String id;

    @Mixin
    private ApplyOptions apply;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    RestoreResumeCommand(Jangada jangada, RestoreCommand restore) {
        this.jangada = jangada;
        this.restore = restore;
    }

    @Override
    public Integer call() throws IOException {
        restore.requireNoOptions("resume");
        RestoreFolder folder = RestoreRun.find(jangada, repository.cluster(jangada), id, apply.cluster());
        Optional<SourceName.Live> to = RestoreRun.cluster(jangada, folder, apply.cluster());
        folder.repositoryCopy().ifPresent(copy -> repository.access().preferCopy(jangada, copy));
        RestoreReport before = RestoreReport.of(folder);
        if (RestoreState.of(before) == RestoreState.DONE) {
            try (RestoreOutput output = apply.output.open(jangada, FollowUpCommand.of(jangada, repository.access()))) {
                output.report(before, Optional.empty(), RestoreRun.readiness(jangada, before, to));
            }
            return ExitCode.DONE.code();
        }
        try (RestoreRun run = RestoreRun.open(jangada, before.plan(), to, repository, () -> folder)) {
            if (dryRun.isOn()) {
                return run.show(apply.output);
            }
            return before.began().isPresent() ? run.resume(apply, rehearsal) : run.apply(apply, rehearsal);
        }
    }
}
