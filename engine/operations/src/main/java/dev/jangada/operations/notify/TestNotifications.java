package dev.jangada.operations.notify;

import dev.jangada.notify.Failure;
import dev.jangada.notify.Notification;
import dev.jangada.notify.Sender;
import dev.jangada.notify.Target;
import dev.jangada.notify.Topic;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.notify.targets.Targets;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Sends a test notification to every target. The state of real notifications is not touched. */
public final class TestNotifications {

    /**
     * The result for one target.
     *
     * @param target its stable name, such as {@code slack}
     * @param failure why it did not accept the notification
     */
    public record Result(String target, Optional<Problem> failure) {}

    private TestNotifications() {}

    /**
     * Makes one attempt for each target, so that the result shows what a retry would hide.
     *
     * @param listener receives each result as soon as it is known
     * @throws Problem if no target is configured
     */
    public static void run(Cluster cluster, Locale locale, Clock clock, Consumer<Result> listener) {
        List<Target> targets =
                new Targets(cluster.settings().notifications(), cluster.user().environment()).all();
        if (targets.isEmpty()) {
            throw new Problem(ExitCode.USAGE, NotifierMessage.NO_TARGETS);
        }
        var sender =
                new Sender(Sender.DEFAULT.timeout(), Sender.DEFAULT.backoff().withRetries(0));
        Notification test = Notification.of(
                cluster.name().orElse("Jangada"),
                Topic.TEST,
                false,
                clock.instant(),
                locale,
                NotifierMessage.TEST_TEXT.in(locale));
        for (Target target : targets) {
            listener.accept(new Result(target.name(), sender.send(target, test).map(Failure::reason)));
        }
    }
}
