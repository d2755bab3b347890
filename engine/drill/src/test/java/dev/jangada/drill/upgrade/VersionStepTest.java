package dev.jangada.drill.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.problem.Problem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("drills")
final class VersionStepTest {

    @ParameterizedTest
    @CsvSource({
        "v1.34.3, 1.35, accepted",
        "1.34.3, ' V1.35.0-rc.1', accepted",
        "1.34.3, 1.34.10, accepted",
        "1.34.3, 1.34, accepted",
        "1.34.3, v1.34.3, same-version",
        "1.34.3, 1.34.2, downgrade",
        "1.34.3, 1.9.11, downgrade",
        "1.34.3, 1.36.0, skips-minor",
        "1.34.3, latest, not-a-version",
        "1.34.3, 35, not-a-version"
    })
    void acceptsOnlyTheNextMinorVersionOrALaterPatch(String current, String next, String outcome) {
        assertThat(outcome(() -> VersionStep.requireUpgrade(current, next))).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({
        "1.35, v1.35.4, accepted",
        "1.35.4, v1.35.4+vendor.1, accepted",
        "1.35.3, v1.35.4, other-program",
        "1.35, v1.34.3, other-program"
    })
    void requiresTheRequestedProgram(String requested, String actual, String outcome) {
        assertThat(outcome(() -> VersionStep.requireProgram(requested, actual, "file")))
                .isEqualTo(outcome);
    }

    private static String outcome(Runnable check) {
        try {
            check.run();
            return "accepted";
        } catch (Problem refusal) {
            return refusal.code();
        }
    }
}
