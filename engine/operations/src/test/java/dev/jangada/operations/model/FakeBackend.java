package dev.jangada.operations.model;

import dev.jangada.filetree.remote.Listing;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.CreateResult;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.backend.TruncatedFileException;
import dev.jangada.repository.messages.RepositoryMessage;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;

/**
 * The way of one process to a {@link FakeDisk}.
 *
 * @param directory where the repository is on the disk: empty, or with a slash at its end
 * @param onCall is run before each call, and again after one that changes something; it throws if the process is killed
 * @param isJangada false for the checks, whose reads do not count as verification
 */
record FakeBackend(
        FakeDisk disk, String directory, FakeTime time, Runnable onCall, boolean isJangada, WrongAnswers answers)
        implements Backend {

    /** A backend whose answers are true. */
    FakeBackend(FakeDisk disk, String directory, FakeTime time, Runnable onCall, boolean isJangada) {
        this(disk, directory, time, onCall, isJangada, WrongAnswers.none());
    }

    WrongAnswers.Subject subject(FileKind kind, String call) {
        return new WrongAnswers.Subject(disk.path, directory, kind, call);
    }

    private List<FakeDisk.File> listed(FileKind kind, String call) {
        onCall.run();
        return answers.list(subject(kind, call), disk, shown -> shown.list(directory, kind));
    }

    @Override
    public String location() {
        return disk.path.resolve(directory).toString();
    }

    @Override
    public int connections() {
        return 1;
    }

    @Override
    public void save(Handle handle, Payload payload) {
        onCall.run();
        if (handle.kind() == FileKind.PACK && disk.freeBytes.addAndGet(-payload.length()) < 0) {
            disk.freeBytes.addAndGet(payload.length());
            throw new Problem(ExitCode.FAILED, RepositoryMessage.DISK_FULL, location());
        }
        disk.save(
                directory + handle.path(),
                new FakeDisk.File(handle, payload.bytes().clone(), now(), time.now()));
        if (handle.kind() == FileKind.STATUS && isJangada && directory.isEmpty()) {
            // The overview of a fleet reads these from the real directory.
            new LocalBackend(disk.path).save(handle, payload);
        }
        onCall.run();
    }

    @Override
    public CreateResult create(Handle handle, Payload payload) {
        if (disk.find(directory + handle.path()).isPresent()) {
            return CreateResult.EXISTED;
        }
        save(handle, payload);
        return CreateResult.CREATED;
    }

    private FakeDisk.File file(Handle handle, String call) {
        onCall.run();
        return disk.find(directory + handle.path())
                .filter(_ -> !answers.denies(subject(handle.kind(), call)))
                .orElseThrow(() -> new MissingFileException(handle, null));
    }

    @Override
    public byte[] load(Handle handle) {
        FakeDisk.File file = file(handle, "load");
        return read(file, 0, file.bytes.length);
    }

    @Override
    public byte[] load(Handle handle, long offset, int length) {
        return read(file(handle, "load"), (int) offset, length);
    }

    private byte[] read(FakeDisk.File file, int offset, int length) {
        String name = directory + file.handle.path();
        if (isJangada) {
            disk.loaded.add(name);
        }
        if (disk.isUnreadable(name)) {
            throw new Problem(ExitCode.FAILED, RepositoryMessage.CANNOT_READ, name, "Input/output error");
        }
        if (disk.isArchived(name)) {
            throw new Problem(ExitCode.CORRUPT, RepositoryMessage.FILE_ARCHIVED, file.handle, location());
        }
        if (offset + length > file.bytes.length) {
            throw new TruncatedFileException(file.handle, offset + length, file.bytes.length);
        }
        if (isJangada && length == file.bytes.length) {
            file.read = time.now();
        }
        return Arrays.copyOfRange(file.bytes, offset, offset + length);
    }

    @Override
    public long size(Handle handle) {
        return file(handle, "size").bytes.length;
    }

    @Override
    public Instant now() {
        return disk.hasOwnClock ? time.now() : time.instant();
    }

    @Override
    public void list(FileKind kind, Listing listing) {
        for (FakeDisk.File file : listed(kind, "list")) {
            listing.file(file.handle.name(), file.bytes.length);
            if (disk.isArchived(directory + file.handle.path())) {
                listing.archived(file.handle.name(), "GLACIER");
            }
        }
    }

    @Override
    public Map<String, Instant> modificationTimes(FileKind kind) {
        return listed(kind, "times").stream().collect(Collectors.toMap(file -> file.handle.name(), file -> file.saved));
    }

    @Override
    public void remove(Handle handle) {
        checkDeletePermission(Set.of(handle.kind())).ifPresent(refusal -> {
            throw refusal;
        });
        try {
            onCall.run();
            disk.remove(directory + handle.path());
            onCall.run();
        } catch (CancellationException killed) {
            // The kernel releases the file locks of a dead process. In this process, only a refused deletion does that.
            throw handle.kind() == FileKind.LOCK
                    ? new Problem(killed, ExitCode.FAILED, RepositoryMessage.NOT_ALLOWED, handle)
                    : killed;
        }
    }

    @Override
    public Optional<Problem> checkDeletePermission(Set<FileKind> kinds) {
        return disk.isAppendOnly && !kinds.equals(Set.of(FileKind.LOCK))
                ? Optional.of(new Problem(ExitCode.FAILED, RepositoryMessage.NOT_ALLOWED, location()))
                : Optional.empty();
    }

    @Override
    public Backend nested(String name) {
        return new FakeBackend(disk, directory + name + "/", time, onCall, isJangada, answers);
    }

    @Override
    public void close() {}
}
