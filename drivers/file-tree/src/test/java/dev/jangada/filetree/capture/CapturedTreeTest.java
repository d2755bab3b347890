package dev.jangada.filetree.capture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.filetree.PathSample;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("volumes")
class CapturedTreeTest {

    private static CapturedTree withUnreadable(PathSample unreadable) {
        Node root = Node.symlink("data", NodeAttributes.of(0755, Instant.EPOCH), "nowhere");
        PathSample none = PathSample.NONE;
        return new CapturedTree(root, "", 1, 1, 1, none, none, none, none, unreadable, none, List.of(), 0);
    }

    /** SQLite creates its journal again for each transaction, so a live pass can fail to read it. */
    @Test
    void anAmendmentClearsUnreadableFilesOnlyIfItHasCoveredThemAll() {
        CapturedTree amended = withUnreadable(PathSample.NONE);
        PathSample journal = PathSample.NONE.plus("db/app-journal");
        Function<PathSample, PathSample> afterPause = unreadable -> withUnreadable(unreadable)
                .withTreeOf(amended, path -> path.startsWith("db/"))
                .unreadable();

        assertThat(afterPause.apply(journal)).isEqualTo(PathSample.NONE);
        assertThat(afterPause.apply(journal.plus("old/damaged")).count()).isEqualTo(2);
        assertThat(afterPause.apply(new PathSample(30, journal.examples())).count())
                .isEqualTo(30);
    }
}
