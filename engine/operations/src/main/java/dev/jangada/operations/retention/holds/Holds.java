package dev.jangada.operations.retention.holds;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.status.VolumeStatus;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.source.CommandHints;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.volumes.maintenance.VolumeStatusReader;
import dev.jangada.volumes.store.VolumeHolds;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The open holds of one cluster, for its backups and its volumes. */
public final class Holds {

    /** The subject that accepts every open hold. */
    public static final String ALL = "all";

    private Holds() {}

    /** Lists the holds, those that need attention first. */
    public static List<Hold> list(Repository repository, String cluster) {
        return list(repository, repository.snapshots().all((_, _) -> {}), cluster);
    }

    /**
     * Lists the holds, those that need attention first. Usually makes no request.
     *
     * @param snapshots all snapshots of the repository
     */
    public static List<Hold> list(Repository repository, Map<Id, Snapshot> snapshots, String cluster) {
        return Stream.concat(
                        new Backups(repository).holds(snapshots, cluster).all().stream(),
                        VolumeHolds.recorded(VolumeRuns.list(snapshots, Optional.of(cluster))).stream())
                .sorted(Comparator.comparing((Hold hold) -> !hold.needsAttention())
                        .thenComparing(Hold::subject))
                .toList();
    }

    /** The reason for a hold, its copy with the size, and the next step. */
    public static LocalizedMessage describe(Hold hold, CommandHints hints) {
        return hold.describe(hints::command);
    }

    /**
     * Accepts holds before a backup. Those of volumes end now; the others end with the backup.
     *
     * @param subjects as the user has named them
     * @return the subjects for {@link Circumstances#accepted}
     * @throws Problem with {@link ExitCode#USAGE} if one of them has no hold; nothing is accepted then
     */
    public static Set<String> accept(Cluster cluster, Repository repository, String name, Collection<String> subjects) {
        if (subjects.isEmpty()) {
            return Set.of();
        }
        var store = new VolumeStore(repository);
        // After a kill, a volume can have a hold that no run has recorded.
        List<Hold> open = Stream.concat(list(repository, name).stream(), store.holds(name).all().stream())
                .toList();
        Set<String> known = open.stream().map(Hold::subject).collect(Collectors.toCollection(TreeSet::new));
        if (hasManualFailures(cluster, repository, name)) {
            known.add(VolumeStatus.FAILURES);
        }
        for (String subject : subjects) {
            if (!subject.equals(ALL) && !known.contains(subject)) {
                throw new Problem(
                        ExitCode.USAGE, HoldsMessage.NO_SUCH_HOLD, subject, known.size(), String.join(", ", known));
            }
        }
        Set<String> accepted = subjects.contains(ALL) ? known : Set.copyOf(subjects);
        List<Hold> volumes = open.stream()
                .filter(hold -> hold.isVolume() && accepted.contains(hold.subject()))
                .toList();
        boolean withFailures = accepted.contains(VolumeStatus.FAILURES);
        if (!volumes.isEmpty() || withFailures) {
            store.runs().accept(name, volumes, withFailures, cluster.tool()).ifPresent(cluster.notices()::warn);
        }
        open.stream()
                .filter(hold -> accepted.contains(hold.subject()))
                .map(hold -> LocalizedMessage.of(HoldsMessage.ACCEPTING, hold.why()))
                .distinct()
                .forEach(text -> cluster.notices().announce(new Problem(null, ExitCode.DONE, text)));
        if (accepted.isEmpty()) {
            cluster.notices().announce(new Problem(ExitCode.DONE, HoldsMessage.NOTHING_HELD));
        }
        if (withFailures) {
            cluster.notices().announce(new Problem(ExitCode.DONE, HoldsMessage.ACCEPTING_FAILURES));
        }
        return accepted;
    }

    /** The failures of scheduled volume backups end with the next good one, or when they are switched off. */
    private static boolean hasManualFailures(Cluster cluster, Repository repository, String name) {
        return !cluster.settings().volumes().isScheduled()
                && new VolumeStatusReader(name, Optional.empty(), _ -> Optional.empty())
                        .of(
                                repository,
                                repository.snapshots().all((_, _) -> {}),
                                TrustedTime.at(cluster.clock().instant()),
                                Optional.empty())
                        .filter(VolumeStatus::hasManualFailures)
                        .isPresent();
    }
}
