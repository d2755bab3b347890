package dev.jangada.etcd.storage;

import dev.jangada.etcd.storage.EtcdFile.Kind;
import dev.jangada.etcd.storage.bolt.BoltCheck;
import dev.jangada.etcd.storage.bolt.BoltFile;
import dev.jangada.etcd.storage.mvcc.RecordRules;
import dev.jangada.etcd.storage.wal.Replay;
import dev.jangada.files.FileFormat;
import dev.jangada.files.Shell;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects what kind of etcd file or directory is at a path and opens it, with remarks for the user. */
final class EtcdFileOpener {

    private final Path path;
    private final OpenOptions options;
    private final List<LocalizedMessage> remarks = new ArrayList<>();

    /** Receives a database of kine before it is converted; empty if such a database is refused. */
    private final Optional<Consumer<KineDatabase>> onKine;

    /** Maximum number of candidate files in a message. */
    private static final int MOST_NAMED = 5;

    EtcdFileOpener(Path path, OpenOptions options, Optional<Consumer<KineDatabase>> onKine) {
        this.onKine = onKine;
        this.path = path;
        this.options = options;
    }

    /** Opens the database, including newer entries of the member's write-ahead log. */
    EtcdFile open() {
        if (Files.isDirectory(path)) {
            return snapshotInside().map(EtcdFileOpener::open).orElseGet(this::member);
        }
        EtcdFile file = openUnchecked();
        return file.kind() == Kind.ARCHIVE
                ? closingOnFailure(file.bolt(), () -> {
                    requireIntact(file.bolt());
                    return file;
                })
                : file;
    }

    /** Opens only the database, without verifying it. */
    EtcdFile openUnchecked() {
        if (Files.isDirectory(path)) {
            Optional<EtcdFileOpener> snapshot = snapshotInside();
            if (snapshot.isPresent()) {
                return snapshot.get().openUnchecked();
            }
            var directory = MemberDirectory.of(path);
            BoltFile own = BoltFile.open(directory.db(), options.force());
            return closingOnFailure(own, () -> new EtcdFile(Kind.MEMBER, newestReadable(own, directory), remarks));
        }
        FileFormat signature = signature(path);
        if (signature.isPacked()) {
            return unpacked();
        }
        if (signature == FileFormat.SQLITE && onKine.isPresent()) {
            try (var copy = new SqliteCopy(path, options.temporaryDirectory())) {
                copy.copySource();
                return converted(copy, false);
            }
        }
        requireDatabase(signature);
        return database(BoltFile.open(path, options.force()));
    }

    private EtcdFile unpacked() {
        return switch (Archive.open(path, options.temporaryDirectory(), remarks)) {
            case Archive.Unpacked.Etcd(BoltFile bolt, boolean ofMember)
            when ofMember -> {
                remarks.add(LocalizedMessage.of(EtcdFileMessage.ARCHIVE_DB_ALONE, path));
                yield new EtcdFile(Kind.ARCHIVE, bolt, remarks);
            }
            case Archive.Unpacked.Etcd(BoltFile bolt, boolean _) -> database(bolt);
            case Archive.Unpacked.Sqlite(SqliteCopy copy, boolean isSelfContained) -> {
                try (copy) {
                    yield converted(copy, isSelfContained);
                }
            }
        };
    }

    private EtcdFile converted(SqliteCopy copy, boolean isSelfContained) {
        Consumer<KineDatabase> reader =
                onKine.orElseThrow(() -> new Problem(ExitCode.FAILED, EtcdFileMessage.SQLITE, path));
        if (!isSelfContained && copy.lacksLog()) {
            remarks.add(LocalizedMessage.of(EtcdFileMessage.SQLITE_WITHOUT_LOG, path));
        }
        try (KineDatabase database = KineDatabase.open(copy.database(), path.toString())) {
            reader.accept(database);
            return new EtcdFile(Kind.DATABASE, database.toEtcd(options.temporaryDirectory()), remarks);
        }
    }

    private EtcdFile database(BoltFile bolt) {
        remarkOnChecksum(bolt);
        return new EtcdFile(bolt.hasTrailer() ? Kind.SNAPSHOT : Kind.DATABASE, bolt, remarks);
    }

    /** Names other file formats in the message, so that nobody deletes an intact copy as a corrupt database. */
    private void requireDatabase(FileFormat signature) {
        String quoted = Shell.word(path.toString());
        switch (signature) {
            case XZ ->
                throw new Problem(ExitCode.FAILED, EtcdFileMessage.PACKED, path, "xz -dc " + quoted + " > snapshot.db");
            case BZIP2 ->
                throw new Problem(
                        ExitCode.FAILED, EtcdFileMessage.PACKED, path, "bzip2 -dc " + quoted + " > snapshot.db");
            case SEVEN_ZIP -> throw new Problem(ExitCode.FAILED, EtcdFileMessage.PACKED, path, "7z x " + quoted);
            case SQLITE -> throw new Problem(ExitCode.FAILED, EtcdFileMessage.SQLITE, path);
            case TEXT -> throw new Problem(ExitCode.FAILED, EtcdFileMessage.TEXT, path);
            case BOLT, UNKNOWN, GZIP, ZSTANDARD, ZIP, TAR -> {
                // Opening it reports the details.
            }
        }
    }

    static FileFormat signature(Path file) {
        if (!Files.isRegularFile(file)) {
            return FileFormat.UNKNOWN;
        }
        try (var in = new BufferedInputStream(Files.newInputStream(file))) {
            return FileFormat.of(in);
        } catch (IOException notReadable) {
            // Opening it reports the reason.
            return FileFormat.UNKNOWN;
        }
    }

    /**
     * Finds the only snapshot in a directory, such as a backup by Kubespray or OpenShift. A compressed one is used if
     * there is no other. If there is also a data directory, the snapshot is only used if that has no keys, because
     * {@code etcdctl backup} copies only etcd 2 data.
     *
     * @throws Problem if there are several snapshots
     */
    private Optional<EtcdFileOpener> snapshotInside() {
        List<Path> snapshots = snapshots();
        if (snapshots.isEmpty() || MemberDirectory.hasKeys(path)) {
            return Optional.empty();
        }
        if (snapshots.size() > 1) {
            String some =
                    snapshots.stream().limit(MOST_NAMED).map(Path::toString).collect(Collectors.joining(", "));
            throw new Problem(ExitCode.USAGE, EtcdFileMessage.SEVERAL_IN_DIRECTORY, path, snapshots.size(), some);
        }
        return Optional.of(new EtcdFileOpener(snapshots.getFirst(), options, onKine));
    }

    private List<Path> snapshots() {
        List<Path> files;
        try (Stream<Path> inside = Files.list(path)) {
            files = inside.sorted().toList();
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, EtcdFileMessage.ARCHIVE_UNREADABLE, path, FileFailure.reason(e));
        }
        List<Path> databases = files.stream()
                .filter(file -> signature(file) == FileFormat.BOLT
                        || (file.endsWith("state.db") && signature(file) == FileFormat.SQLITE))
                .toList();
        return databases.isEmpty()
                ? files.stream().filter(file -> signature(file).isPacked()).toList()
                : databases;
    }

    private EtcdFile member() {
        var directory = MemberDirectory.of(path);
        BoltFile own = BoltFile.open(directory.db(), options.force());
        return closingOnFailure(own, () -> {
            BoltFile base = newest(own, directory);
            remarkOnChecksum(base);
            if (directory.hasV2Keys(base)) {
                remarks.add(LocalizedMessage.of(EtcdFileMessage.OLD_KEYS, path));
            }
            if (!directory.hasLog()) {
                remarks.add(LocalizedMessage.of(EtcdFileMessage.NO_LOG, path));
                return new EtcdFile(Kind.MEMBER, base, remarks);
            }
            return closingOnFailure(base, () -> replayed(base, directory));
        });
    }

    /** Returns the database that etcd would use when it starts; closes the member's own if it is another one. */
    private BoltFile newest(BoltFile own, MemberDirectory directory) {
        Optional<Path> received = directory.databaseFromLeader(own);
        if (received.isEmpty()) {
            return own;
        }
        BoltFile newer = BoltFile.open(received.get(), options.force());
        own.close();
        remarks.add(LocalizedMessage.of(EtcdFileMessage.RECEIVED_DB, received.get()));
        return newer;
    }

    /** Returns the newest database, or the member's own if corruption prevents a comparison. */
    private BoltFile newestReadable(BoltFile own, MemberDirectory directory) {
        try {
            return newest(own, directory);
        } catch (Problem problem) {
            if (problem.exitCode() != ExitCode.CORRUPT) {
                throw problem;
            }
            return own;
        }
    }

    private EtcdFile replayed(BoltFile base, MemberDirectory directory) {
        Replay.Result result = Replay.run(base, directory.wal(), options.uncommitted(), options.temporaryDirectory());
        Replay.Report report = result.report();
        remarkOnLog(report);
        if (result.file().isEmpty()) {
            return new EtcdFile(Kind.MEMBER, base, remarks, Optional.of(report), Optional.empty());
        }
        base.close();
        return new EtcdFile(
                Kind.MEMBER, result.file().get(), remarks, Optional.of(report), Optional.of(Path.of(base.name())));
    }

    private void remarkOnChecksum(BoltFile bolt) {
        if (bolt.hasOddSize()) {
            remarks.add(LocalizedMessage.of(EtcdFileMessage.ODD_SIZE, path, bolt.contentSize()));
        } else if (!bolt.hasTrailer()) {
            remarks.add(LocalizedMessage.of(EtcdFileMessage.NO_CHECKSUM, path));
        }
    }

    private void remarkOnLog(Replay.Report report) {
        if (report.to() > report.from()) {
            remarks.add(LocalizedMessage.of(
                    EtcdFileMessage.LOG_APPLIED, report.requests(), report.from() + 1, report.to(), report.refused()));
        }
        if (report.truncated()) {
            remarks.add(LocalizedMessage.of(EtcdFileMessage.LOG_CUT, report.last(), report.from()));
        }
        if (report.uncommitted() > 0 && report.voters() > 1) {
            remarks.add(LocalizedMessage.of(EtcdFileMessage.LOG_UNCOMMITTED, report.uncommitted(), report.commit()));
        }
        if (report.leftOut() > 0) {
            remarks.add(
                    LocalizedMessage.of(EtcdFileMessage.LOG_LEFT_OUT, report.leftOut(), report.to(), report.voters()));
        }
        if (!report.withoutPassword().isEmpty()) {
            remarks.add(
                    LocalizedMessage.of(EtcdFileMessage.LOG_PASSWORDS, String.join(", ", report.withoutPassword())));
        }
    }

    private static EtcdFile closingOnFailure(BoltFile bolt, Supplier<EtcdFile> opening) {
        boolean sound = false;
        try {
            EtcdFile file = opening.get();
            sound = true;
            return file;
        } finally {
            if (!sound) {
                bolt.close();
            }
        }
    }

    private static void requireIntact(BoltFile bolt) {
        BoltCheck check = BoltCheck.run(bolt, new RecordRules(bolt), 1);
        if (!check.faults().isEmpty()) {
            throw check.faults().getFirst().problem();
        }
    }
}
