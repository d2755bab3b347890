package dev.jangada.operations.recover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The copy of a data directory that a recovery begins with. */
@Tag("gate")
@Tag("recovery")
class SnapshotSourcesTest {
    @TempDir
    private Path folder;

    private Path copy(Path from) {
        var user = new FakeUser().setup(Map.of("HOME", folder.toString()), Optional.empty());
        Path to = folder.resolve("copy");
        new SnapshotSources(new Cluster(user, "test", ClusterOverrides.NONE, FakeUser.HINTS)).copy("etcd:" + from, to);
        return to;
    }

    @Test
    void linksToOtherDisksAreFollowed() throws IOException {
        Path member = Files.createDirectories(folder.resolve("disk/member"));
        Files.writeString(Files.createDirectory(member.resolve("snap")).resolve("db"), "database");
        Path log = Files.createDirectory(folder.resolve("fast-disk"));
        Files.writeString(log.resolve("0.wal"), "log");
        Files.createSymbolicLink(member.resolve("wal"), log);

        Path copy = copy(Files.createSymbolicLink(folder.resolve("etcd"), folder.resolve("disk")));

        assertThat(copy.resolve("member/snap/db")).hasContent("database");
        assertThat(copy.resolve("member/wal/0.wal")).hasContent("log");
        assertThat(Files.isSymbolicLink(copy.resolve("member/wal"))).isFalse();
    }

    @Test
    void aDirectoryThatCannotBeListedIsReported() throws IOException {
        Path data = Files.createDirectory(folder.resolve("etcd"));
        Files.createSymbolicLink(data.resolve("loop"), data);

        assertThatThrownBy(() -> copy(data))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("cannot-copy"));
    }
}
