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
    private final Map<String, Backup> newer = new HashMap<>();

    /** The numbers of missing objects by namespace, and then by resource name. */
    private final Map<String, Map<String, Long>> counts = new HashMap<>();

    private @Nullable Problem incomplete;

    private final List<MissingObjects.Earlier> earlier = new ArrayList<>();
    private final Optional<RecorderStatus> recorder;
    private final Selection selection;

    /** The names in the cluster. The comparisons with other backups share them, so that each kind is listed once. */
    private final Map<GroupKind, Set<NamespacedName>> liveNames;

    /** Whether each namespace of the cluster is being deleted; shared in the same way, and empty until they are listed. */
    private final Map<String, Boolean> liveNamespaces;

    MissingObjectsCheck(Backup backup, Optional<RecorderStatus> recorder) {
        this(backup, recorder, Selection.ALL, new ConcurrentHashMap<>(), new HashMap<>());
    }

    private MissingObjectsCheck(
            Backup backup,
            Optional<RecorderStatus> recorder,
            Selection selection,
            Map<GroupKind, Set<NamespacedName>> liveNames,
            Map<String, Boolean> liveNamespaces) {
        this.backup = backup;
        this.recorder = recorder;
        this.selection = selection;
        this.liveNames = liveNames;
        this.liveNamespaces = liveNamespaces;
        this.isRecorded = recorder.filter(known -> known.storedUpTo().time().isAfter(backup.time()))
                .isPresent();
    }

    /** Compares everything. A kind that cannot be read does not stop the others. */
    MissingObjects run(Repository repository, BackupSource stored, Api cluster, BackupStatus status) {
        var backups = new Backups(repository);
        attempt(() -> namespaces(stored, cluster.source()));
        var others = new HashMap<Backup, List<String>>();
        attempt(() -> status.newest().byNamespace(backups, gone()).forEach((name, other) -> {
            if (other.time().isAfter(backup.time())) {
                others.computeIfAbsent(other, _ -> new ArrayList<>()).add(name);
            }
        }));
        others.forEach((other, names) -> attempt(() -> addNamespaces(backups, other, names, cluster)));
        attempt(() -> findLastGood(repository));
        objects(stored, cluster);
        others.forEach((other, names) -> attempt(() -> addObjects(compare(backups, other, names, cluster))));
        status.holds().stream()
                .filter(hold -> hold.namespace().isPresent() && hold.copy().isPresent())
                .sorted(Comparator.comparing(Hold::since).reversed())
                .collect(Collectors.groupingBy(
                        hold -> hold.copy().orElseThrow().time(), LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .limit(MAX_HELD_BACKUPS)
                .forEach(held -> attempt(() -> compareHeld(backups, held.getKey(), held.getValue(), cluster)));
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
        List<String> names =
                holds.stream().flatMap(hold -> hold.namespace().stream()).toList();
        MissingObjects missing = compare(backups, held.get(), names, cluster).result();
        synchronized (this) {
            earlier.add(new MissingObjects.Earlier(holds, missing));
        }
    }

    private MissingObjectsCheck limited(Backup other, List<String> namespaces) {
        List<Glob> names = namespaces.stream().map(Glob::of).toList();
        return new MissingObjectsCheck(
                other, recorder, Selection.ALL.withNamespaces(names, List.of()), liveNames, liveNamespaces);
    }

    private MissingObjectsCheck compare(Backups backups, Backup other, List<String> namespaces, Api cluster) {
        MissingObjectsCheck check = limited(other, namespaces);
        try (BackupSource stored = backups.open(other)) {
            check.namespaces(stored, cluster.source());
            check.objects(stored, cluster);
        }
        return check;
    }

    /** A deleted namespace comes back from its newest backup. */
    private void addNamespaces(Backups backups, Backup other, List<String> namespaces, Api cluster) {
        MissingObjectsCheck check = limited(other, namespaces);
        try (BackupSource stored = backups.open(other)) {
            check.namespaces(stored, cluster.source());
        }
        synchronized (this) {
            deleted.addAll(check.deleted);
            terminating.addAll(check.terminating);
            check.gone().forEach(name -> newer.put(name, other));
        }
    }

    /**
     * The backup that brings back more of a namespace counts. An hourly one that was made after a deletion must not hide it: only full
     * backups hold what was deleted.
     */
    private synchronized void addObjects(MissingObjectsCheck check) {
        check.counts.forEach((name, kinds) -> {
            if (sum(kinds) >= sum(counts.getOrDefault(name, Map.of()))) {
                counts.put(name, kinds);
                newer.put(name, check.backup);
            }
        });
        Optional.ofNullable(check.incomplete).ifPresent(this::failed);
    }

    private static long sum(Map<String, Long> kinds) {
        return kinds.values().stream().mapToLong(Long::longValue).sum();
    }

    private synchronized Set<String> gone() {
        var names = new HashSet<>(deleted);
        names.addAll(terminating);
        return names;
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
        var byKind = new HashMap<String, Long>();
        var byNamespace = new HashMap<String, Long>();
        counts.forEach((name, kinds) -> {
            byNamespace.put(name, sum(kinds));
            kinds.forEach((kind, count) -> byKind.merge(kind, count, Long::sum));
        });
        return new MissingObjects(
                backup,
                newer,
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
            if (liveNamespaces.isEmpty()) {
                // A list that breaks off must not make the rest look deleted.
                var listed = new HashMap<String, Boolean>();
                var _ = cluster.read(
                        kind, Selection.ALL, live -> listed.put(live.name(), DeletedObjects.isBeingDeleted(live)));
                liveNamespaces.putAll(listed);
            }
            var _ = stored.read(kind, selection, before -> {
                if (!DeletedObjects.isLeaving(before)) {
                    addNamespace(before.name(), liveNamespaces.get(before.name()));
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
        Set<String> names = gone();
        if (isRecorded && !names.isEmpty()) {
            var moments = LastGoodMoment.ofNamespaces(ChangeLog.open(repository, backup.cluster()), backup.time());
            synchronized (this) {
                lastGood.putAll(moments);
                lastGood.keySet().retainAll(names);
                // The namespace was created again, and backed up.
                newer.forEach((name, other) -> lastGood.computeIfPresent(
                        name, (_, moment) -> moment.time().isAfter(other.time()) ? moment : null));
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
        counts.computeIfAbsent(object.namespace(), _ -> new HashMap<>()).merge(kind.resourceName(), 1L, Long::sum);
    }
}
