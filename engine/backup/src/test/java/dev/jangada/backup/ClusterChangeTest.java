package dev.jangada.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.ClusterChange;
import dev.jangada.backup.moment.Moment;
import dev.jangada.backup.moment.Moments;
import dev.jangada.backup.moment.UnrecordedChanges;
import dev.jangada.backup.play.Shore;
import dev.jangada.backup.retention.RetentionCandidate;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.kube.storage.ClusterIdentity;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backups of an empty or another cluster never silently take the place of those of the real one. */
@Tag("release")
@Tag("backup")
@Tag("lab")
final class ClusterChangeTest extends OnShore {

    private CreatedBackup backUp(EtcdCluster other, boolean isNewCluster) {
        try (EtcdClient client = EtcdClient.open(EtcdAccess.to(List.of(Endpoint.of(other.endpoints(), false))))) {
            return backups.create(shore.order(Optional.of(client), Optional.empty()), isNewCluster);
        }
    }

    /** Writes the namespace that an API server creates first. */
    private static void install(EtcdCluster etcd, String uid) {
        etcd.etcdctl("put", ClusterIdentity.KEY, """
                {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"kube-system","uid":"%s"}}""".formatted(uid)).orFail();
    }

    private List<String> warningsOfLatest() {
        var warnings = new ArrayList<String>();
        var _ = backups.find(Backups.LATEST, Optional.of(Shore.CLUSTER), warning -> warnings.add(warning.getMessage()));
        return warnings;
    }

    private void assertLatestIs(Backup wanted) {
        assertThat(backups.find(Backups.LATEST, Optional.of(Shore.CLUSTER))).isEqualTo(wanted);
        assertThat(Backup.latest(backups.list(Optional.of(Shore.CLUSTER)))).contains(wanted);
        var moments = new Moments(backups, Shore.CLUSTER, Optional.empty(), UnrecordedChanges.NONE, _ -> {});
        try (Moment newest = moments.newest(Instant.now())) {
            assertThat(newest.base().backup()).isEqualTo(wanted);
        }
    }

    /** Applies {@code --keep-last 1}. */
    private List<String> forget() {
        var forgetter = new BackupForgetter(repository);
        var plan = forgetter.plan(RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1), Optional.empty(), Instant.now());
        assertThat(forgetter.execute(plan)).isEmpty();
        return plan.removed().stream().map(RetentionCandidate::id).toList();
    }

    @Test
    void theLatestBackupStaysThatOfTheRealClusterUntilTheChangeIsConfirmed() {
        Backup first = create();
        Backup real = create();
        try (EtcdCluster other = EtcdCluster.start(options -> options.members(1))) {
            assertThatThrownBy(() -> backUp(other, false)).hasMessageContaining("contains no keys");
            other.etcdctl("put", "/registry/masterleases/10.0.0.1", "x").orFail();
            CreatedBackup empty = backUp(other, false);
            assertThat(empty.manifest().warnings()).extracting(Problem::code).contains("cluster-changed");
            assertThat(warningsOfLatest()).singleElement().asString().contains("an empty etcd", real.sourceName());
            assertThat(empty.isOfUnconfirmedCluster()).isTrue();
            assertLatestIs(real);
            assertThat(backUp(other, true).manifest().warnings())
                    .extracting(Problem::code)
                    .contains("not-a-new-cluster");

            install(other, "new-uid");
            Backup unconfirmed = backUp(other, false).backup();
            assertThat(backUp(other, false).manifest().warnings())
                    .extracting(Problem::code)
                    .contains("cluster-changed");
            assertThat(backups.clusterChange(unconfirmed)).contains(new ClusterChange("new-uid", List.of(real)));
            assertThat(backups.clusterChange(real)).isEmpty();
            assertLatestIs(real);
            assertThat(forget())
                    .contains(first.id().toString(), unconfirmed.id().toString())
                    .doesNotContain(real.id().toString());
            assertThatThrownBy(() -> new BackupForgetter(repository).plan(List.of(real), false, Instant.now()))
                    .hasMessageContaining("cannot be removed");
            assertThat(warningsOfLatest()).singleElement().asString().contains("new-uid", real.sourceName());

            Backup confirmed = backUp(other, true).backup();
            assertLatestIs(confirmed);
            assertThat(backUp(other, false).manifest().warnings()).isEmpty();
            assertThat(forget()).contains(real.id().toString(), confirmed.id().toString());
            assertThat(warningsOfLatest())
                    .as("the confirmation outlasts its backup")
                    .isEmpty();
        }
    }

    @Test
    void aRecoveryOfTheRealClusterEndsTheWarnings() {
        Backup real = create();
        Backup foreign;
        try (EtcdCluster other = EtcdCluster.start(options -> options.members(1))) {
            install(other, "new-uid");
            foreign = backUp(other, false).backup();
        }
        assertThat(backups.clusterHistory(List.of(withoutUidTag(real), withoutUidTag(foreign)))
                        .change())
                .as("backups of earlier versions have the UID in their manifest")
                .contains(new ClusterChange("new-uid", List.of(withoutUidTag(real))));
        assertThat(backups.clusterHistory(List.of(withoutUidTag(real), withoutUidTag(foreign)))
                        .withoutOtherClusters())
                .containsExactly(withoutUidTag(real));

        Backup back = create();
        assertThat(warningsOfLatest()).isEmpty();
        assertLatestIs(back);
        assertThat(new BackupForgetter(repository)
                        .plan(RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 2), Optional.empty(), Instant.now())
                        .removed())
                .as("the other cluster's backup is not one of the last two")
                .isEmpty();
    }

    private static Backup withoutUidTag(Backup backup) {
        return new Backup(
                backup.id(),
                new Snapshot(
                        backup.time(),
                        backup.tree(),
                        Optional.empty(),
                        backup.snapshot().paths(),
                        backup.cluster(),
                        "ana",
                        List.of(Backup.TAG, Backup.COMPLETE),
                        "jangada"));
    }
}
