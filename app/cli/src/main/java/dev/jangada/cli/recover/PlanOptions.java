package dev.jangada.cli.recover;

import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.recover.RecoverRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that decide what a plan does, for {@code @Mixin}. */
final class PlanOptions {

    @Option(names = "--from", paramLabel = "SOURCE", descriptionKey = "recover.from")
    @Nullable
    private String from;

    @Option(names = "--gone", paramLabel = "NAME", descriptionKey = "recover.gone")
    private List<String> gone = new ArrayList<>();

    @Option(names = "--allow-unsupported-version", descriptionKey = "recover.allow-unsupported-version")
    private boolean allowUnsupportedVersion;

    @Option(names = "--no-volumes", descriptionKey = "recover.no-volumes")
    private boolean noVolumes;

    @Option(names = "--force", descriptionKey = "restore.insist")
    private boolean force;

    @Mixin
    private BackupOptions backups = new BackupOptions();

    RecoverRequest request() {
        return new RecoverRequest(
                Optional.ofNullable(from), gone, allowUnsupportedVersion, Optional.empty(), !noVolumes, force);
    }

    /** The command line that runs the plan, with these options. */
    String runCommand(Jangada jangada, HostAccessOptions access) {
        var words = new ArrayList<>(List.of("run"));
        if (from != null) {
            words.addAll(List.of("--from", from));
        }
        if (allowUnsupportedVersion) {
            words.add("--allow-unsupported-version");
        }
        if (noVolumes) {
            words.add("--no-volumes");
        }
        if (force) {
            words.add("--force");
        }
        return new ProcedureDialog(jangada, access, backups.arguments()).command(gone, words.toArray(String[]::new));
    }

    BackupOptions backups() {
        return backups;
    }
}
