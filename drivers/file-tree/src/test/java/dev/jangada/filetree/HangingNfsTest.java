package dev.jangada.filetree;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.filetree.remote.Pause;
import dev.jangada.hosts.Command;
import dev.jangada.lab.LabException;
import dev.jangada.lab.NfsHost;
import dev.jangada.lab.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Linux's NFS client with a server that does not respond, on a kernel with cgroup v2. The server is reached over loopback. */
@Tag("nightly")
@Tag("volumes")
@Tag("lab")
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start() sets the field
final class HangingNfsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String MEMBER = "0123456789abcdef";
    private static final String GROUP = "/sys/fs/cgroup/" + MEMBER;
    private static final String STOP_SERVER = "ip link set lo down";
    private static final String START_SERVER = "ip link set lo up";

    private TreeLab lab;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        lab = new TreeLab(directory, true);
        lab.sh("/", "mount -t cgroup2 groups /sys/fs/cgroup; mkdir " + GROUP);
    }

    @AfterEach
    void endTheOutage() {
        lab.sh("/", START_SERVER + "; echo 1 >" + GROUP + "/cgroup.kill");
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    private static String onClient(String path) {
        return NfsHost.MOUNT + path.substring(NfsHost.EXPORT.length());
    }

    private void await(String condition) {
        Wait.until(
                TIMEOUT,
                () -> lab.host.run(Command.of("sh", "-c", condition)).exit() == 0,
                () -> new LabException("not in time: " + condition));
    }

    @Test
    void costsOnlyItsOwnVolumesAndLeavesNoProcesses() {
        String local = lab.newDirectory("echo text >file");
        HostDirectory hanging = lab.at(onClient(lab.newDirectory("echo text >file")));
        Transfer impatient =
                TreeLab.SETTLED.withStallTimeout(Duration.ofSeconds(5)).withHeartbeatTimeout(Duration.ofSeconds(30));
        lab.sh("/", STOP_SERVER);

        for (int night = 0; night < 3; night++) {
            assertThatThrownBy(() ->
                            lab.backup(impatient, capture -> capture.directory(hanging, "data", Optional.empty())))
                    .satisfies(hasProblem(TreeMessage.STALLED));
        }

        var _ = lab.assertRestoresAs(lab.backup(local), local);
        await("! pgrep -f '[t]ree[.]sh|[h]eartbeat[.]sh'");
    }

    /** Starts a process in the group that is waiting for the server. */
    private void startHangingWriter() {
        lab.sh(
                "/",
                "%s; setsid -f sh -c 'echo $$ >%s/cgroup.procs; cd \"$0\"; : >file; exec sleep 9999' '%s' </dev/null >/dev/null 2>&1"
                        .formatted(STOP_SERVER, GROUP, onClient(lab.newDirectory("chmod 777 ."))));
        await("grep -q '^State:.D' /proc/$(cat " + GROUP + "/cgroup.procs)/status");
    }

    private Pause pause(Duration budget) {
        return new Pause(lab.host, new Pause.Groups("none", List.of(MEMBER)), Pause.Budget.configured(budget));
    }

    @Test
    void aPauseWaitsForASlowSystemCall() {
        startHangingWriter();
        lab.sh(
                "/",
                "setsid -f sh -c 'until grep -q 1 %s/cgroup.freeze; do sleep 1; done; sleep 40; %s' </dev/null >/dev/null 2>&1"
                        .formatted(GROUP, START_SERVER));
        var whileFrozen = new ArrayList<String>();

        try (Pause pause = pause(TIMEOUT)) {
            var _ = pause.run(
                    List.of(),
                    Optional.of(() -> whileFrozen.add(lab.sh(GROUP, "grep frozen cgroup.events"))),
                    Duration.ZERO);
        }

        assertThat(whileFrozen).containsExactly("frozen 1");
    }

    @Test
    void aPauseSaysThatThePodDidNotFreeze() {
        startHangingWriter();

        try (Pause pause = pause(Duration.ofSeconds(5))) {
            assertThatThrownBy(() -> pause.run(List.of(), Optional.empty(), Duration.ZERO))
                    .satisfies(hasProblem(TreeMessage.PAUSE_NOT_FROZEN));
        }

        assertThat(lab.sh(GROUP, "cat cgroup.freeze")).isEqualTo("0");
    }
}
