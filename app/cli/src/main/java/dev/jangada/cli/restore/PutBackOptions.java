package dev.jangada.cli.restore;

import dev.jangada.operations.restore.PutBackRequest;
import dev.jangada.operations.source.TimeText;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code volumes restore} keeps the Pods running. */
final class PutBackOptions {

    @Option(names = "--missing", descriptionKey = "volumes.restore.missing")
    private boolean isMissing;

    @Option(names = "--deleted-since", paramLabel = "TIME", descriptionKey = "volumes.restore.deleted-since")
    private @Nullable String since;

    @Option(names = "--beside", descriptionKey = "volumes.restore.beside")
    private boolean isBeside;

    /**
     * What the user asks for; empty without these options.
     *
     * @throws Problem if they contradict each other, or the time is none
     */
    Optional<PutBackRequest> request() {
        String time = since;
        if (isBeside && (isMissing || time != null)) {
            throw new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_BESIDE_OR_MISSING);
        }
        if (time != null) {
            return Optional.of(new PutBackRequest.DeletedSince(TimeText.parseSince(
                            time, Clock.system(ZoneId.systemDefault()))
                    .orElseThrow(() -> new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_BAD_TIME, time))));
        }
        return Optional.<PutBackRequest>of(isBeside ? new PutBackRequest.Beside() : new PutBackRequest.Missing())
                .filter(_ -> isBeside || isMissing);
    }
}
