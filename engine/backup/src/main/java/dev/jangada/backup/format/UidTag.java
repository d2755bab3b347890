package dev.jangada.backup.format;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The tag that says which cluster a backup was taken from, so that backups can be compared without reading their manifests.
 *
 * @param uid the UID of the kube-system namespace, {@link #EMPTY} or {@link #UNKNOWN}
 * @param isConfirmed whether that cluster is the one that the name of the backups stands for: the first one backed up under this name, or
 *     one that the user has confirmed since
 */
public record UidTag(String uid, boolean isConfirmed) {

    /** The etcd snapshot has no kube-system namespace: no API server has ever written to it. */
    public static final String EMPTY = "empty";

    /** There is no etcd snapshot, and the user may not read the namespace. */
    public static final String UNKNOWN = "unknown";

    private static final String CONFIRMED = "jangada-uid=";
    private static final String UNCONFIRMED = "jangada-unconfirmed-uid=";

    /** The tag of a backup; empty if it was created before backups had one. */
    public static Optional<UidTag> of(Backup backup) {
        return backup.snapshot().tags().stream()
                .filter(tag -> tag.startsWith(CONFIRMED) || tag.startsWith(UNCONFIRMED))
                .findFirst()
                .map(tag -> new UidTag(tag.substring(tag.indexOf('=') + 1), tag.startsWith(CONFIRMED)));
    }

    /**
     * Leaves out the backups that their tags show to be of an empty or another cluster, which the user has not confirmed since. They are
     * only used where they are named by their ID.
     */
    public static List<Backup> withoutOtherClusters(Collection<Backup> backups) {
        Map<String, Set<String>> confirmed = new HashMap<>();
        for (Backup backup : backups) {
            of(backup)
                    .filter(UidTag::isConfirmed)
                    .ifPresent(tag -> confirmed
                            .computeIfAbsent(backup.cluster(), _ -> new HashSet<>())
                            .add(tag.uid));
        }
        return backups.stream()
                .filter(backup -> of(backup)
                        .filter(tag -> tag.isOther(confirmed.getOrDefault(backup.cluster(), Set.of())))
                        .isEmpty())
                .toList();
    }

    private boolean isOther(Set<String> confirmed) {
        // With another --etcd-prefix, all snapshots of a cluster seem to be empty.
        return !uid.equals(UNKNOWN) && !confirmed.contains(uid) && !(uid.equals(EMPTY) && confirmed.isEmpty());
    }

    /** The value of {@link #uid} for a backup with this manifest. */
    public static String uid(BackupManifest manifest) {
        return uid(manifest.clusterUid(), manifest.etcd().isPresent() && manifest.complete());
    }

    /**
     * The value of {@link #uid}.
     *
     * @param hasReadEtcd whether all of an etcd snapshot was read
     */
    public static String uid(Optional<String> clusterUid, boolean hasReadEtcd) {
        return clusterUid.orElse(hasReadEtcd ? EMPTY : UNKNOWN);
    }

    /** The tag as it is stored. */
    public String text() {
        return (isConfirmed ? CONFIRMED : UNCONFIRMED) + uid;
    }
}
