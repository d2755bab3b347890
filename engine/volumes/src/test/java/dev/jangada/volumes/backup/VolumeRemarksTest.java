package dev.jangada.volumes.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.filetree.PathSample;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Remark;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeSummary;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("volumes")
class VolumeRemarksTest {

    private static final PathSample LONG = PathSample.NONE.plus("a/long/path");

    @Test
    void aPathThatIsTooLongHasItsOwnAdvice() {
        assertThat(VolumeRemarks.unreadable(LONG, LONG, "node1"))
                .contains(LocalizedMessage.of(VolumeBackupMessage.PATHS_TOO_LONG, 1L, "a/long/path"));
    }

    @Test
    void theAdviceForOtherFilesNamesOneOfThem() {
        assertThat(VolumeRemarks.unreadable(LONG.plus("private"), LONG, "node1"))
                .contains(LocalizedMessage.of(VolumeBackupMessage.FILES_UNREADABLE, 2L, "private", "node1"));
        assertThat(VolumeRemarks.unreadable(PathSample.NONE, PathSample.NONE, "node1"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "hook-post-failed,true",
        "hook-pending,true",
        "hook-invalid,true",
        "hooks-skipped,false",
        "dump-row-too-large,true",
        "path-on-several-nodes,true",
        "hooks-not-allowed,false",
        "snapshot-skipped,false"
    })
    void aWarningThatNeedsActionMakesTheRunPartial(String code, boolean isPartial) {
        var summary = new VolumeSummary(
                new VolumeName("shop", "data"),
                VolumeMethod.FILES,
                Consistency.UNCHANGED,
                false,
                Instant.EPOCH,
                Instant.EPOCH,
                1,
                1);
        var stored = new VolumeRun.Stored(
                Id.of(new byte[0]), summary, 0, List.of(new Remark(code, "Why.", "Motivo.")), List.of());
        var run = new VolumeRun(
                new Origin("prod", Optional.empty(), Optional.empty(), "test"),
                Instant.EPOCH,
                Instant.EPOCH,
                false,
                List.of(stored),
                List.of(),
                List.of(),
                Optional.empty());

        assertThat(VolumeRemarks.unresolved(run).map(problem -> problem.exitCode() + " " + problem.getMessage()))
                .isEqualTo(Optional.of("INCOMPLETE shop/data: Why.").filter(_ -> isPartial));
    }
}
