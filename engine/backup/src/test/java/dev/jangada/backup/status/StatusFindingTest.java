package dev.jangada.backup.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StatusFindingTest {
    @ParameterizedTest
    @EnumSource(names = {"SNAPSHOTS_DAMAGED", "VOLUMES_DAMAGED", "CHANGES_LOG_DAMAGED"})
    void damageIsAnIncident(StatusMessage message) {
        assertThat(StatusFinding.of(StatusFinding.Severity.DEGRADED, StatusFinding.Area.BACKUPS, message)
                        .isIncident())
                .isTrue();
    }
}
