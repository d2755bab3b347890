package dev.jangada.operations.notify;

import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.status.BackupStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.RecorderStatus;
import dev.jangada.concurrent.Backoff;
import dev.jangada.notify.Failure;
import dev.jangada.notify.Notification;
import dev.jangada.notify.Sender;
import dev.jangada.notify.Target;
import dev.jangada.notify.Topic;
import dev.jangada.notify.outbox.Check;
import dev.jangada.notify.outbox.Courier;
import dev.jangada.notify.outbox.Outbox;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.notify.targets.Targets;
import dev.jangada.operations.status.CollectStatus;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.PrintedTime;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notifies the configured targets about a cluster. Callers report what they see, as often as they like; a message is sent only when a state
 * changes.
 *
 * <p>Messages are sent in the background, and failures are warnings, so no method fails or waits for a target. Without targets, the methods
 * do nothing. Thread-safe.
 */
public final class Notifier implements AutoCloseable {

    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);
    private static final Duration RECORDER_PING_INTERVAL = Duration.ofMinutes(1);
    private static final Duration WATCH_INTERVAL = Duration.ofMinutes(15);
    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(1);

    /** Older gaps are not news, for example when notifications are first set up. Longer than the time between nightly runs. */
    private static final Duration MAX_GAP_AGE = Duration.ofDays(2);

    private final Cluster cluster;
    private final String name;
    private final Locale locale;
    private final Clock clock;
    private final Targets targets;
    private final @Nullable Outbox outbox;

    /** By the name of their target. */
    private final Map<String, Courier> couriers = new LinkedHashMap<>();

    /** The next ping for each monitor. Pings are not kept in the outbox, because a late one would report a state that is over. */
    private final Map<String, Notification> pings = new ConcurrentHashMap<>();

    /** The parts of a run that have succeeded since the last check. They are reported with it, so that each message has the whole state. */
    private final Map<Topic, Check> succeeded = new ConcurrentHashMap<>();

    private @Nullable Thread watcher;
    private boolean isClosed;
    private boolean wasRecorderBehind;
    private Instant recorderReported = Instant.EPOCH;

    private Notifier(Cluster cluster, String name, Locale locale, Clock clock) {
        this.cluster = cluster;
        this.name = name;
        this.locale = locale;
        this.clock = clock;
        this.targets =
                new Targets(cluster.settings().notifications(), cluster.user().environment());
        this.outbox = targets.outbox(cluster, name, locale, clock).orElse(null);
    }

    /**
     * Starts a notifier, which first sends what earlier processes could not.
     *
     * @param name the name that the cluster's backups have
     * @param locale the language of the messages
     * @throws Problem if the settings cannot be read
     */
    public static Notifier start(Cluster cluster, String name, Locale locale, Clock clock) {
        var notifier = new Notifier(cluster.withAbsoluteHints(), name, locale, clock);
        notifier.claimOutbox();
        notifier.reportPending();
        notifier.startCouriers();
        return notifier;
    }

    /** A name from the command line or from the kubeconfig does not replace another. */
    private void claimOutbox() {
        Outbox messages = outbox;
        Optional<Path> settings = cluster.user().settings().path();
        if (messages != null
                && settings.isPresent()
                && cluster.settings().cluster().name().equals(Optional.of(name))) {
            String repository = cluster.settings().repository().url().orElse("");
            var owner = new Outbox.Owner(
                    name,
                    settings.get().toAbsolutePath().normalize(),
                    Id.of(repository.getBytes(StandardCharsets.UTF_8)).toString());
            queue(() -> {
                messages.claim(owner, Targets.outboxFiles(cluster));
                return false;
            });
        }
    }

    private void startCouriers() {
        Outbox messages = outbox;
        if (messages != null) {
            for (Target target : targets.forMessages()) {
                startCourier(target, NotifierMessage.NOT_SENT, () -> messages.deliver(target, Sender.DEFAULT));
            }
        }
        targets.recorderPing()
                .ifPresent(target -> startCourier(
                        target,
                        NotifierMessage.PING_NOT_SENT,
                        () -> Optional.ofNullable(pings.remove(target.name()))
                                .flatMap(ping -> Sender.DEFAULT.send(target, ping))));
    }

    private void startCourier(Target target, NotifierMessage notSent, Supplier<Optional<Failure>> delivery) {
        couriers.put(
                target.name(),
                Courier.start(
                        delivery,
                        RETRY_INTERVAL,
                        failure -> cluster.notices()
                                .warn(
                                        failure.kind() == Failure.Kind.PARTIAL ? NotifierMessage.PARTLY_SENT : notSent,
                                        target.name(),
                                        failure.reason())));
    }

    /** Reports an earlier scheduled run that could not report itself. Call it before {@link #runEnded}, which can resolve the problem. */
    public void runKilled(LocalizedMessage what) {
        report(Topic.SCHEDULED_RUN, Check.failed(StatusChecks.RUN, what.code(), what.in(locale)));
    }

    /** Reports the result of the backup of a scheduled run. It is sent with the next {@link #check}, which may find its cause, or at the end. */
    public void runEnded(RunStatus run) {
        reportRun(Topic.SCHEDULED_RUN, run, run.firstFailure());
    }

    /**
     * Pings the monitor of scheduled runs, and waits for that. It also works after {@link #close}.
     *
     * @param problems why the run has failed; empty for a success
     */
    public void pingRun(List<String> problems) {
        var ping = Notification.of(
                name, Topic.SCHEDULED_RUN, !problems.isEmpty(), clock.instant(), locale, String.join("\n", problems));
        targets.runPing()
                .ifPresent(target -> Sender.DEFAULT
                        .send(target, ping)
                        .ifPresent(failure -> cluster.notices()
                                .warn(NotifierMessage.PING_NOT_SENT, target.name(), failure.reason())));
    }

    /** What went wrong in a part of a scheduled run; empty if nothing did. */
    public Optional<String> explainFailure(RunStatus run) {
        return run.firstFailure().map(step -> explain(run, step));
    }

    /** Ends the alarms about the runs of a schedule that the user has removed. */
    public void scheduleRemoved() {
        var removed = List.of(Check.withdrawn(StatusChecks.RUN, NotifierMessage.SCHEDULE_REMOVED.in(locale)));
        report(Map.of(Topic.SCHEDULED_RUN, removed, Topic.VOLUMES, removed));
    }

    /** A problem in the language of the messages. */
    public String text(Problem problem) {
        return problem.in(locale);
    }

    /** Reports earlier scheduled volume backups that could not report themselves. */
    public void volumeRunKilled(LocalizedMessage what) {
        report(Topic.VOLUMES, Check.failed(StatusChecks.RUN, what.code(), what.in(locale)));
    }

    /**
     * Reports the result of scheduled volume backups. Single volumes that failed are found by {@link #check}.
     */
    public void volumeRunEnded(RunStatus run) {

        Optional<StepResult> failure = run.steps().stream()
                .filter(step -> step.outcome() == StepResult.Outcome.FAILED
                        || (step.step() != Step.CREATE && step.outcome() == StepResult.Outcome.INCOMPLETE))
                .findFirst();
        reportRun(Topic.VOLUMES, run, failure);
    }

    private void reportRun(Topic topic, RunStatus run, Optional<StepResult> failure) {
        Outbox messages = outbox;
        if (failure.isEmpty()) {
            succeeded.put(topic, Check.passed(StatusChecks.RUN));
        } else if (messages != null) {
            StepResult step = failure.get();
            succeeded.remove(topic);
            queue(() -> {
                messages.defer(
                        topic,
                        Check.failed(
                                StatusChecks.RUN,
                                step.step().word() + "-" + step.outcome().word(),
                                explain(run, step),
                                Faults.of(step)));
                return false;
            });
        }
    }

    private String explain(RunStatus run, StepResult step) {
        var lines = new ArrayList<String>();
        NotifierMessage verdict = step.outcome() == StepResult.Outcome.FAILED
                ? NotifierMessage.STEP_FAILED
                : NotifierMessage.STEP_INCOMPLETE;
        lines.add(verdict.in(
                locale, step.step().word(), step.failure().map(Remark::english).orElse("")));
        Optional.ofNullable(run.lastOk().get(Step.CREATE))
                .ifPresent(time -> lines.add(NotifierMessage.LAST_BACKUP.in(locale, PrintedTime.of(time))));
        lines.add(NotifierMessage.SEE_STATUS.in(locale, cluster.hints().command("jangada", "schedule", "status")));
        return String.join("\n", lines);
    }

    /** Reports that the recorder has stored all changes. Call this or {@link #recorderBehind} regularly: they also ping its monitor. */
    public void recorderUpToDate() {
        if (isRecorderReportDue(false)) {
            pingRecorder(Optional.empty());
            report(Topic.RECORDER, Check.passed(StatusChecks.RECORDER), Check.passed(StatusChecks.STORED_CHANGES));
        }
    }

    /** Reports that the recorder is behind, and why. */
    public void recorderBehind(LocalizedMessage why) {
        if (isRecorderReportDue(true)) {
            pingRecorder(Optional.of(why.in(locale)));
            report(Topic.RECORDER, Check.failed(StatusChecks.RECORDER, StatusChecks.RECORDER_BEHIND, why.in(locale)));
        }
    }

    private synchronized boolean isRecorderReportDue(boolean isBehind) {
        Instant now = clock.instant();
        if (isBehind == wasRecorderBehind
                && Duration.between(recorderReported, now).abs().compareTo(RECORDER_PING_INTERVAL) < 0) {
            return false;
        }
        wasRecorderBehind = isBehind;
        recorderReported = now;
        return true;
    }

    /**
     * Reports a mass deletion.
     *
     * @param id is the same whenever this incident is detected, so that it is notified once
     * @param command restores the objects
     */
    public void incident(String id, LocalizedMessage what, String command) {
        announce(Topic.INCIDENT, id, what, Optional.of(command));
    }

    /**
     * Reports a gap in the recorded changes, once.
     *
     * @param from up to when the changes before it are stored
     */
    public void gap(Instant from, LocalizedMessage what) {
        announce(Topic.GAP, "gap-" + from.toEpochMilli(), what, Optional.empty());
    }

    /** The same for the write-ahead log of a volume. */
    public void gap(String volume, Instant from, LocalizedMessage what) {
        announce(Topic.GAP, "gap-" + from.toEpochMilli() + "-" + volume, what, Optional.empty());
    }

    private void announce(Topic topic, String id, LocalizedMessage what, Optional<String> command) {
        Outbox messages = outbox;
        if (messages != null) {
            queue(() -> messages.announce(topic, id, what.in(locale), command));
        }
    }

    /** Looks for missed and damaged backups. Lists the snapshots of the repository once, and waits for that. */
    public void checkBackups(Repository repository) {
        check(() ->
                new CollectStatus(cluster, CHECK_TIMEOUT, clock).backups(name, reader -> reader.accept(repository)));
    }

    /**
     * Reports the missed backups, damage, gaps and expiring certificates in a status.
     *
     * @param status collects the status; not called if no target would get a message
     */
    public void check(Supplier<ClusterStatus> status) {
        Outbox messages = outbox;
        if (messages != null) {
            queue(() -> {
                ClusterStatus seen = status.get();
                boolean isQueued =
                        messages.report(withSucceeded(new StatusChecks(cluster, seen, locale).all(messages::open)));
                seen.backups().flatMap(BackupStatus::recorder).ifPresent(recorder -> gaps(recorder, seen.at()));
                return isQueued;
            });
        }
    }

    /** The recorder reports the gaps that it makes, but does not know of those that lost files leave. */
    private void gaps(RecorderStatus recorder, Instant now) {
        for (RecorderStatus.Gap gap : recorder.gaps()) {
            if (gap.until().isAfter(now.minus(MAX_GAP_AGE))) {
                gap(
                        gap.from(),
                        LocalizedMessage.of(
                                NotifierMessage.GAP, PrintedTime.of(gap.from()), PrintedTime.of(gap.until())));
            }
        }
    }

    /** Repeats {@link #check} in the background, now and every 15 minutes until the notifier is closed. */
    public synchronized void watch(Supplier<ClusterStatus> status) {
        if (outbox != null && watcher == null) {
            watcher = Thread.ofVirtual().name("notify-watch").start(() -> {
                try {
                    while (true) {
                        check(status);
                        Backoff.sleep(WATCH_INTERVAL);
                    }
                } catch (CancellationException closed) {
                    // The only way to end the loop.
                }
            });
        }
    }

    private void report(Topic topic, Check... checks) {
        Outbox messages = outbox;
        if (messages != null) {
            queue(() -> messages.report(topic, List.of(checks)));
        }
    }

    private void report(Map<Topic, List<Check>> checks) {
        Outbox messages = outbox;
        if (messages != null) {
            queue(() -> messages.report(withSucceeded(checks)));
        }
    }

    /** Reports the results of runs that still wait for a check, including the failures that other processes have deferred. */
    private void reportPending() {
        report(Map.of());
    }

    private Map<Topic, List<Check>> withSucceeded(Map<Topic, List<Check>> checks) {
        var all = new TreeMap<>(checks);
        for (Topic topic : Topic.values()) {
            Optional.ofNullable(succeeded.remove(topic))
                    .ifPresent(passed -> all.put(
                            topic,
                            Stream.concat(Stream.of(passed), all.getOrDefault(topic, List.of()).stream())
                                    .toList()));
        }
        return all;
    }

    private void pingRecorder(Optional<String> problem) {
        targets.recorderPing().ifPresent(target -> {
            pings.put(
                    target.name(),
                    Notification.of(
                            name, Topic.RECORDER, problem.isPresent(), clock.instant(), locale, problem.orElse("")));
            wake(target);
        });
    }

    /** Does work that may queue notifications. Whatever goes wrong in it must not end a backup or the recorder. */
    private void queue(BooleanSupplier work) {
        try {
            if (work.getAsBoolean()) {
                targets.forMessages().forEach(this::wake);
            }
        } catch (CancellationException interrupted) {
            // The thread is still marked as interrupted, which its owner sees next.
        } catch (RuntimeException failure) {
            cluster.notices().warn(NotifierMessage.NOT_CHECKED, failure);
        }
    }

    private void wake(Target target) {
        Optional.ofNullable(couriers.get(target.name())).ifPresent(Courier::wake);
    }

    /** Waits up to a minute for the notifications that are being sent. The next notifier sends what is left. */
    @Override
    public void close() {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            isClosed = true;
            if (watcher != null) {
                watcher.interrupt();
            }
        }
        reportPending();
        couriers.values().forEach(Courier::finish);
        long begin = System.nanoTime();
        couriers.forEach((target, courier) -> {
            if (!courier.await(CLOSE_TIMEOUT.minusNanos(System.nanoTime() - begin))
                    && !Thread.currentThread().isInterrupted()) {
                cluster.notices().warn(NotifierMessage.STILL_SENDING, target);
            }
        });
    }
}
