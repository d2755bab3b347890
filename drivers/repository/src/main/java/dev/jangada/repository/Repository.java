package dev.jangada.repository;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.CachingBackend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.RetryingBackend;
import dev.jangada.repository.backend.UnreadableFiles;
import dev.jangada.repository.backend.UploadLock;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.CheckReport;
import dev.jangada.repository.check.CheckScope;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.check.StoredPacks;
import dev.jangada.repository.copy.CopiedSnapshot;
import dev.jangada.repository.copy.CopyResult;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.documents.RecentFiles;
import dev.jangada.repository.documents.StatusFile;
import dev.jangada.repository.documents.StatusFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.RepositoryConfig;
import dev.jangada.repository.index.IndexLoader;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.index.ReloadableIndex;
import dev.jangada.repository.lock.LocalLockRegistry;
import dev.jangada.repository.lock.Locks;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.prune.PrunePlan;
import dev.jangada.repository.prune.PruneResult;
import dev.jangada.repository.read.BlobReader;
import dev.jangada.repository.read.ReadAheadBackend;
import dev.jangada.repository.read.SnapshotTree;
import dev.jangada.repository.read.Snapshots;
import dev.jangada.repository.record.RecordFiles;
import dev.jangada.repository.record.RecordOfSnapshots;
import dev.jangada.repository.record.SnapshotLosses;
import dev.jangada.repository.record.StoredRecord;
import dev.jangada.repository.repair.IndexRepair;
import dev.jangada.repository.versions.OldVersions;
import dev.jangada.repository.versions.VersionedBucket;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.repository.write.WriteSettings;
import java.time.Clock;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An open repository in restic's format. restic can read what Jangada writes, and Jangada what restic writes.
 *
 * <p>Reading takes no lock: hold {@link #lockForReading} during long reads, so that no other client prunes meanwhile.
 * Writing and removing take their own locks. Thread-safe.
 */
public final class Repository implements AutoCloseable {

    /** The tag of the snapshots in this repository that list what a run has stored in the {@link #nested} one. */
    public static final String VOLUME_RUN_TAG = "jangada-volume-run";

    private final Backend direct;
    private final Backend cached;
    private final UnlockedRepository unlocked;
    private final RepositoryOptions options;
    private final Keys keys;
    private final LazyIndex index;
    private final Maintenance maintenance;
    private final Nesting nesting;
    private final DamageLog damageLog;
    private final DamageLog.Scope scope;
    private final @Nullable Repository outer;
    private final RecordOfSnapshots record;
    private final Snapshots snapshots;

    /** The record of the nested repository; empty if this one has no record either. */
    private final Optional<RecordFiles> nestedRecord;

    /** The record of this repository; empty if it has none. */
    private final Optional<RecordFiles> ownRecord;

    private final Writers writers;
    private final NestedRepository nested;

    /** What is closed with this repository. */
    private final Backend connection;

    private Repository(Backend direct, UnlockedRepository opening, RepositoryOptions options) {
        this(
                direct,
                opening,
                options,
                null,
                Set.of(),
                direct,
                Optional.of(recordFiles(direct, opening, options, FileKind.RECORD)));
    }

    /** Opens a view of old versions, for which no record is valid. */
    static Repository unrecorded(Backend view, UnlockedRepository opening, RepositoryOptions options) {
        return new Repository(view, opening, options, null, Set.of(), view, Optional.empty());
    }

    private static RecordFiles recordFiles(
            Backend direct, UnlockedRepository opening, RepositoryOptions options, FileKind kind) {
        return new RecordFiles(
                new EncryptedFiles(direct, opening.key()),
                kind,
                options.records()
                        .map(records -> RecordFiles.directoryOf(records, direct.location())
                                .resolve(opening.configuration().id().substring(0, 8))));
    }

    /** @param toldDamaged what a process without the outer repository was told of its damage log */
    private Repository(
            Backend direct,
            UnlockedRepository opening,
            RepositoryOptions options,
            @Nullable Repository outer,
            Set<Id> toldDamaged,
            Backend connection,
            Optional<RecordFiles> recordFiles) {
        this.outer = outer;
        this.ownRecord = recordFiles;
        this.connection = connection;
        this.damageLog = outer == null ? new DamageLog(new RecentFiles(direct, opening.key())) : outer.damageLog;
        this.scope = outer == null ? DamageLog.Scope.OUTER : DamageLog.Scope.NESTED;
        this.direct = direct;
        this.unlocked = opening;
        this.options = options;
        this.cached = options.cache()
                .<Backend>map(directory -> new CachingBackend(
                        direct, directory.resolve(opening.configuration().id())))
                .orElse(direct);
        this.nesting = new Nesting(direct, opening, this::hasVolumeRun);
        this.nested = new NestedRepository(this, nesting);
        this.keys = new Keys(direct, nesting, opening, options);
        this.index = new LazyIndex(files());
        this.record = new RecordOfSnapshots(recordFiles, files(), this::beginNestedRecord);
        this.nestedRecord = recordFiles
                .filter(_ -> outer == null)
                .map(_ -> recordFiles(direct, opening, options, FileKind.VOLUME_RECORD));
        this.writers = new Writers(
                files(),
                record,
                index,
                opening.configuration(),
                () -> Stream.concat(damageLog.read(scope).damage().packs().stream(), toldDamaged.stream()));
        this.maintenance = new Maintenance(
                new EncryptedFiles(direct, opening.key()), files(), locks(), record, index, options.writing());
        this.snapshots = new Snapshots(files(), record);
    }

    /**
     * Opens a repository.
     *
     * @param backend where it is; closed with the repository, or if it cannot be opened
     * @param passphrase not changed; the caller clears it
     * @throws Problem if there is no repository, the passphrase is wrong, or the format version is not supported
     */
    public static Repository open(Backend backend, char[] passphrase, RepositoryOptions options) {
        var retrying = forWriting(backend, options);
        try {
            return new Repository(retrying, UnlockedRepository.unlock(retrying, passphrase), options);
        } catch (RuntimeException e) {
            retrying.close();
            throw e;
        }
    }

    /**
     * Opens only the nested repository, without a passphrase and without a request outside its directory.
     *
     * @param outer the location of the repository whose {@link NestedRepository#access} it is
     * @throws Problem if the location has no such repository
     */
    public static Repository openNested(RepositoryLocation outer, NestedAccess access, RepositoryOptions options) {
        return openNested(outer.connect(), access, options);
    }

    /** As the other method. The backend is closed with the repository, or if it cannot be opened. */
    public static Repository openNested(Backend outer, NestedAccess access, RepositoryOptions options) {
        RepositoryOptions locking = access.locking(options);
        var retrying = forWriting(outer, locking);
        try {
            var repository = new Repository(
                    retrying.nested(Handle.OWN_KEY_DIRECTORY),
                    new UnlockedRepository(access.key(), Optional.empty(), access.configuration()),
                    locking,
                    null,
                    access.damagedPacks(),
                    retrying,
                    Optional.empty());
            repository.requireSame();
            return repository;
        } catch (RuntimeException e) {
            retrying.close();
            throw e;
        }
    }

    /**
     * Creates and opens a repository.
     *
     * @param backend where to create it; closed with the repository, or if it cannot be created
     * @param passphrase not changed; the caller clears it
     * @return the repository, and whether the backend guarantees that no other process created one there at the same
     *     time
     * @throws Problem if one exists there already
     */
    public static Initialized init(Backend backend, char[] passphrase, RepositoryOptions options) {
        return init(backend, passphrase, options, Optional.empty());
    }

    /**
     * Creates and opens a repository that uses another one's chunker polynomial, so that copied and newly written files
     * are deduplicated against each other.
     *
     * @param backend where to create it; closed with the repository, or if it cannot be created
     * @param passphrase not changed; the caller clears it
     * @param like the config of the other repository; empty for a random polynomial
     * @return the repository, and whether the backend guarantees that no other process created one there at the same
     *     time
     * @throws Problem if one exists there already
     */
    public static Initialized init(
            Backend backend, char[] passphrase, RepositoryOptions options, Optional<RepositoryConfig> like) {
        var retrying = forWriting(backend, options);
        try {
            options.objectLock().ifPresent(_ -> VersionedBucket.requireObjectLock(retrying));
            RepositoryCreation made = RepositoryCreation.create(retrying, passphrase, options, like);
            return new Initialized(new Repository(retrying, made.unlocked(), options), made.atomic());
        } catch (RuntimeException e) {
            retrying.close();
            throw e;
        }
    }

    /**
     * Returns whether there is a repository, which needs no passphrase.
     *
     * @param backend closed before this returns
     * @throws Problem if there is none, but the bucket keeps old versions of one
     */
    public static boolean exists(Backend backend, RepositoryOptions options) {
        var retrying = new RetryingBackend(backend, options.retryPolicy());
        try {
            var _ = retrying.load(Handle.CONFIG);
            return true;
        } catch (MissingFileException none) {
            RepositoryCreation.requireNoOldVersions(retrying);
            return false;
        } finally {
            retrying.close();
        }
    }

    private static Backend forWriting(Backend backend, RepositoryOptions options) {
        return new RetryingBackend(
                options.objectLock().map(backend::lockingUploads).orElse(backend), options.retryPolicy());
    }

    /** Returns the object locks and old versions of this repository, without the nested one; empty if it is not in a bucket. */
    public Optional<VersionedBucket> bucket() {
        return direct.versions()
                .map(_ -> new VersionedBucket(direct, files(), objectLocks().period()));
    }

    /** Returns the object locks of this repository and the nested one. */
    public ObjectLocks objectLocks() {
        return new ObjectLocks(this, direct, options.objectLock().map(UploadLock::period));
    }

    /** Returns what tells whether a bucket keeps files that were deleted or overwritten. */
    public OldVersions oldVersions() {
        return new OldVersions(direct);
    }

    /** Returns where the repository is, as a user writes it. */
    public String location() {
        return direct.location();
    }

    /** Returns the clock for the times of what is stored in this repository, and for its age. */
    public Clock clock() {
        return options.clock();
    }

    /** Returns the repository's config: ID, format version, chunker polynomial. */
    public RepositoryConfig configuration() {
        return unlocked.configuration();
    }

    /**
     * Checks with one request that the location still holds this repository. A process that runs for long calls this before it writes,
     * because files with this key would damage a repository that has replaced it.
     *
     * @throws Problem if the config file is missing, or is not the one that was opened
     */
    public void requireSame() {
        if (outer != null) {
            // Its own config file may be missing, which loses no data.
            outer.requireSame();
            return;
        }
        unlocked.requireStoredIn(direct);
    }

    /** Finds out whether another repository is the same storage. Makes requests only if their IDs are equal, and then briefly takes shared locks. */
    public StorageRelation relationTo(Repository other) {
        return StorageComparison.of(side(), other.side());
    }

    /**
     * As the other method, without the other's passphrase, and without waiting for a storage that does not respond.
     *
     * @param other the caller closes it
     */
    public StorageRelation relationTo(Backend other) {
        return StorageComparison.of(
                side(),
                other,
                () -> new Repository(new RetryingBackend(other, options.retryPolicy()), unlocked, options).side());
    }

    private StorageComparison.Side side() {
        return new StorageComparison.Side(direct, locks(), unlocked);
    }

    /** Whether directories are cached on this machine. If not, reading one takes a request to the storage. */
    public boolean hasCache() {
        return options.cache().isPresent();
    }

    /** Returns the master key, to encrypt what is stored outside the repository. */
    public EncryptionKey key() {
        return unlocked.key();
    }

    /** Returns the key files, to list, add and remove passphrases. */
    public Keys keys() {
        return keys;
    }

    /**
     * Returns the second repository in a subdirectory, which has its own index and locks. It is closed
     * with this one, and its passphrases are managed by {@link #keys} of this one.
     *
     * @return empty if it has not been created, or if access is denied and no snapshot has {@link #VOLUME_RUN_TAG}
     */
    public Optional<Repository> nested() {
        return nested.find();
    }

    /** Returns what concerns the {@link #nested} repository as a whole: its key, its record and its creation. */
    public NestedRepository nestedRepository() {
        return nested;
    }

    /** Opens a subdirectory that does not have the volume data, or not yet. Makes no request. */
    Repository below(NestedStorage storage) {
        return below(storage, Optional.empty());
    }

    /** Opens the subdirectory with the volume data. Makes no request. */
    Repository inUseBelow(NestedStorage storage) {
        return below(storage, nestedRecord);
    }

    /** The next volume backup may be days away, and until then nothing could put back what an earlier release removes. */
    private void beginNestedRecord() {
        if (nestedRecord.isPresent()) {
            nesting.active().ifPresent(storage -> inUseBelow(storage).record().begin());
        }
    }

    private Repository below(NestedStorage storage, Optional<RecordFiles> files) {
        return new Repository(storage.backend(), storage.unlocked(), options, this, Set.of(), storage.backend(), files);
    }

    /** Returns the record of the snapshots that must exist. */
    public RecordOfSnapshots record() {
        return record;
    }

    /**
     * Records that the snapshots which exist are all there should be, so that deletions continue. Takes a shared lock.
     *
     * @return what was accepted
     */
    public SnapshotLosses acceptLosses() {
        Optional<RepositoryLock> lock = lockForReading();
        try {
            return record.accept();
        } finally {
            lock.ifPresent(RepositoryLock::close);
        }
    }

    /** Makes every listing twice until the result is closed, also in the nested repository. For work that deletes what it has not seen. */
    public Backend.Scope listingTwice() {
        return direct.listingTwice();
    }

    /**
     * Writes vanished or damaged snapshots again from the {@link #record}, if their data is complete. Takes a shared lock.
     *
     * @return the old IDs of those that were put back; a damaged file stays until it is forgotten
     */
    public Set<Id> putBack(Set<Id> snapshots) {
        requireSame();
        return maintenance.putBack(snapshots, damageLog.read(scope).damage().packs()::contains);
    }

    private boolean hasVolumeRun() {
        return snapshots().all((_, _) -> {}).values().stream()
                .anyMatch(snapshot -> snapshot.tags().contains(VOLUME_RUN_TAG));
    }

    /**
     * Returns the {@link #nested} repository, after creating it or updating its key files.
     *
     * @throws Problem if it cannot be written, or the subdirectory holds an unrelated repository
     */
    public Repository createNested() {
        return nested.create(false);
    }

    /** Returns the locks, to list and remove them. */
    public Locks locks() {
        return new Locks(
                new EncryptedFiles(direct, unlocked.key()),
                new LocalLockRegistry(
                        options.lockRegistry(), unlocked.configuration().id().substring(0, 8)),
                options.identity(),
                options.clock(),
                options.locks(),
                options.lockWait());
    }

    /**
     * Takes a shared lock, so that no other client removes data during a long read.
     *
     * @return the lock; empty if this user may not write below {@code locks/}, and then other clients can remove data
     */
    public Optional<RepositoryLock> lockForReading() {
        requireSame();
        return locks().lockSharedIfPermitted();
    }

    /** Returns the snapshots, to list and load them. */
    public Snapshots snapshots() {
        return snapshots;
    }

    /** The snapshots whose files are damaged in the storage, even if the local cache still has them. */
    public Set<Id> damagedSnapshots() {
        return new Snapshots(uncachedFiles(), record).damaged();
    }

    private EncryptedFiles uncachedFiles() {
        return new EncryptedFiles(direct, unlocked.key());
    }

    /**
     * Returns this outer repository without its cache, to verify what the storage holds. Only if there are many index files, those that
     * earlier processes have saved come from the cache: checks read them in turn. The result is closed with this repository.
     */
    public Repository forVerification() {
        var uncached = new Repository(
                direct, unlocked, options.withCache(Optional.empty()), null, Set.of(), connection, ownRecord);
        uncached.index.reportTo(index);
        if (hasCache()
                && files().list(FileKind.INDEX).size() > Snapshots.FEW_FILES
                && IndexLoader.areIntact(uncachedFiles(), index.get().index().savedFiles())) {
            uncached.index.loadFrom(files());
        }
        return uncached;
    }

    /**
     * Returns the files of a snapshot.
     *
     * @param root the ID of its root directory
     */
    public SnapshotTree tree(Id root) {
        return new SnapshotTree(blobs(), root);
    }

    /**
     * Returns the files of a snapshot, for reading most of them: blobs that are next to each other in a pack are
     * fetched together.
     *
     * @param root the ID of its root directory
     */
    public SnapshotTree treeWithReadAhead(Id root) {
        return new SnapshotTree(readAhead(index.get()), blobs(), root);
    }

    /**
     * Returns the files of a snapshot as the store has them, without the local cache.
     *
     * @param root the ID of its root directory
     */
    public SnapshotTree uncachedTree(Id root) {
        return new SnapshotTree(new BlobReader(direct, unlocked.key(), index.get()), root);
    }

    /** Returns the files in {@code recent/}, which need no lock. */
    public RecentFiles recent() {
        return new RecentFiles(direct, unlocked.key());
    }

    /** Whether this user may not delete snapshots, so that nothing can be forgotten. */
    public boolean isAppendOnly() {
        return direct.checkDeletePermission(EnumSet.of(FileKind.SNAPSHOT)).isPresent();
    }

    /** Returns the damage that checks have found in the outer and the nested repository. Writers and prunes avoid its packs. */
    public DamageLog damageLog() {
        return damageLog;
    }

    /** Returns the packs that this process could not read or find, and that no {@link #check} has read since. */
    public Set<Id> suspectPacks() {
        return index.suspects();
    }

    /** Returns the files that the storage could not read for this process, as on a bad sector; empty if there are none. Makes no request. */
    public Optional<UnreadableFiles> unreadableFiles() {
        return direct instanceof RetryingBackend storage && storage.unreadable().hasAny()
                ? Optional.of(storage.unreadable())
                : Optional.empty();
    }

    /** Returns the files in {@code status/}. */
    public StatusFiles status() {
        return new StatusFiles(direct, StatusFile.keyOf(unlocked.key()), this::requireSame);
    }

    private BlobReader readAhead(ReloadableIndex known) {
        return new BlobReader(new ReadAheadBackend(cached, known.index()), unlocked.key(), known);
    }

    /** Returns a reader for single blobs. */
    public BlobReader blobs() {
        return new BlobReader(cached, unlocked.key(), index.get());
    }

    /**
     * Starts writing a snapshot. Several writers can work at the same time. Data in packs that are missing or known to be corrupt is stored again.
     *
     * @throws Problem if another client holds an exclusive lock
     */
    public SnapshotWriter write() {
        requireSame();
        return writers.start(options.writing(), locks().lockShared(), true);
    }

    /** Starts writing a snapshot as {@link #write}, with buffers of about 20 MB at most, for a process with a small heap. It does not look for missing packs, so it is for data that is always new. */
    public SnapshotWriter writeWithSmallBuffers() {
        requireSame();
        return writers.start(options.writing().withSmallBuffers(), locks().lockShared(), false);
    }

    /**
     * Starts writing a snapshot as {@link #write}, with buffers of about 60 MB, for one of several writers of a process.
     *
     * @param held a shared lock, which stays open. Writers with the same lock do not each list the index files
     */
    public SnapshotWriter writeWithMediumBuffers(RepositoryLock held) {
        return writers.startUnder(held, options.writing().withMediumBuffers());
    }

    Writers writers() {
        return writers;
    }

    /**
     * Copies snapshots to another repository, with the blobs that are missing there. Snapshots that were copied before,
     * by Jangada or restic, are skipped. Takes a shared lock on both repositories.
     *
     * @param target the open target; it may have another key and another chunker polynomial
     * @param snapshots IDs of snapshots of this repository
     * @param each called after each snapshot, the oldest first
     * @param damaged called instead for a snapshot whose data is damaged; the others are still copied
     * @throws Problem if a repository cannot be read or written; the snapshots reported before have been copied
     */
    public CopyResult copyTo(
            Repository target,
            Collection<Id> snapshots,
            Consumer<CopiedSnapshot> each,
            BiConsumer<Id, Problem> damaged) {
        return new RepositoryPair(this, target).copy(snapshots, each, damaged);
    }

    /**
     * Stores again, from another repository, the data of some trees that is missing here or in a pack of the {@link #damageLog}. Takes a
     * shared lock on both.
     *
     * @return the size of the new packs, in bytes
     */
    public long healFrom(Repository other, Collection<Id> trees) {
        return new RepositoryPair(other, this).heal(trees);
    }

    /** Checks the repository, under a shared lock if this user may write one. */
    public CheckReport check(PackSelection read) {
        return check(read, CheckProgress.NONE);
    }

    /** Checks the repository and reports progress. */
    public CheckReport check(PackSelection read, CheckProgress progress) {
        return check(CheckScope.structureAnd(read), progress);
    }

    /** Checks the repository. What the {@link #damageLog} and the {@link #suspectPacks} name is always read. */
    public CheckReport check(CheckScope wanted, CheckProgress progress) {
        requireSame();
        Backend withLog = outer == null ? direct : outer.direct;
        CheckScope read = wanted.covering(
                damageLog.read(scope), () -> withLog.checkRecentFiles().isEmpty());
        return maintenance.check(read, storedRecords(), progress);
    }

    /** The files of both records are in the outer repository. */
    private List<StoredRecord> storedRecords() {
        if (ownRecord.isEmpty() || nestedRecord.isEmpty()) {
            return List.of();
        }
        return List.of(
                new StoredRecord(ownRecord.get(), uncachedFiles(), FileKind.RECORD),
                new StoredRecord(nestedRecord.get(), uncachedFiles(), FileKind.VOLUME_RECORD));
    }

    /**
     * Replaces damaged files of both records of snapshots, if this machine has intact copies. It accepts no loss, and needs no permission to
     * delete.
     *
     * @return the paths of the files that were replaced
     */
    public List<String> repairRecord() {
        requireSame();
        return storedRecords().stream()
                .flatMap(stored -> maintenance.repairRecord(stored).stream())
                .toList();
    }

    /**
     * Rebuilds the index from the packs' headers if index files are corrupt or missing, or list packs that do not
     * exist. Takes an exclusive lock. Packs and snapshots are not changed; old index files are deleted after the new
     * ones are saved.
     *
     * @param askEveryPack whether to read the header of every pack, also of those that the index lists with the correct
     *     length
     */
    public IndexRepair repairIndex(boolean askEveryPack) {
        requireSame();
        return maintenance.repairIndex(askEveryPack);
    }

    /**
     * Requires that {@link #repairIndex} has nothing to add, so that data which cannot be found is really lost.
     *
     * @throws Problem if a pack is not in the index
     */
    public void requireCompleteIndex() {
        Set<Id> packs = ConcurrentHashMap.newKeySet();
        direct.list(FileKind.PACK, (name, _) -> packs.add(Id.parse(name)));
        if (!packs.stream().allMatch(reloadIndex()::containsPack)) {
            throw new Problem(ExitCode.CORRUPT, RepositoryMessage.INDEX_NEEDS_REPAIR, location());
        }
    }

    /**
     * Removes snapshots, but not their data, which the next prune deletes. Takes an exclusive lock.
     *
     * @return why the lock could not be deleted afterwards; empty if it was
     * @throws Problem if this user may not delete snapshots and locks; then nothing was changed
     */
    public Optional<Problem> forget(Collection<Id> snapshots) {
        return forget(snapshots, List.of());
    }

    /**
     * Removes snapshots, provided that certain others still exist: another client may have removed those in the
     * meantime.
     *
     * @param staying snapshots that must still exist
     * @throws Problem with {@link ExitCode#REFUSED} if one of them no longer exists, and as
     *     {@link #forget(Collection)}; then nothing was changed
     */
    public Optional<Problem> forget(Collection<Id> snapshots, Collection<Id> staying) {
        return forget(snapshots, staying, () -> {});
    }

    /**
     * Removes snapshots, as {@link #forget(Collection, Collection)}.
     *
     * @param check runs under the lock; if it throws, nothing is removed
     */
    public Optional<Problem> forget(Collection<Id> snapshots, Collection<Id> staying, Runnable check) {
        requireSame();
        return maintenance.forget(snapshots, staying, check);
    }

    /**
     * Deletes data that no snapshot needs. Takes an exclusive lock.
     *
     * @param consent receives the plan and decides whether to carry it out
     * @return the result; empty if the plan was rejected
     * @throws Problem if this user may not delete packs, index files and locks, or the {@link #record} shows a loss; then nothing was changed
     */
    public Optional<PruneResult> prune(PruneOptions pruning, Predicate<PrunePlan> consent) {
        requireSame();
        Consumer<Set<Id>> protect = packs -> bucket().ifPresent(bucket -> bucket.lockPacks(packs));
        return maintenance.prune(pruning, damageLog.read(scope).damage().packs(), consent, protect);
    }

    /** Returns counts and sizes of what the repository holds. */
    public RepositoryInfo info() {
        return RepositoryInfo.of(this, cached);
    }

    /** Returns the total size of the packs, including those of the {@link #nested} repository, without loading an index. */
    public long packBytes() {
        var bytes = new AtomicLong();
        direct.list(FileKind.PACK, (_, size) -> bytes.addAndGet(size));
        return bytes.get() + nested().map(Repository::packBytes).orElse(0L);
    }

    /** Lists the packs, and asks by name for those of the index that the listing omits. */
    public StoredPacks storedPacks() {
        MasterIndex current = reloadIndex();
        return new StoredPacks(current, uncachedFiles().sizes(FileKind.PACK, current.packs()));
    }

    boolean hasKnownDamage() {
        return !damageLog.read(scope).isEmpty();
    }

    WriteSettings writeSettings() {
        return options.writing();
    }

    /** Adds packs that could not be read to the {@link #suspectPacks}. */
    void suspect(Set<Id> packs) {
        index.suspect(packs);
    }

    EncryptedFiles files() {
        return new EncryptedFiles(cached, unlocked.key());
    }

    /**
     * Reads index files that other clients have added. Only needed to list what exists now; reads by ID look for new
     * index files themselves.
     */
    public MasterIndex reloadIndex() {
        return index.reload();
    }

    @Override
    public void close() {
        connection.close();
    }

    /**
     * The result of {@link #init}: a new, open repository.
     *
     * @param repository the open repository
     * @param atomic whether the backend guarantees that no other process created one there at the same time
     */
    public record Initialized(Repository repository, boolean atomic) {}
}
