package dev.jangada.server.pages.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.restore.Action;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Of a large plan a page shows the beginning, and the right numbers. */
@Tag("gate")
@Tag("web-ui")
class PlanContentsTest {

    @Test
    void whatIsLeftAloneIsCountedBeyondWhatIsShown(@TempDir Path folder) throws IOException {
        int different = PlanContents.MAX_ENTRIES + 7;
        PlanContents contents = PlanContents.of(SamplePlan.write(folder.resolve("plan.jsonl"), Action.SKIP, different));
        assertThat(contents.of(Action.SKIP)).hasSize(PlanContents.MAX_ENTRIES);
        assertThat(contents.leftAlone()).isEqualTo(different);
    }
}
