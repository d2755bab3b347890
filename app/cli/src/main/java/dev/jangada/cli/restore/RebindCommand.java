package dev.jangada.cli.restore;

import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.source.SourceName;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada volumes rebind}: points PersistentVolumes to their claims again, after those got new uids. */
@Command(name = "rebind")
public final class RebindCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Mixin
    private ApplyOptions apply;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    public RebindCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        try (RestoreRun rebinding = RestoreRun.rebind(jangada, apply.cluster().orElse(SourceName.Live.CURRENT))) {
            return dryRun.isOn() ? rebinding.preview(apply.output) : rebinding.apply(apply, false);
        }
    }
}
