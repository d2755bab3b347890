package dev.jangada.operations.restore;

import dev.jangada.filetree.DatabaseParts;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.source.PointInTime;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.operations.source.SourceWarning;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.data.PvcSets;
import dev.jangada.restore.plan.OverwritePlanner;
import dev.jangada.restore.plan.OverwritePlanner.Overwrite;
import dev.jangada.volumes.restore.VolumeRestoreMessage;
import dev.jangada.volumes.restore.VolumeRestoreWarning;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the existing PVCs of one namespace that a restore overwrites, and makes its plan. */
final class OverwriteDraft {

    private final Cluster cluster;
    private final SourceName from;
    private final SourceVolumes volumes;
    private final LiveSource live;
    private final String namespace;
    private final boolean isForced;
    private final PvcSets pvcs;
    private final SourceData data;
    private final List<Overwrite> overwrites = new ArrayList<>();
    private final List<VolumeBackup> backups = new ArrayList<>();
    private final List<Reason> notes = new ArrayList<>();

    OverwriteDraft(
            Cluster cluster,
            SourceName from,
            SourceVolumes volumes,
            LiveSource live,
            String namespace,
            boolean isForced) {
        this.cluster = cluster;
        this.from = from;
        this.volumes = volumes;
        this.live = live;
        this.namespace = namespace;
        this.isForced = isForced;
        this.pvcs = new PvcSets(live, namespace);
        this.data = new SourceData(cluster, volumes, live, live, Optional.empty());
    }

    /**
     * The PVCs of a set that are restored. Unless they are named, these are the ones that the newest backup among them has read: an older
     * copy may be from before a PVC was excluded. Backups also pass over a PVC that is partly overwritten, but its data is not worth keeping.
     *
     * @throws Problem if that backup lacks only some replicas of a StatefulSet
     */
    List<String> select(VolumeSet set) {
        List<String> all = set.in(pvcs, namespace);
        Optional<Origin> newest = all.stream()
                .flatMap(pvc -> volumes.find(new VolumeName(namespace, pvc)).stream())
                .max(Comparator.comparing(VolumeBackup::time))
                .map(VolumeBackup::origin);
        if (set instanceof VolumeSet.Named || newest.isEmpty()) {
            return all;
        }
        List<String> read = readBy(newest.get());
        List<String> stored = all.stream()
                .filter(pvc -> read.contains(pvc)
                        || (pvcs.incomplete().contains(pvc)
                                && volumes.find(new VolumeName(namespace, pvc)).isPresent()))
                .toList();
        for (KubeObject workload : pvcs.workloads()) {
            List<String> lacking = pvcs.otherReplicas(workload, stored).stream()
                    .filter(all::contains)
                    .toList();
            if (!lacking.isEmpty()) {
                throw new Problem(
                        ExitCode.REFUSED,
                        VolumeRestoreMessage.REPLICAS_LACK_BACKUP,
                        workload.key().path(),
                        NameList.of(lacking),
                        command(Stream.concat(stored.stream(), Stream.of("--force"))
                                .toList()));
            }
        }
        note(RestoreMessage.DATA_SET_INCOMPLETE, all.stream().filter(pvc -> !stored.contains(pvc)));
        List<String> unbound = read.stream()
                .filter(pvc -> !pvcs.all().contains(pvc)
                        && (set instanceof VolumeSet.OfNamespace || pvcs.isMountedWith(pvc, stored)))
                .toList();
        note(RestoreMessage.DATA_SET_LACKS_PVC, unbound.stream().filter(pvcs::isNeeded));
        note(RestoreMessage.DATA_SET_NOT_BOUND, unbound.stream().filter(pvc -> !pvcs.isNeeded(pvc)));
        return stored;
    }

    /** Includes the PVCs whose data is lost, so that they fail the restore. */
    private List<String> readBy(Origin run) {
        Stream<VolumeName> stored = volumes.all().values().stream()
                .filter(backup -> backup.hasFiles() && backup.origin().equals(run))
                .map(VolumeBackup::name);
        return Stream.concat(stored, volumes.missing().stream())
                .filter(name -> name.namespace().equals(namespace))
                .map(VolumeName::name)
                .toList();
    }

    private void note(RestoreMessage message, Stream<String> some) {
        String names = some.collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            notes.add(Reason.of(message, names));
        }
    }

    void note(LocalizedMessage remark) {
        notes.add(Reason.of(RestoreMessage.BECAUSE, remark));
    }

    void add(VolumeBackup backup, String pvc, PlannedData planned) {
        backups.add(backup);
        overwrites.add(new Overwrite(
                new ObjectKey(
                        RestoredKinds.PVC,
                        backup.name().namespace(),
                        backup.name().name()),
                new ObjectKey(RestoredKinds.PVC, namespace, pvc),
                planned));
    }

    PlannedRestore plan(Supplier<RestoreFolder> ownFolder) {
        volumes.failures()
                .flatMap(failures ->
                        failures.check(from, backups.getFirst().name().namespace()::equals, isForced))
                .ifPresent(warning -> notes.add(Reason.of(RestoreMessage.BECAUSE, warning.localized())));
        // A put-back replaces nothing that could be better, and writes no database.
        boolean replaces = !overwrites.getFirst().data().needsNoStop();
        if (replaces && !isForced) {
            requireNoFlaws();
            requireWholeDatabases();
            requireWholeServers();
        }
        VolumeBackup newest = Collections.max(backups, Comparator.comparing(VolumeBackup::time));
        noteOlderThan(newest);
        if (replaces) {
            pvcs.workloads().forEach(this::noteOtherReplicas);
        }
        String source = overwrites.stream()
                .flatMap(each -> each.data().files().stream())
                .filter(files -> files.replay().isPresent())
                .findFirst()
                .map(files -> new SourceName.StoredBackup("", Optional.of(new PointInTime.Time(files.time()))))
                .orElseGet(() -> volumes.sourceOf(newest))
                .toString();
        var planner = new OverwritePlanner(live, cluster.restores().key(), /* refusesDangers= */ !isForced);
        return PlannedRestore.ofItself(
                cluster.restores(),
                ownFolder.get(),
                live,
                live,
                folder -> planner.plan(folder, source, overwrites, notes, data));
    }

    /** The volume has data that may be better than a copy which is known to be bad. */
    private void requireNoFlaws() {
        Overwrite first = overwrites.getFirst();
        Map<VolumeName, List<Problem>> flaws = volumes.flaws(backups);
        Optional<Problem> flaw = flaws.values().stream()
                .flatMap(List::stream)
                // The files that are named exist, whatever else the copy lacks.
                .filter(one -> first.data().paths().isEmpty() || !one.is(SourceWarning.VOLUME_DATA_HELD))
                .findFirst();
        if (flaw.isPresent()) {
            throw SourceData.refusal(flaws.keySet(), flaw.get(), forcedCommand());
        }
    }

    private void requireWholeDatabases() {
        VolumeBackup backup = backups.getFirst();
        for (String path : overwrites.getFirst().data().paths()) {
            DatabaseParts.serverOf(volumes.store().content(backup).files(), TreePath.of(path))
                    .ifPresent(kind -> {
                        throw new Problem(
                                ExitCode.REFUSED,
                                VolumeRestoreWarning.PART_OF_DATABASE,
                                path,
                                kind.title(),
                                forcedCommand());
                    });
        }
    }

    /** The existing PVCs that the draft lacks, although they have the log or the data of one of its databases. */
    List<VolumeName> restOfServers() {
        var kept = new HashSet<>(pvcs.all());
        overwrites.forEach(each -> kept.remove(each.to().name()));
        return overwrites.stream()
                .filter(each ->
                        each.from().equals(each.to()) && each.data().paths().isEmpty())
                .flatMap(each -> data.restOfServer(each.from()).stream())
                .filter(pvc -> kept.contains(pvc.name()))
                .map(pvc -> new VolumeName(namespace, pvc.name()))
                .distinct()
                .toList();
    }

    private void requireWholeServers() {
        List<VolumeName> rest = restOfServers();
        if (!rest.isEmpty()) {
            throw new Problem(
                    ExitCode.REFUSED,
                    VolumeRestoreWarning.SERVER_VOLUME_LEFT_OUT,
                    NameList.of(rest.stream().map(VolumeName::toString).toList()),
                    forcedCommand());
        }
    }

    private String forcedCommand() {
        Overwrite first = overwrites.getFirst();
        var words = new ArrayList<String>();
        overwrites.forEach(each -> words.add(each.to().name()));
        if (!first.from().equals(first.to())) {
            words.addAll(List.of("--source-pvc", first.from().path()));
        }
        first.data().paths().forEach(path -> words.add("--path=" + path));
        if (!first.data().savesCurrent()) {
            words.add("--no-undo");
        }
        words.add("--force");
        return command(words);
    }

    private void noteOlderThan(VolumeBackup newest) {
        List<String> older = backups.stream()
                .filter(backup -> !backup.origin().equals(newest.origin()))
                .map(backup -> backup.name().toString())
                .toList();
        if (!older.isEmpty()) {
            notes.add(Reason.of(
                    RestoreMessage.DATA_SET_APART,
                    NameList.of(older),
                    newest.name().toString(),
                    cluster.hints().command("jangada", "volumes", "list", older.getFirst())));
        }
    }

    private void noteOtherReplicas(KubeObject workload) {
        List<String> others = pvcs.otherReplicas(
                workload, overwrites.stream().map(each -> each.to().name()).toList());
        List<String> lacking = others.stream()
                .filter(pvc -> volumes.find(new VolumeName(namespace, pvc)).isEmpty())
                .toList();
        String name = workload.key().path();
        if (others.isEmpty()) {
            return;
        }
        Reason note = lacking.isEmpty()
                ? Reason.of(
                        RestoreMessage.DATA_OTHER_REPLICAS,
                        name,
                        NameList.of(others),
                        command(List.of("--workload", "statefulset/" + workload.name())))
                : Reason.of(RestoreMessage.DATA_REPLICAS_WITHOUT_BACKUP, name, NameList.of(lacking));
        // Single files beside no database are not what replicas exchange.
        boolean isReplicated = overwrites.getFirst().data().paths().isEmpty()
                || backups.getFirst().summary().database().isPresent();
        if (isReplicated && !isForced) {
            throw new Problem(
                    ExitCode.REFUSED,
                    VolumeRestoreWarning.LONE_REPLICA,
                    note.toProblem(ExitCode.REFUSED),
                    forcedCommand());
        }
        notes.add(note);
    }

    private String command(List<String> what) {
        return command(cluster, live, what, namespace, from.toString());
    }

    /** A command line of {@code volumes restore}. It names the target, because the current context may be another cluster with the same PVCs. */
    static String command(Cluster cluster, ObjectSource target, List<String> what, String namespace, String source) {
        var words = new ArrayList<>(List.of("jangada", "volumes", "restore"));
        words.addAll(what);
        words.addAll(List.of("-n", namespace, "--from", source));
        target.provenance()
                .context()
                .ifPresent(context -> words.addAll(List.of("--to", new SourceName.Live(context).toString())));
        return cluster.hints().command(words.toArray(String[]::new));
    }
}
