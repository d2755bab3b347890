package dev.jangada.operations.move.progress;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.status.InterruptedMove;
import dev.jangada.files.journal.Journal;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.kube.model.Json;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("moves")
final class MovesTest {

    @ParameterizedTest
    @CsvSource({
        "copying prepared,",
        "prepared switching, 1",
        "prepared switching starting, 1",
        "switching starting moved,",
        "switching starting moved returning, 3",
        "switching returning returned,",
    })
    void aMoveIsInterruptedSinceItStoppedTheSideThatRan(String phases, @Nullable Integer since, @TempDir Path state) {
        JournalFolder folder = new JournalFolders(state).create();
        try (Journal journal = Journal.open(folder.journal())) {
            ObjectNode request = Json.object();
            request.putObject("request").putArray("namespaces").add("db").add("web");
            journal.appendAndSync(request);
            int second = 0;
            for (String phase : phases.split(" ", -1)) {
                journal.appendAndSync(Json.object()
                        .put("phase", phase)
                        .put("time", Instant.ofEpochSecond(second++).toString()));
            }
        }

        assertThat(Moves.interrupted(folder))
                .isEqualTo(Optional.ofNullable(since)
                        .map(time -> new InterruptedMove("db,web", Instant.ofEpochSecond(time))));
    }
}
