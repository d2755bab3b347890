package dev.jangada.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.settings.messages.Mistake;
import dev.jangada.settings.table.Setting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("setup")
class CopySettingsTest {
    private static final String FIRST = """
        repository:
          url: s3:https://one.example.org/backups
          passwordFile: first
          credentialsFile: first.env
          region: north
          caFile: one.pem
          protectFor: 30d
          cache: none
        retention: {keepDaily: 7, keepChanges: 3d}
        """;

    private static ParsedSettings parse(String text) {
        return SettingsFile.parse(Path.of("/etc/j/jangada.yaml"), text, Path.of("/home/me"));
    }

    @Test
    void aCopyHasItsOwnStorageOptionsAndInheritsOnlyRetentionAndCache() {
        Settings settings = parse(FIRST + """
            copies:
              - {name: disk, url: /mnt/disk}
              - name: far
                url: s3:https://two.example.org/backups
                credentialsFile: far.env
                protectFor: 90d
                retention:
                  keepMonthly: 12
            """).settings();

        CopySettings disk = settings.copy("disk").orElseThrow();
        assertThat(disk.repository())
                .isEqualTo(parse("repository: {url: /mnt/disk, cache: none}")
                        .settings()
                        .repository());
        assertThat(disk.retention()).isEqualTo(settings.retention());
        CopySettings far = settings.copy("far").orElseThrow();
        assertThat(far.repository().credentialsFile()).contains(Path.of("/etc/j/far.env"));
        assertThat(far.repository().protectFor()).contains(Duration.ofDays(90));
        assertThat(far.retention())
                .isEqualTo(parse("retention: {keepMonthly: 12, keepChanges: 3d}")
                        .settings()
                        .retention());
        assertThat(settings.retention().keepMonthly()).isZero();
    }

    @Test
    void allMistakesAreReportedWithTheirLines() {
        ParsedSettings read = parse("""
            repository: {url: /backups}
            copies:
              - {name: a, url: /backups/}
              - {name: a, url: /b, passwordFile: x, passwordCommand: [y]}
              - {name: c}
              - {name: ../d, url: /d}
              - {name: e, url: /e, password: secret}
            """);

        assertThat(read.mistakes())
                .extracting(Mistake::line, mistake -> mistake.problem().code())
                .containsExactly(
                        tuple(3, "same-location"),
                        tuple(4, "same-name"),
                        tuple(4, "one-of-both"),
                        tuple(5, "incomplete-item"),
                        tuple(6, "wrong-form"),
                        tuple(7, "copy-password-here"));
        assertThat(read.validPart().copies()).extracting(CopySettings::url).containsExactly("/backups", "/b", "/e");
    }

    @Test
    void aCopyIsAddedOnce() {
        ObjectNode wanted = SettingsAdditions.tree(
                Map.of(Setting.COPIES_NAME, "nas", Setting.COPIES_URL, "/mnt/nas", Setting.COPIES_KEEP_DAILY, "3"));

        var added = SettingsAdditions.of(
                Optional.of(FIRST + "copies:\n  - {name: disk, url: /mnt/disk}\n"), wanted, Locale.ENGLISH);

        assertThat(added.added()).containsExactly("copies[nas]");
        assertThat(parse(added.text()).settings().copies())
                .extracting(CopySettings::name, copy -> copy.retention().keepDaily())
                .containsExactly(tuple("disk", 7), tuple("nas", 3));
        assertThat(SettingsAdditions.of(Optional.of(added.text()), wanted, Locale.ENGLISH)
                        .added())
                .isEmpty();
    }
}
