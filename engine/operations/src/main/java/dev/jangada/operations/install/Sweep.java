package dev.jangada.operations.install;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.kubespray.leftover.Leftover;
import dev.jangada.kubespray.leftover.LeftoverSort;
import dev.jangada.kubespray.leftover.SharedFiles;
import dev.jangada.kubespray.run.RunPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Finds what Kubespray deletes from hosts besides the cluster, lists what it leaves there, and removes that on request. */
public final class Sweep {

    private static final int PARALLEL_HOSTS = 10;

    private final TargetCluster target;
    private final RunPlan plan;
    private final List<String> hosts;
    private boolean isComplete = true;

    /** What a list of leftovers means. */
    public enum Stage {
        /** They stay, because no sweep was requested. */
        LISTED,
        /** They are about to be removed. */
        FOUND,
        /** There are none to remove; the list is empty. */
        NONE_FOUND,
        /** All were removed; the list is empty. */
        REMOVED,
        /** They could not be removed. */
        NOT_REMOVED,
        /** They are never removed, because they can be the last copies of data. */
        KEPT
    }

    /**
     * What the reset role of Kubespray does besides removing the cluster. It always changes the resolver.
     *
     * @param deletedPaths the paths that can contain files of other software, each with its hosts
     * @param removesDocker whether it uninstalls Docker
     * @param flushesIptables whether it flushes all iptables rules
     */
    public record SideEffects(Map<String, List<String>> deletedPaths, boolean removesDocker, boolean flushesIptables) {}

    /** Works on those hosts of a plan that answer. */
    Sweep(TargetCluster target, RunPlan plan) {
        this.target = target;
        this.plan = plan;
        this.hosts = plan.hosts().stream().filter(target.installed()::answers).toList();
    }

    Optional<SideEffects> sideEffects() {
        if (hosts.isEmpty() || !plan.runsKubespray()) {
            return Optional.empty();
        }
        Optional<String> sysctlFile = plan.playbooks().stream()
                .flatMap(playbook -> Optional.ofNullable(playbook.variables().get("sysctl_file_path")).stream())
                .map(String::valueOf)
                .findFirst();
        return Optional.of(new SideEffects(
                byItem(onEach((host, values) -> SharedFiles.find(host, values, sysctlFile)), String::compareTo),
                isOnAny(values -> values.text("container_manager").orElse("").equals("docker")),
                isOnAny(values -> values.written("flush_iptables").isEmpty() || values.isTrue("flush_iptables"))));
    }

    private boolean isOnAny(Predicate<VariableValues> condition) {
        return hosts.stream().map(target.planned()::values).anyMatch(condition);
    }

    /** Repairs name resolution, which would still ask the cluster, and lists the other leftovers. Returns whether all hosts answered. */
    boolean list(ChangeListener listener) {
        Map<String, List<Leftover>> left = onEach((host, values) -> Leftover.remove(
                host,
                values,
                Leftover.find(host, values).stream()
                        .filter(leftover -> leftover.sort() == LeftoverSort.RESOLVER)
                        .toList()));
        var _ = report(Stage.LISTED, left, listener);
        var _ = report(Stage.KEPT, left, listener);
        return isComplete;
    }

    /**
     * Lists the leftovers and removes them. Returns whether that succeeded on all hosts.
     *
     * @param needsConfirmation whether the user has not confirmed the change yet
     */
    boolean remove(boolean needsConfirmation, ChangeListener listener) {
        Map<String, List<Leftover>> found = onEach(Leftover::find);
        Map<String, List<Leftover>> left = found;
        if (report(Stage.FOUND, found, listener)) {
            if (needsConfirmation) {
                listener.confirm();
            }
            left = onEach((host, values) -> Leftover.remove(host, values, found.getOrDefault(host.name(), List.of())));
            isComplete &= !report(Stage.NOT_REMOVED, left, listener);
            if (isComplete) {
                listener.leftovers(Stage.REMOVED, Map.of());
            }
        } else if (isComplete && !hosts.isEmpty()) {
            listener.leftovers(Stage.NONE_FOUND, Map.of());
        }
        var _ = report(Stage.KEPT, left, listener);
        return isComplete;
    }

    private <T> Map<String, List<T>> onEach(BiFunction<ConnectedHost, VariableValues, List<T>> work) {
        var results = new LinkedHashMap<String, List<T>>();
        target.ssh()
                .<Map<String, List<T>>>onEach(
                        hosts.stream().map(target.hosts()::named).toList(),
                        PARALLEL_HOSTS,
                        host -> Map.of(
                                host.name(), work.apply(host, target.planned().values(host.name()))),
                        (_, problem) -> {
                            target.inventory().cluster().notices().warn(problem);
                            return Map.of();
                        })
                .forEach(results::putAll);
        isComplete &= results.size() >= hosts.size();
        return results;
    }

    /** Reports the leftovers that belong to a stage, and returns whether there are any. */
    private boolean report(Stage stage, Map<String, List<Leftover>> found, ChangeListener listener) {
        Map<Leftover, List<String>> items =
                byItem(found, Comparator.comparing(Leftover::sort).thenComparing(Leftover::item));
        items.keySet().removeIf(leftover -> leftover.sort().isRemovable() == (stage == Stage.KEPT));
        if (!items.isEmpty()) {
            listener.leftovers(stage, items);
        }
        return !items.isEmpty();
    }

    private <T> Map<T, List<String>> byItem(Map<String, List<T>> found, Comparator<T> order) {
        var items = new TreeMap<T, List<String>>(order);
        for (String host : hosts) {
            found.getOrDefault(host, List.of())
                    .forEach(item ->
                            items.computeIfAbsent(item, _ -> new ArrayList<>()).add(host));
        }
        return items;
    }
}
