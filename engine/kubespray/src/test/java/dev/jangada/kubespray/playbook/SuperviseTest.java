package dev.jangada.kubespray.playbook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kubespray.Tables;
import dev.jangada.lab.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of Ansible when Jangada is killed: its standard input ends. */
@Tag("release")
@Tag("installation")
@Tag("lab")
class SuperviseTest {

    private static final long TIMEOUT_SECONDS = 30;

    @TempDir
    private Path folder;

    /** Starts a shell script, and ends its input when it has printed a line. */
    private int supervise(String command) throws IOException, InterruptedException {
        String script = Tables.text(PlaybookRunner.class, "supervise.py").replace("TIMEOUT = 8", "TIMEOUT = 0.2");
        Path supervise = Files.writeString(folder.resolve("supervise.py"), script);
        Process process = new ProcessBuilder(
                        Parts.installed("python3", "python3"), supervise.toString(), "bash", "-c", command)
                .start();
        try (var output = process.inputReader()) {
            assertThat(output.readLine()).isEqualTo("begun");
            process.getOutputStream().close();
            assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void itIsInterruptedAndTypedPasswordsAreDeleted() throws IOException, InterruptedException {
        Path password = Files.writeString(folder.resolve("become-password-file"), "Typed-Secret-61");
        assertThat(supervise("trap 'exit 99' INT; echo begun; while :; do sleep 0.05; done"))
                .isEqualTo(PlaybookRunner.INTERRUPTED);
        assertThat(password).doesNotExist();
    }

    @Test
    void itIsKilledIfItGoesOn() throws IOException, InterruptedException {
        assertThat(supervise("trap '' INT; echo begun; sleep 100; sleep 100")).isEqualTo(128 + 9);
    }
}
