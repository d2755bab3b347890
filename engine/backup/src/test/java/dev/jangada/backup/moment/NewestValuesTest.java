package dev.jangada.backup.moment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.etcd.storage.mvcc.RecordEncoder;
import dev.jangada.kube.storage.StoredValue;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("continuous-backup")
class NewestValuesTest {

    private static final Instant BACKUP_END = Instant.parse("2026-12-24T02:00:00Z");
    private static final Instant LATER = BACKUP_END.plusSeconds(1);

    @TempDir
    private Path folder;

    private static Change put(String key, long version, byte[] value, Instant time) {
        return Change.put(9, 0, RecordEncoder.put(key.getBytes(StandardCharsets.UTF_8), 2, 9, version, value, 0), time);
    }

    @Test
    void valuesThatExceedTheMemoryAreReadFromTheFile() {
        long seed = Long.getLong("jangada.seed", 1);
        var random = new Random(seed);
        var expected = new HashMap<String, byte[]>();
        List<StoredValue> newest;
        try (var values = new NewestValues(folder, 2_000, BACKUP_END)) {
            for (int i = 0; i < 2_000; i++) {
                var value = new byte[random.nextInt(300)];
                random.nextBytes(value);
                String key = "/key" + random.nextInt(50);
                expected.put(key, value);
                values.add(put(key, 2, value, LATER));
            }
            newest = values.finish();
        }

        assertThat(newest)
                .as("seed %d", seed)
                .hasSameSizeAs(expected.keySet())
                .allSatisfy(stored -> assertThat(stored.value().get()).isEqualTo(expected.get(stored.keyText())));
    }

    @Test
    void aDeletionIsOnlyKeptIfTheBackupMayHaveTheObject() {
        try (var values = new NewestValues(folder, 2_000, BACKUP_END)) {
            values.add(put("/before", 2, new byte[1], LATER));
            values.add(put("/during", 1, new byte[1], BACKUP_END));
            values.add(put("/after", 1, new byte[1], LATER));
            for (String key : List.of("/before", "/during", "/after")) {
                values.add(Change.deletion(10, 0, key.getBytes(StandardCharsets.UTF_8), LATER));
            }

            assertThat(values.finish())
                    .allMatch(StoredValue::deleted)
                    .extracting(StoredValue::keyText)
                    .containsExactlyInAnyOrder("/before", "/during");
        }
    }
}
