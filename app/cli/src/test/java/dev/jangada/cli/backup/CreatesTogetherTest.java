package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.SmallCluster;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Several at one repository at once: those that only add get along, and who needs it alone is told who is there. */
@Tag("release")
@Tag("backup")
@Standalone
@Timeout(600)
final class CreatesTogetherTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    private BackupFixture fixture;

    @BeforeEach
    @SuppressWarnings("NullAway")
    void repository(@SmallCluster ControlPlane cluster) throws IOException {
        fixture = BackupFixture.onDirectory(folder, cluster);
        fixture.init();
    }

    @Test
    void twoCreatesAndAResticBackup() throws IOException, InterruptedException {
        Path file = folder.resolve("noise");
        var noise = new byte[20 << 20];
        new Random(7).nextBytes(noise);
        Files.write(file, noise);
        try (ChildJvm one = fixture.start("backup", "create", "-o", "json");
                ChildJvm two = fixture.start("backup", "create", "-o", "json")) {
            Process restic = fixture.restic().start("backup", file.toString());
            String said = new String(restic.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(restic.waitFor()).as(said).isZero();
            for (ChildJvm each : new ChildJvm[] {one, two}) {
                CommandResult ended = each.awaitEnd(TIMEOUT);
                assertThat(ended.exit()).as(ended.stderr()).isZero();
            }
        }
        assertThat(BackupFixture.json(fixture.must("backup", "list", "-o", "json"))
                        .path("backups"))
                .hasSize(2)
                .allMatch(backup -> backup.path("complete").asBoolean());
        for (JsonNode backup :
                BackupFixture.json(fixture.must("backup", "list", "-o", "json")).path("backups")) {
            fixture.must("backup", "verify", backup.path("id").asText());
        }
        assertThat(fixture.restic().must("check", "--read-data")).contains("no errors were found");
    }

    /** restic works as long as its pipe is held open. */
    @Test
    void whoNeedsItAloneIsToldWhoIsThere() throws IOException, InterruptedException {
        String id = fixture.create().path("id").asText();
        Process working = fixture.restic().start("backup", "--stdin", "--stdin-filename", "x");
        try {
            Wait.until(
                    TIMEOUT,
                    () -> fixture.must("repository", "info").contains("(PID " + working.pid() + ")"),
                    () -> new IllegalStateException("restic takes no lock"));
            CliResult prune = fixture.run("backup", "prune", "--yes");
            assertThat(prune.code()).as(prune.err()).isEqualTo(5);
            assertThat(prune.err())
                    .contains("in use by", "PID " + working.pid())
                    .hasLineCount(1);
            // What only adds, and what only reads, goes on beside it.
            fixture.create();
            fixture.must("backup", "show", id);
        } finally {
            working.destroyForcibly().waitFor();
        }
        fixture.restic().must("unlock");
        fixture.must("backup", "prune", "--yes");
    }

    /** The API server's answers are held back from when the backup has its lock until the prune has been refused. */
    @Test
    void aCreateThatWorksIsNamedToo(@SmallCluster ControlPlane cluster) {
        Path locks = Path.of(fixture.url()).resolve("locks");
        var held = new AtomicBoolean();
        var released = new CompletableFuture<Fault>();
        try (FaultProxy proxy = FaultProxy.before(cluster)) {
            proxy.inject(request -> {
                if (!holdsALock(locks)) {
                    return Fault.NONE;
                }
                held.set(true);
                return released.join();
            });
            try (ChildJvm create =
                    fixture.start("backup", "create", "--no-etcd", "--kubeconfig=" + proxy.kubeconfig())) {
                CliResult prune;
                try {
                    create.await(held::get, TIMEOUT);
                    prune = fixture.run("backup", "prune", "--yes");
                } finally {
                    released.complete(Fault.NONE);
                }
                assertThat(prune.code()).as(prune.err()).isEqualTo(5);
                assertThat(prune.err())
                        .contains("in use by", "PID " + create.pid())
                        .hasLineCount(1);
                CommandResult ended = create.awaitEnd(TIMEOUT);
                assertThat(ended.exit()).as(ended.stderr()).isZero();
            }
        }
        fixture.must("backup", "prune", "--yes");
        fixture.must("repository", "check", "--read-data");
    }

    private static boolean holdsALock(Path locks) {
        try (var all = Files.list(locks)) {
            return all.anyMatch(path -> path.getFileName().toString().length() == 64);
        } catch (NoSuchFileException notYet) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
