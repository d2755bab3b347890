package dev.jangada.backup.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.problem.Severity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("gate")
@Tag("status")
class StatusFindingTest {
    @ParameterizedTest
    @EnumSource(names = {"SNAPSHOTS_DAMAGED", "VOLUMES_DAMAGED", "CHANGES_LOG_DAMAGED"})
    void damageIsAnIncident(FindingType type) {
        assertThat(StatusFinding.of(type).isIncident()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aTypeHasATextAndCanBeFoundByItsCode(FindingType type) {
        assertThat(type.message().name()).isEqualTo(type.name());
        assertThat(FindingType.of(type.code()))
                .get()
                .extracting(FindingType::severity, FindingType::area, FindingType::alarm)
                .containsExactly(type.severity(), type.area(), type.alarm());
    }

    /** A scheduled run reports its own steps, and a user watches a recovery. Unsent notifications fail the ping. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NEVER_VERIFIED", "VERIFIED_TOO_OLD", "RUN_NOT_WELL", "RECOVERY_UNFINISHED", "NOTIFICATIONS_UNSENT"
            })
    void whatChangesTheExitCodeIsNotified(FindingType type) {
        assertThat(type.severity() == Severity.NOTE
                        || type.isUnknown()
                        || type.alarm().isPresent())
                .isTrue();
    }
}
