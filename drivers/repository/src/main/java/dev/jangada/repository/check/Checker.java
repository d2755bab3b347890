package dev.jangada.repository.check;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.crypto.KeyFile;
import dev.jangada.repository.crypto.MalformedKeyException;
import dev.jangada.repository.damage.DamageMessage;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.documents.RecentFiles;
import dev.jangada.repository.documents.StatusFile;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.PackHeader;
import dev.jangada.repository.format.PackedBlob;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.index.BlobLocation;
import dev.jangada.repository.index.IndexLoader;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.index.PackHeaderReader;
import dev.jangada.repository.read.BlobReader;
import dev.jangada.repository.record.RecordOfSnapshots;
import dev.jangada.repository.record.StoredRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Checks a repository for corrupt and missing files, and finds out which snapshots are affected. Needs a backend
 * without a cache: an intact cached copy would hide a corrupt file.
 */
public final class Checker {

    /** Few, because whole packs are held in memory. */
    private static final int PACKS_AT_A_TIME = 2;

    private final EncryptedFiles files;
    private final EncryptedFiles cached;
    private final CheckProgress progress;
    private final Backend backend;
    private final PackChecker packs;
    private final Set<CheckFinding> findings = Collections.synchronizedSet(new LinkedHashSet<>());
    private final Set<Place> bad = Collections.synchronizedSet(new HashSet<>());
    private final Map<Id, Long> sizes = new HashMap<>();
    private final Set<String> archiveClasses = new HashSet<>();
    private final Set<Id> unlistedArchived = ConcurrentHashMap.newKeySet();
    private final AtomicInteger packsRead = new AtomicInteger();
    private final AtomicLong bytesRead = new AtomicLong();
    private final Map<Id, Snapshot> snapshots = Collections.synchronizedMap(new TreeMap<>());
    private final List<Id> damagedSnapshots = Collections.synchronizedList(new ArrayList<>());

    public Checker(EncryptedFiles files, CheckProgress progress) {
        this(files, files, progress);
    }

    /** @param cached supplies the index and the trees to a check that reads only a share of the files, until it finds damage */
    public Checker(EncryptedFiles files, EncryptedFiles cached, CheckProgress progress) {
        this.files = files;
        this.cached = cached;
        this.progress = progress;
        this.backend = files.backend();
        this.packs = new PackChecker(backend, files.key());
    }

    /**
     * Runs the check.
     *
     * @param record its snapshots are checked even if the listing omits them, or their files are damaged
     * @param records the records whose files are in this repository
     */
    public CheckReport check(CheckScope scope, RecordOfSnapshots record, List<StoredRecord> records) {
        PackSelection read = scope.packs();
        // Snapshots first: everything they need was indexed before they were written.
        checkSnapshots(scope, record);
        snapshots.putAll(record.snapshots(Set.copyOf(damagedSnapshots)));
        damagedSnapshots.removeIf(snapshots::containsKey);
        checkConfig();
        checkKeys();
        checkRecentFiles();
        records.forEach(stored -> checkRecord(scope, stored));
        if (!records.isEmpty()) {
            checkStatusFiles();
        }
        var unreadIndex = new ConcurrentHashMap<Id, MalformedException>();
        MasterIndex index = IndexLoader.load(isShareOfIndexIntact(scope) ? cached : files, unreadIndex::put);
        checkPacks(index, read);
        unreadIndex.forEach((id, why) -> {
            // No repair can replace an index file that was archived with its packs. They are counted instead.
            if (!DamageReason.isArchived(why) || !lacksArchivedPacks(index)) {
                damagedFile(FileKind.INDEX, id, why.damage());
            }
        });
        // The packs of the trees are read in their turn, like all others.
        boolean mayUseCache =
                scope.readsShareOf(snapshots.size()) && findings.stream().noneMatch(CheckFinding::isDamage);
        TreeChecker survey = survey(mayUseCache ? cached.backend() : backend, index);
        // A lost index file leaves packs that the index lacks, which is a finding.
        boolean readsTrees = scope.isThorough()
                || !findings.isEmpty()
                || index.hasArchived()
                || !snapshots.values().stream().allMatch(snapshot -> index.contains(Blob.tree(snapshot.tree())));
        if (readsTrees) {
            survey.read(snapshots.values().stream().map(Snapshot::tree).toList(), progress);
            // Reading a tree may have revealed a corrupt pack that was not selected.
            index.distrusted().stream()
                    .filter(pack -> !read.includes(pack) && !index.isArchived(pack))
                    .forEach(pack -> readPack(index, pack).ifPresent(this::addIfNew));
        }
        if (findings.stream().anyMatch(CheckFinding.UnindexedBlob.class::isInstance)) {
            checkUnusedHeaders();
        }
        List<AffectedSnapshot> affected = readsTrees ? affected(survey) : List.of();
        return new CheckReport(
                List.copyOf(findings),
                affected,
                archived(index, survey),
                snapshots.size() + damagedSnapshots.size(),
                survey.trees(),
                index.packs().size(),
                packsRead.get(),
                bytesRead.get(),
                Optional.empty());
    }

    /** No repair can index a pack without its header, so such a pack is damaged, and no reason to advise one. */
    private void checkUnusedHeaders() {
        var headers = new PackHeaderReader(backend::load, files.key());
        Workers.forEach(List.copyOf(findings), backend.connections(), finding -> {
            if (finding instanceof CheckFinding.UnusedPack(Id pack, long bytes)) {
                try {
                    var _ = headers.read(pack, bytes);
                } catch (MalformedException e) {
                    if (!DamageReason.isArchived(e)) {
                        findings.remove(finding);
                        findings.add(new CheckFinding.DamagedPack(pack, e.damage(), List.of()));
                    }
                }
            }
        });
    }

    private Optional<CheckFinding> readPack(MasterIndex index, Id pack) {
        try {
            return packs.checkPack(pack, index.blobs(pack));
        } catch (Problem e) {
            if (!DamageReason.isArchived(e)) {
                throw e;
            }
            index.markArchived(pack);
            unlistedArchived.add(pack);
            return Optional.empty();
        }
    }

    private ArchivedData archived(MasterIndex index, TreeChecker survey) {
        if (!index.hasArchived()) {
            return ArchivedData.NONE;
        }
        var archived = new HashMap<>(sizes);
        archived.keySet().removeIf(pack -> !index.isArchived(pack));
        var needing = new HashSet<Id>();
        snapshots.forEach((id, snapshot) -> {
            if (survey.totals(snapshot.tree()).hasArchived()) {
                needing.add(id);
            }
        });
        return new ArchivedData(archived, archiveClasses, unlistedArchived, needing);
    }

    private void addIfNew(CheckFinding finding) {
        if (!(finding instanceof CheckFinding.DamagedPack damaged)
                || bad.stream().noneMatch(place -> place.pack().equals(damaged.pack()))) {
            findings.add(finding);
        }
    }

    /** Returns those of some root trees whose data is complete. Of the packs, it reads only the selected ones. */
    public Set<Id> completeTrees(Collection<Id> roots, PackSelection read) {
        MasterIndex index = IndexLoader.load(files);
        checkPacks(index, read);
        TreeChecker survey = survey(backend, index);
        survey.read(roots, progress);
        return roots.stream()
                .filter(root -> survey.totals(root).lostFiles() == 0
                        && survey.totals(root).lostDirectories() == 0)
                .collect(Collectors.toSet());
    }

    private TreeChecker survey(Backend trees, MasterIndex index) {
        return new TreeChecker(
                new BlobReader(trees, files.key(), index),
                backend.connections(),
                blob -> isReadable(index, blob),
                blob -> index.hasArchived() && isArchived(index, blob),
                (id, why) -> badTree(index, id, why));
    }

    /** Whether only a share of the index files must be read, and none of those is damaged. */
    private boolean isShareOfIndexIntact(CheckScope scope) {
        if (scope.share().isEmpty() || cached.equals(files)) {
            return false;
        }
        List<Id> all = files.list(FileKind.INDEX);
        return scope.readsShareOf(all.size()) && IndexLoader.areIntact(files, scope.choose(all));
    }

    private void checkRecord(CheckScope scope, StoredRecord stored) {
        stored.damage(scope::choose).forEach((path, why) -> findings.add(new CheckFinding.DamagedFile(path, why)));
    }

    private void checkSnapshots(CheckScope scope, RecordOfSnapshots record) {
        var left =
                new HashSet<>(files.sizes(FileKind.SNAPSHOT, record.recorded()).keySet());
        List<Id> chosen = scope.choose(left);
        readSnapshots(chosen);
        chosen.forEach(left::remove);
        // One damaged file is a reason to read all.
        if (damagedSnapshots.isEmpty()) {
            snapshots.putAll(record.snapshots(left));
            left.removeIf(snapshots::containsKey);
        }
        readSnapshots(left);
    }

    private void readSnapshots(Collection<Id> ids) {
        Workers.forEach(ids, backend.connections(), id -> {
            try {
                snapshots.put(id, Snapshot.parse(files.read(FileKind.SNAPSHOT, id)));
            } catch (MissingFileException forgottenMeanwhile) {
                return;
            } catch (MalformedException e) {
                damagedSnapshot(id, e.damage());
            }
        });
    }

    private void damagedSnapshot(Id id, LocalizedMessage why) {
        damagedFile(FileKind.SNAPSHOT, id, why);
        damagedSnapshots.add(id);
    }

    private void checkRecentFiles() {
        var recent = new RecentFiles(backend, files.key());
        // A check replaces a corrupt file of the damage log.
        List<String> names = recent.list().keySet().stream()
                .filter(name -> !DamageLog.isOwn(name))
                .toList();
        Workers.forEach(names, backend.connections(), name -> {
            String path = Handle.of(FileKind.RECENT, name).path();
            try {
                var _ = recent.read(name);
            } catch (MalformedException e) {
                findings.add(new CheckFinding.DamagedFile(path, e.damage()));
            }
        });
    }

    /** Readers take a document that they cannot read for an absent one, so nothing else reports it. */
    private void checkStatusFiles() {
        StatusFile.unreadable(backend)
                .forEach((handle, why) -> findings.add(new CheckFinding.DamagedFile(handle.path(), why)));
    }

    /** The repository of the volume data opens without its config file, so only this shows that the disk cannot read it. */
    private void checkConfig() {
        try {
            var _ = backend.load(Handle.CONFIG);
        } catch (MissingFileException writtenByTheNextVolumeBackup) {
            return;
        } catch (Problem e) {
            findings.add(new CheckFinding.DamagedFile(Handle.CONFIG.path(), DamageReason.ofOrThrow(e)));
        }
    }

    private void checkKeys() {
        for (Id id : files.list(FileKind.KEY)) {
            keyDamage(id).ifPresent(why -> damagedFile(FileKind.KEY, id, why));
        }
    }

    private Optional<LocalizedMessage> keyDamage(Id id) {
        try {
            byte[] bytes = backend.load(Handle.of(FileKind.KEY, id.toString()));
            if (!Id.of(bytes).equals(id)) {
                return Optional.of(LocalizedMessage.of(DamageMessage.OTHER_CONTENT));
            }
            KeyFile.parse(bytes);
            return Optional.empty();
        } catch (MalformedKeyException e) {
            return Optional.of(e.damage());
        } catch (MissingFileException e) {
            return Optional.of(LocalizedMessage.of(DamageMessage.LISTED_ONLY));
        } catch (Problem e) {
            // A key file of another user that this one may not read is not corrupt.
            return BackendErrors.isPermissionDenied(e) ? Optional.empty() : Optional.of(DamageReason.ofOrThrow(e));
        }
    }

    private void damagedFile(FileKind kind, Id id, LocalizedMessage why) {
        findings.add(new CheckFinding.DamagedFile(Handle.of(kind, id.toString()).path(), why));
    }

    private void checkPacks(MasterIndex index, PackSelection read) {
        sizes.putAll(files.sizes(FileKind.PACK, index.packs(), (pack, storageClass) -> {
            index.markArchived(pack);
            archiveClasses.add(storageClass);
        }));
        long[] wanted = index.packs().stream()
                .filter(pack -> sizes.containsKey(pack) && read.includes(pack) && !index.isArchived(pack))
                .mapToLong(sizes::get)
                .toArray();
        long allBytes = LongStream.of(wanted).sum();
        Workers.forEach(index.packs(), PACKS_AT_A_TIME, pack -> {
            List<PackedBlob> blobs = index.blobs(pack);
            Long size = sizes.get(pack);
            if (size == null) {
                note(pack, blobs.stream().map(PackedBlob::blob).toList(), new CheckFinding.MissingPack(pack));
            } else if (read.includes(pack) && !index.isArchived(pack)) {
                readPack(index, pack).ifPresent(finding -> note(pack, damaged(finding, blobs), finding));
                progress.packs(packsRead.incrementAndGet(), wanted.length, bytesRead.addAndGet(size), allBytes);
            } else if (size != PackHeader.packLength(blobs)) {
                List<Blob> damaged = packs.unreadableBlobs(pack, blobs);
                LocalizedMessage why =
                        LocalizedMessage.of(DamageMessage.WRONG_LENGTH, size, PackHeader.packLength(blobs));
                note(pack, damaged, new CheckFinding.DamagedPack(pack, why, damaged));
            }
        });
        sizes.forEach((pack, size) -> {
            if (!index.containsPack(pack) && !(index.isArchived(pack) && lacksArchivedPacks(index))) {
                findings.add(new CheckFinding.UnusedPack(pack, size));
            }
        });
    }

    private static boolean lacksArchivedPacks(MasterIndex index) {
        return index.hasArchived()
                && index.unreadFile().filter(DamageReason::isArchived).isPresent();
    }

    static List<Blob> damaged(CheckFinding finding, List<PackedBlob> all) {
        return finding instanceof CheckFinding.DamagedPack pack
                ? pack.damaged()
                : all.stream().map(PackedBlob::blob).toList();
    }

    private void note(Id pack, List<Blob> damaged, CheckFinding finding) {
        findings.add(finding);
        damaged.forEach(blob -> bad.add(new Place(pack, blob)));
    }

    /** A blob is readable if one of its copies is. */
    private boolean isReadable(MasterIndex index, Blob blob) {
        var places = index.find(blob);
        if (places.isEmpty() && !isArchived(index, blob)) {
            findings.add(new CheckFinding.UnindexedBlob(blob));
            return false;
        }
        return bad.isEmpty()
                || places.isEmpty()
                || places.stream().anyMatch(place -> !bad.contains(new Place(place.pack(), blob)));
    }

    /** Whether only an archived pack can have an intact copy of a blob. */
    private boolean isArchived(MasterIndex index, Blob blob) {
        var places = index.find(blob);
        if (places.isEmpty()) {
            return index.unreadFile().filter(DamageReason::isArchived).isPresent();
        }
        List<Id> intact = places.stream()
                .map(BlobLocation::pack)
                .filter(pack -> !bad.contains(new Place(pack, blob)))
                .toList();
        return !intact.isEmpty() && intact.stream().allMatch(index::isArchived);
    }

    private void badTree(MasterIndex index, Id tree, LocalizedMessage why) {
        Blob blob = Blob.tree(tree);
        var places = index.find(blob);
        if (places.isEmpty()) {
            findings.add(new CheckFinding.UnindexedBlob(blob));
        } else if (places.stream().allMatch(place -> bad.contains(new Place(place.pack(), blob)))) {
            // Its pack was reported already.
            return;
        } else {
            findings.add(new CheckFinding.BadTree(tree, why));
        }
    }

    private List<AffectedSnapshot> affected(TreeChecker survey) {
        var affected = new ArrayList<AffectedSnapshot>();
        snapshots.forEach((id, snapshot) -> {
            TreeChecker.Totals totals = survey.totals(snapshot.tree());
            if (totals.lostFiles() > 0 || totals.lostDirectories() > 0) {
                affected.add(new AffectedSnapshot(
                        id,
                        snapshot.time(),
                        snapshot.host(),
                        totals.lostFiles(),
                        totals.lostDirectories(),
                        totals.files(),
                        totals.bytes(),
                        survey.lostPaths(snapshot.tree())));
            }
        });
        for (Id id : damagedSnapshots) {
            affected.add(new AffectedSnapshot(id, Instant.EPOCH, "", 0, 1, 0, 0, List.of("/")));
        }
        return affected;
    }

    private record Place(Id pack, Blob blob) {}
}
