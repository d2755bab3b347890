package dev.jangada.notify.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.notify.Notification;
import dev.jangada.notify.Samples;
import dev.jangada.notify.Topic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The formats follow the documentation of the services; no test can show how the services render them. */
@Tag("gate")
@Tag("status")
class FormatsTest {

    /** RBAC objects can have such names. */
    private static final String NAME = "``` @channel <!here> <https://example.org|a> [b](c) *d* & {{{DATE(x)}}";

    private static final Notification MARKUP = Notification.of(
                    NAME, Topic.INCIDENT, true, Samples.TIME, Locale.ENGLISH, NAME)
            .withCommand(Optional.of(NAME));

    @Test
    void slackAndMattermostGetNamesOnlyAsCodeOrPlainText() {
        JsonNode message = SlackFormat.of(MARKUP);

        String text = message.get("text").asText();
        assertThat(text).matches("`[^`\n]+`\n```\n[^`]+\n```\n```\n[^`]+\n```").contains("@channel &lt;!here&gt;");
        assertThat(message.toString()).doesNotContain("<", ">");
        assertThat(message.at("/blocks/0/text/type").asText()).isEqualTo("plain_text");
        assertThat(message.at("/blocks/1/text/text").asText()).matches("```\n[^`]+\n```");
        assertThat(message.at("/blocks/1/text/verbatim").asBoolean()).isTrue();
    }

    @Test
    void slackGetsNoSectionThatItWouldRefuse() {
        JsonNode message = SlackFormat.of(Samples.incident("<".repeat(1000)));

        assertThat(message.has("blocks")).isFalse();
        assertThat(message.get("text").asText()).contains("&lt;".repeat(1000));
    }

    @Test
    void teamsGetsNamesOnlyInTextRuns() {
        JsonNode attachment = TeamsFormat.of(MARKUP).at("/attachments/0");

        assertThat(attachment.get("contentType").asText()).isEqualTo("application/vnd.microsoft.card.adaptive");
        assertThat(attachment.findParents("text"))
                .hasSize(4)
                .allSatisfy(run -> assertThat(run.get("type").asText()).isEqualTo("TextRun"));
        assertThat(attachment.findValuesAsText("text"))
                .noneMatch(text -> text.contains("{{"))
                .filteredOn(text -> text.contains("<!here> <https://example.org|a> [b](c) *d*"))
                .hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "pt-BR"})
    void theManualShowsTheDocumentOfAGenericWebhook(String language) throws IOException {
        String page =
                Files.readString(Path.of(System.getProperty("jangada.root"), "docs", language, "notifications.md"));
        JsonNode shown =
                new ObjectMapper().readTree(page.split("```json\n", 2)[1].split("```", 2)[0]);

        Notification read = Notification.read(shown);

        assertThat(read.json()).isEqualTo(shown);
        assertThat(read.command()).isPresent();
        assertThat(read.title())
                .isEqualTo(Notification.of(
                                read.cluster(), read.topic(), true, read.time(), Locale.forLanguageTag(language), "")
                        .title());
    }
}
