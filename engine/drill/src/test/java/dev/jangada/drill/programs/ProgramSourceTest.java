package dev.jangada.drill.programs;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.drill.sandbox.Sandbox;
import dev.jangada.drill.sandbox.SandboxMessage;
import dev.jangada.drill.sandbox.SandboxRequest;
import dev.jangada.lab.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
@Tag("drills")
@Tag("lab")
final class ProgramSourceTest {

    @AutoClose
    private final Sandbox sandbox = Sandbox.local(new SandboxRequest(0, Duration.ofMinutes(10)));

    @Test
    void installsProgramsNextToEachOtherWithTheirVersions() {
        Path server = Parts.path("kube-apiserver");
        ProgramSource etcd = ProgramSource.onPath(
                        Program.ETCD,
                        Map.of("PATH", "/nonexistent:" + Parts.path("etcd").getParent()))
                .orElseThrow();

        InstalledProgram installed =
                ProgramSource.file(Program.API_SERVER, server).install(sandbox);
        InstalledProgram first = etcd.install(sandbox);
        InstalledProgram second = etcd.install(sandbox);

        assertThat("v" + installed.version()).isEqualTo(Parts.kubernetesVersion());
        assertThat(installed.origin()).isEqualTo(server.toString());
        assertThat(first.version()).startsWith("3.");
        assertThat(first.path()).isNotEqualTo(second.path());
    }

    @Test
    void explainsFilesThatAreNotTheProgram(@TempDir Path directory) throws IOException {
        Path script = Files.writeString(directory.resolve("etcd"), "#!/bin/sh\necho etcd Version: 3.6.0\n");
        byte[] header = Files.readAllBytes(Path.of("/bin/true"));
        header[18] = 0x15;
        Path foreign = Files.write(directory.resolve("ppc64le"), header);

        assertThatThrownBy(() -> install(script)).satisfies(hasProblem(ProgramsMessage.NOT_A_PROGRAM));
        assertThatThrownBy(() -> install(directory)).satisfies(hasProblem(ProgramsMessage.NOT_A_PROGRAM));
        assertThatThrownBy(() -> install(foreign)).satisfies(hasProblem(ProgramsMessage.WRONG_ARCHITECTURE));
        assertThatThrownBy(() -> install(Path.of("/bin/true"))).satisfies(hasProblem(ProgramsMessage.DOES_NOT_RUN));
        assertThatThrownBy(() -> install(directory.resolve("missing")))
                .satisfies(hasProblem(SandboxMessage.UNREADABLE_FILE));
    }

    private void install(Path file) {
        ProgramSource.file(Program.ETCD, file).install(sandbox);
    }
}
