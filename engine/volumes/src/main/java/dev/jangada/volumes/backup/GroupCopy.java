package dev.jangada.volumes.backup;

import dev.jangada.concurrent.Workers;
import dev.jangada.filetree.remote.GroupPause;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.pause.PauseMessage;
import dev.jangada.volumes.store.VolumeName;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Backs up the members of one step at a common instant, or else in the {@link SafeOrder}. See {@code docs/design/pause.md}. */
final class GroupCopy implements AutoCloseable {

    /** Each pause takes one of the ten sessions that sshd allows, until its data is read through the others. */
    static final int MAX_PAUSES_ON_NODE = 5;

    private final RunContext run;
    private final List<Member> members;
    private final Map<VolumeName, PodCopy> copies;
    private final SeparateCopies separate;

    /** @param members in the safe order */
    GroupCopy(RunContext run, List<Member> members, Function<Member, PodCopy> copy, SeparateCopies separate) {
        this.run = run;
        this.members = members;
        this.copies = members.stream().collect(Collectors.toMap(Member::name, copy));
        this.separate = separate;
    }

    void run() {
        if (members.size() == 1) {
            copy(members.getFirst()).begin();
            copy(members.getFirst()).finish(Optional.empty(), false);
            return;
        }
        Instant began = run.clock().instant();
        onNodes(members, member -> {
            copy(member).begin();
            copy(member).rest();
        });
        List<Member> busy = writtenSince(members, began);
        if (busy.size() == 1) {
            copy(busy.getFirst()).finish(Optional.empty(), false);
        } else {
            finishInOrder(busy, Set.of());
        }
        finishQuiet(without(members, busy), began);
    }

    /** A member is idle only if it is still unchanged when all others are stored. */
    private void finishQuiet(List<Member> quiet, Instant began) {
        List<Member> woken = writtenSince(quiet, began);
        if (woken.isEmpty()) {
            onNodes(quiet, member -> copy(member).finish(Optional.empty(), true));
        } else {
            separate.leftOut(woken.getFirst(), LocalizedMessage.of(PauseMessage.GROUP_WAS_IDLE));
            finishInOrder(woken, Set.of());
            finishQuiet(without(quiet, woken), began);
        }
    }

    private List<Member> writtenSince(List<Member> some, Instant time) {
        Set<VolumeName> written = ConcurrentHashMap.newKeySet();
        onNodes(some, member -> {
            if (copy(member).isWrittenSince(time)) {
                written.add(member.name());
            }
        });
        return some.stream().filter(member -> written.contains(member.name())).toList();
    }

    /** @param alone the members that cannot be paused with others */
    private void finishInOrder(List<Member> some, Set<VolumeName> alone) {
        if (!fits(some)) {
            separate.tooLarge(some.getFirst());
        }
        for (List<Member> step : SafeOrder.steps(some, member -> !alone.contains(member.name()), this::fits)) {
            if (step.size() == 1) {
                copy(step.getFirst()).renew();
                copy(step.getFirst()).finish(Optional.empty(), false);
            } else {
                finishTogether(step);
            }
        }
    }

    private boolean fits(List<Member> some) {
        Collection<List<Member>> nodes = byNode(some);
        return nodes.stream().allMatch(node -> node.size() <= MAX_PAUSES_ON_NODE)
                && (!run.hosts().usesJobs() || nodes.size() <= run.hosts().parallel());
    }

    private void finishTogether(List<Member> step) {
        onNodes(step, member -> copy(member).readStale());
        var attempts = new ConcurrentHashMap<VolumeName, PauseAttempt>();
        Set<VolumeName> failed = ConcurrentHashMap.newKeySet();
        BiConsumer<Member, LocalizedMessage> fail = (member, why) -> {
            failed.add(member.name());
            separate.leftOut(member, why);
        };
        Optional<Frozen> frozen;
        try {
            frozen = freeze(step, attempts, fail);
            frozen.ifPresent(pause -> onNodes(
                    step,
                    member -> copy(member)
                            .paused(
                                    Objects.requireNonNull(attempts.get(member.name())),
                                    pause.result().outcomes().get(step.indexOf(member)),
                                    pause.time())
                            .ifPresent(why -> fail.accept(member, why))));
        } finally {
            attempts.values().forEach(PauseAttempt::close);
        }
        List<Member> paused = step.stream()
                .filter(member -> frozen.isPresent() && !failed.contains(member.name()))
                .toList();
        Optional<Instant> instant =
                frozen.filter(pause -> pause.result().hasOverlapped()).map(Frozen::time);
        onNodes(paused, member -> copy(member).finish(instant, false));
        // Newer data would put these ahead of a member that is stored.
        List<Member> overtaken = without(step, paused).stream()
                .filter(member -> paused.stream().anyMatch(member::precedes))
                .toList();
        overtaken.forEach(member -> copy(member).finish(Optional.empty(), false));
        finishInOrder(without(without(step, paused), overtaken), failed);
    }

    private record Frozen(GroupPause.Result result, Instant time) {}

    /** Empty if a rehearsal has failed. Nothing is frozen then, so that the safe order is still possible. */
    private Optional<Frozen> freeze(
            List<Member> step, Map<VolumeName, PauseAttempt> attempts, BiConsumer<Member, LocalizedMessage> fail) {
        List<String> nodes = step.stream().map(Member::nodeOfPods).toList();
        // At the same time, because Pods on one node will also share its disk during the pause.
        Workers.forEach(step, step.size(), member -> {
            try {
                attempts.put(member.name(), copy(member).rehearse(Collections.frequency(nodes, member.nodeOfPods())));
            } catch (Problem problem) {
                fail.accept(member, PodCopy.unlessInterrupted(problem).localized());
            }
        });
        if (attempts.size() < step.size()) {
            return Optional.empty();
        }
        try (var _ = run.limits().toPause(step.getFirst().name().namespace())) {
            Instant time = run.clock().instant();
            return Optional.of(new Frozen(
                    GroupPause.run(step.stream()
                            .map(member -> Objects.requireNonNull(attempts.get(member.name()))
                                    .part())
                            .toList()),
                    time));
        }
    }

    private PodCopy copy(Member member) {
        return Objects.requireNonNull(copies.get(member.name()));
    }

    private void onNodes(List<Member> some, Consumer<Member> work) {
        Workers.forEach(byNode(some), run.hosts().parallel(), node -> node.forEach(work));
    }

    private static Collection<List<Member>> byNode(List<Member> some) {
        return some.stream().collect(Collectors.groupingBy(Member::nodeOfPods)).values();
    }

    private static List<Member> without(List<Member> all, List<Member> some) {
        return all.stream().filter(member -> !some.contains(member)).toList();
    }

    @Override
    public void close() {
        copies.values().forEach(PodCopy::close);
    }
}
