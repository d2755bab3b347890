package dev.jangada.operations.source;

import dev.jangada.concurrent.Workers;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a user can read who has permissions in some namespaces only. Operations narrow their selection to that, so the result says what it
 * covers, and has no gaps.
 *
 * @param namespaces the namespaces of the operation
 * @param isImplied whether the user has named none, so that the context's is used
 * @param forbidden the selected kinds that the user cannot list, and that are left out
 */
public record NamespaceAccess(List<String> namespaces, boolean isImplied, List<ResourceKind> forbidden) {

    private static final int PARALLEL_REQUESTS = 4;
    private static final GroupKind NAMESPACE = new GroupKind("", "Namespace");
    private static final GroupKind NODE = new GroupKind("", "Node");

    /** Without these kinds an application is not backed up, so they are never left out. The role {@code edit} has them all. */
    private static final Set<String> ESSENTIAL = Set.of(
            "secrets",
            "configmaps",
            "services",
            "serviceaccounts",
            "persistentvolumeclaims",
            "pods",
            "deployments.apps",
            "statefulsets.apps",
            "daemonsets.apps",
            "cronjobs.batch",
            "jobs.batch");

    /**
     * Asks a running cluster what the user can read.
     *
     * @param usual gives the namespace to use if none is selected and the user cannot read all of them
     * @return empty for other sources, and if nothing is to be left out
     */
    public static Optional<NamespaceAccess> of(ObjectSource source, Selection selected, Supplier<String> usual) {
        boolean isImplied = selected.namespaces().isEmpty();
        LiveSource live = source.as(LiveSource.class).orElse(null);
        if (live == null || !selected.namespaces().stream().allMatch(Glob::isLiteral)) {
            return Optional.empty();
        }
        // A user who knows the cluster's UID can read kube-system. That saves administrators every request.
        if (isImplied && live.provenance().clusterUid().isPresent()) {
            return Optional.empty();
        }
        Optional<ResourceKind> nodes = live.kinds().find(NODE);
        if (nodes.isEmpty() || !live.isForbidden(nodes.get(), "")) {
            return Optional.empty();
        }
        List<ResourceKind> wanted =
                live.kinds().all().stream().filter(selected::wants).toList();
        List<String> namespaces = isImplied
                ? List.of(usual.get())
                : selected.namespaces().stream().map(Glob::toString).toList();
        if (isImplied && !ownsOnly(live, namespaces.getFirst())) {
            return Optional.empty();
        }
        // Kinds that the user has named stay selected, so their absence is reported.
        List<ResourceKind> forbidden = selected.kinds().isEmpty() ? forbidden(live, wanted, namespaces) : List.of();
        return Optional.of(new NamespaceAccess(namespaces, isImplied, forbidden))
                .filter(NamespaceAccess::narrows);
    }

    /** Whether the user can list all essential kinds in a namespace, and none in the whole cluster. */
    private static boolean ownsOnly(LiveSource live, String namespace) {
        return live.kinds().all().stream()
                .filter(kind -> ESSENTIAL.contains(kind.resourceName()))
                .allMatch(kind -> live.isForbidden(kind, "") && !live.isForbidden(kind, namespace));
    }

    private static List<ResourceKind> forbidden(LiveSource live, List<ResourceKind> kinds, List<String> namespaces) {
        var forbidden = new ArrayList<ResourceKind>();
        Workers.inOrder(
                kinds.stream()
                        .filter(kind -> !ESSENTIAL.contains(kind.resourceName()))
                        .toList(),
                PARALLEL_REQUESTS,
                kind -> Optional.of(kind).filter(_ -> isForbidden(live, kind, namespaces)),
                found -> found.ifPresent(forbidden::add));
        return forbidden;
    }

    private static boolean isForbidden(LiveSource live, ResourceKind kind, List<String> namespaces) {
        if (kind.groupKind().equals(NAMESPACE)) {
            // The owner of a namespace can usually get it, without being able to list it.
            try {
                namespaces.forEach(name -> live.get(kind, "", name));
                return false;
            } catch (Problem unreadable) {
                return live.isForbidden(kind, "");
            }
        }
        return kind.namespaced()
                ? namespaces.stream().allMatch(name -> live.isForbidden(kind, name))
                : live.isForbidden(kind, "");
    }

    /** Whether anything is left out. */
    public boolean narrows() {
        return isImplied || !forbidden.isEmpty();
    }

    /** This access, of whose forbidden kinds only some are left out. */
    public NamespaceAccess leavingOut(Predicate<ResourceKind> kinds) {
        return new NamespaceAccess(
                namespaces, isImplied, forbidden.stream().filter(kinds).toList());
    }

    /**
     * Whether an earlier copy has something that is left out now. Then permissions were lost, and a narrower copy must not take its place.
     *
     * @param selection which objects the earlier copy has
     * @param kinds which kinds it has
     */
    public boolean lacksPartOf(Selection selection, Collection<GroupKind> kinds) {
        return (isImplied
                        && !namespaces.equals(selection.namespaces().stream()
                                .map(Glob::toString)
                                .toList()))
                || forbidden.stream().anyMatch(kind -> kinds.contains(kind.groupKind()));
    }

    /** A selection without what is left out. */
    public Selection narrow(Selection selected) {
        // With the dot, "nodes." does not also exclude nodes.longhorn.io.
        Stream<Glob> leftOut = forbidden.stream().map(kind -> Glob.of(kind.plural() + "." + kind.group()));
        return selected.withKinds(
                        selected.kinds(),
                        Stream.concat(selected.exceptKinds().stream(), leftOut).toList())
                .withNamespaces(
                        isImplied ? List.of(Glob.of(namespaces.getFirst())) : selected.namespaces(),
                        selected.exceptNamespaces());
    }

    /** The note for the user. It names the namespaced kinds, because the namespace may have such objects. */
    public Problem note() {
        String named = forbidden.stream()
                .filter(ResourceKind::namespaced)
                .map(ResourceKind::plural)
                .collect(Collectors.joining(", "));
        return new Problem(
                ExitCode.DONE,
                SourceMessage.NAMESPACE_ONLY,
                String.join(", ", namespaces),
                named.isEmpty() ? 0 : 1,
                named);
    }
}
