package dev.jangada.volumes.follow;

import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.wal.RecentWal;
import dev.jangada.volumes.wal.WalCatalog;
import dev.jangada.volumes.wal.WalChain;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Follows every PostgreSQL primary that has a volume backup, folds its log, and asks for the backups that the log needs. */
public final class WalRecorder {

    private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SURVEY_INTERVAL = Duration.ofMinutes(1);

    /** Finding the selected PVCs lists all Pods of the cluster. */
    private static final Duration SELECTION_INTERVAL = Duration.ofMinutes(5);

    /** A new volume backup pauses the Pods of a namespace. */
    private static final Backoff BACKUP_PAUSES = Backoff.doubling(Duration.ofMinutes(1), Duration.ofHours(6));

    private static final Duration MIN_BACKUP_AGE = Duration.ofMinutes(15);

    /** The cluster. Methods throw a {@link Problem} if they fail. */
    public interface Servers {

        /** The PVCs that the settings select. */
        Collection<VolumeName> selected();

        /** Empty if no container runs on the PVC. */
        Optional<ServerFiles> open(VolumeName volume, String dataDirectory);

        /** Backs up the volumes of a namespace. */
        void backUp(String namespace);
    }

    /** Is called from several threads. */
    public interface Listener {

        /** A new stream has begun, or one was found. */
        void following(VolumeName volume);

        /** @param from up to when the log before it is stored */
        void gap(VolumeName volume, Instant from);

        /** The status may have another finding now. */
        void reported();

        /** A failure that lasts is reported once. */
        void warn(Problem warning);
    }

    private final Repository repository;
    private final String cluster;
    private final String tool;
    private final Clock clock;
    private final Servers servers;
    private final Listener listener;
    private final NewestBases bases;
    private final Map<VolumeName, FollowedServer> followed = new TreeMap<>();
    private final Map<VolumeName, NewestBases.Base> newest = new ConcurrentHashMap<>();
    private final Map<String, Backoff.Pauses> backupPauses = new HashMap<>();
    private final Map<String, Instant> nextBackup = new HashMap<>();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private Collection<VolumeName> selected = List.of();
    private Instant selectedAt = Instant.EPOCH;
    private Optional<FollowReport> report = Optional.empty();
    private Optional<Background<?>> backup = Optional.empty();

    public WalRecorder(
            Repository repository, String cluster, String tool, Clock clock, Servers servers, Listener listener) {
        this.repository = repository;
        this.cluster = cluster;
        this.tool = tool;
        this.clock = clock;
        this.servers = servers;
        this.listener = listener;
        this.bases = new NewestBases(repository, cluster);
    }

    /** Runs until the thread is interrupted. Failures of the cluster and the repository are warnings. */
    public void run() {
        StreamEnds ends = null;
        while (ends == null) {
            try {
                ends = new StreamEnds(repository, cluster);
            } catch (Problem problem) {
                warn("survey", FollowMessage.SURVEY_FAILED, problem);
                Backoff.sleep(SURVEY_INTERVAL);
            }
        }
        try (var folds = new Folds(repository, cluster, tool, ends, listener::warn)) {
            List<?> seen = List.of();
            for (long ticks = 0; ; ticks++) {
                folds.requireRunning();
                List<?> state = state(ends);
                if (!state.equals(seen) || ticks % SURVEY_INTERVAL.dividedBy(TICK_INTERVAL) == 0) {
                    seen = state;
                    survey(ends, folds);
                }
                Backoff.sleep(TICK_INTERVAL);
            }
        } finally {
            followed.values().forEach(FollowedServer::close);
            backup.ifPresent(Background::close);
        }
    }

    /** What calls for a survey at once if it changes. */
    private List<?> state(StreamEnds ends) {
        var state =
                new ArrayList<Object>(List.of(backup.filter(Background::isDone).isPresent()));
        state.add(nextBackup.values().stream().filter(clock.instant()::isBefore).count());
        followed.forEach((volume, server) -> state.addAll(List.of(
                server.isPrimary(),
                server.problem().isPresent(),
                ends.of(volume).map(StreamEnds.End::stream))));
        return state;
    }

    private void survey(StreamEnds ends, Folds folds) {
        backup.filter(Background::isDone).ifPresent(done -> {
            try (done) {
                var _ = done.await();
            }
            backup = Optional.empty();
        });
        try {
            try {
                select(ends, folds);
            } finally {
                // The servers that are followed already do not depend on that.
                report(ends, folds);
            }
            warned.remove("survey");
        } catch (Problem problem) {
            warn("survey", FollowMessage.SURVEY_FAILED, problem);
        }
    }

    private void select(StreamEnds ends, Folds folds) {
        Map<VolumeName, NewestBases.Base> listed =
                bases.list(problem -> warn("base " + problem.getMessage(), FollowMessage.SURVEY_FAILED, problem));
        boolean hasNew = !newest.keySet().containsAll(listed.keySet());
        if (hasNew
                || (!listed.isEmpty()
                        && Duration.between(selectedAt, clock.instant()).abs().compareTo(SELECTION_INTERVAL) > 0)) {
            selected = servers.selected();
            selectedAt = clock.instant();
        }
        // A listing that lacks a backup must not end a stream.
        newest.putAll(listed);
        followed.entrySet().removeIf(each -> {
            boolean isGone = !selected.contains(each.getKey());
            if (isGone) {
                each.getValue().close();
            }
            return isGone;
        });
        newest.keySet().stream()
                .filter(selected::contains)
                .forEach(volume -> followed.computeIfAbsent(volume, _ -> follow(volume, ends, folds)));
    }

    private FollowedServer follow(VolumeName volume, StreamEnds ends, Folds folds) {
        Supplier<NewestBases.Base> base = () -> Objects.requireNonNull(newest.get(volume));
        boolean wasStandby = base.get()
                .server()
                .filter(server -> server.control().isStandby())
                .isPresent();
        return new FollowedServer(
                new LogFollower(volume, wasStandby, ends, clock, from -> listener.gap(volume, from)),
                () -> servers.open(volume, base.get().dataDirectory()),
                folds::requireRoom);
    }

    private void report(StreamEnds ends, Folds folds) {
        var primaries = new LinkedHashMap<VolumeName, Optional<StreamEnds.End>>();
        followed.forEach((volume, server) -> {
            if (server.isPrimary() || server.problem().isPresent()) {
                primaries.put(volume, ends.of(volume));
            }
        });
        // It is listed after the ends were taken, so it has them.
        WalCatalog catalog = primaries.isEmpty()
                ? null
                : WalCatalog.read(repository, cluster).without(folds.damaged());
        var entries = new ArrayList<FollowReport.Server>();
        var needy = new TreeSet<String>();
        primaries.forEach((volume, end) -> {
            NewestBases.Base base = Objects.requireNonNull(newest.get(volume));
            Optional<Problem> problem =
                    Objects.requireNonNull(followed.get(volume)).problem();
            NewestBases.Need need = end.filter(_ -> problem.isEmpty())
                    .map(known -> bases.need(base, known, Objects.requireNonNull(catalog)))
                    .orElse(NewestBases.Need.NOTHING);
            if (need == NewestBases.Need.BACKUP
                    || (need == NewestBases.Need.NEWER_BACKUP
                            && base.backup().time().plus(MIN_BACKUP_AGE).isBefore(clock.instant()))) {
                needy.add(volume.namespace());
            }
            Optional<FollowReport.Server> before = reported(volume);
            String stream = end.map(known -> known.stream().id()).orElse("");
            if (problem.isEmpty()
                    && before.filter(known -> known.stream().equals(stream)
                                    && known.problem().isEmpty())
                            .isEmpty()) {
                listener.following(volume);
            }
            problem.ifPresentOrElse(
                    why -> warn(volume.toString(), FollowMessage.NOT_FOLLOWED, volume.toString(), why),
                    () -> warned.remove(volume.toString()));
            entries.add(new FollowReport.Server(
                    volume.toString(),
                    stream,
                    end.map(known -> new WalChain(Objects.requireNonNull(catalog), known.stream()).began()),
                    need == NewestBases.Need.BACKUP || need == NewestBases.Need.BACKUP_BY_USER
                            ? before.flatMap(FollowReport.Server::withoutBackupSince)
                                    .or(() -> Optional.of(clock.instant()))
                            : Optional.empty(),
                    problem.map(
                            why -> before.flatMap(FollowReport.Server::problem).orElseGet(() -> Remark.of(why)))));
        });
        backUp(needy);
        var now = new FollowReport(entries);
        if (!report.equals(Optional.of(now))) {
            now.save(new RecentWal(repository, cluster));
            report = Optional.of(now);
            listener.reported();
        }
    }

    private Optional<FollowReport.Server> reported(VolumeName volume) {
        return report.stream()
                .flatMap(last -> last.servers().stream())
                .filter(server -> server.volume().equals(volume.toString()))
                .findFirst();
    }

    /** Starts one backup at a time. The pauses for a namespace grow until it needs none. */
    private void backUp(Set<String> namespaces) {
        backupPauses.keySet().retainAll(namespaces);
        Instant now = clock.instant();
        namespaces.stream()
                .filter(namespace -> backup.isEmpty() && !now.isBefore(nextBackup.getOrDefault(namespace, now)))
                .findFirst()
                .ifPresent(namespace -> {
                    nextBackup.put(
                            namespace,
                            now.plus(backupPauses
                                    .computeIfAbsent(namespace, _ -> BACKUP_PAUSES.start())
                                    .next()));
                    backup = Optional.of(Background.start(() -> {
                        try {
                            servers.backUp(namespace);
                            warned.remove("backup " + namespace);
                        } catch (Problem problem) {
                            warn("backup " + namespace, FollowMessage.BACKUP_FAILED, namespace, problem);
                        }
                        return true;
                    }));
                });
    }

    private void warn(String subject, FollowMessage message, Object... arguments) {
        // The signal that stops the recorder also closes its connections.
        if (!Thread.currentThread().isInterrupted() && warned.add(subject)) {
            listener.warn(new Problem(ExitCode.DONE, message, arguments));
        }
    }
}
