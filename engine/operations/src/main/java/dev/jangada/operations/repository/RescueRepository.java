package dev.jangada.operations.repository;

import dev.jangada.backup.changes.Point;
import dev.jangada.backup.format.Backup;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.access.RescueMarker;
import dev.jangada.operations.access.RescueOpener;
import dev.jangada.operations.repository.catalog.DataKind;
import dev.jangada.operations.repository.catalog.ExpiredData;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.RescuedRepositories;
import dev.jangada.repository.copy.CopiedSnapshot;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.versions.BucketHistory;
import dev.jangada.repository.versions.VersionsMessage;
import dev.jangada.restore.Coded;
import dev.jangada.volumes.maintenance.MaintenanceMessage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rebuilds a repository from the old versions in its bucket, in another location and with a new master key. It never changes the bucket.
 * An interrupted rescue continues when it is run again.
 */
public final class RescueRepository {

    /**
     * What to rescue.
     *
     * @param to the location of the new repository
     * @param before with it, what the bucket had at that time by the server's clock; otherwise everything that it has a version of
     */
    public record Request(String to, Optional<Instant> before) {}

    /** Follows a rescue. */
    public interface Listener extends CopyBackups.Listener {

        /** Ignores the progress. */
        Listener NONE = new Listener() {};

        /** The header of a pack was read. Called from any thread. */
        default void pack() {}
    }

    /** How much of a backup was rescued. */
    public enum State implements Coded {
        COMPLETE("complete"),
        /** Some of the volume backups that it needs are lost. */
        WITHOUT_VOLUMES("without-volumes"),
        /** Some of its own data is lost, so the new repository does not have it. */
        LOST("lost");

        private final String code;

        State(String code) {
            this.code = code;
        }

        @Override
        public String code() {
            return code;
        }
    }

    /**
     * A backup that the bucket has a version of.
     *
     * @param id its ID in the new repository; if it is lost, in the bucket
     * @param received when the server got it. Unlike its own date, an intruder cannot choose this
     * @param deleted when it was deleted, by {@code forget} or by others
     * @param masterKey the number of its repository, from 1, in the order of their creation
     */
    public record Found(
            Id id, Backup backup, Instant received, Optional<Instant> deleted, int masterKey, State state) {}

    /**
     * What was rescued.
     *
     * @param backups in the order in which the server received them
     * @param changes up to where the changes of each cluster were rescued
     * @param problems what else is lost
     */
    public record Result(
            String location,
            List<Found> backups,
            int volumes,
            Map<String, Point> changes,
            BucketHistory.LeftOut leftOut,
            List<Problem> problems,
            List<Problem> warnings) {

        /** Backups that were forgotten, and whose data has expired since, are no loss. */
        public ExitCode exitCode() {
            Instant newest = backups.stream()
                    .filter(found -> found.state() == State.COMPLETE)
                    .map(Found::received)
                    .max(Comparator.naturalOrder())
                    .orElse(Instant.MIN);
            boolean isWhole = problems.isEmpty()
                    && backups.stream()
                            .allMatch(found -> found.state() == State.COMPLETE
                                    || found.deleted().filter(newest::isAfter).isPresent());
            return isWhole ? ExitCode.DONE : ExitCode.INCOMPLETE;
        }
    }

    /** What the states of the backups already say. These messages would advise a check of the bucket. */
    private static final Set<Message> IN_STATES = Set.of(
            UpkeepMessage.COPY_DAMAGED, UpkeepMessage.VOLUME_NOT_COPIED, MaintenanceMessage.VOLUME_BACKUPS_MISSING);

    private final Cluster cluster;

    public RescueRepository(Cluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Runs the rescue.
     *
     * @throws Problem if the target holds something else, or no backup can be rescued
     */
    public Result run(Request request, Listener listener) {
        RepositoryOpener opener = cluster.repository();
        RepositoryLocation source = opener.location();
        if (!(source instanceof RepositoryLocation.Bucket)) {
            throw new Problem(ExitCode.USAGE, VersionsMessage.RESCUE_NO_BUCKET, source);
        }
        RepositoryLocation to = opener.forLocation(request.to()).location();
        if ((to + "/").startsWith(source + "/")) {
            throw new Problem(ExitCode.USAGE, UpkeepMessage.RESCUE_TO_ITSELF, source);
        }
        var marker = new RescueMarker(source.toString(), request.before());
        return new RescueOpener(opener).open(request.before(), listener::pack, (rescued, targets) -> {
            List<RepositoryCatalog> catalogs = rescued.parts().stream()
                    .map(part -> RepositoryCatalog.of(part.repository()))
                    .toList();
            if (catalogs.stream()
                    .allMatch(catalog -> catalog.backups(Optional.empty()).isEmpty())) {
                throw nothing(source, rescued.leftOut(), request);
            }
            try (Repository target = targets.apply(request.to())) {
                if (!marker.isIn(target) && !target.snapshots().savedAt().isEmpty()) {
                    throw new Problem(ExitCode.REFUSED, UpkeepMessage.RESCUE_TARGET_IN_USE, to);
                }
                marker.save(target, false);
                Result result = copy(rescued, catalogs, target, listener);
                if (result.backups().stream().allMatch(found -> found.state() == State.LOST)) {
                    throw new Problem(
                            ExitCode.FAILED,
                            UpkeepMessage.RESCUE_ALL_LOST,
                            source,
                            result.backups().size());
                }
                marker.save(target, true);
                return result;
            }
        });
    }

    private static Problem nothing(RepositoryLocation source, BucketHistory.LeftOut leftOut, Request request) {
        if (leftOut.foreign() > 0) {
            return new Problem(ExitCode.FAILED, UpkeepMessage.RESCUE_OTHER_KEY, leftOut.foreign());
        }
        return request.before()
                .map(time -> new Problem(ExitCode.FAILED, UpkeepMessage.RESCUE_NOTHING_BEFORE, source, time))
                .orElseGet(() -> new Problem(ExitCode.FAILED, UpkeepMessage.RESCUE_NOTHING, source));
    }

    private static CopyBackups.Result transfer(
            RepositoryCatalog catalog, List<DataKind> kinds, Repository target, Listener listener) {
        var transfer = new Transfer(
                catalog, target, Optional.empty(), catalog.backups(Optional.empty()), true, ExpiredData.NONE, listener);
        kinds.forEach(transfer::copy);
        return transfer.result();
    }

    private static Result copy(
            RescuedRepositories rescued, List<RepositoryCatalog> catalogs, Repository target, Listener listener) {
        var copies = new ArrayList<CopyBackups.Result>();
        catalogs.forEach(catalog -> copies.add(transfer(catalog, DataKind.COPY_ORDER, target, listener)));
        // The former volume repository has the data of backups that were forgotten before the migration.
        // What the migration has copied is recognized, and not stored twice.
        rescued.parts().stream()
                .flatMap(part -> part.beforeMigration().stream())
                .forEach(older -> copies.add(
                        transfer(RepositoryCatalog.of(older), List.of(DataKind.VOLUME_BACKUPS), target, listener)));
        var arrived = RepositoryCatalog.of(target);
        Set<Id> withoutVolumes = Set.copyOf(arrived.missing(arrived.backups(Optional.empty()).stream()
                        .map(arrived::point)
                        .toList())
                .backups());
        var backups = new ArrayList<Found>();
        var changes = new TreeMap<String, Point>();
        var problems = new ArrayList<Problem>();
        for (int i = 0; i < catalogs.size(); i++) {
            CopyBackups.Result copied = copies.get(i);
            RescuedRepositories.Part part = rescued.parts().get(i);
            Map<Id, Id> ids =
                    copied.backups().stream().collect(Collectors.toMap(CopiedSnapshot::source, CopiedSnapshot::copy));
            Map<Id, Instant> received = part.repository().snapshots().savedAt();
            for (Backup backup : catalogs.get(i).backups(Optional.empty())) {
                Id id = ids.getOrDefault(backup.id(), backup.id());
                State state = withoutVolumes.contains(id) ? State.WITHOUT_VOLUMES : State.COMPLETE;
                backups.add(new Found(
                        id,
                        backup,
                        Objects.requireNonNull(received.get(backup.id())),
                        Optional.ofNullable(part.deleted().get(backup.id())),
                        i + 1,
                        ids.containsKey(backup.id()) ? state : State.LOST));
            }
            changes.putAll(copied.changes());
            Stream.concat(copied.lost().stream(), copied.skipped().stream())
                    .filter(problem -> !IN_STATES.contains(problem.message()))
                    .forEach(problems::add);
        }
        backups.sort(Comparator.comparing(Found::received));
        BucketHistory.LeftOut leftOut = rescued.leftOut();
        if (leftOut.lost() > 0) {
            problems.add(new Problem(ExitCode.INCOMPLETE, UpkeepMessage.RESCUE_SNAPSHOTS_LOST, leftOut.lost()));
        }
        if (leftOut.foreign() > 0) {
            problems.add(new Problem(ExitCode.INCOMPLETE, UpkeepMessage.RESCUE_OTHER_KEY, leftOut.foreign()));
        }
        var warnings = new ArrayList<Problem>();
        copies.forEach(copied -> warnings.addAll(copied.warnings()));
        long lostVolumes = copies.stream()
                .flatMap(copied -> copied.lost().stream())
                .filter(problem -> problem.message() == UpkeepMessage.VOLUME_NOT_COPIED)
                .count();
        if (lostVolumes > 0) {
            warnings.add(new Problem(ExitCode.DONE, UpkeepMessage.RESCUE_VOLUMES_LOST, lostVolumes));
        }
        return new Result(
                target.location(),
                backups,
                (int) copies.stream()
                        .flatMap(copied -> copied.volumes().stream())
                        .map(CopiedSnapshot::copy)
                        .distinct()
                        .count(),
                changes,
                leftOut,
                problems,
                warnings);
    }
}
