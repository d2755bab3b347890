package dev.jangada.backup.changes;

import static dev.jangada.backup.changes.Recording.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.play.PlainRepository;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recorder is off only when the user says so. */
@Tag("gate")
@Tag("continuous-backup")
class RecorderSwitchTest {

    private final Path root;
    private final Recording recording;

    RecorderSwitchTest(@TempDir Path root) {
        this.root = root;
        this.recording = new Recording(root);
    }

    private RecorderSwitch state() {
        return RecorderSwitch.of(recording.log());
    }

    @Test
    void changesMeanOnAndNewOnesSwitchItOnAgain() {
        assertThat(state()).isEqualTo(RecorderSwitch.UNUSED);
        recording.files(3);
        assertThat(state()).isEqualTo(RecorderSwitch.ON);

        RecorderSwitch.switchOff(recording.log());
        recording.fold();
        assertThat(state()).isEqualTo(RecorderSwitch.OFF);

        recording.writer.confirm(Recording.timeOf(4));
        recording.writer.flush();
        assertThat(state()).isEqualTo(RecorderSwitch.ON);
    }

    @Test
    void eachClusterHasItsOwnSwitchEvenWithoutChanges() {
        RecorderSwitch.switchOn(recording.repository, "other");
        RecorderSwitch.switchOff(recording.log());

        assertThat(RecorderSwitch.of(ChangeLog.open(recording.repository, "other")))
                .isEqualTo(RecorderSwitch.ON);
        assertThat(state()).isEqualTo(RecorderSwitch.OFF);
        recording.files(1);
        assertThat(state()).isEqualTo(RecorderSwitch.ON);
    }

    @Test
    void anEditedFileSwitchesNothingOff() throws IOException {
        recording.files(3);
        RecorderSwitch.switchOff(recording.log());
        Path file = recording.directory.resolve("status/continuous.json");
        String stored = Files.readString(file);
        Files.delete(file);
        Files.writeString(file, stored.replace("false", "false "));

        assertThat(state()).isEqualTo(RecorderSwitch.ON);
    }

    @Test
    void aCopyIsOffIfItsSourceIs() {
        recording.files(3);
        RecorderSwitch.switchOff(recording.log());
        try (Repository target = PlainRepository.init(root.resolve("second"))) {
            var _ = ChangeLogCopy.copy(recording.repository, target, CLUSTER, warning -> {
                throw warning;
            });

            assertThat(RecorderSwitch.of(ChangeLog.open(target, CLUSTER))).isEqualTo(RecorderSwitch.OFF);
        }
    }
}
