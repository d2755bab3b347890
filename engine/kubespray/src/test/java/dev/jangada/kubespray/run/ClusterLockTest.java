package dev.jangada.kubespray.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kubespray.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script that holds a host runs here, with its lock in a folder. */
@Tag("release")
@Tag("installation")
@Tag("lab")
class ClusterLockTest {

    private static final long TIMEOUT_SECONDS = 30;

    @TempDir
    private Path folder;

    private final List<Process> machines = new ArrayList<>();

    /**
     * Begins to hold the host.
     *
     * @param seen who had it last, as this machine knows
     * @param seconds how long this machine may be silent
     */
    private Process hold(String holder, String seen, String seconds) throws IOException {
        Process machine = new ProcessBuilder(
                        "sh",
                        "-c",
                        Tables.text(ClusterLock.class, "hold.sh"),
                        "hold.sh",
                        folder.resolve("lock").toString(),
                        holder,
                        seen,
                        seconds)
                .start();
        machines.add(machine);
        return machine;
    }

    private static String answer(Process machine) throws IOException {
        return machine.inputReader().readLine();
    }

    @AfterEach
    void end() {
        machines.forEach(Process::destroyForcibly);
    }

    @Test
    void aHostIsHeldUntilTheOtherMachineHasEndedOrIsSilent() throws IOException, InterruptedException {
        Process ana = hold("install, ana", "", "60");
        assertThat(answer(ana)).isEqualTo("taken");
        ana.getOutputStream().write('.');
        ana.getOutputStream().flush();
        assertThat(answer(hold("reset, bob", "", "60"))).isEqualTo("held install, ana");
        ana.getOutputStream().close();
        assertThat(ana.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        Process bob = hold("reset, bob", "", "60");
        assertThat(answer(bob)).as("planned before that install").isEqualTo("changed install, ana");
        assertThat(bob.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();

        Process switchedOff = hold("reset, bob", "install, ana", "0.2");
        assertThat(answer(switchedOff)).isEqualTo("taken");
        assertThat(switchedOff.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(answer(hold("install, ana", "reset, bob", "60"))).isEqualTo("taken");
    }
}
