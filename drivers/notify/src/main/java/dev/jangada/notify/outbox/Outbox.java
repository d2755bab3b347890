package dev.jangada.notify.outbox;

import dev.jangada.notify.Failure;
import dev.jangada.notify.Failure.Kind;
import dev.jangada.notify.Notification;
import dev.jangada.notify.Sender;
import dev.jangada.notify.Target;
import dev.jangada.notify.Topic;
import dev.jangada.notify.outbox.State.Open;
import dev.jangada.notify.outbox.State.Unsent;
import dev.jangada.problem.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The open problems and unsent notifications of a cluster. Any number of threads and processes can use the same file: each change of a
 * state is notified once.
 */
public final class Outbox {

    /** A problem that lasts is notified again after this time. */
    static final Duration REMINDER_INTERVAL = Duration.ofDays(7);

    /** An unsent notification is dropped after this time. A problem that lasts has been queued again by then. */
    static final Duration MAX_AGE = Duration.ofDays(14);

    static final int MAX_UNSENT = 100;
    private static final int MAX_EVENTS = 1000;

    /** How long to wait for another process that sends to the same target. */
    private static final Duration SEND_LOCK_TIMEOUT = Duration.ofSeconds(30);

    private final StateFile file;
    private final String cluster;
    private final List<String> targets;
    private final Locale locale;
    private final Clock clock;
    private final Consumer<Problem> warnings;

    /**
     * An outbox, which reads nothing yet.
     *
     * @param targets the names of the targets that get new notifications
     * @param warnings receives a warning if the file cannot be read or written; the outbox continues in memory
     */
    public Outbox(
            Path file, String cluster, List<String> targets, Locale locale, Clock clock, Consumer<Problem> warnings) {
        this.file = new StateFile(file, warnings);
        this.cluster = cluster;
        this.targets = List.copyOf(targets);
        this.locale = locale;
        this.clock = clock;
        this.warnings = warnings;
    }

    /**
     * Stores the results of checks. Queues a notification if they show a new problem, if they resolve the last problem of the topic, or if a reminder is due. Only a check that passes resolves a problem.
     *
     * @return whether a notification was queued
     */
    public boolean report(Topic topic, List<Check> checks) {
        return (!checks.isEmpty() || !open(topic).isEmpty())
                && change(change -> {
                    checks.forEach(check -> change.apply(topic, check));
                    change.decide(problem -> problem.topic().equals(topic.code()));
                    change.remind(List.of(topic), REMINDER_INTERVAL);
                });
    }

    /**
     * Stores checks that were made together, so that only the causes among their problems are notified. Also decides about the problems that
     * were {@link #defer deferred}, by any process.
     *
     * @return whether a notification was queued
     */
    public boolean report(Map<Topic, List<Check>> checks) {
        return (checks.values().stream().anyMatch(some -> !some.isEmpty())
                        || !file.peek().problems.isEmpty())
                && change(change -> {
                    checks.forEach((topic, some) -> some.forEach(check -> change.apply(topic, check)));
                    change.decide(_ -> true);
                    change.remind(checks.keySet(), REMINDER_INTERVAL);
                });
    }

    /** Stores a problem whose cause the next {@link #report(Map)} may have. If this process is killed first, the next one notifies it. */
    public void defer(Topic topic, Check failed) {
        var _ = change(change -> change.apply(topic, failed));
    }

    private boolean change(Consumer<StateChange> work) {
        return file.update(state -> {
            var change = new StateChange(state, clock.instant());
            work.accept(change);
            List<StateChange.News> all = change.news(locale);
            for (StateChange.News news : all) {
                var notification =
                        Notification.of(cluster, news.topic(), news.isProblem(), clock.instant(), locale, news.text());
                queue(state, news.title().map(notification::withVerdict).orElse(notification));
            }
            return !all.isEmpty();
        });
    }

    /** The problems of a topic, by their subjects. */
    public Map<String, Check.Finding> open(Topic topic) {
        return file.peek().problems.stream()
                .filter(problem -> problem.topic().equals(topic.code()))
                .collect(Collectors.toMap(Open::subject, Open::finding, (one, _) -> one, TreeMap::new));
    }

    /**
     * The settings that give a cluster its name.
     *
     * @param repository identifies its repository, and contains no secret
     */
    public record Owner(String cluster, Path settings, String repository) {

        /** In a fleet, the name is that of the directory, so the settings move with it. */
        private boolean wasCalled(Owner former) {
            return !former.cluster.equals(cluster)
                    && former.repository.equals(repository)
                    && (former.settings.equals(settings) || Files.notExists(former.settings));
        }
    }

    /**
     * Records whose outbox this is, and ends the alarms that the same cluster has under a former name, which nothing would check again.
     *
     * @param others the files of all outboxes of this user
     */
    public void claim(Owner owner, List<Path> others) {
        var _ = file.update(state -> {
            state.owner = Optional.of(owner);
            return true;
        });
        for (Path path : others) {
            var other = new StateFile(path, warnings);
            State former = other.peek();
            if (former.owner.filter(owner::wasCalled).isEmpty()) {
                continue;
            }
            // In this order, a kill repeats the messages instead of losing them.
            var _ = file.update(state -> {
                former.unsent.forEach(entry -> addLimited(state.unsent, entry, MAX_UNSENT));
                former.openTopics().stream()
                        .flatMap(code -> Topic.of(code).stream())
                        .forEach(topic -> queue(
                                state,
                                Notification.of(
                                                former.owner.orElseThrow().cluster(),
                                                topic,
                                                false,
                                                clock.instant(),
                                                locale,
                                                OutboxMessage.RENAMED_TEXT.in(locale))
                                        .withVerdict(OutboxMessage.RENAMED.in(locale, cluster))));
                return true;
            });
            var _ = other.update(state -> {
                state.problems.clear();
                state.unresolved.clear();
                state.unsent.clear();
                state.owner = Optional.empty();
                return true;
            });
        }
    }

    /** The time of the oldest notification that a target lacks. Writes nothing. */
    public Optional<Instant> oldestUnsent() {
        return file.peek().unsent.stream()
                .filter(entry -> !Collections.disjoint(entry.targets(), targets))
                .map(entry -> entry.notification().time())
                .findFirst();
    }

    /**
     * Queues a notification about an event, unless one with the same ID was queued before.
     *
     * @param command the command to run next
     * @return whether a notification was queued
     */
    public boolean announce(Topic topic, String id, String text, Optional<String> command) {
        return file.update(state -> {
            if (state.events.contains(id)) {
                return false;
            }
            addLimited(state.events, id, MAX_EVENTS);
            queue(
                    state,
                    Notification.of(cluster, topic, true, clock.instant(), locale, text)
                            .withCommand(command));
            return true;
        });
    }

    private void queue(State state, Notification notification) {
        addLimited(state.unsent, new Unsent(notification, targets, List.of()), MAX_UNSENT);
    }

    private static <T> void addLimited(List<T> list, T item, int limit) {
        list.add(item);
        list.subList(0, Math.max(0, list.size() - limit)).clear();
    }

    /**
     * Sends the notifications that a target does not have yet, oldest first. Those that fail stay for the next call.
     *
     * @return the last failure, or the first with deferred recipients; empty if there was none, or another process is sending
     */
    public Optional<Failure> deliver(Target target, Sender sender) {
        return ProcessLock.with(file.lockFile(target.name()), SEND_LOCK_TIMEOUT, () -> deliverAll(target, sender))
                .flatMap(failure -> failure);
    }

    private Optional<Failure> deliverAll(Target target, Sender sender) {
        Optional<Failure> last = Optional.empty();
        Set<String> tried = new HashSet<>();
        Set<String> kept = new HashSet<>();
        // A deferred recipient gets its notifications later and in order, and does not delay the others.
        Set<String> deferred = new HashSet<>();
        while (true) {
            Optional<Unsent> next = file.update(state -> next(state, target, tried));
            if (next.isEmpty()) {
                return last;
            }
            Unsent entry = next.get();
            String id = entry.notification().id();
            tried.add(id);
            List<String> due = without(target.recipients(), entry.settled());
            List<String> ready = without(due, deferred);
            boolean isSkipped = ready.isEmpty() && !target.recipients().isEmpty();
            Optional<Failure> failure =
                    isSkipped ? Optional.empty() : sender.send(target.only(ready), entry.notification());
            failure.ifPresent(why -> deferred.addAll(why.deferred()));
            boolean isAccepted = failure.isEmpty() || failure.get().kind() == Kind.PARTIAL;
            boolean isRejected = !isAccepted && failure.get().kind() == Kind.REJECTED;
            if (!isAccepted && !isRejected && failure.get().deferred().isEmpty()) {
                return failure;
            }
            if (!Collections.disjoint(due, deferred)) {
                kept.add(id);
                if (isAccepted) {
                    var _ = file.update(state -> settle(state, id, without(due, deferred)));
                }
            }
            if (isAccepted) {
                // Earlier ones that the target rejected are dropped too: sent later, they would report an outdated
                // state.
                List<String> done = without(isSkipped ? Set.of(id) : tried, kept);
                var _ = file.update(state -> remove(state, target, done));
            }
            if (failure.isPresent() && last.map(why -> why.deferred().isEmpty()).orElse(true)) {
                last = failure;
            }
        }
    }

    private static List<String> without(Collection<String> all, Collection<String> some) {
        return all.stream().filter(one -> !some.contains(one)).toList();
    }

    private static boolean settle(State state, String id, List<String> recipients) {
        state.unsent.replaceAll(entry -> entry.notification().id().equals(id)
                ? new Unsent(
                        entry.notification(),
                        entry.targets(),
                        Stream.concat(entry.settled().stream(), recipients.stream())
                                .toList())
                : entry);
        return true;
    }

    private Optional<Unsent> next(State state, Target target, Set<String> tried) {
        state.unsent.removeIf(entry -> hasPassed(MAX_AGE, entry.notification().time()));
        return state.unsent.stream()
                .filter(entry -> entry.targets().contains(target.name()))
                .filter(entry -> !tried.contains(entry.notification().id()))
                .findFirst();
    }

    private static boolean remove(State state, Target target, List<String> ids) {
        state.unsent.replaceAll(entry -> ids.contains(entry.notification().id())
                ? new Unsent(
                        entry.notification(),
                        entry.targets().stream()
                                .filter(name -> !name.equals(target.name()))
                                .toList(),
                        entry.settled())
                : entry);
        return state.unsent.removeIf(entry -> entry.targets().isEmpty());
    }

    /** A time far in the future counts too, because it comes from a wrong clock. */
    private boolean hasPassed(Duration duration, Instant since) {
        return Duration.between(since, clock.instant()).abs().compareTo(duration) >= 0;
    }
}
