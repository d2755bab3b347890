package dev.jangada.volumes.drill;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a drill says about one workload. Each text begins with the name of the workload, and keeps the code of its message. */
final class Statements {

    /** Shorter values, such as a user name, are also ordinary words. */
    private static final int MIN_SECRET_LENGTH = 6;

    private final String workload;
    private final Consumer<String> output;
    private final List<DrillRecord.Check> all = new ArrayList<>();
    private final List<LocalizedMessage> details = new ArrayList<>();
    private final List<String> secrets = new ArrayList<>();
    private OptionalLong rows = OptionalLong.empty();
    private Optional<Duration> restore = Optional.empty();
    private boolean isUnknown;
    private WorkloadMessage step = WorkloadMessage.WHILE_RESTORING;

    /** @param output receives what is printed, but not stored */
    Statements(String workload, Consumer<String> output) {
        this.workload = workload;
        this.output = output;
    }

    void print(String line) {
        output.accept(line);
    }

    /** Keeps values out of what the containers contribute to later texts. */
    void hide(List<String> values) {
        values.stream().filter(value -> value.length() >= MIN_SECRET_LENGTH).forEach(secrets::add);
    }

    /** Says what the drill waits for from now on. */
    void step(WorkloadMessage next) {
        step = next;
    }

    void outOfTime() {
        unknown(WorkloadMessage.OUT_OF_TIME, LocalizedMessage.of(step));
    }

    /** A database cannot notice that its files are older or emptier than they should be. */
    void compareRows(long earlier) {
        if (restore.isPresent() && !isUnknown && rows.orElse(0) < earlier / 2) {
            unknown(WorkloadMessage.FEWER_ROWS, rows.orElse(0), earlier);
        }
    }

    /** Adds to the next {@link #started}. */
    void detail(LocalizedMessage text) {
        details.add(text);
    }

    /** Adds the rows of a database to the next {@link #started}. Files and dump have the same rows, so only the first of them counts. */
    void rows(long count, LocalizedMessage text) {
        detail(text);
        if (restore.isEmpty()) {
            rows = OptionalLong.of(rows.orElse(0) + count);
        }
    }

    /** The data has started, from its files or from its dump. */
    void started(WorkloadMessage how, long bytes, Duration took) {
        restore = restore.or(() -> Optional.of(took.truncatedTo(ChronoUnit.MILLIS)));
        add(
                DrillRecord.State.PASSED,
                how,
                Stream.concat(Stream.of(LocalizedMessage.of(how, new ByteSize.Argument(bytes), took)), details.stream())
                        .toList());
        details.clear();
    }

    /** Something about the data that is not known, so that the workload has at most started. */
    void unknown(WorkloadMessage text, Object... arguments) {
        isUnknown = true;
        notChecked(text, arguments);
    }

    void notChecked(WorkloadMessage text, Object... arguments) {
        add(DrillRecord.State.NOT_CHECKED, text, List.of(LocalizedMessage.of(text, arguments)));
    }

    /** Why the data has not started, or is wrong. */
    void stopped(Problem why) {
        isUnknown = true;
        details.clear();
        boolean isFinding = why.exitCode() == ExitCode.CORRUPT;
        if (!isFinding && restore.isEmpty()) {
            // A dump that follows has the same rows.
            rows = OptionalLong.empty();
        }
        add(
                isFinding ? DrillRecord.State.FAILED : DrillRecord.State.NOT_CHECKED,
                why.message(),
                List.of(why.localized()));
    }

    private void add(DrillRecord.State state, Message message, List<LocalizedMessage> sentences) {
        List<Remark> texts = sentences.stream()
                .map(sentence -> state == DrillRecord.State.PASSED ? sentence : withoutSecrets(sentence))
                .map(Remark::of)
                .toList();
        Function<Function<Remark, String>, String> join =
                language -> texts.stream().map(language).collect(Collectors.joining(" ", workload + ": ", ""));
        all.add(new DrillRecord.Check(
                "workloads",
                state,
                new Remark(message.code(), join.apply(Remark::english), join.apply(Remark::portuguese))));
    }

    private LocalizedMessage withoutSecrets(LocalizedMessage sentence) {
        return LocalizedMessage.of(
                sentence.message(),
                sentence.arguments().stream().map(this::maskArgument).toArray());
    }

    private @Nullable Object maskArgument(@Nullable Object argument) {
        return switch (argument) {
            case String text -> secrets.stream().reduce(text, (rest, secret) -> rest.replace(secret, "***"));
            case LocalizedMessage reason -> withoutSecrets(reason);
            case Problem cause -> withoutSecrets(cause.localized());
            case null, default -> argument;
        };
    }

    WorkloadDrill.Result result(boolean isOutOfTime) {
        DrilledWorkload.State state;
        if (all.stream().anyMatch(check -> check.state() == DrillRecord.State.FAILED)) {
            state = DrilledWorkload.State.FAILED;
        } else if (restore.isEmpty()) {
            state = DrilledWorkload.State.NOT_CHECKED;
        } else {
            state = isUnknown ? DrilledWorkload.State.STARTED : DrilledWorkload.State.PASSED;
        }
        if (state == DrilledWorkload.State.STARTED) {
            Remark caveat = Remark.of(LocalizedMessage.of(WorkloadMessage.ONLY_STARTED));
            all.replaceAll(check -> check.state() != DrillRecord.State.PASSED
                    ? check
                    : new DrillRecord.Check(
                            check.name(),
                            check.state(),
                            new Remark(
                                    check.text().code(),
                                    check.text().english() + " " + caveat.english(),
                                    check.text().portuguese() + " " + caveat.portuguese())));
        }
        return new WorkloadDrill.Result(
                new DrilledWorkload(workload, state, restore, rows), List.copyOf(all), isOutOfTime);
    }
}
