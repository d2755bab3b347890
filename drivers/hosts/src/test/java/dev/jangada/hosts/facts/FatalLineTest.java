package dev.jangada.hosts.facts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The log line that a diagnosis quotes. */
@Tag("gate")
@Tag("hosts")
class FatalLineTest {
    private static final String FAILED = "E1226 12:00:00.000000       1 run.go:72] \"command failed\" err=";

    @Test
    void anErrorWithLineBreaksKeepsItsFirstLine() {
        assertThat(ExitReason.fatalLine(List.of(FAILED + "<", "yaml: unmarshal errors:", "secret: c2VjcmV0", ">")))
                .contains("\"command failed\" err=yaml: unmarshal errors:");
    }

    @Test
    void aQuotedFileIsOmitted() {
        assertThat(ExitReason.fatalLine(List.of(FAILED + "\"Object 'Kind' is missing in '{secret: c2VjcmV0}'\"")))
                .contains("\"command failed\" err=\"Object 'Kind' is missing");
    }
}
