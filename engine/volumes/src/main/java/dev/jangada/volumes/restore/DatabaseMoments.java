package dev.jangada.volumes.restore;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.StoredData;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.wal.WalCatalog;
import dev.jangada.volumes.wal.WalChain;
import dev.jangada.volumes.wal.WalEnd;
import dev.jangada.volumes.wal.WalStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the log that takes each PostgreSQL server from its volume backup to a moment. It reads nothing until it is asked. Thread-safe. */
public final class DatabaseMoments {

    /** The time that selects a volume backup whose backup is gone is the second after its end. */
    private static final Duration NAMES_BACKUP = Duration.ofSeconds(1);

    /**
     * What a user has asked for.
     *
     * @param isExact whether an earlier state is wrong. Otherwise, the log is replayed as far as it goes up to that time
     * @param tolerance how much earlier the log may end even then
     */
    public record Target(Instant time, boolean isExact, Duration tolerance) {

        /** The last stored commit. */
        public static final Target NEWEST = new Target(Instant.MAX, false);

        public Target(Instant time, boolean isExact) {
            this(time, isExact, Duration.ZERO);
        }

        /** The revision before the deletion of a namespace is later than the last poll of its server, or its last confirmation if it was idle. */
        public static Target ofRevision(Instant time) {
            return new Target(time, true, Duration.ofSeconds(40));
        }
    }

    /** What a volume gets beyond its backup. */
    public sealed interface Outcome {}

    /** @param time it has the commits up to then */
    public record Replayed(StoredData.Replay replay, Instant time) implements Outcome {}

    /**
     * The log is followed, and does not lead to the moment.
     *
     * @param before how far it leads from the backup
     */
    public record Gap(Optional<Instant> before) implements Outcome {}

    /** The log, or that of the backup, is damaged. */
    public record Unreadable(Problem why) implements Outcome {}

    private record Route(StoredPostgres server, WalEnd from, WalChain chain, WalChain.Reach reach) {}

    private final VolumeStore store;
    private final Supplier<WalCatalog> logs;
    private final Target target;
    private final Supplier<Collection<VolumeBackup>> data;
    private final Map<String, Map<VolumeBackup, Outcome>> byNamespace = new HashMap<>();
    private @Nullable WalCatalog catalog;

    /** @param data the volume backups of the source */
    public DatabaseMoments(
            VolumeStore store, Supplier<WalCatalog> logs, Target target, Supplier<Collection<VolumeBackup>> data) {
        this.store = store;
        this.logs = logs;
        this.target = target;
        this.data = data;
    }

    /** Empty if the backup is restored as it is. */
    public synchronized Optional<Outcome> of(VolumeBackup backup) {
        return StoredPostgres.mayBeIn(backup)
                ? Optional.ofNullable(byNamespace
                        .computeIfAbsent(backup.name().namespace(), this::resolve)
                        .get(backup))
                : Optional.empty();
    }

    /** The same if a log is replayed. */
    public Optional<Replayed> replayed(VolumeBackup backup) {
        return of(backup).filter(Replayed.class::isInstance).map(Replayed.class::cast);
    }

    public Target target() {
        return target;
    }

    /** Whether a later moment gets only this backup, although the log of its server is stored for other times. */
    public synchronized boolean lacksLog(VolumeBackup backup) {
        return target.isExact()
                && StoredPostgres.mayBeIn(backup)
                && of(backup).isEmpty()
                && backup.summary().finished().plus(NAMES_BACKUP).isBefore(target.time())
                && catalog().streams().stream()
                        .anyMatch(stream -> stream.volume().equals(backup.name()));
    }

    /** Whether the server is known to have run after the end of a replay, beyond a gap. */
    public synchronized boolean hasRunSince(Replayed replayed) {
        WalStream last = catalog().stream(replayed.replay().stream()).orElseThrow();
        return catalog().streams().stream()
                .anyMatch(stream -> stream.volume().equals(last.volume())
                        && stream.system() == last.system()
                        && stream.began().isAfter(replayed.time())
                        && !stream.began().isAfter(target.time()));
    }

    private WalCatalog catalog() {
        if (catalog == null) {
            catalog = logs.get();
        }
        return catalog;
    }

    private Map<VolumeBackup, Outcome> resolve(String namespace) {
        List<WalStream> streams = catalog().streams().stream()
                .filter(stream -> stream.volume().namespace().equals(namespace)
                        && !stream.began().isAfter(target.time()))
                .toList();
        List<VolumeBackup> backups = streams.isEmpty()
                ? List.of()
                : data.get().stream()
                        .filter(backup -> backup.name().namespace().equals(namespace) && StoredPostgres.mayBeIn(backup))
                        .toList();
        var outcomes = new HashMap<VolumeBackup, Outcome>();
        var byStream = new HashMap<WalStream, List<Route>>();
        for (VolumeBackup backup : backups) {
            unlessDamaged(
                    List.of(backup),
                    outcomes,
                    () -> StoredPostgres.in(store, backup, backups)
                            .filter(server -> !backup.summary().finished().isAfter(target.time()))
                            .flatMap(server -> choose(server, streams, outcomes))
                            .ifPresent(route -> byStream.computeIfAbsent(
                                            route.chain().last(), _ -> new ArrayList<>())
                                    .add(route)));
        }
        byStream.values()
                .forEach(routes -> unlessDamaged(
                        routes.stream().map(route -> route.server().data()).toList(),
                        outcomes,
                        () -> replay(routes, outcomes)));
        return outcomes;
    }

    private static void unlessDamaged(List<VolumeBackup> backups, Map<VolumeBackup, Outcome> outcomes, Runnable work) {
        try {
            work.run();
        } catch (Problem problem) {
            if (problem.exitCode() != ExitCode.CORRUPT) {
                throw problem;
            }
            backups.forEach(backup -> outcomes.put(backup, new Unreadable(problem)));
        }
    }

    /** Notes a gap if there is no route. */
    private Optional<Route> choose(
            StoredPostgres server, List<WalStream> streams, Map<VolumeBackup, Outcome> outcomes) {
        VolumeName volume = server.data().name();
        List<WalChain> related = streams.stream()
                .filter(stream -> stream.system() == server.control().system())
                // At a moment at which two servers ran as primaries, each PVC gets what it had.
                .sorted(Comparator.comparing(
                        stream -> target.isExact() && !stream.volume().equals(volume)))
                .map(stream -> new WalChain(catalog(), stream))
                .filter(chain -> server.control().isStandby() || chain.includes(volume))
                .toList();
        if (related.isEmpty()) {
            return Optional.empty();
        }
        WalEnd from = server.isConsistent() ? server.end() : WalEnd.at(0);
        Optional<Instant> before = Optional.empty();
        for (WalChain chain : related) {
            Optional<WalChain.Reach> reach =
                    chain.after(from).filter(_ -> !server.isStandbyInBackupMode() || !chain.includes(volume));
            if (reach.filter(end -> !target.isExact()
                            || !end.until().plus(target.tolerance()).isBefore(target.time()))
                    .isPresent()) {
                return Optional.of(new Route(server, from, chain, reach.get()));
            }
            before = Stream.concat(before.stream(), reach.map(WalChain.Reach::until).stream())
                    .max(Comparator.naturalOrder());
        }
        if (target.isExact() && isFollowed(server.data(), related)) {
            var gap = new Gap(before.filter(server.data().summary().finished()::isBefore));
            Stream.of(server.data(), server.log()).forEach(backup -> outcomes.put(backup, gap));
        }
        return Optional.empty();
    }

    /** Before the oldest stored log, and once backups go on without one, a moment has the last backup, as for any other volume. */
    private boolean isFollowed(VolumeBackup backup, List<WalChain> related) {
        Instant finished = backup.summary().finished();
        List<Instant> stored = catalog().streams().stream()
                .filter(stream -> related.stream().anyMatch(chain -> chain.includes(stream.volume())))
                .flatMap(stream -> catalog().parts(stream).stream())
                .map(part -> part.span().until())
                .toList();
        return finished.plus(NAMES_BACKUP).isBefore(target.time())
                && stored.stream().anyMatch(time -> !time.isAfter(target.time()))
                && stored.stream().anyMatch(finished::isBefore);
    }

    /** All replicas end at the same LSN, because a standby that is ahead could not follow. */
    private void replay(List<Route> routes, Map<VolumeBackup, Outcome> outcomes) {
        Route last = Collections.max(
                routes, Comparator.comparingLong(route -> route.from().position()));
        WalChain chain = last.chain();
        long to = chain.lastCommit(last.from().position(), last.reach().position(), target.time());
        Instant time = Collections.min(List.of(target.time(), last.reach().until()));
        for (Route route : routes) {
            StoredPostgres server = route.server();
            if (route.reach().position() < to) {
                outcomes.put(server.data(), new Gap(Optional.of(route.reach().until())));
                continue;
            }
            for (VolumeBackup backup : List.of(server.data(), server.log())) {
                var replay = new StoredData.Replay(
                        chain.last().id(),
                        route.from().position(),
                        to,
                        Optional.of(server.dataDirectory()).filter(_ -> backup.equals(server.data())),
                        Optional.of(server.logDirectory()).filter(_ -> backup.equals(server.log())),
                        !chain.primaryAt(to).equals(server.data().name()));
                outcomes.put(backup, new Replayed(replay, Collections.max(List.of(time, backup.time()))));
            }
        }
    }
}
