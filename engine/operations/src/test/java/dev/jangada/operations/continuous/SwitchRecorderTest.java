package dev.jangada.operations.continuous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.changes.RecorderSwitch;
import dev.jangada.backup.record.RecorderMetrics;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What switches continuous backup on and off. */
@Tag("gate")
@Tag("continuous-backup")
class SwitchRecorderTest {

    private static final String NAME = "production";
    private static final String PING = "notify: {recorderPingUrlFile: ping}";

    private final Path folder;

    @AutoClose
    private final Repository repository;

    SwitchRecorderTest(@TempDir Path folder) {
        this.folder = folder;
        this.repository = Repository.init(
                        new LocalBackend(folder.resolve("repository")),
                        "passphrase".toCharArray(),
                        RepositoryOptions.defaults())
                .repository();
    }

    private SwitchRecorder with(String settings) throws IOException {
        Path file = Files.writeString(
                folder.resolve("jangada.yaml"),
                "cluster: {name: production}\nrepository: {url: repository}\n" + settings);
        var cluster = new Cluster(
                new FakeUser().setup(Map.of("HOME", folder.toString()), Optional.of(file)),
                "test",
                ClusterOverrides.NONE,
                FakeUser.HINTS);
        return new SwitchRecorder(cluster, NAME, repository);
    }

    private RecorderSwitch state() {
        return RecorderSwitch.of(ChangeLog.open(repository, NAME));
    }

    private RecorderSwitch afterRunWith(String settings) throws IOException {
        with(settings).applySettings();
        return state();
    }

    private void recordUntil(Instant time) {
        ChangeWriter writer = ChangeWriter.open(repository, NAME, folder.resolve("spool"), 0);
        writer.begin("etcd", 1, time);
        writer.flush();
    }

    @Test
    void aPingUrlMeansOnUntilTheUserSwitchesItOff() throws IOException {
        assertThat(afterRunWith("")).isEqualTo(RecorderSwitch.UNUSED);
        assertThat(afterRunWith(PING)).isEqualTo(RecorderSwitch.ON);
        assertThat(afterRunWith("")).isEqualTo(RecorderSwitch.ON);

        assertThat(with(PING).off()).isEqualTo(SwitchRecorder.Result.SWITCHED_OFF);
        assertThat(afterRunWith(PING)).isEqualTo(RecorderSwitch.OFF);
        assertThat(with(PING).off()).isEqualTo(SwitchRecorder.Result.WAS_NOT_ON);
    }

    @Test
    void theSettingDecidesInBothDirections() throws IOException {
        recordUntil(Instant.now().minus(Duration.ofDays(400)));
        assertThat(afterRunWith("")).isEqualTo(RecorderSwitch.ON);
        assertThat(afterRunWith("schedule: {expectRecorder: never}\n" + PING)).isEqualTo(RecorderSwitch.OFF);
        assertThat(afterRunWith("schedule: {expectRecorder: always}")).isEqualTo(RecorderSwitch.ON);
    }

    @Test
    void switchingOffDeletesTheMetricsAndNoticesARunningRecorder() throws IOException {
        Path metrics = Files.writeString(RecorderMetrics.file(folder.resolve("jangada.prom")), "");
        recordUntil(Instant.now().plus(Duration.ofMinutes(5)));

        assertThat(with("metrics: {textfile: jangada.prom}").off()).isEqualTo(SwitchRecorder.Result.WAS_RECORDING);
        assertThat(metrics).doesNotExist();
    }
}
