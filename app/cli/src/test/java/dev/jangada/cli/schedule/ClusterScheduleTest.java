package dev.jangada.cli.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.RecorderSwitch;
import dev.jangada.cli.CliResult;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is said of the files and words that a timer would run with. */
@Tag("gate")
@Tag("status")
class ClusterScheduleTest {

    @TempDir
    private Path folder;

    @SuppressWarnings("NullAway.Init") // JUnit fills the field in
    ClusterScheduleTest() {}

    private static void refused(Path settings, String... more) {
        CliResult ran = CliResult.jangada(Stream.concat(
                        Stream.of("schedule", "install", "--user", "--dry-run", "--config", settings.toString()),
                        Stream.of(more))
                .toArray(String[]::new));
        assertThat(ran.code()).as(ran.err()).isEqualTo(2);
        assertThat(ran.err()).contains("contains a line break").hasLineCount(1);
        assertThat(ran.out()).isEmpty();
    }

    @Test
    void aLineBreakIsNamedWhereverItStands() throws IOException {
        Path settings = Files.writeString(folder.resolve("jangada.yaml"), "{cluster: {name: c}, repository: {url: r}}");
        String program = "/opt/jangada";
        refused(settings, "--program", "/opt/a\nb/jangada");
        refused(settings, "--program", program, "--kubeconfig", "a\nb");
        refused(settings, "--program", program, "--encryption-config", "a\nb");
        refused(settings, "--program", program, "--context", "a\nb");
        Path odd = Files.createDirectory(folder.resolve("a\nb"));
        refused(Files.copy(settings, odd.resolve("jangada.yaml")), "--program", program);
    }

    /** Units that are printed may be for another machine, where the files belong to root. */
    @Test
    void whoElseWouldDecideWhatRootDoesIsSaidOfPrintedUnits() throws IOException {
        Path settings = Files.writeString(folder.resolve("jangada.yaml"), "{cluster: {name: c}, repository: {url: r}}");
        Files.setPosixFilePermissions(settings, PosixFilePermissions.fromString("rw-rw-rw-"));
        CliResult ran = CliResult.jangada(
                "schedule",
                "install",
                "--system",
                "--dry-run",
                "--program",
                "/opt/jangada",
                "--config",
                settings.toString());
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.err()).contains("warning: A system timer runs as root, but ");
        assertThat(ran.out()).contains("# jangada-c.service");
    }

    @Test
    void theRecorderIsAServiceBesideAnUnchangedTimer() throws IOException {
        Path settings = Files.writeString(
                folder.resolve("jangada.yaml"),
                "{cluster: {name: c, etcd: {endpoints: ['http://127.0.0.1:1']}}, repository: {url: r}}");

        CliResult both = install(settings, "--dry-run", "--continuous");

        assertThat(both.code()).as(both.err()).isZero();
        assertThat(both.out())
                .startsWith(install(settings, "--dry-run").out())
                .contains(
                        "# jangada-record@c.service\n",
                        "\"backup\" \"record\"\n",
                        "Restart=always\n",
                        "WantedBy=default.target\n");
        assertThat(install(settings, "--cron", "--continuous").code()).isEqualTo(2);
    }

    @Test
    void aClusterWithoutEtcdAccessCannotBeRecorded() throws IOException {
        Path settings = Files.writeString(folder.resolve("jangada.yaml"), "{cluster: {name: c}, repository: {url: r}}");

        assertThat(List.of(
                        install(settings, "--dry-run", "--continuous"),
                        CliResult.jangada("backup", "record", "--config", settings.toString())))
                .allSatisfy(ran -> {
                    assertThat(ran.code()).isEqualTo(2);
                    assertThat(ran.err()).contains("cluster.etcd.endpoints");
                    assertThat(ran.out()).isEmpty();
                });
    }

    @Test
    void continuousBackupIsSwitchedOffWithoutUnits() throws IOException {
        Path settings = Files.writeString(
                folder.resolve("jangada.yaml"), "{cluster: {name: c}, repository: {url: r, passwordFile: p}}");
        Files.writeString(folder.resolve("p"), "a passphrase");
        String[] remove = {"schedule", "remove", "--user", "--continuous", "--config", settings.toString()};
        assertThat(CliResult.jangada(remove).err()).contains("could not be switched off");

        try (Repository repository = Repository.init(
                        new LocalBackend(folder.resolve("r")),
                        "a passphrase".toCharArray(),
                        RepositoryOptions.defaults())
                .repository()) {
            RecorderSwitch.switchOn(repository, "c");

            CliResult removed = CliResult.jangada(remove);

            assertThat(removed.code()).as(removed.err()).isZero();
            assertThat(removed.out()).contains("is switched off");
            assertThat(RecorderSwitch.of(ChangeLog.open(repository, "c"))).isEqualTo(RecorderSwitch.OFF);
            assertThat(CliResult.jangada(remove).code()).isEqualTo(1);
        }
    }

    private static CliResult install(Path settings, String... more) {
        return CliResult.jangada(Stream.concat(
                        Stream.of(
                                "schedule",
                                "install",
                                "--user",
                                "--program",
                                "/opt/jangada",
                                "--config",
                                settings.toString()),
                        Stream.of(more))
                .toArray(String[]::new));
    }
}
