package dev.jangada.operations.source;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.UidTag;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.moment.Moment;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.access.BackupFinder;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.restore.StoredData;
import dev.jangada.volumes.images.StoredImages;
import dev.jangada.volumes.restore.DatabaseMoments;
import dev.jangada.volumes.restore.NeededDumps;
import dev.jangada.volumes.restore.NodeVolumes;
import dev.jangada.volumes.restore.UnfitCopies;
import dev.jangada.volumes.restore.VolumeRestoreWarning;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeHolds;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.wal.WalCatalog;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The volume data that belongs to a source. It can be read for as long as the repository is open.
 *
 * @param cluster the name of the source's cluster; empty if the repository has no backups
 * @param catalog all volume backups of the source's cluster
 * @param asOf which of them belong to the source
 * @param base for a moment, the backup before it. Its data is used for a volume that had none by then. With newer data than the objects, their backup
 * @param databases present if PostgreSQL gets its log too, which only a restore of whole volumes does
 */
public record SourceVolumes(
        Repository repository,
        VolumeStore store,
        Optional<String> cluster,
        VolumeCatalog catalog,
        AsOf asOf,
        Optional<Backup> base,
        Optional<DatabaseMoments> databases) {

    /** The data of an open source; empty for a cluster, a dump or an etcd file, which have none. */
    public static Optional<SourceVolumes> of(ObjectSource source) {
        return source.as(ClusterStateSource.class)
                .flatMap(ClusterStateSource::origin)
                .map(origin -> of(
                                origin.repository(),
                                origin.backup(),
                                ChosenMoment.of(source)
                                        .map(SourceVolumes::asOf)
                                        .orElseGet(() -> new AsOf.OfBackup(origin.backup())),
                                origin.name().isNewest())
                        .withLog(origin.name(), origin.name().isNewest()));
    }

    /** As {@link #find}, for a restore of whole volumes. Over a database that still exists, {@code latest} means its last backup. */
    public static SourceVolumes findWithLog(MomentFinder moments, Repository repository, SourceName source) {
        SourceName.StoredBackup name = requireBackup(source);
        return find(moments, repository, source)
                .withLog(name, name.isNewest() && name.at().isPresent());
    }

    private SourceVolumes withLog(SourceName.StoredBackup name, boolean isNewest) {
        if (isNewest) {
            return withLog(DatabaseMoments.Target.NEWEST);
        }
        if (!(asOf instanceof AsOf.Time(Instant ofRevision))) {
            return this;
        }
        // A moment has the time of its last change in etcd, and a database can have committed since.
        return withLog(
                name.at().orElse(null) instanceof PointInTime.Time(Instant asked)
                        ? new DatabaseMoments.Target(asked, true)
                        : DatabaseMoments.Target.ofRevision(ofRevision));
    }

    /** The same volumes, with the log of their databases up to another moment. */
    public SourceVolumes withLog(DatabaseMoments.Target target) {
        return new SourceVolumes(
                repository,
                store,
                cluster,
                catalog,
                asOf,
                base,
                cluster.map(name -> new DatabaseMoments(
                        store, () -> WalCatalog.read(repository, name), target, () -> all().values())));
    }

    /** A volume backup of this source, as a plan stores it. */
    public StoredData describe(VolumeBackup backup) {
        StoredData files = NodeVolumes.describe(backup.id(), backup.summary());
        return replayed(backup).map(log -> files.with(log.replay(), log.time())).orElse(files);
    }

    private Optional<DatabaseMoments.Replayed> replayed(VolumeBackup backup) {
        return databases.flatMap(moments -> moments.replayed(backup));
    }

    /**
     * The source for messages and suggested commands.
     *
     * @param pinned the name that always means these objects. It would give a database in one of the namespaces fewer commits
     */
    public String sourceWithLog(String pinned, Predicate<String> namespaces) {
        return databases
                .filter(moments -> moments.target().tolerance().isZero())
                .filter(moments -> all().values().stream()
                        .anyMatch(backup -> namespaces.test(backup.name().namespace())
                                && moments.of(backup).isPresent()))
                .map(DatabaseMoments::target)
                .map(target -> new SourceName.StoredBackup(
                                "",
                                Optional.of(
                                        target.isExact() ? new PointInTime.Time(target.time()) : new PointInTime.Now()))
                        .toString())
                .orElse(pinned);
    }

    /** Why the database in a volume would be older than the moment. */
    public Optional<Problem> logFlaw(VolumeBackup backup) {
        return databases.flatMap(moments -> new ReplayNotes(this, moments).flaw(backup));
    }

    /** @param isLatest whether the user has asked for the newest state, so that newer data than that of the source counts */
    private static SourceVolumes of(Repository repository, Backup backup, AsOf asOf, boolean isLatest) {
        Backup last = isLatest ? NewestData.lastBackup(repository, backup) : backup;
        return !isLatest || asOf.equals(new AsOf.OfBackup(last))
                ? of(repository, Optional.of(backup.cluster()), asOf)
                : withDataOf(repository, backup, last);
    }

    /** The data of a later backup than that of the objects. */
    public static SourceVolumes withDataOf(Repository repository, Backup objects, Backup last) {
        SourceVolumes found = of(repository, Optional.of(objects.cluster()), new AsOf.OfBackup(last));
        return new SourceVolumes(
                repository,
                found.store,
                found.cluster,
                NewestData.withoutBrokenSets(found.catalog, found.store, objects, last),
                found.asOf,
                Optional.of(objects),
                Optional.empty());
    }

    /** Without recorded changes, the newest moment is a backup. */
    private static AsOf asOf(ChosenMoment moment) {
        return moment.backup()
                .filter(backup -> moment.timeline().isEmpty() && !moment.time().isBefore(backup.time()))
                .<AsOf>map(AsOf.OfBackup::new)
                .orElseGet(() -> new AsOf.Time(moment.time()));
    }

    /**
     * The data for the name of a source, without opening its objects. {@code latest} has the newest data of each volume, and a time needs no
     * recorded changes. Warns about damaged snapshot documents.
     *
     * @throws Problem if the source is not a backup, or does not exist
     */
    public static SourceVolumes find(MomentFinder moments, Repository repository, SourceName source) {
        SourceName.StoredBackup name = requireBackup(source);
        var backups = new Backups(repository);
        BackupFinder finder = moments.finder();
        PointInTime at = name.at().orElse(null);
        boolean isAny = name.id().isEmpty() || name.id().equals(Backups.LATEST);
        SourceVolumes found;
        if (isAny && at instanceof PointInTime.Time(Instant time)) {
            found = of(repository, finder.clusterIn(backups), new AsOf.Time(time));
        } else {
            // The newest data does not depend on recorded changes, which a cluster without access to etcd lacks.
            found = (name.isNewest() ? Optional.<Moment>empty() : moments.find(backups, name))
                    .map(moment -> {
                        try (moment) {
                            return of(repository, moment.base().backup(), asOf(ChosenMoment.of(moment)), false);
                        }
                    })
                    .orElseGet(() -> {
                        Backup backup = finder.find(backups, isAny ? Backups.LATEST : name.id(), false);
                        return of(repository, backup, new AsOf.OfBackup(backup), name.isNewest());
                    });
        }
        found.catalog().damaged().forEach(finder.user().notices()::warn);
        return found;
    }

    /** The newest data of each volume, whichever backup it belongs to. Warns about damaged snapshot documents. */
    public static SourceVolumes newest(BackupFinder finder, Repository repository) {
        SourceVolumes found = of(repository, finder.clusterIn(new Backups(repository)), new AsOf.Newest());
        found.catalog().damaged().forEach(finder.user().notices()::warn);
        return found;
    }

    /**
     * Checks that a source can have volume data.
     *
     * @throws Problem if it is not a backup
     */
    public static SourceName.StoredBackup requireBackup(SourceName source) {
        if (source instanceof SourceName.StoredBackup backup) {
            return backup;
        }
        throw new Problem(ExitCode.USAGE, SourceMessage.NO_VOLUME_DATA_IN_SOURCE, source.toString());
    }

    private static SourceVolumes of(Repository repository, Optional<String> cluster, AsOf asOf) {
        var store = new VolumeStore(repository);
        List<Backup> all = new Backups(repository).list(cluster);
        List<Backup> own = UidTag.withoutOtherClusters(all);
        Optional<Backup> base = asOf instanceof AsOf.Time(Instant time)
                ? own.stream()
                        .filter(backup -> !backup.time().isAfter(time) && !backup.isOfApplication())
                        .max(Comparator.comparing(Backup::time))
                : Optional.empty();
        // Earlier releases also read the volumes of an unconfirmed cluster. Only their own backup uses them.
        var others = new HashSet<>(all);
        own.forEach(others::remove);
        if (asOf instanceof AsOf.OfBackup(Backup named)) {
            others.remove(named);
        }
        VolumeCatalog stored = store.catalog(cluster);
        var catalog = new VolumeCatalog(
                stored.all().stream()
                        .filter(volume -> others.stream().noneMatch(volume.origin()::belongsTo))
                        .toList(),
                stored.damaged());
        return new SourceVolumes(repository, store, cluster, catalog, asOf, base, Optional.empty());
    }

    /** The data of one volume. */
    public Optional<VolumeBackup> find(VolumeName name) {
        return catalog.find(name, asOf).or(() -> base.flatMap(backup -> catalog.find(name, new AsOf.OfBackup(backup))));
    }

    /**
     * The data of one volume, after its {@link #warnings}.
     *
     * @throws Problem if the source has none; it names a later source that has some
     */
    public VolumeBackup require(VolumeName name, Consumer<Problem> warn) {
        if (missing().contains(name)) {
            throw missing(name);
        }
        List<VolumeBackup> history = catalog.history(name);
        if (history.isEmpty()) {
            throw new Problem(ExitCode.USAGE, SourceMessage.NO_VOLUME_DATA, name.toString());
        }
        VolumeBackup newest = history.getLast();
        VolumeBackup found = find(name)
                .orElseThrow(() -> new Problem(
                        ExitCode.USAGE,
                        SourceMessage.VOLUME_DATA_IS_LATER,
                        name.toString(),
                        history.getFirst().summary().finished(),
                        sourceOf(newest).toString()));
        warnings(List.of(found)).forEach(warn);
        return found;
    }

    /** The volumes whose data for this source no longer exists. {@link #find} returns older data for them, or none. */
    public Set<VolumeName> missing() {
        return cluster.stream()
                .flatMap(name -> RepositoryCatalog.of(repository).history(name).losses(asOf, asOf).stream())
                .flatMap(loss -> loss.name().stream())
                .collect(Collectors.toSet());
    }

    /** The error for one of the {@link #missing()} volumes. */
    public Problem missing(VolumeName name) {
        return new Problem(
                ExitCode.CORRUPT,
                SourceMessage.VOLUME_DATA_MISSING,
                name.toString(),
                repository.location(),
                alternative(name, OpenDamage.read(repository)));
    }

    /** Warns about the {@link #flaws} of volume backups, and about data of another time than the user may expect. */
    public List<Problem> warnings(Collection<VolumeBackup> volumes) {
        var warnings = new ArrayList<>(aboutTime(
                volumes.stream().filter(volume -> replayed(volume).isEmpty()).toList()));
        databases.ifPresent(moments -> warnings.addAll(new ReplayNotes(this, moments).of(volumes)));
        List<String> inherited = volumes.stream()
                .filter(volume -> !(asOf instanceof AsOf.OfBackup(Backup backup)
                        && volume.origin().belongsTo(backup)))
                .map(volume -> volume.name().toString())
                .toList();
        if (!inherited.isEmpty() && repository.record().losses().isRecordLost()) {
            warnings.add(new Problem(
                    ExitCode.DONE,
                    SourceWarning.VOLUME_DATA_MAY_BE_OLDER,
                    repository.location(),
                    NameList.of(inherited)));
        }
        flaws(volumes).values().stream().flatMap(List::stream).distinct().forEach(warnings::add);
        return warnings;
    }

    /** Which of some volume backups are known to be damaged, to have failed a drill, to lack data, or to give no working database if they are restored together. Each reason names a remedy. */
    public Map<VolumeName, List<Problem>> flaws(Collection<VolumeBackup> volumes) {
        OpenDamage known = OpenDamage.read(repository);
        var holds = new VolumeHolds(catalog.all(), List.of());
        Map<VolumeName, List<Problem>> drills =
                failures().map(failures -> failures.ofWorkloads(all().values())).orElse(Map.of());
        var flaws = new TreeMap<VolumeName, List<Problem>>();
        var unfit = new HashMap<VolumeName, Problem>();
        UnfitCopies.find(store, volumes).stream()
                .filter(UnfitCopies.Finding::isFlaw)
                // The log takes all replicas to the same place.
                .filter(finding -> finding.warning() != VolumeRestoreWarning.STANDBY_AHEAD
                        || volumes.stream()
                                .anyMatch(volume -> finding.volumes().contains(volume.name())
                                        && replayed(volume).isEmpty()))
                .forEach(finding -> {
                    var problem = new Problem(null, ExitCode.DONE, finding.message());
                    finding.volumes().forEach(name -> unfit.put(name, problem));
                });
        for (VolumeBackup volume : volumes) {
            var warnings = new ArrayList<>(drills.getOrDefault(volume.name(), List.of()));
            if (known.has(LossKind.VOLUME_BACKUP, volume.id())) {
                warnings.add(new Problem(
                        ExitCode.DONE,
                        SourceWarning.VOLUME_DATA_DAMAGED,
                        volume.name().toString(),
                        alternative(volume.name(), known)));
            }
            if (volume.summary().isUnprotected()) {
                warnings.add(new Problem(
                        ExitCode.DONE,
                        SourceWarning.VOLUME_DATA_UNPROTECTED,
                        volume.name().toString(),
                        lastConsistent(volume, known)));
            }
            volume.lineage().holds().stream()
                    .filter(Hold::needsAttention)
                    .forEach(hold -> holds.copy(hold)
                            .or(() -> holds.before(hold).findFirst())
                            .ifPresent(good -> warnings.add(new Problem(
                                    ExitCode.DONE,
                                    SourceWarning.VOLUME_DATA_HELD,
                                    hold.why(),
                                    good.time(),
                                    new ByteSize.Argument(hold.bytes()),
                                    good.name().toString(),
                                    sourceOf(good).toString()))));
            new NeededDumps(store, catalog)
                    .insteadOf(volume)
                    .ifPresent(dump -> warnings.add(new Problem(
                            ExitCode.DONE,
                            VolumeRestoreWarning.ONLY_DUMP_IS_CONSISTENT,
                            volume.name().toString(),
                            dump.name().toString(),
                            sourceOf(dump).toString())));
            Optional.ofNullable(unfit.get(volume.name())).ifPresent(warnings::add);
            logFlaw(volume).ifPresent(warnings::add);
            if (!warnings.isEmpty()) {
                flaws.put(volume.name(), warnings);
            }
        }
        return flaws;
    }

    /** The backup of the objects, or the one before a moment. */
    public Optional<Backup> backup() {
        return base.or(() -> asOf instanceof AsOf.OfBackup(Backup backup) ? Optional.of(backup) : Optional.empty());
    }

    /** What is known against the backup of this source, if it has one. */
    public Optional<KnownFailures> failures() {
        return backup().map(backup -> new KnownFailures(repository, backup));
    }

    /** Says once for all volumes that their data is newer than the moment, or that newer data was still being read. */
    private List<Problem> aboutTime(Collection<VolumeBackup> volumes) {
        List<VolumeBackup> late = volumes.stream()
                .filter(volume -> !asOf.admits(volume) && base.isPresent())
                .toList();
        Map<VolumeName, VolumeBackup> used = all();
        Map<VolumeName, VolumeBackup> expected = base.<Map<VolumeName, VolumeBackup>>map(
                        backup -> catalog.find(new AsOf.OfBackup(backup)))
                .orElse(Map.of());
        List<VolumeBackup> newer = volumes.stream()
                .filter(volume -> volume.equals(used.get(volume.name())))
                .flatMap(volume -> Stream.ofNullable(expected.get(volume.name()))
                        .filter(other -> other.time().isAfter(volume.time())))
                .toList();
        var warnings = new ArrayList<Problem>();
        if (!late.isEmpty()) {
            warnings.add(aboutTime(SourceMessage.VOLUME_DATA_AFTER_MOMENT, late));
        }
        if (!newer.isEmpty()) {
            warnings.add(aboutTime(SourceMessage.VOLUME_DATA_WAS_BEING_READ, newer));
        }
        return warnings;
    }

    private Problem aboutTime(SourceMessage message, List<VolumeBackup> volumes) {
        VolumeBackup first = volumes.getFirst();
        return new Problem(
                ExitCode.DONE,
                message,
                first.name().toString(),
                first.time().truncatedTo(ChronoUnit.SECONDS),
                sourceOf(first).toString(),
                volumes.size() - 1);
    }

    private LocalizedMessage lastConsistent(VolumeBackup live, OpenDamage known) {
        return recommendable(live.name(), known).reversed().stream()
                .filter(volume ->
                        volume.time().isBefore(live.time()) && volume.summary().consistency() != Consistency.LIVE)
                .findFirst()
                .map(volume -> LocalizedMessage.of(
                        SourceMessage.CONSISTENT_VOLUME_DATA,
                        volume.time().truncatedTo(ChronoUnit.SECONDS),
                        sourceOf(volume).toString()))
                .orElseGet(() -> LocalizedMessage.of(SourceMessage.NO_CONSISTENT_VOLUME_DATA));
    }

    /** The backups of a volume that are not known to be damaged or to have failed a drill, oldest first. */
    private List<VolumeBackup> recommendable(VolumeName name, OpenDamage known) {
        List<Backup> failed =
                failures().map(failures -> failures.failedIn(name.namespace())).orElse(List.of());
        return catalog.history(name).stream()
                .filter(volume -> !known.has(LossKind.VOLUME_BACKUP, volume.id())
                        && failed.stream().noneMatch(volume.origin()::belongsTo))
                .toList();
    }

    /** Names the newest intact data of a volume, preferably from before the source. */
    private LocalizedMessage alternative(VolumeName name, OpenDamage known) {
        List<VolumeBackup> intact = recommendable(name, known);
        return intact.reversed().stream()
                .filter(asOf::admits)
                .findFirst()
                .or(() -> intact.stream().findFirst())
                .map(volume -> LocalizedMessage.of(
                        SourceMessage.INTACT_VOLUME_DATA,
                        volume.time().truncatedTo(ChronoUnit.SECONDS),
                        sourceOf(volume).toString()))
                .orElseGet(() -> LocalizedMessage.of(SourceMessage.NO_INTACT_VOLUME_DATA));
    }

    /** The source that selects a volume backup. */
    public SourceName.StoredBackup sourceOf(VolumeBackup volume) {
        return sourceOf(volume, new Backups(repository).list(cluster));
    }

    /**
     * The volume that a user means.
     *
     * @param text a name, or {@code NAMESPACE/NAME}
     * @param namespace the namespace that the user has specified; without one, a name that only one namespace has is enough
     * @throws Problem if several namespaces have the name
     */
    public VolumeName name(String text, Optional<String> namespace) {
        return VolumeName.parse(text)
                .or(() -> namespace.map(named -> new VolumeName(named, text)))
                .orElseGet(() -> {
                    List<String> namespaces = catalog.all().stream()
                            .map(VolumeBackup::name)
                            .filter(name -> name.name().equals(text))
                            .map(VolumeName::namespace)
                            .distinct()
                            .sorted()
                            .toList();
                    if (namespaces.size() == 1) {
                        return new VolumeName(namespaces.getFirst(), text);
                    }
                    throw new Problem(
                            ExitCode.USAGE,
                            namespaces.isEmpty()
                                    ? SourceMessage.NO_VOLUME_DATA
                                    : SourceMessage.VOLUME_IN_SEVERAL_NAMESPACES,
                            text,
                            String.join(", ", namespaces));
                });
    }

    /**
     * The source that selects a volume backup: its backup, or the time at which it finished if that backup was removed.
     *
     * @param backups the existing backups
     */
    public static SourceName.StoredBackup sourceOf(VolumeBackup volume, List<Backup> backups) {
        Instant finished =
                volume.summary().finished().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        return backups.stream()
                .filter(volume.origin()::belongsTo)
                .findFirst()
                .map(backup -> new SourceName.StoredBackup(backup.id().brief()))
                .orElseGet(() -> new SourceName.StoredBackup("", Optional.of(new PointInTime.Time(finished))));
    }

    /** The newest run that is not later than the source, which tells what is missing. */
    public Optional<VolumeRun> run() {
        return store.runs().list(cluster).reversed().stream()
                .filter(run -> run.application().isEmpty())
                .filter(run -> switch (asOf) {
                    case AsOf.Newest _ -> true;
                    case AsOf.OfBackup(Backup backup) ->
                        run.origin().isNotAfter(backup) || run.time().isBefore(backup.time());
                    case AsOf.Time(Instant time) -> run.time().isBefore(time);
                })
                .findFirst()
                .map(store.runs()::read);
    }

    /**
     * The container images. Loads the index of the volume data if there are any.
     *
     * @throws Problem if they cannot be read
     */
    public Optional<StoredImages> images(Consumer<Problem> warn) {
        List<VolumeBackup> history = catalog.history(VolumeName.IMAGES);
        if (!history.isEmpty() && missing().contains(VolumeName.IMAGES)) {
            warn.accept(missing(VolumeName.IMAGES));
        }
        // Those of the backup before a moment suit it too, even if they were read after it.
        AsOf ofBase = base.<AsOf>map(AsOf.OfBackup::new).orElse(asOf);
        return StoredImages.newest(
                store,
                history.stream()
                        .filter(images -> ofBase.admits(images) || asOf.admits(images))
                        .toList(),
                warn);
    }

    /** The dumps. A built-in one counts only with the files for which it makes up, because later files are newer. */
    public List<VolumeBackup> dumps() {
        Collection<VolumeBackup> all = all().values();
        return all.stream()
                .filter(backup -> backup.dumps() > 0
                        && (!backup.summary().isBuiltInDump() || all.stream().anyMatch(backup::makesUpFor)))
                .toList();
    }

    /** The data of every volume, by name. It includes PVCs that had been deleted by then. */
    public SortedMap<VolumeName, VolumeBackup> all() {
        var found = new TreeMap<>(catalog.find(asOf));
        base.ifPresent(backup -> catalog.find(new AsOf.OfBackup(backup)).forEach(found::putIfAbsent));
        return found;
    }
}
