package dev.jangada.volumes.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.HostWorkers;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.filetree.restore.PutBack;
import dev.jangada.filetree.restore.RestoredTree;
import dev.jangada.hosts.Command;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.repository.check.StoredPacks;
import dev.jangada.repository.format.Id;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.VolumeAccess;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.volumes.exec.RestoreHooks;
import dev.jangada.volumes.mount.HelperPodSpec;
import dev.jangada.volumes.mount.NodeHost;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.mover.Mover;
import dev.jangada.volumes.mover.Streams;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.wal.WalCatalog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Gives a restore access to the volumes on the nodes of its target. Thread-safe. */
public final class NodeVolumes implements VolumeAccess {
    /** When Kubernetes ends a helper Pod or a Job that a killed restore has left. */
    public static final Duration HELPER_DEADLINE = Duration.ofDays(7);

    private final LiveSource cluster;
    private final NodeHosts hosts;
    private final SystemDirectories system;
    private final boolean allowsHooks;
    private final Storage storage;
    private final Map<String, CapturedTree> savedAhead = new ConcurrentHashMap<>();
    private final Streams streams = new Streams();

    /**
     * Where the files come from and are saved, and how they are moved.
     *
     * @param undo the origin of the copies that are made before volumes are overwritten
     * @param excluded the patterns of the settings
     * @param warnings receives what was not restored exactly
     * @param written empty if no file of an earlier restore is trusted, as after a disk fault
     */
    public record Storage(
            VolumeStore store,
            VolumeCatalog catalog,
            Origin undo,
            Transfer transfer,
            ExcludedPaths excluded,
            Consumer<Problem> warnings,
            Optional<WrittenVolumes> written) {

        Storage withCurrentCatalog() {
            return new Storage(
                    store, store.catalog(Optional.of(undo.cluster())), undo, transfer, excluded, warnings, written);
        }

        /** The same storage, with which a volume gets only what differs from its last write. */
        public Storage with(Optional<WrittenVolumes> earlier) {
            return new Storage(store, catalog, undo, transfer, excluded, warnings, earlier);
        }
    }

    /**
     * Makes no request yet.
     *
     * @param hosts the hosts of the cluster's nodes; the caller closes them
     * @param allowsHooks whether the settings allow hooks
     */
    public NodeVolumes(
            LiveSource cluster, NodeHosts hosts, SystemDirectories system, boolean allowsHooks, Storage storage) {
        this.cluster = cluster;
        this.hosts = hosts;
        this.system = system;
        this.allowsHooks = allowsHooks;
        this.storage = storage;
    }

    /**
     * The volume backup that a plan names, even if a migration has given it another ID.
     *
     * @throws Problem if the catalog does not have it
     */
    public static VolumeBackup require(VolumeCatalog catalog, StoredData files) {
        return catalog.all().stream()
                .filter(backup -> Stream.of(backup.id(), backup.original())
                                .map(Id::toString)
                                .anyMatch(files.id()::equals)
                        && backup.hasFiles())
                .findFirst()
                .orElseThrow(() -> new Problem(ExitCode.FAILED, VolumeRestoreMessage.VOLUME_BACKUP_GONE, files.id()));
    }

    /**
     * The work of a plan that changes a volume while it is in use.
     *
     * @throws Problem if the catalog lacks one of its backups
     */
    public static PutBack putBack(VolumeStore store, VolumeCatalog catalog, PlannedData data, Transfer transfer) {
        PlannedData.Additions additions = data.additions();
        List<StoredTree> trees = Stream.concat(additions.earlier().stream(), data.files().stream())
                .map(files -> store.content(require(catalog, files)).files())
                .toList();
        return new PutBack(trees, data.paths(), additions.suffix(), additions.skipsExisting(), transfer);
    }

    /** Empty if a plan adds no log to a backup. */
    static Optional<ReplayFiles> replayFiles(VolumeStore store, VolumeBackup backup, StoredData planned) {
        return planned.replay()
                .filter(replay -> replay.from() < replay.to())
                .map(replay -> ReplayFiles.of(
                        WalCatalog.read(store.outer(), backup.origin().cluster()),
                        backup.name(),
                        store.content(backup).files(),
                        replay));
    }

    /**
     * Checks that the storage has the log that a plan adds to a backup.
     *
     * @throws Problem if it does not
     */
    public static void requireLog(VolumeStore store, VolumeBackup backup, StoredData planned, StoredPacks packs) {
        replayFiles(store, backup, planned)
                .ifPresent(log -> log.chain()
                        .requireStored(log.replay().from(), log.replay().to(), packs));
    }

    /** A volume backup as a plan stores it. */
    public static StoredData describe(Id snapshot, VolumeSummary summary) {
        return new StoredData(
                snapshot.toString(),
                summary.membership().instant().orElse(summary.started()),
                summary.bytes(),
                summary.consistency().code(),
                summary.withHooks());
    }

    /**
     * What a target has not kept of the restored files.
     *
     * @param target the name of the volume or directory
     */
    public static List<Problem> warnings(RestoredTree restored, String target) {
        var warnings = new ArrayList<Problem>();
        BiConsumer<Message, PathSample> add = (message, paths) -> {
            if (!paths.isEmpty()) {
                warnings.add(
                        new Problem(ExitCode.INCOMPLETE, message, target, paths.count(), VolumeFiles.examples(paths)));
            }
        };
        add.accept(VolumeRestoreWarning.OWNER_NOT_KEPT, restored.otherOwner());
        add.accept(VolumeRestoreWarning.METADATA_NOT_KEPT, restored.inexact());
        add.accept(VolumeRestoreWarning.ENTRIES_NOT_CREATED, restored.skipped());
        return warnings;
    }

    @Override
    public ObjectNode helperPod(List<KubeObject> pvcs, JsonNode model) {
        return new HelperPodSpec(pvcs.stream().map(KubeObject::tree).toList(), true, model, HELPER_DEADLINE)
                .manifest(hosts);
    }

    @Override
    public void connect(String node) {
        hosts.connect(node).mover().prepare();
    }

    @Override
    public OpenVolume open(KubeObject helperPod, KubeObject pvc, KubeObject volume) {
        NodeHost host = hosts.connect(Pods.node(helperPod.tree()));
        // Machines that were cloned from one image share their machine ID, but only the real node has this Pod.
        if (host.root()
                        .run(Command.of("test", "-d", host.kubeletRoot() + "/pods/" + helperPod.uid()))
                        .exit()
                != 0) {
            throw new Problem(
                    ExitCode.REFUSED,
                    VolumeRestoreMessage.HOST_WITHOUT_HELPER,
                    host.root().name(),
                    host.node());
        }
        VolumePath path = VolumePath.ofPod(hosts, helperPod.tree(), volume.tree(), system);
        Mover mover = path.host().mover();
        return new VolumeFiles(storage, savedAhead, path, hosts.usesJobs() ? mover : streams.limit(mover), pvc, volume);
    }

    /** More volumes have their turn than are written, so that no link is idle while the next ones are prepared. A Job writes one at a time. */
    @Override
    public HostWorkers.Limits parallelism() {
        return hosts.usesJobs()
                ? new HostWorkers.Limits(hosts.parallel(), Streams.MAX_PARALLEL, Integer.MAX_VALUE)
                : new HostWorkers.Limits(2 * Streams.MAX_PARALLEL, Streams.MAX_PARALLEL, 2 * Streams.MAX_PARALLEL);
    }

    @Override
    public List<LocalizedMessage> loadDumps(Map<ObjectKey, StoredData> restored) {
        return new UnloggedTables(cluster, storage.store(), storage.catalog()).load(restored);
    }

    @Override
    public List<LocalizedMessage> runHooks(String namespace, Set<String> pvcs) {
        if (!allowsHooks) {
            return List.of();
        }
        var required = new LinkedHashSet<LocalizedMessage>();
        var withHooks = new HashSet<String>();
        for (String pvc : pvcs) {
            for (KubeObject user : VolumeUsers.of(cluster, new ObjectKey(RestoredKinds.PVC, namespace, pvc))
                    .running()) {
                RestoreHooks.Plan plan = RestoreHooks.plan(user, true);
                required.addAll(plan.warnings());
                plan.hook().ifPresent(_ -> withHooks.add(pvc));
            }
        }
        if (withHooks.isEmpty()) {
            return List.copyOf(required);
        }
        for (RestoreHooks.Failure failure : RestoreHooks.run(cluster, namespace, withHooks)) {
            if (failure.required()) {
                required.add(failure.reason());
            } else {
                storage.warnings().accept(new Problem(null, ExitCode.INCOMPLETE, failure.reason()));
            }
        }
        return List.copyOf(required);
    }
}
