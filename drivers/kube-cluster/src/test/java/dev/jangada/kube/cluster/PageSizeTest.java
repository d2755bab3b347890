package dev.jangada.kube.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.ResourceKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("objects")
class PageSizeTest {

    private static final ResourceKind PODS = kind("", "Pod", "pods");

    private static ResourceKind kind(String group, String kind, String plural) {
        return new ResourceKind(group, "v1", kind, plural, "", List.of(), List.of(), true, List.of());
    }

    private static PageSize paged() {
        return PageSize.of(Optional.of("v1.33.9"), PODS);
    }

    @ParameterizedTest
    @CsvSource({"v1.34.0, true", "v1.40.2+k3s1, true", "v1.33.9, false", "v1.9.0, false", "v2.1.0, false", "'', false"})
    void knowsWhichServersStream(String version, boolean streams) {
        var size = PageSize.of(Optional.of(version), PODS);
        assertThat(size.size(Long.MAX_VALUE))
                .as("the first page tells how many there are")
                .isEqualTo(200);
        size.arrived(200, 200 * 1_000L);
        assertThat(size.size(Long.MAX_VALUE) == PageSize.NO_LIMIT).isEqualTo(streams);
        size.broken();
        assertThat(size.size(Long.MAX_VALUE)).isPositive();
    }

    /** They are not in the server's cache, so all at once would be one large read of etcd. */
    @ParameterizedTest
    @ValueSource(strings = {"", "events.k8s.io"})
    void asksForEventsInPages(String group) {
        var size = PageSize.of(Optional.of("v1.36.1"), kind(group, "Event", "events"));
        size.arrived(200, 200 * 1_000L);
        assertThat(size.size(Long.MAX_VALUE)).isPositive();
    }

    @Test
    void takesAServerThatDoesNotSayForAnOldOne() {
        var size = PageSize.of(Optional.empty(), PODS);
        size.arrived(200, 200 * 1_000L);
        assertThat(size.size(Long.MAX_VALUE)).isPositive();
    }

    @Test
    void comesToThePageThatHoldsTheTargetsBytes() {
        var size = paged();
        for (int page = 0; page < 4; page++) {
            size.arrived(size.size(Long.MAX_VALUE), size.size(Long.MAX_VALUE) * 1_500L);
        }
        assertThat(size.size(Long.MAX_VALUE)).isEqualTo(PageSize.TARGET / 1_500);
    }

    @Test
    void neverAsksForFewerThanTenOrMoreThanFiveThousand() {
        var size = paged();
        size.arrived(200, 200L << 20);
        assertThat(size.size(Long.MAX_VALUE)).isEqualTo(10);
        for (int page = 0; page < 6; page++) {
            size.arrived(size.size(Long.MAX_VALUE), size.size(Long.MAX_VALUE) * 100L);
        }
        assertThat(size.size(Long.MAX_VALUE)).isEqualTo(5_000);
        for (int failure = 0; failure < 20; failure++) {
            size.broken();
        }
        assertThat(size.size(Long.MAX_VALUE)).isEqualTo(10);
    }

    @Test
    void asksForNoMoreThanIsWantedAndForMoreIfThatIsNotEnough() {
        var size = PageSize.of(Optional.of("v1.36.1"), PODS);
        assertThat(size.size(3)).isEqualTo(3);
        size.arrived(3, 3_000);
        assertThat(size.size(2))
                .as("what was selected of the first page was not enough")
                .isEqualTo(24);
        assertThat(PageSize.of(Optional.empty(), PODS).size(100_000)).isEqualTo(500);
    }

    @Test
    void growsStepByStepBecauseLaterObjectsMayBeLarger() {
        var size = paged();
        int first = size.size(Long.MAX_VALUE);
        size.arrived(first, first);
        assertThat(size.size(Long.MAX_VALUE)).isEqualTo(8 * first);
    }
}
