package dev.jangada.operations.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.Problem;
import dev.jangada.settings.table.Setting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("setup")
class NotifyUrlTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://hooks.slack.com/services/T0/B0/secret | NOTIFY_SLACK_URL_FILE
            <https://chat.example.test/hooks/abcdefghijklmnopqrstuvwxy1> | NOTIFY_SLACK_URL_FILE
            https://prod-1.westus.logic.azure.com:443/workflows/secret | NOTIFY_TEAMS_URL_FILE
            https://x.environment.api.powerplatform.com/powerautomate/secret | NOTIFY_TEAMS_URL_FILE
            HTTPS://HC-PING.com/secret | NOTIFY_PING_URL_FILE
            https://checks.example.test/ping/secret | NOTIFY_PING_URL_FILE
            https://kuma.example.test/api/push/secret?status=up | NOTIFY_PING_URL_FILE
            https://example.test/hooks/secret | NOTIFY_WEBHOOK_URL_FILE
            https://hooks.slack.com.example.test/services/secret | NOTIFY_WEBHOOK_URL_FILE
            """)
    void theServiceIsRecognized(String text, Setting setting) {
        NotifyUrl url = NotifyUrl.of(text);

        assertThat(url.setting()).isEqualTo(setting);
        assertThat(url.toString()).doesNotContain("secret");
    }

    @Test
    void aMistypedUrlIsNotRepeated() {
        assertThatThrownBy(() -> NotifyUrl.of("hooks.slack.com/services/secret"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("https://")
                .hasMessageNotContaining("secret");
    }
}
