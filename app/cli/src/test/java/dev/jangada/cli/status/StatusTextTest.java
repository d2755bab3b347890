package dev.jangada.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a status says about a recorder that may have been killed. */
@Tag("gate")
@Tag("status")
final class StatusTextTest {
    private static final Instant STORED = Instant.parse("2026-12-24T12:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -2  | (0 s ago; updated every 2 to 60 s)
            47  | (47 s ago; updated every 2 to 60 s)
            100 | (100 s ago; overdue, the recorder may have stopped)
            180 | (3 min ago)
            """)
    void theAgeOfTheStoredChangesIsExact(int seconds, String expected) {
        assertThat(new StatusText(
                                new Terminal(
                                        Input.NOTHING,
                                        new PrintWriter(Writer.nullWriter()),
                                        new PrintWriter(Writer.nullWriter()),
                                        false,
                                        false,
                                        Map.of(),
                                        Locale.ENGLISH),
                                text -> text)
                        .storedUpTo(STORED, STORED.plusSeconds(seconds)))
                .endsWith(expected);
    }
}
