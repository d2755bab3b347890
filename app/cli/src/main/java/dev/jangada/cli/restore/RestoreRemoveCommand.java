package dev.jangada.cli.restore;

import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.operations.restore.RestoreSource;
import dev.jangada.problem.Durations;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.PlanHeader.ClusterIdentity;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreSummary;
import dev.jangada.restore.Restores;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code jangada restore remove}: deletes old restores with their plans, journals and saved objects. The newest one of each cluster
 * stays, because it may have the last copy of what it overwrote.
 */
@Command(name = "remove")
final class RestoreRemoveCommand implements Callable<Integer> {

    private final Jangada jangada;
    private final RestoreCommand restore;

    @Parameters(arity = "0..*", paramLabel = "ID", descriptionKey = "restore.remove.ids")
    private List<String> ids = new ArrayList<>();

    @Option(names = "--older-than", paramLabel = "AGE", descriptionKey = "restore.remove.older-than")
    @Nullable
    private String olderThan;

    @Option(names = "--force", descriptionKey = "restore.remove.force")
    private boolean force;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    RestoreRemoveCommand(Jangada jangada, RestoreCommand restore) {
        this.jangada = jangada;
        this.restore = restore;
    }

    @Override
    public Integer call() {
        restore.requireNoOptions("remove");
        String age = olderThan;
        if (ids.isEmpty() == (age == null)) {
            throw new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_REMOVE_WHAT);
        }
        Restores restores = RestoreRun.restores(jangada);
        var all = new ArrayList<RestoreSummary>();
        var _ = RestoreListCommand.read(jangada, restores, all::add);
        List<RestoreSummary> chosen = age == null ? named(restores, all) : old(all, since(age));
        Terminal terminal = jangada.terminal();
        if (chosen.isEmpty()) {
            terminal.say(RestoreCommandMessage.RESTORE_REMOVE_NONE);
            return 0;
        }
        chosen.forEach(summary -> terminal.line(summary.folder().id() + "  "
                + TimeFormat.text(summary.plan().header().created()) + "  "
                + summary.plan().header().target().context()));
        if (dryRun.isOn()) {
            terminal.say(CommandMessage.DRY_RUN);
            return 0;
        }
        Confirmation.require(jangada, RestoreCommandMessage.RESTORE_REMOVE_ASK, chosen.size());
        boolean isWhole = true;
        for (RestoreSummary summary : chosen) {
            List<Problem> left = RestoreSource.remove(jangada.globals().cluster(), summary.folder());
            left.forEach(terminal::warn);
            isWhole &= left.isEmpty();
        }
        terminal.say(RestoreCommandMessage.RESTORE_REMOVED, chosen.size());
        return isWhole ? 0 : ExitCode.INCOMPLETE.code();
    }

    private static Instant since(String age) {
        // In retention rules, 6m is six months. Six minutes would remove nearly everything.
        return Durations.amounts(age)
                .filter(_ -> !age.matches("\\d+ ?m"))
                .map(Instant.now()::minus)
                .orElseThrow(() -> new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_REMOVE_BAD_AGE, age));
    }

    private static List<RestoreSummary> old(List<RestoreSummary> all, Instant since) {
        return all.stream()
                .filter(summary -> summary.plan().header().created().isBefore(since)
                        && reasonToStay(summary, all).isEmpty())
                .toList();
    }

    private List<RestoreSummary> named(Restores restores, List<RestoreSummary> all) {
        return ids.stream()
                .distinct()
                .map(id -> {
                    RestoreSummary summary = RestoreSummary.of(restores.open(id));
                    reasonToStay(summary, all).filter(reason -> !force).ifPresent(reason -> {
                        throw new Problem(ExitCode.REFUSED, reason, id);
                    });
                    return summary;
                })
                .toList();
    }

    private static Optional<RestoreCommandMessage> reasonToStay(RestoreSummary summary, List<RestoreSummary> all) {
        if (RestoreState.of(summary) == RestoreState.UNFINISHED) {
            return Optional.of(RestoreCommandMessage.RESTORE_REMOVE_UNFINISHED);
        }
        Map<String, RestoreFolder> newest = new HashMap<>();
        all.stream()
                .filter(each -> Files.exists(each.folder().before()))
                .forEach(each -> newest.put(cluster(each), each.folder()));
        return summary.folder().equals(newest.get(cluster(summary)))
                ? Optional.of(RestoreCommandMessage.RESTORE_REMOVE_LAST)
                : Optional.empty();
    }

    private static String cluster(RestoreSummary summary) {
        ClusterIdentity target = summary.plan().header().target();
        return target.uid().isEmpty() ? target.server() : target.uid();
    }
}
