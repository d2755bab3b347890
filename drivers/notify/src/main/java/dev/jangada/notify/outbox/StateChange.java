package dev.jangada.notify.outbox;

import dev.jangada.notify.Topic;
import dev.jangada.notify.outbox.State.Open;
import dev.jangada.notify.outbox.State.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies checks to the open problems, and decides which of the changes are news. {@code docs/design/notifications.md} has the rules. */
final class StateChange {

    /**
     * What to tell about a topic.
     *
     * @param title replaces that of the topic
     */
    record News(Topic topic, boolean isProblem, String text, Optional<String> title) {}

    private final State state;
    private final Instant now;
    private final Set<String> openBefore;
    private final List<Open> notifiedBefore;
    private final Set<String> due = new HashSet<>();
    private final Map<Topic, String> withdrawn = new HashMap<>();

    /** The problems that have ended. */
    private final List<Open> resolved = new ArrayList<>();

    StateChange(State state, Instant now) {
        this.state = state;
        this.now = now;
        this.openBefore = state.openTopics();
        this.notifiedBefore = with(Role.NOTIFIED);
    }

    void apply(Topic topic, Check check) {
        Optional<Open> known = of(topic.code()).stream()
                .filter(problem -> problem.subject().equals(check.subject()))
                .findFirst();
        known.ifPresent(state.problems::remove);
        if (check.finding().isEmpty()) {
            known.ifPresent(problem -> {
                resolved.add(problem);
                check.withdrawn().ifPresent(why -> withdrawn.putIfAbsent(topic, why));
            });
            return;
        }
        Check.Finding finding = check.finding().get();
        Optional<Open> same = known.filter(problem -> problem.finding().code().equals(finding.code()));
        Optional<Open> told = notifiedBefore.stream()
                .filter(problem -> problem.topic().equals(topic.code())
                        && problem.finding().code().equals(finding.code()))
                .findFirst();
        Role role = Role.UNDECIDED;
        Causes causes = finding.causes();
        if (told.isPresent()) {
            role = Role.NOTIFIED;
            // A fault that no notification has named must not explain other problems.
            if (!told.get().causes().shows().isEmpty()) {
                causes = told.get().causes();
            }
        } else if (same.isPresent()
                && !finding.causes().attempt().isEmpty()
                && finding.causes().attempt().equals(same.get().causes().attempt())) {
            role = same.get().role();
        } else if (!causes.followsFrom().isEmpty() && isOfExplainedAttempt(topic, causes.attempt())) {
            role = Role.CONSEQUENCE;
        } else if (causes.repeatsFault()
                && known.filter(before -> before.role() == Role.CONSEQUENCE
                                && before.causes()
                                        .followsFrom()
                                        .equals(finding.causes().followsFrom()))
                        .isPresent()) {
            // Its fault was notified, and may end in the check that follows.
            role = Role.CONSEQUENCE;
        }
        state.problems.add(new Open(
                topic.code(),
                check.subject(),
                new Check.Finding(finding.code(), finding.text(), causes),
                now,
                known.map(Open::notified).orElse(now),
                role));
    }

    /** A further result of an attempt may show only after the cause of its failure is gone. */
    private boolean isOfExplainedAttempt(Topic topic, String attempt) {
        return !attempt.isEmpty()
                && of(topic.code()).stream()
                        .anyMatch(other -> other.role() == Role.CONSEQUENCE
                                && other.causes().attempt().equals(attempt));
    }

    /** Repeats the problems of some topics that have lasted too long, and consequences that have outlasted their cause for as long. */
    void remind(Collection<Topic> topics, Duration interval) {
        Set<String> faults = shownBy(with(Role.NOTIFIED));
        for (Topic topic : topics) {
            for (Open problem : of(topic.code())) {
                // A time far in the future counts too, because it comes from a wrong clock.
                if (Duration.between(problem.notified(), now).abs().compareTo(interval) >= 0
                        && (problem.role() == Role.NOTIFIED || !problem.causes().isExplainedBy(faults))) {
                    notify(problem);
                }
            }
        }
    }

    /** Notifies those of some undecided problems that no other explains. Of problems that explain each other, the first topic leads. */
    void decide(Predicate<Open> isReady) {
        while (true) {
            Set<String> faults = shownBy(with(Role.NOTIFIED));
            List<Open> undecided = with(Role.UNDECIDED).stream()
                    .filter(isReady)
                    .sorted(Comparator.comparing(
                            problem -> Topic.of(problem.topic()).orElse(Topic.TEST)))
                    .toList();
            List<Open> unexplained = undecided.stream()
                    .filter(problem -> !problem.causes().isExplainedBy(faults))
                    .toList();
            if (unexplained.isEmpty()) {
                undecided.forEach(problem -> replace(problem, problem.as(Role.CONSEQUENCE)));
                return;
            }
            notify(unexplained.stream()
                    .filter(problem -> !mayFollowFromOthers(problem))
                    .findFirst()
                    .orElse(unexplained.getFirst()));
        }
    }

    private boolean mayFollowFromOthers(Open problem) {
        return problem.causes()
                .isExplainedBy(state.problems.stream()
                        .filter(other -> !other.equals(problem))
                        .flatMap(other -> other.causes().shows().stream())
                        .collect(Collectors.toSet()));
    }

    private void notify(Open problem) {
        replace(problem, problem.as(Role.NOTIFIED));
        due.add(problem.topic());
    }

    /** The faults that some problems show, and those of the problems that they explain. */
    private Set<String> shownBy(List<Open> problems) {
        var faults = new HashSet<String>();
        problems.forEach(problem -> faults.addAll(problem.causes().shows()));
        boolean hasGrown = true;
        while (hasGrown) {
            hasGrown = false;
            for (Open problem : state.problems) {
                hasGrown |= problem.causes().isExplainedBy(faults)
                        && faults.addAll(problem.causes().shows());
            }
        }
        return faults;
    }

    /** Ends the change. */
    List<News> news(Locale locale) {
        var news = new ArrayList<News>();
        state.unresolved.clear();
        for (Topic topic : Topic.values()) {
            List<Open> open = of(topic.code());
            if (due.contains(topic.code())) {
                List<Open> others = consequences(open, topic);
                news.add(new News(
                        topic,
                        true,
                        (text(open) + listed(others, OutboxMessage.CONSEQUENCES, locale)).strip(),
                        Optional.empty()));
                Stream.concat(open.stream(), others.stream())
                        .forEach(problem -> replace(problem, problem.notifiedAt(now)));
            } else if (openBefore.contains(topic.code()) && open.isEmpty()) {
                List<Open> ended = resolved.stream()
                        .filter(problem -> problem.topic().equals(topic.code()))
                        .toList();
                news.add(new News(
                        topic,
                        false,
                        listed(consequences(ended, topic), OutboxMessage.CONSEQUENCES_REMAIN, locale)
                                .strip(),
                        Optional.ofNullable(withdrawn.get(topic))));
            } else if (openBefore.contains(topic.code())
                    && open.stream().noneMatch(problem -> problem.role() == Role.NOTIFIED)) {
                state.unresolved.add(topic.code());
            }
        }
        return news;
    }

    /** The problems in other topics that follow from some, at least in part. */
    private List<Open> consequences(List<Open> causes, Topic topic) {
        Set<String> faults = shownBy(causes);
        return with(Role.CONSEQUENCE).stream()
                .filter(problem -> !problem.topic().equals(topic.code())
                        && !Collections.disjoint(problem.causes().followsFrom(), faults))
                .toList();
    }

    private static String listed(List<Open> problems, OutboxMessage heading, Locale locale) {
        return problems.isEmpty() ? "" : "\n\n" + heading.in(locale) + "\n" + text(problems);
    }

    /** What is news comes first, because long texts are cut. */
    private static String text(List<Open> problems) {
        return problems.stream()
                .sorted(Comparator.comparing(Open::role).thenComparing(Open::subject))
                .map(problem -> problem.finding().text())
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    private List<Open> of(String topic) {
        return state.problems.stream()
                .filter(problem -> problem.topic().equals(topic))
                .toList();
    }

    private List<Open> with(Role role) {
        return state.problems.stream().filter(problem -> problem.role() == role).toList();
    }

    private void replace(Open problem, Open changed) {
        var _ = Collections.replaceAll(state.problems, problem, changed);
    }
}
