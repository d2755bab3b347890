package dev.jangada.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("setup")
class NotifySettingsTest {

    @TempDir
    Path folder;

    private ParsedSettings read(String section) throws IOException {
        return SettingsFile.read(Files.writeString(folder.resolve("j.yaml"), "notify: " + section), folder);
    }

    @Test
    void everyTargetBecomesARecord() throws IOException {
        NotifySettings settings = read("""
                {pingUrlFile: a, recorderPingUrlFile: b, slackUrlFile: c, teamsUrlFile: d, webhookUrlFile: e, caFile: f,
                 email: {host: mail, port: 465, user: u, passwordFile: g, from: x@example.org, to: y@example.org}}
                """).settings().notifications();

        var email = new EmailSettings(
                "mail", Optional.of(465), true, Optional.of("u"), file("g"), "x@example.org", List.of("y@example.org"));
        assertThat(settings)
                .isEqualTo(new NotifySettings(
                        file("a"), file("b"), file("c"), file("d"), file("e"), file("f"), Optional.of(email)));
    }

    private Optional<Path> file(String name) {
        return Optional.of(folder.resolve(name));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {slackUrlFile: "https://h/marked"}                                         | url-here
            {slack: "https://h/marked"}                                                | url-here
            {pingUrl: "https://h/marked"}                                              | url-here
            https://h/marked                                                           | no-section
            {slackUrlFile: "https://h/marked" x}                                       | not-yaml
            {email: {password: marked}}                                                | mail-password-here
            {email: {to: a@b}}                                                         | needs
            {email: {host: h, from: a@b}}                                              | needs
            {email: {host: h, from: a@b, to: []}}                                      | no-value
            {email: {host: "h:587", from: a@b, to: a@b}}                               | wrong-form
            {email: {host: h, from: a@b, to: a@b, user: u}}                            | needs
            {email: {host: h, from: a@b, to: a@b, user: u, passwordFile: p, tls: never}} | password-without-tls
            """)
    void aMistakeIsReportedWithoutTheSecret(String section, String code) throws IOException {
        assertThat(read(section).mistakes()).singleElement().satisfies(mistake -> {
            assertThat(mistake.problem().code()).isEqualTo(code);
            assertThat(mistake.problem()).hasMessageNotContaining("marked");
        });
    }
}
