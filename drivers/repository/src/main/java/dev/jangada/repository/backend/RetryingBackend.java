package dev.jangada.repository.backend;

import dev.jangada.problem.Problem;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Retries temporary failures of a backend; after the last attempt it throws a {@link Problem}. It also asks again where a wrong answer
 * would be taken for a loss, or for the permission to delete.
 */
public final class RetryingBackend extends ForwardingBackend {

    private static final Set<FileKind> OFTEN_ABSENT = EnumSet.of(FileKind.CONFIG, FileKind.LOCK, FileKind.STATUS);

    private final RetryPolicy policy;
    private final UnreadableFiles unreadable;

    /** How many callers want {@link #listingTwice}; shared with the nested storages. */
    private final AtomicInteger openScopes;

    private final SnapshotListing snapshots =
            new SnapshotListing(kind -> listed(kind, (_, _) -> {}), () -> times(FileKind.SNAPSHOT), this::now);

    /** Wraps a backend, which is closed with this one. */
    public RetryingBackend(Backend inner, RetryPolicy policy) {
        this(inner, policy, new AtomicInteger(), null);
    }

    private RetryingBackend(
            Backend inner, RetryPolicy policy, AtomicInteger openScopes, @Nullable UnreadableFiles outer) {
        super(inner);
        this.openScopes = openScopes;
        this.unreadable = new UnreadableFiles(inner, policy, outer);
        this.policy = policy;
    }

    @Override
    public void save(Handle handle, Payload payload) {
        snapshots.saving(
                handle,
                payload.length(),
                () -> trying(() -> {
                    inner.save(handle, payload);
                    return true;
                }));
    }

    /** An attempt whose response was lost may have created the file: an existing file with our content is ours. */
    @Override
    public CreateResult create(Handle handle, Payload payload) {
        return trying(attempt -> {
            CreateResult creation = inner.create(handle, payload);
            boolean ours = attempt > 1
                    && creation == CreateResult.EXISTED
                    && Arrays.equals(inner.load(handle), payload.bytes());
            return ours ? CreateResult.CREATED : creation;
        });
    }

    @Override
    public byte[] load(Handle handle) {
        return reading(handle, () -> inner.load(handle));
    }

    @Override
    public byte[] load(Handle handle, long offset, int length) {
        return reading(handle, () -> inner.load(handle, offset, length));
    }

    private byte[] reading(Handle handle, Supplier<byte[]> read) {
        return unreadable.read(handle, read, () -> confirmingAbsence(handle, read));
    }

    /** The files, here and in nested storages, that could not be read although others could. */
    public UnreadableFiles unreadable() {
        return unreadable;
    }

    @Override
    public long size(Handle handle) {
        return confirmingAbsence(handle, () -> inner.size(handle));
    }

    /** Most files are asked for because a listing or an index names them. Locks, status documents and the config are often absent. */
    private <T> T confirmingAbsence(Handle handle, Supplier<T> read) {
        try {
            return trying(read);
        } catch (MissingFileException e) {
            if (OFTEN_ABSENT.contains(handle.kind())) {
                throw e;
            }
            return trying(read);
        }
    }

    @Override
    public Scope listingTwice() {
        openScopes.incrementAndGet();
        return openScopes::decrementAndGet;
    }

    @Override
    public void expireListings() {
        snapshots.expire();
    }

    private int listings() {
        return openScopes.get() > 0 ? 2 : 1;
    }

    @Override
    public Map<String, Instant> modificationTimes(FileKind kind) {
        return kind == FileKind.SNAPSHOT ? snapshots.modificationTimes(listings() > 1) : times(kind);
    }

    private Map<String, Instant> times(FileKind kind) {
        var times = new HashMap<String, Instant>();
        for (int left = listings(); left > 0; left--) {
            times.putAll(trying(() -> inner.modificationTimes(kind)));
        }
        return times;
    }

    @Override
    public Instant now() {
        return trying(inner::now);
    }

    /**
     * Collects the complete list before passing it on, because a failed listing starts over. Takes about 150 bytes of
     * memory a file.
     */
    @Override
    public void list(FileKind kind, Listing listing) {
        if (kind == FileKind.PACK) {
            listed(kind, listing::archived).forEach(listing::file);
        } else {
            snapshots.list(kind, listings() > 1).forEach(listing::file);
        }
    }

    private Map<String, Long> listed(FileKind kind, BiConsumer<String, String> archived) {
        var files = new LinkedHashMap<String, Long>();
        for (int left = listings(); left > 0; left--) {
            trying(() -> {
                inner.list(kind, Listing.of(files::put, archived));
                return true;
            });
        }

        return files;
    }

    @Override
    public void remove(Handle handle) {
        snapshots.removing(
                handle,
                () -> trying(() -> {
                    inner.remove(handle);
                    return true;
                }));
    }

    /** Checks each kind separately: repeating all checks because one response was lost might never end. */
    @Override
    public Optional<Problem> checkDeletePermission(Set<FileKind> kinds) {
        var refused = EnumSet.noneOf(FileKind.class);
        for (FileKind kind : kinds) {
            if (trying(() -> inner.checkDeletePermission(EnumSet.of(kind))).isPresent()) {
                refused.add(kind);
            }
        }
        return refused.isEmpty() ? Optional.empty() : trying(() -> inner.checkDeletePermission(refused));
    }

    @Override
    public void prepare() {
        trying(() -> {
            inner.prepare();
            return true;
        });
    }

    @Override
    public Optional<Problem> checkRecentFiles() {
        return trying(inner::checkRecentFiles);
    }

    @Override
    public boolean invalidateCache(Handle handle) {
        return inner.invalidateCache(handle);
    }

    @Override
    public void deleteLeftovers(Instant before) {
        trying(() -> {
            inner.deleteLeftovers(before);
            return true;
        });
    }

    @Override
    public OptionalLong spaceForNested() {
        return trying(inner::spaceForNested);
    }

    @Override
    public Backend nested(String directory) {
        return new RetryingBackend(inner.nested(directory), policy, openScopes, unreadable);
    }

    @Override
    public Optional<Versions> versions() {
        return inner.versions().map(versions -> new RetryingVersions(versions, policy, location()));
    }

    private <T> T trying(Supplier<T> call) {
        return trying(attempt -> call.get());
    }

    private <T> T trying(IntFunction<T> call) {
        return policy.call(inner.location(), call);
    }
}
