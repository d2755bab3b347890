package dev.jangada.backup.status;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.format.BackedUpKind;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.incident.LastGoodMoment;
import dev.jangada.backup.read.BackupSource;
import dev.jangada.backup.read.DeletedObjects;
import dev.jangada.backup.status.StatusRequest.Api;
import dev.jangada.concurrent.Workers;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ObjectSink;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the names of objects in a backup with those in the running cluster. Namespaces come first, so that they are known even if the time
 * runs out. Only the missing objects are read from the backup.
 */
final class MissingObjectsCheck {

    private static final GroupKind NAMESPACE = new GroupKind("", "Namespace");

    private static final int PARALLEL_LISTS = 4;

    /** Limits the time that it takes to compare the backups from before earlier deletions. */
    private static final int MAX_HELD_BACKUPS = 5;

    private final Backup backup;
    private final boolean isRecorded;
    private final Map<String, LastGoodMoment> lastGood = new HashMap<>();
    private final SortedSet<String> deleted = new TreeSet<>();
    private final SortedSet<String> terminating = new TreeSet<>();
    private final Map<String, Long> byKind = new HashMap<>();
    private final Map<String, Long> byNamespace = new HashMap<>();
    private @Nullable Problem incomplete;

    private final List<MissingObjects.Earlier> earlier = new ArrayList<>();
    private final Optional<RecorderStatus> recorder;
    private final Selection selection;

    /** The names in the cluster. The comparisons with held backups share them, so that each kind is listed once. */
    private final Map<GroupKind, Set<NamespacedName>> liveNames;

    MissingObjectsCheck(Backup backup, Optional<RecorderStatus> recorder) {
        this(backup, recorder, Selection.ALL, new ConcurrentHashMap<>());
    }

    private MissingObjectsCheck(
            Backup backup,
            Optional<RecorderStatus> recorder,
            Selection selection,
            Map<GroupKind, Set<NamespacedName>> liveNames) {
        this.backup = backup;
        this.recorder = recorder;
        this.selection = selection;
        this.liveNames = liveNames;
        this.isRecorded = recorder.filter(known -> known.storedUpTo().time().isAfter(backup.time()))
                .isPresent();
    }

    /**
     * Compares everything. A kind that cannot be read does not stop the others.
     *
     * @param holds the open holds, which name the backups from before earlier deletions
     */
    MissingObjects run(Repository repository, BackupSource stored, Api cluster, List<Hold> holds) {
        attempt(() -> namespaces(stored, cluster.source()));
        attempt(() -> findLastGood(repository));
        objects(stored, cluster);
        holds.stream()
                .filter(hold -> hold.namespace().isPresent() && hold.copy().isPresent())
                .sorted(Comparator.comparing(Hold::since).reversed())
                .collect(Collectors.groupingBy(
                        hold -> hold.copy().orElseThrow().time(), LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .limit(MAX_HELD_BACKUPS)
                .forEach(held ->
                        attempt(() -> compareHeld(new Backups(repository), held.getKey(), held.getValue(), cluster)));
        return result();
    }

    private void compareHeld(Backups backups, Instant time, List<Hold> holds, Api cluster) {
        Optional<Backup> held = backups.list(Optional.of(backup.cluster())).stream()
                .filter(each -> each.time().equals(time) && !each.equals(backup))
                .findFirst();
        // A damaged one has a finding of its own, and stays in the list of holds.
        if (held.flatMap(backups::manifestIfIntact).isEmpty()) {
            return;
        }
        List<Glob> names = holds.stream()
                .flatMap(hold -> hold.namespace().stream())
                .map(Glob::of)
                .toList();
        var check = new MissingObjectsCheck(
                held.get(), recorder, Selection.ALL.withNamespaces(names, List.of()), liveNames);
        try (BackupSource stored = backups.open(held.get())) {
            check.namespaces(stored, cluster.source());
            check.objects(stored, cluster);
        }
        synchronized (this) {
            earlier.add(new MissingObjects.Earlier(holds, check.result()));
        }
    }

    private void objects(BackupSource stored, Api cluster) {
        List<ResourceKind> kinds = stored.manifest().kinds().stream()
                .filter(kind -> kind.objects() > 0)
                .map(BackedUpKind::kind)
                .filter(kind -> DeletedObjects.isCompared(kind) && (kind.namespaced() || selection.isAll()))
                .toList();
        Workers.forEach(kinds, PARALLEL_LISTS, kind -> attempt(() -> objects(stored, cluster, kind)));
    }

    /** What was found until the comparison failed or ran out of time. */
    MissingObjects stopped(Problem why) {
        failed(why);
        return result();
    }

    private synchronized MissingObjects result() {
        return new MissingObjects(
                backup,
                List.copyOf(deleted),
                List.copyOf(terminating),
                byKind,
                byNamespace,
                isRecorded,
                lastGood,
                Optional.ofNullable(incomplete),
                earlier);
    }

    private void attempt(Runnable comparison) {
        try {
            comparison.run();
        } catch (Problem problem) {
            failed(problem);
        }
    }

    /** Keeps the first reason, unless a later one is damage in the backup. */
    private synchronized void failed(Problem why) {
        if (incomplete == null || why.exitCode() == ExitCode.CORRUPT) {
            incomplete = why;
        }
    }

    private void namespaces(BackupSource stored, ObjectSource cluster) {
        stored.kinds().find(NAMESPACE).ifPresent(kind -> {
            var isTerminating = new HashMap<String, Boolean>();
            var _ = cluster.read(
                    kind, selection, live -> isTerminating.put(live.name(), DeletedObjects.isBeingDeleted(live)));
            var _ = stored.read(kind, selection, before -> {
                if (!DeletedObjects.isLeaving(before)) {
                    addNamespace(before.name(), isTerminating.get(before.name()));
                }
            });
        });
    }

    private synchronized void addNamespace(String name, @Nullable Boolean isTerminating) {
        if (isTerminating == null) {
            deleted.add(name);
        } else if (isTerminating) {
            terminating.add(name);
        }
    }

    /** The change log is read only if a namespace is missing. */
    private void findLastGood(Repository repository) {
        MissingObjects found = result();
        var names = new HashSet<>(found.deletedNamespaces());
        names.addAll(found.terminatingNamespaces());
        if (isRecorded && !names.isEmpty()) {
            var moments = LastGoodMoment.ofNamespaces(ChangeLog.open(repository, backup.cluster()), backup.time());
            synchronized (this) {
                lastGood.putAll(moments);
                lastGood.keySet().retainAll(names);
            }
        }
    }

    private void objects(BackupSource stored, Api cluster, ResourceKind kind) {
        Optional<ResourceKind> served = cluster.source().kinds().find(kind.groupKind());
        if (served.isEmpty()) {
            // An API group that did not answer has not lost its objects.
            cluster.source().gaps(Selection.ALL.withKinds(List.of(Glob.of(kind.resourceName())), List.of())).stream()
                    .findFirst()
                    .ifPresent(gap -> {
                        throw gap.problem();
                    });
        }
        Set<NamespacedName> live = Optional.ofNullable(liveNames.get(kind.groupKind()))
                .or(() -> served.map(cluster.names()))
                .orElse(Set.of());
        liveNames.put(kind.groupKind(), live);
        var _ = stored.read(kind, selection, new ObjectSink() {
            @Override
            public boolean needs(NamespacedName name, byte[] sha256) {
                return isMissing(name, live);
            }

            @Override
            public void accept(KubeObject object) {
                if (isMissing(NamespacedName.of(object), live) && !DeletedObjects.isManaged(object)) {
                    add(kind, object);
                }
            }
        });
    }

    private synchronized boolean isMissing(NamespacedName name, Set<NamespacedName> live) {
        return !live.contains(name) && !deleted.contains(name.namespace()) && !terminating.contains(name.namespace());
    }

    private synchronized void add(ResourceKind kind, KubeObject object) {
        byKind.merge(kind.resourceName(), 1L, Long::sum);
        byNamespace.merge(object.namespace(), 1L, Long::sum);
    }
}
