package dev.jangada.filetree;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.filetree.TreeLab.Backup;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.hosts.Command;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** An unmount never succeeds while a transfer uses the file system, and no transfer outlives its owner. */
@Tag("release")
@Tag("volumes")
@Tag("lab")
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start() and mount() set the fields
final class ReleaseTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Transfer IMPATIENT = TreeLab.SETTLED.withHeartbeatTimeout(Duration.ofSeconds(12));

    private TreeLab lab;
    private String volume;
    private String device;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        lab = new TreeLab(directory);
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    /** The kubelet makes the mounts below its directory shared. The file is larger than all buffers on its way. */
    @BeforeEach
    void mount() {
        String parent = lab.newMount("size=1m");
        volume = parent + "/mount";
        lab.sh(
                parent,
                "mount --make-shared .; mkdir mount; mount -t tmpfs volume mount; head -c 40M /dev/urandom >mount/file");
        device = lab.host.output("mountpoint", "-d", volume);
    }

    private boolean unmounts() {
        return lab.host.run(Command.of("umount", volume)).exit() == 0;
    }

    private boolean isMountedAnywhere() {
        return !lab.sh(
                        "/",
                        "cat /proc/[0-9]*/mountinfo 2>/dev/null | awk '$3 == \"%s\" && $(NF - 1) == \"volume\"'"
                                .formatted(device))
                .isEmpty();
    }

    private void awaitRelease() {
        Wait.until(TIMEOUT, this::unmounts, () -> new LabException("the volume stays busy"));
        assertThat(isMountedAnywhere()).isFalse();
    }

    private Backup read(FakeEventfulHost host, Transfer transfer, Runnable meanwhile) {
        host.on("read", 1 << 20, 1, meanwhile);
        return lab.backup(transfer, capture -> capture.directory(host.at(volume), "data", Optional.empty()));
    }

    @Test
    void aReadKeepsTheVolumeBusyUntilItEnds() {
        var answers = new ArrayList<Boolean>();

        var _ = read(new FakeEventfulHost(lab.host), TreeLab.SETTLED, () -> answers.add(unmounts()));

        assertThat(answers).containsExactly(false);
        assertThat(unmounts()).isTrue();
        assertThat(isMountedAnywhere()).isFalse();
    }

    @Test
    void aReadEndsWithoutHeartbeats() {
        readInSilence();
    }

    private void readInSilence() {
        assertThatThrownBy(() -> read(new FakeEventfulHost(lab.host).silent(), IMPATIENT, this::awaitRelease))
                .satisfies(hasProblem(TreeMessage.ENDED_BY_HOST));
    }

    @Test
    void aWriteEndsWithoutHeartbeats() {
        RemoteDirectory target =
                RemoteDirectory.open(new FakeEventfulHost(lab.host).silent().at(volume), IMPATIENT);

        assertThatThrownBy(() -> target.extract(_ -> {
                    Wait.until(TIMEOUT, () -> runs("tar --extract"), () -> new LabException("tar does not start"));
                    assertThat(unmounts()).isFalse();
                    awaitRelease();
                }))
                .satisfies(hasProblem(TreeMessage.ENDED_BY_HOST));
    }

    /** Whether a command runs in a directory of the volume. */
    private boolean runs(String command) {
        return lab.sh(
                        "/",
                        "for id in $(pgrep -f '^%s'); do stat -L -c %%Hd:%%Ld /proc/$id/cwd || :; done"
                                .formatted(command))
                .lines()
                .anyMatch(device::equals);
    }

    @Test
    void aReadEndsAfterALazyUnmount() {
        Transfer patient = TreeLab.SETTLED.withHeartbeatTimeout(Duration.ofHours(1));

        assertThatThrownBy(() -> read(new FakeEventfulHost(lab.host), patient, () -> {
                    lab.host.output("umount", "--lazy", volume);
                    Wait.until(TIMEOUT, () -> !isMountedAnywhere(), () -> new LabException("the read goes on"));
                }))
                .satisfies(hasProblem(TreeMessage.ENDED_BY_HOST));
    }

    /** The silent read begins later, so the other has outlived its timeout when that one is ended. */
    @Test
    void heartbeatsKeepAReadThatStandsStill() {
        String first = volume;

        Backup backup = read(new FakeEventfulHost(lab.host), IMPATIENT, () -> {
            mount();
            readInSilence();
            volume = first;
        });

        var _ = lab.assertRestoresAs(backup, first);
    }
}
