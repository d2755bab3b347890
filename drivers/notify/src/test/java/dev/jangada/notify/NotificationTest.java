package dev.jangada.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("status")
class NotificationTest {

    @Test
    void invisibleCharactersAreReplacedAndTheTitleIsOneLine() {
        Notification notification = Notification.of(
                        "a\r\nBcc: x", Topic.DAMAGE, true, Samples.TIME, Locale.ENGLISH, "ação\u001b[2J\u202e\r\nnext")
                .withCommand(Optional.of("jangada\nrm"));

        assertThat(notification.title()).startsWith("a\uFFFD\uFFFDBcc: x: ");
        assertThat(notification.text()).isEqualTo("ação\uFFFD[2J\uFFFD\nnext");
        assertThat(notification.command()).contains("jangada\uFFFDrm");
    }

    @Test
    void aLongTextLosesWholeLinesAndALongCommandIsOmitted() {
        Notification notification = Samples.incident("run: jangada restore -n shop-staging\n".repeat(500))
                .withCommand(Optional.of("jangada restore" + " -n shop".repeat(500)));

        assertThat(notification.text())
                .hasSizeLessThanOrEqualTo(Notification.MAX_LENGTH)
                .endsWith("-n shop-staging\n…");
        assertThat(notification.command()).isEmpty();
        assertThat(Notification.read(notification.json())).isEqualTo(notification);
    }
}
