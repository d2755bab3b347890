package dev.jangada.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("base")
final class NameListTest {

    @Test
    void onlyAShortenedListSaysHowManyAreOmitted() {
        assertThat(NameList.of(List.of())).isEmpty();
        assertThat(NameList.of(List.of("a", "b"), 2)).isEqualTo("a, b");
        assertThat(NameList.of(List.of(1, 2, 3, 4, 5, 6, 7))).isEqualTo("1, 2, 3, 4, 5 (+2)");
    }
}
