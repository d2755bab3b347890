package dev.jangada.etcd.storage;

import dev.jangada.etcd.storage.bolt.BoltCheck;
import dev.jangada.etcd.storage.bolt.BoltFile;
import dev.jangada.etcd.storage.mvcc.DatabaseStatus;
import dev.jangada.etcd.storage.mvcc.HashKv;
import dev.jangada.etcd.storage.mvcc.KeyGrouping;
import dev.jangada.etcd.storage.mvcc.Mvcc;
import dev.jangada.etcd.storage.mvcc.RecordRules;
import dev.jangada.etcd.storage.wal.Replay;
import dev.jangada.problem.LocalizedMessage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An etcd database opened from a snapshot, a member's database file or data directory, also from an archive.
 * Thread-safe. After closing it, nothing that was read from it can be used.
 */
public final class EtcdFile implements AutoCloseable {

    private final Kind kind;
    private final BoltFile bolt;
    private final List<LocalizedMessage> remarks;
    private final Optional<String> unsupportedVersion;
    private final Optional<Replay.Report> replay;

    /** The original database file, if {@code bolt} was rebuilt from it and a log. */
    private final Optional<Path> base;

    private @Nullable Mvcc mvcc;

    EtcdFile(Kind kind, BoltFile bolt, List<LocalizedMessage> remarks) {
        this(kind, bolt, remarks, Optional.empty(), Optional.empty());
    }

    EtcdFile(
            Kind kind,
            BoltFile bolt,
            List<LocalizedMessage> remarks,
            Optional<Replay.Report> replay,
            Optional<Path> base) {
        this.kind = kind;
        this.bolt = bolt;
        this.unsupportedVersion = SupportedVersions.unsupported(bolt);
        this.remarks = Stream.concat(
                        remarks.stream(),
                        unsupportedVersion
                                .map(version -> LocalizedMessage.of(
                                        EtcdFileMessage.UNSUPPORTED_VERSION,
                                        bolt.name(),
                                        version,
                                        SupportedVersions.OLDEST,
                                        SupportedVersions.NEWEST))
                                .stream())
                .toList();
        this.replay = replay;
        this.base = base;
    }

    /** The origin of a database. */
    public enum Kind {
        /** A snapshot made by etcd, which ends with a SHA-256. */
        SNAPSHOT,
        /** A database file without a checksum: a member's own file or a copy of it. */
        DATABASE,
        /** A member's data directory. */
        MEMBER,
        /** An archive of a data directory, of which only the database is read. */
        ARCHIVE
    }

    /**
     * Opens a snapshot, database file, data directory or archive.
     *
     * @throws dev.jangada.problem.Problem if it does not exist, is something else, is corrupt, or is in use by a
     *     running etcd
     */
    public static EtcdFile open(Path path, OpenOptions options) {
        return new EtcdFileOpener(path, options, Optional.empty()).open();
    }

    /**
     * Opens the keys of a cluster: what {@link #open} accepts, or the SQLite database of kine, which is converted. No etcd can start from
     * the result of that.
     *
     * @param onKine receives a database of kine while it is open
     */
    public static EtcdFile openDatastore(Path path, OpenOptions options, Consumer<KineDatabase> onKine) {
        return new EtcdFileOpener(path, options, Optional.of(onKine)).open();
    }

    /**
     * Opens only the database, without verifying it and without applying the write-ahead log, in order to look for
     * damage. Newer changes in the log are missing.
     *
     * @throws dev.jangada.problem.Problem if it does not exist, is something else, is too corrupt to be examined, or is
     *     in use by a running etcd
     */
    public static EtcdFile openUnchecked(Path path, OpenOptions options) {
        return new EtcdFileOpener(path, options, Optional.empty()).openUnchecked();
    }

    /** Whether a file is compressed or an archive. */
    public static boolean isArchive(Path file) {
        return EtcdFileOpener.signature(file).isPacked();
    }

    /** Takes over a snapshot or database that is open already. */
    public static EtcdFile of(BoltFile bolt) {
        return new EtcdFile(bolt.hasTrailer() ? Kind.SNAPSHOT : Kind.DATABASE, bolt, List.of());
    }

    /** Returns the origin of the database. */
    public Kind kind() {
        return kind;
    }

    /** Returns the path as the user wrote it. */
    public String name() {
        return bolt.name();
    }

    /** Returns the etcd version that wrote the database, if it is outside the supported range. Restoring such data needs the user's consent. */
    public Optional<String> unsupportedVersion() {
        return unsupportedVersion;
    }

    /** Returns remarks for the user about the file. */
    public List<LocalizedMessage> remarks() {
        return remarks;
    }

    /** Returns what was applied from the member's write-ahead log; empty if no log was read. */
    public Optional<Replay.Report> replay() {
        return replay;
    }

    /**
     * Returns the database. If the member's log had newer entries, it is a rebuilt one that contains them, see
     * {@link #replay}.
     */
    public BoltFile bolt() {
        return bolt;
    }

    /**
     * Returns the highest revision that clients can have seen, as far as known: the current one plus one for each log
     * entry that was not applied, because an entry creates at most one revision.
     */
    public long highestRevision() {
        return mvcc().currentRevision() + replay.map(Replay.Report::leftOut).orElse(0L);
    }

    /** Whether {@link #bolt} was rebuilt from the original file and newer log entries. */
    public boolean isRebuilt() {
        return base.isPresent();
    }

    /** Returns the keys with their retained revisions. */
    public synchronized Mvcc mvcc() {
        if (mvcc == null) {
            mvcc = Mvcc.of(bolt);
        }
        return mvcc;
    }

    /**
     * Computes a summary of the database, which reads all of it once, but does not verify the checksum. Hash, size and
     * page usage are those of the original file, even if newer log entries were applied.
     *
     * @param sorting the groups in which live keys are counted
     */
    public DatabaseStatus status(KeyGrouping sorting) {
        DatabaseStatus status = DatabaseStatus.of(bolt, sorting);
        return base.map(lies -> {
                    try (BoltFile file = BoltFile.open(lies, true)) {
                        return status.inFile(file);
                    }
                })
                .orElse(status);
    }

    /**
     * Verifies the whole database.
     *
     * @param limit the maximum number of reported faults
     */
    public BoltCheck verify(int limit) {
        return BoltCheck.run(bolt, new RecordRules(bolt), limit);
    }

    /**
     * The result of a verification, with the HashKV at the current revision.
     *
     * @param check the result of the check
     * @param hash the hash to compare with a running member's; empty if the database is corrupt
     */
    public record Verified(BoltCheck check, Optional<HashKv> hash) {}

    /**
     * Verifies the whole database and computes its HashKV at the same time.
     *
     * @param limit the maximum number of reported faults
     */
    public Verified verifyAndHash(int limit) {
        var hash = new AtomicReference<@Nullable HashKv>();
        BoltCheck check = BoltCheck.run(bolt, new RecordRules(bolt), limit, () -> hash.set(mvcc().hashKv(0)));
        return new Verified(check, check.faults().isEmpty() ? Optional.ofNullable(hash.get()) : Optional.empty());
    }

    @Override
    public void close() {
        bolt.close();
    }
}
