package dev.jangada.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("tooling")
final class PartsTest {

    @ParameterizedTest
    @CsvSource({"false, MissingPartException", "true, LabException"})
    void aMissingProgramIsAFailureOnlyInContinuousIntegration(String ci, String exception) {
        try (ChildJvm child =
                JavaCommand.of(NeedsAProgram.class).withEnvironment("CI", ci).start()) {
            assertThat(child.awaitEnd(Duration.ofMinutes(1)).stderr())
                    .contains(exception + ": 'no-such-program' is not installed: install the package some-package");
        }
    }

    static final class NeedsAProgram {

        private NeedsAProgram() {}

        public static void main(String[] arguments) {
            System.out.println(Parts.installed("no-such-program", "some-package"));
        }
    }
}
