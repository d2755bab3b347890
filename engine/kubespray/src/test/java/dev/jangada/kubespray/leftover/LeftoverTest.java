package dev.jangada.kubespray.leftover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kubespray.Tables;
import dev.jangada.lab.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script runs here, with the directories of the system in a folder. */
@Tag("release")
@Tag("installation")
@Tag("lab")
class LeftoverTest {

    @TempDir
    private Path folder;

    /** With the programs that sudo finds on Red Hat Enterprise Linux. */
    private List<String> find(String... toRemove) {
        String script = Tables.text(Leftover.class, "leftovers.sh")
                .replaceAll("(?<=[ =:])/(?=(?:etc|usr/local|var|tmp|sys|opt|root|run)/)", folder + "/")
                .replace("in iptables ip6tables", "in");
        var command = new ArrayList<>(List.of(
                "env", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "sh", "-c", script, "-", "10.233.0.3", "cluster.local"));
        command.addAll(List.of(toRemove));
        return CommandResult.of(command, new byte[0])
                .orFail()
                .replace(folder.toString(), "")
                .lines()
                .toList();
    }

    /** The files are as Kubespray 2.31 leaves them. */
    @Test
    void resolvConfLosesTheClusterAndGetsItsOwnSettingsBack() throws IOException {
        Path etc = Files.createDirectories(folder.resolve("etc"));
        Files.createFile(etc.resolve("passwd"));
        String installed = """
            # Ansible entries BEGIN
            domain cluster.local
            search default.svc.cluster.local svc.cluster.local shop.example
            nameserver 10.233.0.3
            nameserver 10.0.0.53
            options ndots:2 timeout:2 attempts:2
            # Ansible entries END
            # our comment
            """;
        Path file = Files.writeString(etc.resolve("resolv.conf"), installed);
        assertThat(find()).containsExactly("resolver /etc/resolv.conf");
        assertThat(find("resolver " + file)).isEmpty();
        assertThat(file).hasContent("search shop.example\nnameserver 10.0.0.53\n# our comment");

        Files.writeString(file, installed);
        Files.writeString(etc.resolve("resolv.conf.99.2026-01-01@10:00:00~"), "search older.example\n");
        Files.writeString(
                etc.resolve("resolv.conf.100.2026-02-01@10:00:00~"),
                "search office.example\nnameserver 10.0.0.1\noptions rotate\n");
        Files.writeString(etc.resolve("resolv.conf.101.2026-02-01@10:00:09~"), installed);
        assertThat(find("resolver " + file))
                .containsExactly(
                        "configuration /etc/resolv.conf.101.2026-02-01@10:00:09~",
                        "original /etc/resolv.conf.100.2026-02-01@10:00:00~");
        assertThat(file).hasContent("nameserver 10.0.0.53\n# our comment\nsearch office.example\noptions rotate");
    }

    @Test
    void theSettingsOfAContainerdThatIsStillInstalledStay() throws IOException {
        Files.createDirectories(folder.resolve("etc/containerd"));
        Files.createFile(folder.resolve("etc/passwd"));
        Path programs = Files.createDirectories(folder.resolve("usr/local/bin"));
        Files.createFile(programs.resolve("etcdutl"));
        Files.createFile(
                programs.resolve("containerd"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
        assertThat(find()).containsExactly("programs /usr/local/bin/etcdutl");
    }
}
