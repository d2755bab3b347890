package dev.jangada.cli.restore;

import dev.jangada.cli.common.DurationText;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.ConsequenceSummary;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.RestoreMessage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say how a plan is applied: to which cluster, who has confirmed it, and how it is reported. */
final class ApplyOptions {

    private static final Set<String> YES = Set.of("y", "yes", "s", "sim");
    static final Duration VOLUME_TIMEOUT = Duration.ofMinutes(2);

    @Option(names = "--to", paramLabel = "TARGET", descriptionKey = "restore.to")
    @Nullable
    private String target;

    @Option(names = "--confirm", paramLabel = "N", descriptionKey = "restore.confirm")
    @Nullable
    private String confirmed;

    @Option(names = "--force", descriptionKey = "restore.insist")
    boolean force;

    @Option(
            names = "--wait-for-volumes",
            paramLabel = "TIME",
            converter = DurationText.OrSeconds.class,
            descriptionKey = "restore.wait-for-volumes")
    Duration waitForVolumes = VOLUME_TIMEOUT;

    @Option(
            names = "--wait-for-pods",
            paramLabel = "TIME",
            converter = DurationText.OrSeconds.class,
            descriptionKey = "restore.wait-for-pods")
    Duration waitForPods = Duration.ZERO;

    @Mixin
    RestoreOutput.Options output = new RestoreOutput.Options();

    /**
     * The running cluster that the user names with {@code --to}; empty for the current context, or the one of a plan.
     *
     * @throws Problem if it is no running cluster
     */
    Optional<SourceName.Live> cluster() {
        Optional<String> named = Optional.ofNullable(target);
        named.filter(text -> !SourceName.isLive(text)).ifPresent(text -> {
            throw new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_TARGET_NOT_LIVE, text);
        });
        return named.map(SourceName::parse).map(SourceName.Live.class::cast);
    }

    /** The directory that the user names with {@code --to} instead of {@code --to-dir}. Without a slash, it may be a context. */
    Optional<Path> directory() {
        return Optional.ofNullable(target)
                .filter(text -> text.contains("/") && !text.contains(":"))
                .map(Path::of);
    }

    /** The option {@code --wait-for-volumes}, if the user's storage needs more than the default. */
    static Stream<String> longerWait(Duration waitForVolumes) {
        return Stream.of(waitForVolumes)
                .filter(time -> time.compareTo(VOLUME_TIMEOUT) > 0)
                .map(time -> "--wait-for-volumes=" + time.toSeconds() + "s");
    }

    /**
     * Asks whether to apply a plan. {@code --yes} answers that; but where objects are deleted, by the plan or by Kubernetes after it, their number must be
     * confirmed.
     *
     * @param resume the arguments of {@code jangada restore resume}, for users who want to decide later
     * @throws Problem if the plan has obstacles, the answer is no, or there is no terminal to ask on ({@link
     *     ExitCode#REFUSED})
     */
    void confirm(Jangada jangada, Plan plan, String resume) {
        PlanHeader header = plan.header();
        Terminal terminal = jangada.terminal();
        header.obstacles().stream().findFirst().ifPresent(obstacle -> {
            throw new Problem(ExitCode.REFUSED, RestoreMessage.OBSTACLES, obstacle.in(terminal.locale()));
        });
        ConsequenceSummary consequences = ConsequenceSummary.of(plan, 1);
        long count = consequences.deletionsToConfirm();
        long indirect = consequences.indirectDeletions();
        LocalizedMessage deleted = deleted(count - indirect, indirect);
        String deletions = Long.toString(count);
        String number = confirmed;
        // The plan also shows the deletions of Helm's records, which need no confirmation.
        long shown = header.count(Action.DELETE);
        if (number != null && !number.equals(deletions) && !number.equals(Long.toString(shown + indirect))) {
            throw new Problem(
                    ExitCode.REFUSED, RestoreCommandMessage.RESTORE_CONFIRMED_OTHER, deleted(shown, indirect), number);
        }
        boolean asksForNumber = count > 0 && number == null;
        if (!asksForNumber && jangada.globals().yes()) {
            return;
        }
        if (!terminal.canAsk()) {
            throw asksForNumber
                    ? new Problem(ExitCode.REFUSED, RestoreCommandMessage.RESTORE_GATE, deleted, deletions, resume)
                    : new Problem(ExitCode.REFUSED, RestoreCommandMessage.RESTORE_NEEDS_YES, resume);
        }
        String cluster = PlanText.target(header);
        Optional<String> pvc = consequences.overwrittenPvc();
        if (pvc.isPresent()) {
            if (!answer(terminal, RestoreCommandMessage.RESTORE_ASK_PVC, pvc.get(), cluster, header.writes())
                    .equals(pvc.get())) {
                throw new Problem(ExitCode.REFUSED, RestoreCommandMessage.RESTORE_NOT_WANTED, resume);
            }
            return;
        }
        boolean wanted = asksForNumber
                ? answer(terminal, RestoreCommandMessage.RESTORE_ASK_NUMBER, cluster, deletions, deleted)
                        .equals(deletions)
                : YES.contains(answer(terminal, RestoreCommandMessage.RESTORE_ASK, cluster, header.writes())
                        .toLowerCase(Locale.ROOT));
        if (!wanted) {
            throw new Problem(ExitCode.REFUSED, RestoreCommandMessage.RESTORE_NOT_WANTED, resume);
        }
    }

    /** What a plan deletes: its own objects, and the PVCs that Kubernetes deletes as a consequence. */
    private static LocalizedMessage deleted(long objectCount, long pvcCount) {
        var objects = LocalizedMessage.of(RestoreCommandMessage.RESTORE_OBJECTS, objectCount);
        if (pvcCount == 0) {
            return objects;
        }
        var pvcs = LocalizedMessage.of(RestoreCommandMessage.RESTORE_PVCS, pvcCount);
        return objectCount == 0
                ? pvcs
                : LocalizedMessage.of(RestoreCommandMessage.RESTORE_OBJECTS_AND_PVCS, objects, pvcs);
    }

    private static String answer(Terminal terminal, RestoreCommandMessage question, Object... arguments) {
        terminal.prompt(terminal.text(question, arguments));
        return terminal.in().line().strip();
    }
}
