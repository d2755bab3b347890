package dev.jangada.operations.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ShortfallTest {

    @Test
    void anUnreadHostMakesARunPartialAndASingleFileDoesNot() {
        var file = new Problem(ExitCode.DONE, BackupMessage.HOST_FILE_MISSING, "node1", "why");
        var host = new Problem(ExitCode.DONE, BackupMessage.HOST_NOT_READ, "node2", "why");

        assertThat(Shortfall.among(List.of(file))).isEmpty();
        assertThat(Shortfall.among(List.of(file, host))).contains(host);
    }
}
