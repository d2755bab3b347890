package dev.jangada.backup.format;

import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Which clusters the backups of one name were taken from. Not thread-safe. */
public final class ClusterHistory {

    private final List<Backup> newestFirst;
    private final Function<Backup, BackupManifest> manifests;
    private final Map<Backup, String> uids = new HashMap<>();

    /**
     * A history.
     *
     * @param backups the backups of one name, without misdated ones
     * @param manifests reads a manifest; only called for backups without a {@link UidTag}, and for few of them unless the cluster has changed
     */
    public ClusterHistory(List<Backup> backups, Function<Backup, BackupManifest> manifests) {
        this.newestFirst = backups.stream()
                .sorted(Comparator.comparing(Backup::time).reversed())
                .toList();
        this.manifests = manifests;
    }

    /** The cluster that a backup was taken from, as in {@link UidTag#uid}. */
    public String uid(Backup backup) {
        return uids.computeIfAbsent(
                backup, _ -> UidTag.of(backup).map(UidTag::uid).orElseGet(() -> fromManifest(backup)));
    }

    private String fromManifest(Backup backup) {
        try {
            return UidTag.uid(manifests.apply(backup));
        } catch (Problem damaged) {
            // Opening or verifying that backup reports the damage.
            return UidTag.UNKNOWN;
        }
    }

    /** The unconfirmed change that the newest complete backup shows, if any. */
    public Optional<ClusterChange> change() {
        return newestFirst.stream()
                .filter(backup -> backup.complete() && !uid(backup).equals(UidTag.UNKNOWN))
                .findFirst()
                .flatMap(this::changeAt);
    }

    /** The unconfirmed change between a backup and those before it, if any. */
    public Optional<ClusterChange> changeAt(Backup backup) {
        List<Backup> untilThen = newestFirst.stream()
                .filter(other -> !other.time().isAfter(backup.time()))
                .toList();
        return change(uid(backup), untilThen);
    }

    /** The unconfirmed change that a new backup of this cluster would show, if any. */
    public Optional<ClusterChange> changeTo(String uid) {
        return change(uid, newestFirst);
    }

    /** As {@link UidTag#withoutOtherClusters}, also for backups without a tag while they show a change. Oldest first. */
    public List<Backup> withoutOtherClusters() {
        List<Backup> since = change().isPresent() ? sinceConfirmed() : List.of();
        Set<Backup> others = since.stream()
                .filter(backup -> !List.of(UidTag.UNKNOWN, uid(since.getLast())).contains(uid(backup)))
                .collect(Collectors.toSet());
        return UidTag.withoutOtherClusters(newestFirst.reversed()).stream()
                .filter(backup -> !others.contains(backup))
                .toList();
    }

    /** The backups since the newest confirmed one, which is included. */
    public List<Backup> sinceConfirmed() {
        return sinceConfirmed(newestFirst);
    }

    private Optional<ClusterChange> change(String uid, List<Backup> backups) {
        List<Backup> since = uid.equals(UidTag.UNKNOWN) ? List.of() : sinceConfirmed(backups);
        if (since.isEmpty() || uid(since.getLast()).equals(uid)) {
            return Optional.empty();
        }
        var earlier = new LinkedHashMap<String, List<Backup>>();
        since.stream()
                .filter(backup -> hasCluster(backup) && !uid(backup).equals(uid))
                .forEach(backup -> earlier.computeIfAbsent(uid(backup), _ -> new ArrayList<>())
                        .add(backup));
        return Optional.of(new ClusterChange(
                uid,
                earlier.values().stream()
                        .map(ofOne -> Backup.newestComplete(ofOne).orElse(ofOne.getFirst()))
                        .toList()));
    }

    /** If no backup is confirmed, the oldest one of a known cluster counts as confirmed. */
    private List<Backup> sinceConfirmed(List<Backup> backups) {
        return backups.stream()
                .filter(backup -> UidTag.of(backup).filter(UidTag::isConfirmed).isPresent())
                .findFirst()
                .or(() -> backups.reversed().stream().filter(this::hasCluster).findFirst())
                .map(confirmed -> backups.subList(0, backups.indexOf(confirmed) + 1))
                .orElse(List.of());
    }

    private boolean hasCluster(Backup backup) {
        return isCluster(uid(backup));
    }

    /** Whether a value of {@link UidTag#uid} is the UID of a cluster. */
    public static boolean isCluster(String uid) {
        return !uid.equals(UidTag.UNKNOWN) && !uid.equals(UidTag.EMPTY);
    }
}
