package dev.jangada.backup;

import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.etcd.EtcdFileData;
import dev.jangada.backup.etcd.WorkingSnapshot;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.BackupManifestJson;
import dev.jangada.backup.format.ClusterChange;
import dev.jangada.backup.format.ClusterHistory;
import dev.jangada.backup.format.EncryptedValues;
import dev.jangada.backup.format.IdPrefix;
import dev.jangada.backup.format.TagName;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.format.UidTag;
import dev.jangada.backup.holds.BackupHolds;
import dev.jangada.backup.holds.Circumstances;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.backup.parts.BackupCreator;
import dev.jangada.backup.parts.Verifier;
import dev.jangada.backup.read.BackupEtcdSnapshot;
import dev.jangada.backup.read.BackupSource;
import dev.jangada.backup.read.EtcdReadOptions;
import dev.jangada.backup.read.ObjectHistory;
import dev.jangada.backup.read.ObjectState;
import dev.jangada.backup.verify.Verification;
import dev.jangada.backup.verify.VerifyOptions;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.storage.EtcdSource;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.read.SnapshotTree;
import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The backups in a repository: create, list, open, verify and copy them. Thread-safe; the caller closes the repository.
 */
public final class Backups {

    /** The word by which users ask for the newest complete backup. */
    public static final String LATEST = "latest";

    private final Repository repository;
    private final Clock clock;

    /** Works on an open repository; the caller closes it. */
    public Backups(Repository repository) {
        this(repository, repository.clock());
    }

    /** Works on an open repository with the given clock. */
    public Backups(Repository repository, Clock clock) {
        this.repository = repository;
        this.clock = clock;
    }

    public Repository repository() {
        return repository;
    }

    /**
     * Makes a backup. If something cannot be read, the backup is still stored, marked as incomplete, and lists the gap.
     * The same happens if etcd's snapshot fails and the API can be read.
     *
     * @throws Problem if nothing can be read, a tag is reserved, etcd and API belong to different clusters, or the
     *     repository cannot be written; no backup is stored then
     * @throws java.util.concurrent.CancellationException if the thread is interrupted; no backup is stored then
     */
    public CreatedBackup create(BackupRequest order) {
        return create(order, false);
    }

    /**
     * Makes a backup, as {@link #create(BackupRequest)}.
     *
     * @param isNewCluster whether the user confirms that this cluster takes the place of the one in earlier backups of the same name
     */
    public CreatedBackup create(BackupRequest order, boolean isNewCluster) {
        return BackupCreator.create(
                order,
                () -> earlier(
                        order.cluster(), Circumstances.accepting(isNewCluster ? Set.of(Hold.CLUSTER) : Set.of())));
    }

    /**
     * Makes a backup in a repository that is still being opened, as {@link #create(BackupRequest, boolean)}.
     *
     * @param repository waits for the open repository, while the etcd snapshot is taken
     */
    public static CreatedBackup create(
            Supplier<Repository> repository, BackupRequest order, Circumstances circumstances) {
        return BackupCreator.create(order, () -> new Backups(repository.get()).earlier(order.cluster(), circumstances));
    }

    private BackupCreator.Earlier earlier(String cluster, Circumstances circumstances) {
        Map<Id, Snapshot> snapshots = repository.snapshots().all((_, _) -> {});
        BackupHolds holds = holds(repository.record().lossesIfMissed().togetherWith(snapshots), cluster);
        return new BackupCreator.Earlier(repository, among(snapshots, Optional.of(cluster)), holds, circumstances);
    }

    /**
     * The open holds of a cluster's backups.
     *
     * @param snapshots all snapshots of the repository
     */
    public BackupHolds holds(Map<Id, Snapshot> snapshots, String cluster) {
        List<Backup> backups = among(snapshots, Optional.of(cluster));
        TrustedTime time = time(backups);
        return new BackupHolds(backups, time, isDamaged(snapshots, time), this::manifest);
    }

    private static Predicate<Backup> isDamaged(Map<Id, Snapshot> snapshots, TrustedTime time) {
        return new EvidenceIndex(EvidenceStore.list(snapshots, Optional.empty()), time)::isDamaged;
    }

    /** The backups of one cluster or of all, among snapshots that were read already. */
    static List<Backup> among(Map<Id, Snapshot> snapshots, Optional<String> cluster) {
        return snapshots.entrySet().stream()
                .flatMap(entry -> Backup.of(entry.getKey(), entry.getValue()).stream())
                .filter(backup -> cluster.isEmpty() || backup.cluster().equals(cluster.get()))
                .toList();
    }

    /** Which clusters the backups of one name were taken from. */
    public ClusterHistory clusterHistory(List<Backup> backups) {
        return new ClusterHistory(time(backups).correctlyDated(backups), this::manifest);
    }

    /** Whether a backup was taken from an empty or another cluster than those before it, without the user having confirmed that. */
    public Optional<ClusterChange> clusterChange(Backup backup) {
        return clusterHistory(list(Optional.of(backup.cluster()))).changeAt(backup);
    }

    /**
     * All backups, oldest first. Reads only the snapshot documents.
     *
     * @param damaged called for each document that cannot be read; from several threads
     */
    public List<Backup> all(BiConsumer<Id, Problem> damaged) {
        var backups = new ArrayList<Backup>();
        repository
                .snapshots()
                .all(damaged)
                .forEach((id, snapshot) -> Backup.of(id, snapshot).ifPresent(backups::add));
        return backups;
    }

    /** The backups of one cluster or of all, oldest first; damaged documents that the record lacks are skipped. */
    public List<Backup> list(Optional<String> cluster) {
        return list(cluster, (id, damaged) -> {});
    }

    /**
     * The backups of one cluster or of all, oldest first.
     *
     * @param damaged called for each document that cannot be read, of any cluster; from several threads
     */
    public List<Backup> list(Optional<String> cluster, BiConsumer<Id, Problem> damaged) {
        return all(damaged).stream()
                .filter(backup -> cluster.isEmpty() || backup.cluster().equals(cluster.get()))
                .toList();
    }

    /** The time to compare the dates of backups with, even if this machine's clock is wrong. */
    public TrustedTime time(Collection<Backup> backups) {
        return TrustedTime.of(clock.instant(), backups, repository.snapshots().savedAt());
    }

    /**
     * Finds a backup by its id or by {@code latest}.
     *
     * @param text an id or original id, a prefix of one, a {@link TagName tag}, or {@code latest}, see {@link Backup#latest}
     * @param cluster whose {@code latest} or tag; of all clusters if empty. An id may belong to any cluster
     * @param warn called with each reason why {@code latest} may be the wrong backup
     * @throws Problem if there is none, or more than one
     */
    public Backup find(String text, Optional<String> cluster, Consumer<Problem> warn) {
        if (text.equals(LATEST)) {
            var unknown = new ConcurrentSkipListMap<Id, Problem>();
            Map<Id, Snapshot> snapshots = repository.snapshots().all(unknown::put);
            unknown.keySet().removeIf(snapshots::containsKey);
            List<Backup> all = among(snapshots, cluster);
            TrustedTime time = time(all);
            Map<String, ClusterHistory> histories = all.stream()
                    .collect(Collectors.groupingBy(
                            Backup::cluster,
                            Collectors.collectingAndThen(
                                    Collectors.toList(),
                                    named -> new ClusterHistory(time.correctlyDated(named), this::manifest))));
            var usable = new HashSet<>(time.misdated(all));
            histories.values().forEach(history -> usable.addAll(history.withoutOtherClusters()));
            // Of a single cluster, this also explains why there may be no latest backup.
            histories.values().stream()
                    .filter(_ -> histories.size() == 1)
                    .flatMap(history -> history.change().stream())
                    .forEach(change -> warn.accept(change.problem()));
            List<Backup> backups = all.stream().filter(usable::contains).toList();
            Backup latest = new LatestBackup(
                            repository.location(),
                            cluster,
                            backups,
                            List.copyOf(unknown.values()),
                            time,
                            isDamaged(snapshots, time))
                    .find(warn);

            LatestBackup.warnOfHolds(latest, backups, warn);
            return latest;
        }
        List<Backup> all = list(Optional.empty());
        List<Backup> found = new IdPrefix(text).among(all);
        List<Backup> tagged = new TagName(text)
                .among(all).stream()
                        .filter(backup -> cluster.map(backup.cluster()::equals).orElse(true))
                        .toList();
        if (!tagged.isEmpty() && tagged.containsAll(found)) {
            return newestTagged(text, tagged, UidTag.withoutOtherClusters(all), warn);
        }
        if (!tagged.isEmpty()) {
            throw new Problem(ExitCode.USAGE, BackupMessage.TAG_OR_ID, text);
        }
        if (found.size() == 1) {
            return found.getFirst();
        }
        throw new Problem(
                ExitCode.USAGE,
                found.isEmpty() ? BackupMessage.BACKUP_NOT_FOUND : BackupMessage.BACKUP_AMBIGUOUS,
                repository.location(),
                text);
    }

    private static Backup newestTagged(String tag, List<Backup> tagged, List<Backup> own, Consumer<Problem> warn) {
        List<String> clusters =
                tagged.stream().map(Backup::cluster).distinct().sorted().toList();
        if (clusters.size() > 1) {
            throw new Problem(ExitCode.USAGE, BackupMessage.TAG_OF_CLUSTERS, tag, String.join(", ", clusters));
        }
        // A second attempt that failed, or was made of another cluster, must not take the name of the first.
        Backup newest = tagged.reversed().stream()
                .filter(Backup::complete)
                .filter(own::contains)
                .findFirst()
                .orElse(tagged.getLast());
        if (tagged.size() > 1) {
            warn.accept(new Problem(
                    ExitCode.DONE,
                    BackupMessage.TAG_REPEATED,
                    tag,
                    tagged.size(),
                    newest.id().brief(),
                    newest.time()));
        }
        return newest;
    }

    /** Finds a backup by its id or by {@code latest}, without warnings. */
    public Backup find(String text, Optional<String> cluster) {
        return find(text, cluster, warning -> {});
    }

    /**
     * Reads the manifest of a backup: two small files.
     *
     * @throws Problem if its manifest is damaged, or of a newer format
     */
    public BackupManifest manifest(Backup backup) {
        SnapshotTree tree = repository.tree(backup.tree());
        return BackupManifestJson.read(
                backup.sourceName(),
                bytes(tree, backup, BackupLayout.MANIFEST),
                bytes(tree, backup, BackupLayout.KINDS));
    }

    /**
     * The manifest of a backup that is only consulted, so that its damage does not keep another backup from being made or used.
     *
     * @return empty if it is damaged, which a verification reports
     * @throws Problem if the repository cannot be reached
     */
    public Optional<BackupManifest> manifestIfIntact(Backup backup) {
        try {
            return Optional.of(manifest(backup));
        } catch (Problem problem) {
            var _ = DamageReason.ofOrThrow(problem);
            return Optional.empty();
        }
    }

    private static byte[] bytes(SnapshotTree tree, Backup backup, String file) {
        try (InputStream content = tree.read(file)) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new Problem(
                    e, ExitCode.CORRUPT, BackupMessage.CANNOT_READ_FILE, backup.sourceName(), file, e.getMessage());
        }
    }

    /** Opens a backup as a source of objects; closing it leaves the repository open. */
    public BackupSource open(Backup backup) {
        return new BackupSource(repository, backup, manifest(backup));
    }

    /**
     * Opens etcd's snapshot in a backup as a source of objects at a revision. The complete snapshot is first copied to
     * an unnamed temporary file and needs that much free disk space.
     *
     * @param revision a revision that the snapshot still holds; the newest if empty
     * @throws Problem if the backup has no snapshot, the snapshot is damaged, the revision is compacted, or the disk is
     *     full
     */
    public EtcdSource openEtcd(Backup backup, OptionalLong revision, EtcdReadOptions reading) {
        EncryptionConfiguration keys =
                reading.encryption().equals(EncryptionConfiguration.NONE) ? keysIn(backup) : reading.encryption();
        WorkingSnapshot snapshot = BackupEtcdSnapshot.of(repository, backup).extract(reading.workFolder());
        // As a user writes it: without its revision it would be the objects in the backup, which are another source.
        String name = backup.sourceName() + (revision.isPresent() ? "@" + revision.getAsLong() : "");
        EtcdFileData data = snapshot.intoData(backup.time(), name);
        // Closes the data itself if it fails.
        return EtcdSource.open(data, revision.orElseGet(data::currentRevision), keys, reading.prefix());
    }

    /** The EncryptionConfiguration among the host files of a backup that decrypted values of its snapshot. */
    public EncryptionConfiguration keysIn(Backup backup) {
        try {
            return manifest(backup)
                    .encryptedValues()
                    .filter(values -> values.decrypted() > 0)
                    .flatMap(EncryptedValues::configuration)
                    .map(file -> EncryptionConfiguration.of(file, bytes(repository.tree(backup.tree()), backup, file)))
                    .orElse(EncryptionConfiguration.NONE);
        } catch (Problem damaged) {
            // The snapshot can be read without them, and names each value that needs a key.
            return EncryptionConfiguration.NONE;
        }
    }

    /**
     * The history of an object across backups: its first state, and each state that differs from the one before.
     * Backups whose selection excludes the object are ignored.
     *
     * @param backups of one cluster, the oldest first
     * @param namespace the namespace, empty for a cluster-scoped kind
     */
    public List<ObjectState> history(List<Backup> backups, ResourceKind kind, String namespace, String name) {
        return new ObjectHistory(this::open).of(backups, kind, namespace, name);
    }

    /**
     * Verifies a backup, see {@link Verification}. To verify what the store holds, open the repository without a cache;
     * trees are read from the cache otherwise.
     */
    public Verification verify(Backup backup, VerifyOptions order) {
        return new Verifier(repository, backup, order).run();
    }
}
