package dev.jangada.cli.status;

import dev.jangada.backup.status.StatusRequest;
import dev.jangada.cli.common.DurationText;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The time limit of the status checks, for {@code status} and the web UI. */
public final class TimeoutOption {

    /** The system property with which tests replace the default, because a machine that runs them is busy. */
    public static final String DEFAULT_SECONDS_PROPERTY = "jangada.test.statusTimeout";

    @Option(names = "--timeout", paramLabel = "DURATION", descriptionKey = "status.timeout")
    @Nullable
    private String timeout;

    /**
     * The limit that the user set, or the default.
     *
     * @throws Problem if it is invalid
     */
    public Duration limit() {
        if (timeout == null) {
            return Duration.ofSeconds(Long.getLong(DEFAULT_SECONDS_PROPERTY, StatusRequest.DEFAULT_LIMIT.toSeconds()));
        }
        Duration limit = DurationText.parse("--timeout", timeout);
        if (limit.isZero() || limit.compareTo(Duration.ofHours(1)) > 0) {
            throw new Problem(ExitCode.USAGE, StatusCommandMessage.BAD_TIMEOUT, timeout);
        }
        return limit;
    }
}
