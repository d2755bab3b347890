package dev.jangada.cli.restore;

import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.Cluster;
import dev.jangada.restore.RestoreFolder;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command that plans and applies a new restore from what an earlier one has done. */
abstract class EarlierRestoreCommand implements Callable<Integer> {

    final Jangada jangada;
    private final RestoreCommand restore;

    @Parameters(paramLabel = "ID", descriptionKey = "restore.id")
    String id = "";

    @Mixin
    ApplyOptions apply = new ApplyOptions();

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    EarlierRestoreCommand(Jangada jangada, RestoreCommand restore) {
        this.jangada = jangada;
        this.restore = restore;
    }

    /** Applies the new restore, or only shows it. */
    final int finish(RestoreRun run) throws IOException {
        return dryRun.isOn() ? run.preview(apply.output) : run.apply(apply, false);
    }

    /** The folder of the earlier restore. Refuses options of {@code jangada restore} before the name of this command. */
    final RestoreFolder earlier(String command, Cluster cluster) {
        restore.requireNoOptions(command);
        return RestoreRun.find(jangada, cluster, id, apply.cluster());
    }
}
