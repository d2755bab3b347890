package dev.jangada.operations.restore;

import dev.jangada.concurrent.Interruption;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.Plan;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreSummary;
import dev.jangada.restore.Restores;
import dev.jangada.restore.data.LeftHelpers;
import dev.jangada.restore.shared.SharedJournal;
import dev.jangada.restore.shared.SharedJournals;
import dev.jangada.restore.shared.SharedMessage;
import dev.jangada.restore.shared.SharedState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The restores of volume data that any machine can resume or undo, because their cluster has a copy of their folders. */
public record SharedRestores(Cluster cluster) {

    /**
     * Finds a restore that is to be resumed or undone, with what other machines have done to it.
     *
     * @param to the cluster that the user names, if any
     * @throws Problem if there is none, or another machine is running it
     */
    public RestoreFolder open(String id, Optional<SourceName.Live> to) {
        Restores restores = cluster.restores();
        Optional<SharedState> state = restores.folders().find(id).flatMap(SharedState::of);
        if (state.isEmpty() && (restores.has(id) || !JournalFolders.isId(id))) {
            return restores.open(id);
        }
        SourceName.Live target = to.orElseGet(
                () -> state.map(known -> new SourceName.Live(known.context())).orElse(SourceName.Live.CURRENT));
        try (LiveSource live = openLive(id, target, state.isPresent())) {
            SharedJournals journals = cluster.sharedRestores(live, cluster::repositoryKey);
            journals.takeOver(state.map(known -> known.lease().namespace()).orElse(""), id::equals, this::reportWait);
            // Its undo may be among the others.
            fetchIfAllowed(journals);
        }
        return restores.open(id);
    }

    private LiveSource openLive(String id, SourceName.Live target, boolean isKnown) {
        try {
            return cluster.sources().openLive(target);
        } catch (Problem problem) {
            throw isKnown || Interruption.caused(problem)
                    ? problem
                    : new Problem(problem, ExitCode.USAGE, SharedMessage.JOURNAL_NOT_FOUND, id, problem);
        }
    }

    /** The name that this machine has for the cluster of a restore from another one. */
    public static Optional<SourceName.Live> targetOf(RestoreFolder folder) {
        return SharedState.of(folder.state())
                .filter(SharedState::isFetched)
                .map(state -> new SourceName.Live(state.context()));
    }

    /** Whether another machine has worked on a restore. */
    static boolean isFetched(RestoreFolder folder) {
        return targetOf(folder).isPresent();
    }

    /** Tells the user that the Lease of an operation has yet to expire. */
    public void reportWait(String id, Duration left) {
        cluster.notices().announce(new Problem(ExitCode.DONE, SharedMessage.JOURNAL_WAITS, id, left));
    }

    /** An account may be limited to some namespaces. */
    private static void fetchIfAllowed(SharedJournals journals) {
        try {
            journals.fetchAll();
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
        }
    }

    /**
     * Applies a restore, and keeps its copy meanwhile if it writes volume data or undoes such a restore.
     *
     * @param repository that of the restore, if it is open
     * @param work gets what to call before each change that the journal announces
     */
    <T> T run(PlannedRestore restore, Optional<Repository> repository, Function<Runnable, T> work) {
        Restores restores = restore.restores();
        RestoreFolder folder = restore.folder();
        List<JournalFolder> undone = Restores.undoneBy(restore.plan())
                .flatMap(id -> restores.folders().find(id).stream())
                .toList();
        var namespaces = new LinkedHashSet<String>();
        undone.forEach(each -> SharedState.of(each)
                .ifPresent(state -> namespaces.add(state.lease().namespace())));
        namespaces.addAll(namespacesWithData(restore.plan()));
        if (namespaces.isEmpty()) {
            return work.apply(() -> {});
        }
        undone.forEach(SharedJournals::keep);
        restores.key(folder.state()).keepIn(folder.state());
        SharedJournals journals = cluster.sharedRestores(
                restore.liveTarget(), () -> repository.map(Repository::key).orElseGet(cluster::repositoryKey));
        try (var shared =
                new SharedJournal(journals, folder.state(), List.copyOf(namespaces), cluster.notices()::warn)) {
            return work.apply(shared::save);
        } finally {
            endIfComplete(journals, folder, undone);
        }
    }

    private static Set<String> namespacesWithData(Plan plan) {
        var namespaces = new LinkedHashSet<String>();
        if (plan.header().options().has(RestoreFlag.VOLUME_DATA)) {
            plan.entries((entry, _) -> {
                if (entry.writesData() && !entry.namespace().isEmpty()) {
                    namespaces.add(entry.namespace());
                }
            });
        }
        return namespaces;
    }

    private void endIfComplete(SharedJournals journals, RestoreFolder folder, List<JournalFolder> undone) {
        RestoreSummary summary = RestoreSummary.of(folder);
        if (folder.state().isRunning()) {
            return;
        }
        if (summary.began().isEmpty()) {
            warnIfLeft(folder, () -> journals.withdraw(folder.state()));
        } else if (summary.ended().isPresent() && summary.count(Outcome.FAILED) == 0) {
            warnIfLeft(
                    folder,
                    () -> journals.end(Stream.concat(undone.stream(), Stream.of(folder.state()))
                            .toList()));
        }
    }

    /**
     * Deletes the copy and the helper Pods of a restore that the user gives up. Its cluster may be gone.
     *
     * @return what may be left in the cluster
     */
    List<Problem> withdraw(RestoreFolder folder) {
        var left = new ArrayList<Problem>();
        SharedState.of(folder.state())
                .filter(_ -> !folder.state().isRunning())
                .flatMap(state -> deleteCopy(folder, () -> {
                    try (LiveSource live = cluster.sources().openLive(new SourceName.Live(state.context()))) {
                        cluster.sharedRestores(live, cluster::repositoryKey).withdraw(folder.state());
                        deleteHelpers(live, folder).ifPresent(left::add);
                    }
                }))
                .ifPresent(left::add);
        return left;
    }

    private static Optional<Problem> deleteHelpers(LiveSource live, RestoreFolder folder) {
        try {
            LeftHelpers.delete(live, folder.id(), namespacesWithData(Plan.open(folder.plan())));
            return Optional.empty();
        } catch (Problem problem) {
            return Optional.of(
                    new Problem(ExitCode.INCOMPLETE, SharedMessage.HELPER_PODS_NOT_DELETED, folder.id(), problem));
        }
    }

    private void warnIfLeft(RestoreFolder folder, Runnable deletion) {
        deleteCopy(folder, deletion).ifPresent(cluster.notices()::announce);
    }

    private static Optional<Problem> deleteCopy(RestoreFolder folder, Runnable deletion) {
        Optional<SharedState> state = SharedState.of(folder.state());
        try {
            Interruption.postponedFor(deletion);
            return Optional.empty();
        } catch (Problem problem) {
            if (problem.is(SharedMessage.JOURNAL_BUSY)) {
                throw problem;
            }
            return state.map(left -> new Problem(
                    ExitCode.INCOMPLETE,
                    SharedMessage.JOURNAL_NOT_DELETED,
                    folder.id(),
                    left.lease().path(),
                    problem));
        }
    }
}
