package dev.jangada.backup.moment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.backup.changes.BaseBackup;
import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.replay.ReplayedSnapshot;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which backup a moment is read from. */
@Tag("release")
@Tag("continuous-backup")
@Standalone
final class BaseChoiceTest extends WithRecordedEtcd {

    @Test
    void aMomentPrefersABackupWhoseNewestVerificationHasNotFailed() {
        Backup older = cluster.record();
        cluster.configMap("a", "1");
        Backup newer = cluster.record();
        long revision = cluster.configMap("a", "2");

        verified(newer, Evidence.Verdict.FAILED, 30);
        Moment moment = cluster.moments().at(revision);
        assertThat(moment.base().backup().id()).isEqualTo(older.id());
        assertThat(values(cluster.open(moment), "ConfigMap")).containsExactly("a=2");
        assertThat(cluster.moments().newest(cluster.time).base().backup().id()).isEqualTo(older.id());
        assertThat(cluster.moments(Optional.of(newer), UnrecordedChanges.NONE)
                        .at(revision)
                        .base()
                        .backup()
                        .id())
                .as("if it is named")
                .isEqualTo(newer.id());

        verified(older, Evidence.Verdict.FAILED, 20);
        assertThat(cluster.moments().at(revision).base().backup().id())
                .as("if all have failed")
                .isEqualTo(newer.id());

        verified(older, Evidence.Verdict.OK, 10);
        verified(newer, Evidence.Verdict.OK, 10);
        assertThat(cluster.moments().at(revision).base().backup().id())
                .as("after a repair")
                .isEqualTo(newer.id());
    }

    private void verified(Backup backup, Evidence.Verdict verdict, int secondsAgo) {
        var _ = new EvidenceStore(cluster.repository)
                .add(Evidence.of(
                        Evidence.Kind.VERIFY,
                        backup,
                        Instant.now().minusSeconds(secondsAgo),
                        Duration.ZERO,
                        verdict,
                        "jangada test",
                        Map.of(),
                        List.of()));
    }

    @Test
    void anIncompleteBackupCountsIfTheWalDoesNotReachTheCompleteOne() {
        Backup complete = cluster.backup(UnaryOperator.identity()).backup();
        long revision = cluster.configMap("settings", "1");
        Backup replaced = cluster.backup(UnaryOperator.identity()).backup();
        Snapshot like = replaced.snapshot();
        try (var writer = cluster.repository.write()) {
            cluster.repository.tree(like.tree()).root().nodes().forEach(writer.root()::entry);
            writer.finish(tree -> new Snapshot(
                    like.time(),
                    tree,
                    Optional.empty(),
                    like.paths(),
                    RecordedEtcd.CLUSTER,
                    "test",
                    List.of(Backup.TAG, Backup.INCOMPLETE),
                    "jangada test"));
        }
        assertThat(cluster.repository.forget(List.of(replaced.id()))).isEmpty();
        Backup incomplete = cluster.backups.list(Optional.empty()).getLast();
        Instant now = Instant.now().plusSeconds(600);
        var wal = new UnrecordedChanges.Found((_, _, _) -> Collections.emptyIterator(), revision + 5, now);
        Moments shortWal = cluster.moments(
                Optional.empty(), (_, base) -> Optional.of(wal).filter(_ -> base.revision() == revision));
        Moments longWal = cluster.moments(Optional.empty(), (_, _) -> Optional.of(wal));

        assertThat(incomplete.complete()).isFalse();
        assertThat(cluster.moments().newest(now).sourceName()).isEqualTo(incomplete.sourceName());
        assertThat(cluster.moments().at(revision).sourceName()).isEqualTo(incomplete.sourceName());
        assertThat(shortWal.newest(now).sourceName()).isEqualTo(incomplete.sourceName() + "@" + (revision + 5));
        assertThat(shortWal.at(now, now).base()).isEqualTo(new BaseBackup(incomplete, revision));
        assertThat(longWal.newest(now).sourceName()).isEqualTo(complete.sourceName() + "@" + (revision + 5));
    }

    @Test
    void damageThatNobodyHasRecordedLeadsToAnEarlierBackup() throws IOException {
        Backup older = cluster.record();
        cluster.configMap("a", "1");
        List<Path> before = packs();
        Backup newer = cluster.record();
        long revision = cluster.configMap("b", "2");
        cluster.writer.flush();
        Moment moment = cluster.moments().at(revision);
        assertThat(moment.base().backup()).isEqualTo(newer);
        MomentSource opened = cluster.open(moment);
        for (Path pack : packs()) {
            if (!before.contains(pack)) {
                Files.delete(pack);
            }
        }

        Problem problem = catchThrowableOfType(Problem.class, () -> values(opened, "cm"));
        assertThat(problem.message()).isEqualTo(MomentMessage.USE_OTHER_BASE);
        assertThat(problem.localized().arguments()).contains(older.sourceName() + "@" + revision);

        Backup used = IntactBase.read(
                cluster.backups,
                moment,
                _ -> true,
                intact -> {
                    ReplayedSnapshot.of(
                                    cluster.repository,
                                    intact.base().backup(),
                                    intact.changes(ChangeFilter.ALL),
                                    revision,
                                    folder)
                            .close();
                    return intact.base().backup();
                },
                cluster.warnings::add);
        assertThat(used).isEqualTo(older);
        assertThat(cluster.warnings).extracting(Problem::message).containsExactly(MomentMessage.OTHER_BASE_USED);
    }

    private List<Path> packs() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("repository/data"))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
