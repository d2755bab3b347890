package dev.jangada.operations.recover;

import dev.jangada.operations.Cluster;
import dev.jangada.operations.restore.DumpCommands;
import dev.jangada.operations.restore.RestoreStorage;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.source.ChosenSource;
import dev.jangada.recovery.volumes.ImportedImages;
import dev.jangada.recovery.volumes.PlannedVolume;
import dev.jangada.recovery.volumes.RecoveredData;
import dev.jangada.recovery.volumes.VolumeAction;
import dev.jangada.recovery.volumes.VolumeData;
import dev.jangada.restore.StoredData;
import dev.jangada.volumes.images.ImageImport;
import dev.jangada.volumes.images.ImageList;
import dev.jangada.volumes.images.StoredImages;
import dev.jangada.volumes.mount.FoundDirectory;
import dev.jangada.volumes.mount.NodeHost;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.restore.BoundVolume;
import dev.jangada.volumes.restore.LostDirectory;
import dev.jangada.volumes.restore.NodeVolumes;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the backed-up files into the volume directories that the nodes have lost. */
final class LostVolumes implements VolumeData {

    private static final Duration FIRST_PROGRESS = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final BackupPvcs pvcs;
    private final String sourceName;
    private final SystemDirectories system;
    private final NodeVolumes.Storage storage;

    /** @param source the pinned name of the backup */
    LostVolumes(Cluster cluster, BackupPvcs pvcs, String source) {
        this.cluster = cluster;
        this.pvcs = pvcs;
        this.sourceName = ChosenSource.label(source);
        this.system = new SystemDirectories(cluster.settings().volumes().allowHostPaths());
        SourceVolumes volumes = pvcs.volumes();
        // Nothing is overwritten, so no copy for an undo is made.
        this.storage = RestoreStorage.of(
                cluster,
                volumes.store(),
                volumes.catalog(),
                Origin.undo(volumes.cluster().orElseThrow(), "", cluster.tool()));
    }

    BackupPvcs pvcs() {
        return pvcs;
    }

    static String path(BoundVolume volume) {
        return volume.directory().orElseThrow();
    }

    /** @throws Problem if the backup must not be written there */
    LostDirectory target(BoundVolume volume, NodeHost host, FoundDirectory directory) {
        system.check(volume.volume().name(), path(volume), host.kubeletRoot());
        return new LostDirectory(
                storage,
                system,
                host,
                directory.path(),
                volume,
                pvcs.volumes().describe(pvcs.files(volume).orElseThrow()));
    }

    private NodeHost host(BoundVolume volume) {
        return pvcs.hosts().connect(pvcs.node(volume));
    }

    @Override
    public Optional<String> lostDirectory(PlannedVolume planned) {
        BoundVolume volume = pvcs.get(planned.pvc());
        NodeHost host = host(volume);
        FoundDirectory directory =
                FoundDirectory.survey(host, List.of(path(volume))).getFirst();
        if (!directory.isLost()) {
            return Optional.empty();
        }
        var _ = target(volume, host, directory);
        return Optional.of(directory.path());
    }

    @Override
    public Optional<String> provisionedDirectory(PlannedVolume planned) {
        BoundVolume volume = pvcs.get(planned.pvc());
        if (!isProvisioned(volume)) {
            return Optional.empty();
        }
        NodeHost host = host(volume);
        String resolved =
                FoundDirectory.survey(host, List.of(path(volume))).getFirst().path();
        Stream.of(path(volume), resolved)
                .forEach(path -> system.check(volume.volume().name(), path, host.kubeletRoot()));
        return Optional.of(resolved);
    }

    /** The static provisioner of SIG Storage only announces disks that the user has mounted. */
    static boolean isProvisioned(BoundVolume volume) {
        String provisioner = VolumeApi.annotation(volume.volume().tree(), TemporaryObjects.PROVISIONED_BY);
        return !provisioner.isEmpty() && !provisioner.startsWith("local-volume-provisioner");
    }

    @Override
    public void write(PlannedVolume planned, Consumer<LocalizedMessage> progress) {
        BoundVolume volume = pvcs.get(planned.pvc());
        NodeHost host = host(volume);
        Instant quietUntil = Instant.now().plus(FIRST_PROGRESS);
        target(volume, host, FoundDirectory.survey(host, List.of(path(volume))).getFirst())
                .write((bytes, total) -> {
                    if (Instant.now().isAfter(quietUntil)) {
                        progress.accept(LocalizedMessage.of(
                                RecoveryMessage.VOLUME_PROGRESS,
                                planned.pvc(),
                                new ByteSize.Argument(bytes),
                                new ByteSize.Argument(total)));
                    }
                });
    }

    @Override
    public ImportedImages importImages(Consumer<LocalizedMessage> progress) {
        var failures = new ArrayList<Problem>();
        Optional<StoredImages> stored = pvcs.volumes().images(failures::add);
        ImageList list = stored.map(StoredImages::list).orElse(ImageList.EMPTY);
        ImageImport result = stored.map(images -> ImageImport.run(
                        images,
                        ImageImport.former(list),
                        pvcs.hosts(),
                        storage.transfer(),
                        (image, node) -> progress.accept(
                                LocalizedMessage.of(RecoveryMessage.IMAGE_PROGRESS, image.name(), node))))
                .orElse(new ImageImport(0, List.of()));
        failures.addAll(result.failures());
        return new ImportedImages(
                result.imported(),
                failures,
                list.alwaysPulling(),
                cluster.hints().command("jangada", "images", "import", "--from", sourceName));
    }

    @Override
    public RecoveredData describe(List<PlannedVolume> planned) {
        Map<String, PlannedVolume> byPvc =
                planned.stream().collect(Collectors.toMap(PlannedVolume::pvc, volume -> volume));
        var volumes = new ArrayList<RecoveredData.Volume>();
        var kept = new HashMap<String, Boolean>();
        for (BoundVolume volume : pvcs.all()) {
            String name = volume.name().toString();
            PlannedVolume found = byPvc.getOrDefault(
                    name,
                    new PlannedVolume(
                            name, "", volume.directory().isPresent() ? VolumeAction.KEEP : VolumeAction.OTHER_STORAGE));
            Optional<RecoveredData.StoredFiles> files = found.action() == VolumeAction.NO_BACKUP
                    ? pvcs.laterFiles(volume)
                            .map(later -> describe(
                                    later, pvcs.volumes().sourceOf(later).toString()))
                    : pvcs.files(volume).map(backup -> describe(backup, sourceName));
            volumes.add(new RecoveredData.Volume(name, found.host(), found.action(), files));
            kept.merge(volume.name().namespace(), found.action() == VolumeAction.KEEP, Boolean::logicalAnd);
        }
        var commands = new DumpCommands(cluster.hints(), pvcs.volumes().store(), sourceName, Optional.empty());
        List<RecoveredData.Dump> dumps = pvcs.dumps().stream()
                // A database whose files have survived is newer than its dump.
                .filter(dump -> !kept.getOrDefault(dump.name().namespace(), false))
                .flatMap(dump -> commands.of(dump, dump.name().namespace()).stream()
                        .map(command -> new RecoveredData.Dump(
                                dump.name().toString(), dump.time(), command.text(), command.loads())))
                .toList();
        return new RecoveredData(
                pvcs.time(),
                volumes,
                dumps,
                pvcs.all().stream()
                        .filter(volume -> volume.directory().isEmpty()
                                && pvcs.files(volume).isPresent())
                        .map(this::replaceCommand)
                        .distinct()
                        .sorted()
                        .toList());
    }

    /** The command that replaces a volume if it is lost, with the others of its class. */
    String replaceCommand(BoundVolume volume) {
        String storageClass = volume.pvc().tree().at("/spec/storageClassName").asText("");
        return cluster.hints()
                .command(
                        "jangada",
                        "volumes",
                        "restore",
                        "--lost",
                        storageClass.isEmpty() ? volume.name().toString() : "--storage-class=" + storageClass,
                        "--from",
                        pvcs.volumes().sourceWithLog(sourceName, volume.name().namespace()::equals));
    }

    private RecoveredData.StoredFiles describe(VolumeBackup backup, String source) {
        VolumeName name = backup.name();
        StoredData planned = pvcs.volumes().describe(backup);
        return new RecoveredData.StoredFiles(
                planned.replay().isPresent() ? planned.time() : backup.time(),
                backup.summary().bytes(),
                backup.summary().consistency().code(),
                cluster.hints()
                        .command(
                                "jangada",
                                "volumes",
                                "restore",
                                name.name(),
                                "-n",
                                name.namespace(),
                                "--from",
                                pvcs.volumes().sourceWithLog(source, name.namespace()::equals)));
    }
}
