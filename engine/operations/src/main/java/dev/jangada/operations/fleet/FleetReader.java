package dev.jangada.operations.fleet;

import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.Workers;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.access.RepositoryChoice;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.access.UserSettings;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.fleet.document.RecorderDocument;
import dev.jangada.operations.fleet.document.StatusDocument;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.SharedBackends;
import dev.jangada.repository.backend.RetryPolicy;
import dev.jangada.repository.crypto.SigningKey;
import dev.jangada.repository.documents.StatusFile;
import dev.jangada.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Reads the status documents of clusters: one request for each, and another if it has a recorder. It opens no repository, contacts no
 * cluster and runs no program. A failure becomes a finding of its cluster. Thread-safe; keep it open to reuse connections.
 */
public final class FleetReader implements AutoCloseable {
    private static final int PARALLEL_READS = 32;

    /** If no read finishes for this long, another starts anyway, so that storage that hangs does not hide the other clusters. */
    private static final Duration STALL_TIMEOUT = Duration.ofMillis(10);

    private static final RetryPolicy RETRIES = RetryPolicy.silent(
            Backoff.doubling(Duration.ofMillis(50), Duration.ofMillis(100)).withRetries(2));

    private final UserSetup user;
    private final Duration timeout;
    private final Clock clock;
    private final SharedBackends backends = new SharedBackends();

    /** Platform threads, because a read from a file server that hangs would block the carrier of a virtual thread. */
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("fleet-", 0).factory());

    /** A cluster is not read again while an earlier read hangs, so that threads do not pile up in a server. */
    private final Map<FleetMember, Read> running = new ConcurrentHashMap<>();

    /**
     * Creates a reader.
     *
     * @param environment the user's environment variables
     * @param timeout how long to wait for each cluster
     */
    public FleetReader(Map<String, String> environment, Duration timeout, Clock clock) {
        var none = new UserSettings(Optional.empty(), environment, Notices.SILENT);
        this.user = new UserSetup(environment, none, Notices.SILENT, UserPrompt.NONE);
        this.timeout = timeout;
        this.clock = clock;
    }

    /**
     * Reads all clusters of a fleet.
     *
     * @throws Problem if the directory cannot be read or has no cluster
     */
    public Overview overview(Fleet fleet) {
        return Overview.of(read(fleet.members())).skipping(fleet.skipped());
    }

    /** Reads one cluster. Only an {@link Overview} reports shared repositories. */
    public MemberStatus read(FleetMember member) {
        return read(List.of(member)).getFirst();
    }

    /** Reads clusters in parallel, and returns them in the same order. */
    public List<MemberStatus> read(List<FleetMember> members) {
        return read(members, _ -> {});
    }

    /**
     * As {@link #read(List)}.
     *
     * @param early receives each row as soon as it is read, on any thread, even after the time limit
     */
    public List<MemberStatus> read(List<FleetMember> members, Consumer<MemberStatus> early) {
        long earliestDeadline = System.nanoTime() + timeout.toNanos();
        var turns = new Semaphore(PARALLEL_READS);
        var reads = new ArrayList<Read>();
        try {
            for (FleetMember member : members) {
                var _ = turns.tryAcquire(STALL_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
                var fresh = new Read(member);
                Read read = running.computeIfAbsent(member, _ -> fresh);
                var _ = read.result.whenComplete((_, _) -> turns.release()).thenAccept(early);
                if (read == fresh) {
                    threads.execute(read);
                }
                reads.add(read);
            }
            return await(reads, earliestDeadline);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while reading a fleet");
        }
    }

    /** A server that has answered no request within the time limit is not waited for again, however many clusters it has. */
    private static List<MemberStatus> await(List<Read> reads, long earliestDeadline) throws InterruptedException {
        var rows = new ArrayList<MemberStatus>();
        var isSilent = new HashMap<Object, Boolean>();
        for (Read read : reads) {
            boolean skipsWait = read.server.map(isSilent::get).orElse(false);
            rows.add(read.await(skipsWait ? 0 : read.deadline - System.nanoTime()));
            // A read from an earlier overview times out before the others have had their time.
            if (read.deadline - earliestDeadline >= 0 && !read.result.isDone() && read.server.isPresent()) {
                isSilent.computeIfAbsent(
                        read.server.get(),
                        _ -> reads.stream()
                                .noneMatch(other -> other.result.isDone() && other.server.equals(read.server)));
            }
        }
        return rows;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        backends.close();
    }

    /** What is equal for all locations on one server. */
    private static Optional<Object> server(RepositoryLocation location) {
        return switch (location) {
            case RepositoryLocation.Directory _ -> Optional.empty();
            case RepositoryLocation.Bucket(var bucket) -> Optional.of(bucket.endpoint());
            case RepositoryLocation.Sftp(var sftp) -> Optional.of(sftp.server());
            case RepositoryLocation.Rest(var rest) -> Optional.of(rest.origin());
            case RepositoryLocation.Rclone(var rclone) -> Optional.of(rclone.root());
        };
    }

    /** The same text for every way to write a location. */
    private static String identity(RepositoryLocation location) {
        if (location instanceof RepositoryLocation.Directory(Path path)) {
            try {
                return path.toRealPath().toString();
            } catch (IOException notCreatedYet) {
                return path.toAbsolutePath().normalize().toString();
            }
        }
        return location.toString().replaceFirst("^(\\w+:https://[^/]+):443/", "$1/");
    }

    /** The reading of one cluster. */
    private final class Read implements Runnable {
        private final FleetMember member;
        private final long deadline = System.nanoTime() + timeout.toNanos();
        private final CompletableFuture<MemberStatus> result = new CompletableFuture<>();
        private volatile Optional<String> repository = Optional.empty();
        private volatile Optional<Object> server = Optional.empty();

        Read(FleetMember member) {
            this.member = member;
        }

        @Override
        public void run() {
            MemberStatus status;
            try {
                status = status();
            } catch (Problem problem) {
                status = only(new MemberStatus.Finding(Health.UNKNOWN, problem.localized()));
            } catch (RuntimeException | Error bug) {
                result.completeExceptionally(bug);
                return;
            } finally {
                running.remove(member);
            }
            result.complete(status);
        }

        MemberStatus await(long nanos) throws InterruptedException {
            try {
                return result.get(nanos, TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                String place = repository.orElseGet(() -> member.settingsFile().toString());
                return only(MemberStatus.Finding.of(Health.UNKNOWN, FleetMessage.STATUS_LATE, place));
            } catch (ExecutionException e) {
                Workers.throwIfAny(e.getCause());
                throw new IllegalStateException(e);
            }
        }

        private MemberStatus only(MemberStatus.Finding finding) {
            return MemberStatus.only(member, clock.instant(), finding, repository);
        }

        private MemberStatus status() {
            Fleet.requireValidName(member.name());
            Settings settings = member.readSettings(user.folders());
            if (settings.repository().url().isEmpty()) {
                throw new Problem(ExitCode.USAGE, FleetMessage.MEMBER_WITHOUT_REPOSITORY, member.settingsFile());
            }
            RepositoryLocation location = RepositoryChoice.location(settings.repository(), user);
            repository = Optional.of(identity(location));
            server = server(location);
            Optional<SigningKey> key = member.statusKey(user.folders());
            Optional<StatusDocument> document =
                    load(location, StatusDocument.FILE, key).map(StatusDocument::parse);
            if (document.isEmpty()) {
                return only(MemberStatus.Finding.of(Health.DOWN, FleetMessage.STATUS_MISSING, location.toString()));
            }
            String expected = settings.cluster().name().orElseThrow();
            if (!document.get().cluster().equals(expected)) {
                throw new Problem(
                        ExitCode.FAILED,
                        FleetMessage.STATUS_OF_OTHER,
                        document.get().cluster(),
                        expected);
            }
            Instant now = clock.instant();
            var assessment = new Assessment(settings.schedule(), now);
            assessment.cluster(document.get(), location.toString());
            Optional<RecorderDocument> recorder = Optional.empty();
            if (document.get().hasRecorder()) {
                try {
                    recorder = load(location, RecorderDocument.FILE, key)
                            .map(RecorderDocument::parse)
                            .filter(known -> known.cluster().equals(expected));
                    recorder.ifPresent(assessment::recorder);
                } catch (Problem problem) {
                    assessment.unknown(problem);
                }
            }
            assessment.reported(document.get(), recorder);
            return new MemberStatus(
                    member, now, assessment.findings(), document, recorder, key.isPresent(), repository);
        }

        private Optional<String> load(RepositoryLocation location, String name, Optional<SigningKey> key) {
            Optional<StatusFile> file;
            try {
                file = backends.loadStatus(location, name, RETRIES);
            } catch (Problem e) {
                throw new Problem(e, e.exitCode(), FleetMessage.STATUS_UNREADABLE, e);
            }
            return file.map(found -> {
                if (!found.content().isEmpty() && key.isPresent() && !found.isSignedWith(key.get())) {
                    throw new Problem(ExitCode.CORRUPT, FleetMessage.STATUS_NOT_AUTHENTIC, name);
                }
                return found.content();
            });
        }
    }
}
