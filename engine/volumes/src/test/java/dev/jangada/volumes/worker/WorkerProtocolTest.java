package dev.jangada.volumes.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.volumes.worker.WorkerProtocol.Reply;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("volume-jobs")
class WorkerProtocolTest {

    @Test
    void aFullRepositoryIsRecognizedByItsCode() throws IOException {
        var full = new Problem(ExitCode.FAILED, RepositoryMessage.NESTED_DISK_FULL, "volumes", 100);

        byte[] line = WorkerProtocol.line(new Reply.Failed(full.exitCode(), Remark.of(full)));

        assertThat(new String(line, StandardCharsets.UTF_8))
                .containsPattern(
                        "\"reason\":\\{\"code\":\"nested-disk-full\",\"english\":\"[^\"]+\",\"portuguese\":\"[^\"]+\"}");
        assertThat(WorkerProtocol.read(new ByteArrayInputStream(line), Reply.class)
                        .orElseThrow())
                .isInstanceOfSatisfying(
                        Reply.Failed.class,
                        failed ->
                                assertThat(failed.problem().isRepositoryFull()).isTrue());
    }
}
