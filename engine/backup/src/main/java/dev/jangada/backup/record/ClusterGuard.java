package dev.jangada.backup.record;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.UidTag;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.etcd.client.StoredKey;
import dev.jangada.kube.storage.ClusterIdentity;
import dev.jangada.kube.storage.KeyLayout;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the recorder away from an etcd that is empty or holds another cluster. Members that have lost their disks often start again without
 * data. Recording them would make {@code backup:@now} and {@code backup:latest} the empty cluster, just when they are needed.
 */
final class ClusterGuard {

    /** How long a refusal holds before the repository is asked again for the user's confirmation. */
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);

    private final Backups backups;
    private final String cluster;
    private String refused = "";
    private Countdown recheck = Countdown.of(Duration.ZERO);

    ClusterGuard(Backups backups, String cluster) {
        this.backups = backups;
        this.cluster = cluster;
    }

    /** Throws a {@link Problem} unless a member has the cluster that the backups were taken from. */
    void requireSameCluster(EtcdClient client, Endpoint member) {
        String uid = uid(client, member);
        if (!uid.equals(refused) || recheck.isOver()) {
            if (backups.clusterHistory(backups.list(Optional.of(cluster)))
                    .changeTo(uid)
                    .isEmpty()) {
                return;
            }
            refused = uid;
            recheck = Countdown.of(RECHECK_INTERVAL);
        }
        throw new Problem(ExitCode.REFUSED, RecorderMessage.RECORDER_OTHER_CLUSTER, member, cluster);
    }

    private static String uid(EtcdClient client, Endpoint member) {
        return StoredKey.value(client, member, ClusterIdentity.KEY)
                .map(stored ->
                        ClusterIdentity.of(stored).map(ClusterIdentity::uid).orElse(UidTag.UNKNOWN))
                .orElseGet(() -> hasOtherPrefix(client, member) ? UidTag.UNKNOWN : UidTag.EMPTY);
    }

    /**
     * Whether an API server with another {@code --etcd-prefix} writes to an etcd that has no kube-system. One that has outlived the data of its
     * etcd compacts it too, without creating the namespaces again, but its leases show its prefix.
     */
    private static boolean hasOtherPrefix(EtcdClient client, Endpoint member) {
        return StoredKey.value(client, member, "compact_rev_key").isPresent()
                && Stream.of("/masterleases/", "/leases/")
                        .allMatch(leases -> StoredKey.list(client, member, KeyLayout.DEFAULT_PREFIX + leases)
                                .isEmpty());
    }
}
