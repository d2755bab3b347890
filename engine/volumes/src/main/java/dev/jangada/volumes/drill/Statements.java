package dev.jangada.volumes.drill;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.drill.WorkloadVerdict.Past;
import dev.jangada.volumes.drill.WorkloadVerdict.Reach;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a drill says about one workload. Each text begins with the name of the workload, and keeps the code of its message. */
final class Statements {

    private static final int PRINTED_LOG_LINES = 15;
    private static final int PRINTED_LINE_LENGTH = 500;

    private record Statement(DrillRecord.State state, Message message, List<LocalizedMessage> sentences) {}

    private final String workload;
    private final Optional<WorkloadRecord> earlier;
    private final Consumer<String> output;
    private final SecretMask secrets = new SecretMask();
    private final List<Statement> all = new ArrayList<>();
    private final List<LocalizedMessage> details = new ArrayList<>();
    private String spec = "";
    private String log = "";
    private Reach reach = Reach.NOWHERE;
    private OptionalLong rows = OptionalLong.empty();
    private Optional<Duration> restore = Optional.empty();
    private long restoredBytes;
    private Optional<Problem> whyNotStarted = Optional.empty();
    private Optional<Problem> whyNotAlone = Optional.empty();
    private boolean hasGap;
    private boolean awaitsCheck;
    private WorkloadMessage step = WorkloadMessage.WHILE_RESTORING;

    /** @param output receives what is printed, but not stored */
    Statements(String workload, Optional<WorkloadRecord> earlier, Consumer<String> output) {
        this.workload = workload;
        this.earlier = earlier;
        this.output = output;
    }

    /** Sets the fingerprint of what is started. */
    void spec(String fingerprint) {
        spec = fingerprint;
    }

    /** Whether earlier drills give a reason to wait long for its start. */
    boolean isExpectedToStart() {
        return Past.of(earlier, spec).isSameSpec()
                || earlier.filter(record -> record.state().hasStarted() || record.hasFailed())
                        .flatMap(WorkloadRecord::lastStart)
                        .isPresent();
    }

    /** How many rows it had when it last started, or 0. */
    long earlierRows() {
        return earlier.flatMap(WorkloadRecord::lastStart)
                .map(start -> start.rows().orElse(0))
                .orElse(0L);
    }

    SecretMask secrets() {
        return secrets;
    }

    void print(String line) {
        String masked = secrets.apply(line);
        output.accept(masked.length() > PRINTED_LINE_LENGTH ? masked.substring(0, PRINTED_LINE_LENGTH) + "…" : masked);
    }

    /** Keeps the log of a container, whose end the next {@link #stopped} prints. */
    void log(String text) {
        log = text;
    }

    /** Says what the drill waits for from now on. */
    void step(WorkloadMessage next) {
        step = next;
    }

    void outOfTime() {
        unknown(WorkloadMessage.OUT_OF_TIME, LocalizedMessage.of(step));
    }

    /** Says that its restored files are not enough for a result. */
    void awaitCheck() {
        awaitsCheck = true;
    }

    /** Adds to the next {@link #started} or {@link #restored}. */
    void detail(LocalizedMessage text) {
        details.add(text);
    }

    /** Adds the rows of a database as a detail. Files and dump have the same rows, so only the first of them counts. */
    void rows(long count, LocalizedMessage text) {
        detail(text);
        if (reach != Reach.STARTED) {
            rows = OptionalLong.of(rows.orElse(0) + count);
        }
    }

    /** Keeps the line with which a server has ended when it ran without its Pod, in case the next attempt checks nothing either. */
    void triedAlone(Problem why) {
        if (why.is(WorkloadMessage.DATABASE_EXITED)) {
            whyNotAlone = Optional.of(why);
        }
    }

    /** Forgets the attempts so far, because the files are restored and started in another way. */
    void startOver() {
        all.clear();
        details.clear();
        log = "";
        rows = OptionalLong.empty();
        hasGap = false;
    }

    /**
     * The data has started, from its files or from its dump.
     *
     * @param isAlone whether a server ran without the rest of its Pod
     */
    void started(WorkloadMessage how, long bytes, Duration took, boolean isAlone) {
        passed(
                LocalizedMessage.of(how, new ByteSize.Argument(bytes), took, isAlone ? 1 : 0),
                how == WorkloadMessage.FILES_STARTED ? bytes : 0,
                took);
        reach = Reach.STARTED;
    }

    /** The server has got its log, and replays it when it starts. */
    void replayed(long bytes, Instant until) {
        details.add(LocalizedMessage.of(WorkloadMessage.WITH_WAL, new ByteSize.Argument(bytes), until));
    }

    /** The files are restored and verified, but nothing has started with them. */
    void restored(long bytes, Duration took) {
        passed(LocalizedMessage.of(WorkloadMessage.FILES_RESTORED, new ByteSize.Argument(bytes), took), bytes, took);
        reach = Reach.RESTORED;
    }

    private void passed(LocalizedMessage how, long bytes, Duration took) {
        if (restore.isEmpty()) {
            restore = Optional.of(took.truncatedTo(ChronoUnit.MILLIS));
            restoredBytes = bytes;
        }
        details.addFirst(how);
        all.add(new Statement(DrillRecord.State.PASSED, how.message(), List.copyOf(details)));
        details.clear();
    }

    /** Something about the data that is not known, so that the workload has at most started. */
    void unknown(WorkloadMessage text, Object... arguments) {
        hasGap = true;
        notChecked(text, arguments);
    }

    void notChecked(WorkloadMessage text, Object... arguments) {
        all.add(new Statement(DrillRecord.State.NOT_CHECKED, text, List.of(LocalizedMessage.of(text, arguments))));
    }

    /** Prints the end of the log that was kept. */
    void printLog() {
        List<String> lines = log.lines().toList();
        lines.subList(Math.max(0, lines.size() - PRINTED_LOG_LINES), lines.size())
                .forEach(this::print);
        log = "";
    }

    /** Why the data has not started, or is wrong. */
    void stopped(Problem why) {
        printLog();
        hasGap = true;
        details.clear();
        boolean isFinding = why.exitCode() == ExitCode.CORRUPT;
        if (!isFinding && reach != Reach.STARTED) {
            // A dump that follows has the same rows.
            rows = OptionalLong.empty();
        }
        if (DrillPod.isFailedStart(why) && reach != Reach.STARTED && whyNotStarted.isEmpty()) {
            reach = Reach.NOT_STARTED;
            whyNotStarted = Optional.of(why);
        } else {
            all.add(new Statement(
                    isFinding ? DrillRecord.State.FAILED : DrillRecord.State.NOT_CHECKED,
                    why.message(),
                    List.of(why.localized())));
        }
    }

    WorkloadDrill.Result result(boolean isOutOfTime) {
        // A database cannot notice that its files are older or emptier than they should be.
        if (reach == Reach.STARTED && !hasGap && rows.orElse(0) < earlierRows() / 2) {
            unknown(WorkloadMessage.FEWER_ROWS, rows.orElse(0), earlierRows());
        }
        var verdict = new WorkloadVerdict(
                all.stream().anyMatch(statement -> statement.state == DrillRecord.State.FAILED),
                reach,
                hasGap,
                awaitsCheck,
                Past.of(earlier, spec),
                earlier.filter(WorkloadRecord::hasFailed).isPresent());
        whyNotAlone
                .filter(_ -> hasGap)
                .ifPresent(why -> notChecked(WorkloadMessage.NOT_STARTED_ALONE, why.localized()));
        whyNotStarted.ifPresent(why -> all.add(notStarted(why, verdict)));
        return new WorkloadDrill.Result(
                new DrilledWorkload(workload, verdict.state(), restore, restoredBytes, rows, spec, verdict.isMiss()),
                all.stream().map(statement -> check(statement, verdict.state())).toList(),
                isOutOfTime);
    }

    private Statement notStarted(Problem why, WorkloadVerdict verdict) {
        boolean hasFailed = verdict.isMiss() && verdict.state() == DrilledWorkload.State.FAILED;
        LocalizedMessage meaning = earlier.flatMap(WorkloadRecord::lastStart)
                .filter(_ -> verdict.isMiss())
                .map(start -> LocalizedMessage.of(
                        hasFailed ? WorkloadMessage.MISSED_AGAIN : WorkloadMessage.MISSED_ONCE, start.time()))
                .orElseGet(() -> LocalizedMessage.of(WorkloadMessage.LIMIT_OF_THE_TEST));
        return new Statement(
                hasFailed ? DrillRecord.State.FAILED : DrillRecord.State.NOT_CHECKED,
                why.message(),
                List.of(why.localized(), meaning));
    }

    private DrillRecord.Check check(Statement statement, DrilledWorkload.State result) {
        boolean hasPassed = statement.state == DrillRecord.State.PASSED;
        List<Remark> texts = Stream.concat(
                        statement.sentences.stream().map(sentence -> hasPassed ? sentence : secrets.apply(sentence)),
                        Stream.of(LocalizedMessage.of(WorkloadMessage.ONLY_STARTED))
                                .filter(_ -> hasPassed && result == DrilledWorkload.State.STARTED))
                .map(Remark::of)
                .toList();
        Function<Function<Remark, String>, String> join =
                language -> texts.stream().map(language).collect(Collectors.joining(" ", workload + ": ", ""));
        return new DrillRecord.Check(
                "workloads",
                statement.state,
                new Remark(statement.message.code(), join.apply(Remark::english), join.apply(Remark::portuguese)));
    }
}
