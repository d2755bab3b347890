package dev.jangada.volumes.backup;

import dev.jangada.concurrent.Workers;
import dev.jangada.volumes.pause.PauseRules;
import dev.jangada.volumes.store.VolumeName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Hands out the steps of a run. Each node has one step at a time, in the given order of the members, and the steps of a namespace keep the
 * {@link SafeOrder}. Thread-safe.
 */
final class CopyQueue {

    /**
     * Members that are copied at once.
     *
     * @param chain the same for steps that wait for each other
     * @param position that of its last member, or of a step that it waits for
     */
    private record Step(List<Member> members, Set<String> nodes, String chain, int position) {

        VolumeName name() {
            return members.getFirst().name();
        }

        int width() {
            return Math.max(1, nodes.size());
        }

        boolean waitsFor(Member.Role role) {
            return role.compareTo(members.getLast().role()) < 0;
        }
    }

    private final Map<VolumeName, Step> unfinished = new LinkedHashMap<>();
    private final Set<VolumeName> begun = new HashSet<>();
    private int usedNodes;

    /**
     * Orders the steps.
     *
     * @param together whether members may be paused together
     * @param isDetached whether a member neither waits for others, nor they for it. These come last, the smallest first
     */
    CopyQueue(List<Member> members, boolean together, Predicate<Member> isDetached) {
        var positions = new HashMap<VolumeName, Integer>();
        members.stream()
                .sorted(Comparator.comparingLong(member -> isDetached.test(member) ? member.capacity() : -1))
                .forEachOrdered(member -> positions.put(member.name(), positions.size()));
        var steps = new ArrayList<Step>();
        members.stream()
                .collect(Collectors.groupingBy(
                        member -> isDetached.test(member) ? member.name().toString() : member.chain()))
                .forEach((chain, all) -> {
                    var reached = new EnumMap<Member.Role, Integer>(Member.Role.class);
                    for (List<Member> some : stepsOf(all, together)) {
                        int position = Stream.concat(
                                        some.stream().map(member -> positions.getOrDefault(member.name(), 0)),
                                        reached.entrySet().stream()
                                                .filter(earlier -> earlier.getKey()
                                                                .compareTo(some.getLast()
                                                                        .role())
                                                        < 0)
                                                .map(Map.Entry::getValue))
                                .reduce(0, Math::max);
                        reached.merge(some.getFirst().role(), position, Math::max);
                        steps.add(new Step(some, nodesOf(some), chain, position));
                    }
                });
        steps.sort(Comparator.comparingInt(Step::position));
        steps.forEach(step -> unfinished.put(step.name(), step));
    }

    /** The steps of all groups of a chain, in the safe order. */
    private static List<List<Member>> stepsOf(List<Member> chain, boolean together) {
        Predicate<Member> mayJoin = member -> together && member.obstacle().isEmpty();
        return chain.stream()
                .collect(Collectors.groupingBy(Member::application, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(group -> SafeOrder.steps(group, mayJoin, CopyQueue::fits).stream())
                .sorted(Comparator.comparing(
                                (List<Member> step) -> step.getFirst().role())
                        .thenComparing(step -> step.getLast().role()))
                .toList();
    }

    /** Whether some members have few enough Pods for one step. */
    static boolean fits(List<Member> members) {
        return members.stream().mapToInt(member -> member.writers().size()).sum() <= PauseRules.MAX_PODS;
    }

    private static Set<String> nodesOf(List<Member> members) {
        return (members.size() == 1
                        ? members.getFirst().node().stream()
                        : members.stream().map(Member::nodeOfPods))
                .collect(Collectors.toSet());
    }

    /**
     * Copies all steps. After an exception, no further one begins.
     *
     * @param maxNodes a step waits for others if they would use more nodes together
     * @param release is told of each node that has no steps left
     */
    void run(int parallel, int maxNodes, Consumer<List<Member>> copy, Consumer<String> release) {
        Workers.forEach(IntStream.range(0, parallel).boxed().toList(), parallel, _ -> {
            try {
                for (Optional<Step> step = take(Set.of(), maxNodes);
                        step.isPresent();
                        step = take(step.get().nodes(), maxNodes)) {
                    copy.accept(step.get().members());
                    finish(step.get()).forEach(release);
                }
            } finally {
                stop();
            }
        });
    }

    /** @param preferred nodes whose Jobs are running already */
    private synchronized Optional<Step> take(Set<String> preferred, int maxNodes) {
        while (!begun.containsAll(unfinished.keySet())) {
            Optional<Step> next =
                    ready().stream().min(Comparator.comparing(step -> Collections.disjoint(step.nodes(), preferred)));
            if (next.isPresent() && (usedNodes == 0 || usedNodes + next.get().width() <= maxNodes)) {
                usedNodes += next.get().width();
                notifyAll();
                begun.add(next.get().name());
                return next;
            }
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException("interrupted while waiting for a volume");
            }
        }
        return Optional.empty();
    }

    /** A step waits only for earlier ones, so the first is always ready or has begun. */
    private List<Step> ready() {
        var ready = new ArrayList<Step>();
        var taken = new HashSet<String>();
        var firstRoles = new HashMap<String, Member.Role>();
        for (Step step : unfinished.values()) {
            if (!begun.contains(step.name())
                    && Collections.disjoint(taken, step.nodes())
                    && !step.waitsFor(firstRoles.getOrDefault(step.chain(), Member.Role.FILES))) {
                ready.add(step);
            }
            taken.addAll(step.nodes());
            firstRoles.merge(
                    step.chain(), step.members().getFirst().role(), BinaryOperator.minBy(Comparator.naturalOrder()));
        }
        return ready;
    }

    /** Returns the nodes that are done. */
    private synchronized List<String> finish(Step step) {
        unfinished.remove(step.name());
        usedNodes -= step.width();
        notifyAll();
        return step.nodes().stream()
                .filter(node -> unfinished.values().stream()
                        .noneMatch(other -> other.nodes().contains(node)))
                .toList();
    }

    private synchronized void stop() {
        begun.addAll(unfinished.keySet());
        notifyAll();
    }
}
