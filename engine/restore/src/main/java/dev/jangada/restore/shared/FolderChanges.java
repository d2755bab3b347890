package dev.jangada.restore.shared;

import dev.jangada.files.PrivateFiles;
import dev.jangada.files.journal.JournalFolder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * What has changed in the folder of an operation. The entries of the ZIP archive are named {@code OFFSET/PATH}, or {@code deleted/PATH}.
 *
 * @param files the state of the folder after these changes
 */
@SuppressWarnings("ArrayRecordComponent") // It is only passed on.
record FolderChanges(byte[] zip, Map<String, FileState> files) {

    /** etcd is no place for more. */
    static final long MAX_BYTES = 32 << 20;

    private static final String DELETED = "deleted";

    record FileState(long size, FileTime modified) {}

    /**
     * Reads the changes. Journals may grow meanwhile.
     *
     * @param known the {@link #files} of earlier changes
     * @return empty if the folder has more than {@link #MAX_BYTES}
     */
    static Optional<FolderChanges> since(Map<String, FileState> known, JournalFolder folder) throws IOException {
        Map<String, FileState> files = scan(folder.path());
        if (files.values().stream().mapToLong(FileState::size).sum() > MAX_BYTES) {
            return Optional.empty();
        }
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (var file : files.entrySet()) {
                FileState before = known.get(file.getKey());
                FileState now = file.getValue();
                if (!now.equals(before)) {
                    Path path = folder.path().resolve(file.getKey());
                    boolean hasGrown = before != null
                            && before.size <= now.size
                            && path.endsWith(folder.journal().getFileName());
                    long offset = before != null && hasGrown ? before.size : 0;
                    zip.putNextEntry(new ZipEntry(offset + "/" + file.getKey()));
                    try (InputStream in = Files.newInputStream(path)) {
                        in.skipNBytes(offset);
                        zip.write(in.readNBytes((int) (now.size - offset)));
                    }
                }
            }
            for (String name : known.keySet()) {
                if (!files.containsKey(name)) {
                    zip.putNextEntry(new ZipEntry(DELETED + "/" + name));
                }
            }
        }
        return Optional.of(new FolderChanges(bytes.toByteArray(), files));
    }

    private static Map<String, FileState> scan(Path folder) throws IOException {
        var files = new TreeMap<String, FileState>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.toList()) {
                BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
                // Closing any channel to a lock file would release the lock.
                if (found.isRegularFile() && !file.endsWith("lock") && !file.endsWith(SharedState.FILE)) {
                    files.put(
                            folder.relativize(file).toString(), new FileState(found.size(), found.lastModifiedTime()));
                }
            }
        }
        return files;
    }

    /** Makes the changes of an archive in a directory that has got all earlier ones. */
    static void apply(byte[] archive, Path directory) throws IOException {
        try (var zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String[] name = entry.getName().split("/", 2);
                Path file = directory.resolve(name[1]).normalize();
                if (!file.startsWith(directory)) {
                    throw new IOException(entry.getName());
                }
                if (name[0].equals(DELETED) || name[0].equals("0")) {
                    Files.deleteIfExists(file);
                }
                if (!name[0].equals(DELETED)) {
                    append(zip, file, Long.parseLong(name[0]));
                }
            }
        }
    }

    private static void append(InputStream bytes, Path file, long offset) throws IOException {
        PrivateFiles.createDirectories(Objects.requireNonNull(file.getParent()));
        try (FileChannel out = PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            if (out.size() != offset) {
                throw new IOException(file.getFileName() + " lacks earlier changes");
            }
            bytes.transferTo(Channels.newOutputStream(out));
            out.force(false);
        }
    }
}
