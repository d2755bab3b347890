package dev.jangada.operations.model;

import dev.jangada.concurrent.Workers;
import dev.jangada.etcd.storage.bolt.Page;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.FileVersion;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.UploadLock;
import dev.jangada.repository.backend.Versions;
import dev.jangada.repository.messages.RepositoryMessage;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The versions and object locks behind a {@link FakeDisk}, which holds the latest version of each file. {@code FakeBucketTest} compares it with real servers. */
final class FakeBucket {

    /** A version, or a delete marker if it has no file. */
    static final class Stored {

        final Handle handle;
        final long number;
        final Instant time;
        final Optional<FakeDisk.File> file;
        Optional<Instant> lockedUntil;

        Stored(Handle handle, long number, Instant time, Optional<FakeDisk.File> file, Optional<Instant> lockedUntil) {
            this.handle = handle;
            this.number = number;
            this.time = time;
            this.file = file;
            this.lockedUntil = lockedUntil;
        }

        boolean isLockedAt(Instant moment) {
            return lockedUntil.filter(moment::isBefore).isPresent();
        }
    }

    private static final int PAGE_FILES = 1000;

    private static final ThreadLocal<Optional<Instant>> UPLOAD_LOCK = ThreadLocal.withInitial(Optional::empty);

    /** Whether the server refuses to set locks, as for credentials without that permission. */
    volatile boolean refusesLocks;

    /** The requests so far, by their names. A listing takes one for each 1,000 files. */
    final Map<String, Long> requests = new ConcurrentHashMap<>();

    private final FakeDisk disk;
    private final FakeTime time;
    /** By path, the oldest first. Guarded by the disk. */
    private final NavigableMap<String, List<Stored>> paths = new TreeMap<>();

    private long versions;

    /** Turns a disk into a bucket. What it has so far is not locked. */
    FakeBucket(FakeDisk disk, FakeTime time) {
        this.disk = disk;
        this.time = time;
        disk.files().forEach((path, file) -> changed(path, file.handle, Optional.of(file)));
        disk.bucket = Optional.of(this);
    }

    /** Called by the disk. */
    void changed(String path, Handle handle, Optional<FakeDisk.File> file) {
        paths.computeIfAbsent(path, _ -> new ArrayList<>())
                .add(new Stored(handle, ++versions, time.now(), file, UPLOAD_LOCK.get()));
    }

    Map<String, List<Stored>> all() {
        synchronized (disk) {
            var copy = new TreeMap<String, List<Stored>>();
            paths.forEach((path, stored) -> copy.put(path, List.copyOf(stored)));
            return copy;
        }
    }

    /** Returns what puts the versions and their locks back as they are now. */
    Runnable saveState() {
        Map<String, List<Stored>> saved = all();
        Map<Stored, Optional<Instant>> locks = saved.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.toMap(one -> one, one -> one.lockedUntil));
        return () -> {
            paths.clear();
            saved.forEach((path, stored) -> paths.put(path, new ArrayList<>(stored)));
            locks.forEach((one, until) -> one.lockedUntil = until);
        };
    }

    /** Another disk with what is left if everything is deleted that the server allows at a time. */
    FakeDisk afterDeletion(Instant moment) {
        var left = new FakeDisk(disk.path, true);
        var bucket = new FakeBucket(left, time);
        all().forEach((path, stored) -> {
            var locked = new ArrayList<>(
                    stored.stream().filter(one -> one.isLockedAt(moment)).toList());
            locked.add(new Stored(stored.getFirst().handle, versions + 1, moment, Optional.empty(), Optional.empty()));
            bucket.paths.put(path, locked);
        });
        return left;
    }

    /** Adds versions and locks to a backend whose disk is a bucket. */
    static Backend around(Backend backend) {
        var fake = (FakeBackend) backend;
        return fake.disk()
                .bucket
                .map(bucket -> bucket.around(fake, Optional.empty()))
                .orElse(backend);
    }

    private Backend around(FakeBackend inner, Optional<UploadLock> lock) {
        return (Backend) Proxy.newProxyInstance(
                Backend.class.getClassLoader(), new Class<?>[] {Backend.class}, (_, method, arguments) -> {
                    Supplier<@Nullable Object> call = () -> invoke(inner, method, arguments);
                    count(inner, method.getName(), arguments == null ? "" : arguments[0]);
                    return switch (method.getName()) {
                        case "versions" -> Optional.of(new FakeVersions(inner));
                        case "lockingUploads" -> around(inner, Optional.of((UploadLock) arguments[0]));
                        case "nested" -> around((FakeBackend) inner.nested((String) arguments[0]), lock);
                        case "save", "create" ->
                            lock.isPresent() ? upload(inner, lock.get(), (Handle) arguments[0], call) : call.get();
                        default -> call.get();
                    };
                });
    }

    private void count(FakeBackend backend, String call, Object subject) {
        if (subject instanceof Handle handle) {
            requests.merge(call + " " + handle.kind(), 1L, Long::sum);
        } else if (subject instanceof FileKind kind) {
            long files = disk.list(backend.directory(), kind).size();
            requests.merge(call + " " + kind, Math.max(1, Math.ceilDiv(files, PAGE_FILES)), Long::sum);
        } else if (call.equals("now") || call.equals("checkDeletePermission")) {
            requests.merge(call, 1L, Long::sum);
        }
    }

    private static @Nullable Object invoke(Backend inner, Method method, Object[] arguments) {
        try {
            return method.invoke(inner, arguments);
        } catch (InvocationTargetException e) {
            Workers.throwIfAny(e.getCause());
            throw new IllegalStateException(e);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private @Nullable Object upload(Backend inner, UploadLock lock, Handle handle, Supplier<@Nullable Object> call) {
        var result = new AtomicReference<@Nullable Object>();
        lock.upload(inner, handle, until -> {
            if (until.isPresent() && refusesLocks) {
                throw denied("s3:PutObjectRetention");
            }
            UPLOAD_LOCK.set(until);
            try {
                result.set(call.get());
            } finally {
                UPLOAD_LOCK.remove();
            }
        });
        return result.get();
    }

    private Problem denied(String permission) {
        return new Problem(ExitCode.FAILED, RepositoryMessage.S3_DENIED, disk.path, permission, "the bucket");
    }

    /** The requests of one process about one of the two repositories. */
    private final class FakeVersions implements Versions {

        private final FakeBackend backend;

        FakeVersions(FakeBackend backend) {
            this.backend = backend;
        }

        private <T> T request(Supplier<T> work) {
            backend.onCall().run();
            requests.merge("versions and locks", 1L, Long::sum);
            synchronized (disk) {
                return work.get();
            }
        }

        private List<Stored> history(Handle handle) {
            return paths.getOrDefault(backend.directory() + handle.path(), List.of());
        }

        private Optional<Stored> find(FileVersion version) {
            return history(version.handle()).stream()
                    .filter(one -> Long.toString(one.number).equals(version.id()))
                    .findFirst();
        }

        private Stored require(FileVersion version) {
            return find(version).orElseThrow(() -> new MissingFileException(version.handle(), null));
        }

        @Override
        public Page list(FileKind kind, Optional<Position> from, int limit) {
            Page page = page(kind, from, limit);
            // Versions have no earlier state here, so a stale listing is a true one.
            List<FileVersion> shown =
                    backend.answers().list(backend.subject(kind, "versions"), disk, _ -> page.versions());
            return new Page(shown, page.next());
        }

        private Page page(FileKind kind, Optional<Position> from, int limit) {
            return request(() -> {
                String prefix = backend.directory() + kind.directory();
                var page = new ArrayList<FileVersion>();
                for (var entry : paths.subMap(from.map(Position::key).orElse(prefix), prefix + "~")
                        .entrySet()) {
                    long below = from.filter(at -> at.key().equals(entry.getKey()))
                            .map(at -> Long.parseLong(at.version()))
                            .orElse(Long.MAX_VALUE);
                    for (Stored one : entry.getValue().reversed()) {
                        if (one.number < below) {
                            page.add(listed(one, one.number == entry.getValue().getLast().number));
                            if (page.size() == limit) {
                                return new Page(
                                        page, Optional.of(new Position(entry.getKey(), Long.toString(one.number))));
                            }
                        }
                    }
                }
                return new Page(page, Optional.empty());
            });
        }

        private static FileVersion listed(Stored one, boolean isLatest) {
            byte[] bytes = one.file.map(file -> file.bytes).orElse(new byte[0]);
            var etag = new CRC32C();
            etag.update(bytes);
            return new FileVersion(
                    one.handle,
                    Long.toString(one.number),
                    one.time,
                    bytes.length,
                    Long.toString(etag.getValue()),
                    one.file.isEmpty(),
                    isLatest);
        }

        @Override
        public boolean isDeleted(Handle handle) {
            return request(() ->
                    !history(handle).isEmpty() && history(handle).getLast().file.isEmpty());
        }

        @Override
        public byte[] load(FileVersion version, long offset, int length) {
            return request(() ->
                    Arrays.copyOfRange(require(version).file.orElseThrow().bytes, (int) offset, (int) offset + length));
        }

        @Override
        public boolean areKept() {
            return true;
        }

        @Override
        public boolean canLock() {
            return true;
        }

        @Override
        public Optional<Lock> lockOf(FileVersion version) {
            return request(() -> require(version).lockedUntil.map(until -> new Lock(until, true)));
        }

        @Override
        public void replaceGovernanceLock(FileVersion version, Lock next) {
            throw new IllegalStateException("this bucket reports only compliance locks");
        }

        @Override
        public void lock(FileVersion version, Instant until) {
            request(() -> {
                if (refusesLocks || require(version).isLockedAt(until)) {
                    throw denied("s3:PutObjectRetention");
                }
                require(version).lockedUntil = Optional.of(until);
                return true;
            });
        }

        @Override
        public void delete(FileVersion version) {
            request(() -> {
                find(version).ifPresent(this::delete);
                return true;
            });
        }

        private void delete(Stored version) {
            if (version.isLockedAt(time.now())) {
                throw denied("s3:DeleteObjectVersion");
            }
            String path = backend.directory() + version.handle.path();
            List<Stored> history = history(version.handle);
            history.remove(version);
            disk.show(path, history.isEmpty() ? Optional.empty() : history.getLast().file);
            paths.remove(path, List.of());
        }

        @Override
        public Optional<Duration> expiry() {
            return Optional.empty();
        }
    }
}
