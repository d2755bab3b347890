package dev.jangada.cli.restore;

import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.Progress;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.RestoreReport;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The output of a restore, as text or as JSON: first its plan, then its report. */
interface RestoreOutput extends AutoCloseable {

    /** The options that choose the output, for {@code @Mixin}. */
    final class Options {

        @Option(names = "--show-all", descriptionKey = "restore.show-all")
        private boolean showAll;

        @Mixin
        private OutputOption format = new OutputOption();

        boolean showsAll() {
            return showAll;
        }

        boolean isJson() {
            return format.isJson();
        }

        /** Opens the output. With JSON that begins the document, so it is done when nothing can fail any more that leaves it empty. */
        RestoreOutput open(Jangada jangada, FollowUpCommand followUp) throws IOException {
            return format.isJson()
                    ? new RestoreJson(jangada.terminal())
                    : new RestoreText(jangada.terminal(), followUp, showAll);
        }
    }

    /**
     * The work of one execution; a resumed restore has several.
     *
     * @param objects how many entries of the plan it dealt with
     */
    record Effort(long objects, Duration took) {}

    /** Shows what will be done. */
    void plan(RestoreRun run);

    /**
     * Says that nothing will be done.
     */
    void nothingToDo(PlanHeader header);

    /** Shows what was done, and whether it works. */
    void report(RestoreReport report, Optional<Effort> effort, ReadinessResult readiness);

    /** Progress that does not disturb this output. */
    Progress progress();

    /** Completes the output, also after a failure. */
    @Override
    void close();
}
