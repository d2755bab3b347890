package dev.jangada.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backups contain settings, so the spellings of all releases keep their meaning. */
@Tag("gate")
@Tag("setup")
final class SpellingsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            volumes: {hooks: %s}        | true    | always
            volumes: {hooks: %s}        | off     | never
            volumes: {snapshots: %s}    | true    | auto
            volumes: {snapshots: %s}    | false   | never
            volumes: {timeout: %s}      | 90m     | 1h30min
            volumes: {every: %s}        | daily   | 1d
            volumes: %s                 | yes     | true
            drill: %s                   | off     | false
            drill: {local: %s}          | "true"  | always
            drill: {every: %s}          | weekly  | 7d
            schedule: {prune: %s}       | false   | never
            schedule: {randomDelay: %s} | 0       | 0min
            retention: {keepWithin: %s} | 1m2w    | 1m14d
            """)
    void meansTheSame(String yaml, String typed, String released, @TempDir Path folder) throws IOException {
        ParsedSettings one = read(folder, yaml.formatted(typed));
        ParsedSettings other = read(folder, yaml.formatted(released));
        assertThat(one.settings()).isEqualTo(other.settings());
        assertThat(one.given()).isEqualTo(other.given());
    }

    private static ParsedSettings read(Path folder, String yaml) throws IOException {
        return SettingsFile.read(Files.writeString(folder.resolve("jangada.yaml"), yaml), folder);
    }
}
