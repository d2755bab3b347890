package dev.jangada.cli.restore;

import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.CommandTree;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.SelectionOptions;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code jangada restore}: restores the objects of a backup, dump or etcd snapshot into a running cluster. */
@Command(name = "restore")
public final class RestoreCommand implements Callable<Integer> {

    /** The mixins that can be combined with a saved plan, because a plan does not store their options. */
    private static final Set<String> NOT_IN_A_PLAN = Set.of("apply", "repository", "dryRun");

    private final Jangada jangada;

    @Spec
    private CommandSpec spec;

    @Option(names = "--from", paramLabel = "SOURCE", descriptionKey = "restore.from")
    @Nullable
    private String from;

    @Option(names = "--plan-file", paramLabel = "FILE", descriptionKey = "restore.plan-file")
    @Nullable
    private Path planFile;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Option(names = "--rehearsal", descriptionKey = "restore.rehearsal")
    private boolean rehearsal;

    @Mixin
    private BackupAccessOptions repository;

    @Mixin
    private SelectionOptions selection;

    @Mixin
    private ObjectArguments objects;

    @Mixin
    private PlanOptions plan;

    @Mixin
    private ApplyOptions apply;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    private RestoreCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    /** The command with its subcommands. */
    public static CommandLine line(Jangada jangada, CommandTree commands) {
        var restore = new RestoreCommand(jangada);
        return commands.group(restore)
                .put("plan", () -> new RestorePlanCommand(jangada, restore))
                .put("resume", () -> new RestoreResumeCommand(jangada, restore))
                .put("start", () -> new RestoreStartCommand(jangada, restore))
                .put("undo", () -> new RestoreUndoCommand(jangada, restore))
                .put("list", () -> new RestoreListCommand(jangada, restore))
                .put("report", () -> new RestoreReportCommand(jangada, restore))
                .put("remove", () -> new RestoreRemoveCommand(jangada, restore))
                .line();
    }

    @Override
    public Integer call() throws IOException {
        List<String> words = objects.words();
        if (from == null && words.size() == 1 && !words.getFirst().contains("/")) {
            // Without a source, one word is more likely a mistyped command than a kind.
            throw new UnmatchedArgumentException(spec.commandLine(), words);
        }
        try (RestoreRun restore = planFile == null ? planned() : opened(planFile)) {
            return dryRun.isOn() ? restore.preview(apply.output) : restore.apply(apply, rehearsal);
        }
    }

    private RestoreRun planned() {
        SourceName to = apply.cluster().orElse(SourceName.Live.CURRENT);
        plan.force = apply.force;
        if (rehearsal) {
            plan.rehearse(spec.commandLine().getParseResult().hasMatchedOption("--volumes"));
        }
        return RestoreRun.plan(jangada, required(from), to, repository, selection, objects, plan);
    }

    private RestoreRun opened(Path file) {
        Optional<SourceName.Live> to = apply.cluster();
        requireNoPlanOptions();
        return RestoreRun.open(
                jangada, Plan.open(file), to, repository, () -> PlanFile.adopt(RestoreRun.restores(jangada), file));
    }

    /** The source, which has no default: the running cluster, the default elsewhere, would be restored from itself. */
    static SourceName required(@Nullable String from) {
        if (from == null) {
            throw new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_FROM_MISSING);
        }
        return SourceName.parse(from);
    }

    /** Refuses options that a saved plan cannot follow any more. */
    private void requireNoPlanOptions() {
        Stream<String> chosen = spec.mixins().entrySet().stream()
                .filter(mixin -> !NOT_IN_A_PLAN.contains(mixin.getKey()))
                .flatMap(mixin -> mixin.getValue().options().stream())
                .map(OptionSpec::longestName);
        Stream.concat(Stream.of("--from", "--namespace", "--force"), chosen)
                .filter(option -> option.equals("--namespace")
                        ? !jangada.globals().namespaces().isEmpty()
                        : spec.commandLine().getParseResult().hasMatchedOption(option))
                .findFirst()
                .or(() -> objects.words().stream().findFirst())
                .ifPresent(option -> {
                    throw new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_PLAN_HAS_OPTIONS, option);
                });
    }

    /** Refuses options between {@code restore} and the name of a subcommand, which the subcommand would not see. */
    void requireNoOptions(String command) {
        spec.commandLine().getParseResult().matchedOptions().stream()
                .filter(option -> !option.inherited())
                .map(OptionSpec::longestName)
                .findFirst()
                .or(() -> objects.words().stream().findFirst())
                .ifPresent(option -> {
                    throw new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_OPTION_BEFORE, option, command);
                });
    }
}
