package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.Section;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Pages that take long are fetched by asking again, but not if something was changed meanwhile. */
@Tag("gate")
@Tag("web-ui")
@Timeout(30)
class PageMakerTest {

    private static Page page(String title) {
        return Page.of(title, Section.BACKUPS);
    }

    @Test
    void aPageFromBeforeAChangeIsNotShownAfterIt() {
        var isRead = new CountDownLatch(1);
        try (var maker = new PageMaker()) {
            assertThat(maker.make(
                            "ana/backups",
                            () -> {
                                try {
                                    isRead.await();
                                } catch (InterruptedException e) {
                                    throw new IllegalStateException(e);
                                }
                                return Optional.of(page("before"));
                            },
                            () -> page("late")))
                    .hasValueSatisfying(shown -> assertThat(shown.title()).hasToString("late"));
            isRead.countDown();
            maker.forget("ana");
            assertThat(maker.make("ana/backups", () -> Optional.of(page("after")), () -> page("late")))
                    .hasValueSatisfying(shown -> assertThat(shown.title()).hasToString("after"));
        }
    }
}
