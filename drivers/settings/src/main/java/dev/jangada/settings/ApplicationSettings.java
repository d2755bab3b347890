package dev.jangada.settings;

import dev.jangada.kube.model.LabelSelector;
import dev.jangada.problem.ResticDuration;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The intervals and retention rules that some PVCs have of their own.
 *
 * @param limits present if annotations may ask for them too
 */
public record ApplicationSettings(List<Rule> rules, Optional<Limits> limits) {

    /** The shortest interval. */
    static final Duration MIN_INTERVAL = Duration.ofMinutes(5);

    /**
     * An item of {@code applications}. An empty list matches everything.
     *
     * @param namespaces globs
     * @param claims globs for {@code NAMESPACE/NAME}
     */
    public record Rule(
            String name,
            List<String> namespaces,
            LabelSelector namespaceSelector,
            List<String> claims,
            LabelSelector selector,
            Optional<Duration> every,
            RetentionSettings retention) {}

    /** What an annotation can get. */
    public record Limits(
            Duration minInterval, Duration maxInterval, ResticDuration minRetention, ResticDuration maxRetention) {}

    public ApplicationSettings {
        rules = List.copyOf(rules);
    }

    /** Whether a PVC can have retention rules of its own. */
    public boolean hasRetention() {
        return limits.isPresent() || rules.stream().anyMatch(rule -> !rule.retention.isEmpty());
    }

    /** How often the timer must start a run; empty if the runs of the calendar are enough. */
    Optional<Duration> timerInterval(Duration betweenVolumeRuns) {
        List<Duration> shorter = Stream.concat(
                        rules.stream().flatMap(rule -> rule.every.stream()), limits.map(Limits::minInterval).stream())
                .filter(every -> every.compareTo(betweenVolumeRuns) < 0)
                .toList();
        return Stream.of(30, 15, 10)
                .map(Duration::ofMinutes)
                .filter(step -> shorter.stream().allMatch(every -> every.toSeconds() % step.toSeconds() == 0))
                .findFirst()
                .or(() -> Optional.of(MIN_INTERVAL))
                .filter(_ -> !shorter.isEmpty());
    }
}
