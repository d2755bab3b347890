package dev.jangada.backup.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.Backup;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("status")
final class ListedBackupsTest {

    /** Each backup is a version and its day. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1.2.0@0                         | 1.2.0@0
            1.1.0@0 1.2.0@1 2.0.0@7         | 1.2.0@1
            1.2.0@1 2.0.0@2 2.0.0@8         | ''
            2.0.0@0 0.1.0@20 2.0.0@21       | 0.1.0@20
            2.0.0@0 10.0.0@1                | ''
            """)
    void anEarlierReleaseIsNamedForAWeekOfBackups(String backups, String named) {
        List<Backup> all =
                Stream.of(backups.split(" ")).map(ListedBackupsTest::backup).toList();

        assertThat(ListedBackups.beforeUpgrade(all))
                .isEqualTo(Optional.of(named).filter(text -> !text.isEmpty()).map(ListedBackupsTest::backup));
    }

    private static Backup backup(String text) {
        String[] parts = text.split("@");
        Id id = Id.of(text.getBytes(StandardCharsets.UTF_8));
        Instant time = Instant.EPOCH.plus(Duration.ofDays(Integer.parseInt(parts[1])));
        return new Backup(
                id,
                new Snapshot(
                        time,
                        id,
                        Optional.empty(),
                        List.of(),
                        "shop",
                        "ana",
                        List.of(Backup.TAG),
                        "jangada " + parts[0]));
    }
}
