package dev.jangada.operations.recover;

import dev.jangada.concurrent.Interruption;
import dev.jangada.concurrent.Workers;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.kube.cluster.storage.ClusterStorage;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.volumes.PlannedVolume;
import dev.jangada.recovery.volumes.VolumeAction;
import dev.jangada.recovery.volumes.VolumeFindings;
import dev.jangada.volumes.exec.RestoreHooks;
import dev.jangada.volumes.mount.FoundDirectory;
import dev.jangada.volumes.mount.NodeHost;
import dev.jangada.volumes.restore.BoundVolume;
import dev.jangada.volumes.restore.UnfitCopies;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the volume directories of a backup that the nodes have lost. It changes nothing. */
final class LostVolumeSurvey {

    private static final int MAX_PARALLEL_NODES = 16;

    private final LostVolumes lost;
    private final BackupPvcs pvcs;
    private final boolean allowsHooks;
    private final List<String> reinstalled;

    private final boolean restores;
    private final boolean isForced;
    private final List<PlannedVolume> volumes = new ArrayList<>();
    private final List<VolumeBackup> written = new ArrayList<>();
    private final Set<LocalizedMessage> obstacles = new LinkedHashSet<>();
    private final List<LocalizedMessage> warnings = new ArrayList<>();

    /**
     * Asks no host yet.
     *
     * @param reinstalled the names of the hosts that were installed again
     */
    LostVolumeSurvey(LostVolumes lost, List<String> reinstalled, RecoverRequest request, boolean allowsHooks) {
        this.lost = lost;
        this.reinstalled = reinstalled;
        this.pvcs = lost.pvcs();
        this.restores = request.restoresVolumes();
        this.isForced = request.isForced();
        this.allowsHooks = allowsHooks;
    }

    VolumeFindings run() {
        var byNode = new TreeMap<String, List<BoundVolume>>();
        for (BoundVolume volume : pvcs.all()) {
            if (volume.directory().isPresent()) {
                try {
                    String node = pvcs.node(volume);
                    byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(volume);
                } catch (Problem unknownNode) {
                    unchecked(List.of(volume), "", unknownNode);
                }
            }
        }
        Workers.forEach(
                List.copyOf(byNode.entrySet()), MAX_PARALLEL_NODES, node -> add(node.getKey(), node.getValue()));
        if (!reinstalled.isEmpty()) {
            warnOfStorageOnHosts();
        }
        return findings();
    }

    private void warnOfStorageOnHosts() {
        pvcs.all().stream()
                .filter(volume -> ClusterStorage.hasVolume(volume.volume().tree()))
                .collect(Collectors.groupingBy(
                        lost::replaceCommand,
                        TreeMap::new,
                        Collectors.mapping(volume -> volume.name().toString(), Collectors.toList())))
                .forEach((command, names) -> warnings.add(
                        LocalizedMessage.of(RecoveryWarning.STORAGE_ON_HOSTS, NameList.of(names), command)));
    }

    private void add(String node, List<BoundVolume> onNode) {
        String name = pvcs.hosts().findHost(node).map(Host::name).orElse("");
        // A volume that contains another one has its files too, and must be written first.
        List<BoundVolume> sorted =
                onNode.stream().sorted(Comparator.comparing(LostVolumes::path)).toList();
        try {
            NodeHost host = pvcs.hosts().connect(node);
            add(
                    name,
                    host,
                    sorted,
                    FoundDirectory.survey(
                            host, sorted.stream().map(LostVolumes::path).toList()));
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            unchecked(sorted, name, problem);
        }
    }

    private synchronized void add(
            String name, NodeHost host, List<BoundVolume> sorted, List<FoundDirectory> directories) {
        var needed = new HashMap<String, Long>();
        var free = new TreeMap<String, Long>();
        for (int i = 0; i < sorted.size(); i++) {
            BoundVolume volume = sorted.get(i);
            FoundDirectory directory = directories.get(i);
            VolumeAction action = action(volume, directory, reinstalled.contains(name));
            if (action != VolumeAction.KEEP) {
                volumes.add(pvcs.planned(volume, name, action));
            }
            if (action.isLost()
                    && action != VolumeAction.RESTORE
                    && directory.state() == FoundDirectory.State.MISSING
                    && !LostVolumes.isProvisioned(volume)) {
                warnings.add(LocalizedMessage.of(
                        RecoveryWarning.VOLUME_NEEDS_DIRECTORY, volume.name().toString(), directory.path(), name));
            }
            if (action == VolumeAction.NO_BACKUP) {
                pvcs.missingFiles(volume).ifPresent(problem -> warnings.add(problem.localized()));
            } else if (action == VolumeAction.RESTORE) {
                VolumeBackup backup = pvcs.files(volume).orElseThrow();
                written.add(backup);
                needed.merge(directory.fileSystem(), backup.summary().bytes(), Long::sum);
                free.put(directory.fileSystem(), directory.freeBytes());
                check(volume, host, directory);
            }
        }
        free.forEach((fileSystem, bytes) -> {
            long need = needed.getOrDefault(fileSystem, 0L);
            if (need > bytes) {
                // Sparse files need less, which only the user can know.
                (isForced ? warnings : obstacles)
                        .add(LocalizedMessage.of(
                                RecoveryWarning.VOLUMES_MAY_NOT_FIT,
                                name,
                                fileSystem,
                                new ByteSize.Argument(need),
                                new ByteSize.Argument(bytes)));
            }
        });
    }

    private VolumeAction action(BoundVolume volume, FoundDirectory directory, boolean isReinstalled) {
        if (!directory.isLost()) {
            return directory.state() == FoundDirectory.State.IN_USE ? VolumeAction.KEEP : VolumeAction.OTHER_STORAGE;
        }
        if (pvcs.files(volume).isPresent()) {
            return restores ? VolumeAction.RESTORE : VolumeAction.SKIP;
        }
        // On a host that has survived, an empty directory may never have had files.
        return isReinstalled || directory.state() == FoundDirectory.State.MISSING
                ? VolumeAction.NO_BACKUP
                : VolumeAction.KEEP;
    }

    private void check(BoundVolume volume, NodeHost host, FoundDirectory directory) {
        try {
            var _ = lost.target(volume, host, directory);
        } catch (Problem problem) {
            obstacles.add(LocalizedMessage.of(
                    RecoveryMessage.VOLUME_OBSTACLE, volume.name().toString(), problem));
        }
        if (allowsHooks
                && pvcs.pods(volume).stream()
                        .anyMatch(pod -> RestoreHooks.plan(pod, true).hook().isPresent())) {
            warnings.add(LocalizedMessage.of(
                    RecoveryWarning.HOOKS_NOT_RUN, volume.name().toString()));
        }
    }

    private synchronized void unchecked(List<BoundVolume> unknown, String host, Problem reason) {
        unknown.forEach(volume -> volumes.add(pvcs.planned(volume, host, VolumeAction.UNCHECKED)));
        warnings.add(LocalizedMessage.of(
                RecoveryWarning.VOLUMES_UNCHECKED,
                unknown.size(),
                unknown.getFirst().name().toString(),
                reason));
    }

    private synchronized VolumeFindings findings() {
        SourceVolumes source = pvcs.volumes();
        if (!written.isEmpty()) {
            Stream.concat(source.catalog().damaged().stream(), source.warnings(written).stream())
                    .forEach(problem -> warnings.add(problem.localized()));
            // etcd starts all workloads, so none can be kept from running on such data.
            Set<VolumeName> bad = isForced ? Set.of() : source.flaws(written).keySet();
            if (!bad.isEmpty()) {
                obstacles.add(RecoveryWarning.BAD_VOLUME_DATA.of(
                        NameList.of(bad.stream().map(VolumeName::toString).toList())));
            }
            warnings.addAll(UnfitCopies.warnings(source.store(), written));
        }
        return new VolumeFindings(
                volumes.stream()
                        .sorted(Comparator.comparing(PlannedVolume::host))
                        .toList(),
                written.stream().mapToLong(backup -> backup.summary().bytes()).sum(),
                List.copyOf(obstacles),
                warnings);
    }
}
