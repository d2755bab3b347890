package dev.jangada.operations.recover;

import dev.jangada.concurrent.Interruption;
import dev.jangada.hosts.pki.ClusterPki;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.source.SourceFiles;
import dev.jangada.recovery.step.StepType;
import dev.jangada.recovery.volumes.PlannedVolume;
import dev.jangada.recovery.volumes.RecoveredData;
import dev.jangada.recovery.volumes.VolumeData;
import dev.jangada.recovery.volumes.VolumeFindings;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** The sources of the recoveries of one command. It keeps a backup open while its volumes are needed. */
final class RecoverySources implements SourceFiles, AutoCloseable {

    private final Cluster cluster;
    private final SnapshotSources snapshots;
    private final Map<String, LostVolumes> opened = new HashMap<>();

    RecoverySources(Cluster cluster) {
        this.cluster = cluster;
        this.snapshots = new SnapshotSources(cluster);
    }

    SnapshotSources snapshots() {
        return snapshots;
    }

    @Override
    public void copy(String source, Path to) {
        snapshots.copy(source, to);
    }

    @Override
    public ClusterPki pki(String source) {
        return snapshots.pki(source);
    }

    @Override
    public OptionalLong revision(String source) {
        return snapshots.revision(source);
    }

    @Override
    public Optional<VolumeData> volumes(String source, String dataOf, HostConnections hosts) {
        return open(source, _ -> DataChoice.parse(dataOf), hosts).map(VolumeData.class::cast);
    }

    private synchronized Optional<LostVolumes> open(
            String source, Function<SourceVolumes, DataChoice> dataOf, HostConnections hosts) {
        return SourceName.parse(source) instanceof SourceName.StoredBackup name
                ? Optional.of(opened.computeIfAbsent(
                        source, _ -> new LostVolumes(cluster, BackupPvcs.open(cluster, name, dataOf, hosts), source)))
                : Optional.empty();
    }

    /**
     * Adds the volumes that the nodes have lost to a plan that restores a backup.
     */
    RecoveryPlan withVolumes(RecoveryPlan plan, HostConnections hosts, RecoverRequest request) {
        boolean restores = request.restoresVolumes();
        if (!plan.isExecutable() || plan.source().isEmpty() || !plan.has(StepType.STOP_CONTROL_PLANE)) {
            return plan;
        }
        VolumeFindings findings;
        try {
            Optional<LostVolumes> lost = open(plan.source().get(), volumes -> DataChoice.of(request, volumes), hosts);
            if (lost.isEmpty()) {
                return plan;
            }
            findings = new LostVolumeSurvey(
                            lost.get(),
                            plan.hostsOf(StepType.RESTORE_CERTIFICATES),
                            request,
                            cluster.settings().volumes().hooks())
                    .run();
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            // etcd can be recovered from a backup whose objects cannot be read.
            if (!restores || !hasVolumeBackups()) {
                return plan;
            }
            findings = new VolumeFindings(
                    List.of(), 0, List.of(LocalizedMessage.of(RecoveryMessage.VOLUMES_UNREADABLE, problem)), List.of());
        }
        List<String> written = findings.volumes().stream()
                .filter(volume -> volume.action().isLost())
                .map(PlannedVolume::host)
                .distinct()
                .toList();
        RecoveryPlan extended = plan.withVolumes(findings, StepType.withVolumes(plan.steps(), written));
        // Hosts that were not reinstalled lack only the images that their kubelets have deleted.
        return images(plan.source().get())
                .filter(_ -> restores && StepType.concernsVolumes(extended))
                .map(images -> extended.withVolumes(
                        new VolumeFindings(extended.volumes(), images.summary().bytes(), List.of(), List.of()),
                        StepType.withImages(extended.steps())))
                .orElse(extended);
    }

    private synchronized Optional<VolumeBackup> images(String source) {
        return Optional.ofNullable(opened.get(source))
                .flatMap(lost -> lost.pvcs().volumes().find(VolumeName.IMAGES));
    }

    private boolean hasVolumeBackups() {
        try (Repository repository = cluster.repository().open()) {
            return repository.nested().isPresent();
        } catch (Problem unreadable) {
            return true;
        }
    }

    /** The data that a plan brings back; empty if its volumes are of no concern, or could not be listed. */
    synchronized Optional<RecoveredData> describe(RecoveryPlan plan) {
        return plan.source()
                .filter(_ -> plan.isExecutable() && StepType.concernsVolumes(plan))
                .map(opened::get)
                .map(lost -> lost.describe(plan.volumes()));
    }

    @Override
    public synchronized void close() {
        opened.values().forEach(lost -> lost.pvcs().close());
    }
}
