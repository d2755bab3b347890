package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the manual's output may differ in from a real run, and what it may not. A slash is a line break. */
@Tag("gate")
@Tag("cli")
class OutputExcerptTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Backup 4f8ff7c6 took 1.2 s        | Backup 00112233 took 1 min 5 s
        Took 980 ms, 1.2 MB               | Took 12,5 s, 999 kB
        612 objects at 127.0.0.1:41233    | 1,204 objects at 10.0.0.11:6443
        2026-12-25 18:32:18 UTC           | 2027-01-01 00:00:00 -03
        undo 20261226-120512              | undo 20270101-000000-2
        one two/three                     | one/  two   three/
        one/.../four                      | one/two/three/four
        one/.../four                      | one/four
        .../two/...                       | one/two/three
        """)
    void valuesOfARunAndSkippedLinesMatch(String shown, String actual) {
        assertThat(excerpt(shown).matches(actual.replace('/', '\n'))).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2 created      | 3 created
        Took 1.2 s     | Took 1.2 MB
        one            | one/two
        two            | one/two
        one/.../two    | two/one
        one/...        | ones/two
        .../two        | one/two/three
        a.c            | abc
        """)
    void otherDifferencesDoNot(String shown, String actual) {
        assertThat(excerpt(shown).matches(actual.replace('/', '\n'))).isFalse();
    }

    @Test
    void rewritingKeepsWhatIsSkipped() {
        assertThat(excerpt("Plan for shop/.../Apply it? y/Took 2 s/...")
                        .of("A plan for shop\n+ web\n+ db\nApply the plan? y\nDone\nTook 31 s\nNext: undo\n"))
                .isEqualTo(excerpt("A plan for shop/.../Apply the plan? y/Done/Took 31 s/..."));
        assertThat(excerpt("?").of("one\n\ntwo  \n")).isEqualTo(excerpt("one//two"));
    }

    private static OutputExcerpt excerpt(String shown) {
        return new OutputExcerpt(shown.replace('/', '\n').lines().toList());
    }
}
