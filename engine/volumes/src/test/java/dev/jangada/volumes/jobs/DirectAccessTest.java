package dev.jangada.volumes.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.backend.s3.BucketLookup;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.TreeEncoder;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.volumes.mover.CaptureTask;
import dev.jangada.volumes.worker.WorkerProtocol.Reply;
import dev.jangada.volumes.worker.WorkerStorage;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("volume-jobs")
final class DirectAccessTest {
    @Test
    void aCaptureWhoseDataIsNotInThisRepositoryFails(@TempDir Path folder) {
        try (Repository volumes = Repository.init(
                                new LocalBackend(folder), "a senha".toCharArray(), RepositoryOptions.defaults())
                        .repository();
                SnapshotWriter writer = volumes.write()) {
            var access = new DirectAccess(
                    new WorkerStorage("s3:https://s3.example.org/b", "", BucketLookup.AUTO, "", "", ""), volumes);
            Node root = Node.directory(
                    "data", NodeAttributes.of(0700, Instant.EPOCH), writer.saveTree(new TreeEncoder().finish()));
            var none = new PathSample(0, List.of());
            var captured = new Reply.Captured(
                    new CaptureTask.Result(
                            new CapturedTree(root, "", 0, 0, 0, none, none, none, none, none, none, List.of(), 0), 0),
                    List.of(Id.of(new byte[1])));

            assertThatThrownBy(() -> access.requireStored(captured, "node1"))
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(problem.message()).isEqualTo(JobMessage.JOB_DATA_MISSING));
            writer.flush();
            access.requireStored(captured, "node1");
        }
    }
}
