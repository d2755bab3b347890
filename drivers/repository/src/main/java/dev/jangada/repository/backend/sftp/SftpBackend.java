package dev.jangada.repository.backend.sftp;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.CreateResult;
import dev.jangada.repository.backend.DiskReserve;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.PacksInProgress;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.backend.TemporaryName;
import dev.jangada.repository.backend.TruncatedFileException;
import dev.jangada.repository.messages.RepositoryMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.sshd.sftp.client.SftpClient.Attributes;
import org.apache.sshd.sftp.client.SftpClient.DirEntry;
import org.apache.sshd.sftp.common.SftpConstants;
import org.apache.sshd.sftp.common.SftpException;
import org.jspecify.annotations.Nullable;

/**
 * Stores a repository in a directory of an SFTP server, as {@link dev.jangada.repository.backend.LocalBackend} does on a disk: with the
 * same temporary names, modes and reserve. It uses OpenSSH's extensions where the server has them:
 *
 * <ul>
 *   <li>Without {@code posix-rename}, a file with other content is deleted just before its replacement is renamed.
 *   <li>Without {@code fsync}, the server decides when a file reaches its disk.
 *   <li>Without {@code statvfs}, a full disk is reported like any other failure to write.
 * </ul>
 *
 * <p>Does not retry; wrap it in a {@link dev.jangada.repository.backend.RetryingBackend}.
 */
public final class SftpBackend implements Backend {

    /** Calls share one connection, and mostly wait for round trips. */
    private static final int CONNECTIONS = 8;

    private static final int PARALLEL_LISTINGS = 64;

    /** A NAS may have to spin up its disks, or to sync a pack. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(2);

    private static final int MAX_REASON_LENGTH = 200;

    private static final int GROUP_READS = 0040;
    private static final int PRIVATE_FILE = 0600;
    private static final int PRIVATE_DIRECTORY = 0700;
    private static final int SHARED_DIRECTORY = 0770;

    private final SftpLocation location;
    private final SftpServer server;

    /** The repository that contains this one. */
    private final @Nullable SftpBackend outer;

    private final PacksInProgress nestedPacks = new PacksInProgress();
    private final AtomicBoolean isReserveChecked = new AtomicBoolean();

    /** Whether the file {@code config} was seen here, so that its absence means that the repository has gone away. */
    private volatile boolean isOpened;

    /** Whether the group may read the file {@code config}. */
    private volatile boolean isShared;

    /** Creates a backend for a directory, which need not exist yet. It connects when it is first used. */
    public SftpBackend(SftpLocation location) {
        this(location, MAX_SILENCE);
    }

    SftpBackend(SftpLocation location, Duration maxSilence) {
        this(location, new SftpServer(location, maxSilence), null);
    }

    private SftpBackend(SftpLocation location, SftpServer server, @Nullable SftpBackend outer) {
        this.location = location;
        this.server = server;
        this.outer = outer;
    }

    @Override
    public String location() {
        return location.toString();
    }

    @Override
    public int connections() {
        return CONNECTIONS;
    }

    @Override
    public void save(Handle handle, Payload payload) {
        if (handle.kind() == FileKind.CONFIG) {
            throw new IllegalArgumentException("the configuration is only created");
        }
        SftpFiles files = server.files();
        if (outer != null && handle.kind() == FileKind.PACK) {
            String outerPath = outer.location.path();
            outer.nestedPacks.during(payload, bytes -> {
                files.disk(outerPath)
                        .ifPresent(disk ->
                                DiskReserve.requireSpaceForOuter(location(), disk.total(), disk.free() - bytes));
                write(files, handle, payload, false);
            });
            return;
        }
        try {
            write(files, handle, payload, false);
        } catch (Problem e) {
            if (handle.kind() != FileKind.LOCK || e.message() != RepositoryMessage.DISK_FULL || !deleteReserve(files)) {
                throw e;
            }
            write(files, handle, payload, false);
        }
    }

    @Override
    public CreateResult create(Handle handle, Payload payload) {
        CreateResult result = write(server.files(), handle, payload, true);
        if (handle.kind() == FileKind.CONFIG) {
            isOpened = true;
        }
        return result;
    }

    private CreateResult write(SftpFiles files, Handle handle, Payload payload, boolean fresh) {
        String path = path(handle);
        String temporary = TemporaryName.of(path);
        try {
            writeNew(files, temporary, payload);
            if (fresh) {
                return link(files, temporary, path);
            }
            replace(files, temporary, path, payload);
            return CreateResult.CREATED;
        } catch (SftpException e) {
            // The disk is looked at while the part that was written still fills it.
            Problem problem = writeFailure(files, e, handle.path(), payload.length());
            files.attempt(SftpFiles.remove(temporary));
            throw problem;
        }
    }

    /** Directories are made when they turn out to be missing, which saves a round trip for every other file. */
    private void writeNew(SftpFiles files, String path, Payload payload) throws SftpException {
        int mode = isShared() ? PRIVATE_FILE | GROUP_READS : PRIVATE_FILE;
        try {
            files.write(path, payload, mode);
        } catch (SftpException e) {
            if (!SftpFiles.isMissing(e)) {
                throw e;
            }
            requirePresent(files);
            makeDirectory(files, parent(path));
            files.write(path, payload, mode);
        }
        grantToGroup(files, path, mode);
    }

    private void makeDirectory(SftpFiles files, String path) throws SftpException {
        int mode = isShared() ? SHARED_DIRECTORY : PRIVATE_DIRECTORY;
        try {
            files.change(parent(path), SftpFiles.makeDirectory(path, mode));
            grantToGroup(files, path, mode);
        } catch (SftpException e) {
            if (files.stat(path).isPresent()) {
                return;
            }
            if (!SftpFiles.isMissing(e) || parent(path).equals(path)) {
                throw e;
            }
            makeDirectory(files, parent(path));
            if (!files.attempt(SftpFiles.makeDirectory(path, mode))
                    && files.stat(path).isEmpty()) {
                throw e;
            }
            grantToGroup(files, path, mode);
        }
    }

    /** The server's umask may have removed the group's permissions. */
    private void grantToGroup(SftpFiles files, String path, int mode) throws SftpException {
        if (isShared()) {
            // Other bits, such as setgid, are kept.
            files.stat(path)
                    .filter(made -> (made.getPermissions() & mode) != mode)
                    .ifPresent(made -> files.attempt(SftpFiles.chmod(path, (made.getPermissions() | mode) & 07777)));
        }
    }

    private static void replace(SftpFiles files, String temporary, String path, Payload payload) throws SftpException {
        if (files.offers(SftpFiles.POSIX_RENAME)) {
            files.change(parent(path), SftpFiles.extended(SftpFiles.POSIX_RENAME, temporary, path));
            return;
        }
        try {
            files.change(parent(path), SftpFiles.rename(temporary, path));
        } catch (SftpException e) {
            if (files.stat(path).isEmpty()) {
                throw e;
            }
            if (Arrays.equals(files.read(path, Integer.MAX_VALUE), payload.bytes())) {
                // Others may rely on the file, so it must not be missing for a moment.
                files.attempt(SftpFiles.remove(temporary));
            } else {
                files.call(SftpFiles.remove(path));
                files.change(parent(path), SftpFiles.rename(temporary, path));
            }
        }
    }

    /** A hard link fails if the name exists. Renaming should too, but replaces the file on some servers. */
    private static CreateResult link(SftpFiles files, String temporary, String path) throws SftpException {
        if (files.offers(SftpFiles.HARDLINK)
                && files.attempt(SftpFiles.extended(SftpFiles.HARDLINK, temporary, path))) {
            files.change(parent(path), SftpFiles.remove(temporary));
            return CreateResult.CREATED;
        }
        if (files.stat(path).isEmpty()) {
            try {
                files.change(parent(path), SftpFiles.rename(temporary, path));
                return CreateResult.CREATED_NOT_ATOMICALLY;
            } catch (SftpException e) {
                if (files.stat(path).isEmpty()) {
                    throw e;
                }
            }
        }
        files.attempt(SftpFiles.remove(temporary));
        return CreateResult.EXISTED;
    }

    @Override
    public byte[] load(Handle handle) {
        SftpFiles files = server.files();
        try {
            byte[] bytes = files.read(
                    path(handle), handle.kind() == FileKind.STATUS ? FileKind.MAX_STATUS_BYTES : Integer.MAX_VALUE);
            if (handle.kind() == FileKind.CONFIG && !isOpened) {
                isShared = files.stat(path(handle))
                        .filter(config -> (config.getPermissions() & GROUP_READS) != 0)
                        .isPresent();
                isOpened = true;
            }
            return bytes;
        } catch (SftpException e) {
            throw readFailure(files, e, handle);
        }
    }

    @Override
    public byte[] load(Handle handle, long offset, int length) {
        SftpFiles files = server.files();
        try {
            byte[] bytes = files.read(path(handle), offset, length);
            if (bytes.length < length) {
                throw new TruncatedFileException(
                        handle, offset + length, bytes.length == 0 ? -1 : offset + bytes.length);
            }
            return bytes;
        } catch (SftpException e) {
            throw readFailure(files, e, handle);
        }
    }

    @Override
    public long size(Handle handle) {
        SftpFiles files = server.files();
        try {
            return files.attributes(path(handle)).getSize();
        } catch (SftpException e) {
            throw readFailure(files, e, handle);
        }
    }

    /** Returns the modification time of a new file, because SFTP has no request for the time. */
    @Override
    public Instant now() {
        SftpFiles files = server.files();
        String probe = probe(FileKind.LOCK);
        try {
            files.write(probe, Payload.of(List.of()), PRIVATE_FILE);
            return files.stat(probe).map(SftpBackend::modified).orElseGet(Instant::now);
        } catch (SftpException mayNotWrite) {
            return Instant.now();
        } finally {
            files.attempt(SftpFiles.remove(probe));
        }
    }

    private String probe(FileKind kind) {
        return location.resolve(kind.directory() + "/" + TemporaryName.of(FileKind.CONFIG.directory()));
    }

    @Override
    public void list(FileKind kind, Listing listing) {
        entries(
                kind,
                entry -> listing.file(entry.getFilename(), entry.getAttributes().getSize()));
    }

    @Override
    public Map<String, Instant> modificationTimes(FileKind kind) {
        var times = new HashMap<String, Instant>();
        entries(kind, entry -> times.put(entry.getFilename(), modified(entry.getAttributes())));
        return times;
    }

    private void entries(FileKind kind, Consumer<DirEntry> each) {
        if (kind == FileKind.CONFIG) {
            throw new IllegalArgumentException("there is only one configuration");
        }
        SftpFiles files = server.files();
        Workers.<String, List<DirEntry>>inOrder(
                kind == FileKind.PACK ? packDirectories(files) : List.of(kind.directory()),
                PARALLEL_LISTINGS,
                directory -> entries(files, directory),
                entries -> entries.stream()
                        .filter(entry -> Handle.isName(kind, entry.getFilename()))
                        .forEach(each));
    }

    private List<String> packDirectories(SftpFiles files) {
        return entries(files, FileKind.PACK.directory()).stream()
                .map(DirEntry::getFilename)
                .filter(name -> name.matches("[0-9a-f]{2}"))
                .map(name -> FileKind.PACK.directory() + "/" + name)
                .toList();
    }

    /** No directory means no files. */
    private List<DirEntry> entries(SftpFiles files, String directory) {
        try {
            return files.list(location.resolve(directory));
        } catch (SftpException e) {
            if (!SftpFiles.isMissing(e)) {
                throw readFailure(e, directory);
            }
            requirePresent(files);
            return List.of();
        }
    }

    @Override
    public void remove(Handle handle) {
        SftpFiles files = server.files();
        try {
            files.change(parent(path(handle)), SftpFiles.remove(path(handle)));
        } catch (SftpException e) {
            if (!SftpFiles.isMissing(e)) {
                throw writeFailure(files, e, handle.path(), 0);
            }
        }
        if (handle.kind() == FileKind.LOCK && !isReserveChecked.getAndSet(true)) {
            createReserve(files);
        }
    }

    /** A server that does not report its free space could not tell when the reserve is needed. */
    private void createReserve(SftpFiles files) {
        String reserve = location.resolve(DiskReserve.PATH);
        try {
            if (files.stat(reserve).isEmpty()
                    && files.disk(location.path())
                            .filter(disk -> !DiskReserve.isNearlyFull(disk.free()))
                            .isPresent()) {
                files.write(reserve, DiskReserve.content(), PRIVATE_FILE);
            }
        } catch (SftpException withoutReserve) {
            deleteReserve(files);
        }
    }

    private boolean deleteReserve(SftpFiles files) {
        isReserveChecked.set(false);
        return files.attempt(SftpFiles.remove(location.resolve(DiskReserve.PATH)));
    }

    /** A server that forbids deleting says so for a missing file too. Otherwise, a user who may write to a directory may delete its files. */
    @Override
    public Optional<Problem> checkDeletePermission(Set<FileKind> kinds) {
        SftpFiles files = server.files();
        return kinds.stream()
                .sorted()
                .filter(kind -> !mayDelete(files, probe(kind)))
                .findFirst()
                .map(kind ->
                        new Problem(ExitCode.FAILED, SftpMessage.SFTP_NO_REMOVAL, location.below(kind.directory())));
    }

    private static boolean mayDelete(SftpFiles files, String probe) {
        try {
            files.call(SftpFiles.remove(probe));
        } catch (SftpException e) {
            if (isDenied(e)) {
                return false;
            }
        }
        try {
            files.write(probe, Payload.of(List.of()), PRIVATE_FILE);
            files.call(SftpFiles.remove(probe));
            return true;
        } catch (SftpException e) {
            // Deleting also works on a full disk, and in a directory that does not exist.
            return !isDenied(e);
        }
    }

    @Override
    public void deleteLeftovers(Instant before) {
        SftpFiles files = server.files();
        var directories = new ArrayList<>(packDirectories(files));
        for (FileKind kind : FileKind.values()) {
            directories.add(kind == FileKind.CONFIG ? "." : kind.directory());
        }
        Workers.forEach(
                directories,
                PARALLEL_LISTINGS,
                directory -> entries(files, directory).stream()
                        .filter(entry -> TemporaryName.is(entry.getFilename())
                                && !entry.getFilename().contains("/")
                                && modified(entry.getAttributes()).isBefore(before))
                        .forEach(entry -> files.attempt(
                                SftpFiles.remove(location.resolve(directory + "/" + entry.getFilename())))));
        if (files.disk(location.path())
                .filter(disk -> DiskReserve.isNearlyFull(disk.free()))
                .isPresent()) {
            // A lock may have found its few bytes free, where the new index of a prune will not.
            deleteReserve(files);
        }
    }

    @Override
    public OptionalLong spaceForNested() {
        return server.files().disk(location.path()).stream()
                .mapToLong(disk -> DiskReserve.spaceForNested(disk.total(), disk.free()))
                .findFirst();
    }

    @Override
    public Backend nested(String directory) {
        return new SftpBackend(location.below(directory), server, this);
    }

    @Override
    public void close() {
        if (outer == null) {
            server.close();
        }
    }

    /** Fails if the repository has disappeared since it was opened, for example with the server's mount. It would look empty. */
    private void requirePresent(SftpFiles files) {
        try {
            if (outer != null) {
                outer.requirePresent(files);
            } else if (isOpened && files.stat(path(Handle.CONFIG)).isEmpty()) {
                throw new Problem(ExitCode.FAILED, RepositoryMessage.REPOSITORY_GONE, location);
            }
        } catch (SftpException e) {
            throw readFailure(e, Handle.CONFIG.path());
        }
    }

    private boolean isShared() {
        return isShared || (outer != null && outer.isShared());
    }

    private RuntimeException readFailure(SftpFiles files, SftpException e, Handle handle) {
        if (!SftpFiles.isMissing(e)) {
            return readFailure(e, handle.path());
        }
        if (handle.kind() != FileKind.CONFIG) {
            requirePresent(files);
        }
        return new MissingFileException(handle, e);
    }

    private Problem readFailure(SftpException e, String file) {
        return isDenied(e)
                ? new Problem(e, ExitCode.FAILED, SftpMessage.SFTP_DENIED, location.below(file))
                : new Problem(e, ExitCode.FAILED, RepositoryMessage.CANNOT_READ, location.below(file), reason(e));
    }

    private Problem writeFailure(SftpFiles files, SftpException e, String file, long bytes) {
        if (isDenied(e)) {
            return new Problem(e, ExitCode.FAILED, SftpMessage.SFTP_DENIED, location.below(file));
        }
        Optional<SftpFiles.Disk> disk = files.disk(location.path());
        if (disk.filter(SftpFiles.Disk::isReadOnly).isPresent()) {
            return new Problem(e, ExitCode.FAILED, RepositoryMessage.READ_ONLY, location);
        }
        // Other uploads that failed at the same time may have freed their space already.
        return isFull(e)
                        || disk.filter(known -> DiskReserve.isNearlyFull(known.free() - CONNECTIONS * bytes))
                                .isPresent()
                ? new Problem(e, ExitCode.FAILED, RepositoryMessage.DISK_FULL, location)
                : new Problem(e, ExitCode.FAILED, SftpMessage.SFTP_CANNOT_WRITE, location.below(file), reason(e));
    }

    private static boolean isDenied(SftpException e) {
        return e.getStatus() == SftpConstants.SSH_FX_PERMISSION_DENIED;
    }

    /** Some servers send these codes of later versions in version 3 too. OpenSSH reports a general failure. */
    private static boolean isFull(SftpException e) {
        return e.getStatus() == SftpConstants.SSH_FX_NO_SPACE_ON_FILESYSTEM
                || e.getStatus() == SftpConstants.SSH_FX_QUOTA_EXCEEDED
                || reason(e).contains("no space left");
    }

    /** The server's own words. */
    private static String reason(SftpException e) {
        String reason = Objects.toString(e.getMessage(), "").replaceAll("\\p{Cntrl}", " ");
        return reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH));
    }

    /** A file without a time never counts as old. */
    private static Instant modified(Attributes file) {
        return file.getModifyTime() == null
                ? Instant.now()
                : file.getModifyTime().toInstant();
    }

    private String path(Handle handle) {
        return location.resolve(handle.path());
    }

    private static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash < 0 ? "." : path.substring(0, Math.max(1, slash));
    }
}
