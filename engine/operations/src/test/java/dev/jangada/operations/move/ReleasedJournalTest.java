package dev.jangada.operations.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.files.journal.JournalFolders;
import dev.jangada.kube.model.transform.MappingType;
import dev.jangada.lab.Parts;
import dev.jangada.operations.move.progress.MovePhase;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The journal of a move of release 1.2.0 has what going back needs. {@code make-move} of the module {@code cli} made it. */
@Tag("gate")
@Tag("upgrade")
final class ReleasedJournalTest {

    private static final Path RELEASED = Parts.root().resolve("app/cli/src/test/released/v7");

    @Test
    void itHasTheRequestThePhaseAndTheWrites() throws IOException {
        var moves = new JournalFolders(RELEASED.resolve("state/jangada/fleets/a63f89e5/shop/moves"));

        MoveJournal journal = MoveJournal.newest(moves, List.of("shop")).orElseThrow();

        assertThat(journal.phase()).isEqualTo(MovePhase.MOVED);
        assertThat(journal.mayTargetRun()).isTrue();
        assertThat(journal.request().target()).isEmpty();
        assertThat(journal.request().mappings().of(MappingType.STORAGE_CLASS))
                .isEqualTo(Map.of("local-path", "local-volume"));
        assertThat(new JournalFolders(journal.folder().path().resolve("steps/000003-swap")).list())
                .as("the restore that going back undoes")
                .singleElement()
                .matches(swap -> RestoreSummary.of(new RestoreFolder(swap)).complete());
        assertThat(Files.readAllLines(RELEASED.resolve("truth/new-volumes")))
                .hasSize(2)
                .allMatch(volume -> journal.find(volume).isPresent());
    }
}
