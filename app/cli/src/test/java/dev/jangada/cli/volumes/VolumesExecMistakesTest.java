package dev.jangada.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Command lines of {@code volumes exec} that are refused before anything is opened. */
@Tag("gate")
@Tag("databases")
final class VolumesExecMistakesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data pg_dump -n public         | Put "--" before the program pg_dump
            data pg_dump -- -t orders      | Put "--" before the program pg_dump
            data --time-limit=0s -- psql   | more than zero
            data --time-limit=8d           | at most 7d
            data --time-limit=soon         | --time-limit
            data --from=live -- psql -n -- | volume data
            """)
    void aMistakeIsExplainedAndPrintsNothingThatLooksLikeADump(String words, String explanation) {
        CliResult result = CliResult.jangada(("volumes exec " + words).split(" ", -1));

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).containsIgnoringWhitespaces(explanation);
    }
}
