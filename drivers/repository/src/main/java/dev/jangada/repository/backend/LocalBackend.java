package dev.jangada.repository.backend;

import static java.util.Objects.requireNonNull;

import dev.jangada.files.Directories;
import dev.jangada.files.FreeSpace;
import dev.jangada.files.PrivateFiles;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.repository.messages.RepositoryMessage;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores a repository in a directory, on a local disk or a network share. A file is written under a temporary name,
 * synced to disk and renamed; then the directory is synced.
 *
 * <p>Files have mode 0600 and directories 0700. If the group may read the file {@code config}, it also gets access to
 * every new file and directory, as in restic. Other files, such as {@code lost+found} or {@code .snapshot}, may exist
 * beside those of the repository.
 */
public final class LocalBackend implements Backend {

    private static final String MODE = "unix:mode";
    private static final int GROUP_READS = 0040;
    private static final int GROUP_WRITES = 0070;

    private static final int CONNECTIONS = 2;

    private static final int PIECE = 256 << 10;

    private final Path root;

    /** The repository that contains this one. It decides whether the disk is mounted, and what the group may do. */
    private final @Nullable LocalBackend outer;

    private final PacksInProgress nestedPacks = new PacksInProgress();

    /** Whether the file {@code config} was seen here, so that its absence means that the repository has gone away. */
    private volatile boolean isOpened;

    /** Creates a backend for a directory, which need not exist yet. */
    public LocalBackend(Path root) {
        this(root, null);
    }

    private LocalBackend(Path root, @Nullable LocalBackend outer) {
        this.root = root.toAbsolutePath().normalize();
        this.outer = outer;
    }

    @Override
    public String location() {
        return root.toString();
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
        if (outer != null && handle.kind() == FileKind.PACK) {
            File disk = outer.root.toFile();
            outer.nestedPacks.during(payload, bytes -> {
                DiskReserve.requireSpaceForOuter(location(), disk.getTotalSpace(), disk.getUsableSpace() - bytes);
                write(handle, payload, false);
            });
            return;
        }
        write(handle, payload, false);
    }

    @Override
    public CreateResult create(Handle handle, Payload payload) {
        CreateResult result = write(handle, payload, true);
        seen(handle);
        return result;
    }

    private void seen(Handle handle) {
        if (handle.kind() == FileKind.CONFIG) {
            isOpened = true;
        }
    }

    /**
     * Fails if the repository has disappeared since it was opened. After a lost mount it would look empty, its files would be reported as
     * missing, and new files would be written to the disk below the mount point.
     */
    private void requirePresent() {
        if (outer != null) {
            outer.requirePresent();
        } else if (isOpened && Files.notExists(file(Handle.CONFIG))) {
            throw new Problem(ExitCode.FAILED, RepositoryMessage.REPOSITORY_GONE, root);
        }
    }

    private RuntimeException readFailure(IOException e, Handle handle, Path file) {
        if (e instanceof NoSuchFileException && handle.kind() != FileKind.CONFIG) {
            requirePresent();
        }
        return LocalFailure.reading(e, handle, file);
    }

    private CreateResult write(Handle handle, Payload payload, boolean fresh) {
        if (handle.kind() != FileKind.CONFIG) {
            requirePresent();
        }
        Path file = file(handle);
        Path directory = directoryOf(file);
        Path temporary = temporary(file);
        try {
            if (fresh && Files.exists(file)) {
                return CreateResult.EXISTED;
            }
            makeDirectory(directory);
            try {
                writeForced(temporary, payload);
                grantToGroup(temporary, GROUP_READS);
                if (fresh) {
                    // Creating a hard link, unlike renaming, fails if the name exists.
                    try {
                        Files.createLink(file, temporary);
                        Files.delete(temporary);
                    } catch (FileAlreadyExistsException e) {
                        // NFS repeats a request whose response was lost, and then finds the link that the first one
                        // made.
                        return Files.isSameFile(file, temporary) ? CreateResult.CREATED : CreateResult.EXISTED;
                    } catch (UnsupportedOperationException | IOException noLinks) {
                        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
                        Directories.sync(directory);
                        return CreateResult.CREATED_NOT_ATOMICALLY;
                    }
                } else {
                    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
                }
                Directories.sync(directory);
                return CreateResult.CREATED;
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (IOException | RuntimeException e) {
            if (handle.kind() == FileKind.LOCK
                    && FileFailure.isFull(e, file)
                    && reserve().toFile().delete()) {
                return write(handle, payload, fresh);
            }
            throw LocalFailure.writing(e, file);
        }
    }

    private Path reserve() {
        return root.resolve(DiskReserve.PATH);
    }

    private void createReserve() {
        Path reserve = reserve();
        try {
            if (!Files.exists(reserve) && !isNearlyFull()) {
                writeForced(reserve, DiskReserve.content());
                grantToGroup(reserve, GROUP_READS);
            }
        } catch (IOException withoutReserve) {
            reserve.toFile().delete();
        }
    }

    private boolean isNearlyFull() throws IOException {
        return DiskReserve.isNearlyFull(FreeSpace.of(root));
    }

    private static void writeForced(Path file, Payload payload) throws IOException {
        try (FileChannel out = PrivateFiles.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (ByteBuffer buffer : payload.buffers()) {
                int end = buffer.limit();
                while (buffer.position() < end) {
                    // Java copies what it writes into a buffer that it keeps for the thread, so large writes are split.
                    buffer.limit(Math.min(end, buffer.position() + PIECE));
                    out.write(buffer);
                }
            }
            out.force(true);
        }
    }

    @Override
    public byte[] load(Handle handle) {
        Path file = file(handle);
        try {
            if (handle.kind() == FileKind.STATUS) {
                try (InputStream in = Files.newInputStream(file)) {
                    return in.readNBytes(FileKind.MAX_STATUS_BYTES);
                }
            }
            byte[] bytes = Files.readAllBytes(file);
            seen(handle);
            return bytes;
        } catch (IOException e) {
            throw readFailure(e, handle, file);
        }
    }

    @Override
    public byte[] load(Handle handle, long offset, int length) {
        Path file = file(handle);
        byte[] bytes = new byte[length];
        try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ)) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            while (buffer.hasRemaining()) {
                if (in.read(buffer, offset + buffer.position()) < 0) {
                    throw new TruncatedFileException(handle, offset + length, in.size());
                }
            }
            return bytes;
        } catch (IOException e) {
            throw readFailure(e, handle, file);
        }
    }

    @Override
    public long size(Handle handle) {
        Path file = file(handle);
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw readFailure(e, handle, file);
        }
    }

    /** Returns the modification time of a new file, because a file server has its own clock. */
    @Override
    public Instant now() {
        Path probe = temporary(root.resolve(FileKind.LOCK.directory()).resolve(FileKind.CONFIG.directory()));
        try {
            Files.createFile(probe);
            return Files.getLastModifiedTime(probe).toInstant();
        } catch (IOException mayNotWrite) {
            return Instant.now();
        } finally {
            probe.toFile().delete();
        }
    }

    private static Path temporary(Path file) {
        return directoryOf(file).resolve(TemporaryName.of(String.valueOf(file.getFileName())));
    }

    @Override
    public void list(FileKind kind, Listing listing) {
        if (kind == FileKind.CONFIG) {
            throw new IllegalArgumentException("there is only one configuration");
        }
        Path directory = root.resolve(kind.directory());
        try {
            if (kind == FileKind.PACK) {
                for (Path prefix : packDirectories()) {
                    listDirectory(kind, prefix, listing);
                }
            } else {
                listDirectory(kind, directory, listing);
            }
        } catch (DirectoryIteratorException e) {
            throw LocalFailure.reading(requireNonNull(e.getCause()), Handle.CONFIG, directory);
        } catch (IOException e) {
            throw LocalFailure.reading(e, Handle.CONFIG, directory);
        }
        requirePresent();
    }

    @Override
    public Map<String, Instant> modificationTimes(FileKind kind) {
        Map<String, Instant> times = new HashMap<>();
        list(kind, (name, size) -> {
            Path file = file(Handle.of(kind, name));
            try {
                times.put(name, Files.getLastModifiedTime(file).toInstant());
            } catch (NoSuchFileException removedMeanwhile) {
                return;
            } catch (IOException e) {
                throw LocalFailure.reading(e, Handle.of(kind, name), file);
            }
        });
        return times;
    }

    /** The existing pack directories, {@code data/00} to {@code data/ff}. */
    private List<Path> packDirectories() throws IOException {
        try (DirectoryStream<Path> found =
                Files.newDirectoryStream(root.resolve(FileKind.PACK.directory()), "[0-9a-f][0-9a-f]")) {
            var directories = new ArrayList<Path>();
            found.forEach(directories::add);
            return directories;
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    private static void listDirectory(FileKind kind, Path directory, Listing listing) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                String name = String.valueOf(file.getFileName());
                if (Handle.isName(kind, name)) {
                    long size = sizeOrNone(file);
                    if (size >= 0) {
                        listing.file(name, size);
                    }
                }
            }
        } catch (NoSuchFileException e) {
            // restic creates all directories at once, other clients only when needed: no directory means no files.
            return;
        }
    }

    /** Returns -1 for a file that was removed in the meantime. */
    private static long sizeOrNone(Path file) throws IOException {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).size();
        } catch (NoSuchFileException removedMeanwhile) {
            return -1;
        }
    }

    @Override
    public void remove(Handle handle) {
        Path file = file(handle);
        try {
            Files.delete(file);
            Directories.sync(directoryOf(file));
            if (handle.kind() == FileKind.LOCK) {
                createReserve();
            }
        } catch (NoSuchFileException gone) {
            return;
        } catch (IOException e) {
            throw LocalFailure.writing(e, file);
        }
    }

    /** A user who may write to a directory may delete its files. */
    @Override
    public Optional<Problem> checkDeletePermission(Set<FileKind> kinds) {
        return kinds.stream()
                .sorted()
                .map(kind -> root.resolve(kind.directory()))
                .flatMap(directory -> LocalFailure.deletionProblem(directory).stream())
                .findFirst();
    }

    @Override
    public void deleteLeftovers(Instant before) {
        try {
            var directories = new ArrayList<>(packDirectories());
            directories.add(root);
            for (FileKind kind : EnumSet.complementOf(EnumSet.of(FileKind.CONFIG, FileKind.PACK))) {
                directories.add(root.resolve(kind.directory()));
            }
            for (Path directory : directories) {
                tidy(directory, before);
            }
            if (isNearlyFull()) {
                // A lock may have found its few bytes free, where the new index of a prune will not.
                reserve().toFile().delete();
            }
        } catch (DirectoryIteratorException e) {
            throw LocalFailure.writing(requireNonNull(e.getCause()), root);
        } catch (IOException e) {
            throw LocalFailure.writing(e, root);
        }
    }

    private static void tidy(Path directory, Instant before) throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(directory, file -> TemporaryName.is(String.valueOf(file.getFileName())))) {
            for (Path file : files) {
                deleteIfOlder(file, before);
            }
        } catch (NoSuchFileException noneYet) {
            return;
        }
    }

    private static void deleteIfOlder(Path file, Instant moment) throws IOException {
        try {
            if (Files.getLastModifiedTime(file).toInstant().isBefore(moment)) {
                Files.deleteIfExists(file);
            }
        } catch (NoSuchFileException hasItsNameNow) {
            return;
        }
    }

    @Override
    public OptionalLong spaceForNested() {
        File disk = root.toFile();
        return OptionalLong.of(DiskReserve.spaceForNested(disk.getTotalSpace(), disk.getUsableSpace()));
    }

    @Override
    public Backend nested(String directory) {
        return new LocalBackend(root.resolve(directory), this);
    }

    @Override
    public void close() {
        // No files are kept open.
    }

    private Path file(Handle handle) {
        return root.resolve(handle.path());
    }

    private static Path directoryOf(Path file) {
        return requireNonNull(file.getParent());
    }

    private void makeDirectory(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = directoryOf(directory);
        makeDirectory(parent);
        try {
            PrivateFiles.createDirectory(directory);
        } catch (FileAlreadyExistsException madeMeanwhile) {
            return;
        }
        grantToGroup(directory, GROUP_WRITES);
        Directories.sync(parent);
    }

    /**
     * Grants the group some permissions on a new file if it may read the repository. This is done after creation
     * because the umask could remove them. Other mode bits, such as setgid, are kept.
     */
    private void grantToGroup(Path path, int bits) {
        if (isShared()) {
            try {
                Files.setAttribute(path, MODE, (int) Files.getAttribute(path, MODE) | bits);
            } catch (IOException | UnsupportedOperationException decidedByTheFileSystem) {
                return;
            }
        }
    }

    private boolean isShared() {
        if (outer != null) {
            return outer.isShared();
        }
        try {
            return Files.getPosixFilePermissions(file(Handle.CONFIG)).contains(PosixFilePermission.GROUP_READ);
        } catch (IOException | UnsupportedOperationException notYetThere) {
            return false;
        }
    }
}
