package dev.jangada.etcd.storage;

import com.github.luben.zstd.ZstdIOException;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.jangada.etcd.storage.bolt.BoltFile;
import dev.jangada.etcd.storage.bolt.BoltWriteFailure;
import dev.jangada.files.FileFormat;
import dev.jangada.files.TemporaryFile;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.archivers.ArchiveException;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.jspecify.annotations.Nullable;

/**
 * Finds and unpacks an etcd database that is compressed with gzip or Zstandard, or in a zip or tar archive. It is
 * unpacked to a temporary file without a name.
 */
final class Archive {

    private static final int BUFFER = 1 << 16;

    /** Maximum depth of nested archives. */
    private static final int MOST_LAYERS = 3;

    /** The names under which k3s and k0s keep and save their SQLite database. */
    private static final Pattern OF_KINE = Pattern.compile("(.*/)?(state|kine-state-backup)\\.db|");

    private final Path file;
    private final Path directory;
    private final List<LocalizedMessage> remarks;

    /** The database found so far, and its name in the archive; empty if it has none. */
    private @Nullable BoltFile found;

    private String name = "";

    /** The SQLite database and its log, as far as they were found, and the name of the database in the archive. */
    private @Nullable SqliteCopy sqlite;

    private @Nullable String sqliteName;

    private Archive(Path file, Path directory, List<LocalizedMessage> remarks) {
        this.file = file;
        this.directory = directory;
        this.remarks = remarks;
    }

    /**
     * Unpacks the database in an archive.
     *
     * @param directory where it is unpacked
     * @param remarks receives remarks about damage after the database
     * @throws Problem if there is no database, or several, or the archive is corrupt
     */
    static Unpacked open(Path file, Path directory, List<LocalizedMessage> remarks) {
        var archive = new Archive(file, directory, remarks);
        boolean sound = false;
        try {
            archive.read();
            sound = true;
        } catch (IOException e) {
            throw archive.problem(e);
        } finally {
            if (!sound && archive.found != null) {
                archive.found.close();
            }
            if (archive.sqlite != null && (!sound || archive.found != null || archive.sqliteName == null)) {
                archive.sqlite.close();
            }
        }
        if (archive.found != null) {
            return new Unpacked.Etcd(archive.found, isOfMember(archive.name));
        }
        if (archive.sqliteName != null) {
            return new Unpacked.Sqlite(archive.sqlite(), archive.sqliteName.endsWith("kine-state-backup.db"));
        }
        throw new Problem(ExitCode.FAILED, EtcdFileMessage.NO_DB_IN_ARCHIVE, file);
    }

    /** A database from an archive. The caller closes it. */
    sealed interface Unpacked {

        /** @param ofMember whether it is a member's own file, archived with others of its data directory */
        record Etcd(BoltFile database, boolean ofMember) implements Unpacked {}

        /** @param isSelfContained whether SQLite itself has made the copy, so that it needs no write-ahead log */
        record Sqlite(SqliteCopy copy, boolean isSelfContained) implements Unpacked {}
    }

    /** Whether an entry is a member's own database file. */
    private static boolean isOfMember(String entry) {
        return entry.equals("snap/db") || entry.endsWith("/snap/db");
    }

    private void read() throws IOException {
        if (EtcdFileOpener.signature(file) == FileFormat.ZIP) {
            readZip();
            return;
        }
        try (var in = new BufferedInputStream(Files.newInputStream(file), BUFFER);
                BufferedInputStream plain = uncompressed(in)) {
            switch (FileFormat.of(plain)) {
                case BOLT -> found = unpack(plain);
                case GZIP, ZSTANDARD, ZIP, SQLITE -> take("", plain, 1);
                default -> readTar(plain);
            }
        }
    }

    private void readZip() throws IOException {
        try (var zip = new ZipFile(file.toFile())) {
            for (var entry : zip.stream().filter(each -> !each.isDirectory()).toList()) {
                try (InputStream in = zip.getInputStream(entry)) {
                    take(entry.getName(), in, 1);
                }
            }
        }
    }

    private void readTar(InputStream plain) throws IOException {
        var tar = new CheckedTarStream(plain);
        try {
            for (TarArchiveEntry entry = tar.nextFile(); entry != null; entry = tar.nextFile()) {
                take(entry.getName(), tar, 1);
            }
            // gzip has its checksum at the end.
            plain.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            if (found == null) {
                throw e;
            }
            // A complete database is useful even if the archive is damaged after it.
            remarks.add(LocalizedMessage.of(EtcdFileMessage.ARCHIVE_END_DAMAGED, file));
        }
    }

    /**
     * Unpacks an entry if it is a database. It may be compressed itself, for example in an archive of compressed
     * snapshots.
     *
     * @param layer the nesting depth
     */
    private void take(String entry, InputStream content, int layer) throws IOException {
        BufferedInputStream plain;
        FileFormat signature;
        try {
            plain = uncompressed(new BufferedInputStream(content));
            signature = FileFormat.of(plain);
        } catch (ZipException | ZstdIOException notWhatItLooksLike) {
            return;
        }
        if (signature == FileFormat.BOLT) {
            keep(entry, plain);
        } else if (signature == FileFormat.SQLITE && OF_KINE.matcher(entry).matches()) {
            if (sqliteName != null) {
                throw new Problem(ExitCode.USAGE, EtcdFileMessage.SEVERAL_IN_ARCHIVE, file, sqliteName, entry);
            }
            sqlite().writeDatabase(plain);
            sqliteName = entry;
        } else if (("/" + entry).endsWith("/state.db" + SqliteCopy.LOG_SUFFIX)) {
            sqlite().writeLog(plain);
        } else if (layer < MOST_LAYERS && signature == FileFormat.ZIP) {
            var zip = new ZipInputStream(plain);
            for (ZipEntry inner = zip.getNextEntry(); inner != null; inner = zip.getNextEntry()) {
                take(inner.getName(), zip, layer + 1);
            }
        } else if (layer < MOST_LAYERS && (signature == FileFormat.GZIP || signature == FileFormat.ZSTANDARD)) {
            take(entry, plain, layer + 1);
        }
    }

    /**
     * Prefers a snapshot, which was verified when it was taken, to a member's own file, which may have been copied
     * while etcd was running.
     */
    private void keep(String entry, InputStream content) throws IOException {
        if (entry.endsWith(".snap.db")) {
            return;
        }
        if (found != null) {
            if (isOfMember(entry)) {
                return;
            }
            if (!isOfMember(name)) {
                throw new Problem(ExitCode.USAGE, EtcdFileMessage.SEVERAL_IN_ARCHIVE, file, name, entry);
            }
        }
        BoltFile unpacked = unpack(content);
        if (found != null) {
            found.close();
        }
        found = unpacked;
        name = entry;
    }

    private SqliteCopy sqlite() {
        if (sqlite == null) {
            sqlite = new SqliteCopy(file, directory);
        }
        return sqlite;
    }

    private static BufferedInputStream uncompressed(BufferedInputStream in) throws IOException {
        return FileFormat.of(in) == FileFormat.ZSTANDARD
                ? new BufferedInputStream(new ZstdInputStreamNoFinalizer(in), BUFFER)
                : FileFormat.gunzipped(in);
    }

    private BoltFile unpack(InputStream content) throws IOException {
        try (TemporaryFile database = temporaryFile()) {
            copy(content, database.channel(), e -> BoltWriteFailure.temporary(e, directory, file.toString()));
            return BoltFile.map(database.channel(), file.toString());
        }
    }

    private TemporaryFile temporaryFile() {
        try {
            return TemporaryFile.in(directory);
        } catch (IOException e) {
            throw BoltWriteFailure.temporary(e, directory, file.toString());
        }
    }

    /**
     * Copies a stream, and tells errors of writing from those of reading.
     *
     * @throws IOException if the content cannot be read
     */
    static void copy(InputStream content, FileChannel channel, Function<IOException, Problem> cannotWrite)
            throws IOException {
        byte[] buffer = new byte[BUFFER];
        for (int read = content.read(buffer); read >= 0; read = content.read(buffer)) {
            ByteBuffer bytes = ByteBuffer.wrap(buffer, 0, read);
            try {
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
            } catch (IOException e) {
                throw cannotWrite.apply(e);
            }
        }
    }

    private Problem problem(IOException e) {
        String text = String.valueOf(e.getMessage());
        if (e instanceof ZipException && text.contains("encrypted")) {
            return new Problem(e, ExitCode.FAILED, EtcdFileMessage.ARCHIVE_ENCRYPTED, file);
        }
        if (CheckedTarStream.isTruncated(e)) {
            return new Problem(e, ExitCode.CORRUPT, EtcdFileMessage.ARCHIVE_CUT, file);
        }
        return e instanceof ArchiveException || e instanceof ZipException || e instanceof ZstdIOException
                ? new Problem(e, ExitCode.CORRUPT, EtcdFileMessage.ARCHIVE_DAMAGED, file)
                : new Problem(e, ExitCode.FAILED, EtcdFileMessage.ARCHIVE_UNREADABLE, file, FileFailure.reason(e));
    }
}
