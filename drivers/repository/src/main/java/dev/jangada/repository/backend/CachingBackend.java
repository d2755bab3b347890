package dev.jangada.repository.backend;

import dev.jangada.files.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * A local cache for index files, snapshots and packs of trees. It holds copies of the encrypted files. The cache
 * directory can be deleted at any time, even while in use. If it cannot be written, nothing is cached.
 *
 * <p>A cached index file or snapshot is verified against its name, which is its hash. Part of a pack is verified when
 * it is decrypted; {@link #invalidateCache} then drops a corrupt copy.
 *
 * <p>After a failed write to the cache, nothing more is cached. Parts of a pack are then fetched directly, because
 * fetching the whole pack for each part would be slow.
 */
public final class CachingBackend extends ForwardingBackend {

    private static final int STRIPES = 64;

    private final Path directory;
    private final Object[] stripes = new Object[STRIPES];
    private volatile boolean isWritable = true;

    /**
     * Wraps a backend, which is closed with this one.
     *
     * @param directory the cache directory of this repository; created when needed, with mode 0700
     */
    public CachingBackend(Backend inner, Path directory) {
        super(inner);
        this.directory = directory;
        Arrays.setAll(stripes, i -> new Object());
    }

    @Override
    public void save(Handle handle, Payload payload) {
        inner.save(handle, payload);
        if (isCacheable(handle)) {
            cache(handle, payload);
        }
    }

    @Override
    public byte[] load(Handle handle) {
        if (!isCacheable(handle)) {
            return inner.load(handle);
        }
        Optional<byte[]> copy = cached(handle);
        if (copy.isPresent()) {
            return copy.get();
        }
        byte[] bytes = inner.load(handle);
        if (hasNameOf(handle, bytes)) {
            cache(handle, Payload.of(bytes));
        }
        return bytes;
    }

    /** Fetches a whole pack of trees, because nearby parts are usually read next. */
    @Override
    public byte[] load(Handle handle, long offset, int length) {
        if (!isCacheable(handle)) {
            return inner.load(handle, offset, length);
        }
        return cached(handle, offset, length).orElseGet(() -> fetch(handle, offset, length));
    }

    private byte[] fetch(Handle handle, long offset, int length) {
        // One thread at a time for each file, so that it is fetched only once.
        synchronized (stripes[Math.floorMod(handle.hashCode(), STRIPES)]) {
            if (isWritable && !Files.isRegularFile(file(handle))) {
                byte[] all = inner.load(handle);
                if (hasNameOf(handle, all)) {
                    cache(handle, Payload.of(all));
                    if (offset + length > all.length) {
                        throw new TruncatedFileException(handle, offset + length, all.length);
                    }
                    return Arrays.copyOfRange(all, Math.toIntExact(offset), Math.toIntExact(offset + length));
                }
            }
        }
        return cached(handle, offset, length).orElseGet(() -> inner.load(handle, offset, length));
    }

    /** Also drops cached copies of files that no longer exist. */
    @Override
    public void list(FileKind kind, Listing listing) {
        var names = new HashSet<String>();
        inner.list(
                kind,
                Listing.of(
                        (name, size) -> {
                            names.add(name);
                            listing.file(name, size);
                        },
                        listing::archived));
        if (kind == FileKind.INDEX || kind == FileKind.SNAPSHOT || kind == FileKind.PACK) {
            deleteOthers(directory.resolve(kind.directory()), names);
        }
    }

    @Override
    public void remove(Handle handle) {
        inner.remove(handle);
        invalidateCache(handle);
    }

    @Override
    public boolean invalidateCache(Handle handle) {
        if (handle.kind() == FileKind.CONFIG) {
            return false;
        }
        try {
            return Files.deleteIfExists(file(handle));
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public Scope listingTwice() {
        return inner.listingTwice();
    }

    @Override
    public void expireListings() {
        inner.expireListings();
    }

    private static boolean isCacheable(Handle handle) {
        return switch (handle.kind()) {
            case INDEX, SNAPSHOT -> true;
            case PACK -> handle.treePack();
            case CONFIG, KEY, LOCK, RECENT, STATUS, RECORD, VOLUME_RECORD -> false;
        };
    }

    private Path file(Handle handle) {
        return directory.resolve(handle.path());
    }

    private Optional<byte[]> cached(Handle handle) {
        try {
            byte[] bytes = Files.readAllBytes(file(handle));
            if (hasNameOf(handle, bytes)) {
                return Optional.of(bytes);
            }
            invalidateCache(handle);
        } catch (IOException notKept) {
            return Optional.empty();
        }
        return Optional.empty();
    }

    private Optional<byte[]> cached(Handle handle, long offset, int length) {
        try (FileChannel in = FileChannel.open(file(handle))) {
            ByteBuffer part = ByteBuffer.allocate(length);
            while (part.hasRemaining()) {
                if (in.read(part, offset + part.position()) < 0) {
                    invalidateCache(handle);
                    return Optional.empty();
                }
            }
            return Optional.of(part.array());
        } catch (IOException notKept) {
            return Optional.empty();
        }
    }

    private static boolean hasNameOf(Handle handle, byte[] bytes) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(bytes);
            return handle.name().equals(HexFormat.of().formatHex(hash));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** Not synced to disk: a copy that a crash corrupts is detected and fetched again. */
    private void cache(Handle handle, Payload payload) {
        if (!isWritable) {
            return;
        }
        Path file = file(handle);
        Path folder = java.util.Objects.requireNonNull(file.getParent());
        Path temporary = folder.resolve(UUID.randomUUID().toString());
        try {
            PrivateFiles.createDirectories(folder);
            try (FileChannel out =
                    PrivateFiles.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                for (ByteBuffer buffer : payload.buffers()) {
                    while (buffer.hasRemaining()) {
                        out.write(buffer);
                    }
                }
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (NoSuchFileException deletedMeanwhile) {
            temporary.toFile().delete();
        } catch (IOException cannotKeep) {
            isWritable = cannotKeep instanceof ClosedByInterruptException;
            temporary.toFile().delete();
        }
    }

    private static void deleteOthers(Path folder, Set<String> names) {
        // Selected by name first, because reading the attributes of each file would take as long as the listing itself.
        try (var others =
                Files.newDirectoryStream(folder, file -> !names.contains(String.valueOf(file.getFileName())))) {
            for (Path other : others) {
                if (Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)) {
                    deleteOthers(other, names);
                } else {
                    other.toFile().delete();
                }
            }
        } catch (IOException | DirectoryIteratorException deletedMeanwhile) {
            return;
        }
    }
}
