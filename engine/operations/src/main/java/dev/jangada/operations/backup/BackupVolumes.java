package dev.jangada.operations.backup;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.UidTag;
import dev.jangada.files.PrivateFiles;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.filetree.BandwidthLimit;
import dev.jangada.filetree.Transfer;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ConfiguredRules;
import dev.jangada.operations.access.jobs.JobNodes;
import dev.jangada.operations.backup.running.VolumeLock;
import dev.jangada.operations.backup.running.VolumeStateMessage;
import dev.jangada.operations.backup.selection.VolumeSelection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.settings.VolumeSettings;
import dev.jangada.volumes.backup.UnprotectedDatabases;
import dev.jangada.volumes.backup.VolumeBackupRun;
import dev.jangada.volumes.backup.VolumeListener;
import dev.jangada.volumes.backup.VolumeRemarks;
import dev.jangada.volumes.images.ClusterRegistries;
import dev.jangada.volumes.images.ImageCapture;
import dev.jangada.volumes.images.ImageFilter;
import dev.jangada.volumes.mount.MountMessage;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.plan.VolumeOptions;
import dev.jangada.volumes.plan.VolumePlan;
import dev.jangada.volumes.plan.VolumePlanner;
import dev.jangada.volumes.plan.VolumeSurvey;
import dev.jangada.volumes.restore.LaterWrites;
import dev.jangada.volumes.restore.WrittenVolumes;
import dev.jangada.volumes.schedule.Timetable;
import dev.jangada.volumes.schedule.Timetable.Turn;
import dev.jangada.volumes.schedule.VolumeRule;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Backs up the data in a cluster's PVCs, after a backup of etcd and the objects is stored. */
public final class BackupVolumes {

    private final Cluster cluster;
    private final VolumeSettings settings;

    /** Makes no request yet. */
    public BackupVolumes(Cluster cluster) {
        this.cluster = cluster;
        this.settings = cluster.settings().volumes();
    }

    /**
     * What a backup would do. Looks for the volumes and their databases on the nodes, and changes nothing but the Jobs that this may need.
     *
     * @throws Problem if the API server or the inventory cannot be read
     */
    public VolumeSurvey plan() {
        return connected(
                Optional.empty(), Optional.empty(), (api, nodes) -> survey(api, nodes, /* withSizes= */ false));
    }

    /**
     * As {@link #plan}, with the size of each volume.
     *
     * @throws Problem as {@link #plan}
     */
    public VolumeSurvey survey() {
        return connected(Optional.empty(), Optional.empty(), (api, nodes) -> survey(api, nodes, /* withSizes= */ true));
    }

    /**
     * As {@link #survey}, after a first Job has started.
     *
     * @throws Problem as {@link #survey}, or if no Job starts
     */
    public VolumeSurvey surveyWithJobs() {
        return connected(Optional.empty(), Optional.empty(), (api, nodes) -> {
            nodes.probe(MountMessage.NO_NODE_READY);
            return survey(api, nodes, /* withSizes= */ true);
        });
    }

    /**
     * As {@link #survey}, from the objects alone, so that no Job starts.
     *
     * @throws Problem as {@link #plan}
     */
    public VolumeSurvey estimate() {
        return connected(
                Optional.empty(),
                Optional.empty(),
                (api, nodes) ->
                        VolumeSurvey.unseen(VolumePlanner.plan(api, nodes, new VolumeSelection(cluster).options(api))));
    }

    /**
     * What has changed in the volumes that an operation has written.
     *
     * @throws Problem as {@link #plan}
     */
    public List<LaterWrites> writesAfter(WrittenVolumes written) {
        return connected(Optional.empty(), Optional.empty(), (api, nodes) -> {
            VolumeOptions options = new VolumeSelection(cluster).options(api);
            return VolumePlanner.plan(api, nodes, options).copies().stream()
                    .flatMap(copy -> written
                            .find(copy.volume().uid())
                            .map(write -> LaterWrites.of(copy, write, nodes, options.system(), transfer()))
                            .stream())
                    .toList();
        });
    }

    private VolumeSurvey survey(VolumeApi api, NodeHosts nodes, boolean withSizes) {
        VolumeOptions options = new VolumeSelection(cluster).options(api);
        return VolumeSurvey.of(VolumePlanner.plan(api, nodes, options), nodes, options.system(), withSizes);
    }

    /**
     * Backs up the volumes that are due in a scheduled run, and stores the record of the run. Every failure is part of the result, so that it cannot hide the backup.
     *
     * @param backup the backup that the volumes belong to
     * @param isRepeated the failures after which the caller tries again. They are thrown instead, so that not every attempt stores a record
     */
    public VolumeRun run(Repository repository, Backup backup, VolumeListener listener, Predicate<Problem> isRepeated) {
        Turn turn = backup.isOfApplication() ? Turn.FREQUENT : Turn.CALENDAR;
        return run(repository, backup, Optional.empty(), listener, isRepeated, turn);
    }

    /** Backs up all volumes.
     *
     * @param ssh a connector that has asked its questions already */
    VolumeRun run(Repository repository, Backup backup, Optional<SshConnector> ssh, VolumeListener listener) {
        return run(repository, backup, ssh, listener, _ -> false, Turn.ALL);
    }

    private VolumeRun run(
            Repository repository,
            Backup backup,
            Optional<SshConnector> ssh,
            VolumeListener listener,
            Predicate<Problem> isRepeated,
            Turn turn) {
        Instant started = cluster.clock().instant();
        Origin origin = Origin.of(backup, cluster.tool());
        boolean isLimited = backup.holds() == Backup.Holds.PART;
        var store = new VolumeStore(repository);
        VolumeRun run;
        try {
            requireOwnCluster(repository, backup);
            run = locked(
                    turn,
                    backup.cluster(),
                    () -> connected(ssh, Optional.of(repository), (api, nodes) -> {
                        var request = new VolumeBackupRun.Request(
                                origin,
                                isLimited,
                                new VolumeSelection(cluster).options(api),
                                transfer(),
                                cluster.stateFolder(),
                                settings.timeout(),
                                images(repository, backup),
                                ConfiguredRules.of(cluster.settings()),
                                turn);
                        return VolumeBackupRun.run(api, nodes, store, request, listener);
                    }));
        } catch (Problem problem) {
            if (isRepeated.test(problem)) {
                throw problem;
            }
            run = new VolumeRun(
                    origin,
                    started,
                    cluster.clock().instant(),
                    isLimited,
                    List.of(),
                    List.of(),
                    List.of(),
                    Optional.of(Remark.of(problem)));
            if (problem.is(VolumeStateMessage.VOLUMES_BUSY)
                    || problem.is(BackupOperationMessage.VOLUMES_OF_OTHER_CLUSTER)) {
                // The run in progress, or the last one of the real cluster, has the record that counts.
                return run;
            }
        }
        try {
            (turn == Turn.FREQUENT
                            ? store.runs()
                                    .addOfApplication(
                                            run,
                                            cluster.api()
                                                    .overrides()
                                                    .namespaces()
                                                    .getFirst())
                            : store.runs().add(run, settings.isScheduled()))
                    .ifPresent(lock -> listener.warn(lock.localized()));
            return run;
        } catch (Problem problem) {
            return new VolumeRun(
                    origin,
                    run.started(),
                    run.finished(),
                    isLimited,
                    run.stored(),
                    run.gaps(),
                    run.notCovered(),
                    run.failure().or(() -> Optional.of(Remark.of(problem))));
        }
    }

    /** The runs of the calendar and of the frequent volumes have no volume in common. The caller holds the lock of the frequent ones. */
    private VolumeRun locked(Turn turn, String name, Supplier<VolumeRun> work) {
        return switch (turn) {
            case FREQUENT -> work.get();
            case CALENDAR -> VolumeLock.whenFree(cluster, name, work);
            case ALL ->
                VolumeLock.whenFree(
                        cluster,
                        name,
                        () -> cluster.settings().timerInterval().isEmpty()
                                ? work.get()
                                : VolumeLock.whenFree(cluster, VolumeBackupRun.frequentLane(name), work));
        };
    }

    /**
     * The interval and the retention rules of each PVC in a plan.
     *
     * @throws Problem as {@link #plan}
     */
    public SortedMap<VolumeName, VolumeRule> rules(VolumePlan plan) {
        return connected(
                Optional.empty(),
                Optional.empty(),
                (api, _) -> Timetable.of(api, ConfiguredRules.of(cluster.settings()), plan)
                        .rules());
    }

    /** Why the run of a backup is partial although it has stored a volume; empty if its databases are as protected as the settings ask, and no warning needs action. */
    public Optional<Problem> unprotected(Backup backup, VolumeRun run) {
        return new UnprotectedDatabases(settings.maxPause().isPresent(), settings.databaseCommands())
                .in(
                        run,
                        cluster.hints()
                                .command(
                                        "jangada", "backup", "show", backup.id().brief()))
                .or(() -> VolumeRemarks.unresolved(run));
    }

    /** A volume backup also serves later backups that lack the volume, so that of another cluster would be restored into this one. */
    private void requireOwnCluster(Repository repository, Backup backup) {
        if (UidTag.of(backup).filter(tag -> !tag.isConfirmed()).isPresent()
                && new Backups(repository).clusterChange(backup).isPresent()) {
            throw new Problem(
                    ExitCode.REFUSED,
                    BackupOperationMessage.VOLUMES_OF_OTHER_CLUSTER,
                    backup.cluster(),
                    cluster.hints().command("jangada", "backup", "create", "--new-cluster"));
        }
    }

    /** A backup of some namespaces has the images of the one before it. */
    private Optional<ImageCapture.Request> images(Repository repository, Backup backup) {
        Supplier<ObjectSource> objects = () -> new Backups(repository).open(backup);
        return settings.images()
                .filter(_ -> backup.holds() != Backup.Holds.PART)
                .flatMap(images -> images.onlyOfCluster()
                        ? ofCluster(objects, images.excluded())
                        : Optional.of(ImageFilter.of(images.included(), images.excluded())))
                .map(filter -> new ImageCapture.Request(
                        objects,
                        settings.jobs().stream()
                                .map(_ -> JobNodes.image(cluster))
                                .toList(),
                        filter));
    }

    /** Empty if no image comes from a registry in the cluster. */
    private Optional<ImageFilter> ofCluster(Supplier<ObjectSource> objects, List<String> excluded) {
        try (ObjectSource source = objects.get()) {
            List<String> names = ClusterRegistries.images(source).stream()
                    .filter(ImageFilter.of(List.of(), excluded))
                    .toList();
            return Optional.of(ImageFilter.of(names, List.of())).filter(_ -> !names.isEmpty());
        } catch (Problem problem) {
            if (problem.exitCode() != ExitCode.CORRUPT) {
                throw problem;
            }
            // Damaged objects must not cost the volumes their backup.
            cluster.notices().warn(problem);
            return Optional.empty();
        }
    }

    private <T> T connected(
            Optional<SshConnector> shared, Optional<Repository> repository, BiFunction<VolumeApi, NodeHosts, T> work) {
        ClusterHosts hosts =
                cluster.hosts().find().orElseGet(() -> new ClusterHosts(List.of(), Optional.empty(), Optional.empty()));
        try (LiveSource live = cluster.api().openAny(hosts.hosts());
                SshConnector own = cluster.hosts().connector(hosts, SshConnector.USUAL_LIMIT)) {
            var api = new VolumeApi(live);
            try (NodeHosts nodes = JobNodes.of(cluster)
                    .map(jobs -> jobs.open(api, repository, settings.timeout()))
                    .orElseGet(() -> new NodeHosts(api, hosts.hosts(), shared.orElse(own)::connect))) {
                return work.apply(api, nodes);
            }
        }
    }

    private Transfer transfer() {
        return Transfer.DEFAULT
                .withBandwidth(BandwidthLimit.of(settings.bandwidth().orElse(0)))
                .withScratch(directory(cluster.workFolder()));
    }

    private static Path directory(Path path) {
        try {
            PrivateFiles.createDirectories(path);
            return path;
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(path, e);
        }
    }
}
