package dev.jangada.volumes.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.filetree.PathSample;
import dev.jangada.problem.LocalizedMessage;
import org.junit.jupiter.api.Test;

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
}
