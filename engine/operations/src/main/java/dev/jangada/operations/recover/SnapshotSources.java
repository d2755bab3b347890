package dev.jangada.operations.recover;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.hosts.BackedUpFiles;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.OpenOptions;
import dev.jangada.etcd.storage.SupportedVersions;
import dev.jangada.files.PrivateFiles;
import dev.jangada.hosts.pki.ClusterPki;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.restore.SavedFiles;
import dev.jangada.kube.storage.ClusterIdentity;
import dev.jangada.kube.storage.EtcdSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.StoredEtcdData;
import dev.jangada.operations.recover.installation.SavedInstallation;
import dev.jangada.operations.setup.workstation.AwaitedCluster;
import dev.jangada.operations.source.PointInTime;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.installation.InstallationComparison;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.source.ChosenSource;
import dev.jangada.recovery.step.StepType;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds and copies the etcd data that a user names. The repository of the cluster is opened only if a backup is named. */
public record SnapshotSources(Cluster cluster) {

    /**
     * Finds a source.
     *
     * @param text {@code etcd:FILE[@POINT]} or {@code backup:[ID][@POINT]}
     * @throws Problem if there is no such source, or it has no data of etcd
     */
    public ChosenSource find(String text) {
        return switch (SourceName.parse(text)) {
            case SourceName.EtcdFile name -> {
                SourceName.EtcdFile file = pinned(name);
                try (EtcdFile opened = EtcdFile.open(file.file(), options())) {
                    long newest = opened.highestRevision();
                    yield new ChosenSource(
                            file.equals(name) ? text : file.toString(),
                            file.revision().orElse(newest),
                            newest,
                            opened.bolt().bytes().byteSize(),
                            opened.mvcc()
                                    .get(
                                            ClusterIdentity.KEY.getBytes(StandardCharsets.US_ASCII),
                                            opened.mvcc().currentRevision())
                                    .flatMap(stored -> ClusterIdentity.of(stored.valueBytes()))
                                    .map(ClusterIdentity::uid),
                            Optional.empty(),
                            false,
                            Optional.empty(),
                            opened.unsupportedVersion());
                }
            }
            case SourceName.StoredBackup backup -> stored(text, backup);
            case SourceName.Live _, SourceName.Dump _, SourceName.Velero _ ->
                throw new Problem(ExitCode.USAGE, RecoveryMessage.NO_ETCD_DATA, text);
        };
    }

    /** Replaces a time by its revision, so that a stored plan means the same data later. */
    private SourceName.EtcdFile pinned(SourceName.EtcdFile name) {
        if (name.at().filter(point -> !(point instanceof PointInTime.Revision)).isEmpty()) {
            return name;
        }
        try (EtcdSource opened = cluster.sources().openEtcd(name)) {
            return new SourceName.EtcdFile(name.file(), OptionalLong.of(opened.revision()));
        }
    }

    private ChosenSource stored(String text, SourceName.StoredBackup name) {
        try (Repository opened = cluster.repository().open()) {
            var backups = new Backups(opened);
            try (StoredEtcdData data = StoredEtcdData.findToRestore(cluster, backups, name)) {
                RecoveryScope.requireKubeadm(backups, data.backup());
                // After all data was lost, the newest moment can be that of an empty cluster which has started since.
                String end = name.at().orElse(null) instanceof PointInTime.Now now ? "@" + now : "";
                if (name.equals(SourceName.StoredBackup.LATEST)) {
                    // Not the default, because the log also has a deletion that the user may want to undo.

                    data.laterChanges()
                            .ifPresent(until -> cluster.notices().warn(RecoveryWarning.LATER_CHANGES, until));
                }
                return new ChosenSource(
                        data.pinnedName().toString(),
                        data.revision(),
                        data.newestRevision(),
                        data.snapshot().size(),
                        backups.manifest(data.backup()).clusterUid(),
                        Optional.of(data.time()),
                        name.id().isEmpty() || name.id().equals(Backups.LATEST),
                        backups.clusterChange(data.backup())
                                .map(change -> change.lastBefore().getFirst().sourceName() + end),
                        SupportedVersions.unsupported(data.snapshot().version()));
            }
        } catch (Problem problem) {
            throw problem.message() == BackupMessage.NO_ETCD
                    ? new Problem(problem, ExitCode.USAGE, RecoveryMessage.NO_ETCD_DATA, text)
                    : problem;
        }
    }

    /**
     * Notes in the repository of a backup what was done with it.
     *
     * @param text the name of a {@link ChosenSource}
     * @param evidence describes it for the backup
     * @return false if the source is no backup
     * @throws Problem if the repository cannot be written
     */
    public boolean note(String text, Function<Backup, Evidence> evidence) {
        if (!(SourceName.parse(text) instanceof SourceName.StoredBackup name)) {
            return false;
        }
        try (Repository opened = cluster.repository().open()) {
            var _ = new EvidenceStore(opened)
                    .add(evidence.apply(cluster.backups().find(new Backups(opened), name.id(), false)));
            return true;
        }
    }

    /** The revision that a source names; empty for the newest one in it. */
    OptionalLong revision(String text) {
        return switch (SourceName.parse(text)) {
            case SourceName.EtcdFile file -> file.revision();
            case SourceName.StoredBackup backup -> backup.revision();
            case SourceName.Live _, SourceName.Dump _, SourceName.Velero _ -> OptionalLong.empty();
        };
    }

    /** How a recovery reads files of etcd: also the end of a log, because there is no better copy. */
    public static OpenOptions options() {
        return new OpenOptions(
                /* force= */ false,
                /* uncommitted= */ true,
                OpenOptions.defaults().temporaryDirectory());
    }

    /** The CAs and keys in a source. */
    ClusterPki pki(String text) {
        if (!(SourceName.parse(text) instanceof SourceName.StoredBackup name)) {
            return ClusterPki.NONE;
        }
        try (Repository opened = cluster.repository().open()) {
            var backups = new Backups(opened);
            Backup backup = cluster.backups().findToRead(backups, name.id());
            var hosts = new LinkedHashMap<String, SavedFiles>();
            BackedUpFiles.hosts(opened, backup)
                    .forEach(host -> hosts.put(host, BackedUpFiles.of(opened, backup, host)));
            return ClusterPki.read(hosts, backups.manifest(backup).clusterUid(), Instant.now());
        }
    }

    /** Compares the control plane on the hosts with that of a backup, and adds the result to a plan that restores it. */
    RecoveryPlan withComparison(RecoveryPlan plan, HostConnections hosts) {
        boolean areNew = plan.has(StepType.RESTORE_CERTIFICATES);
        if (!plan.has(StepType.CHECK_CLUSTER)
                || !(plan.source().map(SourceName::parse).orElse(null) instanceof SourceName.StoredBackup name)) {
            return plan;
        }
        try (Repository opened = cluster.repository().open()) {
            Backup backup = cluster.backups().findToRead(new Backups(opened), name.id());
            InstallationComparison found = InstallationComparison.of(
                    new SavedInstallation(cluster, opened, backup).controlPlane(), hosts, areNew);
            var obstacles = new ArrayList<>(found.obstacles());
            if (!obstacles.isEmpty() && areNew) {
                obstacles.add(
                        cluster.hosts().require().inventory().isPresent()
                                ? LocalizedMessage.of(
                                        RecoveryMessage.REINSTALL_WITH_KUBESPRAY,
                                        cluster.hints().command("jangada", "cluster", "reset"),
                                        cluster.hints().command("jangada", "cluster", "install"))
                                : LocalizedMessage.of(
                                        RecoveryMessage.REINSTALL,
                                        AwaitedCluster.isAwaited(cluster)
                                                ? cluster.hints().command("jangada", "setup")
                                                : cluster.hints()
                                                        .command(
                                                                "jangada",
                                                                "backup",
                                                                "export",
                                                                backup.id().brief(),
                                                                "--installation",
                                                                "installation")));
            }
            return plan.with(
                    found.hasMoved() ? StepType.withNewAddresses(plan.steps()) : plan.steps(),
                    obstacles,
                    found.warnings());
        }
    }

    /** Copies the etcd data of a source to a new file or directory. */
    public void copy(String text, Path to) {
        switch (SourceName.parse(text)) {
            case SourceName.EtcdFile file -> copyFiles(file.file(), to);
            case SourceName.StoredBackup name -> {
                try (Repository opened = cluster.repository().open();
                        StoredEtcdData data = StoredEtcdData.find(cluster, new Backups(opened), name)) {
                    var _ = data.export(to);
                }
            }
            case SourceName.Live _, SourceName.Dump _, SourceName.Velero _ ->
                throw new Problem(ExitCode.USAGE, RecoveryMessage.NO_ETCD_DATA, text);
        }
    }

    /** Follows links, as reading the source does: a data directory or its log is often on another disk. */
    private static void copyFiles(Path from, Path to) {
        try (Stream<Path> all = Files.walk(from, FileVisitOption.FOLLOW_LINKS)) {
            for (Path each : all.toList()) {
                Path copy = each.equals(from)
                        ? to
                        : to.resolve(from.relativize(each).toString());
                if (Files.isDirectory(each)) {
                    PrivateFiles.createDirectory(copy);
                } else {
                    try (var out = PrivateFiles.open(copy, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                        Files.copy(each, Channels.newOutputStream(out));
                    }
                }
            }
        } catch (IOException e) {
            throw cannotCopy(from, e);
        } catch (UncheckedIOException e) {
            throw cannotCopy(from, Objects.requireNonNull(e.getCause()));
        }
    }

    private static Problem cannotCopy(Path from, IOException e) {
        return new Problem(e, ExitCode.FAILED, RecoveryMessage.CANNOT_COPY, from, FileFailure.reason(e));
    }
}
