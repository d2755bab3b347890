package dev.jangada.backup.replay;

import static dev.jangada.backup.replay.BackedUpEtcd.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.changes.ChangesMessage;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.files.Directories;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every backup checks the changes that were recorded since the one before. */
@Tag("release")
@Tag("continuous-backup")
@Standalone
class ChangeProofTest {

    @TempDir
    Path folder;

    @Test
    void onlyAnIntactLogPasses() throws IOException {
        try (var lab = new BackedUpEtcd(folder)) {
            lab.put("/a", "1");
            CreatedBackup first = lab.backup();
            lab.put("/a", "2");
            lab.put("/b", "1");
            lab.etcd.gateway().compact(lab.put("/c", "1"));
            lab.etcd.gateway().delete("/b");
            lab.put("/d", "1");
            CreatedBackup second = lab.backup();
            List<Change> changes = lab.changesAfter(first);
            assertThat(prove(lab, second)).as("without a log").isEmpty();

            record(lab, first, changes);
            ChangeProof proof = prove(lab, second).orElseThrow();
            assertThat(proof.damage()).isEmpty();
            assertThat(proof.base().backup()).isEqualTo(first.backup());
            assertThat(proof.hashKv())
                    .isEqualTo(lab.etcd.hashKv(lab.etcd.member(0), 0).hash());
            assertThat(verdict(proof)).isEqualTo(Evidence.Verdict.OK);

            record(lab, first, changes.subList(0, 4));
            proof = prove(lab, second).orElseThrow();
            assertThat(proof.damage()).as("the last change is not uploaded yet").isEmpty();
            assertThat(proof.revision()).isEqualTo(snapshot(second).revision() - 1);

            record(lab, first, changes.subList(0, 2));
            assertThat(prove(lab, second))
                    .as("the recorder stopped before the compaction")
                    .isEmpty();

            Change lost = changes.getFirst();
            record(
                    lab,
                    first,
                    Stream.concat(
                                    Stream.of(Change.deletion(lost.revision(), 0, lost.keyBytes(), lost.time())),
                                    changes.stream().skip(1))
                            .toList());
            proof = prove(lab, second).orElseThrow();
            assertThat(cause(proof).message()).isEqualTo(ReplayMessage.HASH_DIFFERS);
            assertThat(verdict(proof)).isEqualTo(Evidence.Verdict.FAILED);

            record(lab, first, changes);
            try (Stream<Path> files = Files.walk(recent())) {
                Path middle = files.filter(file -> file.getFileName()
                                .toString()
                                .contains(lost.revision() + "-" + (lost.revision() + 1) + "-"))
                        .findFirst()
                        .orElseThrow();
                Files.delete(middle);
                Files.write(middle, new byte[200]);
            }
            assertThat(cause(prove(lab, second).orElseThrow()).message()).isEqualTo(ChangesMessage.CHANGES_DAMAGED);
        }
    }

    private static Problem cause(ChangeProof proof) {
        Problem damage = proof.damage().orElseThrow();
        assertThat(damage.message()).isEqualTo(ReplayMessage.LOG_DAMAGED);
        return (Problem) damage.localized().arguments().getLast();
    }

    private static Evidence.Verdict verdict(ChangeProof proof) {
        return proof.evidence(Instant.now(), Duration.ZERO, "jangada test").verdict();
    }

    private static Optional<ChangeProof> prove(BackedUpEtcd lab, CreatedBackup backup) {
        return ChangeProof.of(lab.repository, backup.backup(), snapshot(backup), lab.work);
    }

    private Path recent() {
        return folder.resolve("repository/recent");
    }

    /** Replaces the log by one with a file for each change. */
    private void record(BackedUpEtcd lab, CreatedBackup base, List<Change> changes) throws IOException {
        Directories.delete(recent());
        ChangeWriter writer = ChangeWriter.open(
                lab.repository, BackedUpEtcd.CLUSTER, folder.resolve("spool"), ChangeWriter.DEFAULT_SPOOL_BYTES);
        var _ = writer.begin(
                snapshot(base).clusterId(),
                snapshot(base).revision(),
                base.backup().time());
        for (Change change : changes) {
            writer.append(List.of(change));
            writer.flush();
        }
    }
}
